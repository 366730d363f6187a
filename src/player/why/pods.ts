/**
 * Explains a pod that is not ready or keeps restarting, and lists the changes that may be to blame.
 * Part of the "Why?" diagnosis, whose terms are defined in `finding.ts`.
 */

import { WHY_TEXTS } from '../../explain/why/texts';
import { getObjectId } from '../../sim/controller-manager/view-models/ownerChain';
import { formatExitState } from '../../sim/controller-manager/view-models/podShortfall';
import type { Shortfall } from '../../sim/controller-manager/view-models/shortfallEvidence';
import { SECOND } from '../../sim/kernel/time';
import type { ContainerStatus, KubeObject, Pod } from '../../sim/kube/types';
import { findLatestContainer, SIGKILL_EXIT_CODE } from '../../sim/kubelet/containerd';
import { findPullError } from '../../sim/kubelet/containerStart';
import { normalizeImageReference } from '../../sim/kubelet/imageRegistry';
import type { AfflictBody } from '../../sim/kubelet/types';
import { checkApi } from './apiServers';
import { readLog } from './changeLog';
import { checkDeletion } from './deletions';
import { showObject } from './evidence';
import { collect, type Finding, isWrong, type Suspects, sortLatestFirst } from './finding';
import { getNameFromId } from './ids';
import { findContainerLine } from './logs';
import { START_PATIENCE_MICROS } from './machines';
import { checkNode } from './nodes';
import { isEdit, listWriteEvents, suspectCreation, suspectFields } from './objectChanges';
import { escapePattern, getPodFindingId, listOwners, suspectSpec } from './podSpecs';
import { suspectEvent, suspectLoads } from './processChanges';
import { checkReference, listConfigurations } from './references';
import { checkScheduler, checkUnschedulable } from './scheduling';
import type { Scope } from './scope';
import { checkClaim, checkVolumes } from './storage';

/** A program may fail its readiness probe for this long while it starts. */
const WARM_UP_MICROS = 30 * SECOND;
/** Kubernetes' defaults for a probe. */
const DEFAULT_PERIOD_SECONDS = 10;
const DEFAULT_FAILURE_THRESHOLD = 3;
/** From this many restarts on, a container is considered to be in a crash loop. */
const MIN_LOOP_RESTARTS = 2;
/** A container has left its crash loop once it has run this many times as long as its last run. */
const RECOVERY_FACTOR = 1.2;

const listStatuses = ({ status }: Pod): ContainerStatus[] => [
  ...(status.initContainerStatuses ?? []),
  ...(status.containerStatuses ?? []),
];

/**
 * Returns a pattern for the paths of `fields` in the container or init container `name`, or in any
 * container if `name` is undefined.
 */
const matchContainer = (name: string | undefined, fields: string) =>
  new RegExp(
    `[cC]ontainers\\[${name === undefined ? '[^\\]]*' : escapePattern(name)}\\]\\.(${fields})`,
  );

