/**
 * Checks that a Service has working endpoints and, for a LoadBalancer, an external address. Also
 * checks aggregated APIs. Part of the "Why?" diagnosis, whose terms are defined in `finding.ts`.
 */

import { findClosedPort, listStrayPods } from '../../diagnosis/services/targetPorts';
import { findCondition } from '../../diagnosis/shortfalls/shortfallEvidence';
import { SECOND } from '../../sim/base/kernel/time';
import {
  getObjectId,
  isWorkload,
  type WorkloadObject,
} from '../../sim/cluster/inspection/controller-manager/ownerChain';
import {
  buildServiceView,
  type ServiceView,
} from '../../sim/cluster/inspection/controller-manager/serviceViews';
import { serviceSelectsPod } from '../../sim/control-plane/controller-manager/controllers/endpoints/shared';
import { isReady } from '../../sim/kube/api/conditions';
import { selectorMatches } from '../../sim/kube/api/labelSelectors';
import type { KubeObject, Labels, Pod, Service } from '../../sim/kube/api/types';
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
import { START_PATIENCE_MICROS } from './machines';
import { checkNode } from './nodes';
import { isEdit, type ObjectChange, suspectFields } from './objectChanges';
import { listOwners, suspectSpec } from './podSpecs';
import { checkPreemptor } from './preemption';
import { checkReference } from './references';
import type { Scope } from './scope';
import { checkBalancerBackends, checkManualEndpoints } from './serviceConnections';
import { WHY_TEXTS } from './texts';
import { TRAFFIC_TEXTS } from './trafficTexts';

/**
 * A younger Service that selects no pods is no problem, since it is often created before its
 * workload.
 */
const NEW_SERVICE_MICROS = 5 * SECOND;

export function checkService(scope: Scope, service: Service): WhyFinding | null {
  return scope.once(`service:${getObjectId(service)}`, () => {
    if (service.metadata.deletionTimestamp) return checkDeletion(scope, service);
    const view = buildServiceView(scope.run, service);
    const findings = collect(
      checkEndpoints(scope, service, view),
      checkBalancer(scope, service, view),
    );
    const [first = null] = findings;
    if (findings.length < 2) return first;
    return {
      id: `service:${view.id}`,
      subject: view.id,
      text: WHY_TEXTS.serviceUnreachable(view.name),
      evidence: showObject('describe', service, 'Endpoints:'),
      causes: findings,
    };
  });
}

const selects = (selector: Labels = {}, labels: Labels = {}) =>
  selectorMatches({ matchLabels: selector }, labels);

const getPodLabels = (object: WorkloadObject) =>
  object.kind === 'Pod' ? object.metadata.labels : object.spec?.template?.metadata?.labels;

/** Checks that a Service has ready endpoints, and that they listen on its target ports. */
function checkEndpoints(scope: Scope, service: Service, view: ServiceView): WhyFinding | null {
  const { name, namespace, cause, id: subject } = view;
  // An ExternalName Service, or one without a selector, is not meant to select pods.
  if (cause === 'external') return null;
  if (cause === 'manual') return checkManualEndpoints(scope, service);
  const pods = scope
    .listObjects<Pod>('Pod', namespace)
    .filter((pod) => serviceSelectsPod(service, pod));
  const evidence = showObject('describe', service, 'Endpoints:');
  if (cause === 'noPort' || view.ready > 0) {
    // The EndpointSlice controller does not run, so the endpoints may be out of date.
    const isStale = cause === 'noLeader' || cause === 'switchedOff';
    const text = WHY_TEXTS.endpointsStale(name);
    if (isStale)
      return {
        id: `endpoints:${subject}`,
        subject,
        text,
        evidence,
        causes: collect(checkController(scope, 'endpointslice-controller')),
      };
    return checkTargetPort(scope, service, pods) ?? checkStrayPod(scope, service, pods);
  }
  const command = `kubectl get endpointslices -l kubernetes.io/service-name=${name}${formatNamespaceFlag(namespace)}`;
  const finding = {
    id: `endpoints:${subject}`,
    subject,
    text: WHY_TEXTS.noEndpoints(name),
    evidence,
  };
  // A ready pod is missing from the endpoints. The EndpointSlice controller may not run, and it
  // skips a pod whose Node is gone, or that is being preempted.
  if (pods.some(isReady)) {
    const lostNodes = pods
      .flatMap(({ spec }) => spec.nodeName ?? [])
      .filter((node) => scope.run.get(`node/${node}`) === undefined)
      .map((node) => checkNode(scope, node));
    const causes = collect(
      checkController(scope, 'endpointslice-controller'),
      ...lostNodes,
      ...pods.map((pod) => checkPreemptor(scope, pod)),
    );
    return { ...finding, causes };
  }
  // The workloads and bare pods whose pods the Service would select.
  const workloads = scope.run.objects.filter(
    (object: WorkloadObject) =>
      object.metadata.namespace === namespace &&
      (isWorkload(object) || object.kind === 'Pod') &&
      listOwners(scope, object).length === 1 &&
      selects(service.spec.selector, getPodLabels(object)),
  );
  const causes = collect(...workloads.map((owner) => scope.check(owner)));
  const isEnding = pods.length > 0 && pods.every(({ metadata }) => metadata.deletionTimestamp);
  const isNew = scope.getAge(service.metadata.creationTimestamp) < NEW_SERVICE_MICROS;
  if (causes.length > 0 || isNew || (pods.length > 0 && !isEnding)) return { ...finding, causes };
  const selector = view.selector.join(',');
  const unmatched: WhyFinding = {
    id: `unused:${subject}`,
    subject,
    text: WHY_TEXTS.selectsNothing(selector, workloads.length === 0 ? view.misses[0]?.has : ''),
    evidence: isEnding
      ? undefined
      : {
          command: `kubectl get pods -l ${selector}${formatNamespaceFlag(namespace)}`,
          shows: 'No resources found',
        },
    listSuspects: () => suspectSelection(scope, service),
  };
  return {
    ...finding,
    evidence: view.total === 0 ? { command, shows: '<unset>' } : evidence,
    causes: [unmatched],
  };
}

