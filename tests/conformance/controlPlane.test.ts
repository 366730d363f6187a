/** Repeats the faults in `control-plane/` through the terminal. Its README describes the fields. */

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { FLAG_TABLES } from '../../src/sim/machines/programs/flags/flagTables';
import type { KubeletState } from '../../src/sim/nodes/host/kubeletTypes';
import { ControlPlane, getManifestPath, type ManifestChange } from '../support/controlPlane';
import { testCases } from '../support/testCases';

interface Answer {
  readonly command: string;
  readonly exitCode: number;
  readonly output: readonly string[];
  readonly seconds?: number;
}
type Probes = Readonly<Record<string, number | string | readonly string[]>>;
interface Fault {
  readonly id: string;
  readonly component: string;
  readonly change: ManifestChange & {
    readonly expire?: string;
    readonly server?: { readonly file: string; readonly url: string };
    readonly replace?: { readonly file: string; readonly text: string; readonly with: string };
  };
  readonly exitCode: number | null;
  readonly afterSeconds: number | null;
  readonly watchedSeconds?: number;
  readonly lastLines: readonly string[];
  readonly probes?: Probes;
  readonly apiserverProbes?: Probes;
  readonly whatKubectlSees?: readonly Answer[];
  readonly whileStarting?: Answer;
  readonly afterApiserverRestart?: readonly Answer[];
}

const read = (name: string) =>
  JSON.parse(readFileSync(`tests/conformance/control-plane/${name}.json`, 'utf8'));
const MORE_FAULTS: readonly Fault[] = read('more-faults');
const FAULTS: readonly Fault[] = [...read('faults'), ...read('healthy'), ...MORE_FAULTS];
const runsInCi = (fault: Fault) =>
  !MORE_FAULTS.includes(fault) || MORE_FAULTS.indexOf(fault) % 8 === 0;
const SERVER = 'kube-apiserver';

const moveAway = (component: string) => (plane: ControlPlane) =>
  plane.run(`mv ${getManifestPath(component)} /root`);

/** The changes that a recording describes only in its summary. */
const DESCRIBED_CHANGES: Readonly<Record<string, (plane: ControlPlane) => unknown>> = {
  'apiserver-loses-etcd': moveAway('etcd'),
  'controller-manager-loses-apiserver': moveAway(SERVER),
  'scheduler-loses-apiserver': moveAway(SERVER),
  'controller-manager-wrong-pki-volume': (plane) =>
    plane.run(
      `sed -i 's|path: /etc/kubernetes/pki|&-old|' ${getManifestPath('kube-controller-manager')}`,
    ),
  'apiserver-encryption-removed': (plane) => {
    const { change } = FAULTS.find(({ id }) => id === 'apiserver-encryption-key-length') as Fault;
    plane.reconfigure(
      SERVER,
      JSON.parse(JSON.stringify(change).replace(btoa('12345678'), btoa('k'.repeat(32)))),
    );
    plane.run('kubectl create secret generic db --from-literal=a=b');
    plane.configure(SERVER, { remove: ['encryption-provider-config'] });
  },
};

/** These programs stay up, and their last lines are about something that is not simulated. */
const UNCOMPARED_LOGS = ['apiserver-audit-no-kind'];

function applyChange(plane: ControlPlane, { id, component, change }: Fault): void {
  const { expire, server, replace } = change;
  DESCRIBED_CHANGES[id]?.(plane);
  if (expire) plane.cluster.runAction({ do: 'editFile', node: 'cp-1', path: expire, expire: true });
  if (component === 'kubectl') plane.run(`cp ${expire} ~/.kube/config`);
  if (server) plane.run(`sed -i 's|server: .*|server: ${server.url}|' ${server.file}`);
  if (replace) plane.edit(replace.file, (text) => text.replace(replace.text, () => replace.with));
  if ((expire || server || replace) && component !== 'kubectl') plane.restart(component);
  if (change.set || change.remove || change.append) plane.configure(component, change);
  // The recorded times count from the old server's end, so do not wait for its open watches.
  plane.cluster.runFor(0.1);
  const { containers = [] } = plane.cluster.getState<KubeletState>('kubelet/cp-1').os ?? {};
  if (containers.some((it) => it.container === SERVER && it.isStopping && !it.hasEnded))
    plane.restart(SERVER);
}

