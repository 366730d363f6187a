figure: ring
lesson:
  - { stop: 3s, clauses: [The members elect a leader.] }
summary:
  takeaway: A majority elects the leader.
  card: This is how Raft works.
  challenge: Isolate the leader.
  because: Two of three members are still a majority.
  actions:
    - label: Isolate the leader
      at: 3s # seek to this time first
      after: 2s # show the button's `because`, or the summary's, after this delay
      rests: true # and pause there
      inPicture: false
      actions: [{ do: isolate, target: leader }]