/**
 * Lists the suspects for a Service that selects no pods: an edit of its selector, or the deletion,
 * relabeling or scaling to zero of what it selected.
 */
function suspectSelection(scope: Scope, service: Service): Suspects {
  const { selector } = service.spec;
  const wasSelected = ({ before }: ObjectChange) =>
    before.metadata.namespace === service.metadata.namespace &&
    getPodLabels(before) !== undefined &&
    before.metadata.ownerReferences === undefined &&
    selects(selector, getPodLabels(before));
  const losses = suspectFields(
    scope,
    wasSelected,
    /^spec\.(replicas|template\.metadata\.labels)|^metadata\.labels/,
  ).filter(
    ({ verb, after }) =>
      verb === 'deleted' ||
      Object(after).spec?.replicas === 0 ||
      !selects(selector, getPodLabels(after)),
  );
  const edits = suspectFields(scope, [service], /^spec\.selector/).filter(isEdit);
  if (edits.length + losses.length > 0) return { certain: pickLatest([...edits, ...losses]) };
  const scaledToZero = scope.run.objects.filter(
    (object: WorkloadObject) =>
      object.spec?.replicas === 0 &&
      object.kind !== 'ReplicaSet' &&
      selects(selector, getPodLabels(object)),
  );
  if (scaledToZero.length > 0)
    return { certain: pickLatest(suspectFields(scope, scaledToZero, /^spec\.replicas/)) };
  return { initial: suspectFields(scope, [service], /^spec\.selector/) };
}

function checkTargetPort(scope: Scope, service: Service, pods: readonly Pod[]): WhyFinding | null {
  const closed = findClosedPort(scope.run, service, pods);
  if (closed === null) return null;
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

function checkStrayPod(scope: Scope, service: Service, pods: readonly Pod[]): WhyFinding | null {
  const stray = listStrayPods(scope.run, service, pods).find((pod) => {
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

/** Explains a Service of type LoadBalancer that has no external address, or leads nowhere. */
function checkBalancer(
  scope: Scope,
  service: Service,
  { balancer, id: subject, name }: ServiceView,
): WhyFinding | null {
  if (balancer === null) return null;
  if (balancer.address !== '') return checkBalancerBackends(scope, service, balancer.warning);
  const finding = {
    id: `balancer:${subject}`,
    subject,
    text: WHY_TEXTS.noAddress(name),
    quote: balancer.warning,
    evidence: showObject('get', service, '<pending>'),
  };
  // The Service's `loadBalancerClass` assigns it to a controller other than the cloud's.
  if (balancer.state === 'foreign')
    return { ...finding, listSuspects: () => suspectSpec(scope, [service], /loadBalancerClass/) };
  if (balancer.state !== 'noCloud')
    return { ...finding, causes: collect(checkCloud(scope, 'loadBalancers')) };
  const listSuspects = () => ({
    certain: [
      createStartSuspect(subject, WHY_TEXTS.noCloud()),
      ...suspectFields(scope, [service], /^spec\.type$/),
    ],
  });
  return { ...finding, listSuspects };
}

interface ApiService extends KubeObject {
  readonly spec?: { readonly service?: { readonly name: string; readonly namespace: string } };
}

/** Checks an aggregated API. */
export function checkApiService(scope: Scope, api: ApiService): WhyFinding | null {
  const { status, message, lastTransitionTime = '' } = findCondition(api, 'Available') ?? {};
  if (api.spec?.service == null || status !== 'False') return null;
  const subject = getObjectId(api);
  const id = `service/${api.spec.service.namespace}/${api.spec.service.name}`;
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
  const isRecent = scope.getAge(lastTransitionTime ?? '') < START_PATIENCE_MICROS;
  if (backend || isRecent) return { ...finding, causes: collect(backend) };
  return {
    ...finding,
    listSuspects: () => ({
      possible: suspectFields(scope, [api]).filter(isEdit),
      initial: suspectFields(scope, [api], /^spec\.service/),
    }),
  };
}
