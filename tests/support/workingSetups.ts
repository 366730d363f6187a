/** Clusters in which everything works, and commands that show so without the help of "Why?". */

import { CLUSTERS } from './faultCatalog';

export interface Goal {
  /** What `orrery why` is asked about once the goal is lost. `last` asks about `test` itself. */
  readonly ask: string;
  /** A line that succeeds while the goal is met. */
  readonly test: string;
}

export interface Setup {
  readonly name: string;
  readonly cluster: object;
  readonly lines: readonly string[];
  /** Harmless lines that use the setup anew, and so bring a dormant fault to light. */
  readonly exercise: readonly string[];
  readonly goals: readonly Goal[];
  /** The machines whose files are mutated. Without any, objects are. */
  readonly machines?: readonly string[];
}

const apply = (apiVersion: string, kind: string, name: string, spec: object): string =>
  `echo '${JSON.stringify({ apiVersion, kind, metadata: { name }, spec })}' | kubectl apply -f -`;

function deploy(
  name: string,
  container: object,
  podSpec: object = {},
  kind = 'Deployment',
): string {
  const labels = { app: name };
  const containers = [{ name: 'main', image: 'nginx:1.27', ...container }];
  const spec = { terminationGracePeriodSeconds: 1, containers, ...podSpec };
  return apply('apps/v1', kind, name, {
    selector: { matchLabels: labels },
    template: { metadata: { labels }, spec },
  });
}

const script = (text: string, image = 'busybox:1.28') => ({ image, command: ['sh', '-c', text] });

const hasField = (object: string, path: string, value: string): Goal => ({
  ask: object,
  test: `kubectl get ${object} -o jsonpath='{${path}}' | grep -q '${value}'`,
});

function isRolledOut(object: string): Goal {
  const count = object.startsWith('daemonset') ? 'numberReady' : 'readyReplicas';
  const hasPods = hasField(object, `.status.${count}`, '[1-9]');
  return { ask: object, test: `kubectl rollout status ${object} --timeout=1s && ${hasPods.test}` };
}

const hasCondition = (object: string, type: string): Goal => ({
  ask: object,
  test: `kubectl wait --for=condition=${type} ${object} --timeout=1s`,
});

/** Ignores the trace of `sh -x`, which a mutation may turn on without any harm. */
const hasLastLogLine = (object: string, pattern: string): Goal => ({
  ask: object,
  test: `kubectl logs ${object} | grep -v '^+ ' | tail -1 | grep -q '${pattern}'`,
});

const RECREATE_PODS = 'kubectl delete pods -l app --wait=false --request-timeout=2s';

export const SETUPS: readonly Setup[] = [
  {
    name: 'an application that waits for its database',
    cluster: { nodes: 2 },
    lines: [
      'kubectl create configmap settings --from-literal=DB=db',
      'kubectl create secret generic login --from-literal=password=abc',
      deploy('db', {
        ports: [{ name: 'http', containerPort: 80 }],
        readinessProbe: { httpGet: { path: '/', port: 80 } },
        env: [{ name: 'P', valueFrom: { secretKeyRef: { name: 'login', key: 'password' } } }],
      }),
      'kubectl expose deployment db --port=80 --target-port=http',
      deploy(
        'app',
        {},
        {
          initContainers: [
            {
              name: 'wait',
              envFrom: [{ configMapRef: { name: 'settings' } }],
              ...script('until wget -qO- -T 2 $DB; do sleep 5; done'),
            },
          ],
        },
      ),
      deploy(
        'poller',
        script('while true; do wget -qO /dev/null -T 2 db && echo ok; sleep 5; done'),
      ),
    ],
    exercise: [RECREATE_PODS],
    goals: [
      isRolledOut('deployment/db'),
      isRolledOut('deployment/app'),
      hasLastLogLine('deployment/poller', '^ok$'),
      { ...hasField('endpoints/db', '.subsets[0].addresses[0].ip', '10'), ask: 'service/db' },
    ],
  },
  {
    name: 'clients of the API',
    cluster: { nodes: 1 },
    lines: [
      'kubectl create serviceaccount reader',
      'kubectl create role reader --verb=list --resource=pods',
      'kubectl create rolebinding reader --role=reader --serviceaccount=default:reader',
      deploy(
        'lister',
        script('while true; do kubectl get pods -o name; sleep 10; done', 'bitnami/kubectl'),
        { serviceAccountName: 'reader' },
      ),
      apply('batch/v1', 'CronJob', 'report', {
        schedule: '* * * * *',
        jobTemplate: {
          spec: {
            backoffLimit: 0,
            template: {
              spec: {
                restartPolicy: 'Never',
                serviceAccountName: 'reader',
                containers: [{ name: 'main', ...script('kubectl get pods', 'bitnami/kubectl') }],
              },
            },
          },
        },
      }),
    ],
    exercise: [RECREATE_PODS, 'kubectl delete jobs --all'],
    goals: [
      hasLastLogLine('deployment/lister', '^pod/'),
      { ask: 'cronjob/report', test: 'kubectl get jobs | grep -q Complete' },
      { ask: 'last', test: 'kubectl get pods --as=system:serviceaccount:default:reader' },
    ],
  },
  {
    name: 'storage and placement',
    cluster: { nodes: 2, storage: 'local' },
    lines: [
      'kubectl label node node-a disk=ssd',
      'kubectl create priorityclass high --value=100',
      apply('v1', 'PersistentVolumeClaim', 'data', {
        accessModes: ['ReadWriteOnce'],
        resources: { requests: { storage: '1Gi' } },
      }),
      deploy(
        'store',
        { volumeMounts: [{ name: 'data', mountPath: '/data' }] },
        {
          priorityClassName: 'high',
          nodeSelector: { disk: 'ssd' },
          volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }],
        },
        'StatefulSet',
      ),
      deploy('agent', {}, { nodeSelector: { disk: 'ssd' } }, 'DaemonSet'),
    ],
    exercise: [RECREATE_PODS],
    goals: [
      isRolledOut('statefulset/store'),
      isRolledOut('daemonset/agent'),
      hasField('pvc/data', '.status.phase', 'Bound'),
      hasCondition('node/node-a', 'Ready'),
    ],
  },
  {
    name: 'policies around an autoscaler',
    cluster: { nodes: 2, metrics: true },
    lines: [
      apply('v1', 'LimitRange', 'defaults', {
        limits: [{ type: 'Container', defaultRequest: { cpu: '100m' } }],
      }),
      'kubectl create quota team --hard=pods=8,requests.memory=1Gi',
      deploy('web', { resources: { requests: { memory: '64Mi' } } }),
      'kubectl autoscale deployment web --cpu=50% --min=2 --max=3',
      'kubectl create pdb web --selector=app=web --min-available=1',
    ],
    exercise: [RECREATE_PODS],
    goals: [
      isRolledOut('deployment/web'),
      hasCondition('hpa/web', 'ScalingActive'),
      hasCondition('hpa/web', 'AbleToScale'),
      hasCondition('pdb/web', 'DisruptionAllowed'),
    ],
  },
  {
    name: 'the files of a kubeadm cluster',
    cluster: CLUSTERS.kubeadm,
    machines: ['controlplane', 'node01'],
    lines: [deploy('web', {})],
    exercise: [
      'ssh node01 "systemctl daemon-reload; systemctl restart kubelet"',
      'crictl stop $(crictl ps -q --name kube-scheduler)',
      RECREATE_PODS,
    ],
    goals: [isRolledOut('deployment/web'), hasCondition('node/node01', 'Ready')],
  },
];
