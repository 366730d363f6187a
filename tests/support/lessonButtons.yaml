# Summaries with buttons instead of a task, as users' copies of the lessons have them.
affinity:
  challenge: Where does the replacement run if you delete the pod `search` now?
  actions:
    - label: Delete the pod
      at: 50s
      after: 6s
      show: [nodes, pods, waiting, labels, rules, verdicts]
      actions: [{ do: delete, object: pod, selector: app=search }]
      expect:
        - { path: pods.labels.app=search.pending, equals: 1 }
        - { path: pods.labels.app=search.scheduled, equals: 0 }
      because: The replacement stays Pending. It is a new pod, so the scheduler checks the rule again, and no node has the label.
    - label: Label node-2, then delete the pod
      at: 50s
      after: 6s
      show: [nodes, pods, waiting, labels, rules, verdicts]
      actions:
        - { do: label, node: node-2, changes: [disk=ssd] }
        - { do: delete, object: pod, selector: app=search }
      expect:
        - { path: pods.labels.app=search.ready, equals: 1 }
        - { path: pods.nodes.node-2.ready, equals: 2 }
      because: The replacement runs on node-2, the only node that has the label now.
anti-affinity:
  challenge: Can a rolling update finish with three replicas on three nodes?
  actions:
    - label: Change the image
      at: 30s
      after: 10s
      show: [nodes, pods, waiting, rules, verdicts, message]
      actions:
        - do: apply
          objects:
            - apiVersion: apps/v1
              kind: Deployment
              metadata: { name: web }
              spec:
                replicas: 3
                selector: { matchLabels: { app: web } }
                template:
                  metadata: { labels: { app: web } }
                  spec:
                    affinity:
                      podAntiAffinity:
                        requiredDuringSchedulingIgnoredDuringExecution:
                          - topologyKey: kubernetes.io/hostname
                            labelSelector: { matchLabels: { app: web } }
                    containers:
                      - { name: app, image: "nginx:1.28", resources: { requests: { cpu: 1 } } }
      expect:
        - { path: "pods.images.nginx:1.28.total", equals: 1 }
        - { path: "pods.images.nginx:1.28.scheduled", equals: 0 }
      because: The update is stuck. No old pod may stop until a new one is ready, but the old pods block every node.
    - label: "Change it with maxUnavailable: 1"
      at: 30s
      after: 30s
      actions:
        - do: kubectl
          command: 'kubectl patch deployment web -p ''{"spec":{"strategy":{"rollingUpdate":{"maxUnavailable":1}}}}''; kubectl set image deployment/web app=nginx:1.28'
      expect: [{ path: "pods.images.nginx:1.28.ready", equals: 3 }]
      because: The update finishes. One old pod may now stop first, which frees its node for a new pod.
bad-tuesday:
  challenge: Does the update of `web` finish if the partition isolates something else?
  actions:
    - label: Isolate the scheduler’s zone
      at: 20s
      after: 124s
      show: [parts, pods, clock, beliefs, schedulers]
      actions: [{ do: cutZones, zones: [c] }]
      expect:
        - { path: etcd.leader, equals: e1 }
        - { path: pods.pending, atLeast: 3 }
        - { path: "pods.images.web:2.ready", atMost: 5 }
      because: The update stalls. The only kube-scheduler is in zone c, so new pods get no node. The scheduler needs a standby too.
    - label: Separate all three zones
      at: 20s
      after: 100s
      show: [parts, pods, changes, clock, truth]
      actions: [{ do: cutZones, zones: [a, b] }]
      expect:
        - { path: etcd.leaderCount, equals: 0 }
        - { path: "pods.images.web:2.ready", atMost: 5 }
        - { path: reallyRunning.labels.app=web, atLeast: 6 }
      because: The update stalls, because no zone has an etcd quorum. Evictions are writes too, so every pod keeps running.
    - label: Isolate only the etcd leader
      at: 20s
      after: 60s
      show: [parts, pods, changes, beliefs]
      actions: [{ do: heal }, { do: isolate, target: e1 }]
      expect:
        - { path: "pods.images.web:2.ready", equals: 6 }
        - { path: reallyRunning.labels.app=web, equals: 6 }
      because: The update finishes. The other two members elect a leader, and the API server in zone a switches to them.
