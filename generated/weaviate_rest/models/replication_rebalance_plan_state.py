# Made by `weaviate-codegen rest`. Not to be edited: run it again instead.

from typing import Literal, TypeAlias

# Newer servers may send other values.
ReplicationRebalancePlanState: TypeAlias = (
    Literal[
        "COMPLETED",
        "FAILED",
        "NO_ACCEPTABLE_PLAN",
        "NOT_NEEDED",
        "PLANNING",
        "PLANNING_FAILED",
        "PROPOSED",
        "RUNNING",
        "STOPPED",
        "STOPPING",
    ]
    | str
)
