apiVersion: orrery/v1
kind: Scenario
engine: 23
metadata:
  name: anti-affinity
  title: { en: Pod anti-affinity, ko: 파드 안티어피니티 }
  summary:
    en: Required pod anti-affinity keeps replicas on different nodes. A replica without a node of its own stays Pending.
    ko: 필수 파드 안티어피니티는 레플리카를 서로 다른 노드에 배치해요. 노드가 부족하면 남은 레플리카는 Pending 상태가 돼요.
  question:
    en: How do you keep replicas on separate nodes?
    ko: 레플리카를 서로 다른 노드에 두려면?
  topic: scheduler
  level: 1
  minutes: 3
seed: 42
until: 50s
panels: [scheduler]
cluster:
  etcd: { members: 1 }
  nodes: [{ name: node-1 }, { name: node-2 }, { name: node-3, later: true }]
timeline:
  # Pause the scheduler, or it would bind the first replica before the second exists.
  - { at: 8s, do: pause, target: scheduler }
  - at: 8s
    name: deploy
    do: apply
    objects:
      - apiVersion: apps/v1
        kind: Deployment
        metadata: { name: web }
        spec:
          replicas: 2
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
                - { name: app, image: "nginx:1.27", resources: { requests: { cpu: 1 } } }
  - { at: 8200ms, do: resume, target: scheduler }
  - { at: 12s, name: more, do: scale, object: deployment/web, replicas: 3 }
  - { at: 16s, name: join, do: restart, target: node-3 }
moments:
  two: { when: { path: pods.total, equals: 2, after: deploy } }
  apart: { when: { path: pods.scheduled, equals: 2, after: deploy } }
  three: { when: { path: pods.total, equals: 3, after: more } }
  told: { when: { path: events.reasons.FailedScheduling.count, atLeast: 1, after: more } }
  joined: { when: { path: objects.nodes.node-3.kind, equals: Node } }
  found: { when: { event: { type: scheduled }, after: join } }
  placed: { when: { event: { type: bound }, after: join } }
poster: { moment: told }
expect:
  - { path: pods.nodes.node-1.ready, equals: 1 }
  - { path: pods.nodes.node-2.ready, equals: 1 }
  - { path: pods.nodes.node-3.ready, equals: 1 }
  - at: { moment: told }
    path: events.reasons.FailedScheduling.message
    contains: "0/2 nodes are available: 2 node(s) didn't match pod anti-affinity rules."
  - { path: kubectl.failed, equals: 0 }
