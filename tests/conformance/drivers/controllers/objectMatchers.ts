/** The matchers of `then.objects`. */

import { canonicalJson } from '../../../../src/sim/base/kernel/json';
import type { KubeObject, Pod } from '../../../../src/sim/kube/api/types';
import { getPath } from '../compare';
import type { CaseFailure } from '../types';
import type { ControllerHarness } from './controllerHarness';
import { findKind, getObjectRef } from './refs';

export interface ExpectedObject {
  readonly ref?: string;
  readonly kind?: string;
  readonly match?: { readonly ownerName?: string; readonly image?: string };
  readonly has?: object;
  readonly is?: object;
  readonly lacksTaint?: object;
  readonly lacks?: readonly string[];
}

export function checkObject(
  harness: ControllerHarness,
  expected: ExpectedObject,
): CaseFailure | null {
  const { ref, kind = '', match = {}, has = {}, is, lacks = [], lacksTaint } = expected;
  const found =
    ref === undefined
      ? harness.objects(kind).filter((object) => isMatch(object, match))
      : [harness.object(ref)].filter((object) => object !== null);
  const isRight = found.some(
    (object) =>
      containsExpected(has, object) &&
      (is === undefined ||
        toComparableJson({ ...is, kind: object.kind } as KubeObject) ===
          toComparableJson(object)) &&
      (lacksTaint === undefined || !containsExpected({ spec: { taints: [lacksTaint] } }, object)) &&
      lacks.every((path) => isEmpty(getPath(object, path))),
  );
  const message = `${ref ?? kind} among ${found.map(getObjectRef).join(', ')}`;
  return isRight ? null : { message, expected: { has, is, lacks, lacksTaint }, actual: found };
}

/** Returns what `is` compares: everything except resource versions, timestamps and defaults. */
function toComparableJson(object: KubeObject): string {
  const { metadata, spec, status } = findKind(object.kind).applyDefaults({
    ...object,
    metadata: { ...object.metadata },
  }) as Pod;
  const { annotations, finalizers } = metadata;
  // A reference gets its `apiVersion` when a controller writes it.
  const text = JSON.stringify({ annotations, finalizers, spec, status }, (name, value) =>
    /^(resource|api)Version$|Time$/.test(name) || isEmpty(value) ? undefined : value,
  );
  return canonicalJson(JSON.parse(text));
}

/** Go writes these values as an absent field. */
function isEmpty(value: unknown): boolean {
  return (
    value == null || value === '' || (typeof value === 'object' && Object.keys(value).length === 0)
  );
}

function isMatch(object: KubeObject, { ownerName, image }: NonNullable<ExpectedObject['match']>) {
  const owners = object.metadata.ownerReferences?.map(({ name }) => name) ?? [];
  const isOwned = ownerName === undefined || owners.includes(ownerName);
  return isOwned && (image === undefined || JSON.stringify(object).includes(`"image":"${image}"`));
}

type Fields = Readonly<Record<string, unknown>>;

/** Lists whose order does not matter. The expected items only have to be present. */
const UNORDERED_LISTS = new Set(['conditions', 'taints', 'ownerReferences', 'finalizers']);

/** Whether `actual` contains everything in `expected`. */
export function containsExpected(expected: unknown, actual: unknown, name = ''): boolean {
  if (Array.isArray(expected)) {
    const list = Array.isArray(actual) ? actual : [];
    if (UNORDERED_LISTS.has(name) && expected.length > 0)
      return expected.every((item) => list.some((other) => containsExpected(item, other)));
    return (
      list.length === expected.length &&
      expected.every((item, i) => containsExpected(item, list[i]))
    );
  }
  if (typeof expected !== 'object' || expected === null)
    return actual === expected || (actual == null && !expected);
  return Object.entries(expected).every(([field, value]) => {
    if (field === 'messageMatches')
      return new RegExp(String(value)).test(String(getPath(actual, 'message')));
    return containsExpected(value, (actual as Fields | null | undefined)?.[field], field);
  });
}