break-raft:
  challenge: Turn the rule on and repeat the crash. Is an acknowledged write lost? Or search for what breaks if members can vote twice.
  actions:
    - label: Turn the rule on
      at: 900ms
      after: 2200ms
      rests: true
      inPicture: true
      actions: [{ do: set, rule: persistBeforeAnswer, to: true }]
      expect:
        - { path: clients.writer.ok, equals: 1 }
        - { path: clients.writer.unknown, equals: 1 }
        - { path: raft.violations, equals: 0 }
      because: No. e2 crashes before it acknowledges x=2. The entry is never committed, and the client times out.
break-rollout:
  challenge: Can the rollout complete while node-d stays cordoned? Orrery can also search for another way to stall a rollout.
  actions:
    - label: Set maxUnavailable to 1
      at: 52s
      after: 25s
      rests: true
      inPicture: true
      actions:
        - do: apply
          objects:
            - apiVersion: apps/v1
              kind: Deployment
              metadata: { name: web }
              spec:
                replicas: 3
                progressDeadlineSeconds: 30
                strategy: { rollingUpdate: { maxUnavailable: 1 } }
                selector: { matchLabels: { app: web } }
                template:
                  metadata: { labels: { app: web } }
                  spec:
                    containers:
                      - name: shop
                        image: "shop:2"
                        resources: { requests: { cpu: 3800m } }
      facts: { fewest: { least: pods.ready, between: [attempt, attempt-end] } }
      expect:
        - { path: objects.nodes.node-d.spec.unschedulable, equals: true }
        - { path: "pods.images.shop:2.ready", equals: 3 }
      because: The rollout completes, because an old pod is deleted first and frees its node. In return, only {fewest} pods are ready at times.
cloud:
  challenge: When is a ready node deleted if its machine disappears? And what if the provider returns an error?
  actions:
    - label: Delete the machine of node-2
      at: 60s
      after: 60s
      show: [machines, call, event]
      actions: [{ do: machine, target: node-2, to: delete }]
      moments: { missing: { when: { event: { type: machineMissing } } } }
      facts: { delay: { between: [attempt, missing] } }
      expect:
        - at: 98s
          path: objects.nodes.node-2.status.conditions.Ready.status
          equals: "True"
        - { path: events.reasons.DeletingNode.count, equals: 2 }
      because: The node is deleted after {delay}. The controller asks the provider only once missing heartbeats have made the node `NotReady`.
    - label: Make the provider return an error
      at: 39s
      after: 5s
      actions: [{ do: cloud, rights: { machines: denied } }]
      expect: [{ path: objects.nodes.node-3.status.conditions.Ready.status, equals: "False" }]
      because: node-3 remains. An error does not prove that the machine is gone, so the controller asks again later.
custom-scheduler:
  challenge: One CPU is left. What happens if both schedulers assign it at the same time?
  actions:
    - label: Give each scheduler a pod
      at: 75s
      after: 2s
      actions:
        - do: apply
          objects:
            - apiVersion: v1
              kind: Pod
              metadata: { name: web-2 }
              spec:
                schedulerName: default-scheduler
                containers: [{ name: web, image: "web:1", resources: { requests: { cpu: 1 } } }]
        - do: apply
          objects:
            - apiVersion: v1
              kind: Pod
              metadata: { name: batch-2 }
              spec:
                schedulerName: packer
                containers: [{ name: batch, image: "batch:1", resources: { requests: { cpu: 1 } } }]
      expect: [{ path: pods.failed, equals: 1 }, { path: events.reasons.OutOfcpu.count, equals: 1 }]
      because: Schedulers do not coordinate, so both pods are bound to node-2. The kubelet rejects the second pod with `OutOfcpu`.
