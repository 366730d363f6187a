/** Puts into words why a pod's containers end, and lists the changes that may have caused it. */

import { isInitContainer } from '../../diagnosis/pods/containers';
import { type Crash, diagnoseCrash } from '../../diagnosis/pods/crashes';
import { formatExitState } from '../../diagnosis/shortfalls/podShortfall';
import { findClosestMatch } from '../../sim/base/text/suggest';
import { getObjectId } from '../../sim/cluster/inspection/controller-manager/ownerChain';
import type { Pod } from '../../sim/kube/api/types';
import type { AfflictBody } from '../../sim/nodes/host/kubeletTypes';
import { checkApi } from './apiServers';
import { readLog } from './changeLog';
import { showObject } from './evidence';
import { flattenFields } from './fieldBlame';
import { collect, type Suspects, sortLatestFirst, type WhyFinding } from './finding';
import { type PodLogLine, readPodLog } from './logs';
import { checkNode } from './nodes';
import { isCreation, isEdit, type ObjectChange, suspectFields } from './objectChanges';
import { listCallObstacles } from './podCalls';
import {
  escapePattern,
  getPodFindingId,
  listOwners,
  suspectNamedFields,
  suspectOmission,
  suspectSpec,
} from './podSpecs';
import { suspectEvent, suspectLoads } from './processChanges';
import { listConfigurations, listConfigurationUses } from './references';
import type { Scope } from './scope';
import { WHY_TEXTS } from './texts';

/**
 * Returns a pattern for the paths of `fields` in the container or init container `name`, or in any
 * container if `name` is undefined.
 */
export const matchContainer = (name: string | undefined, fields: string) =>
  new RegExp(
    `[cC]ontainers\\[${name === undefined ? '[^\\]]*' : escapePattern(name)}\\]\\.(${fields})`,
  );

