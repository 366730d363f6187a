/** The `steps` query: what a command or action does. See docs/why.md. */

import { readStatus } from '../../diagnosis/clusterStatus';
import type { LocalizedText } from '../../i18n/text';
import type { PlayerQueryContext } from '../../player/branchCache';
import type { History } from '../../player/history';
import { nextTask } from '../../player/nextTask';
import { hasCausesToFind } from '../../scenario/run/guideParts';
import type { Micros, SimEvent } from '../../sim/base/kernel/types';
import { addChange, startChanges } from '../endings/changes';
import { describeCallFault } from '../endings/describeCallFault';
import { describeEnding } from '../endings/describeEnding';
import { readFacts } from '../facts/factLog';
import { groupFacts } from '../facts/groupFacts';
import type { FactGroup, LoggedFact } from '../facts/types';
import { buildSteps } from './buildSteps';
import { CommandTrace } from './commandTrace';
import { findCommand, iterateCommands } from './findCommand';
import { findLaterCommands } from './lineParts';
import { findOutage } from './outages';
import type { CommandStep, CommandSteps, CommandStepsRequest } from './types';
import type { Work } from './work';

/** Leaves time for the last write to reach the watchers. */
const MARGIN_MICROS = 100_000;
/** Work this close to the end of a run may have been cut off. */
const CUT_OFF_MICROS = 2_000_000;
/** An ending speaks of these. */
const STATUS_OBJECT = /^(pod|node|deployment|service)\/(?!kube-system\/)/;
const SIMULATED_SLICE_EVENTS = 200;
const READ_SLICE_EVENTS = 2_000;

/** The latest trace of each run, which continues where it stopped when the run has grown. */
const latestTraces = new WeakMap<History, readonly [LoggedFact, CommandTrace]>();

export async function querySteps(
  {
    history,
    eventCount,
    onExtended,
  }: Pick<PlayerQueryContext, 'history' | 'eventCount' | 'onExtended'>,
  { event, at, hidesCauses = isLab(history) }: CommandStepsRequest,
): Promise<CommandSteps | null> {
  const cursor = at === undefined ? eventCount : history.getEventCountAt(at);
  const entry = findCommand(history, cursor, event);
  if (entry === undefined || isSecret(entry, hidesCauses)) return null;
  const [latest, cached] = latestTraces.get(history) ?? [];
  const trace =
    latest === entry && cached && !cached.isFinal ? cached : createTrace(history, entry);
  for (; ; await nextTask()) {
    if (trace.next === history.length && !trace.isFinal && !history.isComplete) {
      history.extend(SIMULATED_SLICE_EVENTS);
      onExtended?.();
    }
    // A long run can interrupt the trace in the middle of an event, from where it cannot continue.
    latestTraces.delete(history);
    trace.advance(READ_SLICE_EVENTS);
    latestTraces.set(history, [entry, trace]);
    if (trace.isFinal || (history.isComplete && trace.next >= history.length))
      return summarize(history, entry, trace, hidesCauses);
  }
}

/** Returns the steps of every command from a time on, in the computed part of a run. */
export function listCommandSteps(history: History, from = 0, to = Infinity): CommandSteps[] {
  const hidesCauses = isLab(history);
  return [...iterateCommands(history, history.length)]
    .filter((entry) => entry.at >= from && entry.at <= to && !isSecret(entry, hidesCauses))
    .reverse()
    .map((entry) => {
      const trace = createTrace(history, entry);
      trace.advance(Infinity);
      return summarize(history, entry, trace, hidesCauses);
    });
}

function isLab({ input: { scenario } }: History): boolean {
  const { lab } = scenario;
  return lab !== undefined && hasCausesToFind(lab);
}

/** A lab's own actions are the fault that the student has to find. */
function isSecret({ fact }: LoggedFact, hidesCauses: boolean): boolean {
  return hidesCauses && fact.actor !== 'you';
}

function createTrace(history: History, entry: LoggedFact): CommandTrace {
  return new CommandTrace(history, history.event(entry.event) as SimEvent, entry);
}

function nameMembers(history: History, step: CommandStep): CommandStep {
  const rename = (row: FactGroup) => readFacts(history).nameMembers(row);
  const [first, ...others] = step.rows;
  return { ...step, rows: [rename(first), ...others.map(rename)] };
}

function summarize(
  history: History,
  entry: LoggedFact,
  trace: CommandTrace,
  hidesCauses: boolean,
): CommandSteps {
  const work = trace.listWork();
  const steps = buildSteps(work, {
    hidesCauses,
    laterCommands: findLaterCommands(history, entry, work),
    autoscaledFrom: trace.autoscalers.firstAnswer,
    findOutage: (event, entity) => findOutage(history.worldAt(event + 1), entity, true),
  });
  const hasEnded = history.isComplete && history.input.now === undefined;
  const end = Math.max(trace.lastWriteAt, trace.usersSettleAt, ...steps.map(({ to }) => to));
  const settledAt = Math.max(end, Math.min(end + MARGIN_MICROS, history.endAt - 1));
  const isFinal =
    trace.isFinal || (hasEnded && Math.max(trace.waitsUntil, end + CUT_OFF_MICROS) < history.endAt);
  // A lost node's pods stay Terminating, but their replacements have run on.
  const isSettled =
    steps.at(-1)?.kind === 'work' || steps.at(-1)?.rows[0].kind === 'awaitsTermination';
  const hasEnding = isFinal && !hidesCauses && isSettled && changesStatus(history, work);
  return {
    event: entry.event,
    at: entry.at,
    action: groupFacts([trace.title], String(entry.event)),
    steps: steps.map((step) => nameMembers(history, step)),
    ending: hasEnding ? findEnding(history, entry, work, settledAt) : null,
    settledAt,
    isFinal,
  };
}

function changesStatus(history: History, work: readonly Work[]): boolean {
  if (history.input.scenario.cluster.kube === null) return false;
  return work.some(
    ({ fact, objects }) => fact.kind === 'action' || objects.some((id) => STATUS_OBJECT.test(id)),
  );
}

function findEnding(
  history: History,
  { event, at }: LoggedFact,
  work: readonly Work[],
  settledAt: Micros,
): LocalizedText {
  const before = readStatus(history, event, at);
  const after = readStatus(history, history.getEventCountAt(settledAt), settledAt);
  const changes = addChange(startChanges(before), before, after);
  const hasEvicted = work.some(({ fact }) => fact.kind === 'evicted');
  // The steps have told of blocked work, and none of them of the users.
  const ending =
    describeCallFault(after) ?? describeEnding(after, { ...changes, hasEvicted }).ending;
  const { en, ko } = ending.sentence;
  return { en, ko };
}
