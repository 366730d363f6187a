cluster:
  nodes:
    - name: node-a
      disk: 20Gi # the default is 50Gi
      eviction: # evictionHard, evictionSoft and so on in a KubeletConfiguration
        hard: { memory.available: 100Mi, nodefs.available: 10%, imagefs.available: 15% }
        soft: { memory.available: 1Gi }
        softGracePeriod: { memory.available: 30s }
        maxPodGracePeriod: 10
        pressureTransitionPeriod: 1m # how long a condition outlasts its cause; the default is 5m
timeline:
  - { at: 5s, do: afflict, pod: app=web, to: leak }
  - { at: 6s, do: fill, target: node-a, what: disk, leaves: 1Gi }
  - { at: 9s, do: fill, target: node-a, what: disk, leaves: all }
