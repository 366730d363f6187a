/** Explains what is wrong with a Service or an aggregated API, and lists the suspected changes. */

import { diagnoseApiService } from '../../diagnosis/objectHealth';
import { diagnoseEndpoints } from '../../diagnosis/services/endpoints';
import {
  findSelectionFault,
  getPodLabels,
  type SelectsNothing,
  wouldSelect,
} from '../../diagnosis/services/serviceFaults';
import { findAddressFault } from '../../diagnosis/services/specFaults';
import type { ClosedPort } from '../../diagnosis/services/targetPorts';
import { findRejectedBackend } from '../../diagnosis/workloads/rejectedWorkloads';
import {
  getObjectId,
  type WorkloadObject,
} from '../../sim/cluster/inspection/controller-manager/ownerChain';
import { buildLoadBalancerView } from '../../sim/cluster/inspection/controller-manager/serviceViews';
import type { KubeObject, Pod, Service } from '../../sim/kube/api/types';
import { checkCloud } from './cloud';
import { checkController } from './controllers';
import { checkDeletion } from './deletions';
import { formatNamespaceFlag, showObject } from './evidence';
import {
  collect,
  createStartSuspect,
  isWrong,
  pickLatest,
  type Suspects,
  type WhyFinding,
} from './finding';
import { checkNode } from './nodes';
import { isEdit, type ObjectChange, suspectFields } from './objectChanges';
import { listOwners, suspectSpec } from './podSpecs';
import { checkPreemptor } from './preemption';
import { checkReference } from './references';
import type { Scope } from './scope';
import { checkBalancerBackends, checkManualEndpoints } from './serviceConnections';
import { WHY_TEXTS } from './texts';
import { TRAFFIC_TEXTS } from './trafficTexts';

export function checkService(scope: Scope, service: Service): WhyFinding | null {
  return scope.once(`service:${getObjectId(service)}`, () => {
    if (service.metadata.deletionTimestamp) return checkDeletion(scope, service);
    const subject = getObjectId(service);
    const findings = collect(checkEndpoints(scope, service), checkBalancer(scope, service));
    const [first = null] = findings;
    if (findings.length < 2) return first;
    return {
      id: `service:${subject}`,
      subject,
      text: WHY_TEXTS.serviceUnreachable(service.metadata.name),
      evidence: showObject('describe', service, 'Endpoints:'),
      causes: findings,
    };
  });
}

function checkEndpoints(scope: Scope, service: Service): WhyFinding | null {
  const endpoints = diagnoseEndpoints(scope.run, service);
  if (endpoints.cause === 'manual') return checkManualEndpoints(scope, service);
  const fault = findSelectionFault(scope.run, service, endpoints);
  if (fault === null) return null;
  const { name, namespace = '' } = service.metadata;
  const subject = getObjectId(service);
  const finding = {
    id: `endpoints:${subject}`,
    subject,
    text: WHY_TEXTS.noEndpoints(name),
    evidence: showObject('describe', service, 'Endpoints:'),
  };
  switch (fault.cause) {
    case 'stale': {
      const causes = collect(checkController(scope, 'endpointslice-controller'));
      return { ...finding, text: WHY_TEXTS.endpointsStale(name), causes };
    }
    case 'closedPort':
      return describeClosedPort(scope, service, fault.closed);
    case 'strayPods':
      return checkStrayPods(scope, service, fault.pods);
    // The EndpointSlice controller may not run, and it skips a pod whose Node is gone, or that is
    // being preempted.
    case 'unlisted': {
      const lostNodes = fault.lostNodes.map((node) => checkNode(scope, node));
      const causes = collect(
        checkController(scope, 'endpointslice-controller'),
        ...lostNodes,
        ...endpoints.selectedPods.map((pod) => checkPreemptor(scope, pod)),
      );
      return { ...finding, causes };
    }
    case 'awaitsPods':
    case 'selectsNothing': {
      const causes = collect(...fault.workloads.map((owner) => scope.check(owner)));
      if (causes.length > 0 || fault.cause === 'awaitsPods') return { ...finding, causes };
      const command = `kubectl get endpointslices -l kubernetes.io/service-name=${name}${formatNamespaceFlag(namespace)}`;
      return {
        ...finding,
        ...(endpoints.backends.length === 0 && { evidence: { command, shows: '<unset>' } }),
        causes: [describeEmptySelection(scope, service, fault)],
      };
    }
  }
}

function describeEmptySelection(
  scope: Scope,
  service: Service,
  { isEnding, closestLabel }: SelectsNothing,
): WhyFinding {
  const subject = getObjectId(service);
  const selector = Object.entries(service.spec.selector ?? {})
    .map((pair) => pair.join('='))
    .join(',');
  const command = `kubectl get pods -l ${selector}${formatNamespaceFlag(service.metadata.namespace ?? '')}`;
  const rejected = findRejectedBackend(scope.world, service);
  return {
    id: `unused:${subject}`,
    subject,
    text: rejected
      ? WHY_TEXTS.backendRejected(rejected.name, rejected.field)
      : WHY_TEXTS.selectsNothing(selector, closestLabel),
    evidence: isEnding ? undefined : { command, shows: 'No resources found' },
    listSuspects: () => suspectSelection(scope, service),
  };
}

/**
 * Lists the suspects for a Service that selects no pods: an edit of its selector, or the deletion,
 * relabeling or scaling to zero of what it selected.
 */
