/**
 * Parses a request's method and path into a RequestInfo (apiserver
 * pkg/endpoints/request/requestinfo.go).
 */

import type { ApiRequest } from '../../kube/api';
import type { RequestInfo } from '../types';

const VERBS_BY_METHOD = {
  GET: 'get',
  POST: 'create',
  PUT: 'update',
  PATCH: 'patch',
  DELETE: 'delete',
  OPTIONS: 'get',
} as const;

export function parseRequestInfo({
  method,
  path: fullPath,
}: Pick<ApiRequest, 'method' | 'path'>): RequestInfo {
  const at = fullPath.indexOf('?');
  const path = at < 0 ? fullPath : fullPath.slice(0, at);
  const query = at < 0 ? NO_QUERY : parseQuery(fullPath.slice(at + 1));
  const parts = path
    .split('/')
    .filter((part) => part !== '')
    .map(decodeUrlPart);
  const isCore = parts[0] === 'api';
  const rest = parts.slice(isCore ? 2 : 3);
  const base = {
    path,
    query,
    verb: VERBS_BY_METHOD[method],
    isResource: false,
    group: isCore ? '' : (parts[1] ?? ''),
    version: parts[isCore ? 1 : 2] ?? '',
    resource: '',
    subresource: '',
    namespace: '',
    name: '',
  } satisfies RequestInfo;
  if ((parts[0] !== 'api' && parts[0] !== 'apis') || rest.length === 0) return base;
  // The watch path from before 1.11 is still served: `/api/v1/watch/pods`.
  const isLegacyWatch = method === 'GET' && rest[0] === 'watch' && rest.length > 1;
  if (isLegacyWatch) rest.shift();
  // `namespaces/team` is the Namespace object, while `namespaces/team/pods` are the pods in it.
  const isInNamespace =
    rest[0] === 'namespaces' && rest.length > 2 && !NAMESPACE_SUBRESOURCES.has(rest[2] ?? '');
  const [resource = '', name = '', ...sub] = isInNamespace ? rest.slice(2) : rest;
  const info = {
    ...base,
    isResource: true,
    resource,
    name,
    subresource: sub.join('/'),
    namespace: isInNamespace ? (rest[1] ?? '') : resource === 'namespaces' ? name : '',
  };
  if (!isLegacyWatch) return { ...info, verb: resolveVerb(info) };
  const selected = name && { fieldSelector: `metadata.name=${name}` };
  return sub.length > 0 ? base : { ...info, verb: 'watch', query: { ...query, ...selected } };
}

const NO_QUERY = {};
/** Any other segment after a namespace's name is a resource in that namespace. */
const NAMESPACE_SUBRESOURCES = new Set(['status', 'finalize']);

function resolveVerb({ verb, name, query }: RequestInfo): RequestInfo['verb'] {
  const isCollection = name === '';
  if (verb === 'get' && (query.watch === 'true' || query.watch === '1')) return 'watch';
  if (verb === 'get' && isCollection) return 'list';
  return verb === 'delete' && isCollection ? 'deletecollection' : verb;
}

function parseQuery(text: string): Readonly<Record<string, string>> {
  const pairs = text.split('&').filter((pair) => pair !== '');
  return Object.fromEntries(
    pairs.map((pair) => {
      const [key = '', ...value] = pair.split('=');
      return [decodeUrlPart(key), decodeUrlPart(value.join('='))];
    }),
  );
}

function decodeUrlPart(text: string): string {
  try {
    return decodeURIComponent(text.replaceAll('+', ' '));
  } catch {
    return text;
  }
}
