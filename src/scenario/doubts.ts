import type { Action } from '../actions/registry';
import { ZONE } from '../components/kubelet/types';
import { type Finding, finding, type Path } from './findings';
import type { Scenario } from './types';

/**
 * What a document says and no run will do. It is accepted, as it always was, and told to whoever wrote it.
 * Only what is sure: a condition or a role (`leader`) may mean anybody, and from then on nothing is.
 */
export function doubtsOf(scenario: Scenario): Finding[] {
  return [
    ...pastSteps(scenario),
    ...idleQuestions(scenario),
    ...idleActions(scenario),
    ...emptyZones(scenario),
  ];
}

function emptyZones({ timeline, cluster }: Scenario): Finding[] {
  const zones = cluster.kube?.kubelets.map(({ labels }) => labels[ZONE]) ?? [];
  return timeline.flatMap(({ action }, i) =>
    action.do === 'power' && !zones.includes(action.zone)
      ? finding(
          ['timeline', i, 'zone'],
          `no node begins in zone ${action.zone}`,
          `give one of cluster.nodes zone: ${action.zone}`,
        )
      : [],
  );
}

/** Steps are told in the order of the document. */
function pastSteps({ lesson }: Scenario): Finding[] {
  return lesson.flatMap(({ stop, scene }, i) => {
    const before = lesson[i - 1]?.stop;
    if (before === undefined || !('at' in before) || !('at' in stop) || stop.at > before.at)
      return [];
    // A scene is reached by its number, so two may show the same instant.
    if (scene !== null && stop.at === before.at) return [];
    return [
      finding(
        ['lesson', i, 'stop'],
        `step ${i + 1} stops no later than step ${i}, so nobody gets to it`,
        'sort the steps by their times',
      ),
    ];
  });
}

/** On a figure a question is asked by options or a click, and answered by the step behind it. */
function idleQuestions({ lesson, figure }: Scenario): Finding[] {
  return lesson.flatMap(({ ask }, i) => {
    if (ask === null || figure === null) return [];
    if (ask.kind === 'number' || ask.kind === 'order')
      return finding(
        ['lesson', i, 'ask', 'kind'],
        `a question of the kind ${ask.kind} is not asked on a figure`,
        'write options to choose from, or remove figure',
      );
    return i < lesson.length - 1
      ? []
      : finding(
          ['lesson', i, 'ask'],
          'no step shows the answer to this question',
          'add a step behind this one, with a later stop',
        );
  });
}

type Condition = 'running' | 'stopped' | 'paused';
interface Known {
  readonly conditions: Map<string, Condition>;
  readonly learners: Set<string>;
}

function idleActions({ timeline, cluster }: Scenario): Finding[] {
  const { members, learners } = cluster.etcd;
  const known: Known = {
    conditions: new Map([...members, ...learners].map((name) => [name, 'running'])),
    learners: new Set(learners),
  };
  const timed = timeline.flatMap(({ at, action }, i) => (at === null ? [] : [{ at, action, i }]));
  // What waits for a condition may come at any time.
  for (const { when, action } of timeline) if (when !== null) forget(known, action);
  return timed
    .toSorted((a, b) => a.at - b.at || a.i - b.i)
    .flatMap(({ action, i }) => {
      const doubt = doubtOf(known, action, ['timeline', i]);
      learn(known, action);
      return doubt === null ? [] : [doubt];
    });
}

function doubtOf({ conditions, learners }: Known, action: Action, path: Path): Finding | null {
  if (action.do === 'promote' && conditions.has(action.member) && !learners.has(action.member))
    return finding([...path, 'member'], `${action.member} is a voter already`, 'remove this entry');
  const target = targetOf(action);
  const is = conditions.get(target);
  const remedy = is === undefined ? undefined : IDLE[action.do]?.[is];
  return remedy === undefined
    ? null
    : finding([...path, 'target'], `${target} is ${is} by then`, remedy);
}

/** Whose process the action starts, ends or freezes; '' = nobody's. */
function targetOf(action: Action): string {
  return AFTER[action.do] !== undefined && 'target' in action ? (action.target ?? '') : '';
}

/** Verbs that do nothing to a member in such a condition, and what was probably meant. */
const IDLE: Readonly<Partial<Record<Action['do'], Partial<Record<Condition, string>>>>> = {
  crash: { stopped: 'restart it before, or remove this entry' },
  kill: { stopped: 'restart it before, or remove this entry' },
  pause: {
    stopped: 'restart it before, or remove this entry',
    paused: 'resume it before, or remove this entry',
  },
  resume: {
    running: 'pause it before, or remove this entry',
    stopped: 'write restart instead',
  },
  restart: { running: 'crash it before, or remove this entry' },
};

const AFTER: Readonly<Partial<Record<Action['do'], Condition>>> = {
  crash: 'stopped',
  kill: 'stopped',
  restart: 'running',
  pause: 'paused',
  resume: 'running',
};

function learn(known: Known, action: Action): void {
  const { conditions, learners } = known;
  const target = targetOf(action);
  const after = AFTER[action.do];
  const is = conditions.get(target);
  if (after === undefined) learnMembership(known, action);
  else if (is === undefined) forget(known, action);
  else if (IDLE[action.do]?.[is] === undefined) conditions.set(target, after);
  if (action.do === 'promote') learners.delete(action.member);
}

/** Members may refuse to change who they are, and a command line says it in its own way. */
function learnMembership({ conditions }: Known, action: Action): void {
  if (action.do === 'removeMember') conditions.delete(action.member);
  // A process on an empty or a foreign directory may end by itself, and make others end.
  if (action.do === 'wipe' || action.do === 'startMember') conditions.clear();
  if (action.do === 'etcdctl' && /\bmember\b/.test(action.command)) conditions.clear();
}

/** Whom a role means, only the run knows: it may be anybody. */
function forget(known: Known, action: Action): void {
  const target = targetOf(action);
  if (target === '') learnMembership(known, action);
  else if (!known.conditions.delete(target)) known.conditions.clear();
}
