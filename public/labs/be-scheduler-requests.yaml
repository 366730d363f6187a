apiVersion: orrery/v1
kind: Scenario
engine: 20
metadata:
  name: be-scheduler-requests
  title: { en: Find a node, ko: 노드 찾아 주기 }
  summary:
    en: Place three pods on nodes of which one looks idle.
    ko: 한가해 보이는 노드가 있는 클러스터에 파드 3개를 배치해요.
  topic: scheduler
  level: 1
  minutes: 2
until: 20s
cluster:
  etcd: { members: 1 }
  # Single instances need no election, and its renewals would be most of the run.
  controllers: { flags: { leader-elect: "false" } }
  scheduler: { leaderElection: { leaderElect: false } }
  nodes:
    - { name: node-a, cpu: 4, images: ["db:1", "train:1", "cache:1", "nginx:1.27"] }
    - { name: node-b, cpu: 4, images: ["db:1", "train:1", "cache:1", "nginx:1.27"] }
    - { name: node-c, cpu: 4, images: ["db:1", "train:1", "cache:1", "nginx:1.27"] }
  images:
    db: { uses: { cpu: 200m } }
    train: { uses: { cpu: 2800m } }
    cache: { uses: { cpu: 1200m } }
objects:
  - apiVersion: v1
    kind: Pod
    metadata: { name: db }
    spec:
      nodeName: <<idle>>
      containers: [{ name: app, image: "db:1", resources: { requests: { cpu: 4 } } }]
  - apiVersion: v1
    kind: Pod
    metadata: { name: train }
    spec:
      nodeName: <<busy>>
      containers: [{ name: app, image: "train:1", resources: { requests: { cpu: 2 } } }]
  - apiVersion: v1
    kind: Pod
    metadata: { name: cache }
    spec:
      nodeName: <<middling>>
      containers: [{ name: app, image: "cache:1", resources: { requests: { cpu: 3 } } }]
timeline:
  - at: 9s
    do: apply
    objects:
      - apiVersion: v1
        kind: Pod
        metadata: { name: web }
        spec:
          containers: [{ name: app, image: "nginx:1.27", resources: { requests: { cpu: 2 } } }]
  - at: 12s
    do: apply
    objects:
      - apiVersion: v1
        kind: Pod
        metadata: { name: chat }
        spec:
          containers: [{ name: app, image: "nginx:1.27", resources: { requests: { cpu: 1 } } }]
  - at: 15s
    name: surprise
    do: apply
    objects:
      - apiVersion: v1
        kind: Pod
        metadata: { name: checkout }
        spec:
          containers: [{ name: app, image: "nginx:1.27", resources: { requests: { cpu: 1 } } }]
lab:
  chapter: filtering
  order: 1
  lessons: [requests-limits, feasible]
  start: 8s
  settle: 4s
  takeover:
    role: scheduler
    processes: [scheduler/scheduler]
    decisions: [schedule]
  task:
    en: You are kube-scheduler. New pods arrive one at a time, and each needs a node. Every node has 4 CPUs.
    ko: 이번에는 직접 kube-scheduler가 돼요. 새 파드가 하나씩 도착하면 노드를 정해 주세요. 노드마다 CPU는 4개예요.
  goals:
    - id: web
      text:
        en: "`web` runs."
        ko: "`web` 파드가 실행돼요."
      expect: [{ path: objects.pods.default/web.status.phase, equals: Running }]
      because:
        en: It never got a node.
        ko: 끝까지 노드를 배정받지 못했어요.
    - id: chat
      text:
        en: "`chat` runs."
        ko: "`chat` 파드가 실행돼요."
      expect: [{ path: objects.pods.default/chat.status.phase, equals: Running }]
      because:
        en: It never got a node.
        ko: 끝까지 노드를 배정받지 못했어요.
    - id: accepted
      text:
        en: No kubelet rejects a pod.
        ko: 어떤 kubelet도 파드를 거부하지 않아요.
      always: [{ path: pods.failed, equals: 0 }]
      because:
        en: The pods on that node have already requested its CPUs, whether or not they use them. Its kubelet failed the new pod with `OutOfcpu`.
        ko: 그 노드의 CPU는 쓰이든 안 쓰이든 다른 파드가 이미 요청해 뒀어요. kubelet이 새 파드를 `OutOfcpu`로 실패 처리했어요.
  hints:
    - text:
        en: A pod is drawn as tall as its request. Where does the next one fit?
        ko: 파드의 높이는 request의 크기예요. 다음 파드는 어디에 들어갈까요?
    - text:
        en: If a pod fits nowhere, it can wait.
        ko: 들어갈 자리가 없는 파드는 기다리게 둘 수 있어요.
  cause:
    en: A pod fits if its request fits beside the other requests on the node. Usage does not count. A pod that fits nowhere stays Pending.
    ko: 노드에 있는 다른 파드의 request와 합쳐도 넘치지 않아야 파드가 들어가요. 사용량은 따지지 않아요. 들어갈 곳이 없는 파드는 Pending으로 남아요.
  solution: [<<busy>>, <<middling>>, leave-pending]
  wrong:
    - { name: the idle node, fails: accepted, steps: [<<idle>>] }
    - name: a third pod on the idle node
      fails: accepted
      steps: [<<busy>>, <<middling>>, <<idle>>]
  variants:
    - name: idle-a
      variables: { idle: [node-a], busy: [node-c], middling: [node-b] }
    - name: idle-b
      variables: { idle: [node-b], busy: [node-a], middling: [node-c] }
    - name: idle-c
      variables: { idle: [node-c], busy: [node-b], middling: [node-a] }
