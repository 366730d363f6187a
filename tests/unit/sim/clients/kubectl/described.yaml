# Objects with all that `kubectl describe` has a line for (describe.test.ts). They are created in this order.
- { apiVersion: v1, kind: Namespace, metadata: { name: team } }
- apiVersion: v1
  kind: ResourceQuota
  metadata: { name: budget, namespace: team }
  spec:
    {
      hard: { pods: "5", requests.memory: 1G, limits.memory: 2Gi },
      scopes: [NotTerminating, NotBestEffort],
    }
- apiVersion: v1
  kind: LimitRange
  metadata: { name: sizes, namespace: team }
  spec:
    {
      limits:
        [
          {
            type: Container,
            min: { memory: 1Mi },
            default: { memory: 128M },
            defaultRequest: { memory: 64Mi },
          },
        ],
    }
- {
    apiVersion: v1,
    kind: Node,
    metadata: { name: bare, labels: { node-role.kubernetes.io/edge: "" } },
    status: { capacity: { cpu: "1", memory: 1Gi, hugepages-2Mi: 4Mi, example.com/gpu: "2" } },
  }
- {
    apiVersion: scheduling.k8s.io/v1,
    kind: PriorityClass,
    metadata: { name: high, annotations: { a: b } },
    value: 1000,
    description: First,
  }
- apiVersion: v1
  kind: ConfigMap
  metadata:
    name: conf
    annotations:
      lines: "one\ntwo\n"
      long: Long annotations get a line of their own, and are cut where they go on for more than a hundred and thirty-eight characters, which this one does.
  data: { mode: "가나\tb\nlonger\tc\n", empty: "" }
  binaryData: { blob: AAECAw== }
- {
    apiVersion: v1,
    kind: Secret,
    metadata: { name: keys },
    stringData: { password: hunter2, user: me },
  }
- {
    apiVersion: v1,
    kind: ServiceAccount,
    metadata: { name: bot },
    imagePullSecrets: [{ name: keys }, { name: gone }],
    secrets: [{ name: keys }],
  }
- apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata: { name: slow, annotations: { note: spinning } }
  provisioner: kubernetes.io/no-provisioner
  parameters: { b: "2", a: "1" }
  mountOptions: [noatime]
  allowedTopologies:
    [{ matchLabelExpressions: [{ key: zone, values: [a, b] }, { key: rack, values: [r] }] }]
- apiVersion: v1
  kind: PersistentVolume
  metadata: { name: near }
  spec:
    capacity: { storage: 5Gi }
    accessModes: [ReadWriteMany, ReadWriteOnce]
    storageClassName: slow
    local: { path: /mnt }
    nodeAffinity:
      required:
        nodeSelectorTerms:
          - matchExpressions:
              [
                { key: kubernetes.io/os, operator: In, values: [linux, other] },
                { key: bad, operator: DoesNotExist },
              ]
- apiVersion: v1
  kind: PersistentVolume
  metadata: { name: far }
  spec:
    {
      capacity: { storage: 1Gi },
      accessModes: [ReadOnlyMany],
      csi: { driver: d.example.com, volumeHandle: h, volumeAttributes: { b: "2", a: "1" } },
    }
- {
    apiVersion: v1,
    kind: PersistentVolumeClaim,
    metadata: { name: data },
    spec:
      {
        storageClassName: slow,
        accessModes: [ReadWriteOnce],
        resources: { requests: { storage: 1Gi } },
      },
  }
