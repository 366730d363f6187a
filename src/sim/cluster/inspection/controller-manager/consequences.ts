/** Summarizes a run as a sequence of steps, from its notes and from what etcd stored. */

import type { ScriptBody } from '../../../base/kernel/script';
import type { Micros, Note } from '../../../base/kernel/types';
import { isReady } from '../../../kube/api/conditions';
import { isPodTerminal } from '../../../kube/api/pods';
import type { Node, Pod } from '../../../kube/api/types';
import type { ActionBody, QueryContext } from '../../../kube/contract/contract';
import { createRunIndex } from '../../../kube/contract/eventIndex';
import { getLastSegment } from '../../../kube/contract/explanation';
import { getDescendantIds, getObjectHistory, SETTLE_MICROS } from './workloads';

/** One step of a run, for a viewer who advances through it one click at a time. */
export interface Consequence {
  /** Time when the step has settled and is visible in the figure. */
  readonly at: Micros;
  /** Time when the step began. */
  readonly since: Micros;
  /** At most two, in the order in which they happened. Empty if there were only actions. */
  readonly summaries: readonly FactSummary[];
  /** Actions by the scenario or the viewer during the step. They may cause the next step. */
  readonly actions: readonly ActionBody['action'][];
}

/** Facts of one kind that happened together; they make one sentence. */
export interface FactSummary {
  readonly kind: FactKind;
  readonly subjects: ValueSample;
  /** Whether the facts are about several objects, which may share a name. */
  readonly isPlural: boolean;
  readonly actors: ValueSample;
  readonly details: ValueSample;
}

/** The first two distinct values of a list, and the number of distinct values in it. */
export interface ValueSample {
  readonly values: readonly string[];
  readonly count: number;
}

interface RunFact {
  readonly at: Micros;
  readonly kind: FactKind;
  /** ID of the affected object. */
  readonly id: string;
  readonly by: string;
  /** A node, an address or a count. */
  readonly detail: string;
}

/**
 * Fact kinds, most important first. Only the top ones are described when several things happen at
 * once.
 */
const FACT_KINDS = [
  'leaseLost',
  'elected',
  'machineMissing',
  'machineShutDown',
  'nodeSilent',
  'nodeGone',
  'nodeNotReady',
  'nodeReady',
  'evicted',
  'orphaned',
  'rescaled',
  'unschedulable',
  'balancerEnsured',
  'balancerDeleted',
  'forceDetach',
  'multiAttach',
  'reclaimed',
  'provisioned',
  'detached',
  'attached',
  'ready',
  'unready',
  'placed',
  'terminating',
  'ended',
  'gone',
  'pending',
] as const;
export type FactKind = (typeof FACT_KINDS)[number];

/** Returns a note's kind, subject and detail, or null if the note is not described. */
function noteToFact({ reason, about, data }: Note): readonly [FactKind, string, unknown?] | null {
  switch (reason) {
    case 'elected':
    case 'leaseLost':
      return 'lease' in data ? [reason, `process/${about}`] : null;
    case 'machineMissing':
    case 'machineShutDown':
    case 'nodeSilent':
      return [reason, `node/${data.node}`, data.seconds];
    case 'evicted':
    case 'unschedulable':
      return [reason, `pod/${data.pod}`, data.node];
    case 'podCollected':
      return data.why === 'node no longer exists' ? ['orphaned', `pod/${data.pod}`] : null;
    case 'rescaled':
      return [reason, `scaled/${data.target}`, `${data.from} → ${data.to}`];
    case 'balancerEnsured':
    case 'balancerDeleted':
      return [reason, `service/${data.service}`, data.ip];
    case 'provisioned':
      return [reason, `claim/${data.claim}`];
    case 'reclaimed':
    case 'forceDetach':
    case 'multiAttach':
    case 'attached':
    case 'detached':
      return [reason, `volume/${data.volume}`, data.holder ?? data.node];
    default:
      return null;
  }
}

const getNotedFacts = createRunIndex(
  () => ({ facts: [] as RunFact[], actions: [] as { at: Micros; action: ActionBody['action'] }[] }),
  ({ facts, actions }, { at, body, notes }) => {
    const scriptAction = body.type === 'script' ? (body as ScriptBody).action : null;
    if (scriptAction?.type === 'action')
      actions.push({ at, action: (scriptAction as ActionBody).action });
    for (const note of notes) {
      const [kind, id = '', detail = ''] = noteToFact(note) ?? [];
      if (kind !== undefined) facts.push({ at, kind, id, by: note.about, detail: String(detail) });
    }
  },
);

function getPodFactKind(pod: Pod | null, before: FactKind | null): FactKind {
  if (pod === null) return 'gone';
  if (pod.metadata.deletionTimestamp) return 'terminating';
  if (isPodTerminal(pod)) return 'ended';
  if (isReady(pod)) return 'ready';
  if (before === 'ready' || before === 'unready') return 'unready';
  return pod.spec.nodeName ? 'placed' : 'pending';
}

