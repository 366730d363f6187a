# By Kubernetes or etcd lab, the mutants of its solutions that pass, and why each may.
dedicated-node:
  "step 1: dedicated=carts:NoSchedule → NoExecute": That effect keeps new pods away too.
  "step 1: dedicated=ranking:NoSchedule → NoExecute": That effect keeps new pods away too.
encrypt-secrets:
  "step 2: readOnly: true → false": The mount may be writable.
etcd-out-of-space:
  "step 1: dropped": The step only looks.
  "step 1: member: e1 → 2": Any member takes the request.
  "step 2: member: e1 → 2": Any member takes the request.
  "step 3: member: e1 → 2": Any member takes the request.
  "step 4: member: e1 → 2": Any member takes the request.
expired-certificates:
  "step 2: /etc/kubernetes/manifests/kube-apiserver.yaml → etc/kubernetes/manifests/kube-apiserver.yamlx": The API server reloads the certificate, or fails and restarts by itself.
  "step 2: dropped": The API server reloads the certificate, or fails and restarts by itself.
first-deployment:
  "step 2: dropped": The step only looks.
  "step 2: status deployment/shop → deployment/shopx": The step only looks.
forbidden-request:
  "step 1: -n media → mediax": The step only looks.
  "step 1: -n shop → shopx": The step only looks.
  "step 1: -o yaml → yamlx": The step only looks.
  "step 1: dropped": The step only looks.
  "step 1: role workload-reader → workload-readerx": The step only looks.
  "step 2: rolebinding dashboard → dashboardx": The binding may have any name.
make-room:
  "step 1: --value=5000 → 10000": Any priority above encoder's and up to database's will do.
  "step 1: --value=5000 → 2500": Any priority above encoder's and up to database's will do.
missing-backups:
  'step 1: "BUCKET":"nightly-archive → nightly-archivex': The task names no bucket.
near-the-cache:
  'step 1: "weight":100 → 50': Any weight favors the zone.
node-will-not-join:
  "step 1: /etc/sysctl.d/k8 → 7": The file may have any name.
  "step 1: /etc/sysctl.d/k8 → 9": The file may have any name.
oncall-deploys:
  "step 1: member: e2 → 1": Any member takes the request.
  "step 1: member: e2 → 3": Any member takes the request.
  "step 2: member: e2 → 3": Any member takes the request.
oncall-kubectl-hangs:
  "step 1: -n monitor → monitorx": The limit alone ends the overload, while the agent stays.
  "step 1: /etc/kubernetes/super-admin.conf → kubernetes/super-admin.confx": The limit alone ends the overload, while the agent stays.
  "step 1: delete daemonset → daemonsetx": The limit alone ends the overload, while the agent stays.
  "step 1: dropped": The limit alone ends the overload, while the agent stays.
  "step 1: monitor delete → deletex": The limit alone ends the overload, while the agent stays.
  "step 2: limit.yaml: borrowingLimitPercent: 0 → 1": One percent of so small a level is no further seat.
  "step 2: limit.yaml: matchingPrecedence: 1000 → 2000": It still comes before 8000.
  "step 2: limit.yaml: matchingPrecedence: 1000 → 500": It still comes before 8000.
  "step 2: limit.yaml: name: limited → limitedx": The FlowSchema may have any name.
  "step 2: limit.yaml: nominalConcurrencyShares: 1 → 0": The goal only asks that the agent harms no user.
  "step 2: limit.yaml: nominalConcurrencyShares: 1 → 2": The level is still small.
oncall-maintenance:
  "step 1: s/1200Mi/3 → 4": A higher limit is enough too.
oncall-new-nodes:
  "step 2: -n kube-system → kube-systemx": The step only hastens the next retry.
  "step 2: daemonset calico-node → calico-nodex": The step only hastens the next retry.
  "step 2: dropped": The step only hastens the next retry.
  "step 2: restart daemonset → daemonsetx": The step only hastens the next retry.
oncall-rush:
  "step 1: --limits=memory=2000 → 4000": A higher limit is enough too.
  "step 1: --requests=memory=2000 → 1000": Only the limit decides the kill.
  'step 2: "value":"2 → 1': The external names have two dots, so they are still tried first.
oncall-some-fail:
  "step 2: --replicas=6 → 5": Five pods are enough if three of them land in zone-c.
  "step 2: --replicas=6 → 7": More pods leave more room.
oncall-upgrade:
  "step 1: dropped": The step only looks.
  "step 3: --min-available=2 → 1": One pod keeps the shop up.
  "step 3: --min-available=2 → 3": The shop stays up, although a drain will have to wait.
  "step 3: pdb shop → shopx": The budget may have any name.
