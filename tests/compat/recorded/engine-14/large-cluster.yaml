apiVersion: orrery/v1
kind: Scenario
metadata: { name: large, title: Large }
engine: 14
seed: 1
until: 16s
cluster: { nodes: 100 }
timeline:
  - { at: 8s, do: kubectl, command: "kubectl create deployment web --image=nginx:1.27 --replicas=3" }
  - { at: 11s, do: kubectl, command: kubectl delete pod web-766486c5b6-wm6l6 }
  - { at: 15s, do: kubectl, command: kubectl get pod web-766486c5b6-wwh89 }
expect:
  - { path: kubectl.commands.*.failed, every: true, equals: false }
  - { path: objects.deployments.default/web.status.replicas, equals: 3 }
