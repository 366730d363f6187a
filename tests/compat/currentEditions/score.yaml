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
  # The nodes and the scored pods have 2Gi for each CPU,
  # so the share of CPU alone gives the score.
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
        - { name: app, image: "nginx:1.27", resources: { requests: { cpu: 3, memory: 6Gi } } }
timeline:
  - at: 8s
    name: first
    do: apply
    objects:
      - apiVersion: v1
        kind: Pod
        metadata: &model { name: model, annotations: { orrery/target-node: node-1 } }
        spec: &first-model
          containers:
            - name: app
              image: example.com/model:1
              resources: { requests: { cpu: 1, memory: 2Gi } }
  - { at: 12s, name: delete, do: delete, object: pod/model }
  # The setting that wins the experiment.
  - at: 15s
    name: second
    do: apply
    objects:
      - apiVersion: v1
        kind: Pod
        metadata: *model
        spec:
          containers:
            - name: app
              image: example.com/model:2
              resources: { requests: { cpu: 2500m, memory: 5Gi } }
  - { at: 17s, do: reconfigure, weights: { NodeResourcesFit: 3 }, strategy: MostAllocated }
  - at: 24s
    name: third
    do: apply
    objects: [{ apiVersion: v1, kind: Pod, metadata: { name: batch }, spec: *first-model }]
  - at: 27s
    name: fourth
    do: apply
    objects:
      - apiVersion: v1
        kind: Pod
        metadata: { name: report }
        spec:
          containers:
            - { name: app, image: "nginx:1.27", resources: { requests: { cpu: 3, memory: 2Gi } } }
moments:
  created: { when: { path: objects.pods.default/model.kind, equals: Pod } }
  scored: { when: { event: { type: scheduled }, after: first } }
  bound: { when: { event: { type: bound }, after: first } }
  weighed: { when: { event: { type: scheduled }, after: second } }
  placed: { when: { event: { type: bound }, after: second } }
  small: { when: { path: objects.pods.default/batch.kind, equals: Pod } }
  reweighed: { when: { event: { type: scheduled }, after: third } }
  packed: { when: { event: { type: bound }, after: third } }
  large: { when: { path: objects.pods.default/report.kind, equals: Pod } }
  filtered: { when: { event: { type: scheduled }, after: fourth } }
  spilled: { when: { event: { type: bound }, after: fourth } }
