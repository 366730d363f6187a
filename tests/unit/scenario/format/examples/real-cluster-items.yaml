cluster:
  lab:
    nodes: 3
    lanes: [{ name: cassandra, preset: cassandra-one }]
figure: stores
lesson:
  - stop: 2s
    clauses: [Cassandra reads from one replica.]
    real:
      - { store: cassandra, settings: [n, r, w], clients: [c1, c3], last: 2 }
