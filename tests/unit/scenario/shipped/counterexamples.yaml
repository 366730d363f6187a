# Each run refutes a tempting rule. `says` is the wording by which the lesson's summary avoids it.
# The other fields are a scenario's. Its cluster has one node unless it says otherwise.
- lesson: affinity
  refutes: node affinity is never checked again
  says: restarted kubelet
  cluster: { nodes: [{ name: node-a, labels: { disk: ssd } }] }
  objects:
    - apiVersion: v1
      kind: Pod
      metadata: { name: db }
      spec:
        containers: &nginx [{ name: web, image: nginx }]
        affinity:
          nodeAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
              nodeSelectorTerms: [{ matchExpressions: [{ key: disk, operator: Exists }] }]
  timeline:
    - { at: 10s, do: label, node: node-a, changes: [disk-] }
    - { at: 15s, do: crash, target: node-a }
    - { at: 16s, do: restart, target: node-a }
  expect:
    - { at: 14s, path: pods.ready, equals: 1 }
    - { path: objects.pods.default/db.status.reason, equals: NodeAffinity }

- lesson: anti-affinity
  refutes: any matching pod repels
  says: same namespace
  timeline:
    - { at: 5s, do: kubectl, command: kubectl run web --image=nginx -n kube-public }
    - at: 8s
      do: apply
      objects:
        - apiVersion: v1
          kind: Pod
          metadata: { name: web }
          spec:
            containers: *nginx
            affinity:
              podAntiAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                  - labelSelector: &web { matchLabels: { run: web } }
                    topologyKey: kubernetes.io/hostname
  expect: [{ path: pods.nodes.node-a.ready, equals: 2 }]

- lesson: autoscaler
  refutes: the formula alone decides
  says: rounded up, unless
  cluster: { nodes: 1, metrics: true }
  until: 100s
  objects:
    - &deployment
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: web }
      spec:
        replicas: 2
        selector: *web
        template:
          metadata: { labels: { run: web } }
          spec: { containers: [{ name: web, image: nginx, resources: { requests: { cpu: 1 } } }] }
  timeline:
    - { at: 10s, do: load, label: run=web, cpu: 1080m }
    - { at: 11s, do: kubectl, command: kubectl autoscale deployment web --cpu=50% --max=9 }
    - { at: 60s, do: load, label: run=web, cpu: 1160m }
  expect:
    - { at: 60s, path: pods.total, equals: 2 }
    - { path: pods.total, equals: 3 }

- lesson: certificates
  refutes: every certificate lasts one year
  says: CAs ten
  cluster: { controlPlane: 1, nodes: 1 }
  until: 8s
  timeline: [{ at: 5s, do: kubectl, command: ssh cp-1 kubeadm certs check-expiration }]
  expect: [{ path: kubectl.last.output, contains: " 9y " }]

- lesson: cluster-components
  refutes: a node needs kube-proxy to run pods
  says: kube-proxy writes the rules
  cluster: { controlPlane: 1, nodes: 1 }
  timeline:
    - { at: 8s, do: kubectl, command: kubectl delete daemonset kube-proxy -n kube-system }
    - { at: 12s, do: kubectl, command: kubectl run web --image=nginx }
  expect:
    - { path: kubectl.failed, equals: 0 }
    - { path: pods.labels.run=web.ready, equals: 1 }

- lesson: etc-to-etcd
  refutes: every member has every key
  says: waits only for a quorum
  cluster: &etcd { etcd: { members: 3 }, clients: [{ name: app }] }
  timeline:
    - &isolate { at: 3s, do: isolate, target: e3 }
    - &write { at: 7s, do: put, client: app, member: e1, key: x, value: 1 }
  expect:
    - { path: clients.app.ok, equals: 1 }
    - { path: etcd.members.e3.keys.x, exists: false }

- lesson: far-follower
  refutes: a far member never delays a write
  says: sent to etcd’s leader
  cluster:
    lab:
      nodes: 3
      regions: [[n1, n2], [n3]]
      far: 40ms
      lanes: [{ name: etcd, preset: etcd-linearizable }]
      workload: { stop: 0s, adds: none }
  until: 3s
  timeline:
    - { at: 1s, do: send, node: n1, key: y, value: "1" }
    - { at: 2s, do: send, node: n3, key: y, value: "2" }
  expect:
    - { path: lab.etcd.sent.y.n1.write.fastest, atMost: 10 }
    - { path: lab.etcd.sent.y.n3.write.fastest, atLeast: 80 }

