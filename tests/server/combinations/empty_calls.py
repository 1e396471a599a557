"""Each call that changes or deletes something, with `X` where it takes names, a filter, rows or a tenant.

The names are those of `empty_scene.py`. A call is written so that an `X` that selects nothing leaves no trace.
"""

EMPTY = ["[]", "()", "set()", "iter(())", "''", "{}"]

_FILTERS = [
    "X",
    *(f"dict(operator='{operator}', operands=X)" for operator in ("And", "Or", "Not")),
    "dict(operator='And', operands=[X])",
    "dict(operator='Not', operands=[dict(operator='Or', operands=X)])",
    "dict(operator='Or', operands=[NO_MATCH, dict(operator='And', operands=X)])",
    "dict(path=X, operator='NotEqual', valueInt=0)",
    "dict(path=['n'], operator=X, valueInt=0)",
    *(
        f"dict(path=['{path}'], operator='{operator}', valueText=X)"
        for operator in ("Equal", "Like")
        for path in ("title", "key", "id")
    ),
    *(
        f"dict(path=['{path}'], operator='{operator}', {key}=X)"
        for operator in ("ContainsAny", "ContainsAll", "ContainsNone")
        for path, key in [("tags", "valueTextArray"), ("n", "valueIntArray"), ("id", "valueTextArray")]
    ),
    "dict(operator='Not', operands=[dict(path=['n'], operator='ContainsAny', valueIntArray=X)])",
]

_TYPED_FILTERS = [
    *(f"Item.tags.{method}(X)" for method in ("contains_any", "contains_all", "contains_none")),
    *(f"Item.{name}.{method}(X)" for name in ("n", "uuid") for method in ("contains_any", "contains_none")),
    "~Item.n.contains_any(X)",
    "Item.title.has_words(X)",
    "~Item.title.has_words(X)",
    "Item.title.like(X)",
]

BY_A_FILTER = [
    call.replace("WHERE", where)
    for call in [
        "client.batch.delete_objects(Item, WHERE)",
        "client.batch.update_objects(Item, dict(n=9), where=WHERE)",
        "client.batch.import_objects([ROW], Item, uuid='key', delete_missing=WHERE)",
    ]
    for where in _FILTERS + _TYPED_FILTERS
] + [
    call.replace("WHERE", where)
    for call in [
        "client.batch.delete_objects('Item', WHERE, exact=False)",
        "client.with_options(repairs=False).batch.delete_objects('Item', WHERE)",
        "client.rest.batch.objects_delete(body={'match': {'class': 'Item', 'where': WHERE}})",
        "classify().with_source_where_filter(WHERE).do()",
    ]
    for where in _FILTERS
]

