/**
 * Selects, from all problems found in the cluster, those about the subject of a "Why?" question: an
 * object, a process or a machine.
 */

import { getName } from '../../diagnosis/instances';
import type { KubeObject } from '../../sim/kube/api/types';
import { findObject } from './customObjects';
import { collect, isWrong, listRoots, type WhyFinding } from './finding';
import { checkObjectInDepth } from './objects';
import { listOwners } from './podSpecs';
import { groupSymptoms } from './problems';
import type { Scope } from './scope';
import { iterateFindings, listSymptoms } from './symptoms';
import { sortForTask } from './taskSymptoms';
import { TRAFFIC_PREFIX } from './traffic';
import { checkVanished } from './vanished';

/** Returns a subject's findings: none if it is healthy, and null if there is no such thing. */
export function findSymptoms(scope: Scope, subject: string): WhyFinding[] | null {
  const groups = groupSymptoms(scope);
  // The explanation at the end of a lab covers all problems, starting with the one in the lab's
  // task.
  if (subject === 'task') {
    const task = scope.history.input.scenario.lab?.task.en ?? '';
    const leadingSymptoms = groups.flatMap(({ symptoms, roots }) =>
      pickSymptomPerRoot({ symptoms: sortForTask(symptoms, task), roots }),
    );
    return sortForTask(leadingSymptoms, task);
  }
  // The subject may be the ID of a problem, or of any one finding.
  const group = groups.find(({ symptoms }) => symptoms[0].id === subject);
  if (group) return pickSymptomPerRoot(group);
  const findings = [...iterateFindings(listSymptoms(scope))];
  const named = findings.find(({ id }) => id === subject);
  if (named) return [named];
  // A Service's traffic has a finding only while requests fail, so here it is healthy.
  if (subject.startsWith(TRAFFIC_PREFIX)) return [];
  if (subject === 'users') return findings.filter(({ id }) => id.startsWith(TRAFFIC_PREFIX));
  const object = findObject(scope, subject);
  const objectFindings = object
    ? findObjectSymptoms(scope, object)
    : collect(checkVanished(scope, subject));
  if (objectFindings.length > 0) return objectFindings;
  const [kind, name = ''] = subject.split('/');
  if (kind === 'machine' || kind === 'node') {
    // Such as `kubelet/cp-1`, or `scheduler/kube-scheduler-cp-1`.
    const isOnMachine = ({ subject: other }: WhyFinding) =>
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
    return exists ? listIndirectFindings(findings, subject) : null;
  return exists ? [] : null;
}

/**
 * Returns, for each root cause, the first symptom that leads to it. A single symptom may not lead
 * to all root causes.
 */
function pickSymptomPerRoot({
  symptoms,
  roots,
}: Record<'symptoms' | 'roots', readonly WhyFinding[]>): WhyFinding[] {
  return roots.flatMap(
    (root) => symptoms.find((symptom) => listRoots(symptom).includes(root)) ?? [],
  );
}

/**
 * Returns the findings that affect a kubelet or an etcd member but have another subject: power and
 * containerd for a kubelet, or the quorum and the space alarm for a member.
 */
function listIndirectFindings(findings: readonly WhyFinding[], subject: string): WhyFinding[] {
  const name = getName(subject);
  const ids = subject.startsWith('etcd/')
    ? ['quorum', 'space']
    : [`power:${name}`, `unit:${name}/containerd`];
  return findings.filter(({ id }) => ids.includes(id));
}

/** For an object that looks healthy, returns what fails inside it or passes through it. */
function findObjectSymptoms(scope: Scope, object: KubeObject): WhyFinding[] {
  const own = checkObjectInDepth(scope, object);
  if (isWrong(own)) return [own];
  const symptoms = listSymptoms(scope).filter(isWrong);
  if (object.kind === 'Namespace') {
    const isInside = ({ subject }: WhyFinding) =>
      findObject(scope, subject)?.metadata.namespace === object.metadata.name;
    return collect(own, ...symptoms.filter(isInside));
  }
  const isAboutObject = ({ subject }: WhyFinding) => {
    const other = scope.run.get(subject);
    return other !== undefined && listOwners(scope, other).includes(object);
  };
  const failingLoads = symptoms.filter(
    (symptom) =>
      symptom.id.startsWith(TRAFFIC_PREFIX) && [...iterateFindings([symptom])].some(isAboutObject),
  );
  return collect(own, ...failingLoads);
}
