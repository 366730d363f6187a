/**
 * Explains failing requests from the simulated users of a Service, by following a failed request's
 * path through DNS, kube-proxy's rules and the pod. Part of the "Why?" diagnosis, whose terms are
 * defined in `finding.ts`.
 */

import { SECOND } from '../../sim/base/kernel/time';
import type { Pod, Service } from '../../sim/kube/api/types';
import type { ConnectionFailure } from '../../sim/kube/component-base/connection';
import { getCalledService } from '../../sim/kube/config/workloadCalls';
import { getShortName } from '../../sim/kube/contract/explanation';
import type { Attempt } from '../../sim/kube/contract/podMessages';
import { readTraffic } from '../../sim/nodes/kube-proxy/users';
import { checkAccess } from './clients';
import { checkEndpointPod, checkOverload } from './endpointPods';
import { showObject } from './evidence';
import { collect, createStartSuspect, isWrong, sortLatestFirst, type WhyFinding } from './finding';
import { findCuts } from './network';
import { checkNode } from './nodes';
import { isEdit, suspectFields } from './objectChanges';
import { suspectLoads } from './processChanges';
import { checkRules } from './proxyRules';
import type { Scope } from './scope';
import { TRAFFIC_TEXTS } from './trafficTexts';

/** A Service's traffic is reported as failing for this long after its last failed request. */
export const FAILING_MICROS = 5 * SECOND;
const DNS_SERVICE = 'kube-system/kube-dns';
const DNS_PORT = 53;
export const TRAFFIC_PREFIX = 'traffic:';

/** Returns a finding for each Service whose users have just had a failure. */
export function listFailingLoads(scope: Scope): WhyFinding[] {
  const services = Object.entries(readTraffic(scope.world.entities)?.services ?? {});
  return services.flatMap(([key, { users }]): WhyFinding | [] => {
    const { node = '', destination = null, result } = users?.lastFailure ?? {};
    if (!result || scope.at - result.at > FAILING_MICROS) return [];
    const { failure, failedCall } = result;
    return {
      id: TRAFFIC_PREFIX + key,
      subject: `service/${key}`,
      text: TRAFFIC_TEXTS.requestsFail(getShortName(key)),
      evidence: showEndpoints(scope, key),
      causes: checkAttempt(scope, { node, service: key, destination, failure, failedCall }),
    };
  });
}

/** Shows where a Service, given by its key, sends its requests. */
function showEndpoints(scope: Scope, key: string): WhyFinding['evidence'] {
  const service = scope.run.get(`service/${key}`);
  return service && showObject('describe', service, 'Endpoints:');
}

/**
 * Explains one failed attempt to reach a Service. If the pod failed because its own call to another
 * Service failed, that call is explained recursively.
 */
function checkAttempt(scope: Scope, attempt: Attempt): WhyFinding[] {
  const { node, service, destination, failure, failedCall } = attempt;
  if (failedCall !== undefined) {
    const { pod, host, workload } = failedCall;
    const called = failedCall.service || getCalledService(host, pod);
    return [
      {
        id: `call:${service}>${host}`,
        subject: `pod/${pod}`,
        text: TRAFFIC_TEXTS[workload ? 'assumedCallFails' : 'callFails'](getShortName(pod), host),
        evidence: showEndpoints(scope, called),
        causes: checkAttempt(scope, { ...failedCall, service: called }),
      },
    ];
  }
  if (failure?.reason === 'noNameServer') return [checkNameServers(scope, node, failure)];
  if (failure?.reason === 'overloaded') return collect(checkOverload(scope, failure.pod));
  if (failure?.reason === 'cut')
    return findCuts(scope, `kubelet/${failure.from}`, `kubelet/${failure.to}`);
  const object = scope.run.get<Service>(`service/${service}`);
  if (object === undefined && service !== '') return [describeMissingService(scope, service)];
  if (failure?.reason === 'noSuchName') return [checkRecord(scope, failure.name)];
  const staleRules = checkRules(scope, node, service);
  if (isWrong(staleRules)) return [staleRules];
  const serviceFinding = object && scope.check(object);
  const podFinding = destination?.pod ? checkEndpointPod(scope, destination, failure) : null;
  if (podFinding !== null) return [podFinding];
  if (serviceFinding) return [serviceFinding];
  if (failure !== undefined && 'machine' in failure)
    return collect(checkNode(scope, failure.machine ?? node));
  const isRejected = /^(noSuchPort|noLocalEndpoints|notAdmitted)$/.test(failure?.reason ?? '');
  return collect(object && isRejected && describeRejection(scope, object), staleRules);
}

function checkNameServers(
  scope: Scope,
  node: string,
  { name, cause }: ConnectionFailure & { readonly reason: 'noNameServer' },
): WhyFinding {
  // The failure records only the name server's machine, so the CoreDNS pod is looked up by node.
  const server = scope
    .listObjects<Pod>('Pod', 'kube-system')
    .find(
      ({ metadata, spec }) =>
        metadata.labels?.['k8s-app'] === 'kube-dns' &&
        'machine' in cause &&
        spec.nodeName === cause.machine,
    );
  const destination = server && {
    ip: server.status.podIP ?? '',
    port: DNS_PORT,
    node: server.spec.nodeName ?? '',
    pod: `kube-system/${server.metadata.name}`,
  };
  const attempt = { node, service: DNS_SERVICE, destination: destination ?? null, failure: cause };
  return {
    id: 'nameServers',
    subject: `service/${DNS_SERVICE}`,
    text: TRAFFIC_TEXTS.noNameServer(name),
    evidence: showEndpoints(scope, DNS_SERVICE),
    causes: checkAttempt(scope, attempt),
  };
}

/**
 * Explains a name that does not resolve although its Service exists: CoreDNS cannot use the API, or
 * its ConfigMap was edited.
 */
export function checkRecord(scope: Scope, name: string): WhyFinding {
  const finding = {
    id: `record:${name}`,
    subject: `service/${DNS_SERVICE}`,
    text: TRAFFIC_TEXTS.noSuchName(name),
  };
  const access = scope.listEntities('coredns').map((entity) => checkAccess(scope, entity));
  const cause = access.find(isWrong);
  if (cause) return { ...finding, causes: [cause] };
  const edits = () => suspectFields(scope, ['configmap/kube-system/coredns']).filter(isEdit);
  return { ...finding, listSuspects: () => ({ possible: sortLatestFirst(edits()) }) };
}

function describeMissingService(scope: Scope, key: string): WhyFinding {
  const subject = `service/${key}`;
  const [namespace, name = ''] = key.split('/');
  return {
    id: `missing:${subject}`,
    subject,
    text: TRAFFIC_TEXTS.noService(name),
    evidence: { command: `kubectl get service ${name} -n ${namespace}`, shows: 'not found' },
    listSuspects() {
      const deletions = suspectFields(scope, [subject]).filter(({ verb }) => verb === 'deleted');
      return { certain: deletions.length > 0 ? deletions : [createStartSuspect(subject)] };
    },
  };
}

function describeRejection(scope: Scope, service: Service): WhyFinding {
  const { namespace, name } = service.metadata;
  const subject = `service/${namespace}/${name}`;
  const fields = /^spec\.(ports|internalTrafficPolicy|loadBalancerSourceRanges)/;
  return {
    id: `rejection:${subject}`,
    subject,
    text: TRAFFIC_TEXTS.notRouted(name),
    evidence: showObject('describe', service, 'Port:'),
    listSuspects: () => ({
      possible: sortLatestFirst([
        ...suspectFields(scope, [service], fields),
        ...suspectLoads(scope),
      ]),
    }),
  };
}