RESOURCES = """
client.schema.remove_class_tenants('Note', X)
client.with_options(repairs=False).schema.remove_class_tenants('Note', X)
client.schema.remove_class_tenants('Note', [X])
client.schema.remove_class_tenants(X, ['ada'])
client.schema.add_class_tenants('Note', X)
client.schema.update_class_tenants('Note', X)
client.schema.update_class_tenants('Note', [Tenant(X, 'COLD')])
client.schema.create(X)
client.schema.create({'classes': X})
client.schema.create_class(X)
client.schema.delete_class(X)
client.schema.ensure(X)
client.schema.apply(X)
client.schema.apply({'classes': X})
client.schema.apply({'class': 'Item', 'properties': X})
client.schema.apply({'class': 'Item'}, drop=X)
client.schema.apply({'class': 'Item'}, rename=X)
client.schema.update_config('Item', X)
client.schema.update_config('Item', {'properties': X})
client.schema.update_config('Named', {'vectorConfig': X})
client.schema.update_class_shard('Item', 'READONLY', X)
client.schema.update_class_shard(X, 'READONLY')
client.schema.repair_index('Note', tenant=X)
client.schema.property.create('Item', X)
client.data_object.create(dict(n=9), 'Note', tenant=X)
client.data_object.delete(X, 'Item')
client.data_object.delete(FIRST, X)
client.data_object.delete(FIRST, 'Note', tenant=X)
client.data_object.update(X, 'Item', FIRST)
client.data_object.update(dict(n=9), 'Item', X)
client.data_object.update(dict(n=9), X, FIRST)
client.data_object.update(dict(n=9), 'Note', FIRST, tenant=X)
client.data_object.replace(dict(n=9), 'Item', X)
client.data_object.replace(dict(n=9), 'Note', FIRST, tenant=X)
client.data_object.reference.add(FIRST, 'link', X, 'Item', 'Item')
client.data_object.reference.add(X, 'link', FIRST, 'Item', 'Item')
client.data_object.reference.delete(FIRST, 'link', X, 'Item', 'Item')
client.data_object.reference.delete(FIRST, X, FIRST, 'Item', 'Item')
client.data_object.reference.delete(X, 'link', FIRST, 'Item', 'Item')
client.data_object.reference.update(X, 'link', [], 'Item', 'Item')
client.data_object.reference.update(FIRST, X, [], 'Item', 'Item')
client.batch.add_data_object(dict(n=9), 'Note', tenant=X), client.batch.flush()
client.batch.add_reference(X, 'Item', 'link', FIRST, 'Item'), client.batch.flush()
client.batch.delete_objects(X, ALL_MATCH)
client.batch.delete_objects('Note', ALL_MATCH, tenant=X)
client.with_options(tenant=X).batch.delete_objects('Note', ALL_MATCH)
client.batch.import_objects(X, 'Item')
client.batch.import_objects(X, 'Item', uuid='key', delete_missing='all')
client.batch.import_objects([ROW], 'Item', uuid=X, delete_missing='all')
client.batch.import_objects([ROW | dict(n=9)], 'Item', uuid='key', columns=X)
client.batch.import_objects([ROW], 'Note', uuid='key', tenant=X, delete_missing='all')
client.batch.update_objects('Item', X)
client.batch.update_objects('Item', X, all_objects=True)
client.batch.update_objects('Item', [dict(n=9)], uuid=X)
client.batch.update_objects('Item', [ROW | dict(n=9)], uuid='key', columns=X)
client.batch.update_objects('Note', dict(n=9), all_objects=True, tenant=X)
client.backup.create('new', 'filesystem', include_classes=X)
client.with_options(repairs=False).backup.create('new', 'filesystem', include_classes=X)
client.backup.create('new', 'filesystem', include_users=X)
client.backup.restore('old', 'filesystem', include_classes=X)
client.with_options(repairs=False).backup.restore('old', 'filesystem', include_classes=X)
client.backup.restore(X, 'filesystem')
client.backup.cancel(X, 'filesystem')
client.backup.cancel_restore(X, 'filesystem')
client.alias.create(X, 'Item')
client.alias.create('New', X)
client.alias.update(X, 'Note')
client.alias.update('Thing', X)
client.alias.delete(X)
client.roles.create(X, Permissions.cluster())
client.roles.create('new', Permissions.data(X, delete=True))
client.roles.create('new', Permissions.data('Note', tenant=X, delete=True))
client.roles.create('new', Permission('delete_users', user=X))
client.roles.create('new', Permission('delete_users', other=[('users', X)]))
client.roles.add_permissions('reader', X)
client.roles.remove_permissions('reader', X)
client.roles.delete(X)
client.users.create(X)
client.users.delete(X)
client.users.rotate_key(X)
client.users.activate(X)
client.users.deactivate(X)
client.users.assign_roles('anna', X)
client.users.assign_roles(X, 'admin')
client.users.revoke_roles('anna', X)
client.users.revoke_roles(X, 'reader')
client.users.groups.assign_roles('staff', X)
client.users.groups.assign_roles(X, 'admin')
client.users.groups.revoke_roles('staff', X)
client.users.groups.revoke_roles(X, 'reader')
classify().with_classify_properties(X).do()
classify().with_based_on_properties(X).do()
classify().with_class_name(X).do()
classify().with_training_set_where_filter(X).do()
client.contextionary.extend(X, X)
client._connection.delete('/schema/Note/tenants', X)
""".strip().splitlines()

