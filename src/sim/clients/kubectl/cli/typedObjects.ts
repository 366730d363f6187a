/**
 * Some commands hold objects as Go structs instead of maps. Their JSON has the fields in the order
 * of the struct's declaration.
 */

import { isJsonObject } from '../../../base/kernel/json';
import { getSortedEntries } from '../../../base/text/goFormat';
import fields from '../../../kube/api/fields.json' with { type: 'json' };
import fieldOrder from './fieldOrder.json' with { type: 'json' };

const FIELD_TYPES = fields as unknown as Readonly<
  Record<string, Record<string, string> | undefined>
>;
const FIELD_ORDER: Readonly<Record<string, string | undefined>> = fieldOrder;

/** Turns each struct in a value into a `Map`, whose order `formatGoJson` keeps. */
export function orderLikeGo(type: string, value: unknown): unknown {
  if (Array.isArray(value)) return value.map((item) => orderLikeGo(type, item));
  if (!isJsonObject(value) || !Object.hasOwn(FIELD_ORDER, type)) return value;
  const order = FIELD_ORDER[type]?.split(' ') ?? [];
  return new Map(
    getSortedEntries(value, (a, b) => order.indexOf(a) - order.indexOf(b)).map(([name, field]) => [
      name,
      orderLikeGo(String(FIELD_TYPES[type]?.[name]).replace(/^\[\]|!$/g, ''), field),
    ]),
  );
}
