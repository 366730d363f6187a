/** Generates kubectl command lines from the commands' definitions, and the objects that they name. */

import fc from 'fast-check';
import { GLOBAL_FLAGS } from '../../src/sim/clients/kubectl/cli/commandLine';
import { KUBECTL_COMMANDS } from '../../src/sim/clients/kubectl/cli/kubectlCommands';
import type { KubectlCommand } from '../../src/sim/clients/kubectl/cli/program';
import { batchJob, webAutoscaler, webDeployment } from './kubeCluster';

const { selector, template } = webDeployment(1).spec;
const createObject = (apiVersion: string, kind: string, name: string, rest: object) => ({
  ...{ apiVersion, kind, metadata: { name, labels: { app: 'web' }, annotations: { a: 'b' } } },
  ...rest,
});
const container = {
  ...{ name: 'web', image: 'nginx:1', env: [{ name: 'A', value: '1' }] },
  ...{ ports: [{ containerPort: 80 }], resources: { requests: { cpu: '10m' } } },
  readinessProbe: { httpGet: { path: '/', port: 80 } },
};
export const CLUSTER_OBJECTS = [
  webDeployment(1),
  batchJob('once', 'sleep 1'),
  webAutoscaler(1, 2),
  createObject('v1', 'Pod', 'lone', {
    spec: { containers: [container], volumes: [{ name: 'v', configMap: { name: 'conf' } }] },
  }),
  createObject('v1', 'Service', 'web', {
    spec: { selector: { app: 'web' }, ports: [{ port: 80 }] },
  }),
  createObject('v1', 'ConfigMap', 'conf', { data: { a: '1' } }),
  createObject('v1', 'Secret', 'conf', { stringData: { a: '1' } }),
  createObject('apps/v1', 'StatefulSet', 'db', {
    spec: { selector, template, serviceName: 'web' },
  }),
  createObject('apps/v1', 'DaemonSet', 'agent', { spec: { selector, template } }),
  createObject('batch/v1', 'CronJob', 'once', {
    spec: { schedule: '0 3 * * *', jobTemplate: { spec: batchJob('once', 'true').spec } },
  }),
  createObject('policy/v1', 'PodDisruptionBudget', 'web', { spec: { selector, minAvailable: 1 } }),
];
/** These objects are only used in manifest files. */
export const OTHER_OBJECTS = [
  createObject('v1', 'Node', 'other', {
    spec: { taints: [{ key: 'k', effect: 'NoSchedule' }] },
    status: { capacity: { cpu: '1' } },
  }),
  createObject('v1', 'Namespace', 'other', {}),
  createObject('v1', 'PersistentVolumeClaim', 'other', {
    spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
  }),
  createObject('v1', 'ResourceQuota', 'other', { spec: { hard: { pods: '9' } } }),
  createObject('v1', 'LimitRange', 'other', {
    spec: { limits: [{ type: 'Container', max: { cpu: '1' } }] },
  }),
  createObject('networking.k8s.io/v1', 'NetworkPolicy', 'other', {
    spec: {
      podSelector: selector,
      ingress: [{ from: [{ podSelector: selector }], ports: [{ port: 80 }] }],
    },
  }),
  createObject('rbac.authorization.k8s.io/v1', 'Role', 'other', {
    rules: [{ verbs: ['get'], apiGroups: [''], resources: ['pods'] }],
  }),
  createObject('rbac.authorization.k8s.io/v1', 'RoleBinding', 'other', {
    roleRef: { kind: 'Role', name: 'other' },
    subjects: [{ kind: 'User', name: 'web' }],
  }),
];

export const oneOfWords = (words: string) => fc.constantFrom(...words.trim().split(/\s+/));
export const junk = fc.oneof(
  oneOfWords(`__proto__ constructor toString __proto__=x constructor=1 constructor- % %zz .. ../.. ? # a/b/c / = == - -- --= ,
    * { {.a[ {range 한글 \ud800 1e999 -1 0 99999999999999999999 pods/ /web pods, .`),
  fc.constantFrom('', ' ', '\n', 'x'.repeat(300)),
  fc.string({ maxLength: 6 }),
);
export const mostly = <T>(usual: fc.Arbitrary<T>, rare: fc.Arbitrary<T>) =>
  fc.oneof({ arbitrary: usual, weight: 5 }, rare);
