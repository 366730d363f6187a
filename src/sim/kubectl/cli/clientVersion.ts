/**
 * Finds which release of kubectl runs a command, and so which behaviors of kube/releaseChanges.ts
 * apply.
 */

import { hasCorrection } from '../../kernel/corrections';
import { hasChange, parseVersion, type Version } from '../../kube/release';
import type { KubectlChange } from '../../kube/releaseChanges';
import { readMachine } from '../../node/access';
import { fatal, type Program, type Shell } from './program';

type Origin = Pick<Shell, 'release' | 'node' | 'env' | 'engine'>;

/** Selects another kubectl than the installed one, to try a version skew. */
export const VERSION_VARIABLE = 'ORRERY_KUBECTL_VERSION';

/**
 * The real kubectl whose output the tests compare with. It is used if no cluster's release is
 * known.
 */
const RECORDED_VERSION: Version = { minor: 34, patch: 5 };

/**
 * Commands saved by an earlier version of the simulator (engine) get kubectl 1.34, plus these
 * changes.
 */
const CHANGES_OF_EARLIER_ENGINES: readonly KubectlChange[] = [
  'kubectlAutoscaleNamespace',
  'kubectlContextShorthand',
  'kubectlStrictExec',
  'kubectlDrainDryRun',
];

/** A node has its package's version, and the workstation the cluster's. */
export function* readClientVersion(origin: Origin): Program<Version> {
  const { node, release, env } = origin;
  const selected = env?.[VERSION_VARIABLE];
  if (selected)
    return (
      parseVersion(selected) ??
      fatal(`${VERSION_VARIABLE} must be a release such as 1.36 or 1.36.4, not "${selected}"`)
    );
  const fallback = release && hasCorrection(origin, 'kubectlVersion') ? release : RECORDED_VERSION;
  if (!node) return fallback;
  const { body: packageVersion } = yield {
    kind: 'inspect',
    read: (entities) => readMachine(entities, node)?.packages.kubectl?.version,
  };
  return parseVersion(String(packageVersion)) ?? fallback;
}

/** Returns a function that says whether this kubectl has a change. It becomes `Shell.hasChange`. */
export function* readClientChanges(origin: Origin): Program<Shell['hasChange']> {
  if (!hasCorrection(origin, 'kubectlRelease'))
    return (name) => CHANGES_OF_EARLIER_ENGINES.includes(name);
  const version = yield* readClientVersion(origin);
  return (name) => hasChange(version, name);
}
