# Of each kind one object that is accepted, with the fields that its rules read. Tests damage them.
Secret:
  { type: kubernetes.io/tls, data: { tls.crt: YQ== }, stringData: { tls.key: ä }, immutable: true }
ServiceAccount:
  secrets: [{ name: a, kind: Secret }]
  imagePullSecrets: [{ name: a }]
  automountServiceAccountToken: false
ReplicationController:
  spec:
    replicas: 2
    selector: { a: b }
    template: &template
      metadata: { labels: { a: b } }
      spec: { containers: [{ name: c, image: nginx }] }
StatefulSet:
  spec:
    serviceName: a
    selector: { matchLabels: { a: b } }
    template: *template
    podManagementPolicy: Parallel
    ordinals: { start: 1 }
    updateStrategy: { type: RollingUpdate, rollingUpdate: { partition: 1 } }
    persistentVolumeClaimRetentionPolicy: { whenScaled: Delete }
    volumeClaimTemplates:
      - metadata: { name: v }
        spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
DaemonSet:
  spec:
    selector: { matchLabels: { a: b } }
    template: *template
    minReadySeconds: 1
    updateStrategy: { type: RollingUpdate, rollingUpdate: { maxUnavailable: 0, maxSurge: 50% } }
ControllerRevision: { revision: 1, data: { spec: {} } }
Job:
  spec:
    completionMode: Indexed
    completions: 2
    parallelism: 2
    backoffLimitPerIndex: 1
    maxFailedIndexes: 1
    managedBy: a.io/b
    podFailurePolicy:
      rules:
        - { action: FailIndex, onExitCodes: { containerName: c, operator: In, values: [1, 2] } }
        - { action: Ignore, onPodConditions: [{ type: DisruptionTarget }] }
    template: &once
      metadata: { labels: { a: b } }
      spec: { restartPolicy: Never, containers: [{ name: c, image: busybox }] }
CronJob:
  spec:
    schedule: "*/5 * * * MON"
    timeZone: Asia/Seoul
    concurrencyPolicy: Forbid
    startingDeadlineSeconds: 9
    jobTemplate: { spec: { template: *once } }
HorizontalPodAutoscaler:
  spec:
    scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: a }
    minReplicas: 2
    maxReplicas: 3
    metrics:
      - type: Resource
        resource: { name: cpu, target: { type: Utilization, averageUtilization: 50 } }
      - type: External
        external: { metric: { name: a }, target: { type: AverageValue, averageValue: 1 } }
    behavior:
      scaleDown:
        { stabilizationWindowSeconds: 9, policies: [{ type: Pods, value: 1, periodSeconds: 9 }] }
Endpoints:
  subsets:
    - addresses: [{ ip: 10.0.0.1, hostname: a }]
      ports: [{ name: a, port: 80 }, { name: b, port: 81, protocol: UDP }]
EndpointSlice:
  addressType: IPv4
  endpoints: [{ addresses: [10.0.0.1], nodeName: a }]
  ports: [{ name: a, port: 80 }, { port: 81 }]
Ingress:
  spec:
    ingressClassName: a
    defaultBackend: { resource: { apiGroup: a.io, kind: A, name: a } }
    tls: [{ hosts: [a.io], secretName: a }]
    rules:
      - host: "*.a.io"
        http:
          paths:
            - path: /a
              pathType: Prefix
              backend: { service: { name: a, port: { number: 80 } } }
IngressClass:
  spec:
    controller: a.io/b
    parameters: { apiGroup: a.io, kind: A, name: a, scope: Namespace, namespace: a }
NetworkPolicy:
  spec:
    podSelector: { matchLabels: { a: b } }
    policyTypes: [Egress]
    ingress:
      - from: [{ ipBlock: { cidr: 10.0.0.0/8, except: [10.1.0.0/16] } }]
        ports: [{ port: 80, endPort: 90 }]
    egress: [{ to: [{ namespaceSelector: {} }], ports: [{ port: dns, protocol: UDP }] }]
RuntimeClass:
  handler: a
  overhead: { podFixed: { cpu: 1 } }
  scheduling: { nodeSelector: { a: b }, tolerations: [{ key: a, operator: Exists }] }
CustomResourceDefinition:
  metadata: { name: tabs.kinds.example.com }
  spec:
    group: kinds.example.com
    scope: Namespaced
    names: { plural: tabs, kind: Tab, shortNames: [tb] }
    versions:
      - name: v1
        served: true
        storage: true
        subresources:
          { status: {}, scale: { specReplicasPath: .spec.size, statusReplicasPath: .status.size } }
        additionalPrinterColumns: [{ name: Size, type: integer, jsonPath: .spec.size }]
        schema:
          openAPIV3Schema:
            type: object
            properties:
              status: { x-kubernetes-preserve-unknown-fields: true }
              spec:
                type: object
                required: [mode]
                properties:
                  mode: { type: string, enum: [a, b] }
                  size: { type: integer, default: 1, minimum: 1, maximum: 9 }
                  tags: { type: array, minItems: 1, items: { type: string, pattern: "^[a-z]+$" } }
