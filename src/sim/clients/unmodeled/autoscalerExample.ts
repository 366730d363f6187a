/**
 * A built-in substitute for php-apache.yaml, which the HorizontalPodAutoscaler Walkthrough on
 * kubernetes.io applies from a URL.
 */

export const AUTOSCALER_EXAMPLE_URL =
  /^https?:\/\/(k8s\.io|kubernetes\.io|raw\.githubusercontent\.com\/kubernetes\/website\/\w+\/content\/\w+)\/examples\/application\/php-apache\.yaml$/;

export const AUTOSCALER_EXAMPLE_MANIFEST = `# A web server that needs 100 ms of CPU for each request, and a Service for it.
apiVersion: apps/v1
kind: Deployment
metadata: { name: php-apache }
spec:
  selector: { matchLabels: { run: php-apache } }
  template:
    metadata: { labels: { run: php-apache } }
    spec:
      containers:
      - name: php-apache
        image: registry.k8s.io/hpa-example
        ports: [{ containerPort: 80 }]
        # The autoscaler's percentages refer to the request.
        resources: { requests: { cpu: 200m }, limits: { cpu: 500m } }
---
apiVersion: v1
kind: Service
metadata: { name: php-apache, labels: { run: php-apache } }
spec:
  selector: { run: php-apache }
  ports: [{ port: 80 }]
`;
