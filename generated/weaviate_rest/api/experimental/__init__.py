# Made by `weaviate-codegen rest`. Not to be edited: run it again instead.