feasible:
  challenge: Which new node lets `train` run?
  actions:
    - label: Add a node with 4 CPUs
      at: 13s
      after: 8s
      actions: [{ do: restart, target: node-d1 }]
      expect:
        - { path: objects.nodes.node-d1.status.conditions.Ready.status, equals: "True" }
        - { path: objects.pods.default/train.status.phase, equals: Pending }
      because: The pod stays Pending. A pod runs on one node, so the free CPU of several nodes does not add up.
    - label: Add a node with 8 CPUs
      at: 20s
      after: 8s
      actions: [{ do: restart, target: node-d2 }]
      expect: [{ path: objects.pods.default/train.spec.nodeName, equals: node-d2 }]
      because: The scheduler retries the pod when the node joins. The new node is feasible, so the pod is bound to it.
first-election:
  challenge: What happens when the leader fails? And when three members fail?
  actions:
    - label: Stop the leader
      at: 2s
      after: 3s
      rests: true
      actions: [{ do: crash, target: leader }]
      moments: { replaced: { when: { event: { type: role, where: { to: leader } } } } }
      through: [{ moment: attempt, plus: 500ms }, { moment: replaced }]
      facts: { id: { memberOf: replaced }, gap: { between: [attempt, replaced] } }
      expect:
        - { at: { moment: attempt, plus: 500ms }, path: etcd.leaderCount, equals: 0 }
        - { path: etcd.leaderCount, equals: 1 }
      because: The heartbeats stop and an election timeout expires. After {gap}, {id} is the leader of a new term.
    - label: Stop three members
      at: 2s
      after: 4s
      rests: true
      show: [members, majority, ownTerms, timers]
      actions:
        - { do: crash, target: e1 }
        - { do: crash, target: e2 }
        - { do: crash, target: e3 }
      expect: [{ path: etcd.leaderCount, equals: 0 }]
      because: The two remaining members start one election after another. The quorum is still three, so neither becomes the leader.
jobs:
  challenge: "Set `startingDeadlineSeconds: 200` before the controller resumes. Does the warning still appear?"
  actions:
    - label: Set a starting deadline
      at: 50542s
      after: 28s
      actions:
        - do: apply
          objects:
            - apiVersion: batch/v1
              kind: CronJob
              metadata: { name: tick }
              spec:
                schedule: "* * * * *"
                startingDeadlineSeconds: 200
                jobTemplate:
                  spec:
                    template:
                      spec:
                        restartPolicy: Never
                        containers: [{ name: tick, image: "busybox:1.36", command: [echo, tick] }]
      moments: { started: { when: { event: { type: cronStarted, where: { missed: 4 } } } } }
      facts: { missed: { field: missed, of: started } }
      expect:
        - at: { moment: started, plus: 1s }
          path: objects.cronjobs.default/tick.status.lastScheduleTime
          equals: "2026-01-06T08:00:00Z"
      because: No warning appears. The controller counts only the {missed} runs missed within the deadline, and still starts the most recent one.
near-data:
  challenge: What happens to a pod with required pod affinity when zone b is full?
  actions:
    - label: Restore and fill zone b, then add the pod
      at: 19s
      after: 10s
      show: [nodes, waiting, pods, rules, zones, free, verdicts, message]
      actions:
        - { do: power, zone: b, to: on }
        - do: apply
          objects:
            - apiVersion: v1
              kind: Pod
              metadata: { name: mail }
              spec:
                nodeName: node-b1
                containers: [{ name: mail, image: "mail:1", resources: { requests: { cpu: 1 } } }]
            - apiVersion: v1
              kind: Pod
              metadata: { name: web-3 }
              spec:
                affinity:
                  podAffinity:
                    requiredDuringSchedulingIgnoredDuringExecution:
                      - labelSelector: { matchLabels: { app: cache } }
                        topologyKey: topology.kubernetes.io/zone
                containers: [{ name: web, image: "web:1", resources: { requests: { cpu: 1 } } }]
      expect:
        - { path: objects.pods.default/web-3.status.phase, equals: Pending }
        - { path: events.reasons.FailedScheduling.message, contains: pod affinity rules }
      because: The pod `web-3` stays Pending. A required rule is a filter, so the free CPU in zone a does not help.
