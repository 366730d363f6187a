# What people paste first, in small: a shop with its cache, an ingress controller, a metrics server, a network agent.
apiVersion: orrery/v1
kind: Scenario
metadata: { name: popular, title: Popular manifests }
cluster: { nodes: 2, etcd: { members: 1 } }
until: 1m
---
---
# A document of nothing but a comment, as templates leave them.
---
apiVersion: v1
kind: Namespace
metadata: { name: edge, labels: { pod-security.kubernetes.io/enforce: privileged } }
---
apiVersion: v1
kind: ServiceAccount
metadata: { name: edge, namespace: edge }
automountServiceAccountToken: true
---
# KYAML
{
  apiVersion: "v1",
  kind: "Secret",
  metadata: { name: "shop" },
  stringData:
    {
      password: "\
        two\n\
        lines\
        ",
    },
}
---
apiVersion: v1
kind: ConfigMap
metadata: { name: scripts, creationTimestamp: null }
data: null
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: shop }
spec:
  minReadySeconds: 0
  strategy: { rollingUpdate: { maxUnavailable: 0 } }
  selector: { matchLabels: { app: shop } }
  template:
    metadata: { labels: { app: shop }, annotations: { prometheus.io/scrape: "true" } }
    spec:
      nodeSelector: { beta.kubernetes.io/os: linux }
      securityContext: { fsGroup: 1000, runAsNonRoot: yes, runAsUser: 1000 }
      containers:
        - name: server
          image: registry.example.com/shop/front:v0.10.2
          ports: [{ name: grpc, containerPort: 5050 }]
          env:
            - { name: PASSWORD, valueFrom: { secretKeyRef: { name: shop, key: password } } }
            - { name: VERSION, valueFrom: { fieldRef: { fieldPath: "metadata.labels['app']" } } }
            - { name: CORES, valueFrom: { resourceFieldRef: { resource: limits.cpu } } }
          envFrom: [{ secretRef: { name: absent, optional: true } }]
          readinessProbe: { grpc: { port: 5050 } }
          resources: { limits: { cpu: 0.2, memory: 128Mi } }
          securityContext:
            { capabilities: { drop: [all], add: [NET_BIND_SERVICE] }, readOnlyRootFilesystem: true }
          volumeMounts:
            - { name: scripts, mountPath: /bin/own }
            - { name: keys, mountPath: /keys }
            - { name: tmp, mountPath: /tmp }
        - { name: cache, image: "redis:alpine", readinessProbe: { tcpSocket: { port: 6379 } } }
      volumes:
        - { name: scripts, configMap: { name: scripts, defaultMode: 0755 } }
        - { name: keys, secret: { secretName: shop } }
        - { name: tmp, emptyDir: { medium: Memory } }
---
apiVersion: autoscaling/v1
kind: HorizontalPodAutoscaler
metadata: { name: shop }
spec:
  scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: shop }
  maxReplicas: 9
  targetCPUUtilizationPercentage: 50
---
apiVersion: v1
kind: List
items:
  - apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata: { name: shop }
    spec:
      rules:
        - http:
            paths:
              - path: /
                pathType: Prefix
                backend: { service: { name: shop, port: { name: grpc } } }
  - apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: { name: nothing }
    spec: { podSelector: {} }
  - apiVersion: networking.k8s.io/v1
    kind: IngressClass
    metadata: { name: edge }
    spec: { controller: example.com/edge }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: { name: "system:edge", labels: { rbac.authorization.k8s.io/aggregate-to-view: "true" } }
rules: [{ apiGroups: [""], resources: [nodes/metrics], verbs: [get] }]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: edge, namespace: kube-system }
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: extension-apiserver-authentication-reader
subjects: [{ kind: ServiceAccount, name: edge, namespace: edge }]
---
apiVersion: v1
kind: Service
metadata: { name: edge, namespace: edge }
spec:
  type: LoadBalancer
  externalTrafficPolicy: Local
  ipFamilies: [IPv4]
  ipFamilyPolicy: SingleStack
  selector: { app: edge }
  ports: [{ name: https, appProtocol: https, port: 443, targetPort: https }]
---
apiVersion: apps/v1
kind: DaemonSet
metadata: { name: edge, namespace: edge }
spec:
  selector: { matchLabels: { app: edge } }
  template:
    metadata: { labels: { app: edge } }
    spec:
      serviceAccount: edge
      hostNetwork: true
      priorityClassName: system-node-critical
      tolerations: [{ operator: Exists, effect: NoSchedule }]
      initContainers:
        [{ name: install, image: "example.com/edge:v1", command: [cp], args: [-f, /a, /run/b] }]
      containers:
        - name: agent
          image: example.com/edge:v1@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef
          args: [/agent, --namespace=$(NAMESPACE)]
          env: [{ name: NAMESPACE, valueFrom: { fieldRef: { fieldPath: metadata.namespace } } }]
          lifecycle: { preStop: { exec: { command: [/leave] } } }
          securityContext: { privileged: false, allowPrivilegeEscalation: true }
          ports: [{ name: https, containerPort: 8443 }]
          livenessProbe: { httpGet: { path: /livez, port: https, scheme: HTTPS } }
          readinessProbe: { httpGet: { path: /healthz, port: 10254 } }
          volumeMounts: [{ name: lock, mountPath: /run/lock }]
      volumes: [{ name: lock, hostPath: { path: /run/lock, type: FileOrCreate } }]
---
apiVersion: batch/v1
kind: Job
metadata: { name: certificate, namespace: edge }
spec:
  ttlSecondsAfterFinished: 0
  template:
    metadata: { name: certificate }
    spec: { restartPolicy: OnFailure, containers: [{ name: make, image: busybox }] }
---
apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata: { name: v1beta1.metrics.k8s.io }
spec:
  group: metrics.k8s.io
  version: v1beta1
  groupPriorityMinimum: 100
  versionPriority: 100
  insecureSkipTLSVerify: true
  service: { name: edge, namespace: edge }
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: { name: edge }
webhooks:
  - name: validate.edge.example.com
    admissionReviewVersions: [v1]
    sideEffects: None
    clientConfig: { service: { name: edge, namespace: edge, path: /ingresses } }
    rules:
      - apiGroups: [networking.k8s.io]
        apiVersions: [v1]
        operations: [CREATE, UPDATE]
        resources: [ingresses]
