import type { Condition } from '../components/contract';
import { addedMembers } from '../components/etcd/names';
import {
  happenings,
  namedEntities,
  namedMachines,
  namedParties,
  ownLanes,
} from '../components/names';
import { suggestion } from '../components/suggest';
import { checkLesson } from './checkLesson';
import {
  checkAction,
  checkTimeline,
  knownIn,
  strangersAmong,
  unknownMember,
} from './checkTimeline';
import type { Finding, Path } from './findings';
import { finding } from './findings';
import { panelOf } from './panels';
import { LANES } from './schema';
import type { FactSpec, MomentRef, Question, RunTest, Scenario } from './types';

/** What a schema cannot see: names that nobody has, times that never come, facts that are not there. */
export function check(scenario: Scenario): Finding[] {
  return [
    ...checkCluster(scenario),
    ...checkTimeline(scenario),
    ...checkReferences(scenario),
    ...checkLesson(scenario),
    ...checkBranches(scenario),
    ...checkChallenge(scenario),
    ...checkStage(scenario),
  ];
}

function checkChallenge({ closing, cluster, timeline }: Scenario): Finding[] {
  const done = timeline.map(({ action }) => action);
  return (closing?.deeds ?? []).flatMap(({ actions }, i) =>
    actions.flatMap((action, j) =>
      checkAction(action, knownIn(cluster, done), ['closing', 'deeds', i, 'actions', j]),
    ),
  );
}

/** Lanes and panels that this run has. */
function checkStage({ lanes, cluster, panels }: Scenario): Finding[] {
  const known = [...LANES, ...ownLanes(cluster)];
  const strange = lanes.filter((lane) => !known.includes(lane));
  const found = strange.map((lane) =>
    finding(['lanes'], `there is no lane ${lane}`, suggestion(lane, known)),
  );
  const isLab = cluster.lab !== null;
  if (panels.some((name) => panelOf(name)?.offered(cluster) === false))
    found.push(
      finding(
        ['panels'],
        isLab ? 'a laboratory has its own panel' : 'the cap panel shows a laboratory',
        isLab ? 'write cap' : 'add cluster.lab, or write raft',
      ),
    );
  return found;
}

/** What targets may say instead of a name. */
const RESERVED: readonly string[] = ['leader', 'follower', 'any'];
const MOST_MEMBERS = 9;

function checkCluster({ cluster }: Scenario): Finding[] {
  const { etcd, network, clients } = cluster;
  const found: Finding[] = [];
  const path = ['cluster', 'etcd'];
  const everybody = [...etcd.members, ...etcd.learners];
  for (const one of everybody.filter((name) => RESERVED.includes(name)))
    found.push(finding(path, `${one} stands for whoever it is`, 'give the member another name'));
  if (new Set(etcd.learners).size < etcd.learners.length)
    found.push(
      finding([...path, 'learners'], 'two learners have the same name', 'rename one of them'),
    );
  if (everybody.length > MOST_MEMBERS)
    found.push(
      finding(
        path,
        `there are ${everybody.length} members`,
        `at most ${MOST_MEMBERS} are possible`,
      ),
    );
  for (const learner of etcd.learners) {
    if (etcd.members.includes(learner))
      found.push(
        finding(
          [...path, 'learners'],
          `${learner} is a voter already`,
          'give the learner a name of its own',
        ),
      );
  }
  if (etcd.electionTicks < 5 * etcd.heartbeatTicks && etcd.preset !== 'paper') {
    // etcd refuses a smaller ratio (server/embed/config.go).
    found.push(
      finding(
        [...path, 'election'],
        'the election timeout is less than five heartbeats',
        'etcd refuses that; make it longer',
      ),
    );
  }
  const entries = etcd.history.reduce((sum, part) => sum + part.entries, 0);
  if (entries > 100_000)
    found.push(
      finding(
        [...path, 'history'],
        `the history has ${entries} entries`,
        'at most 100,000 are possible',
      ),
    );
  if (etcd.compacted > entries)
    found.push(
      finding(
        [...path, 'compacted'],
        `only ${entries} entries are there to be compacted`,
        `write at most ${entries}`,
      ),
    );
  etcd.history.forEach(({ term }, i) => {
    if (term < (etcd.history[i - 1]?.term ?? 0))
      found.push(
        finding([...path, 'history', i, 'term'], 'terms never go down', 'sort the history by term'),
      );
  });
  const there = namedMachines(cluster, []);
  network.links.forEach(({ from, to }, i) => {
    const path = ['cluster', 'network', 'links', i];
    if (from === to)
      found.push(
        finding(path, 'a link has two ends', `write another one than ${from} for one of them`),
      );
    found.push(...strangersAmong('machine', [from, to], { there, members: everybody, path }));
  });
  const seen = new Set<string>();
  clients.forEach(({ name, member }, i) => {
    if (seen.has(name))
      found.push(
        finding(
          ['cluster', 'clients', i, 'name'],
          `two clients are called ${name}`,
          'give each its own name',
        ),
      );
    seen.add(name);
    if (everybody.includes(name))
      found.push(
        finding(
          ['cluster', 'clients', i, 'name'],
          `${name} is a member already`,
          'give the client a name of its own, such as c1',
        ),
      );
    if (!everybody.includes(member) && member !== 'leader' && member !== 'any') {
      found.push(
        unknownMember(['cluster', 'clients', i, 'member'], member, [...everybody, 'leader', 'any']),
      );
    }
  });
  return found;
}