node-dies:
  challenge: If all nodes stop sending heartbeats at the same time, are all pods evicted?
  actions:
    - label: Power off all nodes
      at: 40s
      after: 380s
      show: [beats, clock, pods, grace, zones]
      actions: [{ do: crash, target: node-1 }, { do: crash, target: node-3 }]
      expect:
        - { path: objects.nodes.node-1.status.conditions.Ready.status, equals: Unknown }
        - { path: pods.active, equals: 4 }
        - { path: pods.ending, equals: 0 }
      because: No pod is evicted. When every node is unreachable, the node controller assumes that the control plane has lost its connection.
  facts: { grace: { field: seconds, of: noticed }, tolerated: { field: seconds, of: planned } }
node-selector:
  challenge: Does `db` leave node-3 if you remove the label from that node?
  actions:
    - label: Remove the label
      at: 20s
      after: 10s
      actions: [{ do: label, node: node-3, changes: [disk-] }]
      expect:
        - { path: kubectl.last.output, contains: node/node-3 unlabeled }
        - { path: pods.nodes.node-3.ready, equals: 2 }
      because: The pod `db` keeps running on node-3. The scheduler only reads a nodeSelector when it places a pod.
one-binary:
  challenge: Disconnect the leader instead of stopping it. Are there ever two leaders?
  actions:
    - label: Disconnect the leader
      at: 46s
      after: 24s
      show: [process, second, lease, countdown, pods, turns]
      actions: [{ do: isolate, target: controller-manager-2 }]
      moments:
        resigned: { when: { event: { type: leaseLost } } }
        succeeded: { when: { event: { type: elected }, after: resigned } }
      facts:
        deadline: { between: [attempt, resigned] }
        takeover: { between: [attempt, succeeded] }
      expect:
        - at: { moment: resigned }
          path: objects.leases.kube-system/kube-controller-manager.spec.leaseTransitions
          equals: 1
        - path: objects.leases.kube-system/kube-controller-manager.spec.leaseTransitions
          equals: 2
      because: The leader cannot renew the Lease and exits after {deadline}. The other instance takes over only after {takeover}, so the two do not overlap.
options:
  challenge: What happens if you enable an admission plugin that does not exist?
  actions:
    - label: Enable the plugin Magic
      at: 26s
      after: 4s
      actions:
        - do: flags
          set: { enable-admission-plugins: "NodeRestriction,AlwaysPullImages,Magic" }
        - { do: kubectl, command: sleep 2; kubectl get pods }
      expect:
        - { path: kubectl.last.output, contains: refused }
        - { path: reallyRunning.total, atLeast: 1 }
      because: The API server does not start, so kubectl cannot connect until you fix the manifest. Running pods keep running.
preemption:
  challenge: "Does a high-priority pod with `preemptionPolicy: Never` evict another pod?"
  actions:
    - label: Create such a pod
      at: 50s
      after: 6s
      actions:
        - do: apply
          objects:
            - apiVersion: scheduling.k8s.io/v1
              kind: PriorityClass
              metadata: { name: polite }
              value: 1000
              preemptionPolicy: Never
            - apiVersion: v1
              kind: Pod
              metadata: { name: pay-never }
              spec:
                priorityClassName: polite
                containers:
                  [{ name: app, image: "nginx:1.27", resources: { requests: { cpu: 1 } } }]
      expect:
        - { path: objects.pods.default/pay-never.status.phase, equals: Pending }
        - { path: events.reasons.Preempted.count, equals: 1 }
      because: No pod is evicted. The new pod goes ahead of lower-priority pods in the queue, but it waits until CPU becomes free.
