apiVersion: orrery/v1
kind: Scenario
metadata: { name: big, title: Big }
until: 120s
cluster: { nodes: 100 }
objects:
  - {
      apiVersion: apps/v1,
      kind: Deployment,
      metadata: { name: web },
      spec:
        {
          replicas: 500,
          selector: { matchLabels: { app: web } },
          template:
            {
              metadata: { labels: { app: web } },
              spec: { containers: [{ name: web, image: "nginx:1.27" }] },
            },
        },
    }
timeline:
  - { at: 40s, do: setImage, object: deployment/web, image: "nginx:1.28" }
expect:
  - { path: objects.deployments.default/web.status.updatedReplicas, equals: 500 }
