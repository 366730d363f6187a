/** Gives each pod the short name, color and state that it has in every picture. */

import { shortenPodNames, splitPodName } from '../../explain/podNames';
import type { PodView } from '../../sim/cluster/inspection/apiserver/objectViews';
import type { Pod } from '../../sim/kube/api/types';
import type { Tone } from '../marks';
import type { PodItem, PodState } from './pod';

export { type PodName, shortenPodNames } from '../../explain/podNames';

const WORKLOAD_TONES: readonly Tone[] = ['w0', 'w1', 'w2', 'w3', 'w4', 'w5'];
/** The usual workloads of the lessons, whose colors must differ. */
const RESERVED_TONES: ReadonlyMap<string, Tone> = new Map([
  ['web', 'w0'],
  ['db', 'w1'],
  ['cache', 'w2'],
  ['mail', 'w3'],
  ['batch', 'w4'],
  ['search', 'w4'],
  ['train', 'w5'],
]);
/** Values of the STATUS column that need somebody's attention. */
const FAILING_STATUS = /BackOff|Err|Invalid|OOMKilled|Evicted|Failed|ExitCode|Signal|Unknown/;

const assignedTones = new Map<string, Tone>();
const itemCache = new WeakMap<PodView, PodItem>();

/** Returns the items by the pods' IDs. Pass all pods of the run, so that suffixes are unique. */
export function describePods(pods: readonly PodView[]): Map<string, PodItem> {
  const labels = shortenPodNames(pods.map(({ name }) => name));
  return new Map(
    pods.map((pod) => {
      const { workload, suffix } = labels.get(pod.name) ?? splitPodName(pod.name);
      const cached = itemCache.get(pod);
      const tone = getWorkloadTone(workload);
      if (cached?.suffix === suffix && cached.tone === tone) return [pod.id, cached];
      const item: PodItem = {
        id: pod.id,
        label: `Pod ${pod.name}: ${pod.printedStatus}`,
        workload,
        suffix,
        tone,
        state: getPodState(pod),
        status: pod.printedStatus,
      };
      itemCache.set(pod, item);
      return [pod.id, item];
    }),
  );
}

export function getPodState(
  pod: Pick<PodView, 'node' | 'phase' | 'printedStatus' | 'isReady' | 'isEnding'>,
): PodState {
  if (pod.isEnding) return 'terminating';
  if (pod.phase === 'Succeeded') return 'succeeded';
  if (pod.phase === 'Failed' || FAILING_STATUS.test(pod.printedStatus)) return 'failing';
  if (pod.node === '') return 'pending';
  if (pod.phase === 'Pending') return 'starting';
  return pod.isReady ? 'ready' : 'notReady';
}

/** A workload has the same color in every picture and moment. Unless one is assigned, its name decides. */
export function getWorkloadTone(workload: string): Tone {
  return assignedTones.get(workload) ?? getToneOfName(workload);
}

function getToneOfName(workload: string): Tone {
  let hash = 0;
  for (const char of workload) hash = (hash * 31 + char.charCodeAt(0)) % 1_000_003;
  return RESERVED_TONES.get(workload) ?? WORKLOAD_TONES[hash % WORKLOAD_TONES.length] ?? 'w0';
}

/**
 * Makes these workloads' colors differ as far as the palette allows, until the next call. This is
 * for a page that shows one run, whose names nobody has chosen for their colors.
 */
export function assignWorkloadTones(workloads: readonly string[]): void {
  assignedTones.clear();
  for (const workload of workloads) addWorkloadTone(workload);
}

/** Assigns a least used color, if possible the name's own. Returns false if the workload has one. */
export function addWorkloadTone(workload: string): boolean {
  if (assignedTones.has(workload)) return false;
  const used = [...assignedTones.values()];
  const countUses = (tone: Tone) => used.filter((other) => other === tone).length;
  const tone = WORKLOAD_TONES.reduce(
    (best, other) => (countUses(other) < countUses(best) ? other : best),
    getToneOfName(workload),
  );
  assignedTones.set(workload, tone);
  return true;
}

export function removeWorkloadTone(workload: string): void {
  assignedTones.delete(workload);
}

export function getStoredPodState({ metadata, spec, status }: Pod, printedStatus = ''): PodState {
  return getPodState({
    node: spec.nodeName ?? '',
    phase: status.phase ?? 'Pending',
    printedStatus,
    isReady: status.conditions?.find(({ type }) => type === 'Ready')?.status === 'True',
    isEnding: metadata.deletionTimestamp !== undefined,
  });
}
