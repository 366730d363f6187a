/**
 * The "Why?" checks of what an object depends on: its controller, and the objects that it refers
 * to, such as an Ingress's Services or an autoscaler's target.
 */

import { hasCondition, isFailing, listConditions } from '../../diagnosis/conditions';
import { findFailedJob } from '../../diagnosis/workloads/cronJobs';
import { getObjectId } from '../../sim/cluster/inspection/controller-manager/ownerChain';
import { selectorMatches } from '../../sim/kube/api/labelSelectors';
import type { RoleBinding } from '../../sim/kube/api/rbac';
import type {
  DaemonSet,
  KubeObject,
  Pod,
  PodDisruptionBudget,
  Service,
} from '../../sim/kube/api/types';
import { checkController } from './controllers';
import { findObject, isCustomObject } from './customObjects';
import { listLostNodes } from './daemonSets';
import { DEPENDENCY_TEXTS as TEXTS } from './dependencyTexts';
import { formatObjectName, showObject } from './evidence';
import { collect, createStartSuspect, type WhyFinding } from './finding';
import { suspectFields } from './objectChanges';
import { getRoleId } from './permissions';
import { listOwners, suspectOmission } from './podSpecs';
import { checkReference, checkServicePort } from './references';
import type { Scope } from './scope';
import { checkServicePath } from './servicePaths';
import { checkVanished } from './vanished';

export function checkDependencies(scope: Scope, object: KubeObject): WhyFinding[] {
  if (isCustomObject(object)) return checkAll(scope, scope.run.getChildren(object));
  switch (object.kind) {
    case 'HorizontalPodAutoscaler':
      return checkAutoscaler(scope, object as Autoscaler);
    case 'PodDisruptionBudget':
      return checkBudgetPods(scope, object as PodDisruptionBudget);
    case 'Service':
      return checkServicePath(scope, object as Service);
    case 'DaemonSet':
      return listLostNodes(scope, object as DaemonSet);
    case 'Ingress':
      return checkBackends(scope, object);
    case 'RoleBinding':
    case 'ClusterRoleBinding':
      return checkBinding(scope, object as RoleBinding);
    case 'CronJob': {
      const job = findFailedJob(scope.run, object);
      return collect(job && !Object(object).spec.suspend && scope.check(job));
    }
    case 'CertificateSigningRequest': {
      const awaitsSigner = hasCondition(object, 'Approved') && !Object(object).status.certificate;
      return collect(
        awaitsSigner && checkController(scope, 'certificatesigningrequest-signing-controller'),
      );
    }
    default:
      return [];
  }
}

const checkAll = (scope: Scope, objects: readonly KubeObject[]): WhyFinding[] =>
  collect(...objects.map((object) => scope.check(object)));

interface Autoscaler extends KubeObject {
  readonly spec: { readonly scaleTargetRef: { readonly kind: string; readonly name: string } };
}

const METRICS_API = 'apiservice/v1beta1.metrics.k8s.io';

function checkAutoscaler(scope: Scope, autoscaler: Autoscaler): WhyFinding[] {
  const { kind, name } = autoscaler.spec.scaleTargetRef;
  const id = `${kind.toLowerCase()}/${autoscaler.metadata.namespace}/${name}`;
  const target = findObject(scope, id);
  const controller = checkController(scope, 'horizontal-pod-autoscaler-controller');
  if (target === undefined)
    return collect(controller, checkReference(scope, { id, owners: [autoscaler] }));
  const failure = listConditions(autoscaler).find(isFailing);
  if (failure === undefined) return collect(controller);
  const metricsApi = scope.run.get(METRICS_API);
  return collect(
    controller,
    scope.check(target),
    checkRequests(scope, target, failure.message ?? ''),
    metricsApi ? scope.check(metricsApi) : checkMissingMetrics(scope, autoscaler),
  );
}

function checkMissingMetrics(scope: Scope, autoscaler: Autoscaler): WhyFinding | null {
  const lacksApi = listConditions(autoscaler).some(({ message }) =>
    message?.includes('could not find the requested resource (get pods.metrics'),
  );
  if (!lacksApi) return null;
  return (
    checkVanished(scope, METRICS_API) ?? {
      id: `missing:${METRICS_API}`,
      subject: METRICS_API,
      text: TEXTS.noMetricsApi(),
      evidence: { command: 'kubectl top pods', shows: 'Metrics API not available' },
      listSuspects: () => ({ certain: [createStartSuspect(METRICS_API, TEXTS.noMetricsServer())] }),
    }
  );
}

