/** Finds what is wrong with the thing that the user asks about. */

import type { Chain } from '../../explain/why/types';
import { buildChain } from './chain';
import { findCommand } from './commands';
import { collect, type Finding, isWrong, listRoots } from './finding';
import { checkCommand } from './kubectl';
import { groupSymptoms } from './problems';
import type { Scope } from './scope';
import { createScope, iterateFindings, listSymptoms } from './symptoms';
import { sortForTask } from './taskSymptoms';
import { TRAFFIC_PREFIX } from './traffic';

/** `subjects` are IDs of symptoms or of views, `task`, or one `command/EVENT`. */
export function explainSubjects(scope: Scope, subjects: readonly string[]): Chain {
  const [, event] = /^command\/(\d+)$/.exec(subjects[0] ?? '') ?? [];
  if (event !== undefined) return explainCommand(scope, Number(event));
  const found = subjects.map((subject) => findSymptoms(scope, subject));
  return buildChain(
    scope,
    found.some(Boolean) ? collect(...found.flatMap((it) => it ?? [])) : null,
  );
}

/** Returns null if there is no such thing. */
function findSymptoms(scope: Scope, subject: string): Finding[] | null {
  const groups = groupSymptoms(scope);
  if (subject === 'task') {
    const task = scope.history.input.scenario.lab?.task.en ?? '';
    const tops = groups.flatMap(({ symptoms, roots }) =>
      coverRoots({ symptoms: sortForTask(symptoms, task), roots }),
    );
    return sortForTask(tops, task);
  }
  const group = groups.find(({ symptoms }) => symptoms[0].id === subject);
  if (group) return coverRoots(group);
  const findings = [...iterateFindings(listSymptoms(scope))];
  const named = findings.find(({ id }) => id === subject);
  if (named) return [named];
  if (subject.startsWith(TRAFFIC_PREFIX)) return [];
  if (subject === 'users') return findings.filter(({ id }) => id.startsWith(TRAFFIC_PREFIX));
  const object = scope.kube === null ? undefined : scope.run.get(subject);
  const own = object && scope.check(object);
  if (own) return [own];
  const [kind, name = ''] = subject.split('/');
  if (kind === 'machine' || kind === 'node') {
    const isOnMachine = ({ subject: other }: Finding) =>
      other.endsWith(`/${name}`) ||
      (other.endsWith(`-${name}`) && scope.getState(other) !== undefined);
    return object || scope.getKubelet(name) ? findings.filter(isOnMachine) : null;
  }
  const about = findings.filter((finding) => finding.subject === subject);
  if (about.length > 0)
    return subject === 'network' ? about : [about.find(isWrong) ?? (about[0] as Finding)];
  // A process that waits for another has that one's finding.
  const exists =
    object !== undefined ||
    scope.getState(subject) !== undefined ||
    /^(etcd|network)$/.test(subject);
  if (subject === 'etcd') return findings.filter((finding) => finding.subject.startsWith('etcd/'));
  if (kind === 'kubelet' || kind === 'etcd')
    return exists ? findDependency(findings, subject) : null;
  return exists ? [] : null;
}

/** Returns the first symptom that leads to each root, because one need not lead to all of them. */
function coverRoots({
  symptoms,
  roots,
}: Record<'symptoms' | 'roots', readonly Finding[]>): Finding[] {
  return roots.flatMap((root) => symptoms.find((it) => listRoots(it).includes(root)) ?? []);
}

/** The check of a kubelet or a member returns another's finding if that says it all. */
function findDependency(findings: readonly Finding[], subject: string): Finding[] {
  const name = subject.replace(/.*\//, '');
  const ids = subject.startsWith('etcd/')
    ? ['quorum', 'space']
    : [`power:${name}`, `unit:${name}/containerd`];
  return findings.filter(({ id }) => ids.includes(id));
}

/** A command is explained as of its end, because the cluster may have been repaired since. */
function explainCommand(scope: Scope, event: number): Chain {
  const { history } = scope;
  const command =
    event < scope.eventCount ? findCommand(scope, history.event(event)?.at ?? -1) : undefined;
  if (!command?.failed) return buildChain(scope, command ? [] : null);
  const at = command.endedAt ?? scope.at;
  const end = at < scope.at ? createScope(history, at) : scope;
  return buildChain(end, [checkCommand(end, command)]);
}
