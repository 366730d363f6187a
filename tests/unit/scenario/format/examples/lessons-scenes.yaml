cluster: { nodes: 2 }
moments:
  chosen: { when: { event: { type: scheduled } } }
figure: placement
lesson:
  - from: 1s
    through: [2s]
    stop: 3s
    show: [nodes, pods, waiting]
    shows: waiting
    clauses: [A pod is about to be created.]
    ask:
      kind: entity
      among: node # what the student can click: member, node, pod (default/web) or zone
      question: Which node gets the pod?
      answer: { field: node, of: chosen }
      because: That node has a lower score.
      others: { node-b: That node is full. } # replaces `because` for this answer
