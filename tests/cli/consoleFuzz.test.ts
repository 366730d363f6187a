import fc from 'fast-check';
import { expect, test } from 'vitest';
import { KUBECTL_COMMANDS } from '../../src/components/kubectl/cli/kubectlCommands';
import { GLOBAL_FLAGS } from '../../src/components/kubectl/cli/kubectlLine';
import type { KubectlCommand } from '../../src/components/kubectl/cli/program';
import { autoscaler, batchJob, KubeCluster, web } from '../support/kubeCluster';

/** Whatever is typed into the console, it answers: with output or an exit code, never with an exception. */

const RUNS = process.env.ORRERY_FULL === '1' ? 5_000 : 150;

const { selector, template } = web(1).spec;
const named = (apiVersion: string, kind: string, name: string, rest: object) => ({
  ...{ apiVersion, kind, metadata: { name, labels: { app: 'web' }, annotations: { a: 'b' } } },
  ...rest,
});
const container = {
  ...{ name: 'web', image: 'nginx:1', env: [{ name: 'A', value: '1' }] },
  ...{ ports: [{ containerPort: 80 }], resources: { requests: { cpu: '10m' } } },
  readinessProbe: { httpGet: { path: '/', port: 80 } },
};
const OBJECTS = [
  web(1),
  batchJob('once', 'sleep 1'),
  autoscaler(1, 2),
  named('v1', 'Pod', 'lone', {
    spec: { containers: [container], volumes: [{ name: 'v', configMap: { name: 'conf' } }] },
  }),
  named('v1', 'Service', 'web', { spec: { selector: { app: 'web' }, ports: [{ port: 80 }] } }),
  named('v1', 'ConfigMap', 'conf', { data: { a: '1' } }),
  named('v1', 'Secret', 'conf', { stringData: { a: '1' } }),
  named('apps/v1', 'StatefulSet', 'db', { spec: { selector, template, serviceName: 'web' } }),
  named('apps/v1', 'DaemonSet', 'agent', { spec: { selector, template } }),
  named('batch/v1', 'CronJob', 'once', {
    spec: { schedule: '0 3 * * *', jobTemplate: { spec: batchJob('once', 'true').spec } },
  }),
  named('policy/v1', 'PodDisruptionBudget', 'web', { spec: { selector, minAvailable: 1 } }),
];
/** These come only from files. */
const OTHERS = [
  named('v1', 'Node', 'other', {
    spec: { taints: [{ key: 'k', effect: 'NoSchedule' }] },
    status: { capacity: { cpu: '1' } },
  }),
  named('v1', 'Namespace', 'other', {}),
  named('v1', 'PersistentVolumeClaim', 'other', {
    spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
  }),
  named('v1', 'ResourceQuota', 'other', { spec: { hard: { pods: '9' } } }),
  named('v1', 'LimitRange', 'other', {
    spec: { limits: [{ type: 'Container', max: { cpu: '1' } }] },
  }),
  named('networking.k8s.io/v1', 'NetworkPolicy', 'other', {
    spec: {
      podSelector: selector,
      ingress: [{ from: [{ podSelector: selector }], ports: [{ port: 80 }] }],
    },
  }),
  named('rbac.authorization.k8s.io/v1', 'Role', 'other', {
    rules: [{ verbs: ['get'], apiGroups: [''], resources: ['pods'] }],
  }),
  named('rbac.authorization.k8s.io/v1', 'RoleBinding', 'other', {
    roleRef: { kind: 'Role', name: 'other' },
    subjects: [{ kind: 'User', name: 'web' }],
  }),
];

