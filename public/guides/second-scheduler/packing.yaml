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
        plugins:
          score:
            disabled: [{ name: '*' }]
            enabled: [{ name: NodeResourcesFit }]
        pluginConfig:
          - name: NodeResourcesFit
            args:
              scoringStrategy: { type: MostAllocated }
