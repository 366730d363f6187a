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
              resources: &cache { requests: { cpu: 2500m, memory: 10Gi, ephemeral-storage: 10Gi } }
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
  - id: one-upgrade
    notes:
      en: "If students are stuck, ask: of which resources does each node have too little left? Disk is `ephemeral-storage` in YAML."
      ko: "학생들이 막히면 이렇게 물어보세요. 노드마다 남은 양이 모자란 리소스는 무엇일까요? 디스크는 YAML에서 `ephemeral-storage`예요."
    experiment:
      question:
        en: "`train` fits neither beside `cache` nor on the empty `new-node`. Double one resource of one node, so that it becomes feasible."
        ko: "`train` 파드는 `cache` 옆에도, 빈 `new-node`에도 못 들어가요. 한 노드의 리소스 하나만 2배로 늘려 피지블 노드를 만들어 보세요."
      goals:
        - text: { en: "`train` runs", ko: "`train` 파드 실행" }
          if: &runs { path: objects.pods.default/train.status.phase, equals: Running }
      controls:
        - name: resource
          label: { en: Double, ko: 2배로 늘릴 리소스 }
          on: node/new-node
          values:
            - name: none
              label: { en: nothing, ko: 없음 }
              value:
                new-cpu: 8
                new-memory: 8Gi
                new-disk: 25Gi
                old-cpu: 4
                old-memory: 12Gi
                old-disk: 50Gi
            - name: cpu
              label: CPU
              value:
                new-cpu: 16
                new-memory: 8Gi
                new-disk: 25Gi
                old-cpu: 8
                old-memory: 12Gi
                old-disk: 50Gi
            - name: memory
              label: { en: memory, ko: 메모리 }
              value:
                new-cpu: 8
                new-memory: 16Gi
                new-disk: 25Gi
                old-cpu: 4
                old-memory: 24Gi
                old-disk: 50Gi
            - name: disk
              label: { en: disk, ko: 디스크 }
              value:
                new-cpu: 8
                new-memory: 8Gi
                new-disk: 50Gi
                old-cpu: 4
                old-memory: 12Gi
                old-disk: 100Gi
          start: none
        - name: node
          label: { en: of the node, ko: 노드 }
          on: node/new-node
          values:
            - name: new-node
              label: new-node
              value:
                new-cpu: "${resource.new-cpu}"
                new-memory: "${resource.new-memory}"
                new-disk: "${resource.new-disk}"
                old-cpu: 4
                old-memory: 12Gi
                old-disk: 50Gi
                allocatable:
                  cpu: "${resource.new-cpu}"
                  memory: "${resource.new-memory}"
                  ephemeral-storage: "${resource.new-disk}"
            - name: node-c1
              label: node-c1
              value:
                new-cpu: 8
                new-memory: 8Gi
                new-disk: 25Gi
                old-cpu: "${resource.old-cpu}"
                old-memory: "${resource.old-memory}"
                old-disk: "${resource.old-disk}"
                allocatable:
                  cpu: "${resource.old-cpu}"
                  memory: "${resource.old-memory}"
                  ephemeral-storage: "${resource.old-disk}"
          start: new-node
      showMe:
        tempting: { resource: cpu, node: node-c1 }
        right: { resource: disk, node: new-node }
      newCase:
        name: cache
        usual:
          apiVersion: v1
          kind: Pod
          metadata: { name: cache }
          spec:
            nodeName: node-c1
            containers: [{ name: app, image: "nginx:1.27", resources: *cache }]
        changed: null
        question:
          en: "`cache` is gone, so `node-c1` is empty. Which node is feasible for `train`?"
          ko: "`cache` 파드가 없어져 `node-c1`이 비었어요. `train` 파드의 피지블 노드는 어디일까요?"
      yaml:
        - title: { en: Container train, ko: train 컨테이너 }
          path: timeline.create.objects.0.spec.containers.0.resources
        - { title: Node status.allocatable, path: controls.node.allocatable }
      cluster:
        nodes:
          - name: new-node
            cpu: "${node.new-cpu}"
            memory: "${node.new-memory}"
            disk: "${node.new-disk}"
            images: ["nginx:1.27"]
          - name: node-c1
            cpu: "${node.old-cpu}"
            memory: "${node.old-memory}"
            disk: "${node.old-disk}"
            images: ["nginx:1.27"]
      objects: ["${cache}"]
      timeline:
        # The gate lets the pod wait in the first picture.
        - at: 5200ms
          name: create
          do: apply
          objects:
            - apiVersion: v1
              kind: Pod
              metadata: { name: train }
              spec:
                schedulingGates: [{ name: run }]
                containers: [{ name: app, image: "nginx:1.27", resources: *train }]
        - at: 6s
          do: kubectl
          command: kubectl patch pod train -p '{"spec":{"schedulingGates":null}}'
      from: 5990ms
      through: [6400ms]
      until: 9s
      lasts: 2s
      wait: 400ms
      show: [nodes, waiting, capacity, controls]
      outcomes:
        - if:
            all: [*runs, { path: &host objects.pods.default/train.spec.nodeName, equals: new-node }]
          text:
            en: "`new-node` lacked only disk. Now all three requests fit, so it is feasible."
            ko: "`new-node`는 디스크만 모자랐어요. 이제 요청량 3가지가 모두 들어가서 피지블 노드예요."
          newCaseText:
            en: "Even an empty `node-c1` has fewer CPUs than `train` requests. Only `new-node` is feasible."
            ko: "`node-c1`은 비어 있어도 CPU가 `train` 파드의 요청량보다 적어요. 피지블 노드는 `new-node`뿐이에요."
          short: { en: feasible, ko: 통과 }
          guess: { en: new-node, ko: new-node }
        - if: { all: [*runs, { path: *host, equals: node-c1 }] }
          text:
            en: "`node-c1` has enough of everything for `train`."
            ko: "`node-c1`에는 `train` 파드에 필요한 리소스가 모두 충분해요."
          short: { en: on node-c1, ko: node-c1 통과 }
          guess: { en: node-c1, ko: node-c1 }
        - if:
            all:
              - { path: objects.nodes.new-node.status.allocatable.cpu, equals: "8" }
              - { path: objects.nodes.new-node.status.allocatable.memory, equals: 8Gi }
              - { path: objects.nodes.node-c1.status.allocatable.cpu, equals: "4" }
              - { path: objects.nodes.node-c1.status.allocatable.memory, equals: 12Gi }
              - { path: objects.nodes.node-c1.status.allocatable.ephemeral-storage, equals: 50Gi }
              - { path: objects.pods.default/train.status.phase, equals: Pending }
          text:
            en: "Nothing has grown, so each node still lacks something that `train` requests."
            ko: "아무것도 늘리지 않아서 두 노드 모두 `train` 파드가 요청한 리소스가 여전히 모자라요."
          short: { en: both short, ko: 둘 다 부족 }
        - if:
            all:
              - {
                  path: &event events.reasons.FailedScheduling.message,
                  contains: Insufficient memory,
                }
              - { path: objects.nodes.node-c1.status.allocatable.cpu, atLeast: 8 }
          text:
            en: "Now `node-c1` has the CPUs, but `cache` has requested most of its memory. Only what is left counts."
            ko: "이제 `node-c1`의 CPU는 충분해요. 하지만 메모리는 `cache` 파드가 거의 다 요청해 뒀어요. 남은 양만 따져요."
          short: { en: memory short, ko: 메모리 부족 }
        - if:
            all:
              - &few-cpus { path: *event, contains: Insufficient cpu }
              - { path: objects.nodes.node-c1.status.allocatable.memory, equals: 24Gi }
          text:
            en: "Now `node-c1` has the memory, but still too few CPUs. One shortage is enough to rule it out."
            ko: "이제 `node-c1`의 메모리는 충분하지만 CPU가 여전히 모자라요. 하나만 모자라도 탈락이에요."
          short: { en: CPU short, ko: CPU 부족 }
        - if:
            all:
              - *few-cpus
              - { path: objects.nodes.node-c1.status.allocatable.ephemeral-storage, equals: 100Gi }
          text:
            en: "`node-c1` already had enough disk. CPU and memory still rule it out."
            ko: "`node-c1`의 디스크는 원래 충분했어요. 여전히 CPU와 메모리가 모자라서 탈락해요."
          short: { en: "lacks CPU, memory", ko: "CPU, 메모리 부족" }
        - if: { path: *event, contains: Insufficient ephemeral-storage }
          text:
            en: "`new-node` already had enough CPU and memory. More of them does not make up for too little disk."
            ko: "`new-node`의 CPU와 메모리는 원래 충분했어요. 더 늘려도 모자란 디스크를 대신하지 못해요."
          short: { en: disk short, ko: 디스크 부족 }
          guess: { en: Neither, ko: 둘 다 탈락 }
      rule:
        en: "Each request must fit in what a node’s other pods have left. Too little of one resource rules the node out, however much it has of the others."
        ko: "모든 요청량이 노드의 남은 자리에 들어가야 해요. 리소스가 하나라도 모자라면 다른 리소스가 아무리 많아도 탈락해요."
  - id: two-nodes-pass
    from: { moment: small }
    through: [{ moment: compared }]
    stop: { moment: scored }
    show: [nodes, waiting, capacity, taints, statechart]
    shows: pod/default/web-1
    lasts: 4s
    clauses:
      - en: "With more disk, `new-node` runs `train`. The small `web-1` fits on both nodes."
        ko: "디스크를 늘린 `new-node`에서 `train` 파드가 실행돼요. 작은 `web-1` 파드는 두 노드 모두 통과해요."
        when: { moment: compared }
      - en: Scoring picks the roomier one.
        ko: 그러면 스코어링(scoring)으로 여유 있는 노드를 골라요.
        when: { moment: scored }
  - id: tainted
    gesture:
      do: taint
      things: [node/new-node]
      say: { en: "Press + to reserve new-node.", ko: "+를 눌러 new-node를 맡아 두세요." }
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
  task:
    text:
      en: All three nodes are cordoned, and `train` is Pending. Uncordon only the node that then passes every filter.
      ko: 노드 3개가 모두 통제(cordon) 상태이고 `train` 파드는 Pending 상태예요. 모든 필터를 통과할 노드 하나만 uncordon하세요.
    start: 10s
    settle: 10s
    keepUntil: 0s
    cluster:
      etcd: { members: 1 }
      nodes:
        - { name: node-a, cpu: 2 }
        - { name: node-b, cpu: 8 }
        - { name: node-c, cpu: 8, taints: [{ key: gpu, effect: NoSchedule }] }
    timeline:
      - { at: 5s, do: kubectl, command: kubectl cordon node-a node-b node-c }
      - at: 7s
        do: apply
        objects:
          - apiVersion: v1
            kind: Pod
            metadata: { name: train }
            spec:
              containers: [{ name: app, image: "nginx:1.27", resources: { requests: { cpu: 5 } } }]
    goals:
      - id: running
        text:
          en: "`train` runs on an uncordoned node."
          ko: "`train` 파드가 통제(cordon)를 푼 노드에서 실행 중이에요."
        expect:
          - { path: objects.pods.default/train.status.phase, equals: Running }
          - { path: objects.pods.default/train, same: true }
          - { path: objects.pods.default/train.spec.nodeName, equals: node-b }
          - { path: objects.nodes.node-b.spec.unschedulable, exists: false }
        notes:
          - when: [{ path: objects.pods.default/train.spec.nodeName, notEquals: node-b }]
            text:
              en: The pod is bound to a node that did not pass the filters at first, and a bound pod never moves.
              ko: 처음에는 필터를 통과하지 못하던 노드에 파드가 바인딩됐어요. 바인딩된 파드는 옮길 수 없어요.
            deadEnd: true
          - after: uncordon node-a|node-c
            text:
              en: A feasible node needs five unrequested CPUs and no taint that the pod does not tolerate.
              ko: 실행 가능한 노드에는 요청되지 않은 CPU가 5개 있어야 하고, 파드가 허용하지 않는 테인트가 없어야 해요.
      - id: others
        text:
          en: The nodes that cannot help stay cordoned.
          ko: 도움이 안 되는 노드는 통제(cordon) 상태 그대로예요.
        expect:
          - { path: objects.nodes.node-a.spec.unschedulable, equals: true }
          - { path: objects.nodes.node-c.spec.unschedulable, equals: true }
        notes:
          - after: uncordon node-a|node-c
            text:
              en: The event names only the first filter that rejects a node. Another can fail after it.
              ko: 이벤트에는 노드를 처음 탈락시킨 필터만 나와요. 그다음 필터에서도 탈락할 수 있어요.
    hints:
      - text:
          en: Compare each node’s CPU and taints with the pod.
          ko: 각 노드의 CPU와 테인트를 파드와 비교하세요.
        command: kubectl describe nodes
    cause:
      en: "`node-a` is too small and `node-c` is tainted. One failed filter is enough to reject a node."
      ko: "`node-a` 노드는 너무 작고 `node-c` 노드에는 테인트가 있어요. 필터 하나만 통과하지 못해도 탈락해요."
    solution: [kubectl describe nodes, kubectl uncordon node-b]
    wrong:
      - name: the small node
        fails: running
        steps: [kubectl uncordon node-a]
      - name: the tainted node
        fails: running
        steps: [kubectl uncordon node-c]
      - name: a smaller pod
        fails: running
        steps:
          - kubectl delete pod train
          - kubectl run train --image=nginx:1.27
          - kubectl uncordon node-b
      - name: removing the taint
        fails: running
        steps: [kubectl taint node node-c gpu-, kubectl uncordon node-c, kubectl cordon node-c]
      - name: cordoning it again
        fails: running
        steps: [kubectl uncordon node-b, kubectl cordon node-b]
    alternatives:
      - name: correcting a wrong guess
        steps: [kubectl uncordon node-a, kubectl cordon node-a, kubectl uncordon node-b]
