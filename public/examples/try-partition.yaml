apiVersion: orrery/v1
kind: Scenario
engine: 20
metadata: { name: try-partition, title: "Partitions: CAP, PACELC" }
seed: 42
until: 5s
poster: 3s
cluster:
  lab:
    nodes: 3
    regions: [[n1, n2], [n3]]
    near: 500us
    far: 10ms
    lanes:
      - { name: etcd, preset: etcd-linearizable }
      - { name: cassandra, preset: cassandra-one }
    workload: { stop: 0s }
timeline:
  - { at: 2s, do: send, node: n1, key: price, value: "10" }
