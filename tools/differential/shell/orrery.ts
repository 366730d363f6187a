/** Runs a line in the workstation's shell, without a cluster. */

import { SIMULATED_TOOLS } from '../../../src/sim/nodes/shell/execute';
import { loadJq } from '../../../src/sim/nodes/shell/jq/load';
import { parseScript } from '../../../src/sim/nodes/shell/parse';
import { advanceProcess, startLineProcess } from '../../../src/sim/nodes/shell/process';
import { createLogin, HOME } from '../../../src/sim/nodes/shell/sessions';
import type { Machine } from '../../../src/sim/nodes/shell/types';
import { FILES } from './files';

export interface ShellOutcome {
  /** Why Orrery stopped the line. */
  readonly notice?: string;
  readonly stdout: string;
  readonly exit: number | null;
  readonly hasError: boolean;
  /** The files that have changed; null for one that is gone. */
  readonly files: Readonly<Record<string, string | null>>;
}

export function findChanges(files: ReadonlyMap<string, string>): ShellOutcome['files'] {
  const names = [...Object.keys(FILES), ...files.keys()].filter(
    (name) => files.get(name) !== FILES[name],
  );
  return Object.fromEntries(names.map((name) => [name, files.get(name) ?? null]));
}

export async function runInOrrery(line: string): Promise<ShellOutcome> {
  await loadJq();
  const machine: Machine = {
    files: Object.fromEntries(
      Object.entries(FILES).map(([name, text]) => [`${HOME}/${name}`, { kind: 'file', text }]),
    ),
    mounts: {},
    now: 0,
    startedAt: 0,
    hostname: 'workstation',
    user: { uid: 0, gid: 0 },
    flavor: 'gnu',
    role: 'workstation',
    tools: SIMULATED_TOOLS,
    programs: [],
    hasUnknownTools: true,
    hasJq: true,
  };
  const session = { ...createLogin(''), outerLogins: [], status: 0 };
  const process = startLineProcess(parseScript(line, 'bash').node, session);
  const hosts = { getMachine: () => machine, setFiles() {} };
  const { output, exitCode, files, stoppedAt } = advanceProcess(process, machine, undefined, hosts);
  const texts = Object.entries(files).flatMap(([path, { kind, text = '' }]) =>
    kind === 'file' ? [[path.slice(HOME.length + 1), text] as const] : [],
  );
  return {
    ...(stoppedAt !== null && { notice: stoppedAt }),
    stdout: output.map(({ stream, text }) => (stream === 'stdout' ? text : '')).join(''),
    exit: exitCode,
    hasError: output.some(({ stream }) => stream === 'stderr'),
    files: findChanges(new Map(texts)),
  };
}
