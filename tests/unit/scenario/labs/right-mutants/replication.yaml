# By Raft or CAP task, the mutants of its solution that pass, and why each may.
ca-illusion:
  "step 1: groups: n1 → 2": This partition has the same effect.
  "step 1: groups: n1 → 0": Validation rejects it, so no student can do it.
  "step 1: groups: n2 → 3": This partition has the same effect.
  "step 1: groups: n2 → 1": This partition has the same effect.
  "step 1: groups: n3 → 4": Validation rejects it, so no student can do it.
  "step 1: groups: n3 → 2": This partition has the same effect.
cap-dynamodb:
  "step 3: option: ConsistentRead: false → falsex": Validation rejects it, so no student can do it.
  "step 2: node: n1 → 2": That member does as well.
  "step 2: value: 2 → 3": Any new value will do.
cap-side-by-side:
  "step 2: node: n1 → 2": That member does as well.
  "step 3: node: n5 → 4": That member does as well.
  "step 2: value: 2 → 3": Any new value will do.
etcd-backup:
  "step 1: member: e1 → 2": That member does as well.
  "step 1: member: e1 → 0": Validation rejects it, so no student can do it.
  "step 1: --endpoints=e2 → 3": That member does as well.
far-follower:
  "step 1: target: n4 → 5": That member does as well.
  "step 1: beside: n1 → 2": That member does as well.
  "step 1: beside: n1 → 0": Validation rejects it, so no student can do it.
figure-8:
  "step 1: groups: e1 → 2": This partition has the same effect.
  "step 2: groups: e1 → 2": This partition has the same effect.
  "step 1: groups: e1 → 0": Validation rejects it, so no student can do it.
  "step 2: groups: e1 → 0": Validation rejects it, so no student can do it.
  "step 1: groups: e2 → 3": This partition has the same effect.
  "step 1: groups: e2 → 1": This partition has the same effect.
  "step 2: groups: e3 → 4": This partition has the same effect.
  "step 2: groups: e3 → 2": This partition has the same effect.
  "step 1: groups: e4 → 5": This partition has the same effect.
  "step 2: groups: e4 → 5": This partition has the same effect.
first-election:
  "step 1: groups: e1 → 2": This partition has the same effect.
  "step 1: groups: e1 → 0": Validation rejects it, so no student can do it.
  "step 1: groups: e2 → 3": This partition has the same effect.
  "step 1: groups: e2 → 1": This partition has the same effect.
  "step 1: groups: e3 → 2": This partition has the same effect.
log-replication:
  "step 1: member: e1 → 2": That member does as well.
lost-acks:
  "step 1: groups: n1 → 2": This partition has the same effect.
  "step 1: groups: n1 → 0": Validation rejects it, so no student can do it.
  "step 1: groups: n2 → 1": This partition has the same effect.
minority-leader:
  "step 1: member: e1 → 2": That member does as well.
  "step 1: member: e1 → 0": Validation rejects it, so no student can do it.
  "step 1: --endpoints=e4 → 5": That member does as well.
  "step 1: --endpoints=e4 → 3": That member does as well.
own-term:
  "step 1: groups: e1 → 2": This partition has the same effect.
  "step 1: groups: e1 → 0": Validation rejects it, so no student can do it.
  "step 1: groups: e5 → 6": Validation rejects it, so no student can do it.
  "step 1: groups: e5 → 4": This partition has the same effect.
  "step 1: groups: e4 → 5": This partition has the same effect.
pacelc-else:
  "step 1: node: n1 → 2": That member does as well.
  "step 2: node: n3 → 4": That member does as well.
pacelc-point:
  "step 1: groups: n4 → 5": This partition has the same effect.
  "step 1: groups: n5 → 6": Validation rejects it, so no student can do it.
  "step 1: groups: n5 → 4": This partition has the same effect.
quorum-loss:
  "step 1: target: e2 → 3": That member does as well.
replace-member:
  "step 1: member: e1 → 2": That member does as well.
  "step 2: member: e1 → 2": That member does as well.
sloppy-quorum:
  "step 1: r: 3 → 4": Validation rejects it, so no student can do it.
  "step 1: w: 1 → 0": Validation rejects it, so no student can do it.
slow-disk:
  "step 1: member: e1 → 2": That member does as well.
  "step 1: member: e1 → 0": Validation rejects it, so no student can do it.
split-vote:
  "step 1: member: e1 → 2": That member does as well.
  "step 1: e4 → 3": That member does as well.
stale-read:
  "step 1: member: e1 → 2": That member does as well.
  "step 1: member: e1 → 0": Validation rejects it, so no student can do it.
  "step 1: --endpoints=e3 → 2": That member does as well.
both-sides-of-a-partition:
  "step 1: r: 2 → 1": These quorums meet every limit too.
choose-quorums:
  "step 1: w: 3 → 4": These quorums meet every limit too.
