/** Builds the arguments that several function cases share. */

import { parseTime } from '../../../../../src/sim/kube/api/time';
import type { Pod } from '../../../../../src/sim/kube/api/types';
import {
  type ManagerFlags,
  parseManagerFlags,
} from '../../../../../src/sim/kube/config/managerFlags';

/** Stands for a time that a case leaves out because it does not matter. */
export const SOME_TIME = '2024-01-01T00:00:00Z';

export const DEFAULT_FLAGS = parseManagerFlags(
  {},
  { minor: 34, patch: 9, featureGates: {} },
) as ManagerFlags;

export function clockAt(time = SOME_TIME) {
  return { epoch: 0, now: parseTime(time) };
}

/** Adds the parts that a manifest may omit and a stored pod always has. */
export function completePod(pod: Partial<Pod>): Pod {
  const { metadata, spec, status } = pod;
  return {
    ...pod,
    metadata: { uid: metadata?.name, ...metadata },
    spec: { ...spec },
    status: { ...status },
  } as Pod;
}

export function getNames(
  objects: readonly { readonly metadata: { readonly name: string } }[],
): string[] {
  return objects.map(({ metadata }) => metadata.name);
}
