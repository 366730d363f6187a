/**
 * Decides whether an object, process or machine is working, with a sentence on what was checked.
 * "Why?" uses it to answer about healthy subjects, and to test whether a replay fixed a symptom.
 */

import { diagnosePower } from '../../diagnosis/components/power';
import { findCurrentWarning, hasCondition } from '../../diagnosis/conditions';
import { listEtcdMembers } from '../../diagnosis/etcd/members';
import { getName, isProcessRunning } from '../../diagnosis/instances';
import { getObjectId } from '../../sim/cluster/inspection/controller-manager/ownerChain';
import { getPodClaims } from '../../sim/kube/api/storage';
import type { KubeObject, Pod } from '../../sim/kube/api/types';
import { getShortName } from '../../sim/kube/contract/explanation';
import { getUserOutcome, readTraffic } from '../../sim/nodes/kube-proxy/users';
import { labelProcess } from './components';
import { findObject } from './customObjects';
import { formatObjectName } from './evidence';
import { isWrong, type WhyFinding } from './finding';
import { TERMINAL_TEXTS } from './formatAnswers';
import type { HealthVerdict } from './healthVerdict';
import { findSkippedCommand } from './logs';
import { readStatus } from './objectStatus';
import { listOwners } from './podSpecs';
import type { Scope } from './scope';
import { joinSentences, STATUS_TEXTS as TEXTS } from './statusTexts';
import { iterateFindings, listSymptoms } from './symptoms';
import { WHY_TEXTS } from './texts';
import { FAILING_MICROS, TRAFFIC_PREFIX } from './traffic';
import { TRAFFIC_TEXTS } from './trafficTexts';
import type { Chain } from './types';

const MAX_DESCRIBED_SUBJECTS = 3;

/**
 * `subject` is the ID of an object, a process or a machine, or `etcd`, `network`, `users`, or
 * `traffic:NAMESPACE/NAME` for the users of one Service. What is still starting `fails`.
 */
export function readSuccess(scope: Scope, subject: string): HealthVerdict {
  if (subject === 'users')
    return readUsers(scope, Object.keys(readTraffic(scope.world.entities)?.services ?? {}));
  if (subject.startsWith(TRAFFIC_PREFIX))
    return readUsers(scope, [subject.slice(TRAFFIC_PREFIX.length)]);
  const object = findObject(scope, subject);
  if (object) return readObject(scope, object);
  const reading = readInfrastructure(scope, subject);
  if (reading.state === 'absent') return reading;
  const finding = [...iterateFindings(listSymptoms(scope))].find(
    (other) => other.subject === subject,
  );
  return finding ? { state: 'fails', text: finding.text } : reading;
}

/** Says what was checked about subjects that have no finding. */
export function describeChecks(
  scope: Scope,
  subjects: readonly string[],
): Pick<Chain, 'verdict' | 'conclusion'> {
  const all = subjects.map((subject) => admitSkips(scope, subject, readSuccess(scope, subject)));
  // A name may stand for several subjects, not all of which exist in every cluster.
  const present = all.filter(({ state }) => state !== 'absent');
  const readings = present.length > 0 ? present : all;
  return {
    verdict: readings.every(({ state }) => state === 'works') ? 'healthy' : 'unchecked',
    conclusion: joinSentences(...readings.slice(0, MAX_DESCRIBED_SUBJECTS).map(({ text }) => text)),
  };
}

/** A pod stays Ready past a command that is not simulated, so its status proves less. */
function admitSkips(scope: Scope, subject: string, reading: HealthVerdict): HealthVerdict {
  const object = reading.state === 'works' ? findObject(scope, subject) : undefined;
  const pods = object ? listOwnedPods(scope, object) : [];
  // Reading a log is slow, so the pods that run a plain server are left out.
  const command = pods
    .filter(({ spec }) => spec.containers.some((container) => container.command || container.args))
    .map((pod) => findSkippedCommand(scope, pod))
    .find(Boolean);
  return command === undefined
    ? reading
    : { state: 'unchecked', text: joinSentences(reading.text, TEXTS.skippedCommand(command)) };
}

/** Returns a pod itself, or the pods that an object owns directly or through other objects. */
function listOwnedPods(scope: Scope, object: KubeObject): Pod[] {
  const { namespace, uid } = object.metadata;
  if (namespace === undefined) return [];
  return scope
    .listObjects<Pod>('Pod', namespace)
    .filter((pod) => listOwners(scope, pod).some(({ metadata }) => metadata.uid === uid));
}

