apiVersion: apps/v1
kind: Deployment
metadata:
  name: batch
spec:
  replicas: 4
  selector:
    matchLabels: { app: batch }
  template:
    metadata:
      labels: { app: batch }
    spec:
      schedulerName: packer
      containers:
        - name: worker
          image: nginx
          resources:
            requests: { cpu: 200m, memory: 256Mi }
