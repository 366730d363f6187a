import type { FileTree } from '../../../src/sim/kube/component-base/files';
import { parseLine } from '../../../src/sim/machines/terminal/parseLine';
import { createSession } from '../../../src/sim/machines/terminal/workstation';
import { SIMULATED_TOOLS } from '../../../src/sim/nodes/shell/execute';
import { LimitError, ShellError } from '../../../src/sim/nodes/shell/limits';
import { advanceProcess, startLineProcess } from '../../../src/sim/nodes/shell/process';
import type { Machine } from '../../../src/sim/nodes/shell/types';

/** Runs a line of the terminal without a cluster, until it ends or waits. */
export function runLineAlone(line: string, files: FileTree, stdin = '') {
  const machine: Machine = {
    ...{ files, mounts: {}, now: 0, startedAt: 0, hostname: 'workstation', programs: [] },
    ...{ user: { uid: 0, gid: 0 }, flavor: 'gnu', role: 'workstation', tools: SIMULATED_TOOLS },
  };
  try {
    const process = startLineProcess(parseLine(line), createSession(''), stdin);
    const hosts = { getMachine: () => machine, setFiles() {} };
    const { output, exitCode } = advanceProcess(process, machine, undefined, hosts);
    return { output: output.map(({ text }) => text).join(''), exitCode };
  } catch (error) {
    if (!(error instanceof ShellError || error instanceof LimitError)) throw error;
    return { output: error.message, exitCode: 2 };
  }
}
