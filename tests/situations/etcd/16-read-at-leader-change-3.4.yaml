# Right (3.4.23; in the source since 3.4.0): a change of leader ends a waiting read with "etcdserver: leader changed",
# here after 1.6 s, as in 3.5. Only the repeating of the question each 500 ms is newer (3.4.23 has it as well).
apiVersion: orrery/v1
kind: Scenario
metadata: { name: read-at-leader-change, title: read-at-leader-change }
until: 20s
cluster: { etcd: { preset: etcd-3.4 }, clients: [{ name: c1 }] }
timeline:
  - { when: { leader: { members: any, known: majority } }, name: hand-over, do: transfer, to: e2 }
  - { at: 5s, do: crash, target: e2 }
  - { at: 5010ms, do: get, client: c1, member: e1, key: a, timeout: none }
expect:
  - { path: clients.c1.last.text, equals: "etcdserver: leader changed" }
