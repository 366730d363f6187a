apiVersion: orrery/v1
kind: Scenario
engine: 23
metadata:
  name: custom-scheduler
  title: { en: Multiple schedulers and schedulerName, ko: 다중 스케줄러와 schedulerName }
  summary:
    en: A pod chooses its scheduler with schedulerName. If no scheduler has that name, the pod stays Pending without an event.
    ko: 파드는 schedulerName으로 스케줄러를 골라요. 그 이름의 스케줄러가 없으면 이벤트 없이 Pending 상태로 남아요.
  question: { en: "Why is a pod Pending without any event?", ko: "이벤트도 없이 Pending인 이유는?" }
  topic: scheduler
  level: 2
  minutes: 3
seed: 42
until: 90s
rate: 1
cluster:
  etcd: { members: 1 }
  # Both schedulers see a new pod at the same time, whatever the seed.
  network: { latency: 3ms }
  nodes: [{ name: node-1, cpu: 2 }, { name: node-2, cpu: 2 }]
  images: { db: {}, web: {}, batch: {}, mail: {} }
  scheduler:
    others:
      - name: packer
        profiles:
          - schedulerName: packer
            plugins:
              score: { disabled: [{ name: NodeResourcesBalancedAllocation }] }
            pluginConfig:
              - name: NodeResourcesFit
                args: { scoringStrategy: { type: MostAllocated } }
objects:
  - apiVersion: v1
    kind: Pod
    metadata: { name: db }
    spec:
      nodeName: node-1
      containers:
        - { name: db, image: "db:1", resources: { requests: { cpu: 1 } } }
timeline:
  - at: 8s
    name: first
    do: apply
    objects:
      - apiVersion: v1
        kind: Pod
        metadata: { name: web }
        spec:
          schedulerName: default-scheduler
          containers:
            - { name: web, image: "web:1", resources: { requests: { cpu: 1 } } }
  - at: 8004ms
    do: apply
    objects:
      - apiVersion: v1
        kind: Pod
        metadata: { name: batch }
        spec:
          schedulerName: packer
          containers:
            - { name: batch, image: "batch:1", resources: { requests: { cpu: 1 } } }
  - at: 12s
    name: typo
    do: apply
    objects:
      - apiVersion: v1
        kind: Pod
        metadata: { name: mail }
        spec:
          schedulerName: paker
          containers:
            - { name: mail, image: "mail:1", resources: { requests: { cpu: 1 } } }
moments:
  created: { when: { path: pods.total, equals: 3 } }
  spread: { when: { path: objects.pods.default/web.spec.nodeName, equals: node-2 } }
  packed: { when: { path: objects.pods.default/batch.spec.nodeName, equals: node-1 } }
  third: { when: { path: pods.total, equals: 4 } }
  minute: { when: { path: pods.total, equals: 4 }, plus: 60s }
  # A count needs an event at each end. This is the first request after the minute.
  later: { when: { event: { type: ApiRequest }, after: minute } }
poster: { moment: third }
expect:
  - { at: { moment: created }, path: pods.scheduled, equals: 1 }
  - { path: objects.pods.default/mail.status.phase, equals: Pending }
  - { path: events.reasons.Scheduled.count, equals: 2 }
