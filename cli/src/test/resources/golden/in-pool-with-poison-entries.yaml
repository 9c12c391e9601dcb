apiVersion: tepui.dev/v1alpha1
kind: StoragePool
metadata: {name: default, namespace: shop, uid: pool-1, generation: 2, resourceVersion: "1"}
spec: {zones: [{name: a}, {name: b}, {name: c}]}
status:
  observedGeneration: 2
  members: 3
  poisonEntries:
    - {group: 2, index: 4711, operation: UpdateItem, tables: [orders], members: [default-a-0, default-b-0], token: t2}
    - {group: -1, index: 9, operation: Tick, tables: [], members: [default-a-0], token: t1, rebuildingFrom: default-c-0}
  conditions:
    - {type: Ready, status: "False", reason: GroupsWithoutLeader, message: 2 of 3 replication groups have a leader.}
    - {type: PoisonEntry, status: "True", reason: EntryNeedsDecision, message: Log entry 4711 fails to apply.}
