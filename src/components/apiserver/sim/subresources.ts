import type { PersistentVolume } from '../../../kube/storage';
import { timestamp } from '../../../kube/time';
import type {
  Condition,
  KubeObject,
  LabelSelector,
  Labels,
  Pod,
  Status,
} from '../../../kube/types';
import { atLeastZero } from '../kinds/causes';
import { labelsText, selectorText } from '../kinds/columns';
import { valueAt } from '../kinds/definitionKind';
import type { Kind } from '../kinds/kind';
import { fieldOf, withField } from '../kinds/kind';
import type { InFlight, Verdict } from '../types';
import { decodeAs } from './decoding';
import type { ServerTurn } from './etcd';
import { mergePatched } from './patching';
import { badRequest, conflict, invalid, refuse, unknownError } from './status';

/** Endpoints beside an object: each writes only its part of it. */

/** `autoscaling/v1` Scale: how many copies a workload has and wants. */
interface Scale extends KubeObject {
  readonly spec: { readonly replicas?: number };
  readonly status: { readonly replicas: number; readonly selector?: string };
}

export const SCALE = { apiVersion: 'autoscaling/v1', kind: 'Scale' } as const;

const WORKLOAD = {
  specReplicasPath: '.spec.replicas',
  statusReplicasPath: '.status.replicas',
  labelSelectorPath: '.spec.selector',
};

/** A workload as its scale endpoint shows it. */
export function scaleOf(object: KubeObject, kind: Kind | null): Scale {
  const { metadata } = object;
  const { specReplicasPath, statusReplicasPath, labelSelectorPath } =
    kind?.custom?.scale ?? WORKLOAD;
  const selector = labelSelectorPath && valueAt(object, labelSelectorPath);
  const { name, namespace, uid, resourceVersion, creationTimestamp } = metadata;
  return {
    ...SCALE,
    metadata: {
      name,
      ...(namespace !== undefined && { namespace }),
      uid,
      resourceVersion,
      creationTimestamp,
    },
    spec: { replicas: Number(valueAt(object, specReplicasPath)) || 0 },
    status: {
      replicas: Number(valueAt(object, statusReplicasPath)) || 0,
      ...(Boolean(selector) && {
        selector: kind?.custom ? String(selector) : written(object, selector as LabelSelector),
      }),
    },
  };
}

/** That of a ReplicationController is plain labels. */
function written({ kind }: KubeObject, selector: LabelSelector): string {
  return kind === 'ReplicationController' ? labelsText(selector as Labels) : selectorText(selector);
}

/** What a Scale asks of its workload (registry/apps/deployment/storage, scaleUpdatedObjectInfo). */
export function scaled(
  wanted: KubeObject,
  before: KubeObject,
  { custom }: Kind,
): KubeObject | Status {
  const { spec = {}, metadata } = decodeAs('Scale', wanted).value as Partial<Scale>;
  const { replicas = 0 } = spec;
  const causes = atLeastZero('spec.replicas', replicas);
  if (causes.length > 0) return invalid(SCALE, before.metadata.name, causes);
  const { resourceVersion = '' } = metadata ?? {};
  const path = (custom?.scale ?? WORKLOAD).specReplicasPath.split('.').slice(1);
  const patch = path.reduceRight<unknown>((inner, name) => ({ [name]: inner }), replicas);
  return {
    ...(mergePatched(before, patch) as KubeObject),
    metadata: { ...before.metadata, resourceVersion },
  };
}

/** Younger kinds let no metadata at all come with a status. */
export function writesStatusAlone({ apiVersion }: Kind): boolean {
  return apiVersion.includes('.') && !/^(networking|apiextensions)\.k8s\.io\//.test(apiVersion);
}

/** Nothing but the status, and what of the metadata its writers need. */
export function withStatus(kind: Kind, wanted: KubeObject, before: KubeObject): KubeObject {
  if (kind.custom) return withField(before, 'status', fieldOf(wanted, 'status') ?? undefined);
  // Old kubelets corrupt owners; a controller never means to change labels (pod/strategy.go, deployment/strategy.go).
  const fixed = kind.type === 'Pod' ? 'ownerReferences' : 'labels';
  const { [fixed]: asked, ...metadata } = wanted.metadata;
  const old = before.metadata[fixed];
  const kept = writesStatusAlone(kind)
    ? before.metadata
    : asked === old || !['Pod', 'Deployment'].includes(kind.type)
      ? wanted.metadata
      : { ...metadata, ...(old !== undefined && { [fixed]: old }) };
  const status = fieldOf(wanted, 'status') ?? {};
  const { qosClass } = (fieldOf(before, 'status') ?? {}) as Pod['status'];
  return {
    ...withField(
      before,
      'status',
      // It is decided when a pod is made, whoever writes its status.
      qosClass === undefined ? status : { qosClass, ...(status as object) },
    ),
    metadata: kept,
  };
}