figure: placement
lesson:
  - id: second-scheduler
    stop: 7s
    show: [nodes, waiting, pods, schedulers]
    clauses:
      - en: "A custom scheduler, `packer`, runs beside the default scheduler."
        ko: "기본 스케줄러와 함께 커스텀 스케줄러(custom scheduler) `packer`도 실행 중이에요."
      - en: "Its profile, a set of plugins and their settings, uses the scoring strategy `MostAllocated`."
        ko: "이 스케줄러의 플러그인 설정인 프로파일(profile)은 `MostAllocated` 스코어링 전략을 써요."
    real:
      - { scheduler: packer, mark: [schedulerName, MostAllocated] }
  - id: different-nodes
    from: { moment: first }
    through: [{ moment: created }]
    stop: { moment: packed }
    show: [nodes, waiting, pods, schedulers]
    clauses:
      - en: "Each pod picks its scheduler with `schedulerName`."
        ko: "파드는 `schedulerName`으로 스케줄러를 골라요."
        when: { moment: created }
      - en: "The default scheduler binds `web` to the empty node."
        ko: "기본 스케줄러는 `web` 파드를 빈 노드에 바인딩해요."
        when: { moment: spread }
      - en: "`packer` binds `batch` to the fuller node."
        ko: "`packer` 스케줄러는 `batch` 파드를 더 찬 노드에 바인딩해요."
        when: { moment: packed }
    real:
      - object: pod/batch
        fields:
          [
            apiVersion,
            kind,
            metadata.name,
            spec.schedulerName,
            "spec.containers.*.name",
            "spec.containers.*.image",
          ]
        mark: [schedulerName]
      - command: kubectl describe pod batch
        title: { en: See which scheduler placed a pod, ko: 파드를 배치한 스케줄러 확인 }
        at: { moment: packed, plus: 1s }
        keep: [Successfully assigned]
  - id: pack-or-spread
    notes:
      en: "If students are stuck, ask: which pod belongs on the fuller node, and which on the emptier one?"
      ko: 학생들이 막히면 이렇게 물어보세요. 더 찬 노드에 가야 할 파드와 빈 노드에 가야 할 파드는 각각 무엇일까요?
    experiment:
      question:
        en: "In a new cluster, `web-2`, `batch` and `report` arrive in turn. Leave room for `report`, and keep the `web` pods apart."
        ko: "새 클러스터에 `web-2`, `batch`, `report` 파드가 차례로 와요. `report` 자리를 남기고, `web` 파드끼리는 떼어 놓아 보세요."
      goals:
        - text: { en: "`report` runs", ko: "`report` 실행" }
          if: &runs { path: objects.pods.default/report.status.phase, equals: Running }
        - text: { en: "`web` on both nodes", ko: "`web`은 두 노드에 나눠서" }
          if: &apart { path: objects.pods.default/web-2.spec.nodeName, equals: node-2 }
      controls:
        - name: strategy
          label: { en: packer’s strategy, ko: packer 전략 }
          on: scheduler/packer
          values: [MostAllocated, LeastAllocated]
          start: MostAllocated
        - name: web
          label: { en: schedulerName of web-2, ko: web-2의 schedulerName }
          on: pod/web-2
          values: &schedulers
            - { name: default, label: { en: default, ko: 기본 }, value: default-scheduler }
            - packer
          start: default
        - name: batch
          label: { en: schedulerName of batch, ko: batch의 schedulerName }
          on: pod/batch
          values: *schedulers
          start: default
      showMe:
        tempting: { web: packer, batch: packer }
        right: { web: default, batch: packer }
      yaml:
        - { title: packer, path: cluster.scheduler.profiles.1.pluginConfig.0.args }
        - { title: Pod web-2, path: timeline.create.objects.0.spec, fields: [schedulerName] }
        - { title: Pod batch, path: timeline.create.objects.1.spec, fields: [schedulerName] }
      cluster:
        nodes:
          - { name: node-1, cpu: 4, images: &images ["web:1", "db:1", "batch:1"] }
          - { name: node-2, cpu: 4, images: *images }
        # Profiles of one process share a queue, so the pods are placed in order.
        scheduler:
          profiles:
            - schedulerName: default-scheduler
            - schedulerName: packer
              plugins:
                score: { disabled: [{ name: NodeResourcesBalancedAllocation }] }
              pluginConfig:
                - name: NodeResourcesFit
                  args: { scoringStrategy: { type: "${strategy}" } }
      objects:
        - apiVersion: v1
          kind: Pod
          metadata: { name: db }
          spec:
            nodeName: node-1
            containers: [{ name: app, image: "db:1", resources: { requests: { cpu: 1 } } }]
        - apiVersion: v1
          kind: Pod
          metadata: { name: web-1 }
          spec:
            nodeName: node-1
            containers: &web [{ name: app, image: "web:1", resources: { requests: { cpu: 1 } } }]
      timeline:
        # The first picture has the pods, but no decision.
        - { at: 5900ms, do: pause, target: scheduler }
        - at: 6s
          name: create
          do: apply
          objects:
            - apiVersion: v1
              kind: Pod
              metadata: { name: web-2 }
              spec: { schedulerName: "${web}", containers: *web }
            - apiVersion: v1
              kind: Pod
              metadata: { name: batch }
              spec:
                schedulerName: "${batch}"
                containers:
                  - { name: app, image: "batch:1", resources: { requests: { cpu: 1 } } }
            - apiVersion: v1
              kind: Pod
              metadata: { name: report }
              spec:
                containers:
                  - { name: app, image: "batch:1", resources: { requests: { cpu: 3 } } }
        - { at: 6200ms, name: decide, do: resume, target: scheduler }
      moments:
        one: { when: { path: pods.scheduled, atLeast: 3, after: decide } }
        two: { when: { path: pods.scheduled, atLeast: 4, after: decide } }
      from: 6190ms
      through: [{ moment: one }, { moment: two }, { moment: decide, plus: 200ms }]
      until: 8500ms
      lasts: 3s
      wait: 400ms
      show: [nodes, waiting, pods, schedulers, controls, verdicts]
      outcomes:
        - if:
            all:
              - *runs
              - *apart
              - &by-packer { path: objects.pods.default/batch.spec.schedulerName, equals: packer }
          text:
            en: "The `web` pods are apart, and `packer` puts `batch` on the fuller node. Such bin packing leaves room for `report`."
            ko: "`web` 파드는 나뉘고, `packer`가 `batch` 파드를 더 찬 노드에 넣었어요. 이런 빈 패킹(bin packing) 덕분에 `report` 자리가 남아요."
          short: { en: "web spread, batch packed", ko: web은 나누고 batch는 채움 }
        - if: { all: [*runs, { path: objects.pods.default/web-2.spec.nodeName, equals: node-1 }] }
          text:
            en: "`report` fits, but `packer` put `web-2` on the fuller node, beside `web-1`. One failure would stop both."
            ko: "`report` 파드는 들어갔지만 `packer`가 `web-2` 파드를 `web-1` 옆에 넣었어요. 이 노드가 고장 나면 둘 다 멈춰요."
          short: { en: both web pods on one node, ko: web이 한 노드에 몰림 }
        - if:
            all:
              - &in-the-way { path: objects.pods.default/batch.spec.nodeName, equals: node-2 }
              - &pending { path: objects.pods.default/report.spec.nodeName, exists: false }
              - *by-packer
          text:
            en: "With this strategy, `packer` prefers the emptier node too. The free CPUs are split, and `report` fits nowhere."
            ko: "이 전략에서는 `packer`도 여유 있는 노드를 골라요. 남는 CPU가 두 노드로 쪼개져서 `report` 파드가 못 들어가요."
          short: { en: packer spread the pods too, ko: packer도 파드를 흩어 놓음 }
        - if: { all: [*in-the-way, *pending] }
          text:
            en: "`batch` does not name `packer`, so it goes to the emptier node. The free CPUs are split, and `report` fits nowhere."
            ko: "`packer`를 지정하지 않은 `batch` 파드는 여유 있는 노드로 가요. 남는 CPU가 쪼개져서 `report` 파드가 못 들어가요."
          short: { en: batch took the room, ko: batch가 자리를 차지함 }
      rule:
        en: "A scheduler’s strategy applies only to the pods that name it. Without `schedulerName`, a pod goes to the default scheduler."
        ko: "스케줄러의 전략은 그 스케줄러를 지정한 파드에만 적용돼요. `schedulerName`을 생략하면 기본 스케줄러가 맡아요."
  - id: misspelled-name
    from: { moment: typo }
    stop: { moment: third }
    show: [nodes, waiting, pods, schedulers]
    clauses:
      - en: "Back in the first cluster, the new pod `mail` has a typo in its `schedulerName`: `paker`."
        ko: "처음 클러스터에 `mail` 파드를 만드는데, `schedulerName`에 `paker`라는 오타가 있어요."
        when: { moment: third }
    notes:
      en: "If students are stuck, ask: which scheduler is responsible for this name?"
      ko: 학생들이 막히면 이렇게 물어보세요. 이 이름을 담당하는 스케줄러가 있을까요?
    ask:
      kind: choice
      at: pod/default/mail
      question: { en: "What happens to the pod?", ko: "이 파드는 어떻게 될까요?" }
      facts: { failures: { count: { type: unschedulable }, between: [third, later] } }
      options:
        - text: { en: The default scheduler places it, ko: 기본 스케줄러가 배치해요 }
          if: { path: pods.scheduled, equals: 4 }
          because:
            en: There is no fallback. A scheduler ignores pods that name another scheduler.
            ko: 대신 맡아 주는 스케줄러는 없어요. 스케줄러는 다른 이름이 적힌 파드를 무시해요.
        - text: { en: The API server rejects it, ko: API 서버가 거부해요 }
          if: { path: pods.total, equals: 3 }
          because:
            en: The API server has no list of schedulers, so it accepts any valid name.
            ko: API 서버에는 스케줄러 목록이 없어서 형식만 맞으면 어떤 이름이든 받아요.
        - text: { en: "It stays Pending, without an event", ko: 이벤트 없이 Pending으로 남아요 }
          if: { all: [{ path: pods.pending, equals: 1 }, { fact: failures, equals: 0 }] }
          because:
            en: In this run a scheduler handled the pod.
            ko: 이번 실행에서는 스케줄러가 이 파드를 처리했어요.
  - id: no-event
    stop: { moment: minute }
    answers: true
    show: [nodes, waiting, pods, schedulers, events]
    wait: 2s
    clauses:
      - en: "No scheduler tries the pod, so there is not even a `FailedScheduling` event."
        ko: "이 파드를 시도하는 스케줄러가 없어서 `FailedScheduling` 이벤트조차 없어요."
        when: { moment: third, plus: 100ms }
      - en: "If a `Pending` pod has no events, check its `schedulerName` and whether that scheduler is running."
        ko: "이벤트 없이 `Pending` 상태라면 `schedulerName`이 맞는지, 그 스케줄러가 실행 중인지 확인해요."
        when: { moment: minute }
    real:
      - command: kubectl describe pod mail
        keep: ["Status:", "Events:"]
        mark: ["Events:"]
      - { object: pod/mail, fields: [spec.schedulerName], mark: [paker] }
