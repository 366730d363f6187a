apiVersion: orrery/v1
kind: Scenario
metadata:
  name: cloud
  title: { en: cloud-controller-manager and nodes, ko: cloud-controller-manager와 노드 }
  summary:
    en: cloud-controller-manager initializes each new node, and deletes a node that is not ready if its machine no longer exists.
    ko: cloud-controller-manager는 새 노드를 초기화하고, 준비되지 않은 노드의 머신이 사라졌으면 그 노드를 삭제해요.
  question:
    en: Who keeps a Node in step with its machine?
    ko: 노드와 머신은 누가 맞춰 줄까요?
  topic: controllers
  level: 2
  minutes: 5
seed: 42
until: 110s
rate: 4
cluster:
  etcd: { members: 1 }
  nodes:
    - { name: node-1, zone: a, later: true }
    - { name: node-2, zone: b, later: true, images: ["redis:7"] }
  # Single instances need no election, and its renewals would be most of the run.
  cloud: { flags: { leader-elect: "false", configure-cloud-routes: "false" } }
  controllers: { flags: { leader-elect: "false" } }
  scheduler: { leaderElection: { leaderElect: false } }
timeline:
  - &start-1 { at: 3s, do: machine, target: node-1, to: start }
  # The experiment, with its winning setting.
  - &crash { at: 9s, do: crash, target: cloud-controller-manager }
  - &start-2 { at: 9100ms, do: machine, target: node-2, to: start }
  - at: 14100ms
    do: apply
    objects:
      - &db
        apiVersion: v1
        kind: Pod
        metadata: { name: db }
        spec:
          nodeSelector: { topology.kubernetes.io/zone: b }
          containers: [{ name: app, image: "redis:7" }]
  - { at: 16s, do: restart, target: cloud-controller-manager }
  - { at: 25s, name: stop, do: machine, target: node-1, to: stop }
  - { at: 92s, name: delete, do: machine, target: node-1, to: delete }
moments:
  joined: { when: { path: objects.nodes.node-1.metadata.name, equals: node-1 } }
  filled: { when: { path: objects.nodes.node-1.spec.providerID, exists: true } }
  silent:
    when: { path: &ready objects.nodes.node-1.status.conditions.Ready.status, equals: Unknown }
  noticed: { when: { event: { type: nodeSilent } } }
  found:
    when:
      event: &exists { type: CloudReply, where: { call: InstanceExists, about: node-1 } }
      after: silent
  missing: { when: { event: *exists, after: delete } }
  removed: { when: { path: objects.nodes.node-1, exists: false, after: delete } }
poster: 24s
expect:
  - { at: 35s, path: *ready, equals: "True" }
  - { at: 91s, path: *ready, equals: Unknown }
  - { path: events.reasons.DeletingNode.count, equals: 1 }
  - { path: pods.nodes.node-2.running, equals: 1 }
