# At least one valid object of every served kind. The generators send them as they are or edit them.
- {
    apiVersion: v1,
    kind: ConfigMap,
    metadata: &meta { name: web, labels: { app: web } },
    data: { mode: fast, app.conf: "a=1\nb=2\n" },
  }
- {
    apiVersion: v1,
    kind: ConfigMap,
    metadata: { name: fixed, annotations: { note: kept } },
    immutable: true,
    binaryData: { blob: AAEC },
  }
- {
    apiVersion: v1,
    kind: Secret,
    metadata: *meta,
    stringData: { password: hunter2 },
    data: { user: YWRtaW4= },
  }
- {
    apiVersion: v1,
    kind: Secret,
    metadata: { name: tls },
    type: kubernetes.io/tls,
    data: { tls.crt: YQ==, tls.key: Yg== },
  }
- {
    apiVersion: v1,
    kind: ServiceAccount,
    metadata: *meta,
    imagePullSecrets: [{ name: registry }],
    automountServiceAccountToken: false,
  }
- {
    apiVersion: v1,
    kind: Namespace,
    metadata: { name: team, labels: { pod-security.kubernetes.io/warn: baseline } },
  }
- apiVersion: v1
  kind: Pod
  metadata: *meta
  spec: &pod
    containers:
      - name: web
        image: nginx:1.29
        ports: [{ name: http, containerPort: 80 }]
        env: [{ name: MODE, value: fast }]
        resources: { requests: { cpu: 100m, memory: 64Mi }, limits: { memory: 128Mi } }
- apiVersion: v1
  kind: Pod
  metadata: { name: full, labels: { app: full, tier: back } }
  spec:
    initContainers: [{ name: init, image: "busybox:1.37", command: [sh, -c, "true"] }]
    containers:
      - name: app
        image: redis:7
        args: [--port, "6379"]
        env:
          - { name: NODE, valueFrom: { fieldRef: { fieldPath: spec.nodeName } } }
          - { name: MODE, valueFrom: { configMapKeyRef: { name: web, key: mode, optional: true } } }
        envFrom: [{ secretRef: { name: web, optional: true } }]
        volumeMounts:
          [{ name: scratch, mountPath: /tmp }, { name: conf, mountPath: /etc/app, readOnly: true }]
        readinessProbe: { httpGet: { path: /, port: 80 }, periodSeconds: 5 }
        livenessProbe: { tcpSocket: { port: 6379 }, initialDelaySeconds: 3 }
        lifecycle: { preStop: { exec: { command: [sleep, "1"] } } }
        securityContext:
          { runAsUser: 1000, allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } }
    volumes:
      [{ name: scratch, emptyDir: {} }, { name: conf, configMap: { name: web, optional: true } }]
    securityContext: { fsGroup: 2000, seccompProfile: { type: RuntimeDefault } }
- apiVersion: v1
  kind: Pod
  metadata: { name: picky, labels: { app: picky } }
  spec:
    containers: [{ name: app, image: "nginx:1.29" }]
    nodeSelector: { disk: ssd }
    tolerations: [{ key: dedicated, operator: Equal, value: db, effect: NoSchedule }]
    affinity:
      nodeAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
          nodeSelectorTerms: [{ matchExpressions: [{ key: zone, operator: In, values: [a] }] }]
      podAntiAffinity:
        preferredDuringSchedulingIgnoredDuringExecution:
          - {
              weight: 10,
              podAffinityTerm:
                { topologyKey: zone, labelSelector: &selector { matchLabels: { app: web } } },
            }
    topologySpreadConstraints:
      [
        {
          maxSkew: 1,
          topologyKey: zone,
          whenUnsatisfiable: DoNotSchedule,
          labelSelector: *selector,
        },
      ]
- {
    apiVersion: v1,
    kind: Pod,
    metadata: { name: bound },
    spec: { nodeName: n1, restartPolicy: Never, containers: [{ name: app, image: "nginx:1.29" }] },
  }
