/**
 * The "Why?" checks for a pod's failing outgoing requests: to the API server, to DNS or to a
 * Service. No status shows them, so they are read from the pod's log and the recorded traffic.
 */

import { parseDenial } from '../../diagnosis/denials';
import { SECOND } from '../../sim/base/kernel/time';
import type { Micros } from '../../sim/base/kernel/types';
import { getObjectId } from '../../sim/cluster/inspection/controller-manager/ownerChain';
import { getObjectKey } from '../../sim/kube/api/api';
import type { KubeObject, Pod, Service } from '../../sim/kube/api/types';
import { getShortName } from '../../sim/kube/contract/explanation';
import { findImageSpec } from '../../sim/nodes/host/imageRegistry';
import type { RequestRecord } from '../../sim/nodes/host/serviceTypes';
import { readTraffic } from '../../sim/nodes/kube-proxy/users';
import { listOverloads } from './apiLoad';
import { checkApi } from './apiServers';
import { DEPENDENCY_TEXTS } from './dependencyTexts';
import { collect, isWrong, type WhyFinding } from './finding';
import { type PodLogLine, readPodLog } from './logs';
import { checkDenial } from './permissions';
import { getPodFindingId, listOwners, suspectNamedFields } from './podSpecs';
import { checkRules } from './proxyRules';
import { checkReference, checkServicePort, listConfigurations } from './references';
import type { Scope } from './scope';
import { checkToken } from './tokens';

/** How busybox, nslookup, curl, nginx and Go report a failed lookup. The group is the name. */
const NAME_ERROR =
  /(?:bad address|can't resolve|can't find|resolve host(?: address)?:?|not found in upstream|dial tcp: lookup) ['"‘]?([\w.-]*\w)/;
const NO_NAME_SERVER = /no servers could be reached/;
const CONNECTION_ERROR = /^(wget|curl|nc): |dial tcp /;
const API_ERROR =
  /is forbidden|Unauthorized|must be logged in|connect(ion)? to the server|^failed to (get|list|watch|create|patch|delete) /;
/** A program that has not failed again for this long has given up, or has succeeded. */
const RETRY_MICROS = 65 * SECOND;

const isCallError = ({ text }: PodLogLine): boolean =>
  [NAME_ERROR, NO_NAME_SERVER, CONNECTION_ERROR, API_ERROR].some((error) => error.test(text));

/** A lookup that succeeds may still print `can't find` for some domains of its search list. */
const isConclusive = (line: PodLogLine): boolean =>
  isCallError(line) && !line.text.includes("can't find");

/** Returns a finding for a ready pod whose calls fail. */
export function checkCalls(scope: Scope, pod: Pod): WhyFinding | null {
  if (!mayCall(scope, pod)) return null;
  const log = readPodLog(scope, pod);
  const errors = log.filter(
    (line) => isCallError(line) && (line === log.at(-1) || isRecent(scope, line.at)),
  );
  const requests = listFailedRequests(scope, pod).filter(
    (request) =>
      isRecent(scope, request.sentAt) &&
      (errors.length > 0 || isConfiguredFor(scope, pod, request)),
  );
  const causes = explainFailures(scope, pod, errors, requests);
  const { quote, evidence } = errors.at(-1) ?? {};
  const finding = {
    id: getPodFindingId(scope, pod, 'calls'),
    subject: getObjectId(pod),
    text: DEPENDENCY_TEXTS.callsFail(pod.metadata.name),
    quote,
    evidence,
  };
  if (causes.length > 0) return { ...finding, causes };
  if (!keepsFailing(scope, errors)) {
    const lastLine = log.at(-1);
    const hasJustFailed =
      lastLine && isConclusive(lastLine) && scope.at - lastLine.at < MIN_FAILING_MICROS;
    return hasJustFailed ? finding : null;
  }
  const listSuspects = () => ({
    initial: suspectNamedFields(
      scope,
      listOwners(scope, pod),
      quote ?? '',
      /\]\.(command|args|env)/,
    ),
  });
  return { ...finding, listSuspects };
}

/** Returns what makes the calls of a stuck or crashing pod fail. */
export function listCallObstacles(scope: Scope, pod: Pod): WhyFinding[] {
  const errors = readPodLog(scope, pod).filter(isCallError);
  const requests = listFailedRequests(scope, pod).filter(
    (request) => errors.length > 0 || isConfiguredFor(scope, pod, request),
  );
  return explainFailures(scope, pod, errors, requests);
}

const isRecent = (scope: Scope, at: Micros): boolean => scope.at - at < RETRY_MICROS;

/** Reading a log is slow, so the pods that run a plain server are skipped. */
function mayCall(scope: Scope, { metadata, spec }: Pod): boolean {
  const images = scope.getKubelet(spec.nodeName ?? '')?.spec?.images;
  if (images === undefined || metadata.namespace === 'kube-system') return false;
  return spec.containers.some(
    ({ command, args, image = '' }) => command || args || findImageSpec(images, image)?.apiRequests,
  );
}

/** Errors over a shorter time may be those of a server that is starting. */
const MIN_FAILING_MICROS = 20 * SECOND;

