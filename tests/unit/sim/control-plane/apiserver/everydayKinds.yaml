# What people write most, with the features of public manifests. The part of a name before its dash is the kind.
Pod:
  spec:
    automountServiceAccountToken: false
    os: { name: linux }
    hostAliases: [{ ip: 10.0.0.1, hostnames: [a] }]
    dnsPolicy: None
    dnsConfig: { nameservers: [10.0.0.2], searches: [a.io], options: [{ name: ndots }] }
    readinessGates: [{ conditionType: a }]
    imagePullSecrets: [{ name: a }]
    securityContext: { runAsUser: 1, fsGroup: 1, seccompProfile: { type: RuntimeDefault } }
    volumes: [{ name: v, emptyDir: { medium: Memory, sizeLimit: 1Gi } }]
    initContainers:
      - {
          name: i,
          image: a,
          restartPolicy: Always,
          startupProbe: { exec: { command: [a] } },
          lifecycle: {},
        }
    containers:
      - name: c
        image: a
        terminationMessagePolicy: File
        ports: [{ name: a, containerPort: 80, hostPort: 80 }]
        env:
          [
            { name: A, value: a },
            { name: B, valueFrom: { resourceFieldRef: { resource: limits.cpu } } },
          ]
        volumeMounts:
          [{ name: v, mountPath: /v, subPath: a, readOnly: true, mountPropagation: None }]
        lifecycle: { postStart: { httpGet: { port: 80 } }, preStop: { sleep: { seconds: 5 } } }
        readinessProbe: { httpGet: { port: a, httpHeaders: [{ name: Cookie, value: a }] } }
        securityContext:
          { runAsGroup: 1, allowPrivilegeEscalation: false, capabilities: { drop: [all] } }
Pod-volumes:
  spec:
    automountServiceAccountToken: false
    containers: [{ name: c, image: a }]
    volumes:
      - { name: a, nfs: { server: a, path: /a } }
      - { name: b, csi: { driver: a } }
      - name: c
        projected:
          sources:
            - serviceAccountToken: { path: t }
            - secret: { name: a, items: [{ key: a, path: a }] }
            - downwardAPI: { items: [{ path: b, fieldRef: { fieldPath: metadata.name } }] }
      - name: d
        ephemeral:
          {
            volumeClaimTemplate:
              {
                spec:
                  &claim {
                    accessModes: [ReadWriteOnce],
                    resources: { requests: { storage: 1Gi } },
                  },
              },
          }
ReplicaSet-old:
  spec:
    selector: { matchLabels: { a: b } }
    template:
      metadata:
        labels: { a: b }
        annotations:
          scheduler.alpha.kubernetes.io/critical-pod: ""
          seccomp.security.alpha.kubernetes.io/pod: runtime/default
          container.apparmor.security.beta.kubernetes.io/c: runtime/default
      spec:
        affinity:
          nodeAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
              nodeSelectorTerms:
                [&term { matchExpressions: [{ key: beta.kubernetes.io/os, operator: Exists }] }]
            preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 1, preference: *term }]
          podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: a }] }
        topologySpreadConstraints:
          [
            {
              maxSkew: 1,
              topologyKey: failure-domain.beta.kubernetes.io/zone,
              whenUnsatisfiable: DoNotSchedule,
            },
          ]
        containers: [{ name: c, image: a }]
        volumes:
          - { name: a, iscsi: { targetPortal: a, iqn: "iqn.2001-04.com.example:a", lun: 0 } }
          - { name: b, rbd: &rbd { monitors: [a], image: a } }
          - { name: c, azureDisk: { diskName: a, diskURI: "https://a/b.vhd" } }
          - { name: d, scaleIO: { gateway: a, system: a, volumeName: a, secretRef: { name: a } } }
          - { name: e, gitRepo: { repository: a } }
          - {
              name: g,
              downwardAPI:
                {
                  items:
                    [{ path: a, resourceFieldRef: { containerName: c, resource: limits.cpu } }],
                },
            }
PersistentVolume-old:
  { spec: { capacity: { storage: 1Gi }, accessModes: [ReadWriteOnce], rbd: *rbd } }
PersistentVolumeClaim-old:
  {
    metadata: { name: x, annotations: { volume.beta.kubernetes.io/storage-class: a } },
    spec: *claim,
  }
Deployment:
  spec:
    minReadySeconds: 1
    paused: true
    strategy: { type: RollingUpdate, rollingUpdate: { maxSurge: 200% } }
    selector: { matchLabels: { a: b } }
    template:
      metadata: { labels: { a: b } }
      spec:
        hostNetwork: true
        nodeName: a
        priorityClassName: a
        containers: [{ name: c, image: a, ports: [{ containerPort: 80, hostPort: 80 }] }]
Service:
  spec:
    type: LoadBalancer
    externalTrafficPolicy: Local
    internalTrafficPolicy: Local
    sessionAffinity: ClientIP
    externalIPs: [192.0.2.1]
    loadBalancerSourceRanges: [10.0.0.0/8]
    ipFamilyPolicy: PreferDualStack
    ports:
      [
        { name: a, port: 53, targetPort: a, nodePort: 30053 },
        { name: b, port: 53, protocol: UDP, nodePort: 30053 },
      ]
Service-headless:
  { spec: { type: ClusterIP, clusterIP: None, selector: { a: b }, ports: [{ port: 80 }] } }
