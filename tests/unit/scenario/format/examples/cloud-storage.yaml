cluster:
  nodes: 3
  cloud: {}
  storage:
    driver: csi
    className: orrery
    isDefaultClass: false
    otherProvisioners: [ebs.csi.aws.com]
    fileShares: true
