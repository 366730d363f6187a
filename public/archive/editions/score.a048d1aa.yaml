apiVersion: orrery/v1
kind: Scenario
metadata:
  name: score
  title: { en: Node scoring and plugin weights, ko: 노드 스코어링과 플러그인 가중치 }
  summary:
    en: Score plugins rate each feasible node. The node with the highest weighted sum gets the pod.
    ko: 스코어 플러그인이 피지블 노드마다 점수를 매겨요. 가중치를 곱해 더한 값이 가장 큰 노드에 파드가 배치돼요.
  question:
    { en: "Does the emptier node always get the pod?", ko: "파드는 늘 여유가 많은 노드로 갈까요?" }
  topic: scheduler
  level: 1
  minutes: 5
seed: 42
until: 30s
panels: [scheduler]
cluster:
  etcd: { members: 1 }
  # Everything has 2Gi for each CPU, so the share of CPU alone gives the score.
  nodes:
    - { name: node-1, cpu: 8, memory: 16Gi, images: ["nginx:1.27"] }
    - name: node-2
      cpu: 3
      memory: 6Gi
      labels: { shutdown: planned }
      images: ["example.com/model:1"]
  # With its registry: nodes report whole names, and ImageLocality compares them as they are.
  images: { example.com/model: { size: 3Gi } }
objects:
  - apiVersion: v1
    kind: Pod
    metadata: { name: web }
    spec:
      nodeName: node-1
      containers:
        - { name: app, image: "nginx:1.27", resources: { requests: { cpu: 4, memory: 8Gi } } }
timeline:
  - at: 8s
    name: first
    do: apply
    objects:
      - &model
        apiVersion: v1
        kind: Pod
        metadata: { name: model, annotations: { orrery/target-node: node-1 } }
        spec:
          containers:
            - name: app
              image: example.com/model:1
              resources: { requests: { cpu: 1, memory: 2Gi } }
  # The setting that wins the experiment.
  - { at: 11s, do: reconfigure, weights: { NodeResourcesFit: 5 }, strategy: MostAllocated }
  - { at: 17s, name: delete, do: delete, object: pod/model }
  - { at: 20s, name: second, do: apply, objects: [*model] }
  - at: 24s
    name: third
    do: apply
    objects:
      - apiVersion: v1
        kind: Pod
        metadata: { name: batch }
        spec:
          containers:
            - { name: app, image: "nginx:1.27", resources: { requests: { cpu: 1, memory: 2Gi } } }
  - at: 27s
    name: fourth
    do: apply
    objects:
      - apiVersion: v1
        kind: Pod
        metadata: { name: report }
        spec:
          containers:
            - { name: app, image: "nginx:1.27", resources: { requests: { cpu: 3, memory: 6Gi } } }
moments:
  created: { when: { path: objects.pods.default/model.kind, equals: Pod } }
  scored: { when: { event: { type: scheduled }, after: first } }
  bound: { when: { event: { type: bound }, after: first } }
  weighed: { when: { event: { type: scheduled }, after: second } }
  placed: { when: { event: { type: bound }, after: second } }
  packed: { when: { event: { type: bound }, after: third } }
  large: { when: { path: objects.pods.default/report.kind, equals: Pod } }
  filtered: { when: { event: { type: scheduled }, after: fourth } }
  spilled: { when: { event: { type: bound }, after: fourth } }
poster: { moment: bound }
expect:
  - { at: { moment: scored }, path: scores.default/model.node-1.deciding, equals: 37 }
  - { at: { moment: scored }, path: scores.default/model.node-2.deciding, equals: 166 }
  - { at: { moment: weighed }, path: scores.default/model.node-1.deciding, equals: 310 }
  - { at: { moment: weighed }, path: scores.default/model.node-2.deciding, equals: 265 }
  - { path: objects.pods.default/batch.spec.nodeName, equals: node-1 }
  - { path: objects.pods.default/report.spec.nodeName, equals: node-2 }
  - { path: kubectl.failed, equals: 0 }
