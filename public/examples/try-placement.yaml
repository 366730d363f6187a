apiVersion: orrery/v1
kind: Scenario
engine: 20
metadata: { name: try-placement, title: Pod placement }
kubeVersion: 1.37.0
seed: 42
until: 15s
poster: 10s
panels: [placement]
cluster:
  etcd: { members: 1 }
  nodes: 3
objects:
  - { apiVersion: v1, kind: Pod, metadata: { name: cache-a }, spec: { nodeName: node-a, containers: [{ name: cache, image: redis, resources: { requests: { cpu: 3 } } }] } }
  - { apiVersion: v1, kind: Pod, metadata: { name: cache-b }, spec: { nodeName: node-b, containers: [{ name: cache, image: redis, resources: { requests: { cpu: 2 } } }] } }
  - { apiVersion: v1, kind: Pod, metadata: { name: cache-c }, spec: { nodeName: node-c, containers: [{ name: cache, image: redis, resources: { requests: { cpu: 1 } } }] } }