const among = (words: string) => fc.constantFrom(...words.trim().split(/\s+/));
const junk = fc.oneof(
  among(`__proto__ constructor toString __proto__=x constructor=1 constructor- % %zz .. ../.. ? # a/b/c / = == - -- --= ,
    * { {.a[ {range 한글 \ud800 1e999 -1 0 99999999999999999999 pods/ /web pods, .`),
  fc.constantFrom('', ' ', '\n', 'x'.repeat(300)),
  fc.string({ maxLength: 6 }),
);
const mostly = <T>(usual: fc.Arbitrary<T>, rare: fc.Arbitrary<T>) =>
  fc.oneof({ arbitrary: usual, weight: 5 }, rare);
const subject =
  among(`deploy/web pod/lone svc/web cm/conf secret/conf sts/db ds/agent job/once cj/once hpa/web pdb/web
  node/node-a node-a lone web fresh pods nodes all events ns/default deploy deploy+web pod+lone nodes+node-a pods,svc get+pods
  -f+m.json -f+m.json pod.spec`).map((words) => words.split('+'));
const change = among('a=c a- app=x web=nginx:2 *=x k=v:NoSchedule k- 80 A=2 default');

/** What such a flag usually gets, so that a line comes further than its parser. */
const VALUES: readonly (readonly [RegExp, fc.Arbitrary<string>])[] = [
  [
    /^output/,
    among('yaml json name wide jsonpath={..name} custom-columns=A:.spec go-template={{.kind}}'),
  ],
  [/^dry-run/, among('client server none')],
  [/^filename|file$/, among('m.json - . a=m.json')],
  [/^field-selector/, among('metadata.name=web status.phase!=Running')],
  [/selector|labels|literal|^env/, among('app=web a=b')],
  [/^for/, among('delete create condition=Ready jsonpath={.status.phase}=Running pod/lone')],
  [/timeout|duration|since/, among('0 1s 100ms -1s')],
  [/replicas|revision|port|^min|^max|period|value|tail/, among('0 1 2 80')],
  [/^limits|^requests|^hard/, among('cpu=1 memory=1Gi,cpu=10m')],
  [
    /^patch/,
    among('{"spec":{"replicas":2}} {"spec":null} [{"op":"remove","path":"/spec"}] [] null'),
  ],
  [/^type/, among('merge json strategic NodePort')],
  [/^sort-by/, among('cpu .metadata.name .spec')],
  [/^from/, among('cm/conf cronjob/once')],
  [/^raw/, among('/api /version /apis/apps/v1/deployments /healthz')],
  [/^/, among('web default nginx:1 get pods')],
];

function flagOf([names, kind]: [string, string]): fc.Arbitrary<string> {
  const [long = ''] = names.split(',');
  if (kind === 'switch') return fc.constant(`--${long}`);
  const usual = VALUES.find(([form]) => form.test(long))?.[1] ?? junk;
  return mostly(usual, junk).map((value) => `--${long}=${value}`);
}