- {
    apiVersion: v1,
    kind: PodTemplate,
    metadata: *meta,
    template: &template { metadata: { labels: { app: web } }, spec: *pod },
  }
- {
    apiVersion: v1,
    kind: ReplicationController,
    metadata: *meta,
    spec: { replicas: 1, selector: { app: web }, template: *template },
  }
- {
    apiVersion: v1,
    kind: Service,
    metadata: *meta,
    spec: { selector: { app: web }, ports: [{ name: http, port: 80, targetPort: http }] },
  }
- {
    apiVersion: v1,
    kind: Service,
    metadata: { name: public },
    spec:
      {
        type: NodePort,
        clusterIP: 10.96.0.50,
        selector: { app: web },
        ports: [{ name: a, port: 80, nodePort: 30080 }, { name: b, port: 53, protocol: UDP }],
      },
  }
- {
    apiVersion: v1,
    kind: Service,
    metadata: { name: balanced },
    spec:
      {
        type: LoadBalancer,
        externalTrafficPolicy: Local,
        sessionAffinity: ClientIP,
        ports: [{ port: 443, targetPort: 8443 }],
      },
  }
- {
    apiVersion: v1,
    kind: Service,
    metadata: { name: db },
    spec: { clusterIP: None, selector: { app: db }, ports: [{ port: 5432 }] },
  }
- {
    apiVersion: v1,
    kind: Service,
    metadata: { name: alias },
    spec: { type: ExternalName, externalName: db.example.com },
  }
- {
    apiVersion: v1,
    kind: Endpoints,
    metadata: { name: manual },
    subsets: [{ addresses: [{ ip: 192.0.2.1 }], ports: [{ name: http, port: 80 }] }],
  }
- {
    apiVersion: v1,
    kind: Event,
    metadata: { name: web.1 },
    involvedObject: { kind: Pod, name: web, namespace: default },
    reason: Tested,
    message: tested,
    type: Normal,
    count: 1,
    source: { component: test },
  }
- {
    apiVersion: events.k8s.io/v1,
    kind: Event,
    metadata: { name: web.2 },
    regarding: { kind: Pod, name: web, namespace: default },
    reason: Tested,
    note: tested,
    type: Normal,
    action: Test,
    eventTime: "2025-01-01T00:00:00.000000Z",
    reportingController: example.com/test,
    reportingInstance: one,
  }
- {
    apiVersion: v1,
    kind: LimitRange,
    metadata: *meta,
    spec:
      {
        limits:
          [
            {
              type: Container,
              max: { cpu: "2" },
              default: { cpu: 500m },
              defaultRequest: { cpu: 100m },
            },
          ],
      },
  }
- {
    apiVersion: v1,
    kind: ResourceQuota,
    metadata: *meta,
    spec: { hard: { pods: "4", requests.cpu: "2" } },
  }
- apiVersion: v1
  kind: Node
  metadata: { name: n9, labels: { zone: a } }
  spec: { podCIDR: 10.244.9.0/24, taints: [{ key: dedicated, value: db, effect: NoSchedule }] }
  status:
    {
      capacity: { cpu: "4", memory: 8Gi, pods: "110" },
      addresses: [{ type: InternalIP, address: 192.0.2.9 }],
    }
- {
    apiVersion: v1,
    kind: PersistentVolume,
    metadata: *meta,
    spec:
      {
        capacity: { storage: 1Gi },
        accessModes: [ReadWriteOnce],
        storageClassName: manual,
        hostPath: { path: /data },
      },
  }
- {
    apiVersion: v1,
    kind: PersistentVolume,
    metadata: { name: disk },
    spec:
      {
        capacity: { storage: 5Gi },
        accessModes: [ReadWriteMany],
        persistentVolumeReclaimPolicy: Retain,
        csi: { driver: csi.example.com, volumeHandle: v1 },
      },
  }