- apiVersion: v1
  kind: Pod
  metadata: { name: full, labels: { app: full }, finalizers: [example.com/keep] }
  spec: &full
    serviceAccountName: bot
    priorityClassName: high
    securityContext: { seccompProfile: { type: Localhost, localhostProfile: p.json } }
    nodeSelector: { kubernetes.io/os: linux, disk: ssd }
    readinessGates: [{ conditionType: example.com/in }]
    tolerations:
      [{ key: z, value: v, effect: NoSchedule }, { operator: Exists }, { key: a, operator: Exists }]
    topologySpreadConstraints:
      - { topologyKey: zone, maxSkew: 2, whenUnsatisfiable: ScheduleAnyway }
      - {
          topologyKey: host,
          maxSkew: 1,
          whenUnsatisfiable: DoNotSchedule,
          labelSelector: { matchLabels: { app: full } },
        }
    initContainers:
      [{ name: first, image: "busybox:1", command: [sh, -c], args: ["echo a\necho b"] }]
    containers:
      - name: main
        image: "nginx:1"
        securityContext: { seccompProfile: { type: Localhost, localhostProfile: c.json } }
        ports:
          [{ name: http, containerPort: 80 }, { containerPort: 53, hostPort: 53, protocol: UDP }]
        resources: { requests: { cpu: 250m }, limits: { memory: 1Gi } }
        livenessProbe:
          { httpGet: { path: "health?all=1", port: http, scheme: HTTPS }, initialDelaySeconds: 5 }
        readinessProbe: { exec: { command: [cat, /ok] } }
        startupProbe: { grpc: { port: 9 }, failureThreshold: 30 }
        envFrom:
          [
            { configMapRef: { name: conf }, prefix: C_ },
            { secretRef: { name: keys, optional: true } },
          ]
        env:
          - { name: LINES, value: "a\nb" }
          - { name: EMPTY }
          - { name: SPACE, valueFrom: { fieldRef: { fieldPath: metadata.namespace } } }
          - { name: UID, valueFrom: { fieldRef: { fieldPath: metadata.uid } } }
          - { name: CORES, valueFrom: { resourceFieldRef: { resource: limits.cpu } } }
          - { name: ASKED, valueFrom: { resourceFieldRef: { resource: requests.cpu } } }
          - {
              name: MEGS,
              valueFrom: { resourceFieldRef: { resource: limits.memory, divisor: 1Mi } },
            }
          - { name: PASSWORD, valueFrom: { secretKeyRef: { name: keys, key: password } } }
          - {
              name: MODE,
              valueFrom: { configMapKeyRef: { name: conf, key: mode, optional: true } },
            }
        volumeMounts:
          [
            { name: tmp, mountPath: /tmp },
            { name: conf, mountPath: /etc/mode, subPath: mode, readOnly: true },
          ]
      - {
          name: side,
          image: "nginx:1",
          livenessProbe: { tcpSocket: { port: 80 } },
          volumeDevices: [{ name: data, devicePath: /dev/x }],
        }
    volumes:
      - { name: tmp, emptyDir: { medium: Memory, sizeLimit: 1Gi } }
      - { name: conf, configMap: { name: conf } }
      - { name: keys, secret: { secretName: keys, optional: true } }
      - { name: data, persistentVolumeClaim: { claimName: data } }
      - { name: host, hostPath: { path: /var/log } }
      - { name: share, nfs: { server: nas, path: /x } }
      - { name: inline, csi: { driver: d.example.com, volumeAttributes: { a: "1", b: "2" } } }
      - {
          name: both,
          projected:
            { sources: [{ secret: { name: keys } }, { serviceAccountToken: { path: t } }] },
        }
      - {
          name: me,
          downwardAPI: { items: [{ path: l, fieldRef: { fieldPath: metadata.labels } }] },
        }
      - name: scratch
        ephemeral:
          {
            volumeClaimTemplate:
              {
                metadata: { labels: { a: b, c: d } },
                spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } },
              },
          }
- apiVersion: apps/v1
  kind: Deployment
  metadata: { name: full }
  spec:
    replicas: 0
    strategy: { type: Recreate }
    selector: { matchExpressions: [{ key: tier, operator: In, values: [b, a] }] }
    template: { metadata: { labels: { tier: a }, annotations: { a: b, c: "d\ne" } }, spec: *full }
- apiVersion: apps/v1
  kind: Deployment
  metadata: { name: web }
  spec:
    replicas: 4
    selector: { matchLabels: { app: web } }
    template:
      metadata: { labels: { app: web } }
      spec:
        &plain {
          containers:
            [
              {
                name: web,
                image: "nginx:1",
                resources: { requests: { cpu: 100m, memory: 100Mi } },
              },
            ],
        }
- {
    apiVersion: v1,
    kind: ReplicationController,
    metadata: { name: old },
    spec: { template: { metadata: { labels: { app: old } }, spec: *plain } },
  }
- {
    apiVersion: apps/v1,
    kind: DaemonSet,
    metadata: { name: agent },
    spec:
      {
        selector: { matchLabels: { app: agent } },
        template: { metadata: { labels: { app: agent } }, spec: *plain },
      },
  }
- apiVersion: apps/v1
  kind: StatefulSet
  metadata: { name: db }
  spec:
    selector: { matchLabels: { app: db } }
    template: { metadata: { labels: { app: db } }, spec: *plain }
    volumeClaimTemplates:
      [
        {
          metadata: { name: disk, annotations: { a: b } },
          spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } },
        },
      ]
- apiVersion: batch/v1
  kind: Job
  metadata: { name: pack }
  spec:
    completionMode: Indexed
    completions: 2
    activeDeadlineSeconds: 600
    ttlSecondsAfterFinished: 900
    template:
      &once {
        spec:
          {
            restartPolicy: Never,
            containers: [{ name: c, image: "busybox:1", command: [sh, -c, exit 0] }],
          },
      }
- {
    apiVersion: batch/v1,
    kind: CronJob,
    metadata: { name: nightly },
    spec:
      {
        schedule: 0 3 * * *,
        startingDeadlineSeconds: 30,
        jobTemplate: { spec: { template: *once } },
      },
  }
- {
    apiVersion: v1,
    kind: Pod,
    metadata: { name: crashing },
    spec: { containers: [{ name: c, image: "busybox:1", command: [sh, -c, exit 3] }] },
  }
