# Right (3.5.16): two events, DELETE of revision 3 and PUT of revision 4.
apiVersion: orrery/v1
kind: Scenario
metadata: { name: watch-from-compacted-delete, title: watch-from-compacted-delete }
until: 10s
cluster: { etcd: { members: 1 }, clients: [{ name: c1 }, { name: w }] }
timeline:
  - { at: 3000ms, do: etcdctl, client: c1, member: e1, command: put k 1 }
  - { at: 3100ms, do: etcdctl, client: c1, member: e1, command: del k }
  - { at: 3200ms, do: etcdctl, client: c1, member: e1, command: put k 2 }
  - { at: 3300ms, do: etcdctl, client: c1, member: e1, command: compact 3 }
  - { at: 4s, do: etcdctl, client: w, member: e1, command: watch k --rev=3 }
expect:
  - { path: clients.w.watches.1.count, equals: 2 }
