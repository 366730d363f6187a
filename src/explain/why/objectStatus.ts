/**
 * Tells "Why?" whether an object is healthy according to its status, with a sentence that says so.
 * Kinds without an entry in `READERS` are judged by their conditions and Warning events.
 * `success.ts` adds the faults that no status shows.
 */

import {
  findCurrentWarning,
  hasCondition,
  isFailing,
  listConditions,
  showsSuccess,
} from '../../diagnosis/conditions';
import { diagnoseEndpoints } from '../../diagnosis/services/endpoints';
import { diagnoseClaim } from '../../diagnosis/storage/claims';
import { buildLoadBalancerView } from '../../sim/cluster/inspection/controller-manager/serviceViews';
import { isReady } from '../../sim/kube/api/conditions';
import type { PersistentVolume, PersistentVolumeClaim } from '../../sim/kube/api/storage';
import type {
  Condition,
  KubeObject,
  Node,
  PodDisruptionBudget,
  Service,
} from '../../sim/kube/api/types';
import { isCustomObject } from './customObjects';
import { formatObjectName } from './evidence';
import type { Reading } from './reading';
import type { Scope } from './scope';
import { readConnections } from './serviceConnections';
import { joinSentences, STATUS_TEXTS as TEXTS } from './statusTexts';
import { WHY_TEXTS } from './texts';
import { readCronJob, readJob, readPod, readPodSet } from './workloadStatus';

type Reader = (scope: Scope, object: never) => Reading;

/** Returns the reader for a kind that has no status, and works unless its check finds a fault. */
function worksUnlessFaulty(createText: (name: string) => Reading['text']): Reader {
  return (_scope, object) => ({ state: 'works', text: createText(formatObjectName(object)) });
}

const READERS: Readonly<Record<string, Reader>> = {
  Pod: readPod,
  Deployment: readPodSet,
  ReplicaSet: readPodSet,
  ReplicationController: readPodSet,
  StatefulSet: readPodSet,
  DaemonSet: readPodSet,
  Job: readJob,
  CronJob: readCronJob,
  Service: readService,
  PersistentVolumeClaim: readClaim,
  PersistentVolume: readVolume,
  PodDisruptionBudget: readBudget,
  Node: readNode,
  CertificateSigningRequest: readSigningRequest,
  Namespace: worksUnlessFaulty((name) => TEXTS.state(name, 'Active')),
  Ingress: worksUnlessFaulty(TEXTS.backendsExist),
  RoleBinding: worksUnlessFaulty(TEXTS.roleExists),
  ClusterRoleBinding: worksUnlessFaulty(TEXTS.roleExists),
  MutatingWebhookConfiguration: worksUnlessFaulty(TEXTS.webhooksReachable),
  ValidatingWebhookConfiguration: worksUnlessFaulty(TEXTS.webhooksReachable),
};

export function readStatus(scope: Scope, object: KubeObject): Reading {
  if (object.metadata.deletionTimestamp)
    return { state: 'fails', text: TEXTS.state(formatObjectName(object), 'Terminating') };
  const reader = isCustomObject(object) ? undefined : READERS[object.kind];
  // The cast is safe, because the kind has chosen the reader.
  return reader ? reader(scope, object as never) : readConditions(scope, object);
}

const formatCondition = ({ type, status }: Condition): string => `${type}=${status}`;

function readConditions(scope: Scope, object: KubeObject): Reading {
  const name = formatObjectName(object);
  const conditions = listConditions(object);
  const failing = conditions.find(isFailing);
  if (failing) {
    const quote = String(failing.message ?? failing.reason ?? '');
    return { state: 'fails', text: TEXTS.reports(name, formatCondition(failing)), quote };
  }
  if (conditions.some(showsSuccess)) {
    const text = TEXTS.reports(name, conditions.map(formatCondition).join(', '));
    return { state: 'works', text };
  }
  const warning = findCurrentWarning(scope.run, object);
  return warning
    ? { state: 'fails', text: TEXTS.warns(name, warning.reason), quote: warning.message }
    : { state: 'unchecked', text: TEXTS.noCheck(name) };
}