/** The server notes when a volume's phase has changed, unless its writer does (persistentvolume/strategy.go). */
export function withPhaseTime(
  turn: ServerTurn,
  object: KubeObject,
  before: KubeObject,
): KubeObject {
  if (object.kind !== 'PersistentVolume' || object.apiVersion !== 'v1') return object;
  const [{ status = {} }, { status: old = {} }] = [
    object as PersistentVolume,
    before as PersistentVolume,
  ];
  const { lastPhaseTransitionTime: given = old.lastPhaseTransitionTime } = status;
  const isDue = status.phase !== old.phase && given === old.lastPhaseTransitionTime;
  const time = isDue ? timestamp(turn.state.epoch, turn.now) : given;
  return time === undefined
    ? object
    : withField(object, 'status', { ...status, lastPhaseTransitionTime: time });
}

interface Binding {
  readonly metadata?: { readonly annotations?: object; readonly labels?: object };
  readonly target?: { readonly kind?: string; readonly name?: string };
}

/** POST pods/NAME/binding (registry/core/pod/storage, assignPod). */
export function bound(
  turn: ServerTurn,
  { request, info, kind }: InFlight,
  pod: Pod,
): KubeObject | Status {
  const { target = {}, metadata = {} } = request.body as Binding;
  const { name: node = '', kind: where = 'Node' } = target;
  const known = 'supported values: "Node", "<empty>"';
  if (where !== 'Node')
    return unknownError(`target.kind: Unsupported value: ${JSON.stringify(where)}: ${known}`);
  if (node === '') return unknownError('target.name: Required value');
  const refused = (why: string) => conflict(kind as Kind, info.name, why, 'pods/binding');
  if (pod.metadata.deletionTimestamp !== undefined)
    return refused(`pod ${info.name} is being deleted, cannot be assigned to a host`);
  if ((pod.spec.nodeName ?? '') !== '')
    return refused(`pod ${info.name} is already assigned to node "${pod.spec.nodeName}"`);
  if ((pod.spec.schedulingGates ?? []).length > 0)
    return refused(`pod ${info.name} has non-empty .spec.schedulingGates`);
  const scheduled = {
    type: 'PodScheduled',
    status: 'True',
    lastProbeTime: null,
    lastTransitionTime: timestamp(turn.state.epoch, turn.now),
  } as Condition;
  const others = (pod.status.conditions ?? []).filter(({ type }) => type !== scheduled.type);
  const { annotations = {}, labels = {} } = metadata;
  return {
    ...pod,
    metadata: {
      ...pod.metadata,
      ...merged('annotations', pod, annotations),
      ...merged('labels', pod, labels),
    },
    spec: { ...pod.spec, nodeName: node },
    status: { ...pod.status, conditions: [...others, scheduled] },
  } as Pod;
}

function merged(field: 'annotations' | 'labels', { metadata }: Pod, more: object): object {
  return Object.keys(more).length === 0 ? {} : { [field]: { ...metadata[field], ...more } };
}

/**
 * Logs and streams come from a kubelet, and are not modelled. Of a pod without a node the server answers by itself
 * (registry/core/pod/strategy.go, LogLocation and streamLocation); null = it is not that.
 */
export function withoutHost(
  { state }: ServerTurn,
  { info }: InFlight,
  kind: Kind | null,
): Verdict | null {
  const { subresource, namespace, name } = info;
  if (kind?.type !== 'Pod' || !['log', 'exec', 'attach', 'portforward'].includes(subresource))
    return null;
  const pod = state.cache.objects.get(`${kind.prefix}${namespace}/${name}`) as Pod | undefined;
  if (pod === undefined || pod.spec.nodeName) return null;
  return subresource === 'log'
    ? { event: 'ANSWERED', reply: { code: 204, body: '' } }
    : refuse(badRequest(`pod ${name} does not have a host assigned`));
}