/** All members that ever exist in a scenario. */
function membersOf(scenario: Scenario): string[] {
  const { members, learners } = scenario.cluster.etcd;
  return [...members, ...learners, ...addedMembers(scenario.timeline.map(({ action }) => action))];
}

/** Every name that is referred to must be there, and conditions must not wait for each other in a circle. */
function checkReferences(scenario: Scenario): Finding[] {
  const known = [
    ...scenario.timeline.flatMap(({ name }) => (name === '' ? [] : [name])),
    ...Object.keys(scenario.moments),
  ];
  const members = membersOf(scenario);
  const done = scenario.timeline.map(({ action }) => action);
  const entities = namedEntities(scenario.cluster, done);
  const anybody = namedParties(scenario.cluster, done);
  const events = happenings();
  const unknown = momentReferences(scenario)
    .filter(({ name }) => !known.includes(name))
    .map(({ name, path }) =>
      finding(
        path,
        `there is no moment or action called ${name}`,
        namesake(scenario, name) ?? (suggestion(name, known) || `add ${name} under moments`),
      ),
    );
  const strangers = conditionsOf(scenario).flatMap(({ condition, path }) => {
    const named =
      condition.leader !== undefined && condition.leader.members !== 'any'
        ? condition.leader.members
        : [];
    const wrong = named
      .filter((name) => !members.includes(name))
      .map((name) => unknownMember(path, name, members));
    const { commit, event } = condition;
    for (const one of [event?.member, event?.from, event?.to])
      if (one != null && one !== 'network' && !anybody.includes(one))
        wrong.push(finding(path, `there is no member or client ${one}`, suggestion(one, anybody)));
    if (event !== undefined && !events.includes(event.type))
      wrong.push(
        finding(path, `no event is of the type ${event.type}`, suggestion(event.type, events)),
      );
    if (commit?.member != null && !members.includes(commit.member))
      wrong.push(unknownMember(path, commit.member, members));
    const { entity } = condition.object ?? {};
    if (entity !== undefined && !entities.includes(entity))
      wrong.push(finding(path, `there is no entity ${entity}`, suggestion(entity, entities)));
    return wrong;
  });
  return [...unknown, ...strangers, ...circles(scenario)];
}

/** An entry that does what the name says, and only lacks the name. */
function namesake({ timeline }: Scenario, name: string): string | null {
  const i = timeline.findIndex((entry) => entry.action.do === name && entry.name === '');
  return i < 0 ? null : `add "name: ${name}" to timeline[${i}]`;
}

function conditionsOf(
  scenario: Scenario,
): { readonly name: string; readonly condition: Condition; readonly path: Path }[] {
  return [
    ...scenario.timeline.flatMap(({ name, when }, i) =>
      when === null ? [] : [{ name, condition: when, path: ['timeline', i, 'when'] as Path }],
    ),
    ...Object.entries(scenario.moments).map(([name, { when }]) => ({
      name,
      condition: when,
      path: ['moments', name, 'when'] as Path,
    })),
  ];
}

function circles(scenario: Scenario): Finding[] {
  const waits = new Map<string, readonly string[]>();
  for (const { name, condition } of conditionsOf(scenario)) {
    waits.set(
      name,
      [condition.after, condition.action ?? ''].filter((other) => other !== ''),
    );
  }
  const reaches = (from: string, to: string, seen: Set<string>): boolean =>
    (waits.get(from) ?? []).some(
      (next) => next === to || (!seen.has(next) && reaches(next, to, seen.add(next))),
    );
  return conditionsOf(scenario)
    .filter(({ name }) => name !== '' && reaches(name, name, new Set()))
    .map(({ name, path }) =>
      finding(
        path,
        `${name} waits for itself`,
        'remove "after" from one of the conditions in the circle',
      ),
    );
}

/** Ready-made branches do what can be done, within the run; whatever names a branch names one that is there. */
function checkBranches(scenario: Scenario): Finding[] {
  const letters = ['A', 'B', 'C', 'D'].slice(0, scenario.branches.length + 1);
  const unknown = branchesNamed(scenario)
    .filter(({ branch }) => !letters.includes(branch))
    .map(({ branch, path }) =>
      finding(path, `there is no branch ${branch}`, `write one of ${letters.join(', ')}`),
    );
  return [...checkDeeds(scenario), ...unknown];
}

