/** The `etcdctl` target: the real etcdctl and etcd against Orrery's, simulating the same release. */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { findEtcdctl } from '../../../tests/support/kubectl';
import { type Programs, requireProgram } from '../programs';
import type { Target } from '../target';
import { generateCommands } from './generateCommands';
import { maskOutcome } from './masks';
import { createOrrerySide } from './orrery';
import { getRealEtcdVersion, RealCluster } from './realCluster';
import {
  COMMAND_LIMIT_SECONDS,
  type CtlOutcome,
  type CtlStep,
  type EtcdSide,
  formatCtlStep,
  Session,
} from './session';

/** Members count as healthy after being connected for 5 s. */
const HEALTHY_AFTER_MS = 6_000;
const POLL_MS = 50;
/** A watch has printed its history once the server has had it in sync for this many polls. */
const SYNCED_POLLS = 5;

export const etcdctlTarget: Target<CtlStep, CtlOutcome> = {
  generate: generateCommands,
  start: async (programs) => {
    const version = getRealEtcdVersion();
    return async () => {
      const cluster = new RealCluster(programs);
      const real = new Session(createRealSide(cluster, programs));
      const orrery = new Session(createOrrerySide(version));
      return {
        play: async (step) => ({ real: await real.play(step), orrery: await orrery.play(step) }),
        close: () => cluster.stop(),
      };
    };
  },
  mask: maskOutcome,
  isRejected: ({ status }) => status === 'failed',
  hasDiverged: ({ step, real, orrery }) =>
    real.status !== orrery.status &&
    !/\b(get|watch|list|status|health|timetolive)\b/.test(
      step.do === 'run' ? step.args.join(' ') : '',
    ),
  formatStep: formatCtlStep,
  *simplify(step) {
    if (step.do !== 'run') return;
    for (const [i, arg] of step.args.entries())
      if (arg.startsWith('--')) yield { ...step, args: step.args.toSpliced(i, 1) };
    const lines = step.stdin?.split('\n') ?? [];
    for (const [i, line] of lines.entries())
      if (line !== '') yield { ...step, stdin: lines.toSpliced(i, 1).join('\n') };
  },
  area: 'etcdctl',
  toVector: (name, played) => ({
    format: 'etcdctl/1',
    cases: [
      {
        name,
        etcdVersion: getRealEtcdVersion(),
        steps: played.map(({ step, real }) => ({ ...step, expect: maskOutcome(real, step) })),
      },
    ],
  }),
};

function createRealSide(cluster: RealCluster, programs: Programs): EtcdSide {
  const run = (args: readonly string[], stdin?: string) =>
    runEtcdctl(cluster, programs, args, stdin);
  return {
    async start(shape) {
      await cluster.start(shape);
      if (shape.members === 1) return;
      const [, id = ''] = /^(\w+), started, e1/m.exec((await run(['member', 'list'])).output) ?? [];
      const endpoints = Array.from({ length: shape.members }, (_, i) => `e${i + 1}:2379`);
      await run([`--endpoints=${endpoints}`, 'move-leader', id]);
      await sleep(HEALTHY_AFTER_MS);
    },
    run,
    crash: (member) => cluster.crash(member),
    wait: (seconds) => sleep(seconds * 1_000),
  };
}

async function runEtcdctl(
  cluster: RealCluster,
  { folder }: Programs,
  args: readonly string[],
  stdin = '',
): Promise<CtlOutcome> {
  const endpoints = args.some((arg) => arg.startsWith('--endpoints='))
    ? []
    : ['--endpoints=e1:2379'];
  const child = spawn(
    requireProgram(findEtcdctl()),
    [...endpoints, ...args].map((arg) => cluster.toReal(arg)),
    {
      cwd: folder,
      env: {},
      timeout: COMMAND_LIMIT_SECONDS * 1_000,
      killSignal: 'SIGKILL',
    },
  );
  const streams = { stdout: '', stderr: '' };
  for (const name of ['stdout', 'stderr'] as const)
    child[name].setEncoding('utf8').on('data', (text) => {
      streams[name] += text;
    });
  // A command that fails early does not read its input.
  child.stdin.on('error', () => {}).end(stdin);
  const closed = once(child, 'close');
  const isRunning = () => child.exitCode === null && child.signalCode === null;
  for (let synced = 0; args.includes('watch') && isRunning(); await sleep(POLL_MS)) {
    const metrics = await cluster.fetchText('e1', '/metrics');
    const isSynced =
      /mvcc_watcher_total [1-9]/.test(metrics) && /slow_watcher_total 0/.test(metrics);
    synced = isSynced ? synced + 1 : 0;
    if (synced === SYNCED_POLLS) child.kill('SIGKILL');
  }
  const [code] = await closed;
  return {
    status: code === null ? 'running' : code === 0 ? 'ok' : 'failed',
    output: cluster.fromReal(`${streams.stdout}${streams.stderr}`),
  };
}
