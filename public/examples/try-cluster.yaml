apiVersion: orrery/v1
kind: Scenario
engine: 20
metadata: { name: try-cluster, title: The whole cluster }
kubeVersion: 1.37.0
seed: 42
until: 30s
poster: 22s
cluster:
  etcd: { members: 3 }
  nodes: 3
  cloud: {}
timeline:
  # After all nodes have joined, so that each gets a pod.
  - { at: 10s, do: kubectl, command: kubectl create deployment shop --image=nginx --replicas=3 --port=80 }
  - { at: 11s, do: kubectl, command: kubectl expose deployment shop --type=LoadBalancer }
  - { at: 18s, do: traffic, service: shop, rate: 3 }
