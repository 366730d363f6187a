# One search in four shards that know nothing of each other; cli.md says how to run it.
apiVersion: batch/v1
kind: Job
metadata:
  name: orrery-find
spec:
  completionMode: Indexed
  # The number of shards: it stands once more behind --shard.
  completions: 4
  parallelism: 4
  backoffLimit: 4
  podFailurePolicy:
    rules:
      # An evicted shard starts again and finds the same runs.
      - action: Ignore
        onPodConditions:
          - type: DisruptionTarget
      # A fault of the model (1) or of the call (2) would only come again.
      - action: FailJob
        onExitCodes:
          operator: In
          values: [1, 2]
  template:
    spec:
      restartPolicy: Never
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: find
          # No registry has it: build it from find.Dockerfile, and write here where you have put it.
          image: localhost/orrery-find:local
          command: [orrery, find]
          args:
            - broken-promise
            - --off=oneVotePerTerm
            - --budget=20000
            # The Job controller adds this variable to the pod, and the kubelet puts its value here: no shell is needed.
            - --shard=$(JOB_COMPLETION_INDEX)/4
            - --json
          resources:
            requests:
              cpu: 1
              memory: 512Mi
            limits:
              # A shard starts one worker for each core of this limit.
              cpu: 1
              memory: 1Gi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop: [ALL]
