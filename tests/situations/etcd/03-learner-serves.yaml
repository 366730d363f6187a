# Right (3.4.23, 3.5.16): a learner answers serializable reads and "endpoint status" and refuses all else with
# "etcdserver: rpc not supported for learner" (Unavailable).
apiVersion: orrery/v1
kind: Scenario
metadata: { name: learner-serves, title: learner-serves }
until: 10s
cluster:
  etcd: { members: 3, learners: [l1] }
  clients: [{ name: c1 }]
timeline:
  - { at: 5s, do: etcdctl, client: c1, member: l1, command: put a 1 }
expect:
  - { path: clients.c1.last.text, equals: "etcdserver: rpc not supported for learner" }