/** Explains an autoscaler's `missing request for cpu`, unless the template has the request by now. */
function checkRequests(scope: Scope, target: KubeObject, message: string): WhyFinding | null {
  const [, resource] = /missing request for (\w+)/.exec(message) ?? [];
  if (resource === undefined) return null;
  const containers: Pod['spec']['containers'] = Object(target).spec.template?.spec.containers ?? [];
  const container = containers.find(
    ({ resources }) => !resources?.requests?.[resource] && !resources?.limits?.[resource],
  );
  if (container === undefined) return null;
  const subject = getObjectId(target);
  const path = `spec.template.spec.containers[${container.name}]`;
  return {
    id: `requests:${subject}`,
    subject,
    text: TEXTS.noRequest(formatObjectName(target), container.name, resource),
    evidence: showObject('get', target, 'resources:', '-o yaml'),
    listSuspects: () => ({
      possible: suspectFields(scope, [target], ({ field }) =>
        field.startsWith(`${path}.resources`),
      ),
      initial: suspectOmission(scope, [target], `${path}.resources.requests.${resource}`),
    }),
  };
}

function checkBudgetPods(
  scope: Scope,
  { metadata, spec, status }: PodDisruptionBudget,
): WhyFinding[] {
  if (status?.disruptionsAllowed) return [];
  const workloads = scope
    .listObjects<Pod>('Pod', metadata.namespace)
    .filter((pod) => selectorMatches(spec.selector, pod.metadata.labels))
    .flatMap((pod) => listOwners(scope, pod).slice(-1));
  return collect(
    checkController(scope, 'disruption-controller'),
    ...checkAll(scope, [...new Set(workloads)]),
  );
}

interface Backend {
  readonly service?: {
    readonly name: string;
    readonly port?: { readonly name?: string; readonly number?: number };
  };
}
interface Ingress extends KubeObject {
  readonly spec?: {
    readonly defaultBackend?: Backend;
    readonly rules?: readonly {
      readonly http?: { readonly paths: readonly { readonly backend: Backend }[] };
    }[];
    readonly tls?: readonly { readonly secretName?: string }[];
  };
}

function checkBackends(scope: Scope, ingress: Ingress): WhyFinding[] {
  const { defaultBackend = {}, rules = [], tls = [] } = ingress.spec ?? {};
  const paths = rules.flatMap(({ http }) => http?.paths ?? []);
  const backends = [defaultBackend, ...paths.map(({ backend }) => backend)];
  const secrets = tls.flatMap(({ secretName }) =>
    secretName ? `secret/${ingress.metadata.namespace}/${secretName}` : [],
  );
  return collect(
    ...backends.map((backend) => checkBackend(scope, ingress, backend)),
    ...secrets.map((id) => checkReference(scope, { id, owners: [ingress] })),
  );
}

function checkBackend(scope: Scope, ingress: Ingress, backend: Backend): WhyFinding | null {
  if (backend.service === undefined) return null;
  const { name, port } = backend.service;
  const id = `service/${ingress.metadata.namespace}/${name}`;
  const service = scope.run.get<Service>(id);
  if (service === undefined) return checkReference(scope, { id, owners: [ingress] });
  return (
    checkServicePort(scope, service, port?.name ?? port?.number ?? 0, [ingress]) ??
    scope.check(service)
  );
}

/** Checks that the role and the ServiceAccounts of a binding exist. */
function checkBinding(scope: Scope, binding: RoleBinding): WhyFinding[] {
  // Kubernetes' own bindings also name the accounts of controllers that do not run.
  const accounts = (binding.subjects ?? [])
    .filter(({ kind, namespace }) => kind === 'ServiceAccount' && namespace !== 'kube-system')
    .map(
      ({ name, namespace = binding.metadata.namespace }) => `serviceaccount/${namespace}/${name}`,
    );
  const ids = [getRoleId(binding), ...accounts];
  return collect(...ids.map((id) => checkReference(scope, { id, owners: [binding] })));
}
