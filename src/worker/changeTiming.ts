/**
 * Chooses the time of a user's change. A picture draws a pod as waiting until its binding is
 * stored, although the scheduler has already chosen its node. A change that is made in that gap is
 * moved just early enough for the scheduler to see it. That time is found by simulating a few
 * candidates.
 *
 * The latest candidate wins at which the scheduling cycle sees the change, the pod is the same, and
 * every pod that is drawn on a node stays there. The action is stored with that time, so a link
 * never moves it. An action happens now if it names the waiting pod, would pass an earlier action,
 * changes nothing that the scheduler reads, or is made in a lab or level.
 */

import type { History } from '../player/history';
import type { UserAction } from '../scenario/format/types';
import { isStartAction } from '../scenario/run/startActions';
import { SECOND } from '../sim/base/kernel/time';
import type { Micros, SimEvent } from '../sim/base/kernel/types';
import { getLateJoinersKey } from '../sim/cluster/assembly/cluster';
import { loadComponents } from '../sim/cluster/assembly/registry';
import { listStoredObjects } from '../sim/cluster/inspection/apiserver/objectViews';
import { describeNodeFacts } from '../sim/cluster/inspection/scheduler/nodeFacts';
import { getSchedulerBeforeEvent } from '../sim/cluster/inspection/scheduler/review';
import { getNewestStore, listMembers } from '../sim/control-plane/etcd/members';
import type { SchedulingCycle } from '../sim/control-plane/scheduler/types';
import { type ApiRequest, getObjectKey } from '../sim/kube/api/api';
import type { Pod } from '../sim/kube/api/types';
import type { ChangeRequest, ChangeTiming } from './protocol/changeQueries';

/** How long before the scheduling cycle a change is tried. A deleted pod takes seconds to stop. */
const LEAD_TIMES = [0.001, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2, 4].map((seconds) => seconds * SECOND);
/** If the scheduler chooses a node within this time, a write made now cannot reach it first. */
const IMMINENT_MICROS = 0.1 * SECOND;
/**
 * How far ahead to look for a scheduling choice. A delayed scheduler may get to a waiting pod this
 * much later and still not have seen the change.
 */
const LOOKAHEAD_MICROS = 3 * SECOND;
/**
 * How far back to look for a scheduling choice. A binding may wait long for its volume, but older
 * choices are not replayed.
 */
const LOOKBACK_MICROS = 30 * SECOND;
/** A command that changes something has sent its first write by then. */
const FIRST_WRITE_MICROS = 0.5 * SECOND;
const RESOLUTION_MICROS = 0.25 * SECOND;
const EVENTS_PER_SLICE = 50;

interface Attempt {
  /** The pod's key, such as `default/web`. */
  readonly pod: string;
  /** '' if the pod fit nowhere. */
  readonly node: string;
  readonly event: number;
  readonly at: Micros;
}

export async function timeChange(history: History, request: ChangeRequest): Promise<ChangeTiming> {
  const { action, at, shown } = request;
  const { scenario, actions } = history.input;
  if (scenario.cluster.kube === null || changesStart(history, action))
    return { at, isWrite: false };
  // The run's first command line needs kubectl's code.
  await loadComponents(scenario.cluster, [history.input, { at, action }]);
  const kept = actions.filter((other) => other.at <= at);
  const base = play(history, kept, at, at + FIRST_WRITE_MICROS);
  const tryAt = (time: Micros, until: Micros): History =>
    play(base, [...kept, { at: time, action }].sort(byTime), time, until);
  const isWrite = countWrites(tryAt(at, at + FIRST_WRITE_MICROS), at) > countWrites(base, at);
  const now = { at, isWrite };
  if (!isWrite && !isAboutScheduler(action)) return now;

  const shownPods = listPods(base, shown.eventCount);
  const soon = shown.at + IMMINENT_MICROS;
  const hasWaitingPod = [...shownPods.values()].some(({ spec }) => !spec.nodeName);
  const horizon = hasWaitingPod ? shown.at + LOOKAHEAD_MICROS : soon;
  computeUntil(base, horizon);
  const choices = listAttempts(base, shown.at - LOOKBACK_MICROS, horizon).filter((attempt) => {
    const stored = shownPods.get(attempt.pod);
    // A lesson's animation fades a pod in while its request is still on its way.
    const isArriving = attempt.event >= shown.eventCount && attempt.at <= soon;
    return attempt.node !== '' && (stored ? !stored.spec.nodeName : isArriving);
  });
  const [choice] = choices;
  const cycle = choice && getCycle(base, choice);
  if (!choice || !cycle) return now;
  const earlierChoice = { pod: cycle.queued.pod.metadata.name, node: choice.node };
  const late = choice.at <= soon ? { ...now, earlierChoice } : now;
  if (choices.some(({ pod }) => namesPod(action, pod))) return late;

  const earliest = Math.max(request.earliest, (kept.at(-1)?.at ?? 0) + 1);
  const until = Math.max(choice.at, shown.at) + IMMINENT_MICROS;
  const times = LEAD_TIMES.map((lead) => Math.min(at, Math.max(earliest, cycle.startedAt - lead)));
  const see = (time: Micros) =>
    observe(tryAt(time, until), { time, until, choice, shownPods, action });
  const unchanged = describeInput(cycle);
  if (choice.at > soon && see(at) !== unchanged) return now;
  const found = findLatestSeen([...new Set(times)], unchanged, see);
  if (found !== null) return { ...now, at: found };
  return earliest > cycle.startedAt - FIRST_WRITE_MICROS ? late : now;
}

