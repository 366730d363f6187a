/** The values that decided each guard of the scheduler's statecharts, for display. */

import type { AttemptFacts } from '../../../control-plane/scheduler/framework/attemptChart';
import { getPodPriority } from '../../../control-plane/scheduler/framework/nodeCache';
import {
  findHelpfulEvent,
  listRejectingPlugins,
  type QueueFacts,
} from '../../../control-plane/scheduler/framework/queueChart';

const getOutcome = ({ error = '', node = '' }: AttemptFacts) => ({ error, node });

function countNodes({ filtered }: AttemptFacts) {
  const { feasible = [], refusals = [] } = filtered ?? {};
  const counts = new Map<string, number>();
  for (const { plugin } of refusals) counts.set(plugin, (counts.get(plugin) ?? 0) + 1);
  return {
    feasible: feasible.length,
    evaluated: feasible.length + refusals.length,
    node: feasible[0] ?? '',
    rejections: [...counts].map(([plugin, count]) => `${plugin}\u00a0(${count})`).join(', '),
  };
}

const getPlugins = ({ queued }: QueueFacts) => ({
  plugins: listRejectingPlugins(queued).join(', '),
});

const toSeconds = (micros: number) => Math.ceil(micros / 100_000) / 10;

export const GUARD_VALUES = {
  skipPodSchedule: ({ isAssumed = false }: AttemptFacts) => ({ isAssumed }),
  podRejected: ({ filtered }: AttemptFacts) => ({
    plugin: filtered?.refused?.plugin ?? '',
    reason: filtered?.refused?.reasons.join(', ') ?? '',
  }),
  noFeasibleNode: countNodes,
  oneFeasibleNode: countNodes,
  scoreFailed: getOutcome,
  preemptionHelps: ({ preemption, queued }: AttemptFacts) => ({
    priority: getPodPriority(queued.pod),
    node: preemption?.node ?? '',
    victims: preemption?.victims.map(({ metadata }) => metadata.name).join(', ') ?? '',
  }),
  preBindFailed: getOutcome,
  volumesPending: getOutcome,
  bindFailed: getOutcome,
  isGated: ({ queued }: QueueFacts) => ({ reason: queued.gate?.reasons.join(', ') ?? '' }),
  endedInError: getPlugins,
  eventMayHelp: (facts: QueueFacts) => {
    const event = findHelpfulEvent(facts) ?? facts.events?.at(-1);
    return { ...getPlugins(facts), event: event ? `${event.resource}/${event.action}` : '' };
  },
  waitedTooLong: ({ queued, clock }: QueueFacts) => ({
    seconds: toSeconds(clock.now - queued.since),
  }),
  backoffEnded: ({ queued, clock }: QueueFacts) => ({
    attempts: queued.attempts,
    remaining: toSeconds(queued.backoffEnd - clock.now),
  }),
  popsFromBackoff: () => ({}),
};
