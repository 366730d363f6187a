apiVersion: orrery/v1
kind: Scenario
metadata: {name: a, title: A}
cluster: {nodes: 3}
timeline:
  - {at: 10s, do: kubectl, command: kubectl create deployment web --image=nginx:1.27 --replicas=2}
lab:
  start: 15s
  settle: 5s
  task: Label web-766486c5b6-djhxp.
  goals:
    - id: g
      text: It has the label.
      expect:
        - { path: objects.pods.default/web-766486c5b6-djhxp.metadata.labels.x, equals: z }
  hints: [{text: Use label.}]
  cause: None.
  solution: [kubectl label pod web-766486c5b6-djhxp x=z]