figure: placement
lesson:
  - id: rule
    from: { moment: deploy }
    through: [{ moment: two }]
    stop: { moment: apart }
    show: [nodes, pods, waiting]
    lasts: 2400ms
    clauses:
      - en: "If both replicas of `web` shared a node, that node would be a single point of failure."
        ko: "`web` 레플리카 2개가 한 노드에 몰리면 그 노드가 단일 장애점(single point of failure)이 돼요."
        when: { moment: two }
      - en: Pod anti-affinity, a rule to stay away from certain pods, keeps them apart.
        ko: 그래서 특정 파드를 피하는 규칙인 파드 안티어피니티(pod anti-affinity)로 떼어 놓아요.
        when: { moment: apart }
    real:
      - command: kubectl get pods -o wide
        columns: [NAME, NODE]
  - id: keep-apart
    notes:
      en: "If students are stuck, ask: how much of the cluster does one placed pod close to the others?"
      ko: 학생들이 막히면 이렇게 물어보세요. 파드 하나가 자리를 잡으면 다른 파드는 어디까지 못 들어갈까요?
    experiment:
      question:
        en: "This cluster has two zones (data centers). Run at least three of the four `web` pods, each on its own node. One may wait."
        ko: "영역(zone), 즉 데이터 센터가 2곳인 클러스터예요. `web` 파드 4개 중 3개 이상을 서로 다른 노드에서 실행해 보세요. 1개는 기다려도 돼요."
      goals:
        - text: { en: at least three run, ko: 3개 이상 실행 }
          if: { path: pods.labels.app=web.running, atLeast: 3 }
        - text: { en: "`web` pods all apart", ko: "`web`은 노드당 최대 1개" }
          if:
            all:
              - &first { fact: first, below: 2 }
              - &second { fact: second, below: 2 }
              - &third { fact: third, below: 2 }
      controls:
        - name: app
          label: { en: Avoid pods (labelSelector), ko: 피할 파드 (labelSelector) }
          on: pod/web
          values:
            - { name: db, label: app=db, value: db }
            - { name: web, label: app=web, value: web }
          start: db
        - name: key
          label: { en: Avoid area (topologyKey), ko: 피할 범위 (topologyKey) }
          on: pod/web
          values:
            - { name: node, label: { en: node, ko: 노드 }, value: kubernetes.io/hostname }
            - {
                name: zone,
                label: { en: whole zone, ko: 영역 전체 },
                value: topology.kubernetes.io/zone,
              }
          start: zone
        - name: strength
          label: { en: The rule is, ko: 규칙 }
          on: pod/web
          values:
            - name: preferred
              label: { en: preferred, ko: 선호 }
              value:
                preferredDuringSchedulingIgnoredDuringExecution:
                  - weight: 100
                    podAffinityTerm:
                      labelSelector: { matchLabels: { app: "${app}" } }
                      topologyKey: "${key}"
            - name: required
              label: { en: required, ko: 필수 }
              value:
                requiredDuringSchedulingIgnoredDuringExecution:
                  - labelSelector: { matchLabels: { app: "${app}" } }
                    topologyKey: "${key}"
          start: preferred
      showMe:
        tempting: { app: web, key: zone, strength: required }
        right: { app: web, key: node, strength: required }
      yaml:
        - title: web, podAntiAffinity
          path: timeline.create.objects.0.spec.template.spec.affinity.podAntiAffinity
      cluster:
        nodes:
          - { name: node-1, zone: a, images: ["nginx:1.27"] }
          - { name: node-2, zone: a, images: ["nginx:1.27"] }
          - { name: node-3, zone: b, images: ["nginx:1.27"] }
      objects:
        - apiVersion: v1
          kind: Pod
          metadata: { name: db, labels: { app: db } }
          spec:
            nodeName: node-3
            containers: &one-cpu
              - { name: app, image: "nginx:1.27", resources: { requests: { cpu: 1 } } }
      timeline:
        # The first picture has the pods, but no decision.
        - { at: 5900ms, do: pause, target: scheduler }
        - at: 6s
          name: create
          do: apply
          objects:
            - apiVersion: apps/v1
              kind: ReplicaSet
              metadata: { name: web }
              spec:
                replicas: 4
                selector: { matchLabels: { app: web } }
                template:
                  metadata: { labels: { app: web } }
                  spec:
                    affinity: { podAntiAffinity: "${strength}" }
                    containers: *one-cpu
        - { at: 6300ms, name: decide, do: resume, target: scheduler }
      moments:
        one: { when: { path: pods.labels.app=web.scheduled, atLeast: 1, after: decide } }
        two: { when: { path: pods.labels.app=web.scheduled, atLeast: 2, after: decide } }
        three: { when: { path: pods.labels.app=web.scheduled, atLeast: 3, after: decide } }
        started: { when: { path: pods.labels.app=web.running, atLeast: 1, after: decide } }
      from: 6290ms
      through:
        [{ moment: one }, { moment: two }, { moment: three }, { moment: decide, plus: 200ms }]
      until: 9s
      lasts: 3s
      wait: 400ms
      show: [nodes, pods, waiting, zones, controls, areas]
      facts:
        first: { count: { type: scheduled, where: { node: node-1 } }, between: [create, started] }
        second: { count: { type: scheduled, where: { node: node-2 } }, between: [create, started] }
        third: { count: { type: scheduled, where: { node: node-3 } }, between: [create, started] }
      outcomes:
        - if: { all: [*first, *second, *third, { path: pods.labels.app=web.running, equals: 3 }] }
          text:
            en: "Each `web` pod closes its own node to the others. Three run apart, and the fourth waits."
            ko: "`web` 파드가 들어간 노드만 막혀요. 3개는 따로 실행되고, 남은 1개는 기다려요."
          short: { en: one on each node, ko: 노드마다 1개씩 실행 }
        - if:
            {
              all:
                [
                  *first,
                  *second,
                  { path: pods.labels.app=web.running, equals: 2 },
                  { fact: third, equals: 1 },
                ],
            }
          text:
            en: "One `web` pod closes its whole zone, even the empty node. Two zones hold only two replicas."
            ko: "`web` 파드 하나가 빈 노드까지 영역 전체를 막아요. 영역이 2곳이라 2개만 실행돼요."
          short: { en: only one in each zone, ko: 영역마다 1개만 실행 }
        - if:
            all:
              - &all-run { path: pods.labels.app=web.running, equals: 4 }
              - { fact: third, equals: 0 }
          text:
            en: "The replicas stay away from `db`, but not from each other. They share the other nodes."
            ko: "레플리카가 `db` 파드만 피하고 서로는 피하지 않아요. 그래서 나머지 노드에 몰려요."
          short: { en: they only avoid db, ko: db만 피하고 서로 몰림 }
        - if:
            all:
              - *all-run
              - path: objects.replicasets.default/web.spec.template.spec.affinity.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution
                exists: true
          text:
            en: "A preferred rule closes no node. All four replicas run, so two of them share a node."
            ko: 선호 규칙은 노드를 막지 않아요. 4개가 모두 배치되니 2개는 한 노드를 같이 써요.
          short: { en: two share a node, ko: 2개가 한 노드에 }
      rule:
        en: "`labelSelector` says which pods to avoid, and `topologyKey` how widely. Only a required rule closes that area."
        ko: "피할 파드는 `labelSelector`로, 피할 범위는 `topologyKey`로 정해요. 그 범위를 완전히 막는 건 필수 규칙뿐이에요."
  - id: third-replica
    from: { moment: more }
    stop: { moment: three }
    show: [nodes, pods, waiting, rules]
    clauses:
      - en: "Back in the first cluster, `web` grows to three replicas. Its rule is required."
        ko: "처음 클러스터로 돌아와서 `web` 레플리카를 3개로 늘려요. 규칙은 필수(required)예요."
        when: { moment: three }
    notes:
      en: "If students are stuck, ask: which node does not run a web pod yet?"
      ko: 학생들이 막히면 이렇게 물어보세요. 아직 web 파드가 없는 노드가 있을까요?
    ask:
      kind: choice
      at: waiting
      question: { en: "What happens to the third pod?", ko: "세 번째 파드는 어떻게 될까요?" }
      options:
        - text: { en: It shares a node that has free CPU, ko: CPU가 남는 노드를 함께 써요 }
          if: { at: { moment: join }, path: pods.scheduled, equals: 3 }
          because:
            en: A preferred rule would allow that. The scheduler never breaks a required rule.
            ko: 선호(preferred) 규칙이라면 가능해요. 스케줄러는 필수 규칙을 어기지 않아요.
        - text: { en: It stays Pending, ko: Pending 상태로 남아요 }
          if: { path: events.reasons.FailedScheduling.message, contains: No preemption victims }
        - text: { en: It replaces another replica, ko: 다른 레플리카를 밀어내요 }
          because:
            en: A pod can only displace pods of lower priority, and all replicas have the same priority.
            ko: 우선순위가 더 낮은 파드만 밀어낼 수 있는데, 레플리카끼리는 우선순위가 같아요.
  - id: third-pending
    stop: { moment: told }
    answers: true
    show: [nodes, pods, waiting, rules, verdicts, areas, message]
    lasts: 2s
    clauses:
      - en: "The third pod stays `Pending`. Required anti-affinity is a filter, and both nodes already run a `web` pod."
        ko: "세 번째 파드는 `Pending` 상태로 남아요. 필수 안티어피니티는 필터인데, 두 노드 모두에 이미 `web` 파드가 있어요."
        when: { moment: told }
    real:
      - object: deployment/web
        fields: [spec.template.metadata.labels, spec.template.spec.affinity]
        mark: [podAntiAffinity, "app: web", topologyKey]
      - action: more
      - command: kubectl get pods -o wide
        at: { moment: told, plus: 3s }
        columns: [NAME, STATUS, NODE]
        mark: [Pending]
  - id: node-joins
    from: { moment: join }
    through: [{ moment: found }]
    stop: { moment: placed }
    show: [nodes, pods, waiting, rules, verdicts, statechart]
    lasts: 3800ms
    clauses:
      - en: A third node joins the cluster.
        ko: 클러스터에 세 번째 노드가 추가돼요.
        when: { moment: joined }
      - en: "node-3 runs no `web` pod, so the scheduler binds the third replica to it."
        ko: "node-3에는 `web` 파드가 없으므로 스케줄러가 세 번째 레플리카를 바인딩해요."
        when: { moment: placed }
