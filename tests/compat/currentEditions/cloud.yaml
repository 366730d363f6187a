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
until: 100s
rate: 4
cluster:
  etcd: { members: 1 }
  nodes:
    - { name: node-1, zone: a, later: true }
    - { name: node-2, zone: b, later: true, images: ["redis:7"] }
  # Single instances need no election, and its renewals would be most of the run.
  cloud:
    flags: { leader-elect: "false", configure-cloud-routes: "false" }
    # The provider answers after the Node has turned Ready, so that the two can be told apart.
    latency: 800ms
  controllers: { flags: { leader-elect: "false" } }
  scheduler: { leaderElection: { leaderElect: false } }
timeline:
  - &start-1 { at: 3s, do: machine, target: node-1, to: start }
  # The experiment, with its winning setting.
  - { at: 10s, name: delete, do: machine, target: node-1, to: delete }
  - { at: 72s, name: crash, do: crash, target: cloud-controller-manager }
  - { at: 73s, do: machine, target: node-2, to: start }
  - at: 78s
    do: apply
    objects:
      - apiVersion: v1
        kind: Pod
        metadata: { name: db }
        spec:
          nodeSelector: { topology.kubernetes.io/zone: b }
          containers: [{ name: app, image: "redis:7" }]
  - at: 81s
    name: untaint
    do: kubectl
    command: kubectl taint node node-2 node.cloudprovider.kubernetes.io/uninitialized-
  - { at: 82s, name: restart, do: restart, target: cloud-controller-manager }
  - at: 90s
    name: retaint
    do: kubectl
    command: kubectl taint node node-2 node.cloudprovider.kubernetes.io/uninitialized=true:NoSchedule
moments:
  joined: { when: { path: objects.nodes.node-1.metadata.name, equals: node-1 } }
  ready:
    { when: { path: &ready objects.nodes.node-1.status.conditions.Ready.status, equals: "True" } }
  filled: { when: { path: objects.nodes.node-1.spec.providerID, exists: true } }
  replaced: { when: { path: objects.nodes.node-2.metadata.name, equals: node-2 } }
  repaired: { when: { path: &id objects.nodes.node-2.spec.providerID, exists: true } }
poster: 9s
expect:
  - { at: 20s, path: *ready, equals: "True" }
  - { at: 71s, path: &node objects.nodes.node-1, exists: false }
  - { at: 89s, path: *id, exists: false }
  - { path: events.reasons.DeletingNode.count, equals: 1 }
  - { path: pods.nodes.node-2.running, equals: 1 }
