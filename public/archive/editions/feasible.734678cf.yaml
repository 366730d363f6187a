apiVersion: orrery/v1
kind: Scenario
metadata:
  name: feasible
  title: { en: Filtering and feasible nodes, ko: 필터링과 피지블 노드 }
  summary:
    en: kube-scheduler filters the nodes, scores the feasible ones and binds the pod to the best one.
    ko: kube-scheduler는 노드를 필터링하고, 남은 노드에 점수를 매긴 뒤, 최고점 노드에 파드를 바인딩해요.
  question: { en: "How does the scheduler pick a node?", ko: "스케줄러는 노드를 어떻게 고를까요?" }
  topic: scheduler
  level: 1
  minutes: 5
seed: 42
until: 45s
panels: [scheduler]
cluster:
  etcd: { members: 1 }
  nodes:
    # The size that wins the experiment.
    - { name: new-node, later: true, cpu: 8, memory: 8Gi, disk: 50Gi, images: ["nginx:1.27"] }
    - { name: node-c1, cpu: 4, memory: 12Gi, disk: 50Gi, images: ["nginx:1.27"] }
timeline:
  - at: 8s
    name: first
    do: apply
    objects:
      - apiVersion: v1
        kind: Pod
        metadata: { name: cache }
        spec:
          containers:
            - name: app
              image: nginx:1.27
              resources: &cache { requests: { cpu: 3500m, memory: 10Gi, ephemeral-storage: 10Gi } }
  - at: 12s
    name: second
    do: apply
    objects:
      - apiVersion: v1
        kind: Pod
        metadata: { name: train }
        spec:
          containers:
            - name: app
              image: nginx:1.27
              resources: &train { requests: { cpu: 5, memory: 5Gi, ephemeral-storage: 30Gi } }
  - { at: 14s, do: restart, target: new-node }
  - at: 24s
    name: third
    do: apply
    objects:
      - apiVersion: v1
        kind: Pod
        metadata: { name: web-1 }
        spec: &web
          containers:
            - name: app
              image: nginx:1.27
              resources: { requests: { cpu: 250m, memory: 1Gi, ephemeral-storage: 5Gi } }
  - { at: 27s, name: taint, do: taint, node: new-node, changes: ["training:NoSchedule"] }
  - at: 28s
    do: apply
    objects: [{ apiVersion: v1, kind: Pod, metadata: { name: web-2 }, spec: *web }]
  - { at: 31s, name: cordon, do: cordon, node: node-c1 }
  - at: 32s
    do: apply
    objects: [{ apiVersion: v1, kind: Pod, metadata: { name: web-3 }, spec: *web }]
moments:
  created: { when: { path: objects.pods.default/cache.kind, equals: Pod } }
  chosen: { when: { event: { type: scheduled }, after: first } }
  bound: { when: { event: { type: bound }, after: first } }
  large: { when: { path: objects.pods.default/train.kind, equals: Pod } }
  refused: { when: { event: { type: unschedulable }, after: second } }
  told: { when: { path: events.reasons.FailedScheduling.count, atLeast: 1, after: second } }
  small: { when: { path: objects.pods.default/web-1.kind, equals: Pod } }
  compared: { when: { event: { type: scheduled }, after: third } }
  scored: { when: { event: { type: bound }, after: third } }
  next: { when: { path: objects.pods.default/web-2.kind, equals: Pod } }
  diverted: { when: { event: { type: bound }, after: taint } }
  last: { when: { path: objects.pods.default/web-3.kind, equals: Pod } }
  stranded: { when: { path: events.reasons.FailedScheduling.message, contains: unschedulable } }
poster: { moment: told }
expect:
  - { path: objects.pods.default/cache.spec.nodeName, equals: node-c1 }
  - { at: { moment: third }, path: objects.pods.default/train.spec.nodeName, equals: new-node }
  - { path: objects.pods.default/web-1.spec.nodeName, equals: new-node }
  - { path: objects.pods.default/web-2.spec.nodeName, equals: node-c1 }
  - path: events.reasons.FailedScheduling.message
    contains: "0/2 nodes are available: 1 node(s) had untolerated taint(s), 1 node(s) were unschedulable"
  - { path: kubectl.failed, equals: 0 }
