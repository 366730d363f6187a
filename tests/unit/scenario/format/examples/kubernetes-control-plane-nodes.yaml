cluster:
  nodes: [{ name: node01 }]
  controlPlane:
    { name: controlplane, terminal: controlplane, empty: true, bare: false, practice: false }