summary:
  takeaway:
    en: Required podAntiAffinity filters out every node that runs a matching pod, by default of the same namespace. With the hostname as topologyKey, each replica needs its own node.
    ko: 필수 podAntiAffinity는 조건에 맞는 파드(기본값은 같은 네임스페이스)가 있는 노드를 제외해요. topologyKey가 호스트네임이면 레플리카 수만큼 노드가 필요해요.
  terms:
    - { en: pod anti-affinity, ko: 파드 안티어피니티 }
    - { en: labelSelector, ko: labelSelector }
    - { en: topologyKey, ko: topologyKey }
    - { en: single point of failure, ko: 단일 장애점 }
  references:
    - title:
        en: "Kubernetes documentation: Assigning Pods to Nodes"
        ko: "쿠버네티스 문서: 노드에 파드 할당하기"
      url: https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/
  misconception:
    claim: { en: Anti-affinity only affects scoring., ko: 안티어피니티는 스코어링에만 쓰인다. }
    correction:
      en: Only a preferred rule affects scoring. A required rule is a filter and can leave a pod Pending.
      ko: 스코어링에 쓰이는 것은 선호 규칙뿐이에요. 필수 규칙은 필터라서 파드가 Pending 상태로 남을 수 있어요.
  task:
    text:
      en: "`web` has one pod on each of two nodes, and its update to `nginx:1.28` is stuck. Edit the Deployment so that it finishes, and keep the anti-affinity. Later updates must finish too."
      ko: "`web` 파드가 노드 2개에 하나씩 있고 `nginx:1.28` 업데이트가 멈췄어요. 안티-어피니티를 유지하면서 업데이트가 끝나도록 디플로이먼트를 고치세요. 다음 업데이트도 끝까지 진행돼야 해요."
    start: 18s
    settle: 20s
    keepUntil: 9s
    timeline: [{ at: 15s, do: kubectl, command: "kubectl set image deployment/web app=nginx:1.28" }]
    goals:
      - id: updated
        text:
          en: Two ready pods run `nginx:1.28`, under the same rule.
          ko: 같은 규칙 아래에서 Ready 파드 2개가 `nginx:1.28` 이미지를 실행해요.
        expect:
          - { path: "pods.images.nginx:1.28.ready", equals: 2 }
          - { path: objects.deployments.default/web.status.readyReplicas, equals: 2 }
          - { path: objects.deployments.default/web.status.updatedReplicas, equals: 2 }
          - { path: objects.deployments.default/web.status.replicas, equals: 2 }
          - path: objects.deployments.default/web.spec.template.spec.affinity
            unchanged: true
            except: [podAntiAffinity.*.*.matchLabelKeys]
          - { path: objects.nodes.*.metadata.labels, unchanged: true }
          - { path: objects.deployments.default/web.spec.template.spec.nodeName, exists: false }
        notes:
          - after: maxSurge|restart
            text:
              en: An old pod blocks each node, so no extra pod fits. The strategy must let an old pod go first.
              ko: 이전 파드가 노드마다 있어서 추가 파드가 들어갈 곳이 없어요. 이전 파드를 먼저 내리는 전략이 필요해요.
          - when:
              - { path: objects.deployments.default/web.spec.template.spec.nodeName, exists: true }
            text:
              en: A pod that has `nodeName` skips the scheduler, and with it the anti-affinity.
              ko: "`nodeName`이 있는 파드는 스케줄러를 거치지 않아서 안티어피니티도 적용되지 않아요."
      - id: edited
        text:
          en: The next update finishes by itself.
          ko: 다음 업데이트도 저절로 끝나요.
        trial: ["kubectl set image deployment web -n default '*=nginx:1.29'", { wait: 25s }]
        expect:
          - { path: objects.deployments.default/web.status.readyReplicas, equals: 2 }
          - { path: objects.deployments.default/web.status.updatedReplicas, equals: 2 }
          - { path: objects.deployments.default/web.status.replicas, equals: 2 }
          - { path: "pods.images.nginx:1.29.ready", equals: 2 }
        notes:
          - after: delete po|rs|replicaset
            text:
              en: Removing old pods by hand helps once at most. The next update would be stuck again.
              ko: 이전 파드를 직접 지우면 이번만 넘어갈 뿐이에요. 다음 업데이트는 또 멈춰요.
    cause:
      en: "With `maxUnavailable: 1`, the Deployment frees a node before it needs one."
      ko: "`maxUnavailable: 1` 설정이면 디플로이먼트가 노드를 먼저 비워요."
    solution:
      - kubectl patch deployment web -p '{"spec":{"strategy":{"rollingUpdate":{"maxUnavailable":1}}}}'
    wrong:
      - name: more extra pods
        fails: updated
        steps:
          - kubectl patch deployment web -p '{"spec":{"strategy":{"rollingUpdate":{"maxSurge":2}}}}'
      - name: restarting
        fails: updated
        steps: [kubectl rollout restart deployment web]
      - name: deleting the old ReplicaSet
        fails: edited
        steps: [kubectl delete replicaset -l app=web]
      - name: a rule that matches no pod
        fails: updated
        steps:
          - kubectl patch deployment web -p '{"spec":{"template":{"spec":{"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"topologyKey":"kubernetes.io/hostname","labelSelector":{"matchLabels":{"app":"none"}}}]}}}}}}'
          - kubectl patch deployment web -p '{"spec":{"strategy":{"rollingUpdate":{"maxUnavailable":1}}}}'
      - name: a useless edit, then deleting
        fails: edited
        steps:
          - kubectl patch deployment web -p '{"spec":{"strategy":{"rollingUpdate":{"maxSurge":2}}}}'
          - kubectl delete rs -l app=web
      - name: bypassing the scheduler
        fails: updated
        steps:
          - kubectl patch deployment web -p '{"spec":{"template":{"spec":{"nodeName":"node-1"}}}}'
    alternatives:
      - name: the Recreate strategy
        steps:
          - kubectl patch deployment web -p '{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}}'
