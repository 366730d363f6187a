import type { ApiRequest } from '../../../kube/api';
import type { RequestInfo } from '../types';

/** Reads from method and path what is asked for (apiserver pkg/endpoints/request/requestinfo.go). */

const VERBS = {
  GET: 'get',
  POST: 'create',
  PUT: 'update',
  PATCH: 'patch',
  DELETE: 'delete',
  OPTIONS: 'get',
} as const;

export function infoOf({ method, path: whole }: Pick<ApiRequest, 'method' | 'path'>): RequestInfo {
  const at = whole.indexOf('?');
  const path = at < 0 ? whole : whole.slice(0, at);
  const query = at < 0 ? NO_QUERY : queryOf(whole.slice(at + 1));
  const parts = path
    .split('/')
    .filter((part) => part !== '')
    .map(decoded);
  const isCore = parts[0] === 'api';
  const rest = parts.slice(isCore ? 2 : 3);
  const base = {
    path,
    query,
    verb: VERBS[method],
    isResource: false,
    group: isCore ? '' : (parts[1] ?? ''),
    version: parts[isCore ? 1 : 2] ?? '',
    resource: '',
    subresource: '',
    namespace: '',
    name: '',
  } satisfies RequestInfo;
  if ((parts[0] !== 'api' && parts[0] !== 'apis') || rest.length === 0) return base;
  // The way to watch before 1.11, which is still served: `/api/v1/watch/pods`.
  const isOldWatch = method === 'GET' && rest[0] === 'watch' && rest.length > 1;
  if (isOldWatch) rest.shift();
  // `namespaces/team` is an object of its own, `namespaces/team/pods` are pods in it.
  const isWithin =
    rest[0] === 'namespaces' && rest.length > 2 && !NAMESPACE_PARTS.has(rest[2] ?? '');
  const [resource = '', name = '', ...sub] = isWithin ? rest.slice(2) : rest;
  const info = {
    ...base,
    isResource: true,
    resource,
    name,
    subresource: sub.join('/'),
    namespace: isWithin ? (rest[1] ?? '') : resource === 'namespaces' ? name : '',
  };
  if (!isOldWatch) return { ...info, verb: verbOf(info) };
  const selected = name && { fieldSelector: `metadata.name=${name}` };
  return sub.length > 0 ? base : { ...info, verb: 'watch', query: { ...query, ...selected } };
}

const NO_QUERY = {};
/** Subresources of a namespace; anything else behind its name is a kind of object in it. */
const NAMESPACE_PARTS = new Set(['status', 'finalize']);

function verbOf({ verb, name, query }: RequestInfo): RequestInfo['verb'] {
  const isMany = name === '';
  if (verb === 'get' && (query.watch === 'true' || query.watch === '1')) return 'watch';
  if (verb === 'get' && isMany) return 'list';
  return verb === 'delete' && isMany ? 'deletecollection' : verb;
}

function queryOf(text: string): Readonly<Record<string, string>> {
  const pairs = text.split('&').filter((pair) => pair !== '');
  return Object.fromEntries(
    pairs.map((pair) => {
      const [key = '', ...value] = pair.split('=');
      return [decoded(key), decoded(value.join('='))];
    }),
  );
}

function decoded(text: string): string {
  try {
    return decodeURIComponent(text.replaceAll('+', ' '));
  } catch {
    return text;
  }
}