function checkDeeds({ branches, cluster, until }: Scenario): Finding[] {
  return branches.flatMap(({ actions }, i) =>
    actions.flatMap(({ at, action }, j) => {
      // The order is the one in which the actions happen, which may not be the one of the file.
      const path = ['branches', i, 'actions', j];
      const earlier = actions.slice(0, j).map((before) => before.action);
      return [
        ...checkAction(action, knownIn(cluster, earlier), path),
        ...(at > until
          ? [finding(path, 'this is after the end of the run', 'choose an earlier time')]
          : []),
      ];
    }),
  );
}

/** Where a document names a branch. */
function branchesNamed({ lesson, expect }: Scenario) {
  const named: { readonly branch: string; readonly path: Path }[] = [];
  const add = ({ branch }: { readonly branch?: string }, path: Path) => {
    if (branch !== undefined) named.push({ branch, path });
  };
  const addFacts = (facts: Readonly<Record<string, FactSpec>>, path: Path) => {
    for (const [name, spec] of Object.entries(facts)) add(spec, [...path, name]);
  };
  expect.forEach((expectation, i) => {
    add(expectation, ['expect', i]);
  });
  lesson.forEach(({ facts, ask }, i) => {
    addFacts(facts, ['lesson', i, 'facts']);
    if (ask === null) return;
    const path = ['lesson', i, 'ask'];
    addFacts(ask.facts, [...path, 'facts']);
    if (ask.kind === 'entity' || ask.kind === 'number') add(ask.answer, [...path, 'answer']);
    if (ask.kind === 'choice')
      ask.options.forEach(({ if: test }, j) => {
        for (const one of test === null ? [] : 'all' in test ? test.all : [test])
          if ('path' in one) add(one, [...path, 'options', j, 'if']);
      });
  });
  return named;
}

/** Where a scenario refers to moments and facts by name. */
interface Reference {
  readonly name: string;
  readonly path: readonly (string | number)[];
}

function momentReferences(scenario: Scenario): Reference[] {
  const found: Reference[] = [];
  const add = (name: string | undefined, path: Reference['path']) => {
    if (name !== undefined && name !== '') found.push({ name, path });
  };
  const addRef = (ref: MomentRef | 'end' | 'reveal', path: Reference['path']) => {
    if (typeof ref === 'object' && 'moment' in ref) add(ref.moment, path);
  };
  scenario.timeline.forEach(({ when }, i) => {
    add(when?.after, ['timeline', i, 'when', 'after']);
    add(when?.action, ['timeline', i, 'when', 'action']);
  });
  for (const [name, { when }] of Object.entries(scenario.moments)) {
    add(when.after, ['moments', name, 'when', 'after']);
    add(when.action, ['moments', name, 'when', 'action']);
  }
  addRef(scenario.poster, ['poster']);
  scenario.expect.forEach(({ at }, i) => {
    addRef(at, ['expect', i, 'at']);
  });
  scenario.lesson.forEach((step, i) => {
    addRef(step.stop, ['lesson', i, 'stop']);
    if (step.scene?.from != null) addRef(step.scene.from, ['lesson', i, 'from']);
    for (const ref of step.scene?.through ?? []) addRef(ref, ['lesson', i, 'through']);
    step.scene?.clauses.forEach(({ when }, j) => {
      if (when !== null) addRef(when, ['lesson', i, 'clauses', j, 'when']);
    });
    for (const [fact, spec] of Object.entries(step.facts))
      addFact(spec, ['lesson', i, 'facts', fact]);
    if (step.ask !== null) addQuestion(step.ask, ['lesson', i, 'ask']);
  });
  return found;

  function addFact(spec: FactSpec, path: Reference['path']): void {
    if ('between' in spec) for (const name of spec.between) add(name, path);
    else if ('memberOf' in spec) add(spec.memberOf, path);
    else if ('senderOf' in spec) add(spec.senderOf, path);
    else if ('of' in spec) add(spec.of, path);
    else {
      addRef(spec.at, path);
      if (spec.since !== undefined) addRef(spec.since, path);
    }
  }

  function addQuestion(ask: Question, path: Reference['path']): void {
    if (ask.reveal !== null) addRef(ask.reveal, [...path, 'reveal']);
    for (const [fact, spec] of Object.entries(ask.facts)) addFact(spec, [...path, 'facts', fact]);
    if (ask.kind === 'order')
      ask.options.forEach(({ moment }, j) => {
        add(moment, [...path, 'options', j, 'moment']);
      });
    else if (ask.kind === 'choice')
      ask.options.forEach(({ if: test }, j) => {
        addTest(test, [...path, 'options', j, 'if']);
      });
    else addFact(ask.answer, [...path, 'answer']);
  }

  function addTest(test: RunTest | null, path: Reference['path']): void {
    if (test === null || 'fact' in test) return;
    if ('all' in test)
      test.all.forEach((one) => {
        addTest(one, path);
      });
    else if ('moment' in test) add(test.moment, path);
    else if ('before' in test) for (const name of test.before) add(name, path);
    else addRef(test.at, path);
  }
}
