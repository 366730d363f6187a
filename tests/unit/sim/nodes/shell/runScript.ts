/** Drives a shell process as the kubelet does, on a machine of its own. */

import type { NetworkReply } from '../../../../../src/sim/kube/component-base/networkRequests';
import {
  advanceProcess,
  type ShellProcess,
  startProcess,
} from '../../../../../src/sim/nodes/shell/process';
import { BUSYBOX_TOOLS, DEBIAN_TOOLS } from '../../../../../src/sim/nodes/shell/toolSets';
import type {
  Machine,
  ProgramReply,
  ShellEvent,
  ShellRequest,
  ShellStep,
  StartOptions,
} from '../../../../../src/sim/nodes/shell/types';

/** 2025-03-04T05:06:07Z */
const START = 1_741_064_767_000_000;

const BUSYBOX: Machine = {
  files: {},
  mounts: {},
  now: START,
  startedAt: START,
  hostname: 'web-0',
  user: { uid: 0, gid: 0, name: 'root' },
  flavor: 'busybox',
  tools: BUSYBOX_TOOLS,
  programs: [],
};

export const DEBIAN: Partial<Machine> = { flavor: 'gnu', tools: DEBIAN_TOOLS };

export interface Setup extends StartOptions {
  readonly machine?: Partial<Machine>;
  readonly shell?: string;
  readonly events?: readonly ShellEvent[];
  readonly maxSteps?: number;
  /** Null leaves the request open. */
  answer?(request: ShellRequest): NetworkReply | ProgramReply | null;
}

/** An event in `events` is sent only when the process waits, and before any sleep ends. */
export function runScript(script: string | readonly string[], setup: Setup = {}) {
  const argv = typeof script === 'string' ? [setup.shell ?? 'sh', '-c', script] : script;
  let machine: Machine = { ...BUSYBOX, ...setup.machine };
  let process: ShellProcess = startProcess(
    argv,
    { HOME: '/root' },
    { pid: 20, cwd: '/tmp', ...setup },
  );
  const events = [...(setup.events ?? [])];
  const replies: ShellEvent[] = [];
  const steps: ShellStep<ShellProcess>[] = [];
  for (let event: ShellEvent | undefined; steps.length < (setup.maxSteps ?? 200); ) {
    const before = JSON.stringify(process);
    const step = advanceProcess(process, machine, event);
    if (JSON.stringify(process) !== before) throw new Error('a step changed the earlier state');
    steps.push(step);
    process = JSON.parse(JSON.stringify(step.process));
    machine = { ...machine, files: step.files };
    for (const request of step.requests) {
      const reply = setup.answer?.(request);
      if (reply) replies.push({ kind: 'reply', id: request.id, reply });
    }
    if (step.exitCode !== null) break;
    event = replies.shift() ?? (step.isBusy ? undefined : events.shift());
    if (event !== undefined || step.isBusy) continue;
    if (step.wakeAt === null) break;
    machine = { ...machine, now: step.wakeAt };
  }
  const output = steps.flatMap((step) => step.output);
  const getText = (stream?: string) =>
    output.map((line) => (line.stream === (stream ?? line.stream) ? line.text : '')).join('');
  return {
    steps,
    text: getText(),
    stdout: getText('stdout'),
    stderr: getText('stderr'),
    code: steps.at(-1)?.exitCode,
    seconds: (machine.now - START) / 1e6,
    unsimulated: steps.flatMap((step) => step.unsimulated),
    requests: steps.flatMap((step) => step.requests),
  };
}
