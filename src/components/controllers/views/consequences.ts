import type { ScriptBody } from '../../../kernel/script';
import type { Micros, Note } from '../../../kernel/types';
import type { Node, Pod } from '../../../kube/types';
import type { ActionBody, Moment } from '../../contract';
import { runIndex } from '../../noted';
import { hasEnded, isReady } from '../sim/machinery/pods';
import { AT_ONCE, descendantsOf, pastOf } from './workloads';

/** What followed in a run, for somebody who goes through it press by press: from its notes, and from what etcd stored. */

export interface Consequence {
  /** When it has settled, so that the picture shows it. */
  readonly at: Micros;
  /** When it began. */
  readonly since: Micros;
  /** At most two, in the order in which they happened. Empty if there were only actions. */
  readonly summaries: readonly FactSummary[];
  /** What the scenario or the viewer did meanwhile: the cause of what comes next may be this. */
  readonly deeds: readonly ActionBody['action'][];
}

/** Facts of one kind that happened together; they make one sentence. */
export interface FactSummary {
  readonly kind: Kind;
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

interface Fact {
  readonly at: Micros;
  readonly kind: Kind;
  /** Id of what it is about. */
  readonly id: string;
  readonly by: string;
  /** A node, an address or a count. */
  readonly detail: string;
}

/** The weightiest first: of what happens at once, only so much is said. */
const KINDS = [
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
export type Kind = (typeof KINDS)[number];

/** What a note is about, and its detail; null = it is not told. */
function factOf({ reason, about, data }: Note): readonly [Kind, string, unknown?] | null {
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

const notedIn = runIndex(
  () => ({ facts: [] as Fact[], deeds: [] as { at: Micros; action: ActionBody['action'] }[] }),
  ({ facts, deeds }, { at, body, notes }) => {
    const done = body.type === 'script' ? (body as ScriptBody).action : null;
    if (done?.type === 'action') deeds.push({ at, action: (done as ActionBody).action });
    for (const note of notes) {
      const [kind, id = '', detail = ''] = factOf(note) ?? [];
      if (kind !== undefined) facts.push({ at, kind, id, by: note.about, detail: String(detail) });
    }
  },
);

function podState(pod: Pod | null, before: Kind | null): Kind {
  if (pod === null) return 'gone';
  if (pod.metadata.deletionTimestamp) return 'terminating';
  if (hasEnded(pod)) return 'ended';
  if (isReady(pod)) return 'ready';
  if (before === 'ready' || before === 'unready') return 'unready';
  return pod.spec.nodeName ? 'placed' : 'pending';
}

/** Each change in how a pod or a node is. */
function* storedIn(history: Moment['history']): Generator<Fact> {
  for (const [id, versions] of pastOf(history).versions) {
    const isPod = id.startsWith('pod/');
    if (!isPod && !id.startsWith('node/')) continue;
    let before: Kind | null = null;
    for (const { at, object } of versions) {
      const pod = isPod ? (object as Pod | null) : null;
      const node =
        isPod || object === null
          ? 'nodeGone'
          : isReady(object as Node)
            ? 'nodeReady'
            : 'nodeNotReady';
      const kind: Kind = isPod ? podState(pod, before) : node;
      const detail = (kind === 'ended' ? pod?.status?.phase : pod?.spec.nodeName) ?? '';
      if (kind !== before) yield { at, kind, id, by: '', detail };
      before = kind;
    }
  }
}

/** A controller that tries again notes the same again. */
function withoutRepeats(facts: readonly Fact[]): Fact[] {
  const last = new Map<string, string>();
  return facts.filter(({ id, kind, by, detail }) => {
    // A process may win its lease again without having said that it lost it: it was stopped.
    if (kind === 'elected') return last.delete(id) || true;
    const isNew = last.get(id) !== `${kind} ${by} ${detail}`;
    last.set(id, `${kind} ${by} ${detail}`);
    return isNew;
  });
}

/** However busy a cluster is, one press leads no further into it than this. */
const LONGEST = 2_000_000;

interface Ask {
  readonly after: Micros;
  /** Of pods, only those of this workload are told; '' = all. */
  readonly workload: string;
}

/** In all that is computed. */
export function consequences({ history }: Moment, { after, workload }: Ask): Consequence[] {
  const { facts, deeds } = notedIn(history);
  const family = workload === '' ? null : descendantsOf(history, workload);
  const isMeant = ({ id }: Fact) =>
    family === null ||
    (id.startsWith('scaled/')
      ? nameOf(id) === nameOf(workload)
      : !id.startsWith('pod/') || family.has(id));
  const inOrder = (a: { at: Micros }, b: { at: Micros }) => a.at - b.at;
  const told = withoutRepeats([...facts, ...storedIn(history)].sort(inOrder)).filter(isMeant);
  const all = [...told, ...deeds].filter(({ at }) => at > after).sort(inOrder);
  const found: Consequence[] = [];
  let burst: typeof all = [];
  for (const [i, one] of all.entries()) {
    burst.push(one);
    const since = burst[0]?.at ?? one.at;
    const next = all[i + 1]?.at ?? Number.POSITIVE_INFINITY;
    if (next === one.at || (next - one.at <= AT_ONCE && next - since <= LONGEST)) continue;
    const own = burst.filter((each) => 'kind' in each);
    found.push({
      at: Math.min(one.at + AT_ONCE, next - 1),
      since,
      summaries: selectKeyFacts(own).map(summarizeFacts),
      deeds: burst.flatMap((each) => ('action' in each ? [each.action] : [])),
    });
    burst = [];
  }
  return found;
}

/** What is said of a pod after its end is about its successor, which may have the same name. */
const ENDS: readonly Kind[] = ['evicted', 'orphaned'];
const SUCCEEDS: readonly Kind[] = ['unschedulable', 'placed', 'pending', 'ready'];

/** The weightiest thing, and one more that it does not imply, in the order in which they happened. */
function selectKeyFacts(facts: readonly Fact[]): Fact[][] {
  const weightiest = (some: readonly Fact[]) => {
    const kind = KINDS.find((one) => some.some((fact) => fact.kind === one));
    return some.filter((fact) => fact.kind === kind);
  };
  const first = weightiest(facts);
  const told = new Map(first.map(({ id, kind }) => [id, kind]));
  const isNews = ({ id, kind }: Fact) => {
    const said = told.get(id);
    return said === undefined || (ENDS.includes(said) && SUCCEEDS.includes(kind));
  };
  return [first, weightiest(facts.filter(isNews))]
    .filter((some) => some.length > 0)
    .sort(([a], [b]) => (a?.at ?? 0) - (b?.at ?? 0));
}

function summarizeFacts(facts: readonly Fact[]): FactSummary {
  const sample = (getValue: (fact: Fact) => string): ValueSample => {
    const distinct = [...new Set(facts.map(getValue))];
    return { values: distinct.slice(0, 2), count: distinct.length };
  };
  return {
    kind: facts[0]?.kind ?? 'gone',
    subjects: sample(({ id }) => nameOf(id)),
    isPlural: new Set(facts.map(({ id }) => id)).size > 1,
    actors: sample(({ by }) => by),
    details: sample(({ detail }) => detail),
  };
}

function nameOf(id: string): string {
  return id.slice(id.lastIndexOf('/') + 1);
}
