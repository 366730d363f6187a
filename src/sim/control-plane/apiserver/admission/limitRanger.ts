import { aggregateErrors } from '../../../base/text/goFormat';
import { toMilliValue } from '../../../kube/api/quantity';
import { getPodResourceTotal } from '../../../kube/api/quotas';
import { type PersistentVolumeClaim, withAnnotations } from '../../../kube/api/storage';
import type { Pod, Resources } from '../../../kube/api/types';
import { type LimitRange, type LimitRangeItem, limitRangeKind } from '../kinds/quotaKinds';
import { listConfiguration } from '../server/configuration';
import {
  type AdmissionAttributes,
  type AdmissionPlugin,
  ALLOWED,
  forbid,
  mapContainers,
} from './plugin';

type LimitedObject = Pod | PersistentVolumeClaim;

/**
 * Applies default container resources, and enforces a namespace's LimitRanges on pods and claims
 * (plugin/pkg/admission/limitranger).
 */
export const limitRanger: AdmissionPlugin<LimitedObject> = {
  name: 'LimitRanger',
  handles: [
    'CREATE pods',
    'UPDATE pods/resize',
    'CREATE persistentvolumeclaims',
    'UPDATE persistentvolumeclaims',
  ],
  mutate: (attributes) => {
    const { object } = attributes;
    return object.kind === 'Pod'
      ? { object: listLimitRanges(attributes).reduce(applyDefaultResources, object) }
      : ALLOWED;
  },
  validate: (attributes) => {
    const { object, before } = attributes;
    // Otherwise a terminating object's finalizers could not be removed.
    if (before?.metadata.deletionTimestamp !== undefined) return ALLOWED;
    for (const limits of listLimitRanges(attributes)) {
      const errors = limits.flatMap((limit) =>
        getLimitedResources(limit, object).flatMap((resources) => checkLimit(limit, resources)),
      );
      if (errors.length > 0) return forbid(attributes, aggregateErrors(errors));
    }
    return ALLOWED;
  },
};

function listLimitRanges({ ctx, namespace }: AdmissionAttributes): (readonly LimitRangeItem[])[] {
  const ranges = listConfiguration(
    ctx.state.cache,
    `${limitRangeKind.prefix}${namespace}/`,
  ) as readonly LimitRange[];
  return ranges.map(({ spec }) => spec.limits ?? []);
}

function applyDefaultResources(pod: Pod, limits: readonly LimitRangeItem[]): Pod {
  const limit = limits.find(({ type }) => type === 'Container');
  const defaults = { requests: limit?.defaultRequest ?? {}, limits: limit?.default ?? {} };
  const descriptions: string[] = [];
  const defaulted = mapContainers(pod, (container, isInit) => {
    let { resources = {} } = container;
    for (const amountType of ['requests', 'limits'] as const) {
      const current = resources[amountType] ?? {};
      const missing = Object.keys(defaults[amountType]).filter((name) => !(name in current));
      if (missing.length === 0) continue;
      descriptions.push(
        `${missing.sort().join(', ')} ${amountType.slice(0, -1)} for ${isInit ? 'init ' : ''}container ${container.name}`,
      );
      resources = { ...resources, [amountType]: { ...defaults[amountType], ...current } };
    }
    return { ...container, resources };
  });
  return descriptions.length === 0
    ? pod
    : withAnnotations(defaulted, {
        'kubernetes.io/limit-ranger': `LimitRanger plugin set: ${descriptions.join('; ')}`,
      });
}

function getLimitedResources({ type }: LimitRangeItem, { kind, spec }: LimitedObject): Resources[] {
  if (kind !== 'Pod') return type === kind ? [{ requests: spec.resources?.requests ?? {} }] : [];
  if (type === 'Pod')
    return [
      {
        requests: getPodResourceTotal(spec, 'requests'),
        limits: getPodResourceTotal(spec, 'limits'),
      },
    ];
  return type === 'Container'
    ? [...spec.containers, ...(spec.initContainers ?? [])].map(({ resources = {} }) => resources)
    : [];
}

function checkLimit(
  { type, min = {}, max = {}, maxLimitRequestRatio = {} }: LimitRangeItem,
  { requests, limits }: Resources,
): string[] {
  const isClaim = type === 'PersistentVolumeClaim';
  const amounts = { request: requests ?? {}, limit: limits ?? {} };
  type Amount = keyof typeof amounts;
  /** The first amount in `order` must be set, and none may be beyond the bound. */
  const checkBound =
    (end: 'minimum' | 'maximum', order: readonly [Amount, ...Amount[]]) =>
    ([name, bound]: [string, string]) => {
      const rule = `${end} ${name} usage per ${type} is ${bound}`;
      if (amounts[order[0]][name] === undefined) return `${rule}.  No ${order[0]} is specified`;
      const side = end === 'minimum' ? -1 : 1;
      const violatingType = order.find(
        (amountType) =>
          side * (toMilliValue(amounts[amountType][name] ?? bound) - toMilliValue(bound)) > 0,
      );
      return violatingType === undefined
        ? []
        : `${rule}, but ${violatingType} is ${amounts[violatingType][name]}`;
    };
  const checkRatio = ([name, bound]: [string, string]) => {
    const rule = `${name} max limit to request ratio per ${type} is ${bound}, but`;
    const getMilliAmount = (amountType: Amount) => toMilliValue(amounts[amountType][name]);
    const missingType = (['request', 'limit'] as const).find(
      (amountType) => getMilliAmount(amountType) === 0,
    );
    if (missingType !== undefined)
      return `${rule} no ${missingType} is specified or ${missingType} is 0`;
    const ratio = getMilliAmount('limit') / getMilliAmount('request');
    return ratio * 1000 > toMilliValue(bound)
      ? `${rule} provided ratio is ${ratio.toFixed(6)}`
      : [];
  };
  return [
    ...Object.entries(min).flatMap(checkBound('minimum', ['request', 'limit'])),
    ...Object.entries(max).flatMap(
      checkBound('maximum', isClaim ? ['request'] : ['limit', 'request']),
    ),
    ...(isClaim ? [] : Object.entries(maxLimitRequestRatio).flatMap(checkRatio)),
  ];
}