- lesson: feasible
  refutes: a pod without a feasible node always stays Pending
  says: unless the scheduler can evict pods of lower priority
  objects: [*deployment]
  timeline:
    - &urgent
      at: 10s
      do: apply
      objects:
        - apiVersion: v1
          kind: Pod
          metadata: { name: pay }
          spec:
            priorityClassName: system-cluster-critical
            containers: [{ name: pay, image: nginx, resources: { requests: { cpu: 3 } } }]
  expect:
    - { path: events.reasons.Preempted.count, atLeast: 1 }
    - { path: objects.pods.default/pay.status.phase, equals: Running }

- lesson: first-election
  refutes: a follower without heartbeats becomes a candidate
  says: tries to
  cluster: *etcd
  timeline: [*isolate]
  expect: [{ path: etcd.members.e3.role, equals: precandidate }]

- lesson: lease-expires
  refutes: no lease outlives its TTL
  says: restarts the countdown
  cluster: *etcd
  timeline:
    - &lead { at: 3s, do: transfer, to: e1 }
    - { at: 4s, do: etcdctl, client: app, member: e1, command: lease grant 10 --id=7b }
    - { at: 5s, do: etcdctl, client: app, member: e1, command: put x 1 --lease=7b }
    - { at: 12s, do: crash, target: e1 }
  expect: [{ at: 20s, path: etcd.members.e2.keys.x, exists: true }]

- lesson: log-replication
  refutes: each member adds fault tolerance
  says: Two more members
  cluster: { etcd: { members: 4 } }
  timeline: [*isolate, { at: 3s, do: crash, target: e4 }]
  expect: [{ path: etcd.leaderCount, equals: 0 }]

- lesson: no-control-plane
  refutes: any further failure hurts users
  says: no lost pod
  cluster: { nodes: 2 }
  timeline:
    - &cordon { at: 4s, do: cordon, node: node-b }
    - { at: 5s, do: kubectl, command: kubectl run web --image=nginx --port=80 --expose }
    - { at: 12s, do: traffic, service: web, rate: 2, from: node-a }
    - { at: 13s, do: crash, target: e1 }
    - &crash { at: 14s, do: crash, target: node-b }
  expect: [{ path: services.default/web.users.servedFor, atLeast: 10 }]

- lesson: node-dies
  refutes: pods are evicted even if all nodes are silent
  says: A single
  until: 400s
  objects: [*deployment]
  timeline: [{ at: 10s, do: crash, target: node-a }]
  expect: [{ path: pods.nodes.node-a.active, equals: 2 }]

- lesson: node-dies
  refutes: every pod of a silent node is evicted
  says: except a DaemonSet’s
  cluster: { nodes: 2 }
  until: 400s
  objects:
    - apiVersion: apps/v1
      kind: DaemonSet
      metadata: { name: agent }
      spec:
        selector: *web
        template: &slowToStop
          metadata: { labels: { run: web } }
          spec:
            containers:
              - name: sleep
                image: busybox
                command: [sleep, "999"]
                resources: { requests: { cpu: 1 } }
  timeline: [*crash]
  expect: [{ path: pods.nodes.node-b.active, equals: 1 }]

- lesson: pacelc-point
  refutes: a minority answers nothing
  says: no linearizable read
  cluster: *etcd
  timeline:
    - *isolate
    - { at: 9s, do: get, client: app, member: e3, key: x, consistency: serializable }
  expect: [{ path: clients.app.ok, equals: 1 }]

- lesson: preemption
  refutes: the new pod is bound only after its victims have ended
  says: takes their place
  cluster: { nodes: [{ name: node-a }, { name: node-b, later: true }] }
  objects:
    - &statefulSet
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: db }
      spec: { replicas: 2, selector: *web, template: *slowToStop }
  timeline: [*urgent, { at: 11s, do: restart, target: node-b }]
  expect:
    - { path: pods.ending, atLeast: 1 }
    - { path: objects.pods.default/pay.spec.nodeName, equals: node-b }

- lesson: replace-member
  refutes: a voter can be added beside a failed member
  says: etcd rejects it
  cluster: *etcd
  timeline: [*isolate, { at: 15s, do: etcdctl, client: app, member: e1, command: member add e4 }]
  expect: [{ path: clients.app.last.text, contains: unhealthy cluster }]