/** Removes times, serial numbers, gRPC's channel details, and which informer a line is about. */
function normalizeLine(line: string): string {
  if (line.startsWith('{')) {
    const { level, msg, error } = JSON.parse(line);
    return `${level} ${msg} ${error}`;
  }
  return line
    .replace(/^.*?([IWEF])\d{4} [\d:.]+ +\d+ /, '$1 ')
    .replace(/\d{4}-\d\d-\d\dT[\d:]+Z/g, 'TIME')
    .replace(/SN=\d+, SKID=, AKID=\S+/, 'SN')
    .replace(/\[Channel.*?\]|, BalancerAttributes.*" \}|\?timeout=5s/g, '')
    .replace(/\*v1\.\w+|\/apis?\/\S*resourceVersion=0|(?<=reason \(get )[\w.]+/g, 'TYPE');
}

/** The last line of a program that exits or else its last error, and the last failed dial of etcd. */
function getDecisiveLines({ id, lastLines, exitCode }: Fault): string[] {
  if (UNCOMPARED_LOGS.includes(id)) return [];
  return [
    lastLines.findLast((line) => exitCode !== null || line.startsWith('E')),
    lastLines.findLast((line) => /^W.*createTransport/.test(line) && !line.includes('canceled')),
  ].flatMap((line) => (line === undefined ? [] : normalizeLine(line)));
}

/** The recorded cluster had one Node object and no kubelet, and its ages and hashes differ. */
function normalizeOutput(lines: readonly string[]): string[] {
  const normalized = lines
    .filter((line) => line !== '' && !line.startsWith('cp-1 '))
    .map((line) =>
      normalizeLine(line)
        .replace(/worker-1/g, 'node-a')
        .replace(/(?<=^| )(\d+m)?\d+[ms]\b/g, 'AGE')
        .replace(/web-[\w-]+/, 'web-HASH')
        .replace(/ - error from a previous attempt.*"/, '"')
        .replace(/ +/g, ' '),
    );
  return [...new Set(normalized)];
}

/** The real server ends a read that times out with either of two messages. */
const STREAM_ERROR = /^Unable to connect to the server: stream error.*/;
const TIMEOUT_ERROR =
  FAULTS.find(({ id }) => id === 'etcd-missing-cert')?.whatKubectlSees?.[0]?.output[0] ?? '';

function checkAnswers(plane: ControlPlane, answers: readonly Answer[] = []): void {
  for (const { command, exitCode, output, seconds } of answers) {
    if (output[0]?.includes('memcache.go')) plane.run('rm -rf ~/.kube/cache');
    const start = plane.cluster.now;
    const { stdout, stderr, exit } = plane.attempt(command);
    const expected = output.map((line) => line.replace(STREAM_ERROR, TIMEOUT_ERROR));
    expect(normalizeOutput((stderr + stdout).split('\n')), command).toEqual(
      normalizeOutput(expected),
    );
    expect(exit, command).toBe(exitCode);
    expect(Math.abs(plane.cluster.now - start - (seconds ?? 0)), command).toBeLessThan(2);
    if (command.includes('--image')) plane.cluster.runFor(3);
  }
}

const ADDRESSES: Readonly<Record<string, string>> = {
  [SERVER]: '10.0.0.11:6443',
  'kube-scheduler': '127.0.0.1:10259',
  'kube-controller-manager': '127.0.0.1:10257',
};

function checkProbes(
  plane: ControlPlane,
  component: string,
  { failedChecks, ...codes }: Probes = {},
): void {
  for (const [path, code] of Object.entries(codes)) {
    const { stdout, exit } = plane.attempt(
      `curl -sk -o /dev/null -w '%{http_code}' https://${ADDRESSES[component]}${path}`,
    );
    expect(exit === 7 ? 'connection refused' : Number(stdout), path).toBe(code);
  }
  if (failedChecks === undefined) return;
  const { stdout } = plane.attempt(`curl -sk https://${ADDRESSES[component]}/readyz`);
  expect(stdout.match(/^\[-\].*/gm)).toEqual(failedChecks);
}

function checkExit(plane: ControlPlane, fault: Fault, since: number): void {
  const { id, component, whileStarting } = fault;
  const start = id.includes('-loses-')
    ? plane.waitForNote('containerStopped', SERVER, since)
    : plane.waitForNote('containerStarted', component, since);
  if (whileStarting) {
    const { world, events } = plane.cluster;
    const { length } = events;
    plane.cluster.runUntil(start.seconds + 5);
    checkAnswers(plane, [whileStarting]);
    plane.cluster.rewindTo(world);
    events.length = length;
  }
  // A manager that fails as the leader had no earlier lease to wait for when it was recorded.
  const isLeaderError = fault.lastLines.at(-1)?.includes('Error starting controllers');
  if (isLeaderError) plane.run('kubectl delete lease -n kube-system kube-controller-manager');
  const end = plane.waitForNote('containerExited', component, since);
  expect(end.data?.exitCode).toBe(fault.exitCode);
  expect(Math.abs(end.seconds - start.seconds - (fault.afterSeconds ?? 0))).toBeLessThan(
    isLeaderError ? 5 : 2,
  );
}

testCases(
  FAULTS.filter(({ component }) => component !== 'kubelet'),
  runsInCi,
)('$id', (fault) => {
  const plane = new ControlPlane();
  const component = fault.component === 'kubectl' ? SERVER : fault.component;
  const hasExit = fault.exitCode !== null;
  // As in the recording, kubectl has a discovery cache and the worker has no kubelet.
  if (fault.whatKubectlSees) plane.run('kubectl get nodes && ssh node-a systemctl stop kubelet');
  const since = plane.cluster.events.length;
  applyChange(plane, fault);
  if (hasExit) checkExit(plane, fault, since);
  else {
    // Unlike in the recording, a kubelet restarts a server that has had no etcd for over a minute.
    plane.cluster.runFor(fault.id === 'apiserver-loses-etcd' ? 1 : (fault.watchedSeconds ?? 4));
    checkProbes(plane, component, fault.probes);
    checkProbes(plane, SERVER, fault.apiserverProbes);
  }
  const exitLog = hasExit ? plane.readLog(component, '--state exited') : '';
  checkAnswers(plane, fault.whatKubectlSees);
  const lines = (exitLog || plane.readLog(component, '')).split('\n').map(normalizeLine);
  for (const line of getDecisiveLines(fault)) expect(lines.join('\n')).toContain(line);
  const notes = plane.cluster.events.slice(since).flatMap((event) => event.notes);
  expect(
    notes.some(({ reason, data }) => reason === 'containerExited' && data.container === component),
  ).toBe(hasExit);
  if (fault.afterApiserverRestart === undefined) return;
  plane.restart(SERVER);
  plane.cluster.runFor(18);
  checkAnswers(plane, fault.afterApiserverRestart);
});

testCases(
  FAULTS.filter(({ component }) => component === 'kubelet'),
  runsInCi,
)('$id', (fault) => {
  const plane = new ControlPlane();
  const flags = Object.entries(fault.change.set ?? {}).map(([name, value]) => `--${name}=${value}`);
  plane.run(`sed -i 's|ARGS="|&${flags.join(' ')} |' /var/lib/kubelet/kubeadm-flags.env`);
  plane.run('systemctl restart kubelet; sleep 1');
  expect(plane.attempt('systemctl status kubelet').stdout).toContain(
    `status=${fault.exitCode}/FAILURE`,
  );
  expect(plane.run('journalctl -u kubelet').split('\n').map(normalizeLine)).toEqual(
    expect.arrayContaining(getDecisiveLines(fault)),
  );
});

test.each([SERVER, 'kube-controller-manager', 'kube-scheduler', 'kubelet'] as const)(
  '%s has every flag of its help text',
  (program) => {
    expect(
      Object.keys(read('flags')[program]).filter((name) => !FLAG_TABLES[program].has(name)),
    ).toEqual([]);
  },
);
