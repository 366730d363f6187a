/** Subresources, each of which writes only its own part of an object. */

import { applyMergePatch } from '../../../base/kernel/json';
import { extend, omitKey } from '../../../base/kernel/update';
import { findByJsonPath } from '../../../base/text/jsonPath';
import type { Scale } from '../../../kube/api/autoscalers';
import { checkDnsSubdomain } from '../../../kube/api/nameRules';
import { isFeatureEnabled, type Release } from '../../../kube/api/release';
import type { PersistentVolume } from '../../../kube/api/storage';
import { formatTimestamp } from '../../../kube/api/time';
import type {
  Condition,
  KubeObject,
  LabelSelector,
  Labels,
  Pod,
  Status,
} from '../../../kube/api/types';
import { formatLabelSelector, formatLabels } from '../kinds/columns';
import { validateNonNegative } from '../kinds/fieldErrors';
import type { Kind } from '../kinds/kind';
import { getField, withField } from '../kinds/kind';
import { validateKubeFinalizers, validateNewMetadata } from '../kinds/objectMetaRules';
import type { InFlightRequest } from '../types';
import { decodeAs } from './decoding';
import type { ApiServerContext } from './etcdClient';
import { conflictStatus, internalErrorStatus, invalidStatus } from './status';

/** Returns the kind's subresources without those whose feature gate is off. */
export function listSubresources({ subresources }: Kind, release: Release): Kind['subresources'] {
  return isFeatureEnabled(release, 'InPlacePodVerticalScaling')
    ? subresources
    : subresources.filter((name) => name !== 'resize');
}

export const SCALE_KIND = { apiVersion: 'autoscaling/v1', kind: 'Scale' } as const;

const DEFAULT_SCALE_PATHS = {
  specReplicasPath: '.spec.replicas',
  statusReplicasPath: '.status.replicas',
  labelSelectorPath: '.spec.selector',
};

/** Returns a workload as its scale subresource shows it. */
export function toScale(object: KubeObject, kind: Kind | null): Scale {
  const { metadata } = object;
  const { specReplicasPath, statusReplicasPath, labelSelectorPath } =
    kind?.custom?.scale ?? DEFAULT_SCALE_PATHS;
  const selector = labelSelectorPath && findByJsonPath(object, labelSelectorPath);
  const { name, namespace, uid, resourceVersion, creationTimestamp } = metadata;
  return {
    ...SCALE_KIND,
    metadata: {
      name,
      ...(namespace !== undefined && { namespace }),
      uid,
      resourceVersion,
      creationTimestamp,
    },
    spec: { replicas: Number(findByJsonPath(object, specReplicasPath)) || 0 },
    status: {
      replicas: Number(findByJsonPath(object, statusReplicasPath)) || 0,
      ...(Boolean(selector) && {
        selector: kind?.custom
          ? String(selector)
          : formatScaleSelector(object, selector as LabelSelector),
      }),
    },
  };
}

/** A ReplicationController's selector is a plain label map. */
function formatScaleSelector({ kind }: KubeObject, selector: LabelSelector): string {
  return kind === 'ReplicationController'
    ? formatLabels(selector as Labels)
    : formatLabelSelector(selector);
}

/** Applies a Scale to its workload (registry/apps/deployment/storage, scaleUpdatedObjectInfo). */
export function applyScale(
  requested: KubeObject,
  before: KubeObject,
  { custom }: Kind,
): KubeObject | Status {
  const { spec = {}, metadata } = decodeAs('Scale', requested).value as Partial<Scale>;
  const { replicas = 0 } = spec;
  const causes = [
    ...(custom ? [] : validateNewMetadata(requested.metadata, checkDnsSubdomain)),
    ...(custom ? [] : validateKubeFinalizers(requested.metadata)),
    ...validateNonNegative('spec.replicas', replicas),
  ];
  if (causes.length > 0) return invalidStatus(SCALE_KIND, before.metadata.name, causes);
  const { resourceVersion = '' } = metadata ?? {};
  const path = (custom?.scale ?? DEFAULT_SCALE_PATHS).specReplicasPath.split('.').slice(1);
  const patch = path.reduceRight<unknown>((inner, name) => ({ [name]: inner }), replicas);
  return {
    ...(applyMergePatch(before, patch) as KubeObject),
    metadata: { ...before.metadata, resourceVersion },
  };
}

/** Newer kinds ignore all metadata in a status update. */
export function ignoresMetadataOnStatus({ apiVersion }: Kind): boolean {
  return apiVersion.includes('.') && !/^(networking|apiextensions)\.k8s\.io\//.test(apiVersion);
}

