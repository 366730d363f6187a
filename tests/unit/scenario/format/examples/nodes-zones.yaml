cluster:
  nodes:
    - { name: node-a1, zone: a } # sets the label topology.kubernetes.io/zone
    - { name: node-b1, zone: b }
  zones: { near: 500us, far: 2ms }
