/**
 * Answers "Why?" for a subject, which is the object, process, machine or command that the user asks
 * about. `finding.ts` defines the other terms.
 */

import type { Chain } from '../../explain/why/types';
import { buildChain } from './chain';
import { findCommand } from './commands';
import { collect, type Finding, isWrong, listRoots } from './finding';
import { getNameFromId } from './ids';
import { checkCommand } from './kubectl';
import { groupSymptoms } from './problems';
import type { Scope } from './scope';
import { createScope, iterateFindings, listSymptoms } from './symptoms';
import { sortForTask } from './taskSymptoms';
import { TRAFFIC_PREFIX } from './traffic';

/**
 * Returns the chain of causes for `subjects`. Each is the ID of a finding, an object, a process or
 * a machine, or `task` for all of a lab's problems. `command/EVENT` is a failed command, and must
 * be the only subject.
 */
export function explainSubjects(scope: Scope, subjects: readonly string[]): Chain {
  const [, event] = /^command\/(\d+)$/.exec(subjects[0] ?? '') ?? [];
  if (event !== undefined) return explainCommand(scope, Number(event));
  const found = subjects.map((subject) => findSymptoms(scope, subject));
  const exists = found.some((findings) => findings !== null);
  return buildChain(scope, exists ? collect(...found.flatMap((findings) => findings ?? [])) : null);
}

/** Returns a subject's findings: none if it is healthy, and null if there is no such thing. */
function findSymptoms(scope: Scope, subject: string): Finding[] | null {
  const groups = groupSymptoms(scope);
  // The explanation at the end of a lab covers all problems, starting with the one in the lab's
  // task.
  if (subject === 'task') {
    const task = scope.history.input.scenario.lab?.task.en ?? '';
    const leadingSymptoms = groups.flatMap(({ symptoms, roots }) =>
      coverRoots({ symptoms: sortForTask(symptoms, task), roots }),
    );
    return sortForTask(leadingSymptoms, task);
  }
  // The subject may be the ID of a problem, or of any one finding.
  const group = groups.find(({ symptoms }) => symptoms[0].id === subject);
  if (group) return coverRoots(group);
  const findings = [...iterateFindings(listSymptoms(scope))];
  const named = findings.find(({ id }) => id === subject);
  if (named) return [named];
  // A Service's traffic has a finding only while requests fail, so here it is healthy.
  if (subject.startsWith(TRAFFIC_PREFIX)) return [];
  if (subject === 'users') return findings.filter(({ id }) => id.startsWith(TRAFFIC_PREFIX));
  const object = scope.kube === null ? undefined : scope.run.get(subject);
  const objectFinding = object && scope.check(object);
  if (objectFinding) return [objectFinding];
  const [kind, name = ''] = subject.split('/');
  if (kind === 'machine' || kind === 'node') {
    // Such as `kubelet/cp-1`, or `scheduler/kube-scheduler-cp-1`.
    const isOnMachine = ({ subject: other }: Finding) =>
      other.endsWith(`/${name}`) ||
      (other.endsWith(`-${name}`) && scope.getState(other) !== undefined);
    return object || scope.getKubelet(name) ? findings.filter(isOnMachine) : null;
  }
  const subjectFindings = findings.filter((finding) => finding.subject === subject);
  const [firstFinding] = subjectFindings;
  // All network cuts are returned. For any other subject, one finding is enough.
  if (firstFinding !== undefined)
    return subject === 'network'
      ? subjectFindings
      : [subjectFindings.find(isWrong) ?? firstFinding];
  const exists =
    object !== undefined ||
    scope.getState(subject) !== undefined ||
    /^(etcd|network)$/.test(subject);
  if (subject === 'etcd') return findings.filter((finding) => finding.subject.startsWith('etcd/'));
  if (kind === 'kubelet' || kind === 'etcd')
    return exists ? findDependency(findings, subject) : null;
  return exists ? [] : null;
}

/**
 * Returns, for each root cause, the first symptom that leads to it. A single symptom may not lead
 * to all root causes.
 */
function coverRoots({
  symptoms,
  roots,
}: Record<'symptoms' | 'roots', readonly Finding[]>): Finding[] {
  return roots.flatMap(
    (root) => symptoms.find((symptom) => listRoots(symptom).includes(root)) ?? [],
  );
}

/**
 * Returns the findings that affect a kubelet or an etcd member but have another subject: power and
 * containerd for a kubelet, or the quorum and the space alarm for a member.
 */
function findDependency(findings: readonly Finding[], subject: string): Finding[] {
  const name = getNameFromId(subject);
  const ids = subject.startsWith('etcd/')
    ? ['quorum', 'space']
    : [`power:${name}`, `unit:${name}/containerd`];
  return findings.filter(({ id }) => ids.includes(id));
}

/**
 * Explains a failed command by the state at its end, because the cluster may have been repaired
 * since.
 */
function explainCommand(scope: Scope, event: number): Chain {
  const { history } = scope;
  const command =
    event < scope.eventCount ? findCommand(scope, history.event(event)?.at ?? -1) : undefined;
  if (!command?.failed) return buildChain(scope, command ? [] : null);
  const at = command.endedAt ?? scope.at;
  const end = at < scope.at ? createScope(history, at) : scope;
  return buildChain(end, [checkCommand(end, command)]);
}
