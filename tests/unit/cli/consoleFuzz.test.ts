/** The console answers any input with output or an exit code, never with an exception. */

import fc from 'fast-check';
import { expect, test } from 'vitest';
import { KUBECTL_COMMANDS } from '../../../src/sim/kubectl/cli/kubectlCommands';
import type { KubectlCommand } from '../../../src/sim/kubectl/cli/program';
import { GLOBAL_FLAGS } from '../../../src/sim/kubectl/cli/runKubectl';
import { batchJob, KubeCluster, webAutoscaler, webDeployment } from '../../support/kubeCluster';

const RUNS = process.env.ORRERY_FULL === '1' ? 5_000 : 150;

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
const OBJECTS = [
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
const OTHERS = [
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

const oneOfWords = (words: string) => fc.constantFrom(...words.trim().split(/\s+/));
const junk = fc.oneof(
  oneOfWords(`__proto__ constructor toString __proto__=x constructor=1 constructor- % %zz .. ../.. ? # a/b/c / = == - -- --= ,
    * { {.a[ {range 한글 \ud800 1e999 -1 0 99999999999999999999 pods/ /web pods, .`),
  fc.constantFrom('', ' ', '\n', 'x'.repeat(300)),
  fc.string({ maxLength: 6 }),
);
const mostly = <T>(usual: fc.Arbitrary<T>, rare: fc.Arbitrary<T>) =>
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
const line = mostly(
  command,
  fc
    .tuple(fc.oneof(command, shellWord), fc.array(shellWord, { maxLength: 5 }))
    .map((words) => words.flat().join(' ')),
);

function listPaths(value: unknown): string[][] {
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, child]) => [
    [key],
    ...listPaths(child).map((path) => [key, ...path]),
  ]);
}

function withValue(target: unknown, [key, ...rest]: readonly string[], value: unknown): unknown {
  if (key === undefined) return value;
  const copy = Array.isArray(target) ? [...target] : { ...Object(target) };
  return Object.assign(copy, { [key]: withValue(copy[key], rest, value) });
}

const oddValue = fc.oneof(
  fc.constantFrom<unknown>(undefined, null, true, -1, 0, 1.5, 2 ** 40, [], {}, [null], [[]], [{}], {
    a: null,
  }),
  junk,
);
/**
 * A valid object, under its own or a new name, with one or two corrupted fields and sometimes
 * corrupted syntax.
 */
const manifest = fc.constantFrom(...OBJECTS, ...OTHERS).chain((object) =>
  fc
    .tuple(
      fc.constantFrom(object.metadata.name, 'fresh'),
      fc.array(fc.tuple(fc.constantFrom(...listPaths(object)), oddValue), {
        minLength: 1,
        maxLength: 2,
      }),
      mostly<readonly [number, string] | null>(
        fc.constant(null),
        fc.tuple(fc.nat(300), oneOfWords('\t --- &a *a !!set : [ " <<:')),
      ),
    )
    .map(([name, changes, insertion]) => {
      const corrupted = changes.reduce(
        (all, [path, value]) => withValue(all, path, value),
        withValue(object, ['metadata', 'name'], name),
      );
      const text = JSON.stringify(corrupted, null, 1);
      return insertion === null
        ? text
        : `${text.slice(0, insertion[0])}${insertion[1]}${text.slice(insertion[0])}`;
    }),
);
const fileCommand = fc
  .tuple(
    fc.constantFrom(
      ...['apply', 'apply', 'apply --server-side', 'apply --dry-run=client -o yaml', 'create'],
      ...['replace', 'replace --force', 'diff', 'delete', 'expose', 'scale --replicas=2'],
      ...[
        'set resources --local --limits=cpu=1',
        'autoscale --max=2',
        'patch --local -p {} -o yaml',
      ],
      ...['label --local a=b -o yaml', 'set env --local A=2', 'set image --local web=x'],
    ),
    fc.constantFrom('describe', 'get -o wide', 'rollout history'),
  )
  .map((both) => both.map((words) => `kubectl ${words} -f m.json`).join('; '));

/** JavaScript artifacts in the output, which mean that a missing value was read. */
const LEAK =
  /\bundefined\b|\[object \w+\]|\bNaN\b|\[native code\]|is not a function|Cannot read prop/;

test(
  'every line and every manifest gets an answer',
  () => {
    const start = new KubeCluster({
      cluster: { nodes: 2, metrics: true },
      objects: OBJECTS,
      ready: 12,
    });
    const exits: number[] = [];
    const expectAnswer = (typed: string, text: string) => {
      const cluster = start.fork();
      const own = () => cluster.commands[start.commands.length];
      cluster.runAction({ do: 'kubectl', command: typed, files: { 'm.json': text }, stdin: text });
      // Let the controllers read what the command wrote.
      for (let i = 0; i < 8 && own()?.exit === undefined; i += 1) cluster.runFor(0.25);
      if (own()?.exit === undefined) cluster.runAction({ do: 'interrupt' });
      cluster.runFor(0.25);
      const { exit = -1, output = [] } = own() ?? {};
      exits.push(exit);
      expect(exit).toBeGreaterThanOrEqual(0);
      expect(output.join('\n')).not.toMatch(LEAK);
      // These commands report failure through their exit code alone.
      if (exit !== 0 && exit !== 130 && !/--quiet|grep|>/.test(typed))
        expect(output).not.toEqual([]);
    };
    const nonEmpty = line.filter((typed) => typed.trim() !== '');
    fc.assert(
      fc.property(
        fc.oneof({ arbitrary: nonEmpty, weight: 2 }, fileCommand),
        manifest,
        expectAnswer,
      ),
      {
        numRuns: RUNS,
      },
    );
    // The test would prove little if every line failed in the parser.
    expect(exits.filter((exit) => exit === 0).length).toBeGreaterThan(RUNS / 10);
  },
  RUNS * 200,
);