/** Turns `diagnosePod`'s reason why a pod is not ready into a finding, with its causes or its suspects. */
export function checkPodCause(scope: Scope, pod: Pod, shortfall: Shortfall): Finding | null {
  const { cause, values, evidence } = shortfall;
  const { name, namespace = '', creationTimestamp } = pod.metadata;
  const { nodeName = '' } = pod.spec;
  const owners = listOwners(scope, pod);
  const base = { id: getPodFindingId(scope, pod), subject: getObjectId(pod) };
  const { event, getMessage } = evidence[0] ?? {};
  const quote = event?.message ?? getMessage?.(pod as never) ?? '';
  const showPod = (shows = event?.reason) =>
    shows ? showObject('describe', pod, shows) : undefined;
  // Returns a `listSuspects` function that blames the writes to `fields`. If those are certain,
  // edits of the pod template are listed too, as a possible second fault.
  const blameFields = (fields: RegExp) => (): Suspects => {
    const suspects = suspectSpec(scope, owners, fields);
    const templateEdits = suspectFields(scope, owners, /^spec\.template/)
      .filter(isEdit)
      .reverse();
    return suspects.certain?.length ? { ...suspects, possible: templateEdits } : suspects;
  };
  const starting = { ...base, text: WHY_TEXTS.podStarting(name) };
  switch (cause) {
    // The pod's node has stopped reporting, or has not confirmed the pod's deletion.
    case 'nodeSilent':
    case 'unconfirmed': {
      const text = WHY_TEXTS.podOnLostNode(name, nodeName);
      // There is no such machine, so `nodeName` itself is wrong.
      if (scope.getKubelet(nodeName) === undefined)
        return { ...base, text, listSuspects: blameFields(/\.nodeName$/) };
      return {
        ...base,
        text,
        evidence: showObject('get', pod, nodeName, '-o wide'),
        causes: collect(checkNode(scope, nodeName)),
      };
    }
    case 'unschedulable': {
      const finding = checkUnschedulable(scope, pod, quote);
      const imageFault = isWrong(finding) && checkUntriedImage(scope, pod);
      return imageFault ? { ...finding, causes: [...(finding.causes ?? []), imageFault] } : finding;
    }
    // No scheduler has reported on the pod.
    case 'unjudged':
      return checkScheduler(scope, pod);
    case 'gated':
      return {
        ...base,
        text: WHY_TEXTS.gated(name),
        evidence: showObject('get', pod, 'SchedulingGated'),
        listSuspects: blameFields(/schedulingGates/),
      };
    case 'readinessGate':
      return {
        ...base,
        text: WHY_TEXTS.readinessGate(name),
        quote,
        listSuspects: blameFields(/readinessGates/),
      };
    case 'claimMissing':
    case 'claimUnbound': {
      const claimName = String(values.by);
      const id = `persistentvolumeclaim/${namespace}/${claimName}`;
      const claim = scope.run.get(id);
      const claimFinding = claim ? checkClaim(scope, claim) : checkReference(scope, { id, owners });
      return {
        ...base,
        text: WHY_TEXTS.podAwaitsClaim(name, claimName),
        evidence: showObject('get', pod, 'Pending'),
        causes: collect(claimFinding),
      };
    }
    case 'image': {
      const status = listStatuses(pod).find(({ state }) =>
        /Image/.test(state.waiting?.reason ?? ''),
      );
      const { reason = '' } = status?.state.waiting ?? {};
      // `ErrImageNeverPull` is blamed on `imagePullPolicy`, and any other reason on `image`.
      const fields = matchContainer(
        status?.name,
        reason.includes('Never') ? 'imagePullPolicy' : 'image$',
      );
      return {
        ...base,
        text: WHY_TEXTS.imageFails(name, status?.image ?? ''),
        quote,
        evidence: showPod(status?.image),
        listSuspects: blameFields(fields),
      };
    }
    case 'config':
    case 'mount': {
      const text = (cause === 'config' ? WHY_TEXTS.configFails : WHY_TEXTS.mountFails)(name);
      const finding = {
        ...base,
        text,
        quote,
        evidence: showPod(event?.reason ?? 'CreateContainer'),
      };
      const id = findMissingConfiguration(pod, quote);
      // As in `couldn't find key mode in ConfigMap default/settings`.
      const key = /key:? ([\w.-]+)/.exec(quote)?.[1];
      if (id !== undefined)
        return { ...finding, causes: collect(checkReference(scope, { id, key, owners })) };
      const volumes = cause === 'mount' && checkVolumes(scope, pod);
      if (volumes) return { ...finding, causes: [volumes] };
      const fields = cause === 'mount' ? /volumes/ : /securityContext|command|subPath/;
      return { ...finding, listSuspects: () => suspectProgram(scope, pod, fields) };
    }
    // A volume is being attached, or is still attached to another node.
    case 'attaching':
    case 'diskHeld':
      return {
        ...base,
        text: WHY_TEXTS.mountFails(name),
        quote,
        evidence: showPod(),
        causes: collect(checkVolumes(scope, pod), checkNode(scope, String(values.node))),
      };
    case 'outOfMemory':
    case 'killedByProbe':
    case 'crashes':
    case 'failed':
      return describeCrash(scope, pod);
    case 'probe': {
      const { state } = listStatuses(pod).find(({ ready, state }) => !ready && state.running) ?? {};
      const finding = { ...base, text: WHY_TEXTS.podProbeFails(name), quote, evidence: showPod() };
      const runningFor = scope.getAge(state?.running?.startedAt ?? creationTimestamp);
      if (runningFor < WARM_UP_MICROS + getStartupAllowance(pod)) return finding;
      // Pods in kube-system need the API to become ready, so the API is checked first.
      const api = namespace === 'kube-system' && checkApi(scope);
      if (api) return { ...finding, causes: [api] };
      return {
        ...finding,
        listSuspects: () => suspectProgram(scope, pod, /(readiness|startup)Probe/),
      };
    }
    case 'ending':
      return checkDeletion(scope, pod);
    // No faults: the pod waits out `minReadySeconds`, or one container runs on after another has ended.
    case 'warming':
    case 'outlived':
      return null;
    default: {
      const obstacle = [
        checkNode(scope, nodeName),
        checkApi(scope),
        checkClusterDns(scope, pod),
      ].find(isWrong);
      if (obstacle) return { ...starting, causes: [obstacle] };
      const isStuck = event?.type === 'Warning' || cause === 'initializing';
      if (!isStuck || scope.getAge(creationTimestamp) < START_PATIENCE_MICROS) return starting;
      return {
        ...base,
        text: WHY_TEXTS.podStuck(name),
        quote,
        evidence: showPod(),
        listSuspects: () => suspectProgram(scope, pod),
      };
    }
  }
}

