apiVersion: orrery/v1
kind: Scenario
metadata:
  name: saved
  title: Saved
until: 60s
cluster:
  nodes: 3
  apiserver:
    replicas: 3
seed: 1
timeline:
  - {
      at: 10001ms,
      do: kubectl,
      command: kubectl create deployment web --image=nginx:1.27 --replicas=3
    }
  - { at: 13052ms, do: kubectl, command: kubectl delete pod web-766486c5b6-6655n }
  - { at: 17203ms, do: kubectl, command: kubectl delete pod web-766486c5b6-t9229 }
  - { at: 21354ms, do: kubectl, command: kubectl delete pod web-766486c5b6-58dnx }
  - { at: 25555ms, do: kubectl, command: kubectl scale deployment web --replicas=1 }
  - { at: 28606ms, do: kubectl, command: kubectl logs web-766486c5b6-kjjsh }
  - { at: 31657ms, do: kubectl, command: kubectl get pods | grep kjjsh }
expect:
  - { path: kubectl.commands.*.failed, every: true, equals: false }
  - { path: kubectl.commands.*.output, contains: web-766486c5b6-kjjsh }
