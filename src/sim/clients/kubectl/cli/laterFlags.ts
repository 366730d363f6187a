/** The flags that kubectl gained after 1.34. An earlier release rejects them as unknown. */

import type { KubectlChange } from '../../../kube/api/releaseChanges';
import { mergeFlags } from './commandLine';
import type { KubectlCommand, Shell } from './program';

interface LaterFlags extends Partial<Pick<KubectlCommand, 'flags' | 'unmodeledFlags'>> {
  readonly since: KubectlChange;
  /** The commands that accept the flags. Absent for a global flag. */
  readonly commands?: readonly string[];
}

const LATER_FLAGS: readonly LaterFlags[] = [
  { since: 'kubectlUserExtra', flags: { 'as-user-extra': 'list' } },
  {
    since: 'kubectlContextShorthand',
    commands: ['config set-context'],
    flags: { 'namespace,n': 'text' },
  },
  { since: 'kubectlShowSecrets', commands: ['diff'], flags: { 'show-secrets': 'switch' } },
  { since: 'kubectlExplainShorthand', commands: ['explain'], flags: { 'recursive,R': 'switch' } },
  {
    since: 'kubectlKubercAndDetachKeys',
    commands: ['attach', 'run'],
    unmodeledFlags: ['detach-keys'],
  },
  { since: 'kubectlExplainDepth', commands: ['explain'], flags: { 'max-depth': 'text' } },
];

/**
 * Returns the command with the additional flags of the kubectl release that `hasChange` describes.
 */
export function withLaterFlags(
  command: KubectlCommand,
  hasChange: Shell['hasChange'],
): KubectlCommand {
  const additions = LATER_FLAGS.filter(
    ({ since, commands }) => hasChange(since) && (commands?.includes(command.name) ?? true),
  );
  return {
    ...command,
    flags: mergeFlags(command.flags, ...additions.map(({ flags = {} }) => flags)),
    unmodeledFlags: [command, ...additions].flatMap(({ unmodeledFlags = [] }) => unmodeledFlags),
  };
}