quiet-controllers:
  challenge: Suppose that every API responds. Can one ConfigMap with a finalizer still block the deletion of `team`?
  actions:
    - label: Add the ConfigMap
      at: 20s
      after: 25s
      show: [account, held, apis, conditions, retry]
      actions:
        - { do: delete, object: apiservice/v1beta1.metrics.k8s.io }
        - do: apply
          objects:
            - apiVersion: v1
              kind: ConfigMap
              metadata: { name: notes, namespace: team, finalizers: [example.com/backup] }
      expect:
        - { path: objects.namespaces.team.status.phase, equals: Terminating }
        - path: objects.namespaces.team.status.conditions.NamespaceFinalizersRemaining.status
          equals: "True"
      because: No controller removes the finalizer `example.com/backup`, so the ConfigMap and its namespace both remain.
    - label: Add it, then remove its finalizer
      at: 20s
      after: 38s
      show: [account, held, apis, conditions, retry]
      actions:
        - { do: delete, object: apiservice/v1beta1.metrics.k8s.io }
        - do: apply
          objects:
            - apiVersion: v1
              kind: ConfigMap
              metadata: { name: notes, namespace: team, finalizers: [example.com/backup] }
        - do: kubectl
          command: 'sleep 20; kubectl patch configmap notes -n team --type=merge -p ''{"metadata":{"finalizers":null}}'''
      moments: { removed: { when: { event: { type: emptied } } } }
      expect:
        - { at: 39s, path: objects.namespaces.team.status.phase, equals: Terminating }
        - { at: { moment: removed }, path: kubectl.failed, equals: 0 }
      because: Without its finalizer the ConfigMap is deleted, and the next retry removes the namespace.
rejected:
  challenge: Bob may not read Secrets. Can he find out from the error whether a Secret exists?
  actions:
    - label: "Bob: missing Secret"
      at: 17s
      after: 50ms
      actions:
        - do: request
          by: { token: bob-9c1 }
          path: /api/v1/namespaces/team/secrets/ghost
      moments:
        denied:
          when:
            event: { type: replied, where: { resource: secrets, code: 403 } }
            after: attempt
      expect: [{ at: { moment: denied }, path: objects.secrets.team/db.kind, equals: Secret }]
      because: Bob receives `403 Forbidden`. Authorization runs before the API server looks up the Secret.
    - label: "Bob: existing Secret"
      at: 18s
      after: 50ms
      actions: [{ do: request, by: { token: bob-9c1 }, path: /api/v1/namespaces/team/secrets/db }]
      moments:
        denied:
          when:
            event: { type: replied, where: { resource: secrets, code: 403 } }
            after: attempt
      expect: [{ at: { moment: denied }, path: objects.secrets.team/db.kind, equals: Secret }]
      because: Bob receives `403 Forbidden` whether or not the Secret exists, so he learns nothing.
    - label: "Admin: missing Secret"
      at: 19s
      after: 50ms
      actions: [{ do: request, path: /api/v1/namespaces/team/secrets/ghost }]
      moments:
        missing:
          when:
            event: { type: replied, where: { resource: secrets, code: 404 } }
            after: attempt
      expect: [{ at: { moment: missing }, path: objects.secrets.team/db.kind, equals: Secret }]
      because: Only a user who may read Secrets receives `404 NotFound`.
requests-limits:
  challenge: How much CPU is requested if each pod only requests what it uses?
  actions:
    - label: Recreate the pods with smaller requests
      at: 20s
      after: 8s
      actions:
        - { do: delete, object: pod/db }
        - { do: delete, object: pod/shop }
        - { do: delete, object: pod/report }
        - do: apply
          objects:
            - apiVersion: v1
              kind: Pod
              metadata: { name: db-2 }
              spec:
                containers: [{ name: db, image: "db:1", resources: { requests: { cpu: 400m } } }]
            - apiVersion: v1
              kind: Pod
              metadata: { name: shop-2 }
              spec:
                containers:
                  [{ name: shop, image: "shop:1", resources: { requests: { cpu: 120m } } }]
            - apiVersion: v1
              kind: Pod
              metadata: { name: report-2 }
              spec:
                containers:
                  - name: report
                    image: "report:1"
                    resources: { requests: { cpu: 200m } }
      facts: { requested: { path: machines.node-1.cpu.requested, at: attempt-end } }
      expect: [{ path: pods.ready, equals: 4 }, { path: machines.node-1.cpu.requested, atMost: 1 }]
      because: The requests drop to {requested} CPUs. The pods use as much as before, but the scheduler can now place more pods on the node.
