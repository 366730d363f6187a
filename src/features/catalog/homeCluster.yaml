# The run behind the home page's map. The build draws its end.
apiVersion: orrery/v1
kind: Scenario
metadata:
  name: home
  title: Home
until: 50s
cluster:
  nodes:
    - { name: node-a, zone: a }
    - { name: node-b, zone: b }
    - { name: node-c, zone: c }
  cloud: {}
objects:
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata: { name: db }
    spec:
      replicas: 1
      selector: { matchLabels: { app: db } }
      template:
        metadata: { labels: { app: db } }
        spec:
          containers:
            - name: db
              image: "postgres:17"
              env: [{ name: POSTGRES_PASSWORD, value: example }]
              resources: { requests: { cpu: 2 } }
  - apiVersion: apps/v1
    kind: Deployment
    metadata: { name: cache }
    spec:
      replicas: 2
      selector: { matchLabels: { app: cache } }
      template:
        metadata: { labels: { app: cache } }
        spec:
          containers: [{ name: cache, image: "redis:7", resources: { requests: { cpu: 500m } } }]
  - apiVersion: apps/v1
    kind: Deployment
    metadata: { name: web }
    spec:
      replicas: 1
      selector: { matchLabels: { app: web } }
      template:
        metadata: { labels: { app: web } }
        spec:
          containers: [{ name: web, image: "nginx:1.27", resources: { requests: { cpu: 1 } } }]
  - apiVersion: v1
    kind: Service
    metadata: { name: web }
    spec: { type: LoadBalancer, selector: { app: web }, ports: [{ port: 80 }] }
timeline:
  - { at: 40s, do: kubectl, command: kubectl scale deploy/web --replicas=4 }
