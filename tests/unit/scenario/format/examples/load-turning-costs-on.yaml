cluster:
  nodes: 2
  requestCosts: { cpu: 2, memory: 4Gi, from: 20s } # or true