/** Yields each state change of a pod or node. */
function* getStoredFacts(history: QueryContext['history']): Generator<RunFact> {
  for (const [id, versions] of getObjectHistory(history).versions) {
    const isPod = id.startsWith('pod/');
    if (!isPod && !id.startsWith('node/')) continue;
    let before: FactKind | null = null;
    for (const { at, object } of versions) {
      const pod = isPod ? (object as Pod | null) : null;
      const nodeKind =
        isPod || object === null
          ? 'nodeGone'
          : isReady(object as Node)
            ? 'nodeReady'
            : 'nodeNotReady';
      const kind: FactKind = isPod ? getPodFactKind(pod, before) : nodeKind;
      const detail = (kind === 'ended' ? pod?.status?.phase : pod?.spec.nodeName) ?? '';
      if (kind !== before) yield { at, kind, id, by: '', detail };
      before = kind;
    }
  }
}

/** A controller that retries adds the same note again. */
function withoutRepeats(facts: readonly RunFact[]): RunFact[] {
  const last = new Map<string, string>();
  return facts.filter(({ id, kind, by, detail }) => {
    // A process that was stopped can win the lease again without a note that it lost it.
    if (kind === 'elected') return last.delete(id) || true;
    const isNew = last.get(id) !== `${kind} ${by} ${detail}`;
    last.set(id, `${kind} ${by} ${detail}`);
    return isNew;
  });
}

/** Maximum duration of one step, however busy the cluster is. */
const MAX_STEP_MICROS = 2_000_000;

interface ConsequencesQuery {
  readonly after: Micros;
  /** Only this workload's pods are described; '' means all pods. */
  readonly workload: string;
}

/** Lists the steps in the part of the run that has been computed. */
export function listConsequences(
  { history }: QueryContext,
  { after, workload }: ConsequencesQuery,
): Consequence[] {
  const { facts, actions } = getNotedFacts(history);
  const descendants = workload === '' ? null : getDescendantIds(history, workload);
  const isRelevant = ({ id }: RunFact) =>
    descendants === null ||
    (id.startsWith('scaled/')
      ? getLastSegment(id) === getLastSegment(workload)
      : !id.startsWith('pod/') || descendants.has(id));
  const byTime = (a: { at: Micros }, b: { at: Micros }) => a.at - b.at;
  const relevantFacts = withoutRepeats([...facts, ...getStoredFacts(history)].sort(byTime)).filter(
    isRelevant,
  );
  const timeline = [...relevantFacts, ...actions].filter(({ at }) => at > after).sort(byTime);
  const result: Consequence[] = [];
  let burst: typeof timeline = [];
  for (const [i, entry] of timeline.entries()) {
    burst.push(entry);
    const since = burst[0]?.at ?? entry.at;
    const next = timeline[i + 1]?.at ?? Number.POSITIVE_INFINITY;
    if (next === entry.at || (next - entry.at <= SETTLE_MICROS && next - since <= MAX_STEP_MICROS))
      continue;
    const burstFacts = burst.filter((item) => 'kind' in item);
    result.push({
      at: Math.min(entry.at + SETTLE_MICROS, next - 1),
      since,
      summaries: selectKeyFacts(burstFacts).map(summarizeFacts),
      actions: burst.flatMap((item) => ('action' in item ? [item.action] : [])),
    });
    burst = [];
  }
  return result;
}

/** Facts about a pod after one of these refer to its successor, which may have the same name. */
const POD_END_KINDS: readonly FactKind[] = ['evicted', 'orphaned'];
const SUCCESSOR_KINDS: readonly FactKind[] = ['unschedulable', 'placed', 'pending', 'ready'];

/**
 * Describes the most important fact and one more that it does not imply, in chronological order.
 */
function selectKeyFacts(facts: readonly RunFact[]): RunFact[][] {
  const pickMostImportant = (group: readonly RunFact[]) => {
    const kind = FACT_KINDS.find((candidate) => group.some((fact) => fact.kind === candidate));
    return group.filter((fact) => fact.kind === kind);
  };
  const first = pickMostImportant(facts);
  const kindsById = new Map(first.map(({ id, kind }) => [id, kind]));
  const addsInformation = ({ id, kind }: RunFact) => {
    const describedKind = kindsById.get(id);
    return (
      describedKind === undefined ||
      (POD_END_KINDS.includes(describedKind) && SUCCESSOR_KINDS.includes(kind))
    );
  };
  return [first, pickMostImportant(facts.filter(addsInformation))]
    .filter((group) => group.length > 0)
    .sort(([a], [b]) => (a?.at ?? 0) - (b?.at ?? 0));
}

function summarizeFacts(facts: readonly RunFact[]): FactSummary {
  const sample = (getValue: (fact: RunFact) => string): ValueSample => {
    const distinct = [...new Set(facts.map(getValue))];
    return { values: distinct.slice(0, 2), count: distinct.length };
  };
  return {
    kind: facts[0]?.kind ?? 'gone',
    subjects: sample(({ id }) => getLastSegment(id)),
    isPlural: new Set(facts.map(({ id }) => id)).size > 1,
    actors: sample(({ by }) => by),
    details: sample(({ detail }) => detail),
  };
}