score:
  challenge:
    en: At which weight of `NodeResourcesFit` do the two nodes tie, and what happens then?
    ko: "`NodeResourcesFit`의 가중치가 얼마일 때 동점이 되고, 그때는 어떻게 될까요?"
  actions:
    - label: { en: Weight 1, ko: 가중치 1 }
      at: 16s
      after: 6s
      actions: [{ do: reconfigure, weights: { NodeResourcesFit: 1 } }]
      through: [weighed, placed]
      facts:
        one: { path: scores.default/model.node-1.deciding, at: { moment: weighed } }
        two: { path: scores.default/model.node-2.deciding, at: { moment: weighed } }
      expect: [{ path: objects.pods.default/model.spec.nodeName, equals: node-2 }]
      because:
        en: With the default weight, node-2 wins {two} to {one}.
        ko: 기본 가중치에서는 {two}점 대 {one}점으로 node-2가 선택돼요.
    - label: { en: Weight 2, ko: 가중치 2 }
      at: 16s
      after: 6s
      actions: [{ do: reconfigure, weights: { NodeResourcesFit: 2 } }]
      through: [weighed, placed]
      facts:
        both: { path: scores.default/model.node-1.deciding, at: { moment: weighed } }
        node: { field: node, of: weighed }
      expect:
        - { at: { moment: weighed }, path: scores.default/model.node-1.deciding, equals: 124 }
        - { at: { moment: weighed }, path: scores.default/model.node-2.deciding, equals: 124 }
      because:
        en: Both nodes score {both}. The scheduler breaks a tie at random, and this time it picks {node}.
        ko: "두 노드 모두 {both}점이에요. 동점이면 스케줄러가 무작위로 고르는데, 이번에는 {node:을/를} 골랐어요."
    - label: { en: Weight 4, ko: 가중치 4 }
      at: 16s
      after: 6s
      actions: [{ do: reconfigure, weights: { NodeResourcesFit: 4 } }]
      through: [weighed, placed]
      facts:
        one: { path: scores.default/model.node-1.deciding, at: { moment: weighed } }
        two: { path: scores.default/model.node-2.deciding, at: { moment: weighed } }
      expect: [{ path: objects.pods.default/model.spec.nodeName, equals: node-1 }]
      because:
        en: Free resources outweigh the image, and node-1 wins {one} to {two}.
        ko: 여유 리소스의 비중이 이미지보다 커져서 {one}점 대 {two}점으로 node-1이 선택돼요.
stateful:
  challenge: Bring `db-2` back, or delete `db-1` again. Which pod gets its old data?
  actions:
    - label: Scale back to three replicas
      at: 116s
      after: 16s
      show: [pods, claims, volumes, nodes, heir]
      actions: [{ do: scale, object: statefulset/db, replicas: 3 }]
      expect:
        - { path: pods.ready, equals: 3 }
        - { path: events.reasons.ProvisioningSucceeded.count, equals: 3 }
      because: "`db-2` gets its old volume, because its claim was kept."
    - label: Delete db-1 again
      at: 116s
      after: 22s
      actions: [{ do: delete, object: pod/db-1 }]
      expect:
        - { path: objects.pods.default/db-1.status.phase, equals: Running }
        - { path: events.reasons.ProvisioningSucceeded.count, equals: 4 }
      because: "`db-1` gets a new, empty volume. You had deleted its claim, so the claim and the old disk were removed with the pod."
taints:
  challenge: Is `b` still evicted if you remove the taint halfway through its time?
  actions:
    - label: Remove the taint
      at: 58s
      after: 40s
      show: [nodes, pods, waiting, taints, soft, tolerations, countdown]
      actions: [{ do: taint, node: node-2, changes: [repair-] }]
      expect:
        - { path: objects.pods.default/b.status.phase, equals: Running }
        - { path: pods.nodes.node-2.active, equals: 2 }
      because: The pod `b` stays, because removing the taint cancels its eviction. The pod `a` was deleted and has no controller to replace it.