poster: { moment: bound }
expect:
  - { at: { moment: scored }, path: scores.default/model.node-1.deciding, equals: 50 }
  - { at: { moment: scored }, path: scores.default/model.node-2.deciding, equals: 166 }
  - { at: { moment: weighed }, path: scores.default/model.node-1.deciding, equals: 31 }
  - { at: { moment: weighed }, path: scores.default/model.node-2.deciding, equals: 16 }
  - { at: { moment: reweighed }, path: scores.default/batch.node-1.deciding, equals: 243 }
  - { at: { moment: reweighed }, path: scores.default/batch.node-2.deciding, equals: 199 }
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
  - id: move-the-points
    notes:
      en: "If students are stuck, ask: which plugin reads the image, and which the request? On which node is a CPU a larger share?"
      ko: 학생들이 막히면 이렇게 물어보세요. 이미지와 요청량은 각각 어느 플러그인이 볼까요? CPU 1개가 더 큰 비율을 차지하는 노드는 어디일까요?
    experiment:
      question:
        en: "You write the next `model` pod. Choose its request and its image, and see which points move. Can you send it to `node-1`?"
        ko: "다음 `model` 파드는 직접 작성해요. 요청량과 이미지를 바꾸면 어느 점수가 움직이는지 보면서 `node-1`로 보내 보세요."
      goals:
        - text: { en: "`model` on `node-1`", ko: "`model` 파드를 `node-1`에 배치" }
          if: &on-large { path: objects.pods.default/model.spec.nodeName, equals: node-1 }
      controls:
        - name: request
          label: { en: CPU request, ko: CPU 요청량 }
          on: pod/default/model
          values:
            - { name: 500m, label: "0.5", value: { cpu: 500m, memory: 1Gi } }
            - { name: 1000m, label: "1", value: { cpu: 1, memory: 2Gi } }
            - { name: 2500m, label: "2.5", value: { cpu: 2500m, memory: 5Gi } }
          start: 1000m
        - name: image
          label: { en: Image, ko: 이미지 }
          on: pod/default/model
          values:
            - { name: old, label: "model:1", value: "example.com/model:1" }
            - { name: new, label: "model:2", value: "example.com/model:2" }
          start: old
      showMe: { tempting: { request: 2500m }, right: { request: 2500m, image: new } }
      newCase:
        name: small
        usual: { cpu: 3, memory: 6Gi }
        changed: { cpu: 5, memory: 10Gi }
        question:
          en: "`node-2` grows to five CPUs, as many as `node-1` has free. Where does `model` go?"
          ko: "`node-2`의 CPU가 5개로 늘어 `node-1`의 남은 CPU와 같아졌어요. `model` 파드는 어디로 갈까요?"
      yaml:
        - title: { en: Container of model, ko: model 파드의 컨테이너 }
          path: timeline.create.objects.0.spec.containers.0
          fields: [image, resources]
      cluster:
        nodes:
          - { name: node-1, cpu: 8, memory: 16Gi, images: ["nginx:1.27"] }
          - name: node-2
            cpu: "${small.cpu}"
            memory: "${small.memory}"
            labels: { shutdown: planned }
            images: ["example.com/model:1"]
      timeline:
        - at: 5s
          name: create
          do: apply
          objects:
            - apiVersion: v1
              kind: Pod
              metadata: *model
              spec:
                containers:
                  - { name: app, image: "${image}", resources: { requests: "${request}" } }
      moments:
        scored: { when: { event: { type: scheduled, where: { pod: default/model } } } }
      # The first picture has the image scores, but no binding.
      from: scored
      until: 7500ms
      lasts: 1600ms
      wait: 400ms
      show: [nodes, pods, waiting, labels, terms, room, image, weights, controls]
      facts:
        one: { path: scores.default/model.node-1.NodeResourcesFit, at: scored }
        two: { path: scores.default/model.node-2.NodeResourcesFit, at: scored }
      outcomes:
        - if:
            all:
              - *on-large
              - &roomier-large
                path: scores.default/model.node-1.leads.*
                equals: NodeResourcesFit
                at: scored
              - &no-image {
                  path: &image scores.default/model.node-2.ImageLocality,
                  equals: 0,
                  at: scored,
                }
          text:
            en: "No node has this image, so resources decide. The pod would almost fill `node-2`, so `node-1` wins, {one} to {two}."
            ko: "이 이미지를 가진 노드가 없어서 리소스 점수로 정해져요. `node-2`는 거의 꽉 차게 되니 `node-1`이 {one}점 대 {two}점으로 이겨요."
          short: { en: node-1 wins, ko: node-1 선택 }
          guess: { en: To node-1, ko: node-1 }
        - if:
            all:
              - &on-small { path: objects.pods.default/model.spec.nodeName, equals: node-2 }
              - *roomier-large
              - &has-image { path: *image, atLeast: 1, at: scored }
          text:
            en: "Now `node-1` leads in resources, {one} to {two}. But `node-2` has the image, and those points outweigh the lead."
            ko: "리소스 점수는 이제 `node-1`이 {one}점 대 {two}점으로 앞서요. 하지만 `node-2`가 받는 이미지 점수가 그 차이보다 커요."
          short: { en: lost on image, ko: 이미지에서 짐 }
        - if:
            all:
              - *on-small
              - &roomier-small
                path: scores.default/model.node-2.leads.*
                equals: NodeResourcesFit
                at: scored
              - *no-image
          text:
            en: "The image points are gone. But this small pod leaves a larger share of `node-2` free, so that node wins, {two} to {one}."
            ko: "이미지 점수는 사라졌어요. 하지만 작은 파드를 넣고 남는 비율은 `node-2`가 더 커서 {two}점 대 {one}점으로 이겨요."
          newCaseText:
            en: "Both nodes would keep the same free CPUs. That is a larger share of the smaller `node-2`, which wins, {two} to {one}."
            ko: "남는 CPU의 개수는 같아요. 하지만 비율로는 작은 `node-2`가 더 많이 남아서 {two}점 대 {one}점으로 이겨요."
          short: { en: lost on resources, ko: 리소스에서 짐 }
          guess: { en: To node-2, ko: node-2 }
        - if: { all: [*on-small, *roomier-small, *has-image] }
          text:
            en: "`node-2` leads in both scores: it has the image, and a larger share of it stays free."
            ko: "`node-2`가 두 점수 모두 앞서요. 이미지도 갖고 있고, 파드를 넣고 남는 비율도 더 커요."
          short: { en: lost on both, ko: 둘 다 짐 }
        - if:
            {
              all:
                [*no-image, { path: scores.default/model.node-1.deciding, equals: 0, at: scored }],
            }
          text:
            en: The totals are equal, so the scheduler picks a node at random.
            ko: 합계가 같아서 스케줄러가 무작위로 골라요.
          short: { en: a tie, ko: 동점 }
          guess: { en: "Either: it is a tie", ko: 동점이라 무작위 }
      rule:
        en: "`ImageLocality` scores the image. `NodeResourcesFit` scores the share that the request leaves free (`LeastAllocated`), not the number of CPUs."
        ko: "이미지는 `ImageLocality` 점수를 움직여요. 요청량은 `NodeResourcesFit` 점수를 움직이는데, 남는 CPU의 개수가 아니라 비율을 봐요(`LeastAllocated`)."
  - id: scored-once
    gesture:
      do: delete
      things: [pod/default/model]
      say:
        en: "A pod is scored only once, so the first `model` is still on `node-2`. Delete it."
        ko: "스코어링은 배치할 때만 하므로 첫 `model` 파드는 `node-2`에 그대로 있어요. 삭제해 보세요."
    from: { moment: delete }
    through: [{ moment: weighed }]
    stop: { moment: placed }
    shows: pod/default/model
    lasts: 3600ms
    clauses:
      - en: "Your larger `model`, with the new image, goes to `node-1`. But you cannot rewrite everyone’s pods."
        ko: "요청량을 늘리고 새 이미지를 쓴 `model` 파드는 `node-1`로 가요. 하지만 다른 사람의 파드까지 바꿀 수는 없어요."
        when: { moment: placed }
  - id: strategy-and-weight
    from: { moment: small }
    through: [{ moment: reweighed }]
    stop: { moment: packed }
    shows: pod/default/batch
    lasts: 3600ms
    clauses:
      - en: "In the `KubeSchedulerConfiguration`, you favor fuller nodes (`MostAllocated`), with weight three."
        ko: "`KubeSchedulerConfiguration`에서 더 찬 노드를 우선하고(`MostAllocated`) 가중치를 3배로 올려요."
      - en: "For `batch`, that beats the image."
        ko: "`batch` 파드는 이미지가 없는 노드로 가요."
        when: { moment: packed }
  - id: report-arrives
    from: { moment: fourth }
    stop: { moment: large }
    show: [nodes, pods, waiting, labels, free, terms, room, image, weights]
    shows: pod/default/report
    clauses:
      - en: "The scheduler still favors fuller nodes. Next comes `report`."
        ko: "여전히 더 찬 노드가 우선이에요. 다음은 `report` 파드예요."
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
  picture: scored-once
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