/**
 * Finds an image of an unscheduled pod that no node has or can pull. No pull has been attempted
 * yet, so this fault would otherwise appear only after the pod is scheduled.
 */
function checkUntriedImage(scope: Scope, pod: Pod): Finding | null {
  const kubelets = scope.listKubelets();
  const container = [...(pod.spec.initContainers ?? []), ...pod.spec.containers].find(
    ({ image = '', imagePullPolicy }) =>
      imagePullPolicy !== 'Never' &&
      kubelets.every(
        (kubelet) =>
          findPullError(kubelet, image) !== null &&
          !kubelet.machine.images.has(normalizeImageReference(image)),
      ),
  );
  if (container === undefined || kubelets.length === 0) return null;
  const { name, image = '' } = container;
  const owners = listOwners(scope, pod);
  return {
    id: `image:${getObjectId(owners.at(-1) ?? pod)}`,
    subject: getObjectId(pod),
    text: WHY_TEXTS.imageWouldFail(image),
    listSuspects: () => suspectSpec(scope, owners, matchContainer(name, 'image$')),
  };
}

/**
 * Returns the longest time that the pod's startup probes allow for starting, or 0 without probes.
 */
function getStartupAllowance({ spec }: Pod): number {
  const seconds = spec.containers.map(({ startupProbe: probe }) =>
    probe
      ? (probe.periodSeconds ?? DEFAULT_PERIOD_SECONDS) *
        (probe.failureThreshold ?? DEFAULT_FAILURE_THRESHOLD)
      : 0,
  );
  return Math.max(...seconds) * SECOND;
}

/**
 * Returns the ID of the ConfigMap or Secret that a kubelet's error refers to, either by name or
 * through the name of its volume.
 */
function findMissingConfiguration(pod: Pod, message: string): string | undefined {
  const [, volume] = /for volume "([^"]+)"/.exec(message) ?? [];
  const source = pod.spec.volumes?.find(({ name }) => name === volume);
  const ids = listConfigurations(
    source ? { ...pod, spec: { containers: [], volumes: [source] } } : pod,
  );
  const isNamed = (id: string) =>
    new RegExp(`["/]${escapePattern(getNameFromId(id))}("|$)`).test(message);
  const ofNamedKind = ids.filter((id) => {
    const [kind = ''] = id.split('/');
    return message.toLowerCase().includes(kind);
  });
  return ofNamedKind.find(isNamed) ?? (source && ofNamedKind[0]);
}

/**
 * Finds a crash loop in a pod that is currently ready, as a looping pod briefly is after each
 * restart.
 */
export function findRestartLoop(scope: Scope, pod: Pod): Finding | null {
  const isLooping = listStatuses(pod).some(({ restartCount, state, lastState: { terminated } }) => {
    if (!state.running || !terminated?.startedAt || !terminated.finishedAt) return false;
    // Two endings are not the container's fault: `Unknown`, which follows a power loss, and a
    // SIGKILL that came neither from an OOM kill nor from a failed probe.
    const isOwnFailure =
      terminated.reason !== 'Unknown' &&
      (terminated.reason === 'OOMKilled' ||
        wasKilledByProbe(scope, pod) ||
        (restartCount >= MIN_LOOP_RESTARTS && terminated.exitCode !== SIGKILL_EXIT_CODE));
    // The loop is over once the container has clearly outlived its previous run.
    const previousRun = scope.getAge(terminated.startedAt) - scope.getAge(terminated.finishedAt);
    return (
      isOwnFailure &&
      scope.getAge(state.running.startedAt) <= previousRun * RECOVERY_FACTOR + SECOND
    );
  });
  return isLooping && pod.metadata.namespace !== 'kube-system' ? describeCrash(scope, pod) : null;
}