figure: placement
lesson:
  - id: feasible-nodes
    from: { moment: created }
    through: [{ moment: chosen }]
    stop: { moment: bound }
    show: [nodes, waiting, capacity, statechart]
    shows: pod/default/cache
    lasts: 4s
    clauses:
      - en: "kube-scheduler finds `cache` a node. Filtering checks CPU, memory and disk: `node-c1` is a feasible node."
        ko: "kube-scheduler가 `cache` 파드의 노드를 찾아요. CPU, 메모리, 디스크 검사인 필터링(filtering)을 통과한 `node-c1`이 피지블 노드(feasible)예요."
        when: { moment: chosen }
      - en: Binding assigns the pod to it.
        ko: 파드를 이 노드에 바인딩(binding)해요.
        when: { moment: bound }
    real:
      - { object: pod/cache, fields: [spec.nodeName], mark: [nodeName] }
  - id: pod-too-large
    from: { moment: large }
    stop: { moment: told }
    show: [nodes, waiting, capacity, statechart]
    shows: pod/default/train
    lasts: 2600ms
    clauses:
      - en: "Tonight’s job, `train`, does not fit beside `cache`. Without a feasible node, it waits as `Pending`."
        ko: "오늘 밤 돌려야 할 `train` 파드는 `cache` 옆에 들어가지 못해요. 피지블 노드가 없어서 `Pending` 상태로 기다려요."
        when: { moment: refused }
    real:
      - command: kubectl describe pod train
        title: { en: Find out why a pod is Pending, ko: 파드가 Pending인 이유 확인 }
        keep: ["Status:", FailedScheduling]
        mark: ["Status:"]
  - id: node-for-train
    notes:
      en: "If students are stuck, ask: of which resource does cache need more than train?"
      ko: 학생들이 막히면 이렇게 물어보세요. cache 파드가 train 파드보다 많이 요청하는 리소스는 무엇일까요?
    experiment:
      question:
        en: "You order a second node, and start both pods again, `cache` first. Size `new-node` so that both run."
        ko: "노드를 하나 더 주문하고 두 파드를 `cache`부터 다시 배치해요. 둘 다 실행되도록 `new-node`의 사양을 골라 보세요."
      goals:
        - text: { en: "`cache` and `train` both run", ko: "`cache`, `train` 모두 실행" }
          if: &both-run { path: pods.running, equals: 2 }
      controls:
        - name: cpu
          label: { en: cpu of new-node, ko: 새 노드의 cpu }
          on: node/new-node
          values: ["4", "6", "8"]
          start: "4"
        - name: memory
          label: memory
          on: node/new-node
          values: [8Gi, 16Gi]
          start: 16Gi
        - name: disk
          label: { en: ephemeral-storage (disk), ko: ephemeral-storage (디스크) }
          on: node/new-node
          values: [20Gi, 50Gi]
          start: 20Gi
      showMe:
        tempting: { cpu: "8", memory: 16Gi, disk: 50Gi }
        right: { cpu: "8", memory: 8Gi, disk: 50Gi }
      newCase:
        name: cpus
        usual: 4
        changed: 12
        question:
          en: "`node-c1` now has 12 CPUs, more than `new-node`. Where does `train` run?"
          ko: "`node-c1`의 CPU가 12개로 늘어 `new-node`보다 많아요. `train` 파드는 어디로 갈까요?"
      yaml:
        - { title: Node new-node, path: timeline.node.objects.0, fields: [status] }
        - title: { en: Container train, ko: train 컨테이너 }
          path: timeline.create.objects.1.spec.containers.0.resources
      cluster:
        nodes:
          - {
              name: new-node,
              cpu: "${cpu}",
              memory: "${memory}",
              disk: "${disk}",
              images: ["nginx:1.27"],
            }
          - { name: node-c1, cpu: "${cpus}", memory: 12Gi, disk: 50Gi, images: ["nginx:1.27"] }
      objects: []
      timeline:
        # For the shown YAML. The kubelet has already reported this status.
        - at: 5s
          name: node
          do: apply
          objects:
            - apiVersion: v1
              kind: Node
              metadata: { name: new-node }
              status:
                allocatable: { cpu: "${cpu}", memory: "${memory}", ephemeral-storage: "${disk}" }
        # The gates let the pods wait in the first picture, and then go one at a time.
        - at: 5200ms
          name: create
          do: apply
          objects:
            - apiVersion: v1
              kind: Pod
              metadata: { name: cache }
              spec:
                schedulingGates: [{ name: run }]
                containers:
                  - name: app
                    image: nginx:1.27
                    resources: *cache
            - apiVersion: v1
              kind: Pod
              metadata: { name: train }
              spec:
                schedulingGates: [{ name: run }]
                containers:
                  - name: app
                    image: nginx:1.27
                    resources: *train
        - at: 6s
          do: kubectl
          command: kubectl patch pod cache -p '{"spec":{"schedulingGates":null}}'
        - at: 6500ms
          do: kubectl
          command: kubectl patch pod train -p '{"spec":{"schedulingGates":null}}'
      from: 5990ms
      through: [6400ms, 6900ms]
      until: 9s
      lasts: 3s
      wait: 400ms
      show: [nodes, waiting, capacity, controls]
      outcomes:
        - if:
            {
              all: [*both-run, { path: objects.pods.default/cache.spec.nodeName, equals: node-c1 }],
            }
          text:
            en: "`new-node` has too little memory for `cache`, so filtering rules it out. That leaves it free for `train`."
            ko: "`new-node`는 메모리가 모자라 `cache` 파드의 후보에서 빠져요. 덕분에 `train` 파드가 들어갈 자리가 남아요."
          newCaseText:
            en: "More CPUs do not help: beside `cache`, `node-c1` has too little memory. `train` still runs on `new-node`."
            ko: "CPU가 늘어도 `node-c1`은 `cache` 파드를 받고 나면 메모리가 모자라요. `train` 파드는 여전히 `new-node`로 가요."
          short: { en: both run, ko: 둘 다 실행 }
          guess: { en: On new-node, ko: new-node }
        - if:
            {
              all: [*both-run, { path: objects.pods.default/train.spec.nodeName, equals: node-c1 }],
            }
          text:
            en: "`cache` took `new-node`, so `node-c1` has room for `train`."
            ko: "`cache` 파드가 `new-node`로 가서 `node-c1`에 `train` 파드의 자리가 남았어요."
          short: { en: train on node-c1, ko: train은 node-c1 }
          guess: { en: On node-c1, ko: node-c1 }
        - if:
            all:
              - &pending { path: objects.pods.default/train.spec.nodeName, exists: false }
              - { path: objects.nodes.new-node.status.allocatable.cpu, atMost: 4 }
          text:
            en: "`new-node` has too few CPUs for `train`. A pod cannot be split across nodes."
            ko: "`new-node`의 CPU가 `train` 파드에 모자라요. 파드 하나를 여러 노드에 나눌 수는 없어요."
          short: { en: too few CPUs, ko: CPU 부족 }
          guess: { en: Nowhere, ko: 어디에도 못 감 }
        - if:
            {
              all: [*pending, { path: objects.pods.default/cache.spec.nodeName, equals: new-node }],
            }
          text:
            en: "Both nodes were feasible for `cache`, and the roomier `new-node` scored higher. Too few CPUs are left for `train`."
            ko: "여유가 많은 `new-node`의 점수가 높아서 `cache` 파드가 먼저 차지했어요. 남은 CPU로는 `train` 파드가 못 들어가요."
          short: { en: cache took it, ko: cache가 차지 }
        - if:
            all:
              - *pending
              - {
                  path: events.reasons.FailedScheduling.message,
                  contains: Insufficient ephemeral-storage,
                }
          text:
            en: "`new-node` has enough CPU and memory for `train`, but too little disk."
            ko: "`new-node`의 CPU와 메모리는 `train` 파드에 충분하지만 디스크가 모자라요. 하나만 모자라도 탈락이에요."
          short: { en: too little disk, ko: 디스크 부족 }
      rule:
        en: "Too little of any one resource rules a node out, and the scheduler saves no room for later pods. Sizing is a fragile way to reserve a node."
        ko: "리소스가 하나라도 모자란 노드는 탈락하고, 스케줄러는 다음 파드의 자리를 남겨 두지 않아요. 사양만으로는 노드를 확실히 맡아 둘 수 없어요."
  - id: scoring
    from: { moment: small }
    through: [{ moment: compared }]
    stop: { moment: scored }
    show: [nodes, waiting, capacity, taints, statechart]
    shows: pod/default/web-1
    lasts: 4s
    clauses:
      - en: "With `8Gi`, the node of `train` is too small for `cache`, but not for `web-1`."
        ko: "`train` 파드의 `8Gi` 노드는 `cache` 파드만 막을 뿐, 작은 `web-1` 파드는 못 막아요."
        when: { moment: compared }
      - en: Both nodes are feasible, so scoring picks the roomier one.
        ko: 둘 다 통과하면 스코어링(scoring)으로 여유 있는 노드를 골라요.
        when: { moment: scored }
  - id: tainted
    gesture:
      do: taint
      things: [node/new-node]
      say: { en: "Reserve new-node.", ko: "new-node를 맡아 두세요." }
    from: { moment: taint }
    through: [{ moment: next }]
    stop: { moment: diverted }
    shows: pod/default/web-2
    lasts: 3s
    clauses:
      - en: "A taint is a mark that keeps pods off, unless they tolerate it. `web-2` gets the fuller node."
        ko: "테인트(taint)는 출입증인 톨러레이션이 없는 파드를 막는 표시예요. `web-2` 파드는 더 찬 노드로 가요."
        when: { moment: diverted }
  - id: cordoned
    from: { moment: cordon }
    stop: { moment: last }
    shows: pod/default/web-3
    clauses:
      - en: "You cordon `node-c1`, closing it for repairs."
        ko: "수리를 앞둔 `node-c1`도 통제(cordon)해서 새 파드를 막아요."
    ask:
      kind: choice
      at: pod/default/web-3
      question: { en: "Where does `web-3` go?", ko: "`web-3` 파드는 어디로 갈까요?" }
      options:
        - text: { en: "To new-node, as a last resort", ko: 차선책인 new-node로 }
          if: { path: pods.scheduled, equals: 5 }
          because: { en: A filter makes no exceptions., ko: 필터에는 차선책이 없어요. }
        - text: { en: Nowhere, ko: 어디에도 못 가요 }
          if: { moment: stranded }
  - id: no-second-choice
    stop: { moment: stranded }
    answers: true
    show: [nodes, waiting, capacity, taints, message, statechart]
    shows: message
    clauses:
      - en: "Both nodes have room, but each fails one filter. The `FailedScheduling` event counts them by reason."
        ko: "두 노드 다 자리는 있지만 필터에 하나씩 걸려요. 몇 대가 왜 탈락했는지는 `FailedScheduling` 이벤트에 나와요."
        when: { moment: stranded }
