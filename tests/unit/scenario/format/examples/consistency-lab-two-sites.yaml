cluster:
  lab:
    nodes: 3
    regions: [[n1, n2], [n3]]
    sites: [{ en: Seoul, ko: 서울 }, { en: Frankfurt, ko: 프랑크푸르트 }]
    lanes: [{ name: store, preset: cassandra-one }]
    workload: { keys: [price], stop: 0s }
