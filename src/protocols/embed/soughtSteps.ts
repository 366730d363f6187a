/** Finds the step that a host's `seek` means, however a shipped lesson has changed since. */

import { followRedirects, STEP_REDIRECTS } from '../link/stepIds';

/**
 * The steps that hosts know by number, for each lesson whose order has changed since release 1.9.
 * Add a lesson before you change its steps, and never edit a line.
 */
export const SOUGHT_STEPS: Readonly<Record<string, string>> = {
  affinity:
    'preferred-affinity ssd-node-full which-pod-runs preferred-runs required-waits terms-and-expressions required-placed remove-label ignored-during-execution summary',
  'anti-affinity': 'rule replicas-apart third-replica third-pending node-joins summary',
  'custom-scheduler':
    'second-scheduler scheduler-name different-nodes misspelled-name no-event summary',
  feasible: 'nine-nodes filtering feasible-nodes scoring pod-too-large pending summary',
  'near-data': 'where-scheduled cross-zone-latency pod-affinity same-zone shared-failure summary',
  'node-selector':
    'labeled-node which-node label-matches no-such-label created pending label-added summary',
  'requests-limits':
    'insufficient-cpu requested-not-used request-reserves high-limit limit-not-counted limit-enforced qos-class request-freed summary',
  score:
    'two-feasible-nodes least-allocated formula image-locality fuller-node-wins weight-tripled emptier-node-wins summary',
  taints:
    'no-schedule pods-stay new-pod-avoids-node prefer-no-schedule no-execute evicted toleration-seconds operator-equal summary',
  'zone-spread':
    'max-skew fifth-pod skew-too-large zone-fails new-zone no-rebalancing new-zone-used summary',
};

/**
 * Returns an index into `ids`, or -1. `step` is an id, or a number from 1. `lesson` is '' for a
 * document that Orrery does not ship.
 */
export function findSoughtStep(
  lesson: string,
  ids: readonly (string | undefined)[],
  step: number | string,
): number {
  const known = Object.hasOwn(SOUGHT_STEPS, lesson) ? SOUGHT_STEPS[lesson]?.split(' ') : undefined;
  const id = typeof step === 'string' ? step : known?.[step - 1];
  if (id === undefined) return Number(step) <= ids.length ? Number(step) - 1 : -1;
  if (ids.includes(id)) return ids.indexOf(id);
  const successor = followRedirects({ lesson, id }, STEP_REDIRECTS);
  return successor?.lesson === lesson ? ids.indexOf(successor.id) : -1;
}
