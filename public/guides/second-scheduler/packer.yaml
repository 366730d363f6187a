apiVersion: v1
kind: ServiceAccount
metadata:
  name: packer
  namespace: kube-system
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: packer
  namespace: kube-system
data:
  config.yaml: |
    apiVersion: kubescheduler.config.k8s.io/v1
    kind: KubeSchedulerConfiguration
    leaderElection:
      leaderElect: false
    profiles:
      - schedulerName: packer
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: packer
  namespace: kube-system
spec:
  selector:
    matchLabels: { app: packer }
  template:
    metadata:
      labels: { app: packer }
    spec:
      serviceAccountName: packer
      containers:
        - name: scheduler
          image: registry.k8s.io/kube-scheduler:v1.37.0
          command: [kube-scheduler, --config=/etc/packer/config.yaml]
          volumeMounts:
            - { name: config, mountPath: /etc/packer }
      volumes:
        - name: config
          configMap: { name: packer }
