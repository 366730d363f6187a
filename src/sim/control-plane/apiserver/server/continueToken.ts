/** The token with which a list asks for its next page (apiserver storage/continue.go). */

import { encodeBase64Url } from '../../../base/text/bytes';
import { getGoJsonTypeName } from '../../../kube/api/fieldTypes';
import { parseBody } from './bodyText';

const TOKEN_VERSION = 'meta.k8s.io/v1';

export interface ContinueToken {
  /** The revision of the first page; -1 = the newest. */
  readonly rv: number;
  /** The first key of the next page, relative to its kind's prefix. */
  readonly start: string;
}

/** Returns JSON in URL-safe base64 without padding. */
export function encodeContinueToken(token: ContinueToken): string {
  return encodeBase64Url(JSON.stringify({ v: TOKEN_VERSION, ...token }));
}

/** A string result says why the token is invalid. */
export function decodeContinueToken(text: string): ContinueToken | string {
  const illegalAt = text.search(/[^\w-]/);
  if (illegalAt >= 0 || text.length % 4 === 1)
    return `illegal base64 data at input byte ${illegalAt >= 0 ? illegalAt : text.length - 1}`;
  const parsed = parseBody(atob(text.replaceAll('-', '+').replaceAll('_', '/')), false);
  if (typeof parsed === 'string') return parsed;
  const typeError = findTypeError(parsed.value ?? {});
  if (typeError !== '') return `json: cannot unmarshal ${typeError}`;
  const { v, rv, start } = (parsed.value ?? {}) as Partial<ContinueToken> & { readonly v?: string };
  if (v !== TOKEN_VERSION) return `server does not recognize this encoded version ${v ?? ''}`;
  if (!rv) return `incorrect encoded start resourceVersion (version ${TOKEN_VERSION})`;
  if (!start) return `encoded start key empty (version ${TOKEN_VERSION})`;
  // A key that path.Clean would change could lead outside the list.
  return /\/\/|\/\.\.?(\/|$)|.\/$/.test(start.startsWith('/') ? start : `/${start}`)
    ? start
    : { rv, start };
}

const FIELD_TYPES = new Map([
  ['v', 'string'],
  ['rv', 'int64'],
  ['start', 'string'],
]);

function findTypeError(token: NonNullable<unknown>): string {
  if (getGoJsonTypeName(token) !== 'object')
    return `${getGoJsonTypeName(token)} into Go value of type storage.continueToken`;
  for (const [name, value] of Object.entries(token)) {
    const type = FIELD_TYPES.get(name);
    if (type === undefined || value === null) continue;
    if (type === 'int64' ? Number.isInteger(value) : typeof value === 'string') continue;
    const shown =
      type === 'int64' && typeof value === 'number' ? `number ${value}` : getGoJsonTypeName(value);
    return `${shown} into Go struct field continueToken.${name} of type ${type}`;
  }
  return '';
}