_PERMISSIONS = [
    "dict(action='delete_data', data=dict(collection=X))",
    "dict(action='delete_data', data=dict(collection='Note', tenant=X))",
    "dict(action='delete_collections', collections=dict(collection=X))",
    "dict(action='delete_tenants', tenants=dict(collection='Note', tenant=X))",
    "dict(action='manage_backups', backups=dict(collection=X))",
    "dict(action='read_nodes', nodes=dict(collection=X, verbosity='verbose'))",
    "dict(action='delete_users', users=dict(users=X))",
    "dict(action='delete_roles', roles=dict(role=X))",
    "dict(action='read_groups', groups=dict(group=X, groupType='oidc'))",
    "dict(action='delete_aliases', aliases=dict(collection='Item', alias=X))",
    "dict(action='delete_replicate', replicate=dict(collection='Item', shard=X))",
    "dict(action='manage_namespaces', namespaces=dict(namespace=X))",
]

REST = [
    *"""
rest.schema.tenants_delete('Note', body=X)
client.with_options(repairs=False).rest.schema.tenants_delete('Note', body=X)
rest.schema.tenants_create('Note', body=X)
rest.schema.tenants_update('Note', body=X)
rest.schema.tenants_update('Note', body=[dict(name=X, activityStatus='COLD')])
rest.schema.objects_create(body=X)
rest.schema.objects_update('Item', body=X)
rest.schema.objects_update('Item', body=client.schema.get('Item') | dict(properties=X))
rest.schema.objects_update('Named', body=client.schema.get('Named') | dict(vectorConfig=X))
rest.schema.objects_properties_add('Item', body=X)
rest.schema.objects_shards_update('Note', 'ada', body=dict(status=X))
rest.schema.objects_index_rebuild('Note', 'n', 'filterable', tenants=X)
rest.schema.objects_index_rebuild('Note', 'n', 'filterable', tenants=[X, X])
rest.schema.objects_index_upsert('Note', 'n', 'rangeFilters', body={}, tenants=X)
rest.objects.create(body={'class': 'Note', 'tenant': X})
rest.objects.delete(FIRST_NOTE, tenant=X)
rest.objects.class_delete('Note', FIRST, tenant=X)
rest.objects.patch(FIRST_NOTE, body={'class': 'Note', 'tenant': X, 'properties': dict(n=9)})
rest.objects.class_patch('Note', FIRST, body={'class': 'Note', 'tenant': X, 'properties': dict(n=9)})
rest.objects.class_patch('Item', FIRST, body={'class': 'Item', 'properties': X})
rest.objects.update(FIRST_NOTE, body={'class': 'Note', 'id': FIRST_NOTE, 'tenant': X})
rest.objects.class_put('Note', FIRST, body={'class': 'Note', 'id': FIRST, 'tenant': X})
rest.objects.references_create(LAST, 'link', body=dict(beacon=X))
rest.objects.references_update(LAST, 'link', body=[dict(beacon=X)])
rest.objects.references_delete(LAST, 'link', body=dict(beacon=X))
rest.objects.class_references_create('Item', FIRST, 'link', body=dict(beacon=X))
rest.objects.class_references_put('Item', FIRST, 'link', body=[dict(beacon=X)])
rest.objects.class_references_delete('Item', FIRST, 'link', body=X)
rest.objects.class_references_delete('Item', FIRST, 'link', body=dict(beacon=X))
rest.batch.objects_create(body=dict(objects=X))
rest.batch.references_create(body=X)
rest.batch.objects_delete(body=X)
rest.batch.objects_delete(body=dict(match=X))
rest.batch.objects_delete(body={'match': {'class': X, 'where': ALL_MATCH}})
rest.batch.objects_delete(body={'match': {'class': 'Note', 'where': ALL_MATCH}}, tenant=X)
rest.backups.create('filesystem', body=dict(id='new', include=X))
rest.backups.restore('filesystem', 'old', body=dict(include=X))
rest.export.create('filesystem', body=dict(id='new', file_format='parquet', include=X))
rest.aliases.create(body={'alias': X, 'class': 'Item'})
rest.aliases.update('Thing', body={'class': X})
rest.authz.add_permissions('reader', body=dict(permissions=X))
rest.authz.remove_permissions('reader', body=dict(permissions=X))
rest.authz.remove_permissions('reader', body=dict(permissions=[dict(action='read_users', users=dict(users=X))]))
rest.authz.assign_role_to_user('anna', body=dict(roles=X, userType='db'))
rest.authz.revoke_role_from_user('anna', body=dict(roles=X, userType='db'))
rest.authz.assign_role_to_group('staff', body=dict(roles=X, groupType='oidc'))
rest.authz.revoke_role_from_group('staff', body=dict(roles=X, groupType='oidc'))
rest.classifications.post(body=CLASSIFICATION | dict(classifyProperties=X))
rest.classifications.post(body=CLASSIFICATION | dict(basedOnProperties=X))
rest.classifications.post(body=CLASSIFICATION | dict(filters=dict(sourceWhere=X)))
rest.replication.create_rebalance_plan(body=dict(sourceNodes=X, targetNodes=X, collections=X))
rest.experimental.import_users(body=dict(users=X))
rest.users.create_user('anna', body=X)
rest.users.set_user_expiration('anna', body=X)
rest.namespaces.create_namespace('new', body=dict(home_nodes=X))
rest.namespaces.update_namespace('new', body=dict(home_nodes=X))
rest.replication.replicate(body=dict(sourceNode='node1', targetNode=X, collection='Note', shard=X))
rest.replication.apply_replication_scale_plan(body=dict(planId=FIRST, collection='Note', shardScaleActions=X))
rest.replication.apply_replication_scale_plan(body=plan(dict(ada=dict(removeNodes=X))))
rest.replication.apply_replication_scale_plan(body=plan({X: dict(removeNodes=['node1'])}))
""".strip().splitlines(),
    *(f"rest.authz.create_role(body=dict(name='new', permissions=[{each}]))" for each in _PERMISSIONS),
    *(f"rest.authz.add_permissions('reader', body=dict(permissions=[{each}]))" for each in _PERMISSIONS),
]

