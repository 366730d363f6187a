import { isSameJson } from '../../../../kernel/json';
import type { KubeObject, Labels, Pod, PodTemplate, StatusCause } from '../../../../kube/types';
import { invalidValue } from '../../kinds/causes';
import { namespaceKind } from '../../kinds/namespaceKind';
import { objectsUnder } from '../cache';
import { REGISTRY, type ServerTurn } from '../etcd';
import { invalid, notFound } from '../status';
import {
  ALLOWED,
  type Attributes,
  containersOf,
  type Decision,
  forbid,
  namespaceOf,
  type Plugin,
} from './plugin';
import { LEVELS, type Standard, violationsOf } from './podSecurityStandards';

const JUDGED = [
  'namespaces',
  'pods',
  'replicationcontrollers',
  'replicasets.apps',
  'deployments.apps',
  'statefulsets.apps',
  'daemonsets.apps',
  'jobs.batch',
  'cronjobs.batch',
];

/**
 * Holds pods to the standard that their namespace's labels name. A workload is only warned of: its pods are refused
 * later, to a controller (k8s.io/pod-security-admission, admission/admission.go).
 */
export const podSecurity: Plugin<KubeObject> = {
  name: 'PodSecurity',
  handles: JUDGED.flatMap((resource) => [`CREATE ${resource}`, `UPDATE ${resource}`] as const),
  validate: (attributes) =>
    attributes.kind.kind === 'Namespace' ? judgeLabels(attributes) : judgePods(attributes),
};

const PREFIX = 'pod-security.kubernetes.io/';
const LATEST = Number.POSITIVE_INFINITY;

type Mode = 'enforce' | 'audit' | 'warn';
type Policy = Readonly<Record<Mode, Standard>> & { readonly errors: readonly StatusCause[] };

const policies = new WeakMap<KubeObject, Policy>();

function policyOf(namespace: KubeObject): Policy {
  const policy = policies.get(namespace) ?? readPolicy(namespace.metadata.labels ?? {});
  policies.set(namespace, policy);
  return policy;
}

/** api/helpers.go, PolicyToEvaluate. */
function readPolicy(labels: Labels): Policy {
  const errors: StatusCause[] = [];
  const wrong = (key: string, why: string) =>
    errors.push(invalidValue(`metadata.labels[${key}]`, labels[key], why));
  const read = (mode: Mode): Standard => {
    const key = PREFIX + mode;
    const level = LEVELS.find((one) => one === (labels[key] ?? 'privileged'));
    const version = /^(?:latest|v1\.(0|[1-9]\d*))$/.exec(labels[`${key}-version`] ?? 'latest');
    if (level === undefined) wrong(key, `must be one of ${LEVELS.join(', ')}`);
    if (version === null) wrong(`${key}-version`, 'must be "latest" or "v1.x"');
    return {
      level: level ?? (mode === 'enforce' ? 'restricted' : 'privileged'),
      minor: Number(version?.[1] ?? LATEST),
    };
  };
  const [enforce, audit, warn] = [read('enforce'), read('audit'), read('warn')];
  if (`${PREFIX}warn` in labels) return { enforce, audit, warn, errors };
  // What will be refused is warned of, unless the namespace says otherwise.
  const { minor } = `${PREFIX}warn-version` in labels ? warn : enforce;
  return { enforce, audit, warn: { ...enforce, minor }, errors };
}

const nameOf = ({ level, minor }: Standard) =>
  `${level}:${minor === LATEST ? 'latest' : `v1.${minor}`}`;

function judgePods(attributes: Attributes<KubeObject>): Decision {
  const { turn, flight, object, before } = attributes;
  const isPod = object.kind === 'Pod';
  // Else a pod that was there before the label could not even be relabelled.
  if (isPod && before !== null && imagesOf(object) === imagesOf(before)) return ALLOWED;
  const namespace = namespaceOf(turn, flight);
  if (namespace === null)
    return isPod ? { refused: notFound(namespaceKind, attributes.namespace) } : ALLOWED;
  const policy = policyOf(namespace);
  const said = (mode: Mode) => {
    const all = violationsOf(templateOf(object), policy[mode], turn.state.release.minor);
    const details = all.map(([reason, detail]) => `${reason} (${detail})`).join(', ');
    return (
      details &&
      `${mode === 'enforce' ? 'violates' : 'would violate'} PodSecurity "${nameOf(policy[mode])}": ${details}`
    );
  };
  const [refusal, audited, warning] = [isPod && said('enforce'), said('audit'), said('warn')];
  const annotations = {
    ...(isPod && { [`${PREFIX}enforce-policy`]: nameOf(policy.enforce) }),
    ...(audited && { [`${PREFIX}audit-violations`]: audited }),
  };
  return refusal
    ? { annotations, ...forbid(attributes, refusal) }
    : { annotations, warnings: warning ? [warning] : [] };
}

const imagesOf = (pod: KubeObject) =>
  containersOf((pod as Pod).spec)
    .map(({ image }) => image)
    .join();

/** Down from a CronJob or a workload; a pod is its own. */
function templateOf(holder: object): PodTemplate {
  const { spec } = holder as {
    readonly spec: { readonly jobTemplate?: object; readonly template?: object };
  };
  const inner = spec.jobTemplate ?? spec.template;
  return inner === undefined ? (holder as PodTemplate) : templateOf(inner);
}

function judgeLabels({ turn, kind, name, object, before }: Attributes<KubeObject>): Decision {
  const { enforce, errors } = policyOf(object);
  const old = before && policyOf(before);
  if (errors.length > 0 && !isSameJson(errors, old?.errors))
    return { refused: invalid(kind, name, errors) };
  if (old === null) return ALLOWED;
  const isStricter = LEVELS.indexOf(enforce.level) > LEVELS.indexOf(old.enforce.level);
  return isStricter || enforce.minor !== old.enforce.minor
    ? { warnings: warningsOfExisting(turn, name, enforce) }
    : ALLOWED;
}

/** Pods that run are not touched: whoever sets the label hears of them, one line for those with the same faults. */
function warningsOfExisting(turn: ServerTurn, namespace: string, standard: Standard): string[] {
  const alike = new Map<string, { readonly first: string; readonly others: number }>();
  for (const pod of objectsUnder(turn, `${REGISTRY}pods/${namespace}/`) as Pod[]) {
    const reasons = violationsOf(pod, standard, turn.state.release.minor)
      .map(([reason]) => reason)
      .join(', ');
    const { first = pod.metadata.name, others = -1 } = alike.get(reasons) ?? {};
    if (reasons !== '') alike.set(reasons, { first, others: others + 1 });
  }
  if (alike.size === 0) return [];
  const lines = [...alike].map(([reasons, { first, others }]) => {
    const more = others === 0 ? '' : ` (and ${others} other pod${others === 1 ? '' : 's'})`;
    return `${first}${more}: ${reasons}`;
  });
  return [
    `existing pods in namespace "${namespace}" violate the new PodSecurity enforce level "${nameOf(standard)}"`,
    ...lines.sort(),
  ];
}