LimitRange:
  spec:
    limits:
      - type: Container
        max: { cpu: 2 }
        min: { cpu: 1m }
        default: { cpu: 1 }
        maxLimitRequestRatio: { cpu: 2 }
ResourceQuota:
  spec:
    hard: { pods: 1 }
    scopes: [Terminating]
    scopeSelector: { matchExpressions: [{ scopeName: PriorityClass, operator: In, values: [a] }] }
  status: { hard: { pods: 1 }, used: { pods: 1 } }
Role: { rules: [{ apiGroups: [apps], resources: [deployments], resourceNames: [a], verbs: [get] }] }
ClusterRole:
  rules: [{ nonResourceURLs: [/a], verbs: [get] }]
  aggregationRule: { clusterRoleSelectors: [{ matchLabels: { a: b } }] }
RoleBinding: &binding
  roleRef: { kind: ClusterRole, name: view }
  subjects: [{ kind: ServiceAccount, name: a, namespace: a }]
ClusterRoleBinding: *binding
APIService:
  metadata: { name: v1.a.io }
  spec:
    group: a.io
    version: v1
    groupPriorityMinimum: 1
    versionPriority: 1
    service: &service { name: a, namespace: a }
MutatingWebhookConfiguration: &webhooks
  webhooks:
    - name: a.b.io
      admissionReviewVersions: [v1]
      sideEffects: None
      clientConfig: { service: *service }
      rules: &rules
        - { apiGroups: [apps], apiVersions: [v1], operations: [CREATE], resources: [deployments] }
ValidatingWebhookConfiguration: *webhooks
ValidatingAdmissionPolicy:
  spec:
    matchConstraints: { resourceRules: *rules }
    validations: [{ expression: "true", message: a }]
ValidatingAdmissionPolicyBinding:
  spec:
    policyName: a
    validationActions: [Deny]
    paramRef: { name: a, parameterNotFoundAction: Deny }
FlowSchema:
  spec:
    priorityLevelConfiguration: { name: catch-all }
    distinguisherMethod: { type: ByUser }
    rules:
      - subjects: [{ kind: User, user: { name: a } }]
        nonResourceRules: [{ verbs: [get], nonResourceURLs: [/a] }]
PriorityLevelConfiguration:
  spec:
    type: Limited
    limited: { nominalConcurrencyShares: 1, limitResponse: { type: Queue, queuing: { queues: 8 } } }
PodTemplate:
  template:
    metadata: { labels: { app: a } }
    spec: { containers: [{ name: a, image: nginx }] }
CertificateSigningRequest:
  spec:
    signerName: kubernetes.io/kube-apiserver-client
    expirationSeconds: 86400
    usages: [client auth]
    request: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlISk1IRUNBUUF3RHpFTk1Bc0dBMVVFQXd3RWFtRnVaVEJaTUJNR0J5cUdTTTQ5QWdFR0NDcUdTTTQ5QXdFSApBMElBQlB3RmYwOHdqK1l3S2ZjNFE1OWZwQnJISnh0QTcvS0JxaExnM2hlbDF2UzRvMkJQaGVIR3R1WTh1cytDCmNXU1NwVGNnUkN2ZUQxYytxUS9tSlFqb1UrNmdBREFLQmdncWhrak9QUVFEQWdOSUFEQkZBaUVBbEI1MVd1VzkKakFpcXhodUViQStOZXNNRldyOEovVnB0bllaRzJENTdiT2tDSUNUR1dkYlNHRWhkQ2pDYWZMYXFrV1hQUkVGYQptSCszQTAzUE9VOGZkcjRDCi0tLS0tRU5EIENFUlRJRklDQVRFIFJFUVVFU1QtLS0tLQo=
IPAddress:
  metadata: { name: 10.97.0.9 }
  spec: { parentRef: { resource: services, namespace: default, name: a } }
ServiceCIDR:
  spec: { cidrs: [10.97.0.0/24] }
CSIStorageCapacity: { storageClassName: fast, capacity: 1024Mi }
VolumeAttributesClass: { driverName: a.b, parameters: { iops: "1" } }
DeviceClass:
  spec: { selectors: [{ cel: { expression: 'device.driver == "a.b"' } }] }
ResourceClaim:
  spec: &claim
    devices:
      requests:
        - { name: a, exactly: { deviceClassName: a } }
        - { name: b, firstAvailable: [{ name: c, deviceClassName: a }] }
ResourceClaimTemplate:
  spec: { spec: *claim }
ResourceSlice:
  spec:
    driver: a.b
    nodeName: node-a
    pool: { name: a, generation: 1, resourceSliceCount: 1 }
    devices:
      [{ name: a, attributes: { index: { int: 0 } }, capacity: { memory: { value: 1024Mi } } }]
