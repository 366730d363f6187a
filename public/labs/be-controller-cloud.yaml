apiVersion: orrery/v1
kind: Scenario
engine: 20
metadata:
  name: be-controller-cloud
  title: { en: "Silent, or gone?", ko: 끊긴 걸까 사라진 걸까 }
  summary:
    en: Decide which Nodes to delete when their heartbeats stop.
    ko: 하트비트가 끊긴 노드 가운데 어느 것을 삭제할지 정해요.
  topic: controllers
  level: 2
  minutes: 3
until: 105s
cluster:
  etcd: { members: 1 }
  # Single instances need no election, and its renewals would be most of the run.
  controllers: { flags: { leader-elect: "false", node-monitor-grace-period: 20s } }
  scheduler: { leaderElection: { leaderElect: false } }
  cloud: { flags: { leader-elect: "false", configure-cloud-routes: "false" } }
  nodes: 4
lab:
  chapter: nodes
  order: 4
  lessons: [cloud, node-dies]
  start: 9s
  settle: 32s
  takeover:
    role: controller
    processes: [cloud/cloud-controller-manager]
    decisions: [node]
  task:
    en: You are the cloud-controller-manager. Three nodes stop sending heartbeats, one after another. Delete the Node of a machine that is gone, and no other.
    ko: cloud-controller-manager가 되어 보세요. 노드 3개의 하트비트가 차례로 끊겨요. 머신이 사라진 노드만 삭제하세요.
  goals:
    - id: kept
      text:
        en: Every machine that exists keeps its Node.
        ko: 머신이 남아 있는 노드는 유지돼요.
      always:
        - { path: objects.nodes.<<first>>, exists: true }
        - { path: objects.nodes.<<unknown>>, exists: true }
      because:
        en: Neither silence nor an error proves that a machine is gone. This one exists, and its kubelet will register again only when it restarts.
        ko: 하트비트가 없거나 오류가 났다고 머신이 사라진 것은 아니에요. 이 머신은 남아 있고, kubelet은 재시작해야만 다시 등록해요.
    - id: deleted
      text:
        en: No Node outlives its machine.
        ko: 머신이 사라진 노드는 남지 않아요.
      expect: [{ path: objects.nodes.<<gone>>, exists: false }]
      because:
        en: One machine was deleted in the cloud. Its Node will stay `NotReady` forever.
        ko: 머신 하나는 클라우드에서 삭제됐어요. 그 노드는 영원히 `NotReady` 상태로 남아요.
  hints:
    - text:
        en: The Node looks the same whether its machine is cut off, stopped or deleted.
        ko: 머신이 단절됐든 중지됐든 삭제됐든 노드는 똑같아 보여요.
    - text:
        en: Only the provider knows. An error is not the same as `false`.
        ko: 공급자만 알 수 있어요. 오류는 `false` 응답과 달라요.
  cause:
    en: A Node is deleted only if the cloud provider says that its machine does not exist. Kubernetes itself cannot tell a silent machine from a deleted one.
    ko: 클라우드 공급자가 머신이 없다고 응답할 때만 노드를 삭제해요. 쿠버네티스 혼자서는 응답이 없는 머신과 삭제된 머신을 구별하지 못해요.
  wrong:
    - { name: deleting a silent Node, fails: kept, steps: [delete] }
    - { name: keeping every Node, fails: deleted, steps: [keep, keep, keep] }
  # The faults are 25 s apart, so that the Nodes turn NotReady in this order with every seed.
  variants:
    - name: cut-off-first
      variables: { first: [node-b], gone: [node-d], unknown: [node-a] }
      timeline:
        - { at: 10s, do: isolate, target: <<first>> }
        - { at: 35s, do: machine, target: <<gone>>, to: delete }
        - { at: 60s, do: isolate, target: <<unknown>> }
        - { at: 67s, do: cloud, outage: true }
      solution: [ask, keep, ask, delete, ask, keep]
      wrong:
        - {
            name: taking an error for a no,
            fails: kept,
            steps: [ask, keep, ask, delete, ask, delete],
          }
    - name: stopped-first
      variables: { first: [node-c], unknown: [node-d], gone: [node-b] }
      timeline:
        - { at: 10s, do: machine, target: <<first>>, to: stop }
        - { at: 35s, do: isolate, target: <<unknown>> }
        - { at: 42s, do: cloud, outage: true }
        - { at: 60s, do: machine, target: <<gone>>, to: delete }
        - { at: 67s, do: cloud, outage: false }
      solution: [ask, keep, ask, keep, ask, delete]
