import { happenings, needsKubernetes } from '../components/names';
import type { ClusterSpec } from '../components/spec';
import { nearest } from '../components/suggest';
import { writtenDuration } from '../components/values';
import { lookUp } from '../scenario/outcome';
import { pathText, readDocument } from '../scenario/read';
import { KINDS, MOST } from '../scenario/schema';
import type { Scenario, Sought } from '../scenario/types';
import { groundOf, type Kind, NOT_IN_ETCD, type Ready, type Settings, type Written } from './goals';
import { type Goal, meant, parseGoal, refused } from './grammar';
import { mischiefIn } from './mischief';
import type { Plan } from './trials';

/** A question made whole: the document in which it is asked, what may vary there, and whether it can be asked at all. */

export interface Ask extends Sought {
  /** The scenario document in which it is asked; its timeline stays, its lesson does not. */
  readonly document?: Written;
}

/** The same with nothing left open. */
export interface Search extends Required<Omit<Ask, 'goal'>> {
  readonly sentence: string;
  readonly goal: Goal;
  /** The ready question whose document it is asked in. */
  readonly staged: Ready | null;
  readonly scenario: Scenario;
  /** Settings that are worth trying here; more than vary by themselves. */
  readonly offered: Settings;
  /** Runs of each expedition; together the budget. */
  readonly expeditions: readonly number[];
}

/** Of a document, what tells or judges its own run and not the ones that are made of it. */
const TELLING = [
  'lesson',
  'closing',
  'figure',
  'expect',
  'branches',
  'poster',
  'focus',
  'metadata',
];

/** Fills in what a question leaves open. Throws AskError. */
export function searchOf(ask: Ask): Search {
  const goal = parseGoal(ask.goal);
  const [ready] = goal.ready;
  const [staged, other] =
    ask.document === undefined ? goal.ready.filter((one) => one.document) : [];
  if (staged !== undefined && other !== undefined)
    throw refused(
      [
        `${staged.name} and ${other.name} each bring a scenario of their own`,
        `${staged.name}, ${other.name} 질문은 저마다 시나리오가 달라요`,
      ],
      [
        'ask them one by one, or in a scenario that has what both need',
        '하나씩 묻거나, 둘 다에 필요한 것이 있는 시나리오에서 물어보세요',
      ],
    );
  const given = ask.document ?? staged?.document ?? goal.ground.document;
  const kept = Object.entries(given).filter(([key]) => !TELLING.includes(key));
  let document: Written = {
    apiVersion: 'orrery/v1',
    kind: 'Scenario',
    metadata: {
      name: 'found',
      title: goal.parts.length === 1 && ready ? titleOf(ready.words) : ask.goal,
    },
    ...Object.fromEntries(kept),
    ...(ask.until !== undefined && { until: ask.until }),
  };
  const { cluster, moments, timeline } = scenarioOf(document);
  for (const { name, ground } of goal.ready)
    if (cluster.lab !== null || (ground.name === 'kubernetes' && cluster.kube === null))
      throw refused(
        [
          `${name} is asked of a cluster with ${ground.name}`,
          `${name}: ${ground.name} 클러스터에서 묻는 질문이에요`,
        ],
        ['ask it without this scenario', '이 시나리오 밖에서 물어보세요'],
      );
  for (const client of new Set(goal.ready.flatMap(({ clients = [] }) => clients)))
    document = withValue(document, ['cluster', 'clients', String(client.name)], client, true);
  const named = [...Object.keys(moments), ...timeline.map(({ name }) => name).filter(Boolean)];
  for (const { event, moment } of goal.parts) {
    if (event !== undefined && !happenings().includes(event))
      throw refused(
        [`there is no event "${event}"`, `없는 이벤트예요: "${event}"`],
        meant(event, happenings()),
      );
    if (moment !== undefined && !named.includes(moment))
      throw refused(
        [`the scenario has no moment "${moment}"`, `시나리오에 없는 순간이에요: "${moment}"`],
        meant(moment, named),
      );
  }
  const ground = groundOf(cluster);
  const { budget = ground.budget, deeds = 5, seed = 1, keepsSeed = false, off = [] } = ask;
  for (const [name, value, least] of [
    ['budget', budget, 1],
    ['deeds', deeds, 0],
  ] as const)
    if (!Number.isInteger(value) || value < least || value > MOST[name])
      throw refused(
        [`${name} cannot be ${value}`, `쓸 수 없는 값이에요: ${name} ${value}`],
        [
          `write a whole number from ${least} to ${MOST[name]}`,
          `${least}~${MOST[name]} 사이의 정수를 쓰세요`,
        ],
      );
  const isValid = (path: string, value: unknown) =>
    'scenario' in readDocument(withSettings(document, { [path]: value }));
  const isOfRaft = goal.ready.some((one) => one.isOfRaft);
  const own: Settings = Object.assign({}, ...goal.ready.map(({ settings }) => settings));
  const offered = Object.entries(cluster.lab === null ? { ...ground.settings, ...own } : {})
    // Machines that have names of their own are not counted anew.
    .filter(([path]) => !Array.isArray(lookUp(document, path)))
    .map(([path, values]) => [path, values.filter((value) => isValid(path, value))] as const)
    .filter(([, values]) => values.length > 0);
  for (const name of ['seed', 'until'].filter((one) => one in (ask.settings ?? {})))
    throw refused(
      [`${name} is no setting`, `설정이 아니에요: ${name}`],
      ['the search has an option of its own for it', '탐색에 따로 옵션이 있어요'],
    );
  for (const [path, values] of Object.entries(ask.settings ?? {}))
    for (const value of values) scenarioOf(withSettings(document, { [path]: value }));
  const size = ground.expedition;
  const usual = offered.filter(([path]) => isOfRaft || path in own || !NOT_IN_ETCD.includes(path));
  const kinds = ask.kinds ?? usualKinds(goal, cluster);
  if (deeds > 0 && kinds.length > 0 && mischiefIn(cluster, kinds).length === 0) {
    const can = KINDS.filter((kind) => mischiefIn(cluster, [kind]).length > 0).join(', ');
    throw refused(
      [
        `this cluster knows no deed of the kind ${kinds.join(', ')}`,
        `이 클러스터에서는 할 수 없는 종류예요: ${kinds.join(', ')}`,
      ],
      [`choose among ${can}`, `이 가운데서 고르세요: ${can}`],
    );
  }
  const scenario = scenarioOf(withSettings(document, offOf(off)));
  const settings = ask.settings ?? Object.fromEntries(usual);
  const canVary = !keepsSeed || (deeds > 0 && kinds.length > 0) || Object.keys(settings).length > 0;
  const runs = canVary ? budget : 1;
  return {
    sentence: ask.goal,
    goal,
    staged: staged ?? ((ask.document === undefined && goal.parts.length === 1 && ready) || null),
    document,
    scenario,
    until: writtenDuration(scenario.until),
    offered: Object.fromEntries(offered),
    budget: runs,
    seed,
    deeds,
    kinds,
    settings,
    keepsSeed,
    off,
    expeditions: Array.from({ length: Math.ceil(runs / size) }, (_, i) =>
      Math.min(size, runs - i * size),
    ),
  };
}

