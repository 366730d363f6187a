# Right (3.4.23, 3.5.16): without a quorum lease timetolive and keep-alive say "etcdserver: no leader" (Unavailable, 7
# s).
apiVersion: orrery/v1
kind: Scenario
metadata: { name: lease-without-leader, title: lease-without-leader }
until: 25s
cluster: { clients: [{ name: c1 }] }
timeline:
  - { at: 3s, do: etcdctl, client: c1, member: e1, command: lease grant 300 --id=77 }
  - { at: 5s, do: crash, target: e2 }
  - { at: 5s, do: crash, target: e3 }
  - { at: 10s, do: etcdctl, client: c1, member: e1, command: lease timetolive 77, timeout: none }
expect:
  - { path: clients.c1.last.text, equals: "etcdserver: no leader" }