const quoted = (word: string) => `'${word.replaceAll("'", `'\\''`)}'`;

function lineOf({ name, flags, usage }: KubectlCommand): fc.Arbitrary<string> {
  const own = Object.entries(flags);
  // Those that its usage names outside of brackets are the ones without which it does nothing.
  const needed = own.filter(([names]) =>
    usage.replace(/\[.*?\]/g, '').includes(`--${names.split(',')[0]}`),
  );
  const everywhere = fc.oneof(...Object.entries(GLOBAL_FLAGS).map(flagOf));
  const flag = own.length === 0 ? everywhere : mostly(fc.oneof(...own.map(flagOf)), everywhere);
  return fc
    .tuple(
      mostly(subject, fc.array(junk, { maxLength: 2 })),
      fc.array(mostly(change, junk), { maxLength: /KEY|IMAGE|ACCOUNT|REMOTE/.test(usage) ? 2 : 0 }),
      fc.tuple(...needed.map(flagOf)),
      fc.array(flag, { maxLength: 3 }),
      mostly(fc.constant<string[]>([]), fc.array(junk, { maxLength: 2 })),
    )
    .map((words) => `kubectl ${name} ${words.flat().map(quoted).join(' ')}`);
}

const command = fc.oneof(
  fc.oneof(...KUBECTL_COMMANDS.map(lineOf)),
  // The generators of `create` are half of all commands, and a small part of what is typed.
  fc.oneof(...KUBECTL_COMMANDS.filter(({ name }) => !name.includes('create ')).map(lineOf)),
);
const shellWord = fc.oneof(
  among(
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

function pathsIn(value: unknown): string[][] {
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, one]) => [
    [key],
    ...pathsIn(one).map((path) => [key, ...path]),
  ]);
}

function withValue(whole: unknown, [key, ...rest]: readonly string[], value: unknown): unknown {
  if (key === undefined) return value;
  const copy = Array.isArray(whole) ? [...whole] : { ...Object(whole) };
  return Object.assign(copy, { [key]: withValue(copy[key], rest, value) });
}

const oddity = fc.oneof(
  fc.constantFrom<unknown>(undefined, null, true, -1, 0, 1.5, 2 ** 40, [], {}, [null], [[]], [{}], {
    a: null,
  }),
  junk,
);
/** A good object, under its own name or a new one, with a field or two spoilt; now and then with its text torn. */
const manifest = fc.constantFrom(...OBJECTS, ...OTHERS).chain((object) =>
  fc
    .tuple(
      fc.constantFrom(object.metadata.name, 'fresh'),
      fc.array(fc.tuple(fc.constantFrom(...pathsIn(object)), oddity), {
        minLength: 1,
        maxLength: 2,
      }),
      mostly<readonly [number, string] | null>(
        fc.constant(null),
        fc.tuple(fc.nat(300), among('\t --- &a *a !!set : [ " <<:')),
      ),
    )
    .map(([name, changes, tear]) => {
      const spoilt = changes.reduce(
        (all, [path, value]) => withValue(all, path, value),
        withValue(object, ['metadata', 'name'], name),
      );
      const text = JSON.stringify(spoilt, null, 1);
      return tear === null ? text : `${text.slice(0, tear[0])}${tear[1]}${text.slice(tear[0])}`;
    }),
);
const taking = fc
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

/** Words of JavaScript in an answer: something was read that was not there. */
const LEAK =
  /\bundefined\b|\[object \w+\]|\bNaN\b|\[native code\]|is not a function|Cannot read prop/;

test(
  'every line and every manifest gets an answer',
  () => {
    const start = new KubeCluster({
      cluster: { nodes: 2, metrics: true },
      objects: OBJECTS,
      ready: 25,
    });
    const exits: number[] = [];
    const answers = (typed: string, text: string) => {
      const cluster = start.fork();
      const own = () => cluster.commands[start.commands.length];
      cluster.act({ do: 'kubectl', command: typed, files: { 'm.json': text }, stdin: text });
      // What it has written is read by the controllers, too.
      for (let i = 0; i < 8 && own()?.exit === undefined; i += 1) cluster.for(0.25);
      if (own()?.exit === undefined) cluster.act({ do: 'interrupt' });
      cluster.for(0.25);
      const { exit = -1, output = [] } = own() ?? {};
      exits.push(exit);
      expect(exit).toBeGreaterThanOrEqual(0);
      expect(output.join('\n')).not.toMatch(LEAK);
      // These say no by their exit code alone.
      if (exit !== 0 && exit !== 130 && !/--quiet|grep|>/.test(typed))
        expect(output).not.toEqual([]);
    };
    const nonEmpty = line.filter((typed) => typed.trim() !== '');
    fc.assert(
      fc.property(fc.oneof({ arbitrary: nonEmpty, weight: 2 }, taking), manifest, answers),
      {
        numRuns: RUNS,
      },
    );
    // Lines that all end in the parser would prove little.
    expect(exits.filter((exit) => exit === 0).length).toBeGreaterThan(RUNS / 10);
  },
  RUNS * 200,
);