figure: cloud
lesson:
  - id: node-uninitialized
    from: { moment: joined, plus: -10ms }
    stop: { moment: joined }
    component: cloud-controller-manager
    show: [machines, nodeObjects]
    shows: node/node-1
    clauses:
      - en: "You rent a machine from a cloud provider."
        ko: "클라우드 공급자(cloud provider)에게 머신을 빌려요."
      - en: "The machine’s kubelet creates a Node object, the cluster’s record of it. The record has blanks, and a taint that keeps pods away."
        ko: "머신의 kubelet이 클러스터에 노드 오브젝트(Node object)를 만들어요. 아직 빈칸이 있고, 파드를 막는 테인트가 붙어 있어요."
        when: { moment: joined }
    real:
      - { object: node/node-1, fields: [spec.taints], mark: [uninitialized] }
    notes:
      en: "A kubelet sets the taint if it runs with `--cloud-provider=external`. Adding the flag later does not help, because a kubelet sets the taint only when it creates the Node. Delete the Node, and restart the kubelet. To show this in the playground, empty `/etc/default/kubelet` on node-d before it joins."
      ko: "이 테인트는 `--cloud-provider=external`로 실행한 kubelet이 붙여요. kubelet은 노드를 만들 때만 테인트를 붙이므로 플래그를 나중에 추가해도 소용없어요. 노드를 삭제하고 kubelet을 재시작해야 해요. 플레이그라운드에서 node-d를 조인하기 전에 `/etc/default/kubelet` 파일을 비우면 이 상황을 보여 줄 수 있어요."
  - id: cloud-controller-manager
    stop: { moment: filled, plus: 2s }
    through: [{ moment: filled }]
    shows: node/node-1
    lasts: 3s
    clauses:
      - en: "cloud-controller-manager (“the manager”) sees the taint."
        ko: "이 테인트를 보고 cloud-controller-manager가 나서요."
      - en: "Its cloud node controller copies the machine’s zone and ID (`providerID`) from the provider, and removes the taint."
        ko: "매니저의 클라우드 노드 컨트롤러(cloud node controller)가 영역과 머신 ID(`providerID`)를 옮겨 적고 테인트를 떼요."
        when: { moment: filled }
    real:
      - { object: node/node-1, fields: [spec.providerID, status.addresses], mark: [providerID] }
  - id: finish-the-node
    notes:
      en: "If students are stuck, ask: how does the manager tell a new Node from a finished one?"
      ko: 학생들이 막히면 이렇게 물어보세요. 매니저는 새 노드와 초기화가 끝난 노드를 무엇으로 구별할까요?
    experiment:
      question:
        en: "`node-2` joins, but its taint stays, and the pod `db` waits for zone b. Get the Node’s blanks filled in, so that the pod runs."
        ko: "`node-2` 노드는 합류했는데 테인트가 그대로예요. 노드의 빈칸을 채워서, 영역 b를 기다리는 `db` 파드를 띄워 보세요."
      goals:
        - text: { en: "`db` runs in zone b", ko: "영역 b에서 `db` 실행" }
          if: &db-runs { path: pods.nodes.node-2.running, equals: 1 }
        - text: { en: The Node has the ID, ko: 머신 ID 채우기 }
          if: &has-id { path: &id objects.nodes.node-2.spec.providerID, exists: true }
      controls:
        - name: node
          label: { en: Edit the Node, ko: 노드 수정 }
          on: kubelet/node-2
          values:
            - { name: leave, label: { en: "no", ko: 안 함 }, value: {} }
            - name: untaint
              label: { en: untaint, ko: 테인트 떼기 }
              value:
                untaint: &untaint
                  at: 15s
                  name: untaint
                  do: kubectl
                  command: &untaint-command kubectl taint node node-2 node.cloudprovider.kubernetes.io/uninitialized-
                commands: *untaint-command
            - name: label
              label: { en: untaint + zone, ko: 떼고 영역 적기 }
              value:
                untaint: *untaint
                label:
                  at: 15200ms
                  name: label
                  do: kubectl
                  command: kubectl label node node-2 topology.kubernetes.io/zone=b
                commands: |-
                  kubectl taint node node-2 node.cloudprovider.kubernetes.io/uninitialized-
                  kubectl label node node-2 topology.kubernetes.io/zone=b
          start: leave
        - name: restart
          label: { en: Then restart, ko: 그다음 재시작 }
          on: kubelet/node-2
          values:
            - { name: nothing, label: { en: nothing, ko: 안 함 }, value: {} }
            - name: machine
              label: { en: machine, ko: 머신 }
              value:
                stop: { at: 15500ms, do: machine, target: node-2, to: stop }
                start: { at: 16s, name: restart, do: machine, target: node-2, to: start }
                command: ssh node-2 sudo reboot
            - name: manager
              label: { en: manager, ko: 매니저 }
              value:
                start: { at: 16s, name: restart, do: restart, target: cloud-controller-manager }
                command: kubectl rollout restart daemonset cloud-controller-manager -n kube-system
          start: nothing
      showMe:
        tempting: { node: label, restart: nothing }
        right: { node: leave, restart: manager }
      newCase:
        name: provider
        usual: null
        changed: { at: 13s, do: cloud, outage: true }
        question:
          en: The provider’s API is down too. What does the restarted manager do with the Node?
          ko: 공급자의 API에도 장애가 났어요. 재시작한 매니저는 이 노드를 어떻게 할까요?
      yaml:
        - { title: { en: Edit the Node, ko: 노드 수정 }, path: controls.node.commands }
        - { title: { en: Restart, ko: 재시작 }, path: controls.restart.command }
      timeline:
        - *start-1
        - *crash
        - *start-2
        - "${provider}"
        # The first picture has the pod, but no decision.
        - { at: 14s, do: pause, target: scheduler }
        - { at: 14100ms, name: create, do: apply, objects: [*db] }
        - "${node.untaint}"
        - "${node.label}"
        - "${restart.stop}"
        - "${restart.start}"
        - { at: 19s, do: resume, target: scheduler }
      moments:
        asked:
          { when: { event: { type: CloudCall, where: { call: InstanceMetadata } }, after: create } }
        kubelet-stopped:
          when: { object: { entity: kubelet/node-2, path: status, equals: stopped }, after: create }
        manager-up:
          when:
            object: { entity: cloud/cloud-controller-manager, path: status, equals: running }
            after: create
      from: 14900ms
      through: [15400ms, 15900ms, { moment: asked }, 18900ms]
      until: 23s
      wait: 600ms
      show: [machines, nodeObjects, controls]
      outcomes:
        - if: { all: [*db-runs, *has-id] }
          text:
            en: "The manager was down. Once it ran, it found the taint, filled in the Node, and removed the taint itself."
            ko: "매니저가 꺼져 있었어요. 다시 켜지자 테인트를 보고 빈칸을 채운 뒤, 테인트도 직접 뗐어요."
          short: { en: filled in, ko: 채워짐 }
          guess: { en: Fills in its blanks, ko: 빈칸을 채워요 }
        - if: { all: [*db-runs, &no-id { path: *id, exists: false }] }
          text:
            en: "`db` runs, because the scheduler trusts your label. But without the taint, the manager will never fill in the ID."
            ko: "스케줄러는 직접 적은 영역을 믿고 `db` 파드를 배치해요. 하지만 테인트가 없으니 매니저는 앞으로도 ID를 채우지 않아요."
          short: { en: no ID, ko: ID 없음 }
        - if:
            all:
              - *no-id
              - &no-taint { path: objects.nodes.node-2.spec.taints.0, exists: false }
              - { moment: manager-up }
          text:
            en: "The manager runs again, but treats a Node without the taint as finished. `db` still finds no zone b."
            ko: "매니저는 돌아왔지만 테인트가 없는 노드는 끝난 줄 알고 건너뛰어요. `db` 파드는 여전히 영역 b를 찾지 못해요."
          short: { en: Node skipped, ko: 노드를 건너뜀 }
        - if: { all: [*no-id, *no-taint] }
          text:
            en: "The taint is gone, but the blanks remain. The scheduler reads only the Node, so `db` finds no zone b."
            ko: "테인트를 떼도 빈칸은 그대로예요. 스케줄러는 노드 오브젝트만 보니까 `db` 파드는 영역 b를 찾지 못해요."
          short: { en: no zone, ko: 영역 없음 }
          guess: { en: Only removes the taint, ko: 테인트만 떼요 }
        - if: { all: [*no-id, { moment: kubelet-stopped }] }
          text:
            en: "The restarted kubelet keeps its Node as it is. A kubelet does not ask the provider for the zone."
            ko: "다시 켜진 kubelet은 있던 노드를 그대로 써요. 공급자에게 영역을 묻는 일은 kubelet이 하지 않아요."
          short: { en: same Node, ko: 노드 그대로 }
        - if: *no-id
          text:
            en: "The taint stays until the manager gets the provider’s answer. So `db` is `Pending`."
            ko: "매니저가 공급자의 답을 받기 전에는 테인트가 남아요. 그래서 `db` 파드는 `Pending` 상태예요."
          short: { en: still tainted, ko: 테인트 남음 }
          guess: { en: Leaves it tainted, ko: 테인트를 그대로 둬요 }
          newCaseText:
            en: "Only the provider knows the zone and the ID. Without its answer, the manager leaves the taint and tries again, so `db` keeps waiting."
            ko: "영역과 ID는 공급자만 알아요. 답을 못 받은 매니저는 테인트를 남겨 둔 채 다시 시도하고, `db` 파드는 계속 기다려요."
      rule:
        en: The taint is the manager’s to-do mark. Leave it, and repair whatever keeps the manager from copying the provider’s answer.
        ko: 이 테인트는 매니저에게 남긴 ‘할 일’ 표시예요. 직접 떼지 말고, 매니저가 공급자의 답을 옮겨 적지 못하는 원인을 고치세요.
  - id: machine-stopped
    from: 24s
    through: [{ moment: stop, plus: 500ms }]
    stop: 35s
    shows: kubelet/node-1
    clauses:
      - en: "With the manager running again, you stop the machine `node-1`."
        ko: "매니저가 다시 돌고 있을 때 `node-1` 머신을 꺼요."
      - en: "Its Node still says `Ready`."
        ko: "노드는 아직 `Ready` 상태예요."
        when: { moment: stop, plus: 500ms }
    ask:
      kind: choice
      at: node/node-1
      question:
        en: And a minute later?
        ko: 1분 뒤에는 어떨까요?
      reveal: { moment: found }
      options:
        - text: { en: Still Ready, ko: 계속 Ready }
          if: { at: 91s, path: *ready, equals: "True" }
          because:
            en: A stopped machine sends no heartbeats.
            ko: 꺼진 머신은 하트비트를 보내지 못해요.
        - text: { en: NotReady, ko: NotReady 상태 }
          if: { at: 91s, path: *ready, equals: Unknown }
        - text: { en: Deleted, ko: 노드 삭제 }
          because:
            en: A stopped machine still exists, and may start again.
            ko: 꺼진 머신은 사라진 것이 아니라서 다시 켤 수 있어요.
  - id: node-not-ready
    stop: { moment: found }
    answers: true
    show: [machines, nodeObjects, call]
    shows: existence check
    fly:
      - &ask { type: CloudCall, label: InstanceExists node-1 }
      - { type: CloudReply, label: "InstanceExists node-1: true" }
    facts:
      grace: { field: seconds, of: noticed }
    clauses:
      - en: "After {grace} silent seconds, the Node is `NotReady`, with another taint, `unreachable`."
        ko: "하트비트가 끊긴 노드는 {grace}초 뒤 `NotReady` 상태가 되고, 이번에는 `unreachable` 테인트가 붙어요."
        when: { moment: silent }
      - en: "Only now does the manager ask the provider. The machine exists, so the Node stays."
        ko: "매니저는 그제야 공급자에게 물어봐요. 머신이 있으니 노드는 남겨 둬요."
        when: { moment: found }
    real:
      - command: kubectl get nodes
        columns: [NAME, STATUS]
        mark: [NotReady]
    notes:
      en: "In the source code these are two controllers: `cloud-node` initializes nodes, and `cloud-node-lifecycle` deletes them. If the machine is only stopped, it adds the taint `node.cloudprovider.kubernetes.io/shutdown`."
      ko: "소스 코드에서는 컨트롤러가 둘로 나뉘어 있어요. `cloud-node`는 노드를 초기화하고, `cloud-node-lifecycle`은 노드를 삭제해요. 머신이 멈춰 있기만 하면 `node.cloudprovider.kubernetes.io/shutdown` 테인트를 붙여요."
  - id: node-deleted
    gesture:
      do: machine
      things: [kubelet/node-1]
      say: { en: "Now delete the machine.", ko: "이번에는 머신을 삭제해 보세요." }
    from: { moment: delete, plus: 100ms }
    stop: { moment: removed }
    shows: no node node-1
    fly: [*ask, { type: CloudReply, label: "InstanceExists node-1: false" }]
    clauses:
      - en: "The manager keeps asking. This time the provider has no such machine,"
        ko: "매니저가 다시 물어보니 이번에는 그런 머신이 없대요."
        when: { moment: missing }
      - en: "so the manager deletes the Node."
        ko: "그래서 매니저가 노드도 삭제해요."
        when: { moment: removed }
    real:
      - command: kubectl get nodes
        columns: [NAME, STATUS]
    notes:
      en: The manager trusts the answer. If a provider hides a running machine from an account without permission, its Node is deleted too, once it is not ready.
      ko: 매니저는 공급자의 답을 그대로 믿어요. 권한이 없는 계정에 머신을 숨기는 공급자라면, 머신이 켜져 있어도 준비되지 않은 노드는 삭제돼요.
