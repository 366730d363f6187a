/**
 * Counts the CPU time that a node's containers use, as their cgroups do. Counting begins with the
 * first scrape by metrics-server, so a cluster without one pays nothing for it.
 */

import { SECOND } from '../../base/kernel/time';
import type { Component, Micros } from '../../base/kernel/types';
import type { KubeletState } from '../host/kubeletTypes';
import type { CpuReading } from '../host/serving/types';
import { copyKubelet } from '../host/updates';
import { computeContainerCpu } from './usage';

/** A change this soon after the last reading counts as if it had happened at that reading. */
const RESOLUTION_MICROS = 200_000;
/** The usage between two readings is sampled at most this many times. */
const MAX_STEPS = 15;

/** Wraps a kubelet, so that the usage so far is counted whenever an event may have changed it. */
export function withCpuMeter(kubelet: Component<KubeletState>): Component<KubeletState> {
  return {
    react(state, event, entities, network) {
      const reaction = kubelet.react(state, event, entities, network);
      const [next, effects] = reaction;
      const meter = next.cpuMeter;
      if (meter === undefined || event.at - meter.latest.at < RESOLUTION_MICROS) return reaction;
      if (!mayUsageDiffer(state, next)) return reaction;
      const latest = advanceReading(state, meter.latest, event.at);
      return [copyKubelet(next, { cpuMeter: { ...meter, latest } }), effects];
    },
  };
}

/** The informers matter because they hold the ready pods, among which a load is divided. */
function mayUsageDiffer(before: KubeletState, after: KubeletState): boolean {
  return (
    before.machine !== after.machine ||
    before.loads !== after.loads ||
    before.connection.informers !== after.connection.informers
  );
}

/** Returns the reading at `now`, given that the node has been in `state` since `reading`. */
export function advanceReading(state: KubeletState, reading: CpuReading, now: Micros): CpuReading {
  const containers = [...state.machine.pods.values()].flatMap((pod) => pod.containers);
  const byContainer: Record<string, number> = {};
  for (const { id } of containers) byContainer[id] = reading.byContainer[id] ?? 0;
  let { node } = reading;
  // The work for requests fades without any event, so it is sampled about once a second.
  const elapsed = now - reading.at;
  const hasWork = containers.some(({ work }) => work !== undefined);
  const steps = hasWork ? Math.min(MAX_STEPS, Math.ceil(elapsed / SECOND)) : 1;
  for (let step = 0; step < steps; step++) {
    const from = reading.at + (elapsed * step) / steps;
    const until = from + elapsed / steps;
    const getCpu = computeContainerCpu(state, (from + until) / 2);
    for (const container of containers) {
      const runningMicros = Math.max(0, until - Math.max(from, container.startedAt));
      const used = (getCpu(container).used * runningMicros) / SECOND;
      byContainer[container.id] = (byContainer[container.id] ?? 0) + used;
      node += used;
    }
  }
  return { at: now, node, byContainer };
}