COMMANDS = """
command('import', X, '--class', 'Item')
command('import', ROWS_FILE, '--class', X)
command('import', ROWS_FILE, '--class', 'Item', '--uuid', X, '--if-exists', 'update')
command('import', ROWS_FILE, '--class', 'Item', '--uuid', 'key', '--if-exists', 'update', '--columns', X)
command('import', ROWS_FILE, '--class', 'Item', '--uuid', 'key', '--if-exists', 'replace', '--columns', X)
command('import', ROWS_FILE, '--class', 'Note', '--tenant', X)
command('import', json_file(list(X)), '--class', 'Item', '--if-exists', 'replace')
command('schema', 'apply', json_file(X), '--yes')
command('schema', 'apply', json_file({'classes': X}), '--yes')
command('schema', 'apply', json_file({'class': 'Item', 'properties': X}), '--yes')
command('schema', 'apply', json_file({'class': 'Item'}), '--yes', '--drop', X)
command('schema', 'apply', json_file({'class': 'Item'}), '--yes', '--rename', X)
command('copy', '--from', OTHER_SERVER, '--delete', '--overwrite', '--class', X)
command('copy', '--from', X, '--delete', '--overwrite')
command('copy', '--from', EMPTY_SERVER, '--delete', '--overwrite', *X)
""".strip().splitlines()
