/** Tells from its conditions and its Warning events whether an object of any kind is healthy. */

import { SECOND } from '../sim/base/kernel/time';
import type { RunSnapshot } from '../sim/cluster/inspection/controller-manager/workloads';
import type { Condition, KubeEvent, KubeObject } from '../sim/kube/api/types';
import { getAge } from './age';

/** The types of condition that report trouble by being True. */
const NEGATIVE_TYPE =
  /(Failed|Failure|Error|Degraded|Stalled|Denied|Pressure|Unavailable|NotReady|Dangling|NonStructuralSchema)$/;
/** The types that report trouble by being False. Others, such as `ScalingLimited`, only inform. */
const POSITIVE_TYPE =
  /(Ready|Available|Established|Accepted|Synced|Reconciled|Programmed|Healthy|Succeeded|ScalingActive|AbleToScale)$/;
/** An Event is kept for an hour, but describes the present only for about this long. */
const CURRENT_WARNING_MICROS = 60 * SECOND;

export function listConditions(object: KubeObject): Condition[] {
  // A custom object's status can hold anything.
  const conditions: unknown = Object(object).status?.conditions;
  return Array.isArray(conditions)
    ? conditions.filter((condition) => typeof condition?.type === 'string')
    : [];
}

export function isFailing({ type, status }: Condition): boolean {
  if (NEGATIVE_TYPE.test(type)) return status === 'True';
  return POSITIVE_TYPE.test(type) && status !== 'True';
}

export function showsSuccess({ type, status }: Condition): boolean {
  return status === 'True' && POSITIVE_TYPE.test(type) && !NEGATIVE_TYPE.test(type);
}

export const hasCondition = (object: KubeObject, type: string): boolean =>
  listConditions(object).some((other) => other.type === type && other.status === 'True');

/** Returns an object's latest Event, if that is a recent Warning. */
export function findCurrentWarning(run: RunSnapshot, object: KubeObject): KubeEvent | undefined {
  const event = run.getEvents(object).at(-1);
  const seenAt = event?.series?.lastObservedTime ?? event?.lastTimestamp ?? event?.eventTime;
  if (event?.type !== 'Warning' || !seenAt) return undefined;
  return getAge(run, seenAt) < CURRENT_WARNING_MICROS ? event : undefined;
}
