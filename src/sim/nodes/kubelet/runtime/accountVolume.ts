/**
 * Produces the ServiceAccount token and the CA certificate in a pod's volumes. The real kubelet
 * requests them from the API server. Here they are computed from the contents of etcd when the pod
 * starts, which saves simulating those requests.
 */

import { SECOND } from '../../../base/kernel/time';
import type { Entities, Micros } from '../../../base/kernel/types';
import {
  decodeStoredObject,
  holdsValidObject,
} from '../../../control-plane/apiserver/server/etcdClient';
import { getNewestStore, listMembers } from '../../../control-plane/etcd/members';
import { getAccountUserName, signToken, TOKEN_ISSUER } from '../../../kube/api/accountTokens';
import { deriveHex } from '../../../kube/api/pki/certificates';
import type { KubeObject, Pod } from '../../../kube/api/types';
import { ROOT_CA_CONFIG_MAP } from '../../../kube/api/wellKnownNames';
import { getLatestVersion } from '../../../kube/etcd-api/keys';
import type { PodAccount, PodSnapshot } from '../../host/runtime/types';
import type { PodRun } from './podRun';

export interface TokenProjection {
  readonly path: string;
  readonly audience?: string;
  readonly expirationSeconds?: number;
}

/**
 * Token lifetimes in seconds. The default volume requests 3,607, which the API server extends to a
 * year (--service-account-extend-token-expiration).
 */
const EXTENDED_LIFETIME = { asked: 3_607, given: 365 * 86_400 };
/** The token lifetime for a projection without `expirationSeconds`. */
const DEFAULT_LIFETIME_SECONDS = 3_600;
const UUID_HEX_DIGITS = 32;

export function readPodAccount(
  entities: Entities,
  { metadata, spec }: Pod,
  now: Micros,
): PodAccount {
  const store = getNewestStore(listMembers({ entities }));
  const read = (resource: string, name = 'default') => {
    const kv =
      store && getLatestVersion(store, `/registry/${resource}/${metadata.namespace}/${name}`);
    return kv && holdsValidObject(kv) ? decodeStoredObject(kv) : undefined;
  };
  const published = read('configmaps', ROOT_CA_CONFIG_MAP) as
    | (KubeObject & { data?: Record<string, string> })
    | undefined;
  return {
    uid: read('serviceaccounts', spec.serviceAccountName)?.metadata.uid,
    rootCa: published?.data?.['ca.crt'] ?? '',
    since: now,
  };
}

/** Whether the token is replaced during the pod's life. */
export const isRotated = ({ expirationSeconds }: TokenProjection) =>
  expirationSeconds !== EXTENDED_LIFETIME.asked;

/**
 * The kubelet rotates a token after 80% of its lifetime. Multiplying the lifetime in seconds by
 * this constant gives that time in microseconds.
 */
const ROTATION_MICROS_PER_SECOND = 800_000;

/** Returns the token that the projected volume contains at the current time. */
export function createPodToken(
  { state, now }: PodRun,
  { pod, account }: PodSnapshot,
  projection: TokenProjection,
): string {
  const { name, uid, namespace = '' } = pod.metadata;
  const { serviceAccountName = 'default' } = pod.spec;
  const { audience, expirationSeconds = DEFAULT_LIFETIME_SECONDS } = projection;
  const lifetime = isRotated(projection) ? expirationSeconds : EXTENDED_LIFETIME.given;
  const rotationMicros = lifetime * ROTATION_MICROS_PER_SECOND;
  const tokenAge = (now - (account?.since ?? 0)) % rotationMicros;
  const iat = Math.floor((state.epoch + now - tokenAge) / SECOND);
  const idDigits = deriveHex(`${uid} ${projection.path} ${iat}`, UUID_HEX_DIGITS);
  return signToken(state.seed, {
    aud: [audience || TOKEN_ISSUER],
    exp: iat + lifetime,
    iat,
    iss: TOKEN_ISSUER,
    // Insert the dashes of a UUID.
    jti: idDigits.replace(/(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-'),
    'kubernetes.io': {
      namespace,
      node: { name: state.spec.name },
      pod: { name, uid },
      serviceaccount: { name: serviceAccountName, uid: account?.uid ?? '' },
    },
    nbf: iat,
    sub: getAccountUserName(namespace, serviceAccountName),
  });
}
