# Right (3.4.23, 3.5.16): with authentication on, compact, lease grant and revoking a lease without keys need no login
# at all, and defrag needs root.
apiVersion: orrery/v1
kind: Scenario
metadata: { name: auth-leases-and-compact, title: auth-leases-and-compact }
until: 12s
cluster: { etcd: { members: 1 }, clients: [{ name: c1 }] }
timeline:
  - { at: 3000ms, do: etcdctl, client: c1, member: e1, command: "user add root:pw" }
  - { at: 3100ms, do: etcdctl, client: c1, member: e1, command: role add root }
  - { at: 3200ms, do: etcdctl, client: c1, member: e1, command: user grant-role root root }
  - { at: 3300ms, do: etcdctl, client: c1, member: e1, command: auth enable }
  - { at: 4s, do: etcdctl, client: c1, member: e1, command: compact 1 }
expect:
  - { path: clients.c1.last.text, equals: compacted revision 1 }
