import { milliValueOf } from '../../../../kube/quantity';
import { totalOf } from '../../../../kube/quotas';
import { annotated, type PersistentVolumeClaim } from '../../../../kube/storage';
import type { Pod, Resources } from '../../../../kube/types';
import { type Limit, type LimitRange, limitRangeKind } from '../../kinds/quotaKinds';
import { objectsUnder } from '../cache';
import { ALLOWED, type Attributes, aggregate, forbid, type Plugin, withContainers } from './plugin';

type Limited = Pod | PersistentVolumeClaim;

/** Fills in what containers do not say, and holds pods and claims to their namespace's bounds (plugin/pkg/admission/limitranger). */
export const limitRanger: Plugin<Limited> = {
  name: 'LimitRanger',
  handles: ['CREATE pods', 'CREATE persistentvolumeclaims', 'UPDATE persistentvolumeclaims'],
  mutate: (attributes) => {
    const { object } = attributes;
    return object.kind === 'Pod'
      ? { object: rangesOf(attributes).reduce(withDefaults, object) }
      : ALLOWED;
  },
  validate: (attributes) => {
    const { object, before } = attributes;
    // Or it could not lose its finalizers.
    if (before?.metadata.deletionTimestamp !== undefined) return ALLOWED;
    for (const limits of rangesOf(attributes)) {
      const errors = limits.flatMap((limit) =>
        boundBy(limit, object).flatMap((one) => errorsOf(limit, one)),
      );
      if (errors.length > 0) return forbid(attributes, aggregate(errors));
    }
    return ALLOWED;
  },
};

function rangesOf({ turn, namespace }: Attributes): (readonly Limit[])[] {
  const ranges = objectsUnder(turn, `${limitRangeKind.prefix}${namespace}/`) as LimitRange[];
  return ranges.map(({ spec }) => spec.limits ?? []);
}

function withDefaults(pod: Pod, limits: readonly Limit[]): Pod {
  const limit = limits.find(({ type }) => type === 'Container');
  const usual = { requests: limit?.defaultRequest ?? {}, limits: limit?.default ?? {} };
  const told: string[] = [];
  const filled = withContainers(pod, (container, isInit) => {
    let { resources = {} } = container;
    for (const what of ['requests', 'limits'] as const) {
      const given = resources[what] ?? {};
      const missing = Object.keys(usual[what]).filter((name) => !(name in given));
      if (missing.length === 0) continue;
      told.push(
        `${missing.sort().join(', ')} ${what.slice(0, -1)} for ${isInit ? 'init ' : ''}container ${container.name}`,
      );
      resources = { ...resources, [what]: { ...usual[what], ...given } };
    }
    return { ...container, resources };
  });
  return told.length === 0
    ? pod
    : annotated(filled, {
        'kubernetes.io/limit-ranger': `LimitRanger plugin set: ${told.join('; ')}`,
      });
}

function boundBy({ type }: Limit, { kind, spec }: Limited): Resources[] {
  if (kind !== 'Pod') return type === kind ? [{ requests: spec.resources?.requests ?? {} }] : [];
  if (type === 'Pod')
    return [{ requests: totalOf(spec, 'requests'), limits: totalOf(spec, 'limits') }];
  return type === 'Container'
    ? [...spec.containers, ...(spec.initContainers ?? [])].map(({ resources = {} }) => resources)
    : [];
}

function errorsOf(
  { type, min = {}, max = {}, maxLimitRequestRatio = {} }: Limit,
  { requests, limits }: Resources,
): string[] {
  const isClaim = type === 'PersistentVolumeClaim';
  const amounts = { request: requests ?? {}, limit: limits ?? {} };
  type Amount = keyof typeof amounts;
  /** The first of `order` must be there, and none may lie beyond the bound. */
  const beyond =
    (end: 'minimum' | 'maximum', order: readonly [Amount, ...Amount[]]) =>
    ([name, bound]: [string, string]) => {
      const rule = `${end} ${name} usage per ${type} is ${bound}`;
      if (amounts[order[0]][name] === undefined) return `${rule}.  No ${order[0]} is specified`;
      const side = end === 'minimum' ? -1 : 1;
      const wrong = order.find(
        (what) => side * (milliValueOf(amounts[what][name] ?? bound) - milliValueOf(bound)) > 0,
      );
      return wrong === undefined ? [] : `${rule}, but ${wrong} is ${amounts[wrong][name]}`;
    };
  const tooWide = ([name, bound]: [string, string]) => {
    const rule = `${name} max limit to request ratio per ${type} is ${bound}, but`;
    const size = (what: Amount) => milliValueOf(amounts[what][name]);
    const none = (['request', 'limit'] as const).find((what) => size(what) === 0);
    if (none !== undefined) return `${rule} no ${none} is specified or ${none} is 0`;
    const ratio = size('limit') / size('request');
    return ratio * 1000 > milliValueOf(bound)
      ? `${rule} provided ratio is ${ratio.toFixed(6)}`
      : [];
  };
  return [
    ...Object.entries(min).flatMap(beyond('minimum', ['request', 'limit'])),
    ...Object.entries(max).flatMap(beyond('maximum', isClaim ? ['request'] : ['limit', 'request'])),
    ...(isClaim ? [] : Object.entries(maxLimitRequestRatio).flatMap(tooWide)),
  ];
}