summary:
  takeaway:
    en: A scheduler only handles pods whose schedulerName matches one of its profiles. A pod that no scheduler handles stays Pending without events.
    ko: 스케줄러는 schedulerName이 자기 프로파일과 같은 파드만 처리해요. 담당 스케줄러가 없는 파드는 이벤트 없이 Pending 상태로 남아요.
  terms:
    - { en: custom scheduler, ko: 커스텀 스케줄러 }
    - { en: schedulerName, ko: schedulerName }
    - { en: profile, ko: 프로파일 }
    - { en: MostAllocated, ko: MostAllocated }
    - { en: bin packing, ko: 빈 패킹 }
  references:
    - title:
        en: "Kubernetes documentation: Configure Multiple Schedulers"
        ko: "쿠버네티스 문서: 다중 스케줄러 설정"
      url: https://kubernetes.io/docs/tasks/extend-kubernetes/configure-multiple-schedulers/
    - title:
        en: "Kubernetes documentation: Scheduler Configuration"
        ko: "쿠버네티스 문서: 스케줄러 구성"
      url: https://kubernetes.io/docs/reference/scheduling/config/
  misconception:
    claim:
      en: Different placement rules need a second scheduler.
      ko: 배치 규칙을 바꾸려면 스케줄러를 하나 더 만들어야 한다.
    correction:
      en: One kube-scheduler can run several profiles, each with its own schedulerName and plugins.
      ko: kube-scheduler 하나로 schedulerName과 플러그인이 서로 다른 프로파일을 여러 개 실행할 수 있어요.
  task:
    text:
      en: Edit `pod.yaml` so that the scheduler `packer` places the pod, and apply it.
      ko: "`packer` 스케줄러가 파드를 배치하도록 `pod.yaml` 파일을 고쳐 적용하세요."
    start: 10s
    settle: 8s
    keepUntil: 0s
    files:
      pod.yaml: |
        apiVersion: v1
        kind: Pod
        metadata:
          name: mail
        spec:
          containers:
            - name: app
              image: nginx:1.27
              resources:
                requests:
                  cpu: 1
    goals:
      - id: packed
        text:
          en: "`packer` has placed `mail` on the fuller node."
          ko: "`packer` 스케줄러가 `mail` 파드를 더 찬 노드에 배치했어요."
        expect:
          - { path: objects.pods.default/mail.spec.schedulerName, equals: packer }
          - { path: objects.pods.default/mail.spec.nodeName, equals: node-1 }
          - path: objects.pods.default/mail.metadata.managedFields.*.fieldsV1.f:spec.f:nodeName
            exists: false
          - { path: objects.pods.default/mail.status.phase, equals: Running }
          - { path: objects.pods.default/mail.spec.containers.0.image, equals: "nginx:1.27" }
          - path: objects.pods.default/mail.spec.containers.0.resources.requests.cpu
            equals: "1"
        notes:
          - when: [{ path: kubectl.last.output, contains: pod updates may not change }]
            text:
              en: Most of a pod’s spec cannot be changed. Delete the pod, and apply the file again.
              ko: 파드의 spec은 대부분 바꿀 수 없어요. 파드를 삭제하고 파일을 다시 적용하세요.
          - when:
              - path: objects.pods.default/mail.metadata.managedFields.*.fieldsV1.f:spec.f:nodeName
                exists: true
            text:
              en: A pod that has `nodeName` skips the scheduler.
              ko: "`nodeName` 필드가 있는 파드는 스케줄러를 거치지 않아요."
          - when: [{ path: objects.pods.default/mail.spec.schedulerName, notEquals: packer }]
            text:
              en: A scheduler takes only pods whose `spec.schedulerName` is the name of one of its profiles.
              ko: 스케줄러는 `spec.schedulerName` 값이 자기 프로파일 이름인 파드만 처리해요.
    cause:
      en: The default scheduler ignored the pod. `packer` scores with `MostAllocated`, so it chose the fuller node.
      ko: 기본 스케줄러는 이 파드를 무시했어요. `packer` 스케줄러는 `MostAllocated` 전략으로 더 찬 노드를 골랐어요.
    solution:
      - do: kubectl
        command: kubectl apply -f pod.yaml
        files:
          pod.yaml: |
            apiVersion: v1
            kind: Pod
            metadata:
              name: mail
            spec:
              schedulerName: packer
              containers:
                - name: app
                  image: nginx:1.27
                  resources:
                    requests:
                      cpu: 1
    wrong:
      - name: a node selector
        fails: packed
        steps:
          - do: kubectl
            command: kubectl apply -f pod.yaml
            files:
              pod.yaml: |
                apiVersion: v1
                kind: Pod
                metadata:
                  name: mail
                spec:
                  nodeSelector:
                    scheduler: packer
                  containers:
                    - name: app
                      image: nginx:1.27
                      resources:
                        requests:
                          cpu: 1
      - name: the strategy's name
        fails: packed
        steps:
          - do: kubectl
            command: kubectl apply -f pod.yaml
            files:
              pod.yaml: |
                apiVersion: v1
                kind: Pod
                metadata:
                  name: mail
                spec:
                  schedulerName: most-allocated
                  containers:
                    - name: app
                      image: nginx:1.27
                      resources:
                        requests:
                          cpu: 1
      - name: naming the node too
        fails: packed
        steps:
          - do: kubectl
            command: kubectl apply -f pod.yaml
            files:
              pod.yaml: |
                apiVersion: v1
                kind: Pod
                metadata: { name: mail }
                spec:
                  containers: [{ name: app, image: "nginx:1.27", resources: { requests: { cpu: 1 } } }]
                  schedulerName: packer
                  nodeName: node-1