pending-load-balancer:
  "step 2: dropped": The step only hastens the next retry.
  "step 2: example.com/retry=1 → 0": The step only hastens the next retry.
  "step 2: example.com/retry=1 → 2": The step only hastens the next retry.
  "step 2: forum example.com/retry → example.com/retryx": The step only hastens the next retry.
  "step 2: service forum → forumx": The step only hastens the next retry.
pending-pods:
  "step 1: -l app → appx": The step only looks.
  "step 1: app=catalog → catalogx": The step only looks.
  "step 1: app=orders → ordersx": The step only looks.
  "step 1: app=search → searchx": The step only looks.
  "step 1: dropped": The step only looks.
  'step 2: "operator":"Exists → Equal': The taint has no value.
  "step 2: --requests=cpu=500 → 1000": A larger request fits too.
pods-not-created:
  "step 1: -n team-blue → team-bluex": The step only looks.
  "step 1: -n team-red → team-redx": The step only looks.
  "step 1: dropped": The step only looks.
  "step 2: --limits=memory=512 → 256": This much memory is enough, and allowed.
  "step 2: memory=128 → 256": This much memory is enough, and allowed.
replace-etcd-member:
  "step 1: member: e1 → 2": Any member takes the request.
  "step 1: member: e2 → 1": Any member takes the request.
  "step 2: --peer-urls=http://e2:2380 → 4760": The simulation does not check a peer URL's port. Real etcd would not join.
  "step 2: member: e1 → 2": Any member takes the request.
  "step 2: member: e2 → 1": Any member takes the request.
restore-control-plane:
  "step 3: cp-2 → cp-2x": The member that was not restored gets the data from the other two.
  "step 5: cp-1 → 0": The kubelets catch up without a restart.
  "step 5: cp-1 → 2": The kubelets catch up without a restart.
  "step 5: dropped": The kubelets catch up without a restart.
  "step 6: dropped": The kubelets catch up without a restart.
restore-etcd:
  "step 1: dropped": This fault is repaired from a backup, not from this snapshot.
  "step 1: member: e1 → 2": This fault is repaired from a backup, not from this snapshot.
  "step 2: member: e1 → 2": The member that was not restored gets the data from the other two.
  "step 3: dropped": The member that was not restored gets the data from the other two.
  "step 3: e1=http → httpx": The member that was not restored gets the data from the other two.
  "step 3: member: e2 → 3": The member that was not restored gets the data from the other two.
  "step 4: dropped": The member that was not restored gets the data from the other two.
  "step 4: e1=http → httpx": The member that was not restored gets the data from the other two.
  "step 4: member: e3 → 4": The member that was not restored gets the data from the other two.
  "step 5: dropped": Starting a member with another directory stops it first.
stopped-kubelet:
  "step 2: dropped": systemd restarts the failing kubelet by itself.
  "step 3: dropped": systemd restarts the failing kubelet by itself.
stuck-namespace:
  "step 1: dropped": The step only looks.
  "step 1: namespace sandbox → sandboxx": The step only looks.
stuck-rollout:
  "step 1:  listen → listenx": The simulated nginx ignores unknown directives. The real one would exit.
  "step 1: --requests=memory=64 → 128": Any request within the quota will do.
  "step 1: --requests=memory=64 → 32": Any request within the quota will do.
  "step 2: dropped": The crashing container reads the ConfigMap at its next start.
  "step 2: restart deployment/portal → deployment/portalx": The crashing container reads the ConfigMap at its next start.
survive-a-zone:
  'step 2: "app":"tickets → ticketsx': Each zone still gets two pods.
  'step 2: "matchLabelKeys":["pod-template-hash → pod-template-hashx': Each zone still gets two pods.
  'step 2: "maxSkew":1 → 2': Each zone still gets two pods.
  'step 2: "whenUnsatisfiable":"DoNotSchedule → ScheduleAnyway': Each zone still gets two pods.
  "step 3: dropped": The step only looks.
  "step 3: status deployment/tickets → deployment/ticketsx": The step only looks.
unbound-claim:
  "step 3: claim.yaml: storage: 5 → 4": A smaller claim binds too.
  "step 4: --replicas=1 → 2": The first pod gets the volume all the same.
upgrade-cluster:
  "step 1: --replicas=2 → 3": Three replicas will do too.
  "step 1: dropped": The old budget selects no pod.
  "step 2: poddisruptionbudget keep-one → keep-onex": The budget may have any name.
  "step 5: dropped": On a worker, the step only refreshes the kubelet's configuration.
