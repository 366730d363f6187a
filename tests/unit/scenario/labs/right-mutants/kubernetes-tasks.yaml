# By lesson, the mutants of its solution that pass, and why each is a right answer.
affinity:
  "step 1: pod.yaml: name: app → appx": The container may have any name.
  "step 1: pod.yaml: weight: 100 → 50": Any weight favors the SSD.
anti-affinity:
  'step 1: "maxUnavailable":1 → 2': The task allows downtime.
apply-journey:
  "step 1: pod.yaml: name: app → appx": The container may have any name.
custom-scheduler:
  "step 1: pod.yaml: name: app → appx": The container may have any name.
etc-to-etcd:
  "step 1: member: e1 → 2": Any member takes the request.
feasible:
  "step 1: dropped": The step only looks.
field-ownership:
  "step 1: web.yaml: name: web → webx": The container may have any name.
  "step 1: web.yaml: replicas: 3 → 2": The command leaves that line out.
  "step 1: web.yaml: replicas: 3 → 4": The command leaves that line out.
lease-expires:
  "step 1: member: e1 → 2": Any member takes the request.
near-data:
  "step 1: pod.yaml: name: app → appx": The container may have any name.
one-binary:
  "step 1: dropped": The step only looks.
  "step 1: -n kube-system → kube-systemx": The step only looks.
preemption:
  "step 1: pod.yaml: name: app → appx": The container may have any name.
rbac:
  "step 1: rolebinding read → readx": The binding may have any name.
reconcile-loop:
  "step 1: app=debug → debugx": Any other value releases the pods.
rejected:
  'step 1: "pods":"2 → 3': The quota may be larger than needed.
revisions-watch:
  "step 1: member: e1 → 2": Any member takes the request.
score:
  "step 1: ./weight: 4 → 3": Any weight from 3 wins.
  "step 1: ./weight: 4 → 5": Any weight from 3 wins.
stateful:
  "step 2: --wait=false → true": Waiting changes nothing.
work-queue:
  'step 1: "pods":"5 → 6': The quota may be larger than needed.
zero-of-three:
  "step 1: --requests=cpu=200 → 100": Smaller requests fit too.
  "step 1: memory=256 → 128": Smaller requests fit too.