/** Matches the log lines that are likely to give the reason for a crash. */
const ERROR_WORDS =
  /error|fail|can(no|')t|not |no such|invalid|denied|emerg|fatal|unknown|must|lost/i;

/** Returns the last line that looks like an error, or else the last line. */
export const findErrorLine = (lines: readonly PodLogLine[]): PodLogLine | undefined =>
  lines.findLast(({ text }) => ERROR_WORDS.test(text)) ?? lines.at(-1);

/** Explains a container's end: by an OOM kill, by a failed probe, or by the program's own exit. */
export function describeCrash(scope: Scope, pod: Pod): WhyFinding {
  const { name } = pod.metadata;
  const base = { id: getPodFindingId(scope, pod), subject: getObjectId(pod) };
  const crash = diagnoseCrash(scope.run, pod);
  const showPod = (shows: string) => showObject('describe', pod, shows);
  switch (crash.cause) {
    case 'podFailed':
      return describeFailedPod(scope, pod);
    case 'outOfMemory':
      return {
        ...describeOutOfMemory(scope, pod, crash.container),
        evidence: showPod('OOMKilled'),
      };
    case 'killedByProbe':
      return {
        ...base,
        text: WHY_TEXTS.killedByProbe(name),
        quote: crash.event.message,
        evidence: showPod('Unhealthy'),
        listSuspects: () => suspectProgram(scope, pod, /(liveness|startup)Probe/),
      };
    case 'exited':
      return describeExit(scope, pod, crash);
  }
}

function describeExit(
  scope: Scope,
  pod: Pod,
  { container, isInit, end, isOneOff }: Extract<Crash, { cause: 'exited' }>,
): WhyFinding {
  const { name } = pod.metadata;
  const line = findErrorLine(readPodLog(scope, pod).filter((it) => it.container === container));
  const quote = end.message ?? line?.quote;
  const finding = {
    id: getPodFindingId(scope, pod),
    subject: getObjectId(pod),
    text: isInit
      ? WHY_TEXTS.initCrashes(name, container, end.exitCode)
      : WHY_TEXTS.podCrashes(name, end.exitCode),
    quote,
    evidence:
      end.message === undefined && line ? line.evidence : showObject('describe', pod, 'Exit Code'),
  };
  if (isOneOff && suspectInjectedFault(scope, pod).length === 0) return finding;
  const causes = listCallObstacles(scope, pod);
  if (causes.length > 0) return { ...finding, causes };
  if (/leader ?election lost/.test(quote ?? ''))
    return { ...finding, causes: collect(checkApi(scope)), endsByItself: true };
  return { ...finding, listSuspects: () => suspectProgram(scope, pod, undefined, quote) };
}

/** By a pod's `status.reason`, the fields at fault, where the kubelet's message names none. */
const FIELDS_BY_REASON: Readonly<Record<string, RegExp>> = {
  DeadlineExceeded: /activeDeadlineSeconds$/,
  NodeAffinity: /nodeName|nodeSelector|nodeAffinity/,
  NodePorts: /hostPort$/,
  OutOfcpu: /nodeName|requests\.cpu/,
  OutOfmemory: /nodeName|requests\.memory/,
};

/** Explains a pod that the kubelet has refused or evicted as a whole. */
function describeFailedPod(scope: Scope, pod: Pod): WhyFinding {
  const { reason = 'Failed' } = pod.status;
  const quote = formatExitState(pod);
  const finding = {
    id: getPodFindingId(scope, pod),
    subject: getObjectId(pod),
    text: WHY_TEXTS.podFailed(pod.metadata.name),
    quote,
    evidence: showObject('describe', pod, reason),
  };
  const node = checkNode(scope, pod.spec.nodeName ?? '');
  if (node) return { ...finding, causes: [node] };
  const owners = listOwners(scope, pod);
  const fields = FIELDS_BY_REASON[reason];
  const listSuspects = (): Suspects =>
    fields
      ? suspectSpec(scope, owners, fields)
      : { initial: suspectNamedFields(scope, owners, quote) };
  return { ...finding, listSuspects };
}

/**
 * Builds the root cause for an OOM kill. If the pod has served requests, the actions that set the
 * traffic are suspected too, since more requests use more memory.
 */
export function describeOutOfMemory(scope: Scope, pod: Pod, container: string): WhyFinding {
  const { name, uid } = pod.metadata;
  const runtime = scope.getKubelet(pod.spec.nodeName ?? '')?.machine.pods.get(uid);
  const hasServed = runtime?.containers.some(({ work }) => work !== undefined);
  return {
    id: getPodFindingId(scope, pod),
    subject: getObjectId(pod),
    text: isInitContainer(pod, container)
      ? WHY_TEXTS.initOutOfMemory(name, container)
      : WHY_TEXTS.outOfMemory(name),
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
 * Returns the events that injected a crash or a hang into this pod, or ended one. Such an action
 * selects pods of one namespace, by name or by label.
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
  return { possible, initial: suspectWrongField(scope, pod, blocking, error) };
}

const VARIABLE_NAMES = /\b[A-Z]+(?:_[A-Z\d]+)+\b/g;
/** Names that differ by more, such as `POSTGRES_DB` and `POSTGRES_USER`, may both be real. */
const MAX_TYPOS = 2;

/**
 * Returns the IDs of the ConfigMaps and Secrets whose keys name a pod's variables or files. A key
 * that is selected singly gets that name from the pod, so it may have any name itself.
 */
function listWholeSources(pod: Pod): string[] {
  return listConfigurationUses(pod).flatMap(({ id, key }) => (key === undefined ? id : []));
}

/** Returns the writes of a variable whose name is nearly one that the pod's log asks for. */
function suspectMisspelledVariables(scope: Scope, pod: Pod): ObjectChange[] {
  const wanted: string[] = readPodLog(scope, pod).flatMap(
    ({ text }) => text.match(VARIABLE_NAMES) ?? [],
  );
  const holders = [...listOwners(scope, pod), ...listWholeSources(pod)];
  return suspectFields(scope, holders, ({ field }) => {
    const [, name] = /^data\.(.+)/.exec(field) ?? /\.env\[(.+)\]\.name$/.exec(field) ?? [];
    if (name === undefined || wanted.includes(name)) return false;
    return findClosestMatch(name, wanted, MAX_TYPOS) !== null;
  });
}

/** Returns the writes of the ConfigMaps whose file the error names, or whose line it quotes. */
function suspectQuotedFiles(scope: Scope, pod: Pod, error: string): ObjectChange[] {
  const quoted = [...error.matchAll(/\\?"([\w.-]+\/[\w./-]+)\\?"/g)].map(([, value = '']) => value);
  return suspectFields(scope, listConfigurations(pod), ({ field, after = '' }) => {
    if (!field.startsWith('data.')) return false;
    return (
      error.includes(`/${field.slice('data.'.length)}`) || quoted.some((it) => after.includes(it))
    );
  });
}

/**
 * For a pod that has never worked, finds the field to show. It must be one that the failing check
 * or the program has read, and that the error points at.
 */
function suspectWrongField(
  scope: Scope,
  pod: Pod,
  blocking: RegExp | undefined,
  error: string,
): ObjectChange[] {
  const owners = listOwners(scope, pod);
  const misspelled = error === '' ? [] : suspectMisspelledVariables(scope, pod);
  if (misspelled.length > 0) return misspelled;
  // A program that asks for a variable has started, so its image is right.
  const [variable] = readPodLog(scope, pod).flatMap(({ text }) => text.match(VARIABLE_NAMES) ?? []);
  const lastResort = [/\]\.(command|args)$/, ...(variable ? [] : [/\.image$/])];
  const candidates = [
    suspectQuotedFiles(scope, pod, error),
    suspectNamedFields(scope, owners, error, PROGRAM_FIELDS),
    ...(blocking ? [blocking] : lastResort).map((fields) => suspectFields(scope, owners, fields)),
  ];
  const created = candidates
    .map((changes) => changes.filter(isCreation))
    .find(({ length }) => length > 0);
  return created ?? (variable && !blocking ? suspectVariable(scope, pod, variable) : []);
}

/** Returns the write of a variable that the program asks for, or the creation that left it out. */
function suspectVariable(scope: Scope, pod: Pod, variable: string): ObjectChange[] {
  const owners = listOwners(scope, pod);
  const field = `env[${variable}]`;
  if ([...flattenFields(pod.spec).keys()].some((path) => path.includes(field)))
    return suspectFields(scope, owners, new RegExp(escapePattern(field)));
  // It may be meant to come from a ConfigMap or a Secret that the pod reads as a whole.
  const mayBeElsewhere = suspectFields(scope, listWholeSources(pod), /^data\./).length > 0;
  return mayBeElsewhere ? [] : suspectOmission(scope, owners, field);
}
