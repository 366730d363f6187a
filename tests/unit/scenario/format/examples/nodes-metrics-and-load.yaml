cluster: { nodes: 2, metrics: true }
timeline:
  - { at: 0s, do: load, label: app=web, cpu: 900m } # three ready pods use 300m each