figure: cloud
lesson:
  - id: node-uninitialized
    from: { moment: joined, plus: -10ms }
    stop: { moment: ready }
    component: cloud-controller-manager
    show: [machines, nodeObjects]
    shows: node/node-1
    clauses:
      - en: "You rent a machine from a cloud provider."
        ko: "클라우드 공급자(cloud provider)에게 머신을 빌려요."
      - en: "The machine’s kubelet creates a Node object, the cluster’s record of it."
        ko: "머신의 kubelet이 노드 오브젝트(Node object)를 만들어요."
        when: { moment: joined }
      - en: "It turns `Ready`, but has blanks, and a taint that keeps pods away."
        ko: "`Ready` 상태가 돼도 빈칸과, 파드를 막는 테인트는 남아요."
        when: { moment: ready }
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
  - id: retire-the-machine
    notes:
      en: "If students are stuck, ask: the provider sends no notification, so what makes the manager ask? The controller that asks is `cloud-node-lifecycle`. It adds the taint `node.cloudprovider.kubernetes.io/shutdown`, while `unreachable` comes from kube-controller-manager. Some providers report a stopped machine as missing, and its Node is then deleted too. Others, such as Google Cloud, report no shutdown, so the Node gets no such taint."
      ko: "학생들이 막히면 이렇게 물어보세요. 공급자가 알려 주지 않는데 매니저는 언제 물어볼까요? 묻는 일은 별도의 컨트롤러인 `cloud-node-lifecycle`이 맡아요. 이 컨트롤러는 `node.cloudprovider.kubernetes.io/shutdown` 테인트를 붙이고, `unreachable` 테인트는 kube-controller-manager가 붙여요. 중지된 머신을 없다고 답하는 공급자에서는 그 노드도 삭제돼요. Google Cloud처럼 중지를 알리지 않는 공급자에서는 이 테인트가 붙지 않아요."
    experiment:
      question:
        en: "You no longer need `node-1`. Change only its machine, and get the manager to delete the Node."
        ko: "`node-1` 노드가 더는 필요 없어요. 머신만 건드려서 매니저가 노드 오브젝트를 삭제하게 해 보세요."
      goals:
        - text: { en: The Node is deleted, ko: 노드 오브젝트 삭제 }
          if: &gone { path: *node, exists: false }
      controls:
        - name: machine
          label: { en: The machine is, ko: 머신 }
          on: kubelet/node-1
          values:
            - name: stopped
              label: { en: stopped, ko: 중지 }
              value:
                action: { at: 28s, name: change, do: machine, target: node-1, to: stop }
                command: openstack server stop node-1
            - name: unreachable
              label: { en: unreachable, ko: 연결 끊기 }
              value:
                action: { at: 28s, name: change, do: isolate, target: node-1 }
                command: ssh node-1 sudo ip link set eth0 down
            - name: deleted
              label: { en: deleted, ko: 삭제 }
              value:
                action: { at: 28s, name: change, do: machine, target: node-1, to: delete }
                command: openstack server delete node-1
          start: stopped
        - name: wait
          label: { en: You then wait, ko: 내가 볼 시점 }
          on: kubelet/node-1
          values:
            - name: 10s
              label: { en: 10 s, ko: 10초 뒤 }
              value: { at: 38s, command: sleep 10; kubectl get nodes }
            - name: 90s
              label: { en: 90 s, ko: 90초 뒤 }
              value: { at: 118s, command: sleep 90; kubectl get nodes }
          start: 10s
      showMe:
        tempting: { machine: stopped, wait: 90s }
        right: { machine: deleted, wait: 90s }
      newCase:
        name: provider
        usual: null
        changed: { at: 29s, do: cloud, outage: true }
        question:
          en: The provider’s API goes down right after the deletion. What becomes of the Node?
          ko: 머신을 삭제한 직후 공급자의 API에 장애가 났어요. 노드 오브젝트는 어떻게 될까요?
      yaml:
        - title: { en: "The machine, on OpenStack", ko: 머신 (OpenStack의 경우) }
          path: controls.machine.command
        - { title: { en: The Node, ko: 노드 오브젝트 }, path: controls.wait.command }
      timeline:
        - *start-1
        - "${machine.action}"
        - "${provider}"
        - { at: "${wait.at}", name: look, do: kubectl, command: kubectl get nodes }
      moments:
        silent: { when: { path: *ready, equals: Unknown } }
        answered:
          when: { event: { type: CloudReply, where: { call: InstanceExists } }, after: silent }
      from: 27900ms
      through:
        - { moment: change, plus: 500ms }
        - { moment: change, plus: 10s }
        - { moment: silent }
        - { moment: answered }
      stop: { moment: look }
      until: 119s
      wait: 1s
      show: [machines, nodeObjects, call, controls]
      outcomes:
        - if: *gone
          text:
            en: "Once the Node was `NotReady`, the manager asked the provider. There is no such machine, so it deleted the Node."
            ko: "노드가 `NotReady` 상태가 되자 매니저가 공급자에게 물어봤어요. 그런 머신이 없다는 답을 받고 노드를 삭제했어요."
          short: { en: Node deleted, ko: 노드 삭제 }
          guess: { en: It is deleted, ko: 삭제돼요 }
        - if: { path: *ready, equals: "True" }
          text:
            en: "The heartbeats have stopped, but the Node still says `Ready`. The manager never asks whether a ready Node’s machine exists."
            ko: "하트비트는 끊겼지만 노드는 아직 `Ready` 상태예요. 매니저는 이런 노드의 머신이 있는지는 묻지 않아요."
          short: { en: still Ready, ko: 아직 Ready }
          guess: { en: It stays Ready, ko: Ready로 남아요 }
        - if:
            all:
              - &not-ready { path: *ready, equals: Unknown }
              - path: objects.nodes.node-1.spec.taints.*.key
                equals: node.cloudprovider.kubernetes.io/shutdown
          text:
            en: "A stopped machine still exists, and may start again. The manager keeps the Node, and adds the taint `shutdown`."
            ko: "중지한 머신은 사라진 것이 아니라서 다시 켤 수 있어요. 매니저는 노드를 남겨 두고 `shutdown` 테인트만 붙여요."
          short: { en: shutdown taint, ko: shutdown 테인트 }
          guess: { en: It gets the shutdown taint, ko: shutdown 테인트가 붙어요 }
        - if: { all: [*not-ready, { path: cloud.machines.node-1.state, equals: running }] }
          text:
            en: "kube-controller-manager has tainted the silent Node. The provider says that its machine exists, so the cloud’s manager keeps it."
            ko: "테인트는 kube-controller-manager가 붙였어요. 공급자가 머신이 있다고 답하니 클라우드 매니저는 노드를 남겨 둬요."
          short: { en: machine exists, ko: 머신 있음 }
        - if: { all: [*not-ready, { path: cloud.machines.node-1.state, equals: deleted }] }
          text:
            en: "An error does not say that the machine is gone, so the manager keeps the Node. The taint is from kube-controller-manager."
            ko: "오류는 머신이 없다는 답이 아니라서 매니저는 노드를 남겨 둬요. 테인트는 kube-controller-manager가 붙였어요."
          short: { en: no answer, ko: 답 없음 }
          guess: { en: It is kept as NotReady, ko: NotReady로 남아요 }
      rule:
        en: "A silent Node turns `NotReady` after about fifty seconds. Only then does the manager ask, and only “no such machine” deletes the Node."
        ko: "하트비트가 끊긴 노드는 약 50초 뒤 `NotReady` 상태가 돼요. 매니저는 그제야 물어보고, 머신이 없다는 답을 받아야만 노드를 삭제해요."
  - id: manager-down
    from: { moment: crash }
    through: [{ moment: replaced }]
    stop: 80s
    show: [machines, nodeObjects]
    shows: node/node-2
    lasts: 3s
    clauses:
      - en: "The manager crashes, and then `node-2` joins. Its taint stays, so `db` waits for zone b."
        ko: "매니저가 멈춘 사이 `node-2` 노드가 합류해요. 테인트가 남아서 `db` 파드는 영역 b를 기다려요."
        when: { moment: replaced }
    ask:
      kind: choice
      at: node/node-2
      question:
        en: You remove the taint, and restart the manager. Does the Node get its zone?
        ko: 테인트를 직접 떼고 매니저를 재시작하면 영역이 채워질까요?
      options:
        - text: { en: "Yes, from the manager", ko: 매니저가 채워요 }
          if: { before: [repaired, retaint] }
          because:
            en: The manager looks for the taint, not for blanks.
            ko: 매니저는 빈칸이 아니라 테인트를 보고 나서요.
        - text: { en: "No, it stays blank", ko: 빈칸으로 남아요 }
          if: { before: [retaint, repaired] }
  - id: node-skipped
    through: [{ moment: untaint, plus: 500ms }]
    stop: 89s
    answers: true
    shows: node/node-2
    clauses:
      - en: "The taint was the manager’s to-do mark. A Node without it counts as finished, so `db` still finds no zone b."
        ko: "테인트는 매니저에게 남긴 ‘할 일’ 표시였어요. 표시가 없는 노드는 끝난 줄 알고 건너뛰니 `db` 파드는 계속 기다려요."
    real:
      - command: kubectl get nodes -L topology.kubernetes.io/zone
        columns: [NAME, STATUS, ZONE]
  - id: taint-restored
    from: { moment: retaint }
    through: [{ moment: retaint, plus: 50ms }, { moment: repaired }]
    stop: 96s
    shows: pod/default/db
    lasts: 3s
    clauses:
      - en: "You put the taint back."
        ko: "테인트를 다시 붙여요."
      - en: "The manager fills in the Node and removes the taint itself, and `db` runs."
        ko: "그러자 매니저가 빈칸을 채우고 테인트를 떼요. 이제 `db` 파드가 실행돼요."
        when: { moment: repaired }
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