- {
    apiVersion: v1,
    kind: Pod,
    metadata: { name: member, namespace: team },
    spec: { containers: [{ name: c, image: "nginx:1" }] },
  }
- apiVersion: autoscaling/v2
  kind: HorizontalPodAutoscaler
  metadata: { name: web }
  spec:
    scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: web }
    minReplicas: 4
    maxReplicas: 5
    behavior: { scaleDown: { stabilizationWindowSeconds: 60 } }
    metrics:
      - {
          type: Resource,
          resource: { name: cpu, target: { type: Utilization, averageUtilization: 50 } },
        }
      - {
          type: ContainerResource,
          containerResource:
            { name: memory, container: web, target: { type: AverageValue, averageValue: 1Gi } },
        }
      - {
          type: Pods,
          pods: { metric: { name: rate }, target: { type: AverageValue, averageValue: 1k } },
        }
      - {
          type: External,
          external: { metric: { name: queue }, target: { type: Value, value: "30" } },
        }
      - {
          type: Object,
          object:
            {
              metric: { name: hits },
              describedObject: { apiVersion: v1, kind: Service, name: web },
              target: { type: Value, value: "5" },
            },
        }
- {
    apiVersion: policy/v1,
    kind: PodDisruptionBudget,
    metadata: { name: web },
    spec: { maxUnavailable: 1, selector: { matchLabels: { app: web } } },
  }
- {
    apiVersion: v1,
    kind: Service,
    metadata: { name: web },
    spec:
      {
        type: LoadBalancer,
        externalTrafficPolicy: Local,
        selector: { app: web },
        ports: [{ name: http, port: 80 }, { name: admin, port: 81, targetPort: admin }],
      },
  }
- {
    apiVersion: v1,
    kind: Service,
    metadata: { name: headless },
    spec: { clusterIP: None, selector: { app: nobody }, ports: [{ port: 80 }] },
  }
- {
    apiVersion: v1,
    kind: Service,
    metadata: { name: away },
    spec: { type: ExternalName, externalName: example.com },
  }
- {
    apiVersion: networking.k8s.io/v1,
    kind: IngressClass,
    metadata: { name: gate },
    spec: { controller: example.com/gate, parameters: { kind: Gate, name: g } },
  }
- apiVersion: networking.k8s.io/v1
  kind: Ingress
  metadata: { name: web }
  spec:
    ingressClassName: gate
    tls: [{ hosts: [a.example.com], secretName: keys }, { hosts: [b.example.com] }]
    rules:
      - host: a.example.com
        http:
          paths:
            - {
                path: /,
                pathType: Prefix,
                backend: { service: { name: web, port: { name: http } } },
              }
            - {
                path: /gone,
                pathType: Exact,
                backend: { service: { name: gone, port: { number: 80 } } },
              }
- {
    apiVersion: networking.k8s.io/v1,
    kind: Ingress,
    metadata: { name: bare },
    spec: { defaultBackend: { resource: { kind: Bucket, name: b } } },
  }
- {
    apiVersion: networking.k8s.io/v1,
    kind: NetworkPolicy,
    metadata: { name: closed },
    spec: { podSelector: {} },
  }
- apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata: { name: web }
  spec:
    podSelector: { matchLabels: { app: web } }
    ingress:
      - {
          ports: [{ port: 80 }, { port: 90, endPort: 99 }, { protocol: UDP }],
          from: [{ podSelector: {}, namespaceSelector: { matchLabels: { a: b } } }],
        }
      - {}
    egress: [{ to: [{ ipBlock: { cidr: 10.0.0.0/8, except: [10.1.0.0/16] } }] }]
- apiVersion: rbac.authorization.k8s.io/v1
  kind: Role
  metadata: { name: mixed }
  rules:
    - {
        apiGroups: [apps],
        resources: [deployments/scale, deployments],
        verbs: [patch],
        resourceNames: [b, a],
      }
    - { apiGroups: [""], resources: [pods, services], verbs: [list, get] }
    - { apiGroups: [""], resources: [pods], verbs: [get, delete] }
- {
    apiVersion: rbac.authorization.k8s.io/v1,
    kind: RoleBinding,
    metadata: { name: mixed },
    roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: mixed },
    subjects: [{ kind: User, name: ann }],
  }
- apiVersion: apiextensions.k8s.io/v1
  kind: CustomResourceDefinition
  metadata: { name: pods.example.com }
  spec:
    group: example.com
    scope: Namespaced
    names: { plural: pods, kind: Pod }
    versions:
      [
        {
          name: v1,
          served: true,
          storage: true,
          schema: { openAPIV3Schema: { type: object, x-kubernetes-preserve-unknown-fields: true } },
        },
      ]
- apiVersion: example.com/v1
  kind: Pod
  metadata: { name: custom }
  spec:
    {
      baseUrl: x,
      podIPs: [[1, a], { HTTPServer: true }],
      with-hyphen: 1.5,
      ipv4: {},
      nothing: null,
      big: 12345678,
      tiny: 0.00001,
    }
