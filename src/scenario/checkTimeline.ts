import type { Subject } from '../actions/definition';
import type { Action } from '../actions/registry';
import { verbOf } from '../actions/registry';
import { HAND } from '../components/client/types';
import { refusalOfCtl } from '../components/etcd/ctl/parseCtl';
import { addedMembers } from '../components/etcd/names';
import type { LabSpec } from '../components/laboratory/types';
import { namedMachines, namedProcesses } from '../components/names';
import type { ClusterSpec } from '../components/spec';
import { suggestion } from '../components/suggest';
import { missingProcess } from './checkKube';
import { type Finding, finding, type Path } from './findings';
import type { Scenario, TimelineEntry } from './types';

/** The timeline: its times lie in the run, and it names only members and clients that are there. */

export function checkTimeline(scenario: Scenario): Finding[] {
  const { timeline, until, cluster } = scenario;
  const founding = [...cluster.etcd.members, ...cluster.etcd.learners];
  const names = new Set<string>();
  return timeline.flatMap((entry, i) => {
    const path = ['timeline', i];
    const found = checkAction(entry.action, knownIn(cluster, perhapsBefore(timeline, i)), path);
    if (entry.at !== null && entry.plus > 0)
      found.push(finding([...path, 'plus'], 'plus goes with when', 'write the sum as at'));
    if (entry.at !== null && entry.at > until)
      found.push(
        finding(
          [...path, 'at'],
          'this is after the end of the run',
          `write a time up to ${until / 1_000_000}s, or make "until" later`,
        ),
      );
    if (entry.name !== '') {
      if (names.has(entry.name) || Object.hasOwn(scenario.moments, entry.name))
        found.push(
          finding(
            [...path, 'name'],
            `the name ${entry.name} is taken`,
            'give every entry and moment its own name',
          ),
        );
      names.add(entry.name);
    }
    // A name is free again for a machine whose data is gone.
    const isWiped = (name: string) =>
      perhapsBefore(timeline, i).some((one) => one.do === 'wipe' && one.target === name);
    if (
      entry.action.do === 'addMember' &&
      founding.includes(entry.action.member) &&
      !isWiped(entry.action.member)
    ) {
      found.push(
        finding(
          [...path, 'member'],
          `${entry.action.member} is a member already`,
          'give the new member another name',
        ),
      );
    }
    if (entry.action.do === 'partition') {
      const { groups } = entry.action;
      const removed = perhapsBefore(timeline, i).flatMap((action) =>
        action.do === 'removeMember' ? [action.member] : [],
      );
      const missing = namedMachines(cluster, []).filter(
        (name) => !groups.flat().includes(name) && !removed.includes(name),
      );
      if (missing.length > 0)
        found.push(
          finding(
            [...path, 'groups'],
            `${missing.join(', ')} ${missing.length === 1 ? 'is' : 'are'} in no group`,
            'put every one into a group',
          ),
        );
    }
    return found;
  });
}

/**
 * What may have happened before entry `i`: of timed entries those that are not later, of conditional ones
 * all, because only the run knows when their condition holds.
 */
function perhapsBefore(timeline: readonly TimelineEntry[], i: number): Action[] {
  const at = timeline[i]?.at ?? null;
  return timeline
    .filter((other, j) => {
      if (j === i) return false;
      if (at === null || other.at === null) return true;
      return other.at < at || (other.at === at && j < i);
    })
    .map(({ action }) => action);
}

export function unknownMember(path: Path, name: string, known: readonly string[]): Finding {
  return finding(path, `there is no member ${name}`, memberAdvice(name, known));
}

/** Whoever names the next member has hardly mistyped the first. */
function memberAdvice(name: string, known: readonly string[]): string {
  const isNext = name === `e${known.filter((one) => /^e\d$/.test(one)).length + 1}`;
  return isNext && known.includes('e1')
    ? `write members: ${name.slice(1)} under cluster.etcd, or name one of ${known.join(', ')}`
    : suggestion(name, known);
}

/** Whom an action can name, in short names. */
interface Known {
  readonly processes: readonly string[];
  readonly machines: readonly string[];
  readonly members: readonly string[];
  readonly clients: readonly string[];
  readonly lab: LabSpec | null;
  readonly kube: Scenario['cluster']['kube'];
}