function suspectSelection(scope: Scope, service: Service): Suspects {
  const wasSelected = ({ before }: ObjectChange) =>
    before.metadata.namespace === service.metadata.namespace &&
    getPodLabels(before) !== undefined &&
    before.metadata.ownerReferences === undefined &&
    wouldSelect(service, before);
  const losses = suspectFields(
    scope,
    wasSelected,
    /^spec\.(replicas|template\.metadata\.labels)|^metadata\.labels/,
  ).filter(
    ({ verb, after }) =>
      verb === 'deleted' || Object(after).spec?.replicas === 0 || !wouldSelect(service, after),
  );
  const edits = suspectFields(scope, [service], /^spec\.selector/).filter(isEdit);
  if (edits.length + losses.length > 0) return { certain: pickLatest([...edits, ...losses]) };
  const scaledToZero = scope.run.objects.filter(
    (object: WorkloadObject) =>
      object.spec?.replicas === 0 && object.kind !== 'ReplicaSet' && wouldSelect(service, object),
  );
  if (scaledToZero.length > 0)
    return { certain: pickLatest(suspectFields(scope, scaledToZero, /^spec\.replicas/)) };
  return { initial: suspectFields(scope, [service], /^spec\.selector/) };
}

function describeClosedPort(scope: Scope, service: Service, closed: ClosedPort): WhyFinding {
  const subject = getObjectId(service);
  const listSuspects = (): Suspects => {
    const portChanges = suspectFields(scope, [service], /targetPort$/);
    if (portChanges.some(isEdit)) return { certain: pickLatest(portChanges) };
    const programFields = /\.(image|command|args)$/;
    return {
      initial:
        closed.cause === 'noServer'
          ? suspectFields(scope, listOwners(scope, closed.pod), programFields)
          : portChanges,
    };
  };
  const port = String(closed.port.targetPort);
  const getText =
    closed.cause === 'unknownName' ? WHY_TEXTS.unknownPortName : WHY_TEXTS.wrongTargetPort;
  const evidence = showObject('get', service, `targetPort: ${port}`, '-o yaml');
  return {
    id: `port:${subject}`,
    subject,
    text: getText(service.metadata.name, port),
    evidence,
    listSuspects,
  };
}

function checkStrayPods(scope: Scope, service: Service, pods: readonly Pod[]): WhyFinding | null {
  const stray = pods.find((pod) => {
    // A rollout in progress may be about to replace the pod.
    const workloadFinding = scope.check(listOwners(scope, pod).at(-1) ?? pod);
    return workloadFinding === null || isWrong(workloadFinding);
  });
  if (stray === undefined) return null;
  const subject = getObjectId(service);
  const selectorKeys = Object.keys(service.spec.selector ?? {});
  return {
    id: `stray:${subject}`,
    subject,
    text: TRAFFIC_TEXTS.strayPod(service.metadata.name, stray.metadata.name),
    evidence: showObject('get', stray, 'LABELS', '--show-labels'),
    listSuspects: () => ({
      possible: pickLatest([
        ...suspectFields(scope, [service], /^spec\.selector/),
        ...suspectFields(scope, listOwners(scope, stray), ({ field }) =>
          selectorKeys.some((key) => field.endsWith(`metadata.labels.${key}`)),
        ),
      ]),
    }),
  };
}

/** Explains a Service of type LoadBalancer that has no external address, or forwards no traffic. */
function checkBalancer(scope: Scope, service: Service): WhyFinding | null {
  if (service.spec.type !== 'LoadBalancer') return null;
  const subject = getObjectId(service);
  const balancer = buildLoadBalancerView(scope.run, service, []);
  if (balancer.address !== '') return checkBalancerBackends(scope, service, balancer.warning);
  const finding = {
    id: `balancer:${subject}`,
    subject,
    text: WHY_TEXTS.noAddress(service.metadata.name),
    quote: balancer.warning,
    evidence: showObject('get', service, '<pending>'),
  };
  const fault = findAddressFault(scope.world, service);
  if (fault === null) return { ...finding, causes: collect(checkCloud(scope, 'loadBalancers')) };
  if (fault.kind === 'foreignBalancer')
    return {
      ...finding,
      text: WHY_TEXTS.foreignBalancer(service.metadata.name, fault.name),
      listSuspects: () => suspectSpec(scope, [service], /loadBalancerClass/),
    };
  const listSuspects = () => ({
    certain: [
      createStartSuspect(subject, WHY_TEXTS.noCloud()),
      ...suspectFields(scope, [service], /^spec\.type$/),
    ],
  });
  return { ...finding, listSuspects };
}

/** Checks an aggregated API. */
export function checkApiService(scope: Scope, api: KubeObject): WhyFinding | null {
  const fault = diagnoseApiService(scope.run, api);
  if (fault === null) return null;
  const { serviceId: id, message, isPersistent } = fault;
  const subject = getObjectId(api);
  const service = scope.run.get<Service>(id);
  const backend = service
    ? checkService(scope, service)
    : checkReference(scope, { id, owners: [api] });
  const finding = {
    id: `api:${subject}`,
    subject,
    text: WHY_TEXTS.apiUnavailable(api.metadata.name),
    quote: message,
    evidence: showObject('get', api, 'False'),
  };
  if (backend || !isPersistent) return { ...finding, causes: collect(backend) };
  return {
    ...finding,
    listSuspects: () => ({
      possible: suspectFields(scope, [api]).filter(isEdit),
      initial: suspectFields(scope, [api], /^spec\.service/),
    }),
  };
}
