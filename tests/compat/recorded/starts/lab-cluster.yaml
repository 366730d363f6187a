apiVersion: orrery/v1
kind: Scenario
metadata: { name: lab-cluster, title: The cluster of a lab }
cluster: { controlPlane: 1, nodes: 2 }
