apiVersion: orrery/v1
kind: Scenario
engine: 20
metadata:
  name: be-controller-count
  title: { en: Keep the count, ko: 개수 맞추기 }
  summary:
    en: Keep a ReplicaSet at its size while events are merged and lost.
    ko: 이벤트가 합쳐지고 사라지는 동안 레플리카셋의 파드 수를 맞춰요.
  topic: controllers
  level: 1
  minutes: 3
until: 32s
cluster:
  etcd: { members: 1 }
  # Single instances need no election, and its renewals would be most of the run.
  controllers: { flags: { leader-elect: "false" } }
  scheduler: { leaderElection: { leaderElect: false } }
  nodes: [{ name: node-a, images: ["nginx:1.27"] }]
objects:
  - apiVersion: apps/v1
    kind: ReplicaSet
    metadata: { name: <<app>> }
    spec:
      replicas: 4
      selector: { matchLabels: { app: <<app>> } }
      template:
        metadata: { labels: { app: <<app>> } }
        spec:
          containers: [{ name: app, image: "nginx:1.27" }]
timeline:
  # Two changes that cancel out arrive together.
  - { at: 9s, do: pause, target: controller-manager }
  - { at: <<scaled>>, do: scale, object: replicaset/<<app>>, replicas: 3 }
  - { at: 9.5s, do: delete, object: pod, selector: app=<<app>>, first: 1, gracePeriod: 0 }
  - { at: 10.5s, do: resume, target: controller-manager }
  - { at: 14s, do: delete, object: pod, selector: app=<<app>>, first: 1, gracePeriod: 0 }
  # A process that is down gets no events at all.
  - { at: 17s, do: crash, target: controller-manager }
  - { at: 17.5s, do: delete, object: pod, selector: app=<<app>>, first: 1, gracePeriod: 0 }
  - { at: 18s, do: scale, object: replicaset/<<app>>, replicas: <<size>> }
  - { at: 19s, do: restart, target: controller-manager }
  - { at: 23s, do: pause, target: controller-manager }
  - { at: 23.5s, do: delete, object: pod, selector: app=<<app>>, first: <<lost>>, gracePeriod: 0 }
  - { at: 24.5s, do: resume, target: controller-manager }
lab:
  chapter: controllers
  order: 1
  lessons: [reconcile-loop, replicas-heal]
  start: 8s
  settle: 4s
  variables:
    app: [web, shop, blog]
  takeover:
    role: controller
    processes: [controllers/controller-manager]
    decisions: [replicas]
  task:
    en: You are the ReplicaSet controller. Pods get deleted, the size changes, and sometimes you are busy or down. Keep as many `<<app>>` pods as the ReplicaSet asks for.
    ko: 레플리카셋 컨트롤러가 되어 보세요. 파드가 삭제되고 크기가 바뀌는데, 나는 가끔 바쁘거나 멈춰 있어요. `<<app>>` 파드를 레플리카셋이 요구하는 만큼 유지하세요.
  goals:
    - id: surplus
      text:
        en: You never create a pod too many.
        ko: 파드를 필요 이상으로 만들지 않아요.
      always:
        - { path: pods.active, atMost: <<size>> }
        - anyOf:
            - { path: objects.replicasets.default/<<app>>.status.observedGeneration, equals: 1 }
            - { path: objects.replicasets.default/<<app>>.spec.replicas, equals: <<size>> }
            - { path: pods.active, atMost: 3 }
      because:
        en: An event tells only part of what has changed. The ReplicaSet now has more pods than it asks for.
        ko: 이벤트는 바뀐 내용의 일부만 알려 줘요. 이제 레플리카셋이 요구하는 것보다 파드가 많아요.
    - id: needed
      text:
        en: You delete no pod that is needed.
        ko: 필요한 파드를 지우지 않아요.
      always: [{ path: events.reasons.SuccessfulDelete, exists: false }]
      because:
        en: An event tells only part of what has changed. The ReplicaSet had no pod to spare.
        ko: 이벤트는 바뀐 내용의 일부만 알려 줘요. 레플리카셋에는 남는 파드가 없었어요.
    - id: floor
      text:
        en: At least two pods always exist.
        ko: 파드가 항상 2개 이상 있어요.
      always: [{ path: pods.active, atLeast: 2 }]
      because:
        en: Pods were already missing when the next ones were deleted.
        ko: 이미 파드가 모자란 상태에서 파드가 또 삭제됐어요.
    - id: count
      text:
        en: In the end, no pod is missing.
        ko: 마지막에 모자란 파드가 없어요.
      expect: [{ path: pods.active, equals: <<size>> }]
      because:
        en: More pods were deleted than the newest event showed.
        ko: 가장 최근 이벤트에 보인 것보다 많은 파드가 삭제됐어요.
  hints:
    - text:
        en: The newest event may not be the only one.
        ko: 가장 최근 이벤트 말고도 이벤트가 더 있었을 수 있어요.
    - text:
        en: Cover the event with your hand. Compare `replicas` with the pods in your cache.
        ko: 이벤트를 손으로 가려 보세요. `replicas` 값을 캐시의 파드 수와 비교하세요.
  cause:
    en: A controller compares the desired state with the actual one. An event only says when to look, so merged and lost events do no harm. This is called level-triggered.
    ko: 컨트롤러는 의도한 상태와 실제 상태를 비교해요. 이벤트는 살펴볼 때가 됐다는 신호일 뿐이라서 합쳐지거나 사라져도 괜찮아요. 이것을 레벨 트리거(level-triggered) 방식이라고 해요.
  wrong:
    - { name: replacing the deleted pod, fails: surplus, steps: [create-1] }
    - { name: following the smaller size, fails: needed, steps: [delete-1] }
    - { name: never acting, fails: floor, steps: [nothing, nothing] }
  variants:
    - name: deleted-last
      variables: { scaled: [9.2s], size: [5], lost: [2] }
      solution: [nothing, create-1, create-3, create-2]
      alternatives:
        - { name: one pod at a time, steps: [nothing, create-1, create-3, create-1, create-1] }
    - name: scaled-last
      variables: { scaled: [10s], size: [4], lost: [2] }
      solution: [nothing, create-1, create-2, create-2]