summary:
  takeaway:
    en: cloud-controller-manager links the cluster to a cloud provider. It initializes new nodes, and deletes a node that is not ready and has no machine. Each provider maintains its own version, outside the Kubernetes core.
    ko: cloud-controller-manager는 클러스터와 클라우드 공급자를 연결해요. 새 노드를 초기화하고, 준비되지 않은 노드는 머신이 사라졌으면 삭제해요. 코드는 쿠버네티스 코어와 따로 각 공급자가 관리해요.
  terms:
    - { en: cloud-controller-manager, ko: cloud-controller-manager }
    - { en: cloud provider, ko: 클라우드 공급자 }
    - { en: cloud node controller, ko: 클라우드 노드 컨트롤러 }
    - { en: providerID, ko: providerID }
    - { en: Node object, ko: 노드 오브젝트 }
  references:
    - title:
        en: "Kubernetes documentation: Cloud Controller Manager"
        ko: "쿠버네티스 문서: 클라우드 컨트롤러 매니저"
      url: https://kubernetes.io/docs/concepts/architecture/cloud-controller/
  misconception:
    claim:
      en: Every cluster has a cloud-controller-manager.
      ko: 모든 클러스터에는 cloud-controller-manager가 있다.
    correction:
      en: The component is optional. A cluster on your own machines usually runs without it.
      ko: 선택 사항인 컴포넌트예요. 자체 서버에 구축한 클러스터에는 보통 없어요.