function readService(scope: Scope, service: Service): Reading {
  const { name } = service.metadata;
  const { cause, ready } = diagnoseEndpoints(scope.run, service);
  if (cause === 'external') return readConditions(scope, service);
  if (ready === 0) {
    const text = WHY_TEXTS.noEndpoints(name);
    return { state: 'fails', text, ...(cause === 'manual' && { heldBy: /^spec\.selector/ }) };
  }
  const balancer =
    service.spec.type === 'LoadBalancer' ? buildLoadBalancerView(scope.run, service, []) : null;
  if (balancer?.address === '') return { state: 'fails', text: WHY_TEXTS.noAddress(name) };
  const ports = (service.spec.ports ?? []).map(({ port, targetPort }) => `${port} → ${targetPort}`);
  const summary = joinSentences(
    TEXTS.endpoints(formatObjectName(service), ready, [...new Set(ports)].join(', ')),
    balancer !== null && TEXTS.address(balancer.address),
  );
  return readConnections(scope, service, summary);
}

function readClaim(scope: Scope, claim: PersistentVolumeClaim): Reading {
  const name = formatObjectName(claim);
  const diagnosis = diagnoseClaim(scope.run, claim, { hasCloud: scope.kube?.cloud != null });
  switch (diagnosis.cause) {
    case 'bound':
      return { state: 'works', text: TEXTS.state(name, 'Bound') };
    case 'awaitsConsumer':
      return { state: 'unchecked', text: TEXTS.awaitsConsumer(name) };
    case 'notResized': {
      const text = TEXTS.notResized(name, String(claim.spec.resources?.requests?.storage));
      return { state: 'fails', text, quote: diagnosis.event?.message };
    }
    default:
      return { state: 'fails', text: TEXTS.notState(name, 'Bound') };
  }
}

function readVolume(_scope: Scope, volume: PersistentVolume): Reading {
  const { phase = 'Pending', message: quote } = volume.status ?? {};
  const text = TEXTS.state(formatObjectName(volume), phase);
  if (phase === 'Bound' || phase === 'Available') return { state: 'works', text };
  const isKept = phase === 'Released' && volume.spec.persistentVolumeReclaimPolicy === 'Retain';
  return { state: 'fails', text, quote, ...(isKept && { heldBy: /^spec\.claimRef/ }) };
}

function readBudget(_scope: Scope, budget: PodDisruptionBudget): Reading {
  const name = formatObjectName(budget);
  const {
    disruptionsAllowed = 0,
    currentHealthy = 0,
    desiredHealthy = 0,
    expectedPods = 0,
  } = budget.status ?? {};
  if (expectedPods === 0 && currentHealthy === 0)
    return { state: 'fails', text: TEXTS.coversNoPods(name), heldBy: /^spec\.selector/ };
  const text = TEXTS.budget(name, disruptionsAllowed, currentHealthy, desiredHealthy);
  if (disruptionsAllowed > 0) return { state: 'works', text };
  const needsEveryPod = desiredHealthy >= expectedPods;
  return {
    state: 'fails',
    text,
    ...(needsEveryPod && { heldBy: /minAvailable|maxUnavailable/ }),
  };
}

function readNode(scope: Scope, node: Node): Reading {
  const name = formatObjectName(node);
  if (!isReady(node)) return { state: 'fails', text: TEXTS.notState(name, 'Ready') };
  if (listConditions(node).some(isFailing)) return readConditions(scope, node);
  const cordon = node.spec?.unschedulable && TEXTS.cordoned();
  return { state: 'works', text: joinSentences(TEXTS.state(name, 'Ready'), cordon) };
}

function readSigningRequest(scope: Scope, request: KubeObject): Reading {
  const name = formatObjectName(request);
  if (Object(request).status?.certificate)
    return { state: 'works', text: TEXTS.state(name, 'Issued') };
  if (listConditions(request).some(isFailing))
    return {
      ...readConditions(scope, request),
      heldBy: hasCondition(request, 'Denied') ? /^status/ : /^spec\.(usages|signerName)/,
    };
  return hasCondition(request, 'Approved')
    ? { state: 'fails', text: TEXTS.notState(name, 'Issued') }
    : { state: 'unchecked', text: TEXTS.awaitsApproval(name) };
}
