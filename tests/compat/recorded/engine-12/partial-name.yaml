apiVersion: orrery/v1
kind: Scenario
metadata: {name: a, title: A}
until: 30s
cluster: {nodes: 3}
timeline:
  - {at: 10s, do: kubectl, command: kubectl create deployment web --image=nginx:1.27 --replicas=2}
  - {at: 15s, do: kubectl, command: "kubectl get pods -o name | head -1 | xargs kubectl delete"}
  - {at: 22s, do: kubectl, command: "kubectl get pods | grep nhp"}
expect:
  - { path: kubectl.commands.*.failed, every: true, equals: false }