/** Returns the latest time at which the scheduler sees the change. `times` has the latest first. */
function findLatestSeen(
  times: readonly Micros[],
  unchanged: string,
  see: (time: Micros) => string | null,
): Micros | null {
  let found: { readonly index: number; readonly seen: string } | null = null;
  for (const [index, time] of times.entries()) {
    const seen = see(time);
    // The first time that shows a change may show only a part, such as one of two taints.
    if (found !== null && (seen === null || seen === found.seen)) break;
    if (seen !== null && seen !== unchanged) found = { index, seen };
  }
  if (found === null) return null;
  let early = times[found.index] ?? 0;
  let late = times[found.index - 1] ?? early;
  while (late - early > RESOLUTION_MICROS) {
    const middle = Math.floor((early + late) / 2);
    if (see(middle) === found.seen) early = middle;
    else late = middle;
  }
  return early;
}

interface Trial {
  readonly time: Micros;
  readonly until: Micros;
  readonly choice: Attempt;
  readonly shownPods: ReadonlyMap<string, Pod>;
  readonly action: UserAction['action'];
}

/**
 * Returns what the scheduler knows when it schedules the pod in this trial run. Returns null if the
 * run contradicts the screen: the pod does not exist, or a pod that is already drawn on a node goes
 * elsewhere.
 */
function observe(run: History, { time, until, choice, shownPods, action }: Trial): string | null {
  const attempts = listAttempts(run, time, until);
  const movesPlacedPod = attempts.some(({ pod, node }) => {
    const drawnOn = shownPods.get(pod)?.spec.nodeName;
    return !!drawnOn && drawnOn !== node;
  });
  if (movesPlacedPod || !listPods(run, run.getEventCountAt(until)).has(choice.pod)) return null;
  const attempt = attempts.findLast(({ pod }) => pod === choice.pod);
  const cycle = attempt && getCycle(run, attempt);
  if (cycle) return describeInput(cycle);
  return isAboutScheduler(action) ? 'no attempt' : null;
}

/**
 * Serializes what the scheduler knew about the nodes. Pods are identified by their labels, because
 * generated names may differ between two runs.
 */
function describeInput({ snapshot }: SchedulingCycle): string {
  const describePod = ({ metadata }: Pod): string => JSON.stringify(metadata.labels ?? {});
  const names = snapshot.order.toSorted();
  return names.map((name) => describeNodeFacts(snapshot.nodes.get(name), describePod)).join();
}

/** Computes the run with `actions`, which differ from those of `history` from `from` on. */
function play(history: History, actions: readonly UserAction[], from: Micros, to: Micros): History {
  const input = {
    ...history.input,
    actions,
    until: Math.max(history.endAt, to + LOOKAHEAD_MICROS),
  };
  const run = history.fork(input, Math.min(from, history.computedUntil + 1));
  computeUntil(run, to);
  return run;
}

function computeUntil(run: History, to: Micros): void {
  while (!run.isComplete && run.computedUntil < to) run.extend(EVENTS_PER_SLICE);
}

function listEvents(run: History, from: Micros, to: Micros): SimEvent[] {
  const events: SimEvent[] = [];
  for (let id = run.getEventCountAt(Math.max(0, from - 1)); id < run.getEventCountAt(to); id += 1) {
    const event = run.event(id);
    if (event !== undefined) events.push(event);
  }
  return events;
}

function listAttempts(run: History, from: Micros, to: Micros): Attempt[] {
  return listEvents(run, from, to).flatMap(({ id: event, at, notes }) =>
    notes
      .filter(({ reason }) => reason === 'scheduled' || reason === 'unschedulable')
      .map(({ data }) => ({ pod: String(data.pod), node: String(data.node ?? ''), event, at })),
  );
}

function getCycle(run: History, { event }: Attempt): SchedulingCycle | undefined {
  return getSchedulerBeforeEvent(run, event)?.cycle ?? undefined;
}

function listPods(run: History, eventCount: number): ReadonlyMap<string, Pod> {
  const stored = listStoredObjects(getNewestStore(listMembers(run.worldAt(eventCount))));
  const pods = stored.filter((object): object is Pod => object.kind === 'Pod');
  return new Map(pods.map((pod) => [getObjectKey(pod), pod]));
}

/** Counts kubectl's requests that ask for a change. */
function countWrites(run: History, since: Micros): number {
  return listEvents(run, since, since + FIRST_WRITE_MICROS).filter(({ from, body }) => {
    if (body.type !== 'ApiRequest' || !from.startsWith('kubectl/')) return false;
    const { method, path } = body as ApiRequest;
    // An access review and an exec are sent as writes, but store nothing.
    return !['GET', 'OPTIONS'].includes(method) && !/dryRun=|reviews\b|\/exec\b/.test(path);
  }).length;
}

function isAboutScheduler(action: UserAction['action']): boolean {
  return 'target' in action && String(action.target).startsWith('scheduler');
}

function namesPod(action: UserAction['action'], key: string): boolean {
  const name = key.slice(key.indexOf('/') + 1);
  if (action.do === 'kubectl')
    return /\b(pods?|po)\b/.test(action.command) && action.command.split(/[\s/'"]+/).includes(name);
  return Object.values(action).includes(`pod/${name}`);
}

/**
 * Says whether the action changes how the cluster starts, in which case the new run shares no
 * history with this one.
 */
function changesStart({ input, modules }: History, action: UserAction['action']): boolean {
  const { cluster, timeline } = input.scenario;
  const others = [...timeline, ...input.actions].map((entry) => entry.action);
  return (
    isStartAction(action) ||
    getLateJoinersKey(cluster, modules, others) !==
      getLateJoinersKey(cluster, modules, [...others, action])
  );
}

function byTime(a: UserAction, b: UserAction): number {
  return a.at - b.at;
}
