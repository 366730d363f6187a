/** Finds the pod and container that a command means (kubectl pkg/polymorphichelpers, cmd/util/podcmd). */

import { formatLabelSelector } from '../../../control-plane/apiserver/kinds/columns';
import { buildApiPath } from '../../../kube/api/api';
import { isConditionTrue } from '../../../kube/api/conditions';
import { CONTROL_PLANE_HEADER } from '../../../kube/api/podStreams';
import { findContainer } from '../../../kube/api/pods';
import { parseTime } from '../../../kube/api/time';
import type { Container, Deployment, KubeList, Pod } from '../../../kube/api/types';
import {
  fatal,
  nextWatchEvents,
  openWatch,
  type Program,
  type Shell,
  sendRequest,
} from './program';
import { enhanceListError, fetchObjects, resolveTargets } from './resources';
import { getDurationFlag } from './writeHelpers';

export const PODS = { apiVersion: 'v1', resource: 'pods' };

/** How a command words its errors, which pod it prefers, and how long it waits for one to exist. */
const LOOKUPS = {
  logs: { operation: 'get the logs from', timeoutMicros: 20_000_000 },
  attach: { operation: 'attach to', timeoutMicros: 60_000_000 },
} as const;

/** Resolves a pod by name, or picks one of a workload's or Service's pods. */
export function* resolvePod(shell: Shell, podArg: string): Program<Pod> {
  return (yield* resolvePods(shell, podArg))[0];
}

/** Returns all the pods that an argument names, the preferred one first. */
export function* resolvePods(
  shell: Shell,
  podArg: string,
  purpose: keyof typeof LOOKUPS = 'attach',
  fail: Shell['fail'] = fatal,
): Program<readonly [Pod, ...Pod[]]> {
  const targets = yield* resolveTargets(shell, podArg.includes('/') ? [podArg] : ['pods', podArg]);
  if (podArg === '') fatal('resource name may not be empty');
  const [info] = yield* withControlPlane(shell, fetchObjects({ ...shell, fail }, targets));
  if (info === undefined) return fatal('no objects passed');
  if (info.kind.kind === 'Pod') return [info.object as Pod];
  const { selector } = (info.object as Partial<Deployment>).spec ?? {};
  const hasPlainSelector = ['Service', 'ReplicationController'].includes(info.kind.kind);
  const text = formatLabelSelector(hasPlainSelector ? { matchLabels: Object(selector) } : selector);
  const type = `*v1.${info.kind.kind}`;
  const reason =
    info.kind.kind === 'Service'
      ? `invalid service '${info.name}': Service is defined without a selector`
      : `selector for ${type} not implemented`;
  const { operation } = LOOKUPS[purpose];
  if (selector === undefined || text === '') fatal(`cannot ${operation} ${type}: ${reason}`);
  const pods = yield* waitForPods(shell, text, getPodTimeout(shell, purpose));
  return pods.toSorted(comparePods) as [Pod, ...Pod[]]; // `waitForPods` returns at least one
}

export function getPodTimeout(shell: Shell, purpose: keyof typeof LOOKUPS = 'attach'): number {
  const timeout = shell.hasFlag('pod-running-timeout')
    ? getDurationFlag(shell, 'pod-running-timeout')
    : LOOKUPS[purpose].timeoutMicros;
  return timeout > 0 ? timeout : fatal('--pod-running-timeout must be higher than zero');
}

/** Scheduled, running and ready pods come first, then those with more restarts, then older ones. */
function comparePods(a: Pod, b: Pod): number {
  const rank = (pod: Pod) => [
    Number(!pod.spec.nodeName),
    Number(pod.status.phase !== 'Running'),
    Number(!isConditionTrue(pod.status.conditions, 'Ready')),
    -Math.max(0, ...(pod.status.containerStatuses ?? []).map(({ restartCount }) => restartCount)),
    parseTime(pod.metadata.creationTimestamp),
  ];
  const other = rank(b);
  return rank(a).reduce((order, value, i) => order || value - (other[i] ?? 0), 0);
}

/** Lists the pods, or waits for the first one (helpers.go, GetPodList). */
function* waitForPods(shell: Shell, selector: string, timeout: number): Program<readonly Pod[]> {
  const { items, metadata } = yield* listPods(shell, selector);
  if (items.length > 0) return items;
  const query = `resourceVersion=${metadata.resourceVersion}&watch=true`;
  yield* openWatch({ method: 'GET', path: `${buildListPath(shell, selector)}&${query}` });
  const events = yield* nextWatchEvents(timeout);
  const added = typeof events === 'string' ? undefined : events.find((e) => e.type === 'ADDED');
  return added ? [added.object as Pod] : fatal('timed out waiting for the condition');
}

function buildListPath({ namespace }: Shell, selector: string): string {
  return `${buildApiPath(PODS, { namespace })}?labelSelector=${encodeURIComponent(selector)}`;
}

export function* listPods(shell: Shell, selector: string): Program<KubeList<Pod>> {
  const request = { method: 'GET', path: buildListPath(shell, selector) } as const;
  const response = yield* withControlPlane(shell, sendRequest(shell, request));
  if (response.error !== '') fatal(enhanceListError(shell, { kind: PODS, name: '' }, response));
  return response.body as KubeList<Pod>;
}

/** Lets the reads of a program find the components of the control plane. */
function* withControlPlane<T>({ namespace }: Shell, program: Program<T>): Program<T> {
  if (namespace !== 'kube-system') return yield* program;
  let step = program.next();
  while (!step.done) {
    const effect = step.value;
    if (effect.kind !== 'request') step = program.next(yield effect);
    else {
      const headers = { ...effect.request.headers, [CONTROL_PLANE_HEADER]: 'true' };
      step = program.next(yield { ...effect, request: { ...effect.request, headers } });
    }
  }
  return step.value;
}

const DEFAULT_CONTAINER_ANNOTATION = 'kubectl.kubernetes.io/default-container';

function formatContainerNames({ spec: { containers, initContainers = [] } }: Pod): string {
  return [
    ...containers.map(({ name }) => name),
    ...initContainers.map(({ name }) => `${name} (init)`),
  ].join(', ');
}

export function formatInvalidContainer({ hasChange }: Shell, pod: Pod, name: string): string {
  const choices = hasChange('kubectlListsContainers')
    ? ` out of: ${formatContainerNames(pod)}`
    : '';
  return `container ${name} is not valid for pod ${pod.metadata.name}${choices}`;
}

/**
 * From 1.36, `exec` and `attach` reject an unknown container, whether `-c` or the pod's annotation
 * names it. Returns that error, or ''.
 */
export function findContainerError(shell: Shell, pod: Pod): string {
  const name =
    shell.getString('container') || pod.metadata.annotations?.[DEFAULT_CONTAINER_ANNOTATION];
  if (!name || findContainer(pod, name) || !shell.hasChange('kubectlListsContainers')) return '';
  return formatInvalidContainer(shell, pod, name);
}

/** Returns the annotated default container, or else the first, and says so if there was a choice. */
export function selectDefaultContainer(shell: Shell, pod: Pod): Container {
  const annotated = pod.metadata.annotations?.[DEFAULT_CONTAINER_ANNOTATION] ?? '';
  const preferred = findContainer(pod, annotated);
  if (preferred !== undefined) return preferred;
  const { containers, initContainers = [] } = pod.spec;
  const first = containers[0] as Container; // validation requires one
  if (containers.length + initContainers.length > 1 && !shell.getBool('quiet'))
    shell.err(`Defaulted container "${first.name}" out of: ${formatContainerNames(pod)}\n`);
  return first;
}