/** Who is there once something has been `done`: members can be added. */
export function knownIn(cluster: ClusterSpec, done: readonly Action[]): Known {
  const { etcd, clients, lab } = cluster;
  return {
    processes: namedProcesses(cluster, done),
    machines: namedMachines(cluster, done),
    members: [...etcd.members, ...etcd.learners, ...addedMembers(done)],
    clients: [...clients.map(({ name }) => name), HAND],
    lab,
    kube: cluster.kube,
  };
}

/** Whoever is named by an action must exist. */
export function checkAction(action: Action, known: Known, path: Path): Finding[] {
  const verb = verbOf(action);
  const missing = missingFor(verb.on, known);
  if (missing !== null) return [finding(path, ...missing)];
  // Only members lead and follow.
  const roles = verb.takesRoles && known.lab === null ? ['leader', 'follower'] : [];
  const members = [...known.members, ...roles];
  const refusal =
    action.do === 'etcdctl'
      ? // Not in the verb's record: every run would then fetch all of etcdctl.
        refusalOfCtl(action.command, known.members)
      : verb.refuses(action, known.lab, known.kube);
  return [
    ...(refusal === null
      ? []
      : [
          finding(
            refusal.field === undefined ? path : [...path, refusal.field],
            refusal.message,
            refusal.remedy,
          ),
        ]),
    ...strangersAmong('process', verb.processes(action), {
      there: [...known.processes, ...roles],
      members,
      path,
    }),
    ...strangersAmong('machine', verb.machines(action), {
      there: [...known.machines, ...roles],
      members,
      path,
    }),
    ...verb
      .members(action)
      .filter((name) => !members.includes(name))
      .map((name) => unknownMember(path, name, members)),
    ...verb
      .clients(action)
      .filter((name) => !known.clients.includes(name))
      .map((name) =>
        finding(
          path,
          `there is no client ${name}`,
          suggestion(name, known.clients) || 'add it under cluster.clients',
        ),
      ),
  ];
}

/** Names that nobody has among processes or machines. Where there are only members, each is called what it is. */
export function strangersAmong(
  what: 'process' | 'machine',
  named: readonly string[],
  { there, members, path }: Strangers,
): Finding[] {
  const word = there.every((name) => members.includes(name)) ? 'member' : what;
  return named
    .filter((name) => !there.includes(name))
    .map((name) =>
      finding(
        path,
        missingProcess(name) ?? `there is no ${word} ${name}`,
        memberAdvice(name.replace(/^kube-/, ''), there),
      ),
    );
}

interface Strangers {
  readonly there: readonly string[];
  readonly members: readonly string[];
  readonly path: Path;
}

/** Where a verb can be used, by what it is done to; a new kind of thing needs its line here. */
const RUNS_WITH: Readonly<
  Record<Subject, 'every run' | 'cluster' | 'laboratory' | 'kubernetes' | 'cloud'>
> = {
  network: 'every run',
  process: 'every run',
  member: 'cluster',
  client: 'cluster',
  laboratory: 'laboratory',
  kubernetes: 'kubernetes',
  cloud: 'cloud',
};

/** What a verb needs that this run does not have, and what to do about it; null = nothing. */
function missingFor(
  on: Subject,
  { lab, kube }: Pick<Known, 'lab' | 'kube'>,
): readonly [string, string] | null {
  const wanted = RUNS_WITH[on];
  if (wanted === 'cloud' && kube !== null)
    return kube.cloud
      ? null
      : ['this run has no cloud', 'add cluster.cloud, or leave the action out'];
  if (wanted === 'kubernetes' || wanted === 'cloud')
    return kube !== null
      ? null
      : ['this run has no Kubernetes', 'add cluster.nodes, or leave the action out'];
  if (wanted === 'every run' || (wanted === 'laboratory') === (lab !== null)) return null;
  if (lab === null)
    return ['this run has no laboratory', 'add cluster.lab, or leave the action out'];
  return [
    `a laboratory has no ${on === 'client' ? 'clients that one can command' : 'members of etcd'}`,
    'leave the action out, or remove cluster.lab',
  ];
}
