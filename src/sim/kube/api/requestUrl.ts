/**
 * Reads the URL of an API request as the real server does (Go's net/url, and apiserver
 * pkg/endpoints/request/requestinfo.go). The server and its clients both use it.
 */

import type { ApiRequest } from './api';

/** The first value of each query parameter, which is the one that counts unless it is a list. */
export type Query = Readonly<Record<string, string>>;

export interface RequestUrl {
  /** As sent, without the query string. */
  readonly path: string;
  readonly query: Query;
  readonly group: string;
  readonly version: string;
  /** null = a non-resource path, such as `/healthz` or `/apis/apps/v1`. */
  readonly target: ResourceTarget | null;
  /** True for the watch path from before 1.11, such as `/api/v1/watch/pods`. */
  readonly isLegacyWatch: boolean;
}

interface ResourceTarget {
  readonly resource: string;
  readonly subresource: string;
  readonly namespace: string;
  readonly name: string;
}

export function parseRequestUrl(url: string): RequestUrl {
  const at = url.indexOf('?');
  const path = at < 0 ? url : url.slice(0, at);
  const parts = (unescapeUrl(path) ?? path).split('/').filter((part) => part !== '');
  const isCore = parts[0] === 'api';
  const rest = isCore || parts[0] === 'apis' ? parts.slice(isCore ? 2 : 3) : [];
  const isLegacyWatch = rest[0] === 'watch' && rest.length > 1;
  return {
    path,
    query: at < 0 ? NO_QUERY : toFirstValues(parseQueryPairs(url)),
    group: isCore ? '' : (parts[1] ?? ''),
    version: parts[isCore ? 1 : 2] ?? '',
    target: rest.length === 0 ? null : parseTarget(isLegacyWatch ? rest.slice(1) : rest),
    isLegacyWatch,
  };
}

const NO_QUERY: Query = {};

/** Any other segment after a namespace's name is a resource in that namespace. */
const NAMESPACE_SUBRESOURCES = new Set(['status', 'finalize']);

function parseTarget(parts: readonly string[]): ResourceTarget {
  // `namespaces/team` is the Namespace object, while `namespaces/team/pods` are the pods in it.
  const isInNamespace =
    parts[0] === 'namespaces' && parts.length > 2 && !NAMESPACE_SUBRESOURCES.has(parts[2] ?? '');
  const [resource = '', name = '', ...sub] = isInNamespace ? parts.slice(2) : parts;
  const namespace = isInNamespace ? (parts[1] ?? '') : resource === 'namespaces' ? name : '';
  return { resource, subresource: sub.join('/'), namespace, name };
}

/** True if a successful response to the request is a stream. */
export function isWatch({ method, path }: Pick<ApiRequest, 'method' | 'path'>): boolean {
  return method === 'GET' && /watch|%/.test(path) && isWatchUrl(parseRequestUrl(path));
}

/** The `watch` parameter has no effect on a single object. */
export function isWatchUrl({ target, query, isLegacyWatch }: RequestUrl): boolean {
  if (target === null) return false;
  return isLegacyWatch
    ? target.subresource === ''
    : target.name === '' && parseBoolParam(query.watch) === true;
}

/**
 * Any value is true, even an empty one, except `0` and `false` in any case (apimachinery
 * runtime/conversion.go, Convert_Slice_string_To_bool).
 */
export function parseBoolParam(value: string | undefined): boolean | undefined {
  return value === undefined ? undefined : value !== '0' && value.toLowerCase() !== 'false';
}

/** Returns all values of a parameter that may be repeated. */
export function getQueryValues(url: string, name: string): string[] {
  return parseQueryPairs(url).flatMap(([key, value]) => (key === name ? [value] : []));
}

type QueryPair = readonly [key: string, value: string];

/** Go drops a pair that contains a semicolon or an invalid escape. */
function parseQueryPairs(url: string): QueryPair[] {
  const at = url.indexOf('?');
  const pairs: QueryPair[] = [];
  for (const pair of at < 0 ? [] : url.slice(at + 1).split('&')) {
    if (pair === '' || pair.includes(';')) continue;
    const [first = '', ...rest] = pair.replaceAll('+', ' ').split('=');
    const [key, value] = [unescapeUrl(first), unescapeUrl(rest.join('='))];
    if (key !== null && value !== null) pairs.push([key, value]);
  }
  return pairs;
}

function toFirstValues(pairs: readonly QueryPair[]): Query {
  const values = new Map<string, string>();
  for (const [key, value] of pairs) if (!values.has(key)) values.set(key, value);
  return Object.fromEntries(values);
}

/** Returns null for an invalid escape. Bytes that are not UTF-8 become U+FFFD. */
function unescapeUrl(text: string): string | null {
  if (!text.includes('%')) return text;
  if (/%(?![\da-f]{2})/i.test(text)) return null;
  return text.replace(/(%[\da-f]{2})+/gi, (escaped) => {
    try {
      return decodeURIComponent(escaped);
    } catch {
      return '\ufffd';
    }
  });
}
