/**
 * Implements front proxy authentication (authentication/request/headerrequest upstream): a client
 * with a trusted certificate may specify the user in request headers. kube-apiserver acts as such a
 * client when it forwards requests to extension API servers.
 */

import { memoizeByIdentity } from '../../../base/kernel/memoize';
import type { Micros } from '../../../base/kernel/types';
import {
  type Certificate,
  formatCertificate,
  parseCertificates,
  verifyCertificate,
} from '../../../kube/api/pki/certificates';
import type { KubeObject } from '../../../kube/api/types';
import { type ApiServerContext, REGISTRY_PREFIX } from '../server/etcdClient';
import type { UserInfo } from '../types';

/**
 * Maps the name of a flag, such as `requestheader-allowed-names`, to a JSON list or to the text of
 * a CA file. It is also the `data` of `AUTHENTICATION_CONFIG_MAP`.
 */
type AuthenticationInfo = Readonly<Record<string, string>>;

export const AUTHENTICATION_CONFIG_MAP = {
  name: 'extension-apiserver-authentication',
  namespace: 'kube-system',
};

/** Reads a JSON list of names. It tolerates any text, since a user may have edited the ConfigMap. */
function parseNames(text = '[]'): string[] {
  try {
    return [JSON.parse(text)].flat().filter((name) => typeof name === 'string');
  } catch {
    return [];
  }
}

const parseSettings = memoizeByIdentity((info: AuthenticationInfo) => {
  const readHeaders = (flag: string) =>
    parseNames(info[`requestheader-${flag}`]).map((name) => name.toLowerCase());
  return {
    authorities: parseCertificates(info['requestheader-client-ca-file'] ?? ''),
    allowedNames: parseNames(info['requestheader-allowed-names']),
    userHeaders: readHeaders('username-headers'),
    groupHeaders: readHeaders('group-headers'),
    extraPrefixes: readHeaders('extra-headers-prefix'),
  };
});

/**
 * Returns the user in the headers. Returns null if there is none, or if the client's certificate is
 * not trusted or its common name is not among the allowed names.
 */
export function authenticateProxy(
  info: AuthenticationInfo,
  certificate: Certificate,
  headers: Readonly<Record<string, string>>,
  now: Micros,
): UserInfo | null {
  const { authorities, allowedNames, userHeaders, groupHeaders, extraPrefixes } =
    parseSettings(info);
  const sentHeaders = Object.entries(headers);
  const readValues = (names: readonly string[]) =>
    sentHeaders.flatMap(([header, value]) => (names.includes(header) && value !== '' ? value : []));
  const [name] = readValues(userHeaders);
  if (name === undefined) return null;
  // An empty --requestheader-allowed-names accepts any certificate of the CA.
  const isAllowed = allowedNames.length === 0 || allowedNames.includes(certificate.commonName);
  if (!isAllowed) return null;
  const certificateError = verifyCertificate(certificate, authorities, {
    now,
    usage: 'clientAuth',
  });
  if (certificateError) return null;
  const extra = sentHeaders.flatMap(([header, value]) => {
    const prefix = extraPrefixes.find((start) => header.startsWith(start));
    return prefix === undefined ? [] : [[header.slice(prefix.length), [value]]];
  });
  const groups = readValues(groupHeaders);
  return { name, groups, ...(extra.length > 0 && { extra: Object.fromEntries(extra) }) };
}

/**
 * Returns the HTTP status with which an extension API server would reject requests from this
 * kube-apiserver, or null if it accepts them. The extension server reads its settings from
 * `AUTHENTICATION_CONFIG_MAP`, and treats a client without a certificate as anonymous (403).
 */
export function findProxyRejection({ state, now }: ApiServerContext): 401 | 403 | null {
  const { hosting, cache, epoch } = state;
  // `hosting` is undefined on a managed cluster, which has no certificate files to misconfigure.
  if (hosting === undefined) return null;
  if (hosting.proxyCertificate === null) return 403;
  const { namespace, name } = AUTHENTICATION_CONFIG_MAP;
  const stored = cache.objects.get(`${REGISTRY_PREFIX}configmaps/${namespace}/${name}`);
  const info = (stored && getData(stored)) ?? hosting.authenticationInfo;
  const headers = { 'x-remote-user': 'system:kube-aggregator' };
  return authenticateProxy(info, hosting.proxyCertificate, headers, epoch + now) ? null : 401;
}

const getData = (configMap: object) => (configMap as { readonly data?: AuthenticationInfo }).data;

/**
 * Merges the data of `desired` into the existing ConfigMap. Several API servers share the
 * ConfigMap, so entries are added but never removed, as in upstream's clusterauthenticationtrust
 * controller.
 */
export function addAuthenticationInfo(existing: KubeObject, desired: object): KubeObject {
  const stored = getData(existing) ?? {};
  const changes = Object.entries(getData(desired) ?? {}).flatMap(([key, text]) => {
    const merged = text === stored[key] ? null : mergeValue(key, stored[key] ?? '', text);
    return merged === null ? [] : [[key, merged]];
  });
  const data = { ...stored, ...Object.fromEntries(changes) };
  return changes.length === 0 ? existing : ({ ...existing, data } as KubeObject);
}

/** Adds certificates to a CA bundle, or names to a JSON list. Returns null if none is new. */
function mergeValue(key: string, storedText: string, desiredText: string): string | null {
  const isCaBundle = key.endsWith('-file');
  const listItems = (text: string): string[] =>
    isCaBundle ? parseCertificates(text).map(formatCertificate) : parseNames(text);
  const storedItems = listItems(storedText);
  const newItems = listItems(desiredText).filter((item) => !storedItems.includes(item));
  if (newItems.length === 0) return null;
  const items = [...storedItems, ...newItems];
  return isCaBundle ? items.join('') : JSON.stringify(items);
}
