apiVersion: orrery/v1
kind: Scenario
engine: 20
metadata: { name: try-election, title: Leader election }
seed: 42
until: 5s
poster: 3s
cluster:
  etcd: { members: 5 }
  network: { latency: { min: 10ms, max: 15ms } }
  clients: [{ name: c1 }]