two-of-six:
  challenge: Where do the six pods run if you give them a toleration instead?
  actions:
    - label: Add a toleration
      at: 30s
      after: 8s
      show: [nodes, waiting, pods, spread, counts, taints]
      actions:
        - do: apply
          objects:
            - apiVersion: apps/v1
              kind: Deployment
              metadata: { name: web }
              spec:
                replicas: 6
                strategy: { type: Recreate }
                selector: { matchLabels: { app: web } }
                template:
                  metadata: { labels: { app: web } }
                  spec:
                    topologySpreadConstraints:
                      - maxSkew: 1
                        topologyKey: kubernetes.io/hostname
                        whenUnsatisfiable: DoNotSchedule
                        labelSelector: { matchLabels: { app: web } }
                    tolerations: [{ key: node_group, value: special, effect: NoSchedule }]
                    containers:
                      - { name: web, image: "web:1", resources: { requests: { cpu: 500m } } }
      expect: [{ path: pods.ready, equals: 6 }, { path: pods.nodes.node-3.ready, equals: 2 }]
      because: Each node runs two pods. That satisfies the constraint, but `web` now uses the reserved node.
two-writers:
  challenge: What happens if Ann removes `resourceVersion` from her stale file before she sends it?
  actions:
    - label: Remove resourceVersion
      at: 20500ms
      after: 2700ms
      actions: [{ do: edit, file: ann.yaml, patch: { metadata: { resourceVersion: null } } }]
      expect:
        - { path: objects.deployments.default/web.spec.replicas, equals: 3 }
        - { path: kubectl.failed, equals: 0 }
      because: Ann’s file overwrites Bob’s five replicas, and neither of them sees an error. That is a lost update.
work-queue:
  challenge: Delete two pods while the worker is busy. How many reconciles does it take to replace them?
  actions:
    - label: Delete two pods
      at: 40100ms
      after: 2200ms
      show: [changes, queue, keys, worker, counts, server]
      actions: [{ do: delete, object: pod, selector: app=web, first: 2 }]
      moments: { replaced: { when: { event: { type: tooFewReplicas } } } }
      facts: { count: { field: count, of: replaced } }
      expect:
        - at: { moment: attempt, plus: 800ms }
          path: queues.replicaset-controller.waiting
          equals: 1
        - at: { moment: attempt, plus: 800ms }
          path: pods.labels.app=web.active
          equals: 7
        - { path: pods.labels.app=web.active, equals: 9 }
      because: One reconcile creates {count} pods. Both deletions queued the key of the pods' owner, `web`. The new pods have now queued it again.
zero-of-three:
  challenge: Do the pods start immediately if you delete the ResourceQuota instead?
  actions:
    - label: Delete the ResourceQuota
      at: 42s
      after: 12s
      show: [owner, chain, pods, warning, retry, quota, needs]
      actions: [{ do: delete, object: resourcequota/rq-demo }]
      moments: { retried: { when: { path: pods.total, atLeast: 1 } } }
      facts: { delay: { between: [attempt, retried] } }
      expect:
        - { at: { moment: attempt, plus: 2s }, path: pods.total, equals: 0 }
        - { path: pods.ready, equals: 3 }
      because: The pods appear only after {delay}, at the next retry. The ReplicaSet controller does not watch quotas, and each failure has doubled its backoff.
zone-spread:
  challenge: If zone a stays down, do the other zones run the replacements for its pods?
  actions:
    - label: Turn off zone a
      at: 55s
      after: 70s
      show: [waiting, pods, zones, spread, counts, verdicts]
      actions: [{ do: power, zone: a, to: off }]
      expect:
        - { path: pods.pending, equals: 2 }
        - path: events.reasons.FailedScheduling.message
          contains: topology spread constraints
      because: Both replacements stay Pending. Zone a still counts, with zero pods, so one more pod in any other zone would exceed maxSkew.