const subject =
  oneOfWords(`deploy/web pod/lone svc/web cm/conf secret/conf sts/db ds/agent job/once cj/once hpa/web pdb/web
  node/node-a node-a lone web fresh pods nodes all events ns/default deploy deploy+web pod+lone nodes+node-a pods,svc get+pods
  -f+m.json -f+m.json pod.spec`).map((words) => words.split('+'));
const change = oneOfWords('a=c a- app=x web=nginx:2 *=x k=v:NoSchedule k- 80 A=2 default');

/** Typical values for each flag, so that a line gets past the parser. */
const VALUES: readonly (readonly [RegExp, fc.Arbitrary<string>])[] = [
  [
    /^output/,
    oneOfWords(
      'yaml json name wide jsonpath={..name} custom-columns=A:.spec go-template={{.kind}}',
    ),
  ],
  [/^dry-run/, oneOfWords('client server none')],
  [/^filename|file$/, oneOfWords('m.json - . a=m.json')],
  [/^field-selector/, oneOfWords('metadata.name=web status.phase!=Running')],
  [/selector|labels|literal|^env/, oneOfWords('app=web a=b')],
  [/^for/, oneOfWords('delete create condition=Ready jsonpath={.status.phase}=Running pod/lone')],
  [/timeout|duration|since/, oneOfWords('0 1s 100ms -1s')],
  [/replicas|revision|port|^min|^max|period|value|tail/, oneOfWords('0 1 2 80')],
  [/^limits|^requests|^hard/, oneOfWords('cpu=1 memory=1Gi,cpu=10m')],
  [
    /^patch/,
    oneOfWords('{"spec":{"replicas":2}} {"spec":null} [{"op":"remove","path":"/spec"}] [] null'),
  ],
  [/^type/, oneOfWords('merge json strategic NodePort')],
  [/^sort-by/, oneOfWords('cpu .metadata.name .spec')],
  [/^from/, oneOfWords('cm/conf cronjob/once')],
  [/^raw/, oneOfWords('/api /version /apis/apps/v1/deployments /healthz')],
  [/^/, oneOfWords('web default nginx:1 get pods')],
];

function flagArbitrary([names, kind]: [string, string]): fc.Arbitrary<string> {
  const [long = ''] = names.split(',');
  if (kind === 'switch') return fc.constant(`--${long}`);
  const usual = VALUES.find(([form]) => form.test(long))?.[1] ?? junk;
  return mostly(usual, junk).map((value) => `--${long}=${value}`);
}

const shellQuote = (word: string) => `'${word.replaceAll("'", `'\\''`)}'`;

function lineArbitrary({ name, flags, usage }: KubectlCommand): fc.Arbitrary<string> {
  const own = Object.entries(flags);
  // Flags that the usage names outside brackets are required.
  const needed = own.filter(([names]) =>
    usage.replace(/\[.*?\]/g, '').includes(`--${names.split(',')[0]}`),
  );
  const everywhere = fc.oneof(...Object.entries(GLOBAL_FLAGS).map(flagArbitrary));
  const flag =
    own.length === 0 ? everywhere : mostly(fc.oneof(...own.map(flagArbitrary)), everywhere);
  return fc
    .tuple(
      mostly(subject, fc.array(junk, { maxLength: 2 })),
      fc.array(mostly(change, junk), { maxLength: /KEY|IMAGE|ACCOUNT|REMOTE/.test(usage) ? 2 : 0 }),
      fc.tuple(...needed.map(flagArbitrary)),
      fc.array(flag, { maxLength: 3 }),
      mostly(fc.constant<string[]>([]), fc.array(junk, { maxLength: 2 })),
    )
    .map((words) => `kubectl ${name} ${words.flat().map(shellQuote).join(' ')}`);
}

const command = fc.oneof(
  fc.oneof(...KUBECTL_COMMANDS.map(lineArbitrary)),
  // The `create` generators are half of all commands but a small share of real use.
  fc.oneof(...KUBECTL_COMMANDS.filter(({ name }) => !name.includes('create ')).map(lineArbitrary)),
);
const shellWord = fc.oneof(
  oneOfWords(
    `| | && || ; > >> < & ( ) 2>&1 " ' \\ \${ $x grep head tail sort wc base64 cat echo ls sleep etcdctl -n -d m.json`,
  ),
  junk,
);
export const kubectlLine = mostly(
  command,
  fc
    .tuple(fc.oneof(command, shellWord), fc.array(shellWord, { maxLength: 5 }))
    .map((words) => words.flat().join(' ')),
);
