/**
 * Counts events, API writes and work by cause: for a pod's start, a rollout and a cluster at rest.
 *
 * For comparison, a real control plane makes 12 writes for a pod's start and 9.8 for a pod that a
 * rollout replaces, without the kubelet's. Those figures are from one audit log of Kubernetes
 * 1.34.3, with a script in place of the kubelet. Orrery makes 14 and 6.3.
 */

import { groups, sum } from 'd3-array';
import { compileRun } from '../../src/scenario/run/compile';
import { deliverNextEvent } from '../../src/sim/base/kernel/deliver';
import type { EventId, SimEvent } from '../../src/sim/base/kernel/types';
import { loadComponents } from '../../src/sim/cluster/assembly/registry';
import type { ApiRequest } from '../../src/sim/kube/api/api';
import { isWatch, parseRequestUrl } from '../../src/sim/kube/api/requestUrl';
import { createDeployment, createScenario, NEW_IMAGE, OLD_IMAGE } from './kubernetes';
import { type BenchResults, roundTo } from './measure';

const SECOND = 1_000_000;
const [NODES, PODS] = [10, 50];
/** When each phase begins, in seconds. */
const [START, ROLLOUT, REST, END] = [60, 70, 120, 720];
/** A disk's sync and a controller's sync count towards the event that asked for them. */
const FOLLOW_UP_TIMERS = ['DISK', 'SYNC'];

interface Cost {
  readonly cause: string;
  /** Requests to write, including those that are refused. */
  readonly writes: number;
  /** Wall time, because a process's CPU time is too coarse for one event. */
  readonly millis: number;
}

export async function benchEvents(): Promise<BenchResults> {
  const apply = (at: number, image: string) => ({
    at: `${at}s`,
    do: 'apply',
    objects: [createDeployment(PODS, image)],
  });
  const scenario = createScenario(NODES, PODS - 1, {
    until: `${END}s`,
    timeline: [apply(START, OLD_IMAGE), apply(ROLLOUT, NEW_IMAGE)],
  });
  const components = await loadComponents(scenario.cluster);
  const run = compileRun({ scenario, seed: 42, actions: [] }, components);
  const causes = new Map<EventId, string>();
  let { world } = run;
  const runUntil = (seconds: number): Cost[] => {
    const costs: Cost[] = [];
    for (;;) {
      const before = performance.now();
      const next = deliverNextEvent(run.system, world, seconds * SECOND - 1);
      const millis = performance.now() - before;
      if (next === null) return costs;
      const [after, event] = next;
      const cause = findCause(event, causes);
      const isWrite = (getRequest(event)?.method ?? 'GET') !== 'GET';
      causes.set(event.id, cause);
      costs.push({ cause, writes: isWrite ? 1 : 0, millis });
      world = after;
    }
  };
  runUntil(START);
  const [start, rollout, rest] = [runUntil(ROLLOUT), runUntil(REST), runUntil(END)];
  const routine = new Set(rest.map(({ cause }) => cause));
  const isExtra = ({ cause }: Cost) => !routine.has(cause);
  return {
    cluster: `${NODES} nodes, ${PODS} pods; the rows for pods omit the causes that occur at rest`,
    ...summarize("a pod's start", start.filter(isExtra), 1),
    ...summarize('a replaced pod', rollout.filter(isExtra), PODS),
    ...summarize('a minute at rest', rest, (END - REST) / 60),
  };
}

function getRequest({ body }: SimEvent): ApiRequest | null {
  return body.type === 'ApiRequest' ? (body as ApiRequest) : null;
}

/**
 * Names the nearest API request or timer that led to an event. A write thus includes its Raft
 * messages, its disk syncs, its response and its watch events.
 */
function findCause(event: SimEvent, known: ReadonlyMap<EventId, string>): string {
  const { kind, to, body, causes } = event;
  const request = getRequest(event);
  if (request !== null) {
    if (isWatch(request)) return 'new watches';
    const { target, path } = parseRequestUrl(request.path);
    const subject = target ? [target.resource, target.subresource].filter(Boolean).join('/') : path;
    return `${request.client.split('/')[0]} ${request.method} ${subject}`;
  }
  if (kind === 'action') return 'action';
  const own = `${to.split('/')[0]} ${kind} ${body.type}`;
  return kind === 'timer' && !FOLLOW_UP_TIMERS.includes(body.type)
    ? own
    : (known.get(causes.at(-1) ?? -1) ?? own);
}

/** Returns the total and a row for each cause, with the counts divided by `units`. */
function summarize(title: string, costs: readonly Cost[], units: number): BenchResults {
  const getMillis = (part: readonly Cost[]) => sum(part, ({ millis }) => millis);
  const format = (part: readonly Cost[]) =>
    [
      `${roundTo(part.length / units)} events`,
      `${roundTo(sum(part, ({ writes }) => writes) / units)} writes`,
      `${roundTo((100 * getMillis(part)) / getMillis(costs), 1)}% of the work`,
    ].join(', ');
  const rows = groups(costs, ({ cause }) => cause)
    .sort(([, a], [, b]) => b.length - a.length)
    .map(([cause, part]) => [`${title}: ${cause}`, format(part)]);
  return { [title]: format(costs), ...Object.fromEntries(rows) };
}
