apiVersion: orrery/v1
kind: Scenario
engine: 17
metadata: { name: shells, title: Two shells }
cluster: { nodes: 1 }
until: 8s
timeline:
  - { at: 5s, do: kubectl, command: "echo {1..3} > new" }
  - { at: 6s, do: kubectl, command: "echo {1..3} > old", legacyShell: true }
