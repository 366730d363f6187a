/** Lists what the user has installed and started on a machine that began without a cluster. */

import { HOSTS_PATH } from '../../base/network/hostsFile';
import type { FileTree } from '../../kube/component-base/files';
import type {
  Daemon,
  MachineContents,
  MachineProcess,
  RunningSystem,
  Unit,
} from '../../nodes/host/machineTypes';
import { parseProgramCopy } from '../../nodes/shell/lookup';
import { listIdentities } from './identities';
import { SHELL_DAEMONS } from './programFiles';

const LISTED_PROGRAMS: readonly string[] = [...SHELL_DAEMONS, 'kubeadm', 'kubectl'];
/** Longer files, such as logs, are not searched for a program or a setting. */
const MAX_SEARCHED_CHARS = 4_000;
/** A row of /etc/hosts whose IPv4 address is not on the loopback. */
const REMOTE_HOST_ROW = /^(?!127\.)\d+\.[\d.]+[ \t]+\w/m;

export function listMachineContents(system: RunningSystem, files: FileTree): MachineContents {
  const programs: Record<string, string> = {};
  const settingFiles: string[] = [];
  for (const [path, { text = '' }] of Object.entries(files)) {
    if (text.length > MAX_SEARCHED_CHARS) continue;
    const program = parseProgramCopy(text) ?? '';
    if (LISTED_PROGRAMS.includes(program)) programs[program] = path;
    const namesOtherHosts = path === HOSTS_PATH && system.wasBare && REMOTE_HOST_ROW.test(text);
    // A file with a variable is only the template of a configuration.
    const hasEncryptionKey = /^kind: EncryptionConfig/m.test(text) && !text.includes('$');
    if (namesOtherHosts || hasEncryptionKey) settingFiles.push(path);
  }
  const units = Object.entries(system.units)
    .filter(([, { loaded, state }]) => state !== 'inactive' || Object.keys(loaded).length > 0)
    .map(([name, unit]) => describeUnit(name, unit, system));
  return {
    wasBare: system.wasBare === true,
    processes: [...units, ...listShellProcesses(system.daemons)],
    programs,
    settingFiles,
    identities: listIdentities(files),
  };
}

function describeUnit(
  name: string,
  unit: Unit,
  { daemons, journal }: RunningSystem,
): MachineProcess {
  const daemon = daemons.findLast(({ owner }) => owner.kind === 'unit' && owner.unit === name);
  const hasFailed = unit.state === 'activating' || unit.hasFailed === true;
  // A program that could not be executed has left no daemon, only a line in the journal.
  const findError = () =>
    daemon?.pid === unit.pid
      ? daemon.exit?.error
      : journal.findLast((entry) => entry.unit === name && /Failed (at|to load)/.test(entry.text))
          ?.text;
  const endedState = hasFailed ? 'failed' : 'stopped';
  return {
    id: `${name}.service`,
    name,
    program: daemon?.program ?? name,
    entity: daemon?.entity ?? '',
    startedBy: 'systemd',
    state: unit.state === 'active' ? 'running' : endedState,
    unitFile: Object.keys(unit.loaded)[0] ?? '',
    argv: unit.argv,
    error: hasFailed ? (findError() ?? '') : '',
  };
}

/** A process that has ended is listed until another of the same name runs or has started. */
function listShellProcesses(daemons: readonly Daemon[]): MachineProcess[] {
  const isReplaced = (ended: Daemon) =>
    daemons.some(
      (other) =>
        getProcessName(other) === getProcessName(ended) &&
        (!other.hasEnded || other.startedAt > ended.startedAt),
    );
  return daemons
    .filter((daemon) => daemon.owner.kind === 'shell' && !(daemon.hasEnded && isReplaced(daemon)))
    .map((daemon): MachineProcess => {
      const { pid, program, entity, argv, exit, hasEnded } = daemon;
      const error = hasEnded ? (exit?.error ?? '') : '';
      const endedState = error === '' ? 'stopped' : 'failed';
      const state = hasEnded ? endedState : 'running';
      const name = getProcessName(daemon);
      return {
        id: String(pid),
        name,
        program,
        entity,
        startedBy: 'shell',
        state,
        unitFile: '',
        argv,
        error,
      };
    });
}

/** One machine can run several etcd members, so each also goes by its `--name`. */
function getProcessName({ program, argv, env }: Daemon): string {
  const member = / --?name[= ](\S+)/.exec(argv.join(' '))?.[1] ?? env.ETCD_NAME;
  return program === 'etcd' && member ? `etcd ${member}` : program;
}