/** Takes only the status, and the metadata that status writers need. */
export function applyStatusUpdate(
  kind: Kind,
  requested: KubeObject,
  before: KubeObject,
): KubeObject {
  if (kind.custom) return withField(before, 'status', getField(requested, 'status') ?? undefined);
  // Old kubelets corrupt owner references, and a controller never intends to change labels
  // (pod/strategy.go, deployment/strategy.go).
  const protectedField = kind.type === 'Pod' ? 'ownerReferences' : 'labels';
  const requestedValue = requested.metadata[protectedField];
  const old = before.metadata[protectedField];
  const nextMetadata = ignoresMetadataOnStatus(kind)
    ? before.metadata
    : requestedValue === old || !['Pod', 'Deployment'].includes(kind.type)
      ? requested.metadata
      : {
          ...omitKey(requested.metadata, protectedField),
          ...(old !== undefined && { [protectedField]: old }),
        };
  const status = getField(requested, 'status') ?? {};
  const { qosClass } = (getField(before, 'status') ?? {}) as Pod['status'];
  return {
    ...withField(
      before,
      'status',
      // The QoS class is set on create and survives status updates that omit it.
      qosClass === undefined ? status : { qosClass, ...(status as object) },
    ),
    metadata: nextMetadata,
  };
}

/**
 * The server records when a volume's phase changes, unless the writer does
 * (persistentvolume/strategy.go).
 */
export function stampPhaseTransitionTime(
  ctx: ApiServerContext,
  object: KubeObject,
  before: KubeObject,
): KubeObject {
  if (object.kind !== 'PersistentVolume' || object.apiVersion !== 'v1') return object;
  const [{ status = {} }, { status: old = {} }] = [
    object as PersistentVolume,
    before as PersistentVolume,
  ];
  const { lastPhaseTransitionTime: requestedTime = old.lastPhaseTransitionTime } = status;
  const needsNewTime = status.phase !== old.phase && requestedTime === old.lastPhaseTransitionTime;
  const time = needsNewTime ? formatTimestamp(ctx.state.epoch, ctx.now) : requestedTime;
  return time === undefined
    ? object
    : withField(object, 'status', { ...status, lastPhaseTransitionTime: time });
}

interface Binding {
  readonly metadata?: { readonly annotations?: object; readonly labels?: object };
  readonly target?: { readonly kind?: string; readonly name?: string };
}

/** Handles POST pods/NAME/binding (registry/core/pod/storage, assignPod). */
export function bindPod(
  ctx: ApiServerContext,
  { sent, info, kind }: InFlightRequest,
  pod: Pod,
  admitted: KubeObject,
): KubeObject | Status {
  const { target = {}, metadata = {} } = sent as Binding;
  const { name: node = '', kind: targetKind = 'Node' } = target;
  if ((targetKind || 'Node') !== 'Node') {
    const error = `target.kind: Unsupported value: ${JSON.stringify(targetKind)}: supported values: "Node", "<empty>"`;
    return internalErrorStatus(node ? error : `[${error}, target.name: Required value]`);
  }
  if (!node) return internalErrorStatus('target.name: Required value');
  const bindingConflict = (detail: string) =>
    conflictStatus({ ...(kind as Kind), resource: 'pods/binding' }, info.name, detail);
  if (pod.metadata.deletionTimestamp !== undefined)
    return bindingConflict(`pod ${info.name} is being deleted, cannot be assigned to a host`);
  if ((pod.spec.nodeName ?? '') !== '')
    return bindingConflict(`pod ${info.name} is already assigned to node "${pod.spec.nodeName}"`);
  if ((pod.spec.schedulingGates ?? []).length > 0)
    return bindingConflict(`pod ${info.name} has non-empty .spec.schedulingGates`);
  const scheduled = {
    type: 'PodScheduled',
    status: 'True',
    lastProbeTime: null,
    lastTransitionTime: formatTimestamp(ctx.state.epoch, ctx.now),
  } as Condition;
  const others = (pod.status.conditions ?? []).filter(({ type }) => type !== scheduled.type);
  const { annotations = {} } = metadata;
  const { labels = {} } = admitted.metadata;
  const { nominatedNodeName, ...withoutNomination } = pod.status;
  const clearsNomination =
    nominatedNodeName !== undefined &&
    isFeatureEnabled(ctx.state.release, 'ClearingNominatedNodeNameAfterBinding');
  const status = clearsNomination ? withoutNomination : pod.status;
  return {
    ...pod,
    metadata: {
      ...pod.metadata,
      ...mergeMetadataField('annotations', pod, annotations),
      ...mergeMetadataField('labels', pod, labels),
    },
    spec: extend(pod.spec, { nodeName: node }),
    status: extend(status, { conditions: [...others, scheduled] }),
  } as Pod;
}

function mergeMetadataField(
  field: 'annotations' | 'labels',
  { metadata }: Pod,
  additions: object,
): object {
  return Object.keys(additions).length === 0
    ? {}
    : { [field]: { ...metadata[field], ...additions } };
}
