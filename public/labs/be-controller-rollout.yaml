apiVersion: orrery/v1
kind: Scenario
engine: 20
metadata:
  name: be-controller-rollout
  title: { en: Replace a running version, ko: 실행 중인 버전 바꾸기 }
  summary:
    en: Roll out two releases, one of which is broken, without losing capacity.
    ko: 처리 용량을 지키면서 릴리스 2개를 롤아웃해요. 그중 하나는 고장 나 있어요.
  topic: controllers
  level: 2
  minutes: 4
until: 42s
cluster:
  etcd: { members: 1 }
  # Single instances need no election, and its renewals would be most of the run.
  controllers:
    flags: { leader-elect: "false" }
    # Each step takes effect before the next decision.
    syncTime: { deployment-controller: 300ms }
  scheduler: { leaderElection: { leaderElect: false } }
  nodes: [{ name: node-a, images: ["<<app>>:1", "<<app>>:2", "<<app>>:3"] }]
  images:
    <<app>>:1: { ready: 1s }
    <<app>>:2: { ready: 3s }
    <<app>>:3: { ready: never }
objects:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: { name: <<app>> }
    spec:
      replicas: 2
      strategy: { rollingUpdate: { maxSurge: <<surge>>, maxUnavailable: <<unavailable>> } }
      selector: { matchLabels: { app: <<app>> } }
      template:
        metadata: { labels: { app: <<app>> } }
        spec:
          containers:
            - name: app
              image: <<app>>:1
              readinessProbe: { httpGet: { path: /, port: 80 }, periodSeconds: 1 }
timeline:
  - { at: 13s, do: setImage, object: deployment/<<app>>, image: "<<app>>:2" }
  - { at: 30s, do: setImage, object: deployment/<<app>>, image: "<<app>>:3" }
lab:
  chapter: controllers
  order: 3
  lessons: [rollout, break-rollout]
  start: 12s
  settle: 6s
  variables:
    app: [shop, blog, wiki]
    surge: [1]
    unavailable: [0]
  takeover:
    role: controller
    processes: [controllers/controller-manager]
    decisions: [rollout]
    dials:
      - { variable: surge, label: { en: maxSurge, ko: maxSurge }, values: [1, 2] }
      - {
          variable: unavailable,
          label: { en: maxUnavailable, ko: maxUnavailable },
          values: [0, 1, 2],
        }
  task:
    en: You are the Deployment controller. Two releases of `<<app>>` arrive, and either may be broken. The first pod of each is started for you. Two pods must serve at all times, and you can afford three.
    ko: 디플로이먼트 컨트롤러가 되어 보세요. `<<app>>` 릴리스가 2개 도착하는데 고장 난 것이 있을 수 있어요. 릴리스마다 첫 파드는 자동으로 시작돼요. 파드 2개는 항상 요청을 처리해야 하고, 비용은 3개까지만 낼 수 있어요.
  goals:
    - id: serving
      text:
        en: Two pods always serve.
        ko: 파드 2개가 항상 요청을 처리해요.
      always: [{ path: pods.ready, atLeast: 2 }]
      because:
        en: An old pod was removed before a new one was ready. A pod that is not ready gets no requests, and may never get any.
        ko: 새 파드가 준비되기 전에 이전 파드를 줄였어요. 준비되지 않은 파드는 요청을 받지 않고, 끝내 준비되지 않을 수도 있어요.
    - id: cost
      text:
        en: There are never more than three pods.
        ko: 파드가 3개를 넘지 않아요.
      always: [{ path: pods.active, atMost: 3 }]
      because:
        en: There were three pods already. A pod costs as much when it is not ready.
        ko: 파드가 이미 3개였어요. 준비되지 않은 파드도 비용은 같아요.
    - id: progress
      text:
        en: A working release is fully rolled out before the next one arrives.
        ko: 정상인 릴리스는 다음 릴리스가 오기 전에 롤아웃이 끝나요.
      always:
        - anyOf:
            - { path: objects.deployments.default/<<app>>.metadata.generation, atMost: 2 }
            - { path: "pods.images.<<app>>:1.active", exists: false }
            - { path: "pods.images.<<app>>:1.active", equals: 0 }
      because:
        en: You waited when a step was safe. Nothing changed after that, so nothing woke you again.
        ko: 안전하게 진행할 수 있을 때 기다렸어요. 그 뒤로 바뀐 것이 없어서 다시 깨어나지 못했어요.
    - id: working
      text:
        en: In the end, the newest working release serves.
        ko: 마지막에는 정상인 릴리스 중 최신 것이 요청을 처리해요.
      expect: [{ path: "pods.images.<<app>>:2.ready", equals: 2 }]
      because:
        en: "`<<app>>:2` works, and `<<app>>:3` never becomes ready."
        ko: "`<<app>>:2` 버전은 정상이고, `<<app>>:3` 버전은 끝내 준비되지 않아요."
  hints:
    - text:
        en: Count twice, first all pods, and then only the ready ones.
        ko: 두 가지를 세어 보세요. 전체 파드 수와 준비된 파드 수예요.
    - text:
        en: Add a pod if there are only two. Remove one if three are ready. Otherwise wait.
        ko: 파드가 2개뿐이면 늘리고, 3개가 준비됐으면 줄이세요. 그 밖에는 기다리세요.
  cause:
    en: A rolling update adds pods up to `maxSurge`, and removes an old pod only if enough ready ones remain for `maxUnavailable`. So a broken release stops by itself.
    ko: 롤링 업데이트는 `maxSurge` 한도까지 파드를 늘리고, 준비된 파드가 `maxUnavailable` 기준만큼 남을 때만 이전 파드를 줄여요. 그래서 고장 난 릴리스는 저절로 멈춰요.
  solution: [wait, shrink-old, grow-new, wait, shrink-old, wait]
  wrong:
    - { name: removing an old pod first, fails: serving, steps: [shrink-old] }
    - { name: adding all new pods first, fails: cost, steps: [grow-new] }
    - { name: always waiting, fails: progress, steps: [wait, wait] }
    - name: trusting the broken release
      fails: serving
      steps: [wait, shrink-old, grow-new, wait, shrink-old, shrink-old]