- {
    apiVersion: v1,
    kind: PersistentVolumeClaim,
    metadata: *meta,
    spec:
      &claim {
        accessModes: [ReadWriteOnce],
        storageClassName: manual,
        resources: { requests: { storage: 1Gi } },
      },
  }
- {
    apiVersion: apps/v1,
    kind: Deployment,
    metadata: *meta,
    spec: { replicas: 2, selector: *selector, template: *template },
  }
- apiVersion: apps/v1
  kind: Deployment
  metadata: { name: api, annotations: { kubernetes.io/change-cause: first } }
  spec:
    selector: { matchExpressions: [{ key: app, operator: In, values: [api] }] }
    strategy: { type: RollingUpdate, rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } }
    revisionHistoryLimit: 3
    template:
      {
        metadata: { labels: { app: api } },
        spec:
          { containers: [{ name: api, image: "httpd:2.4" }, { name: proxy, image: "nginx:1.29" }] },
      }
- {
    apiVersion: apps/v1,
    kind: ReplicaSet,
    metadata: { name: cache },
    spec:
      {
        replicas: 1,
        selector: { matchLabels: { app: cache } },
        template: { metadata: { labels: { app: cache } }, spec: *pod },
      },
  }
- {
    apiVersion: apps/v1,
    kind: DaemonSet,
    metadata: { name: agent },
    spec:
      {
        selector: { matchLabels: { app: agent } },
        template: { metadata: { labels: { app: agent } }, spec: *pod },
      },
  }
- {
    apiVersion: apps/v1,
    kind: StatefulSet,
    metadata: { name: db },
    spec:
      {
        replicas: 2,
        serviceName: db,
        selector: { matchLabels: { app: db } },
        template: { metadata: { labels: { app: db } }, spec: *pod },
      },
  }
- {
    apiVersion: apps/v1,
    kind: StatefulSet,
    metadata: { name: store },
    spec:
      {
        serviceName: db,
        podManagementPolicy: Parallel,
        updateStrategy: { type: OnDelete },
        selector: { matchLabels: { app: store } },
        template: { metadata: { labels: { app: store } }, spec: *pod },
        volumeClaimTemplates: [{ metadata: { name: data }, spec: *claim }],
      },
  }
- {
    apiVersion: apps/v1,
    kind: ControllerRevision,
    metadata: *meta,
    revision: 1,
    data: { spec: { a: 1 } },
  }
- {
    apiVersion: batch/v1,
    kind: Job,
    metadata: { name: once },
    spec:
      &job {
        backoffLimit: 2,
        template:
          {
            spec:
              {
                restartPolicy: Never,
                containers: [{ name: run, image: "busybox:1.37", command: ["true"] }],
              },
          },
      },
  }
- apiVersion: batch/v1
  kind: Job
  metadata: { name: indexed }
  spec:
    completions: 2
    parallelism: 2
    completionMode: Indexed
    podFailurePolicy: { rules: [{ action: FailJob, onExitCodes: { operator: In, values: [42] } }] }
    template:
      {
        spec:
          {
            restartPolicy: Never,
            containers: [{ name: run, image: "busybox:1.37", command: [sleep, "3600"] }],
          },
      }
- {
    apiVersion: batch/v1,
    kind: CronJob,
    metadata: { name: yearly },
    spec: { schedule: "0 3 29 2 *", concurrencyPolicy: Forbid, jobTemplate: { spec: *job } },
  }
- {
    apiVersion: autoscaling/v2,
    kind: HorizontalPodAutoscaler,
    metadata: *meta,
    spec:
      {
        scaleTargetRef: &target { apiVersion: apps/v1, kind: Deployment, name: web },
        minReplicas: 1,
        maxReplicas: 4,
        metrics:
          [
            {
              type: Resource,
              resource: { name: cpu, target: { type: Utilization, averageUtilization: 50 } },
            },
          ],
        behavior: { scaleDown: { policies: [{ type: Pods, value: 1, periodSeconds: 60 }] } },
      },
  }
