/** What `etcdctl --help` prints: the simulated commands and flags, rather than the real page. */

import { type EtcdRelease, hasEtcdChange } from '../../../kube/etcd-api/release';
import { CTL_COMMANDS } from './commands';
import { GLOBAL_FLAGS } from './globalFlags';
import type { CtlCommand } from './types';

const readsSnapshotFile = (name: string): boolean => /^snapshot (status|restore)/.test(name);

/**
 * Returns the commands of `program`, which is `etcdctl` or `etcdutl`. From etcd 3.6, only etcdutl
 * reads snapshot files.
 */
export function listProgramCommands(program: string, release: EtcdRelease): CtlCommand[] {
  return CTL_COMMANDS.filter(({ name }) =>
    program === 'etcdutl'
      ? readsSnapshotFile(name) || name === 'version'
      : !readsSnapshotFile(name) || !hasEtcdChange(release, 'etcdCtlOnlySaves'),
  );
}

export function asksForHelp(args: readonly string[]): boolean {
  return (args[0] ?? 'help') === 'help' || args.includes('-h') || args.includes('--help');
}

/** Returns the help for the commands named in `args`, or for all commands if none is named. */
export function formatHelp(program: string, args: readonly string[], release: EtcdRelease): string {
  const allCommands = listProgramCommands(program, release);
  const named = allCommands.filter(({ name }) => args.includes(name.split(' ')[0] ?? ''));
  // A command declares a flag that takes a value as `name=`.
  const flags = [
    ...named.flatMap((command) => command.flags.map((flag) => `--${flag.replace('=', '')}`)),
    ...(program === 'etcdctl' ? GLOBAL_FLAGS : ['--write-out']),
  ];
  const usages = (named.length > 0 ? named : allCommands).map(({ usage }) => usage);
  return `Commands:\n  ${usages.join('\n  ')}\n\nFlags:\n  ${flags.join('\n  ')}\n`;
}
