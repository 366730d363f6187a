cluster:
  etcd:
    preset: paper
    members: [n1, n2, n3]
    tick: 10ms
    timeoutTicks: { min: 10, max: 19 } # the election timeout, including both ends
    preVote: false
    checkQuorum: false
    initialElectionTickAdvance: false # true skips most of the first timeout
    maxSizePerMessage: 1048576 # bytes in an append; 0 sends one entry
    snapshotCount: 100000 # applied entries between snapshots
    snapshotCatchUp: 5000 # entries kept after a snapshot
    quota: 2147483648 # --quota-backend-bytes
    strictReconfigCheck: false # true rejects membership changes that endanger the quorum
    autoCompaction: { mode: periodic, retention: 5m } # or revision, with a count; off by default
    history: [{ term: 1, entries: 60 }, { term: 2, entries: 41 }] # committed before the run
    compacted: 96 # how many of those are in a snapshot
    rules: # turn a safety rule off to see what it prevents
      ownTermCommit: true
      oneVotePerTerm: true
      persistBeforeAnswer: true