- {
    apiVersion: autoscaling/v1,
    kind: HorizontalPodAutoscaler,
    metadata: { name: old },
    spec: { scaleTargetRef: *target, maxReplicas: 3, targetCPUUtilizationPercentage: 70 },
  }
- {
    apiVersion: policy/v1,
    kind: PodDisruptionBudget,
    metadata: *meta,
    spec: { minAvailable: 1, selector: *selector },
  }
- {
    apiVersion: networking.k8s.io/v1,
    kind: Ingress,
    metadata: *meta,
    spec:
      {
        ingressClassName: web,
        tls: [{ hosts: [web.example.com], secretName: tls }],
        rules:
          [
            {
              host: web.example.com,
              http:
                {
                  paths:
                    [
                      {
                        path: /,
                        pathType: Prefix,
                        backend: { service: { name: web, port: { number: 80 } } },
                      },
                    ],
                },
            },
          ],
      },
  }
- {
    apiVersion: networking.k8s.io/v1,
    kind: IngressClass,
    metadata: *meta,
    spec: { controller: example.com/ingress },
  }
- {
    apiVersion: networking.k8s.io/v1,
    kind: NetworkPolicy,
    metadata: *meta,
    spec:
      {
        podSelector: *selector,
        ingress: [{ from: [{ podSelector: *selector }], ports: [{ port: 80 }] }],
        egress: [{ to: [{ ipBlock: { cidr: 192.0.2.0/24, except: [192.0.2.0/28] } }] }],
      },
  }
- {
    apiVersion: networking.k8s.io/v1,
    kind: IPAddress,
    metadata: { name: 192.0.2.7 },
    spec: { parentRef: { group: example.com, resource: gateways, name: web } },
  }
- {
    apiVersion: networking.k8s.io/v1,
    kind: ServiceCIDR,
    metadata: *meta,
    spec: { cidrs: [10.96.0.0/24] },
  }
- {
    apiVersion: discovery.k8s.io/v1,
    kind: EndpointSlice,
    metadata: *meta,
    addressType: IPv4,
    endpoints: [{ addresses: [192.0.2.1], conditions: { ready: true } }],
    ports: [{ name: http, port: 80 }],
  }
- {
    apiVersion: rbac.authorization.k8s.io/v1,
    kind: Role,
    metadata: *meta,
    rules: [{ apiGroups: [""], resources: [pods, configmaps], verbs: [get, list] }],
  }
- {
    apiVersion: rbac.authorization.k8s.io/v1,
    kind: RoleBinding,
    metadata: *meta,
    roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: web },
    subjects: [{ kind: User, name: alice }, { kind: ServiceAccount, name: web }],
  }
- {
    apiVersion: rbac.authorization.k8s.io/v1,
    kind: ClusterRole,
    metadata: *meta,
    rules:
      [
        { apiGroups: [apps], resources: [deployments], verbs: ["*"] },
        { nonResourceURLs: [/metrics], verbs: [get] },
      ],
  }
- {
    apiVersion: rbac.authorization.k8s.io/v1,
    kind: ClusterRoleBinding,
    metadata: *meta,
    roleRef: { kind: ClusterRole, name: web },
    subjects: [{ kind: User, name: alice }, { kind: Group, name: dev }],
  }
- {
    apiVersion: storage.k8s.io/v1,
    kind: StorageClass,
    metadata: *meta,
    provisioner: csi.example.com,
    volumeBindingMode: WaitForFirstConsumer,
    parameters: { type: ssd },
  }
- {
    apiVersion: storage.k8s.io/v1,
    kind: CSIDriver,
    metadata: { name: csi.example.com },
    spec: { attachRequired: false },
  }