summary:
  takeaway:
    en: kube-scheduler filters the nodes, scores the feasible ones and binds the pod to the best one. Without a feasible node, the pod stays Pending, unless the scheduler can evict pods of lower priority.
    ko: kube-scheduler는 필터링, 스코어링, 바인딩 순서로 파드를 배치해요. 피지블 노드가 없고 우선순위가 낮은 파드를 내보낼 수도 없으면 파드는 Pending 상태로 남아요.
  terms:
    - { en: kube-scheduler, ko: kube-scheduler }
    - { en: filtering, ko: 필터링 }
    - { en: feasible node, ko: 피지블 노드 }
    - { en: scoring, ko: 스코어링 }
    - { en: binding, ko: 바인딩 }
    - { en: Pending, ko: Pending }
    - { en: FailedScheduling, ko: FailedScheduling }
    - { en: cordon, ko: 통제 }
  references:
    - title:
        en: "Kubernetes documentation: Kubernetes Scheduler"
        ko: "쿠버네티스 문서: 쿠버네티스 스케줄러"
      url: https://kubernetes.io/docs/concepts/scheduling-eviction/kube-scheduler/
  misconception:
    claim:
      { en: The scheduler starts the pod on the node., ko: 스케줄러가 노드에서 파드를 실행한다. }
    correction:
      en: The scheduler only picks the node. The kubelet on that node starts the containers.
      ko: 스케줄러는 노드를 고르기만 해요. 컨테이너는 그 노드의 kubelet이 실행해요.