- lesson: replicas-heal
  refutes: the controller creates pods until enough run
  says: ready or not
  cluster: { nodes: [{ name: node-a, cpu: 1500m }] }
  objects: [*deployment]
  expect: [{ path: pods.total, equals: 2 }, { path: pods.running, equals: 1 }]

- lesson: requests-limits
  refutes: limits matter only to running containers
  says: Limits cap
  timeline:
    - { at: 5s, do: kubectl, command: kubectl create quota cpu --hard=limits.cpu=1 }
    - &deploy { at: 8s, do: apply, objects: [*deployment] }
  expect: [{ path: events.reasons.FailedCreate.message, contains: limits.cpu }]

- lesson: rollout
  refutes: a stalled rollout keeps all old pods
  says: remaining old pods
  cluster: { nodes: 1, images: { typo: { missing: true } } }
  timeline:
    - { at: 5s, do: kubectl, command: kubectl create deployment web --image=nginx --replicas=4 }
    - { at: 15s, do: setImage, object: deployment/web, image: typo }
  expect: [{ path: pods.ready, equals: 3 }]

- lesson: scheduling-queue
  refutes: only an event brings a retry
  says: five minutes
  until: 350s
  timeline: [{ at: 5s, do: cordon, node: node-a }, *urgent]
  expect:
    - { at: 300s, path: events.reasons.FailedScheduling.count, equals: 1 }
    - { path: events.reasons.FailedScheduling.count, equals: 2 }

- lesson: slow-disk
  refutes: any slow disk deposes the leader
  says: A leader whose
  cluster: *etcd
  timeline: [*lead, { at: 5s, do: slow, target: e3, disk: 3s }, *write]
  expect: [{ at: 7100ms, path: clients.app.ok, equals: 1 }, { path: etcd.leader, equals: e1 }]

- lesson: stateful
  refutes: pods always end one by one
  says: scales
  objects: [*statefulSet]
  timeline: [{ at: 20s, do: delete, object: statefulset/db }]
  expect: [{ path: pods.ending, equals: 2 }]

- lesson: taints
  refutes: NoSchedule blocks every new pod
  says: blocks scheduling
  cluster: { nodes: [{ name: node-a, taints: [{ key: repair, effect: NoSchedule }] }] }
  objects:
    - apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec: { nodeName: node-a, containers: *nginx }
  expect: [{ path: pods.ready, equals: 1 }]

- lesson: two-of-six
  refutes: every Pending pod has a FailedScheduling event
  says: has no node
  cluster: { nodes: 1, images: { nginx: { missing: true } } }
  timeline: [*deploy]
  expect:
    - { path: pods.pending, equals: 2 }
    - { path: events.reasons.FailedScheduling, exists: false }

- lesson: two-writers
  refutes: the first update always wins
  says: names none
  objects: [{ apiVersion: v1, kind: ConfigMap, metadata: { name: mode } }]
  timeline:
    - { at: 5s, do: save, object: configmap/mode, file: old.yaml }
    - { at: 6s, do: kubectl, command: kubectl label configmap mode team=shop }
    - { at: 7s, do: edit, file: old.yaml, patch: { metadata: { resourceVersion: null } } }
    - { at: 8s, do: replace, file: old.yaml }
  expect:
    - { path: kubectl.failed, equals: 0 }
    - { path: objects.configmaps.default/mode.metadata.labels.team, exists: false }

- lesson: zero-of-three
  refutes: the ReplicaSet always has the event
  says: describe it and
  timeline:
    - { at: 5s, do: kubectl, command: kubectl create quota none --hard=count/replicasets.apps=0 }
    - *deploy
  expect: [{ path: events.reasons.ReplicaSetCreateError.object, equals: Deployment/web }]

- lesson: zone-spread
  refutes: maxSkew is always a limit
  says: With DoNotSchedule
  cluster: { nodes: 2 }
  timeline:
    - *cordon
    - at: 8s
      do: apply
      objects:
        - apiVersion: apps/v1
          kind: Deployment
          metadata: { name: web }
          spec:
            replicas: 3
            selector: *web
            template:
              metadata: { labels: { run: web } }
              spec:
                containers: *nginx
                topologySpreadConstraints:
                  - maxSkew: 1
                    whenUnsatisfiable: ScheduleAnyway
                    topologyKey: kubernetes.io/hostname
                    labelSelector: *web
  expect: [{ path: pods.nodes.node-a.ready, equals: 3 }]