- {
    apiVersion: storage.k8s.io/v1,
    kind: CSINode,
    metadata: { name: n9 },
    spec: { drivers: [{ name: csi.example.com, nodeID: n9, allocatable: { count: 8 } }] },
  }
- {
    apiVersion: storage.k8s.io/v1,
    kind: CSIStorageCapacity,
    metadata: *meta,
    storageClassName: web,
    capacity: 10Gi,
    nodeTopology: { matchLabels: { zone: a } },
  }
- {
    apiVersion: storage.k8s.io/v1,
    kind: VolumeAttachment,
    metadata: *meta,
    spec: { attacher: csi.example.com, nodeName: n9, source: { persistentVolumeName: disk } },
  }
- {
    apiVersion: storage.k8s.io/v1,
    kind: VolumeAttributesClass,
    metadata: *meta,
    driverName: csi.example.com,
    parameters: { iops: "500" },
  }
- {
    apiVersion: scheduling.k8s.io/v1,
    kind: PriorityClass,
    metadata: *meta,
    value: 1000,
    description: for the web tier,
  }
- {
    apiVersion: coordination.k8s.io/v1,
    kind: Lease,
    metadata: *meta,
    spec: { holderIdentity: one, leaseDurationSeconds: 15 },
  }
- {
    apiVersion: node.k8s.io/v1,
    kind: RuntimeClass,
    metadata: *meta,
    handler: runsc,
    overhead: { podFixed: { cpu: 100m } },
  }
- apiVersion: admissionregistration.k8s.io/v1
  kind: ValidatingWebhookConfiguration
  metadata: *meta
  webhooks: &webhooks
    - name: check.example.com
      admissionReviewVersions: [v1]
      sideEffects: None
      clientConfig: { service: { namespace: hooks, name: check, path: /check } }
      rules:
        &rules [
          {
            apiGroups: [other.example.com],
            apiVersions: [v1],
            operations: [CREATE],
            resources: [gadgets],
          },
        ]
- {
    apiVersion: admissionregistration.k8s.io/v1,
    kind: MutatingWebhookConfiguration,
    metadata: *meta,
    webhooks: *webhooks,
  }
- {
    apiVersion: admissionregistration.k8s.io/v1,
    kind: ValidatingAdmissionPolicy,
    metadata: *meta,
    spec:
      {
        matchConstraints: { resourceRules: *rules },
        validations: [{ expression: object.spec.size < 5, message: too large }],
      },
  }
- {
    apiVersion: admissionregistration.k8s.io/v1,
    kind: ValidatingAdmissionPolicyBinding,
    metadata: *meta,
    spec: { policyName: web, validationActions: [Deny] },
  }
- apiVersion: apiextensions.k8s.io/v1
  kind: CustomResourceDefinition
  metadata: { name: widgets.example.com }
  spec:
    group: example.com
    scope: Namespaced
    names: { plural: widgets, kind: Widget, shortNames: [wd] }
    versions:
      - name: v1
        served: true
        storage: true
        subresources: { status: {} }
        additionalPrinterColumns: [{ name: Size, type: integer, jsonPath: .spec.size }]
        schema:
          openAPIV3Schema:
            type: object
            properties:
              spec:
                {
                  type: object,
                  required: [size],
                  properties:
                    {
                      size: { type: integer, minimum: 1 },
                      color: { type: string, enum: [red, blue], default: red },
                    },
                }
              status: { type: object, x-kubernetes-preserve-unknown-fields: true }
- { apiVersion: example.com/v1, kind: Widget, metadata: *meta, spec: { size: 2, color: blue } }
- {
    apiVersion: apiregistration.k8s.io/v1,
    kind: APIService,
    metadata: { name: v1.extra.example.com },
    spec: { group: extra.example.com, version: v1, groupPriorityMinimum: 100, versionPriority: 10 },
  }
