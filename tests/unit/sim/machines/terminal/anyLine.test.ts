/** Whatever is typed, on the workstation or on a node, the simulation goes on. */

import fc from 'fast-check';
import { expect, test } from 'vitest';
import { listCommandNames } from '../../../../../src/sim/machines/terminal/parseLine';
import { TOOLS } from '../../../../../src/sim/machines/terminal/tools';
import { junk, mostly, oneOfWords } from '../../../../support/kubectlLines';
import { countRuns, getSeed } from '../../../../support/seeds';
import { bootCluster, ETCD_TLS, openSession } from './session';

const RUNS = countRuns(100);

const path =
  oneOfWords(`. .. / - a a/b '' ~ * ~/.kube/config ~/.kube/listeners /dev/null /dev/urandom
  /etc/kubernetes /etc/kubernetes/manifests/* /etc/kubernetes/manifests/etcd.yaml /var/lib/etcd
  /etc/kubernetes/pki/ca.crt /var/lib/kubelet/config.yaml /proc/1/fd/1 /usr/bin/ls __proto__ cp-1:a`);
const word = fc.oneof(
  path,
  oneOfWords('-a -c -C -d -e -f -i -k -n -o -q -r -rf -s -u -- --name --since --tail -exec -name'),
  oneOfWords(`0 1 -1 1e99 cp-1 node-a kubelet etcd constructor x=1 $x "$@" $? {} + \\; '[' '(' 3d
    s/a/b/ '1{' 1ax localhost:2381/health https://cp-1:6443/% https://127.0.0.1:10259 {a,b} $((1/0))`),
  mostly(path, junk),
);
const program = fc.oneof(
  fc.constantFrom(...listCommandNames().filter((name) => name !== 'yes')),
  fc.constantFrom(
    ...TOOLS.flatMap(({ name, subcommands = [''] }) => subcommands.map((sub) => `${name} ${sub}`)),
  ),
  fc.constantFrom(
    ...[
      'get pods',
      'apply -f',
      'edit ns default',
      'config view',
      'config set-context',
      'get ns --kubeconfig',
    ].map((rest) => `kubectl ${rest}`),
    ...['get', 'put', 'watch', 'lock', 'member add', 'snapshot save', 'get a --endpoints'].map(
      (rest) => `etcdctl ${ETCD_TLS} ${rest}`,
    ),
    ...['sed -i', 'rm -rf', 'mv', 'ln -sf', 'curl -k', 'head -c 9 /dev/urandom'],
  ),
);
const prefix = mostly(
  fc.constant(''),
  fc.constantFrom(
    'sudo',
    'exec',
    'ssh cp-1',
    'timeout 1',
    'xargs',
    'kubectl exec -n kube-system etcd-cp-1 --',
  ),
);
const command = fc
  .tuple(prefix, program, fc.array(word, { maxLength: 3 }))
  .map((parts) => parts.flat().join(' '));
const FORMS =
  'A,A,A | B,A; B,A & B,A || B,A > P,A 2>> P,A < P,{ A; } > P,A $(B),A <(B),for x in 1 2; do A; done,A <<E\nB\nE';
const line = mostly(
  fc
    .tuple(fc.constantFrom(...FORMS.split(',')), fc.record({ A: command, B: command, P: path }))
    .map(([form, parts]) => form.replace(/[ABP]/g, (key) => parts[key as keyof typeof parts])),
  fc.string({
    unit: fc.oneof(
      fc.constantFrom(...'\'"`$(){}[]<>|&;\\\n #a'),
      fc.string({ unit: 'binary', maxLength: 1 }),
    ),
  }),
);

test.each([
  ['a managed cluster', { nodes: 1 }, 'true'],
  ['a control plane node', { controlPlane: 1, nodes: 1 }, 'ssh cp-1'],
])(
  'no line throws on %s, and Ctrl+C ends it',
  (_, settings, first) => {
    const base = openSession(bootCluster(settings));
    base.type(first);
    const property = fc.property(fc.array(line, { minLength: 1, maxLength: 6 }), (lines) => {
      const { cluster, run, getState } = openSession(base.cluster.fork());
      for (const text of lines) run(text, 0.3);
      for (let i = 0; i < 2; i += 1) {
        cluster.runAction({ do: 'interrupt' });
        cluster.runFor(0.5);
      }
      expect(getState().commands.filter(({ endedAt }) => endedAt === null)).toEqual([]);
    });
    fc.assert(property, { seed: getSeed(), numRuns: RUNS });
  },
  300_000,
);
