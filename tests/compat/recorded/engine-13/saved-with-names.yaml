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
  - at: 10001ms
    do: kubectl
    command: kubectl create deployment web --image=nginx:1.27 --replicas=3
  - at: 13052ms
    do: kubectl
    command: kubectl delete pod web-766486c5b6-wm6l6
  - at: 17203ms
    do: kubectl
    command: kubectl delete pod web-766486c5b6-wwh89
  - at: 21354ms
    do: kubectl
    command: kubectl delete pod web-766486c5b6-8nqzl
  - at: 25555ms
    do: kubectl
    command: kubectl scale deployment web --replicas=1
  - at: 28606ms
    do: kubectl
    command: kubectl logs web-766486c5b6-6nfnf
  - at: 31657ms
    do: kubectl
    command: kubectl get pods | grep 6nfnf
expect:
  - path: kubectl.commands.*.failed
    every: true
    equals: false
  - path: kubectl.commands.*.output
    contains: web-766486c5b6-6nfnf
engine: 13