- {
    apiVersion: flowcontrol.apiserver.k8s.io/v1,
    kind: FlowSchema,
    metadata: *meta,
    spec:
      {
        priorityLevelConfiguration: { name: workload-low },
        matchingPrecedence: 900,
        rules:
          [
            {
              subjects: [{ kind: User, user: { name: bob } }],
              resourceRules:
                [{ verbs: [list], apiGroups: [""], resources: [pods], namespaces: ["*"] }],
            },
          ],
      },
  }
- {
    apiVersion: flowcontrol.apiserver.k8s.io/v1,
    kind: PriorityLevelConfiguration,
    metadata: *meta,
    spec:
      {
        type: Limited,
        limited:
          {
            nominalConcurrencyShares: 5,
            limitResponse: { type: Queue, queuing: { queues: 8, handSize: 2 } },
          },
      },
  }
- {
    apiVersion: certificates.k8s.io/v1,
    kind: CertificateSigningRequest,
    metadata: *meta,
    spec:
      {
        signerName: example.com/signer,
        usages: [client auth],
        request: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlIS01ISUNBUUF3RURFT01Bd0dBMVVFQXd3RllXeHBZMlV3V1RBVEJnY3Foa2pPUFFJQkJnZ3Foa2pPUFFNQgpCd05DQUFTUXpIMCtNV2RYWi9EYkRBMTZ0MWNrYnhkM2FaOUY1ekZNeE1ua0dJL1RsMHZ5UU8xVS9oMTJucDd0CkF6RnE0UkNYd1R6Q1ZZOWxqTW14alI3WDlGZDdvQUF3Q2dZSUtvWkl6ajBFQXdJRFNBQXdSUUlnSjdJUEVxTmwKMkltVnBmZzZ4T0VoakxpTzliSHI1eG1tSEFGcWhiVHV6RU1DSVFEaW12dTJuWDFqbGNKUHV4a2xOVEtUQWpNRApXemVDL0xGMldTcDFmVEFQc2c9PQotLS0tLUVORCBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0K,
      },
  }
- {
    apiVersion: resource.k8s.io/v1,
    kind: DeviceClass,
    metadata: *meta,
    spec: { selectors: [{ cel: { expression: device.driver == "gpu.example.com" } }] },
  }
- {
    apiVersion: resource.k8s.io/v1,
    kind: ResourceClaim,
    metadata: *meta,
    spec: &devices { devices: { requests: [{ name: gpu, exactly: { deviceClassName: web } }] } },
  }
- {
    apiVersion: resource.k8s.io/v1,
    kind: ResourceClaimTemplate,
    metadata: *meta,
    spec: { spec: *devices },
  }
- {
    apiVersion: resource.k8s.io/v1,
    kind: ResourceSlice,
    metadata: *meta,
    spec:
      {
        driver: gpu.example.com,
        nodeName: n9,
        pool: { name: n9, generation: 1, resourceSliceCount: 1 },
        devices: [{ name: gpu-0 }],
      },
  }
- { apiVersion: authentication.k8s.io/v1, kind: SelfSubjectReview, metadata: {} }
- { apiVersion: authentication.k8s.io/v1, kind: TokenReview, metadata: {}, spec: { token: wrong } }
- {
    apiVersion: authorization.k8s.io/v1,
    kind: SubjectAccessReview,
    metadata: {},
    spec:
      {
        user: alice,
        resourceAttributes: &access { namespace: default, verb: get, resource: pods },
      },
  }
- {
    apiVersion: authorization.k8s.io/v1,
    kind: LocalSubjectAccessReview,
    metadata: {},
    spec: { groups: [dev], resourceAttributes: *access },
  }
- {
    apiVersion: authorization.k8s.io/v1,
    kind: SelfSubjectAccessReview,
    metadata: {},
    spec: { resourceAttributes: *access },
  }
- {
    apiVersion: authorization.k8s.io/v1,
    kind: SelfSubjectRulesReview,
    metadata: {},
    spec: { namespace: default },
  }