figure: placement
lesson:
  - id: two-feasible-nodes
    from: { moment: created }
    stop: { moment: scored }
    show: [nodes, pods, waiting, labels, terms, room, image, weights]
    shows: terms
    clauses:
      - en: "You plan to shut down `node-2`. But `model` fits on either node, so scoring decides."
        ko: "`node-2`는 곧 종료할 노드예요. 그런데 `model` 파드는 어느 노드에나 들어갈 수 있어요."
      - en: "Score plugins rate free resources, and having the image."
        ko: "이럴 때는 스코어 플러그인이 여유 리소스와 이미지에 점수를 매겨요(스코어링)."
        when: { moment: scored }
    real:
      - object: node/node-2
        title: { en: A node reports its images, ko: 노드가 보고하는 이미지 }
        fields: [status.images.0.names.1, status.images.0.sizeBytes]
        mark: [model]
  - id: highest-total
    stop: { moment: bound }
    shows: terms
    lasts: 2600ms
    clauses:
      - en: "Each score is multiplied by a weight, here one, and the highest total wins."
        ko: "점수마다 가중치를 곱해서 더해요. 지금은 모두 1배예요."
      - en: "`node-2` leads in resources (`NodeResourcesFit`) and image (`ImageLocality`)."
        ko: "리소스(`NodeResourcesFit`)도 이미지(`ImageLocality`)도 `node-2`가 앞서서 뽑혀요."
        when: { moment: bound }
    real:
      - command: kubectl get pods -o wide
        columns: [NAME, NODE]
        mark: [model]
  - id: tip-the-sum
    notes:
      en: "If students are stuck, ask: which node is fuller, as a share of its own size?"
      ko: 학생들이 막히면 이렇게 물어보세요. 노드 크기에 대한 비율로 보면 어느 노드가 더 차 있을까요?
    experiment:
      question:
        en: "The resource score favors emptier nodes (`LeastAllocated`) or fuller ones. Set its strategy and weight to send `model` to `node-1`."
        ko: "리소스 점수는 빈 노드 우선(`LeastAllocated`) 또는 찬 노드 우선이에요. 전략과 가중치를 바꿔 `model` 파드를 `node-1`로 보내 보세요."
      goals:
        - text: { en: "`model` on `node-1`", ko: "`model` 파드를 `node-1`에 배치" }
          if: &on-large { path: objects.pods.default/model.spec.nodeName, equals: node-1 }
      controls:
        - name: resources
          label: NodeResourcesFit weight
          on: scheduler
          values: [1, 3, 5, 10]
          start: 1
        - name: strategy
          label: scoringStrategy
          on: scheduler
          values:
            - { name: least, label: LeastAllocated, value: LeastAllocated }
            - { name: most, label: MostAllocated, value: MostAllocated }
          start: least
      showMe: { tempting: { resources: 10 }, right: { resources: 5, strategy: most } }
      newCase:
        name: web
        usual: { cpu: 4, memory: 8Gi }
        changed: { cpu: 1, memory: 2Gi }
        question:
          en: "`web` shrinks to one CPU, and `node-2` is still empty. Where does `model` go?"
          ko: "`web` 파드가 CPU 1개로 줄었고 `node-2`는 여전히 비어 있어요. `model` 파드는 어디로 갈까요?"
      yaml:
        - title: plugins.score.enabled
          path: cluster.scheduler.profiles.0.plugins.score.enabled
        - title: { en: NodeResourcesFit args, ko: NodeResourcesFit 설정 }
          path: cluster.scheduler.profiles.0.pluginConfig.0.args
      cluster:
        scheduler:
          profiles:
            - schedulerName: default-scheduler
              plugins:
                score:
                  enabled:
                    - { name: NodeResourcesFit, weight: "${resources}" }
                    - { name: ImageLocality, weight: 1 }
              pluginConfig:
                - name: NodeResourcesFit
                  args: { scoringStrategy: { type: "${strategy}" } }
      objects:
        - apiVersion: v1
          kind: Pod
          metadata: { name: web }
          spec:
            nodeName: node-1
            containers:
              - { name: app, image: "nginx:1.27", resources: { requests: "${web}" } }
      timeline:
        - { at: 5s, do: apply, objects: [*model] }
      moments:
        scored: { when: { event: { type: scheduled, where: { pod: default/model } } } }
      # The first picture has the weights and the image scores, but no binding.
      from: scored
      until: 7500ms
      lasts: 1600ms
      wait: 400ms
      show: [nodes, pods, waiting, labels, terms, room, image, weights, controls]
      facts:
        one: { path: scores.default/model.node-1.deciding, at: scored }
        two: { path: scores.default/model.node-2.deciding, at: scored }
      outcomes:
        - if:
            all:
              - *on-large
              - &leads {
                  path: scores.default/model.node-1.leads.*,
                  equals: NodeResourcesFit,
                  at: scored,
                }
          text:
            en: "For its size, `node-1` is fuller, so `MostAllocated` favors it. The weight makes that beat the image, {one} to {two}."
            ko: "비율로 보면 `node-1`이 더 차 있어서 `MostAllocated`에서 앞서요. 가중치를 곱하니 합계도 {one}점 대 {two}점으로 이겨요."
          short: { en: node-1 wins, ko: node-1 선택 }
          guess: { en: To node-1, ko: node-1 }
        - if:
            all:
              - &on-small { path: objects.pods.default/model.spec.nodeName, equals: node-2 }
              - *leads
          text:
            en: "`MostAllocated` favors the fuller `node-1`, but by too little. With the image, `node-2` wins, {two} to {one}."
            ko: "`MostAllocated`에서는 더 찬 `node-1`이 앞서요. 하지만 이미지 점수를 더하면 {two}점 대 {one}점으로 `node-2`가 이겨요."
          short: { en: lead too small, ko: 점수 차 부족 }
          guess: { en: "To node-2, only for its image", ko: "node-2, 이미지 점수 덕분에" }
        - if:
            all:
              - *on-small
              - { path: scores.default/model.node-2.leads.*, equals: NodeResourcesFit, at: scored }
          text:
            en: "`LeastAllocated` scores a node’s free share, not its free CPUs. `node-2` leads, and more weight only widens its lead."
            ko: "`LeastAllocated`는 남는 CPU의 개수가 아니라 비율을 봐요. 작은 `node-2`가 앞서 있어서 가중치를 올릴수록 차이만 벌어져요."
          newCaseText:
            en: "The share includes the new pod. `model` alone fills a third of `node-2`, but with `web` only a quarter of `node-1`."
            ko: "비율은 새 파드까지 넣고 계산해요. `node-2`는 `model` 파드만으로 3분의 1이 차고, `node-1`은 `web` 파드와 합쳐도 4분의 1이에요."
          short: { en: node-2 leads, ko: node-2가 앞섬 }
          guess: { en: "To node-2, which leads in both scores", ko: "node-2, 두 점수 모두 앞서서" }
      rule:
        en: "A strategy scores shares of a node, with the new pod included. A weight widens the gap between the nodes in that score."
        ko: "전략은 새 파드를 넣었을 때의 비율로 점수를 매겨요. 가중치는 노드 사이의 그 점수 차이를 키워요."
  - id: new-pods-only
    gesture:
      do: delete
      things: [pod/default/model]
      say:
        en: "Your setting moves no running pod, so the first `model` is still on `node-2`. Delete it."
        ko: "설정을 바꿔도 이미 실행 중이던 `model` 파드는 `node-2`에 그대로 있어요. 삭제해 보세요."
    from: { moment: delete }
    through: [{ moment: weighed }]
    stop: { moment: placed }
    shows: pod/default/model
    lasts: 3600ms
    clauses:
      - en: "With `MostAllocated` and weight five in the `KubeSchedulerConfiguration`, the new `model` goes to `node-1`."
        ko: "`KubeSchedulerConfiguration`에 적은 `MostAllocated`와 가중치 5배 덕분에 새 `model` 파드는 `node-1`로 가요."
        when: { moment: placed }
  - id: large-pod
    from: { moment: third }
    through: [{ moment: packed }]
    stop: { moment: large }
    show: [nodes, pods, waiting, labels, free, terms, room, image, weights]
    shows: pod/default/report
    clauses:
      - en: "`batch` follows it there. Next comes `report`."
        ko: "`batch` 파드도 같은 노드로 가요. 다음은 `report` 파드예요."
        when: { moment: large }
    ask:
      kind: entity
      among: node
      question: { en: "Which node gets it?", ko: "어느 노드에 배치될까요?" }
      answer: { field: node, of: filtered }
      because: { en: That node has too few free CPUs., ko: 그 노드는 남은 CPU가 모자라요. }
  - id: filters-first
    stop: { moment: spilled }
    answers: true
    shows: terms
    lasts: 2600ms
    clauses:
      - en: "`report` does not fit on `node-1`. No weight overrides a filter. To keep pods off `node-2`, cordon it."
        ko: "`report` 파드는 `node-1`에 들어가지 않아요. 가중치는 필터를 이기지 못해요. `node-2`를 비워 두려면 통제(cordon)해요."
        when: { moment: spilled }