/** What each part of a sentence needs done. */
function usualKinds({ parts, ready }: Goal, cluster: ClusterSpec): Kind[] {
  const needed = parts.flatMap(({ text, path = '', event }): readonly Kind[] => {
    const one = ready.find(({ name }) => name === text);
    const isOfEtcd =
      one?.ground.name === 'etcd' ||
      /^(etcd|raft)\./.test(path) ||
      (event !== undefined && !needsKubernetes(event));
    // Nothing that happens to a node moves etcd.
    return cluster.kube !== null && isOfEtcd
      ? ['control-plane']
      : (one?.kinds ?? groundOf(cluster).kinds);
  });
  return KINDS.filter((kind) => needed.includes(kind));
}

/** The document of one of its runs, without the deeds. */
export function documentOf({ document }: Search, { seed, settings }: Plan): Written {
  return { ...withSettings(document, settings), seed };
}

function titleOf({ en, ko }: { readonly en: string; readonly ko: string }) {
  return { en: `A run where ${en}`, ko };
}

export function offOf(rules: readonly string[]): Written {
  return Object.fromEntries(rules.map((rule) => [`cluster.etcd.rules.${rule}`, false]));
}

export function scenarioOf(document: Written): Scenario {
  const read = readDocument(document);
  if ('scenario' in read) return read.scenario;
  const [{ path = [], message = '', remedy = '' } = {}] = read.findings;
  // The reader of documents speaks English only.
  const problem = `${pathText(path)}: ${message}`;
  throw refused([problem, problem], [remedy, remedy]);
}

function withSettings(document: Written, settings: Written): Written {
  return Object.entries(settings).reduce(
    (all, [path, value]) => withValue(all, path.split('.'), value),
    document,
  );
}

/** A copy with another value at a path. Elements of lists go by their position or name; `isListed` = the last step is into one. */
function withValue(
  within: unknown,
  path: readonly string[],
  value: unknown,
  isListed = false,
): Written {
  const [key = '', ...rest] = path;
  const inner = (old: unknown) =>
    rest.length === 0 ? value : withValue(old, rest, value, isListed);
  if (!Array.isArray(within) && !(isListed && rest.length === 0)) {
    const fields = typeof within === 'object' ? (within as Written) : {};
    return { ...fields, [key]: inner(fields?.[key]) };
  }
  const list: Written[] = Array.isArray(within) ? within : [];
  const place = list.findIndex((one, i) =>
    [String(i), one?.name, lookUp(one, 'metadata.name')].includes(key),
  );
  const changed =
    place < 0 ? [...list, inner(undefined)] : list.with(place, inner(list[place]) as Written);
  return changed as unknown as Written; // only the document itself is always a map
}

/** Much of an outcome comes to be during a run: beyond its first word, only what looks misspelt is refused. */
export function checkPath(path: string, outcome: object): void {
  const keys = path.split('.');
  const [root = ''] = keys;
  if (!Object.hasOwn(outcome, root))
    throw refused(
      [
        `no path of this cluster begins with "${root}"`,
        `이 클러스터에는 이렇게 시작하는 경로가 없어요: "${root}"`,
      ],
      meant(root, Object.keys(outcome)),
    );
  const value = lookUp(outcome, path);
  if (typeof value === 'object' && value !== null) {
    const next = Object.keys(value).slice(0, 12).join(', ');
    throw refused(
      [`${path} is no single value`, `값 하나가 아니에요: ${path}`],
      [`go on with one of: ${next}`, `이 가운데 하나를 이어 쓰세요: ${next}`],
    );
  }
  const wrong = keys.findIndex(
    (_, i) => lookUp(outcome, keys.slice(0, i + 1).join('.')) === undefined,
  );
  const within = keys.slice(0, wrong).join('.');
  const key = keys[wrong] ?? '';
  const near = /^[a-z]+$/i.test(key) && nearest(key, Object.keys(lookUp(outcome, within) ?? {}), 1);
  if (near)
    throw refused(
      [`${within} has no "${key}"`, `${within} 안에 없어요: "${key}"`],
      meant(near, [near]),
    );
}
