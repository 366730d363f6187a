/**
 * Turns a request's method and URL into a RequestInfo (apiserver
 * pkg/endpoints/request/requestinfo.go).
 */

import { memoizeByText } from '../../../base/kernel/memoize';
import type { ApiRequest } from '../../../kube/api/api';
import { isWatchUrl, parseRequestUrl } from '../../../kube/api/requestUrl';
import type { RequestInfo } from '../types';

const VERBS_BY_METHOD = {
  GET: 'get',
  HEAD: 'get',
  POST: 'create',
  PUT: 'update',
  PATCH: 'patch',
  DELETE: 'delete',
  OPTIONS: 'get',
} as const;

const COLLECTION_VERBS: Partial<Record<RequestInfo['verb'], RequestInfo['verb']>> = {
  get: 'list',
  delete: 'deletecollection',
};

/** Clients request the same paths many times. */
const parseUrl = memoizeByText(parseRequestUrl);

const NO_TARGET = { resource: '', subresource: '', namespace: '', name: '' };

export function parseRequestInfo(request: Pick<ApiRequest, 'method' | 'path'>): RequestInfo {
  const url = parseUrl(request.path);
  const { path, group, version } = url;
  const isWatch = request.method === 'GET' && isWatchUrl(url);
  const target = url.isLegacyWatch && !isWatch ? null : url.target;
  const isResource = target !== null;
  const { resource, subresource, namespace, name } = target ?? NO_TARGET;
  const methodVerb = VERBS_BY_METHOD[request.method];
  const collectionVerb = isResource && name === '' && COLLECTION_VERBS[methodVerb];
  const verb = isWatch ? 'watch' : collectionVerb || methodVerb;
  const isNameImplied = isWatch && name !== '' && !url.query.fieldSelector;
  const query = isNameImplied
    ? { ...url.query, fieldSelector: `metadata.name=${name}` }
    : url.query;
  return { path, query, verb, isResource, group, version, resource, subresource, namespace, name };
}

/**
 * True for a request from the console, a scenario or a real client. The server checks and completes
 * what they write as a status; simulated components write valid statuses in their own compact form.
 */
export function isUserRequest({ client }: Pick<ApiRequest, 'client'>): boolean {
  return client.startsWith('kubectl/');
}