summary:
  picture: new-pods-only
  takeaway:
    en: The scheduler multiplies each plugin’s score by its weight and adds the results. The feasible node with the highest total gets the pod.
    ko: 스케줄러는 플러그인별 점수에 가중치를 곱해서 더해요. 필터를 통과한 노드 중 합계가 가장 높은 노드에 파드가 배치돼요.
  terms:
    - { en: scoring, ko: 스코어링 }
    - { en: score plugin, ko: 스코어 플러그인 }
    - { en: weight, ko: 가중치 }
    - { en: NodeResourcesFit, ko: NodeResourcesFit }
    - { en: LeastAllocated, ko: LeastAllocated }
    - { en: ImageLocality, ko: ImageLocality }
    - { en: KubeSchedulerConfiguration, ko: KubeSchedulerConfiguration }
  references:
    - title:
        en: "Kubernetes documentation: Kubernetes Scheduler"
        ko: "쿠버네티스 문서: 쿠버네티스 스케줄러"
      url: https://kubernetes.io/docs/concepts/scheduling-eviction/kube-scheduler/
    - title:
        en: "Kubernetes documentation: Scheduler Configuration"
        ko: "쿠버네티스 문서: 스케줄러 구성"
      url: https://kubernetes.io/docs/reference/scheduling/config/
  misconception:
    claim:
      en: The scheduler always picks the emptiest node.
      ko: "스케줄러는 항상 여유가 가장 많은 노드를 고른다."
    correction:
      en: Free resources are one score among several. Images, affinity, taints and spreading also count.
      ko: 여유 리소스는 여러 점수 중 하나예요. 이미지, 어피니티, 테인트, 파드 분배도 점수에 반영돼요.
