/** Puts into words why a pod has failed a request, and says whom to suspect. */

import { diagnoseEndpointPod } from '../../diagnosis/services/endpointPods';
import { SECOND } from '../../sim/base/kernel/time';
import type { Pod } from '../../sim/kube/api/types';
import type { ConnectionFailure, Destination } from '../../sim/kube/component-base/connection';
import { getShortName } from '../../sim/kube/contract/explanation';
import { listOverloads } from './apiLoad';
import { checkApi } from './apiServers';
import { checkController } from './controllers';
import { describeOutOfMemory, listAfflictions, suspectProgram } from './crashes';
import { showObject } from './evidence';
import { collect, isWrong, sortLatestFirst, type WhyFinding } from './finding';
import { LOAD_TEXTS } from './loadTexts';
import { checkNode } from './nodes';
import { isEdit, suspectFields } from './objectChanges';
import { getPodFindingId, listOwners, suspectOmission } from './podSpecs';
import { suspectEvent, suspectLoads } from './processChanges';
import type { Scope } from './scope';
import { TRAFFIC_TEXTS } from './trafficTexts';

/**
 * Returns why the destination pod failed a request, or null if the pod is not at fault. `failure`
 * is undefined if the connection was established.
 */
export function checkEndpointPod(
  scope: Scope,
  { pod: key, node }: Destination,
  failure: ConnectionFailure | undefined,
): WhyFinding | null {
  const name = getShortName(key);
  const pod = scope.run.get<Pod>(`pod/${key}`);
  const base = {
    id: `endpoint:${pod ? getPodFindingId(scope, pod) : node}`,
    subject: `pod/${key}`,
    evidence: pod && showObject('get', pod, node, '-o wide'),
  };
  const fault = diagnoseEndpointPod(scope.getKubelet(node)?.machine, pod, failure, scope.at);
  switch (fault.cause) {
    case 'machineDown':
      return {
        ...base,
        text: TRAFFIC_TEXTS.onDeadNode(name, node),
        causes: collect(checkNode(scope, node)),
      };
    case 'ended': {
      const podFinding = pod && scope.check(pod);
      const causes = collect(
        pod && fault.outOfMemory !== undefined && !isWrong(podFinding)
          ? describeOutOfMemory(scope, pod, fault.outOfMemory)
          : podFinding,
        checkNode(scope, node),
        checkController(scope, 'endpointslice-controller'),
      );
      const ended = { ...base, text: TRAFFIC_TEXTS.ended(name), causes };
      // Without any other cause, an action may have injected a crash. `listAfflictions` lists those.
      if (causes.some(isWrong) || !pod || listAfflictions(scope, pod).length === 0) return ended;
      return { ...ended, listSuspects: () => suspectProgram(scope, pod) };
    }
    case 'lacksApiAnswer': {
      const causes = collect(checkApi(scope), ...listOverloads(scope));
      const finding = { ...base, text: LOAD_TEXTS.lacksAnswer(name) };
      return causes.length > 0 ? { ...finding, causes } : { ...finding, listSuspects: () => ({}) };
    }
    case 'hangs':
      return {
        ...base,
        text: TRAFFIC_TEXTS.hangs(name),
        listSuspects() {
          const injection = listAfflictions(scope, fault.pod).at(-1);
          const certain = suspectEvent(scope, injection?.id, base.subject);
          return certain.length > 0 ? { certain } : suspectProgram(scope, fault.pod);
        },
      };
    case 'serverError':
      return {
        ...base,
        text: TRAFFIC_TEXTS.serverError(name),
        listSuspects: () => suspectProgram(scope, fault.pod),
      };
    case 'notListening':
      return describeEarlyReadiness(scope, fault.pod, base);
    case 'listens':
      return scope.check(fault.pod);
  }
}

/**
 * Builds the root cause for a pod that received requests before it listened. The suspects are the
 * actions that made it start, and so exposed its lack of a readiness probe.
 */
function describeEarlyReadiness(
  scope: Scope,
  pod: Pod,
  base: Pick<WhyFinding, 'id' | 'subject'>,
): WhyFinding {
  const owners = listOwners(scope, pod);
  return {
    ...base,
    text: TRAFFIC_TEXTS.readyTooEarly(pod.metadata.name),
    listSuspects() {
      const injectedFaults = suspectEvent(
        scope,
        listAfflictions(scope, pod).at(-1)?.id,
        base.subject,
      );
      const deletions = suspectFields(
        scope,
        ({ before, verb }) =>
          verb === 'deleted' && before.metadata.generateName === pod.metadata.generateName,
      );
      const edits = suspectFields(scope, owners, /^spec\./).filter(isEdit);
      return {
        possible: sortLatestFirst([...injectedFaults, ...deletions, ...edits]),
        initial: suspectOmission(scope, owners, 'readinessProbe'),
      };
    },
  };
}

/** Explains a pod that cannot keep up: either the requests have grown, or the CPU for them has shrunk. */
export function checkOverload(scope: Scope, key: string): WhyFinding | null {
  const pod = scope.run.get<Pod>(`pod/${key}`);
  if (pod === undefined) return null;
  const owners = listOwners(scope, pod);
  const workload = owners.at(-1);
  const shortage = workload && scope.check(workload);
  const finding = {
    id: `overload:${getPodFindingId(scope, pod)}`,
    subject: `pod/${key}`,
    text: TRAFFIC_TEXTS.overloaded(pod.metadata.name),
    evidence: showUsage(scope, pod),
  };
  const capacityFields = /^spec\.replicas|resources\.(limits|requests)\.cpu|\.image$/;
  const listSuspects = () => ({
    possible: sortLatestFirst([
      ...suspectFields(scope, owners, capacityFields).filter(isEdit),
      ...suspectLoads(scope),
    ]),
  });
  return isWrong(shortage) ? { ...finding, causes: [shortage] } : { ...finding, listSuspects };
}

/** A pod has no metrics until it has been scraped twice. */
const FIRST_METRICS_MICROS = 35 * SECOND;

/** `kubectl top` works only in a cluster that serves the metrics API. */
function showUsage(scope: Scope, pod: Pod): WhyFinding['evidence'] {
  const hasMetrics =
    scope.kube?.hasMetrics && scope.getAge(pod.metadata.creationTimestamp) > FIRST_METRICS_MICROS;
  return hasMetrics ? showObject('top', pod, 'CPU(cores)') : undefined;
}