/** Returns what to check in a replay: the top-level owner, since generated names may differ. */
export function getStableSubject(scope: Scope, { id, subject }: WhyFinding): string {
  if (id.startsWith(TRAFFIC_PREFIX)) return id;
  const object = findObject(scope, subject);
  return object ? getObjectId(listOwners(scope, object).at(-1) ?? object) : subject;
}

/**
 * Whether an object has been put to use: a claim has a pod or a volume, a signing request is
 * approved, or a CronJob has a Job. A replay in which it is still unused proves nothing.
 */
export function hasBeenTried(scope: Scope, subject: string): boolean {
  const object = findObject(scope, subject);
  if (object?.kind === 'CronJob') return scope.run.getChildren(object).length > 0;
  if (object?.kind === 'CertificateSigningRequest') return hasCondition(object, 'Approved');
  if (object?.kind !== 'PersistentVolumeClaim') return false;
  const claims = scope.listObjects<Pod>('Pod', object.metadata.namespace).flatMap(getPodClaims);
  return (
    Boolean(Object(object).spec.volumeName) ||
    claims.some(({ name }) => name === object.metadata.name)
  );
}

function readObject(scope: Scope, object: KubeObject): HealthVerdict {
  const status = readStatus(scope, object);
  if (status.state === 'fails' || status.state === 'absent') return status;
  // A status does not show every fault: a pod in a crash loop is Ready after each restart.
  const finding = scope.check(object);
  if (isWrong(finding)) return { state: 'fails', text: finding.text };
  const warning = findCurrentWarning(scope.run, object);
  const remark = warning && TEXTS.warns(formatObjectName(object), warning.reason);
  return { ...status, text: joinSentences(status.text, remark) };
}

function readUsers(scope: Scope, services: readonly string[]): HealthVerdict {
  const traffic = readTraffic(scope.world.entities);
  const failing = services.find((service) => {
    const failure = traffic?.services[service]?.users?.lastFailure?.result;
    return failure && scope.at - failure.at <= FAILING_MICROS;
  });
  if (failing) return { state: 'fails', text: TRAFFIC_TEXTS.requestsFail(getShortName(failing)) };
  const isServed = (service: string) =>
    traffic && getUserOutcome(traffic, service, scope.at).successPercent > 0;
  return services.some(isServed)
    ? { state: 'works', text: TEXTS.usersServed() }
    : { state: 'absent', text: TEXTS.noUsers() };
}

/** The processes whose connections `listSymptoms` checks. */
const CHECKED_PROCESS = /^(apiserver|etcd|scheduler|controllers|cloud|kubelet)\//;

/** Reads a subject that is not a Kubernetes object, assuming that no finding is about it. */
function readInfrastructure(scope: Scope, subject: string): HealthVerdict {
  const name = getName(subject);
  const absent: HealthVerdict = { state: 'absent', text: WHY_TEXTS.objectMissing(subject) };
  const unchecked: HealthVerdict = {
    state: 'unchecked',
    text: TEXTS.nothingFound(name || subject),
  };
  if (subject === 'task') return { state: 'works', text: TERMINAL_TEXTS.healthy };
  if (subject.startsWith('command/')) return { state: 'works', text: TEXTS.commandDidNotFail() };
  if (subject === 'network') return { state: 'works', text: TEXTS.noCuts() };
  if (subject === 'etcd') {
    if (scope.history.input.scenario.cluster.lab !== null) return unchecked;
    return listEtcdMembers(scope).length > 0 ? { state: 'works', text: TEXTS.etcdWorks() } : absent;
  }
  if (subject.startsWith('machine/')) {
    if (scope.getKubelet(name) === undefined) return absent;
    return diagnosePower(scope, name) === null
      ? { state: 'works', text: TEXTS.machineRuns(name) }
      : { state: 'fails', text: WHY_TEXTS.machineOff(name) };
  }
  if (scope.getState(subject) === undefined) return absent;
  if (!CHECKED_PROCESS.test(subject)) return unchecked;
  const label = labelProcess(scope, subject);
  return isProcessRunning(scope.world, subject)
    ? { state: 'works', text: TEXTS.processRuns(label) }
    : { state: 'fails', text: WHY_TEXTS.notRunning(label) };
}