const findProbeKill = (scope: Scope, pod: Pod) =>
  scope.run.getEvents(pod).findLast(({ message }) => /failed \w+ probe/.test(message));
const wasKilledByProbe = (scope: Scope, pod: Pod) => findProbeKill(scope, pod) !== undefined;

/** Matches the log lines that are likely to give the reason for a crash. */
const ERROR_WORDS =
  /error|fail|can(no|')t|not |no such|invalid|denied|emerg|fatal|unknown|must|lost/i;
const NAME_ERROR = /resolve|bad address|not found in upstream|no servers could be reached/;

/** Returns what is wrong with the cluster's DNS, if a pod's log shows a failed lookup. */
function checkClusterDns(
  scope: Scope,
  { metadata: { uid = '', namespace }, spec }: Pod,
): Finding | null {
  const kubelet = scope.getKubelet(spec.nodeName ?? '');
  const dns = scope.run.get('service/kube-system/kube-dns');
  if (!kubelet || !dns || namespace === 'kube-system') return null;
  const hasFailedLookup = kubelet.machine.pods
    .get(uid)
    ?.containers.some((container) =>
      findContainerLine(scope, kubelet, uid, container, (text) => NAME_ERROR.test(text)),
    );
  const finding = hasFailedLookup ? scope.check(dns) : null;
  return isWrong(finding) ? finding : null;
}

/** Explains a container's end: by an OOM kill, by a failed probe, or by the program's own exit. */
function describeCrash(scope: Scope, pod: Pod): Finding {
  const { name, uid } = pod.metadata;
  const base = { id: getPodFindingId(scope, pod), subject: getObjectId(pod) };
  const getEnd = ({ state, lastState }: ContainerStatus) =>
    state.terminated ?? lastState.terminated;
  const statuses = listStatuses(pod).filter(getEnd);
  const status = statuses.find((candidate) => getEnd(candidate)?.exitCode !== 0) ?? statuses.at(-1);
  const end = status && getEnd(status);
  // The pod has failed as a whole, for example by eviction. A `listSuspects` that returns `{}`
  // makes the finding a root cause without any known suspect.
  if (status === undefined || end === undefined || pod.status.reason) {
    const node = checkNode(scope, pod.spec.nodeName ?? '');
    const finding = { ...base, text: WHY_TEXTS.podFailed(name), quote: formatExitState(pod) };
    return node ? { ...finding, causes: [node] } : { ...finding, listSuspects: () => ({}) };
  }
  const showPod = (shows: string) => showObject('describe', pod, shows);
  if (end.reason === 'OOMKilled')
    return { ...describeOutOfMemory(scope, pod, status.name), evidence: showPod('OOMKilled') };
  const probeKill = findProbeKill(scope, pod);
  if (probeKill)
    return {
      ...base,
      text: WHY_TEXTS.killedByProbe(name),
      quote: probeKill.message,
      evidence: showPod('Unhealthy'),
      listSuspects: () => suspectProgram(scope, pod, /(liveness|startup)Probe/),
    };
  const kubelet = scope.getKubelet(pod.spec.nodeName ?? '');
  const container = findLatestContainer(kubelet?.machine.pods.get(uid) ?? null, status.name);
  const line =
    kubelet &&
    container &&
    findContainerLine(scope, kubelet, uid, container, (text) => ERROR_WORDS.test(text));
  const quote = end.message ?? line?.quote;
  const finding = {
    ...base,
    text: WHY_TEXTS.podCrashes(name, end.exitCode),
    quote,
    evidence: end.message === undefined && line ? line.evidence : showPod('Exit Code'),
  };
  // A container that was killed once, by SIGKILL or a power loss, will simply restart, so the
  // finding is temporary.
  const wasKilled = end.exitCode === SIGKILL_EXIT_CODE || end.reason === 'Unknown';
  const isOneOff = status.restartCount < MIN_LOOP_RESTARTS && wasKilled;
  if (isOneOff && pod.status.phase !== 'Failed' && suspectInjectedFault(scope, pod).length === 0)
    return finding;
  const dnsFault = checkClusterDns(scope, pod);
  if (dnsFault) return { ...finding, causes: [dnsFault] };
  if (/leader ?election lost/.test(quote ?? ''))
    return { ...finding, causes: collect(checkApi(scope)) };
  return { ...finding, listSuspects: () => suspectProgram(scope, pod, undefined, quote) };
}

/**
 * Builds the root cause for an OOM kill. If the pod has served requests, the actions that set the
 * traffic are suspected too, since more requests use more memory.
 */
export function describeOutOfMemory(scope: Scope, pod: Pod, container: string): Finding {
  const { name, uid } = pod.metadata;
  const runtime = scope.getKubelet(pod.spec.nodeName ?? '')?.machine.pods.get(uid);
  const hasServed = runtime?.containers.some(({ work }) => work !== undefined);
  return {
    id: getPodFindingId(scope, pod),
    subject: getObjectId(pod),
    text: WHY_TEXTS.outOfMemory(name),
    listSuspects() {
      const programSuspects = suspectProgram(
        scope,
        pod,
        matchContainer(container, 'resources.limits.memory'),
      );
      if (!hasServed || programSuspects.certain) return programSuspects;
      return {
        ...programSuspects,
        possible: sortLatestFirst([...(programSuspects.possible ?? []), ...suspectLoads(scope)]),
      };
    },
  };
}

/**
 * Returns the deliveries of the actions that made a pod crash, hang or recover. An action selects
 * pods of one namespace, by name or by label.
 */
export function listAfflictions(scope: Scope, { metadata, spec }: Pod) {
  const names = [
    metadata.name,
    ...Object.entries(metadata.labels ?? {}).map((pair) => pair.join('=')),
  ];
  return readLog(scope, 'deliveries').filter(
    ({ to, body }) =>
      to === `kubelet/${spec.nodeName}` &&
      body.type === 'AFFLICT' &&
      (body as AfflictBody).namespace === metadata.namespace &&
      names.includes((body as AfflictBody).pod),
  );
}

/**
 * Returns the action that made a pod crash or hang, or [] if there is none or the pod has
 * recovered.
 */
function suspectInjectedFault(scope: Scope, pod: Pod) {
  const fault = scope
    .getKubelet(pod.spec.nodeName ?? '')
    ?.machine.pods.get(pod.metadata.uid)?.fault;
  const isActive = fault !== undefined && fault !== 'recover';
  return isActive
    ? suspectEvent(scope, listAfflictions(scope, pod).at(-1)?.id, getObjectId(pod))
    : [];
}

/** Matches the fields of a pod spec that can make its program fail, unlike labels or `replicas`. */
const PROGRAM_FIELDS =
  /[cC]ontainers\[|volumes\[|securityContext|hostNetwork|dns(Policy|Config)|serviceAccount/;

/**
 * Lists the suspects for a pod whose program fails: an injected fault, or else edits to its
 * template, ConfigMaps and Secrets. `blocking` matches the fields that are directly involved in the
 * failure, such as a failing probe's. Edits to those are tested first.
 */
export function suspectProgram(scope: Scope, pod: Pod, blocking?: RegExp, error = ''): Suspects {
  const injections = suspectInjectedFault(scope, pod);
  if (injections.length > 0) return { certain: injections };
  const owners = listOwners(scope, pod);
  const configurations = listConfigurations(pod);
  const blockingEdits = blocking ? suspectFields(scope, owners, blocking).filter(isEdit) : [];
  const edits = suspectFields(scope, owners, PROGRAM_FIELDS).filter(isEdit);
  const dataEdits = suspectFields(scope, configurations, /^(data|binaryData)/).filter(isEdit);
  // Other template edits come after edits to ConfigMaps and Secrets. Any template edit starts new
  // pods, and so may merely have exposed a fault in those objects.
  const possible = [blockingEdits, dataEdits, edits].flatMap(sortLatestFirst);
  // If a fault was injected, or a write to a ConfigMap or Secret is no longer in effect, the
  // failure may not date from the pod's creation, so no creation is suspected.
  const lastingWriteCount = suspectFields(scope, configurations).length;
  const wasRepaired =
    listAfflictions(scope, pod).length > 0 ||
    listWriteEvents(scope, configurations).length > lastingWriteCount;
  // If the error names a mounted file, the ConfigMap or Secret with that key is suspected.
  const isNamedInError = ({ data = {} }: KubeObject & { data?: object }) =>
    Object.keys(data).some((key) => error.includes(`/${key}`));
  const namedInError = configurations
    .flatMap((id) => scope.run.get(id) ?? [])
    .filter(isNamedInError);
  const created = namedInError.length > 0 ? namedInError : owners;
  const initial = wasRepaired ? [] : created.flatMap((object) => suspectCreation(scope, object));
  return { possible, initial };
}
