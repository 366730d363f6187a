/** Runs the histories of observations.txt, whose header gives its format. */

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { formatEvidence } from '../../../../src/player/why/evidence';
import { resolveName } from '../../../../src/player/why/names';
import { explainSubjects } from '../../../../src/player/why/subjects';
import { memoizeByIdentity } from '../../../../src/sim/kernel/memoize';
import { CLUSTERS } from '../../../support/faultCatalog';
import { WhyRun } from '../../../support/whyRuns';

const MANAGED = { nodes: 2, metrics: true, storage: 'local' };
const boot = memoizeByIdentity((cluster: object) => WhyRun.boot({ cluster }));

const HISTORIES = readFileSync('tests/unit/player/why/observations.txt', 'utf8')
  .split('\n## ')
  .slice(1)
  .map((block) => {
    const [title = '', ...lines] = block.trim().split('\n');
    return { title, lines };
  })
  .filter(({ title }) => process.env.ORRERY_FULL === '1' || !title.includes('[full]'));

function expectAnswer(run: WhyRun, name: string, pattern: RegExp, mistakes: string[]): void {
  const { scope } = run;
  const { verdict, links, actions, conclusion } = explainSubjects(
    scope,
    resolveName(scope, name, undefined),
  );
  const answer = [
    verdict,
    ...links.map(({ text, quote, change }) => [text.en, quote, change?.added].join(' ')),
    conclusion?.en,
  ]
    .join('\n')
    .replaceAll('`', '');
  expect.soft(answer).toMatch(pattern);
  if (links.length > 0)
    expect
      .soft(
        actions.map(({ command }) => command.en),
        answer,
      )
      .toEqual(mistakes);
  const trial = run.fork();
  for (const { evidence } of links)
    if (evidence)
      expect.soft(trial.type(formatEvidence(evidence)), evidence.command).toContain(evidence.shows);
}

test.each(HISTORIES)('$title', { timeout: 60_000 }, ({ title, lines }) => {
  const run = boot(title.includes('[kubeadm]') ? CLUSTERS.kubeadm : MANAGED).fork();
  const mistakes: string[] = [];
  for (const line of lines) {
    const [, name, pattern] = /^\? (\S*) ?=> (.*)/.exec(line) ?? [];
    if (line.startsWith('! ')) mistakes.push(line.slice(2));
    if (pattern === undefined) run.type(line.replace(/^! /, ''));
    else if (name) expectAnswer(run, name, new RegExp(pattern, 's'), mistakes);
    else expect.soft(run.fork().type('orrery why')).toMatch(new RegExp(pattern, 's'));
  }
});

test.each([
  [20, false],
  [21, true],
])('asking about a deleted object in engine %i succeeds: %s', (engine, succeeds) => {
  const run = boot(MANAGED).fork();
  run.type('kubectl create cm a; kubectl delete cm a');
  run.type('orrery why cm/a', engine === 20 ? { engine } : {});
  expect(run.hasLastLineFailed).toBe(!succeeds);
});

const RENAME_WORKER = [
  'openssl req -new -newkey rsa:2048 -nodes -keyout w.key -subj /CN=system:node:worker/O=system:nodes -out w.csr',
  'openssl x509 -req -in w.csr -CA /etc/kubernetes/pki/ca.crt -CAkey /etc/kubernetes/pki/ca.key -out w.crt',
  'cat w.crt w.key | ssh node01 "cat > /var/lib/kubelet/pki/kubelet-client-current.pem"',
  'ssh node01 "hostnamectl hostname worker; systemctl restart kubelet"',
  'kubectl delete node node01; sleep 15',
];

test.each([
  [20, false, /not allowed to get leases/],
  [21, true, /^node\/worker is Ready/],
])('a renamed kubelet of engine %i has its Lease: %s', (engine, hasLease, answer) => {
  // A document keeps an older engine's behavior only if it has a command.
  const timeline = [{ at: '2s', do: 'kubectl', command: 'kubectl version' }];
  const run = WhyRun.boot({ engine, cluster: CLUSTERS.kubeadm, timeline });
  run.type(RENAME_WORKER.join('; '));
  expect(run.succeeds('kubectl get lease worker -n kube-node-lease')).toBe(hasLease);
  const proxies = run.type('kubectl get pods -n kube-system -l k8s-app=kube-proxy -o wide');
  expect(/Running .* worker /.test(proxies)).toBe(hasLease);
  expect(run.type('orrery why node/worker')).toMatch(answer);
});

test('a mirror pod that still looks Ready is explained by its frozen component', () => {
  const run = boot(CLUSTERS.kubeadm).fork();
  run.do({ do: 'pause', target: 'scheduler' });
  expect(run.type('orrery why pod/kube-scheduler-controlplane -n kube-system')).toContain(
    'is frozen',
  );
});
