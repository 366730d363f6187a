apiVersion: orrery/v1
kind: Scenario
engine: 20
metadata:
  name: oncall-upgrade
  title: { en: The shop is down during an upgrade, ko: 업그레이드 도중에 멈춘 쇼핑몰 }
  summary:
    en: An upgrade has only just begun, and every pod of the shop is already gone.
    ko: 업그레이드를 막 시작했을 뿐인데 쇼핑몰의 파드가 모두 사라졌어요.
  topic: controllers
  level: 1
  minutes: 6
cluster:
  etcd: { members: 1 }
  # Single instances need no election, and its renewals would be most of the run.
  controllers: { flags: { leader-elect: "false" } }
  scheduler: { leaderElection: { leaderElect: false } }
  nodes: [{ name: node-a }, { name: node-b }]
objects:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: { name: shop }
    spec:
      replicas: 3
      selector: { matchLabels: { app: shop } }
      template:
        metadata: { labels: { app: shop } }
        spec:
          containers: [{ name: shop, image: "nginx:1.27", ports: [{ containerPort: 80 }] }]
  - apiVersion: v1
    kind: Service
    metadata: { name: shop }
    spec: { selector: { app: shop }, ports: [{ port: 80 }] }
  - apiVersion: v1
    kind: ServiceAccount
    metadata: { name: descheduler, namespace: kube-system }
  - apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRole
    metadata: { name: descheduler }
    rules:
      - { apiGroups: [""], resources: [nodes, pods], verbs: [get, list] }
      - { apiGroups: [""], resources: [pods/eviction], verbs: [create] }
  - apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRoleBinding
    metadata: { name: descheduler }
    roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: descheduler }
    subjects: [{ kind: ServiceAccount, name: descheduler, namespace: kube-system }]
  - apiVersion: apps/v1
    kind: Deployment
    metadata: { name: descheduler, namespace: kube-system }
    spec:
      selector: { matchLabels: { app: descheduler } }
      template:
        metadata: { labels: { app: descheduler } }
        spec:
          serviceAccountName: descheduler
          terminationGracePeriodSeconds: 1
          containers:
            - name: descheduler
              image: alpine/kubectl
              command:
                - sh
                - -c
                - |
                  account=/var/run/secrets/kubernetes.io/serviceaccount
                  while sleep 10; do
                    for node in $(kubectl get nodes -o name --field-selector spec.unschedulable=true); do
                      for pod in $(kubectl get pods -n default -o name --field-selector spec.nodeName=${node#*/}); do
                        code=$(curl -s -o /dev/null -w '%{http_code}' --cacert $account/ca.crt \
                          -H "Authorization: Bearer $(cat $account/token)" -H 'Content-Type: application/json' \
                          -d '{"apiVersion":"policy/v1","kind":"Eviction","metadata":{"name":"'${pod#*/}'"}}' \
                          https://$KUBERNETES_SERVICE_HOST/api/v1/namespaces/default/pods/${pod#*/}/eviction)
                        echo "evicting $pod from cordoned $node: $code"
                      done
                    done
                  done
timeline:
  - { at: 10s, do: traffic, service: shop, rate: 2, weight: 20 }
  - { at: 20s, do: kubectl, command: kubectl cordon node-a node-b }
lab:
  chapter: load
  order: 10
  lessons: [no-control-plane, node-dies]
  guided: true
  start: 35s
  settle: 20s
  outage:
    report:
      title: Incident on 2025-03-18
      by: UK Ministry of Justice
      year: 2025
      url: https://github.com/ministryofjustice/cloud-platform/blob/main/source/incidents/2025-03-18-aws-eks-upgrade-to-1-30.html.md.erb
    simplified:
      en: >-
        Two nodes stand in for the cluster, and a short script for the descheduler. The new nodes of
        the upgrade are left out. The report plans a review of the descheduler's settings; the
        budget is this lab's addition.
      ko: >-
        클러스터는 노드 2개로, 디스케줄러는 짧은 스크립트로 줄였고 업그레이드로 추가되는 새 노드는
        뺐어요. 보고서의 후속 조치는 디스케줄러 설정 검토이고, PDB는 이 실습에서 더한 방법이에요.
    trigger: [20s]
    restart: [kubectl rollout restart deployment shop]
  task:
    en: >-
      An upgrade of the nodes has just begun, and every request to the shop fails.


      `uncordon` lets a closed (cordoned) node take pods again. `create pdb`
      sets how many pods must stay when a tool removes (evicts) pods.
    ko: >-
      노드 업그레이드를 막 시작했는데 쇼핑몰로 오는 요청이 모두 실패해요.


      `uncordon`은 닫힌(cordon) 노드가 다시 파드를 받게 해요. `create pdb`는
      도구가 파드를 내보낼(축출) 때 파드가 몇 개 남아야 하는지 정해요.
  goals:
    - id: served
      text: { en: Users are served for 10 seconds., ko: 사용자 요청이 10초 동안 모두 성공해요. }
      expect: [{ path: services.default/shop.users.servedFor, atLeast: 10 }]
      notes:
        - after: restart|scale|delete deploy|pod|shop
          when: &closed [{ path: select.pods in default with app=shop.pending, atLeast: 1 }]
          text:
            en: New pods are Pending too, because the scheduler finds no node that takes pods.
            ko: 새 파드도 Pending 상태예요. 파드를 받는 노드가 없어서 스케줄러가 배치하지 못해요.
        - when: [{ path: objects.services.default/shop, exists: false }]
          text:
            en: Users keep coming. Without the Service, none of them reaches the shop.
            ko: 사용자는 계속 찾아와요. 서비스가 없으면 아무도 쇼핑몰에 접속하지 못해요.
        - after: pdb|poddisruptionbudget
          when: *closed
          text:
            en: A budget protects running pods, and starts none. The pods still need a node.
            ko: PDB는 실행 중인 파드를 지킬 뿐, 파드를 시작하지는 않아요. 파드에는 아직 노드가 필요해요.
    - id: protected
      text:
        en: The shop stays up when the upgrade is tried again.
        ko: 업그레이드를 다시 시도해도 쇼핑몰이 멈추지 않아요.
      because:
        en: The nodes were cordoned again, and a tool named descheduler evicted every pod of the shop.
        ko: 노드를 다시 cordon하자 디스케줄러(descheduler)라는 도구가 쇼핑몰의 파드를 모두 축출했어요.
      trial: [kubectl cordon -l kubernetes.io/os, { wait: 15s }]
      always: [{ path: endpoints.default/shop.ready, atLeast: 1 }]
  hints:
    - text:
        en: The shop's pods are Pending. Which node could take them?
        ko: 쇼핑몰의 파드가 Pending 상태예요. 이 파드를 받을 수 있는 노드가 있나요?
      command: kubectl get nodes
    - text:
        en: Cordoning a node removes no pod. Something else has evicted them.
        ko: 노드를 cordon해도 파드는 사라지지 않아요. 다른 무언가가 파드를 축출했어요.
      command: kubectl logs -n kube-system deployment/descheduler
  cause:
    en: >-
      Cordoning by itself removes no pod. But a descheduler, a tool that moves pods, evicted those of
      all cordoned nodes at once, and their replacements had no node to go to.


      The team in the report uncordoned the nodes, added new ones, and then emptied the old ones. A
      PodDisruptionBudget (pdb) makes the API server reject an eviction that would leave too few pods.
    ko: >-
      cordon만으로는 파드가 사라지지 않아요. 하지만 파드를 옮기는 도구인 디스케줄러가
      cordon된 모든 노드의 파드를 한꺼번에 축출했고, 대체 파드는 갈 노드가 없었어요.


      보고서의 팀은 cordon을 풀고 새 노드를 추가한 다음 기존 노드를 비웠어요.
      PodDisruptionBudget(PDB)이 있으면 API 서버는 파드가 너무 적게 남는 축출을 거부해요.
  solution:
    - kubectl get nodes
    - { wait: 1s }
    - kubectl uncordon node-a node-b
    - kubectl create pdb shop --selector=app=shop --min-available=2
  wrong:
    - name: restarting the shop
      fails: served
      steps: [kubectl rollout restart deployment shop]
    - name: deleting the pods
      fails: served
      steps: [kubectl delete pods -l app=shop]
    - name: more pods instead of a budget
      fails: protected
      steps: [kubectl uncordon node-a node-b, kubectl scale deployment shop --replicas=5]
  alternatives:
    - name: turning the descheduler off
      steps:
        - kubectl scale deployment descheduler -n kube-system --replicas=0
        - kubectl uncordon node-a