/** Whether errors have come for a while, and the next one is not overdue. */
function keepsFailing(scope: Scope, errors: readonly PodLogLine[]): boolean {
  const times = errors.filter(isConclusive).map(({ at }) => at);
  const [first = 0, last = 0] = [times[0], times.at(-1)];
  const previous = times.findLast((at) => at < last - SECOND / 2) ?? first;
  const isRepeated = previous > first && last - first >= MIN_FAILING_MICROS;
  return isRepeated && scope.at - last <= last - previous + SECOND;
}

/** Returns the pod's latest finished request to each Service, if that request has failed. */
function listFailedRequests(scope: Scope, pod: Pod): RequestRecord[] {
  const key = getObjectKey(pod);
  return Object.values(readTraffic(scope.world.entities)?.services ?? {})
    .flatMap(
      ({ requests }) => requests.findLast(({ client, result }) => client === key && result) ?? [],
    )
    .filter(({ result }) => result?.outcome !== 'served');
}

/** Whether the pod names a request's target. If not, the user may have sent it by `kubectl exec`. */
function isConfiguredFor(scope: Scope, pod: Pod, request: RequestRecord): boolean {
  const [name = ''] = (getUnresolvedName(request) ?? getShortName(request.service)).split('.');
  const settings = [
    ...[...(pod.spec.initContainers ?? []), ...pod.spec.containers].map(
      ({ command, args, env, readinessProbe, livenessProbe }) => [
        command,
        args,
        env,
        readinessProbe,
        livenessProbe,
      ],
    ),
    ...listConfigurations(pod).map((id) => Object(scope.run.get(id)).data),
  ];
  return (
    name !== '' &&
    JSON.stringify(settings)
      .split(/[^\w-]+/)
      .includes(name)
  );
}

function getUnresolvedName({ result }: RequestRecord): string | undefined {
  return result?.failure && 'name' in result.failure ? result.failure.name : undefined;
}

/** Returns only the causes that still hold, because a log also has the errors before a repair. */
function explainFailures(
  scope: Scope,
  pod: Pod,
  errors: readonly PodLogLine[],
  requests: readonly RequestRecord[],
): WhyFinding[] {
  const texts = [...new Set(errors.map(({ text }) => text))];
  const findings = collect(
    ...texts.flatMap((text) => checkError(scope, pod, text)),
    ...requests.flatMap((request) => {
      const name = getUnresolvedName(request);
      return name === undefined ? checkRequest(scope, pod, request) : checkName(scope, pod, name);
    }),
  ).filter(isWrong);
  return [...new Map(findings.map((finding) => [finding.id, finding])).values()];
}

function checkError(scope: Scope, pod: Pod, text: string): WhyFinding[] {
  const denial = parseDenial(text.replaceAll('\\"', '"'));
  if (denial) return collect(checkDenial(scope, denial, listOwners(scope, pod)));
  if (API_ERROR.test(text)) {
    const id = `serviceaccount/${pod.metadata.namespace}/${pod.spec.serviceAccountName ?? 'default'}`;
    return collect(
      checkToken(scope, pod, text),
      checkApi(scope),
      ...listOverloads(scope),
      checkReference(scope, { id, owners: [] }),
    );
  }
  const [, name] = NAME_ERROR.exec(text) ?? [];
  return name || NO_NAME_SERVER.test(text) ? checkName(scope, pod, name ?? '') : [];
}

/** Matches `NAME`, `NAME.NAMESPACE`, and the same with `.svc` and the cluster's domain. */
const SERVICE_HOST = /^([a-z][\w-]*)(?:\.([\w-]+)(\.svc(?:\.cluster\.local)?)?)?\.?$/;

/** Checks the cluster's DNS, and the Service that a host name stands for. */
function checkName(scope: Scope, pod: Pod, host: string): WhyFinding[] {
  const dns =
    pod.metadata.namespace !== 'kube-system' && scope.run.get('service/kube-system/kube-dns');
  const dnsFinding = dns && scope.check(dns);
  const [, name, namespace = pod.metadata.namespace, suffix] = SERVICE_HOST.exec(host) ?? [];
  // `example.com` has the form of a Service's name too.
  const isService = name && (suffix || scope.run.get(`namespace/${namespace}`));
  if (!isService) return collect(dnsFinding);
  const id = `service/${namespace}/${name}`;
  const service = scope.run.get(id);
  const owners = listSettingHolders(scope, pod);
  return collect(
    dnsFinding,
    service ? scope.check(service) : checkReference(scope, { id, owners }),
  );
}

/** The objects in which the address that a pod calls may be written. */
function listSettingHolders(scope: Scope, pod: Pod): KubeObject[] {
  const configurations = listConfigurations(pod).flatMap((id) => scope.run.get(id) ?? []);
  return [...listOwners(scope, pod), ...configurations];
}

/** Checks the Service that a failed request went to, and the port that it dialed. */
function checkRequest(
  scope: Scope,
  pod: Pod,
  { service: key, address, node }: RequestRecord,
): WhyFinding[] {
  const [ip, port] = address.split(':');
  // A request names no Service if its node has no rule for the address.
  const service =
    scope.run.get<Service>(`service/${key}`) ??
    scope.listObjects<Service>('Service').find(({ spec }) => spec.clusterIP === ip);
  if (service === undefined) return [];
  const portFinding =
    ip === service.spec.clusterIP &&
    checkServicePort(scope, service, Number(port), listSettingHolders(scope, pod));
  return collect(portFinding, scope.check(service), checkRules(scope, node, getObjectKey(service)));
}
