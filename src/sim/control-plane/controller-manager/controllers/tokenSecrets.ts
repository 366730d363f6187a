/**
 * The token controller, which populates Secrets of the type `kubernetes.io/service-account-token`
 * (pkg/controller/serviceaccount/tokens_controller.go).
 */

import { isSameJson } from '../../../base/kernel/json';
import {
  ACCOUNT_NAME_ANNOTATION,
  ACCOUNT_UID_ANNOTATION,
  getAccountUserName,
  LEGACY_ISSUER,
  signToken,
  TOKEN_SECRET_TYPE,
} from '../../../kube/api/accountTokens';
import { buildApiPath, getObjectKey } from '../../../kube/api/api';
import type { KubeObject } from '../../../kube/api/types';
import type { InformerChange } from '../../../kube/client/informer';
import { getCached, RESOURCES } from '../../../kube/controller-runtime/caches';
import {
  type ControllerContext,
  callApi,
  defineController,
  type SyncTask,
  unwrapResponse,
} from '../../../kube/controller-runtime/controller';

interface TokenSecret extends KubeObject {
  readonly data?: Readonly<Record<string, string>>;
}

const SECRETS = { apiVersion: 'v1', resource: 'secrets' };
const INFORMER = 'tokens/secrets';

const getSecrets = ({ caches }: ControllerContext<null>) => caches.informers.get(INFORMER)?.objects;

/**
 * Whether `account` matches the Secret's UID annotation. If the Secret has no such annotation, any
 * existing account matches.
 */
function isOwner(account: KubeObject | null, { metadata }: TokenSecret): account is KubeObject {
  const uid = metadata.annotations?.[ACCOUNT_UID_ANNOTATION];
  return account !== null && (!uid || uid === account.metadata.uid);
}

/**
 * Returns the Secret's ServiceAccount, or null if it does not exist or does not match the Secret's
 * UID annotation. Falls back to a GET, because an account that was created just before its Secret
 * may not be in the cache yet.
 */
function* findAccount(
  ctx: ControllerContext<null>,
  secret: TokenSecret,
): SyncTask<KubeObject | null> {
  const { namespace, annotations } = secret.metadata;
  const name = annotations?.[ACCOUNT_NAME_ANNOTATION] ?? '';
  const cached = getCached(ctx.caches, 'serviceaccounts', `${namespace}/${name}`);
  if (isOwner(cached, secret)) return cached;
  const path = buildApiPath(RESOURCES.serviceaccounts, {
    namespace,
    name: encodeURIComponent(name),
  });
  const response = yield* callApi({ method: 'GET', path });
  const account = response.code === 404 ? null : yield* unwrapResponse<KubeObject>(response);
  return isOwner(account, secret) ? account : null;
}

export const tokenController = defineController<null>({
  name: 'serviceaccount-token-controller',
  // This controller uses the controller manager's credentials instead of a ServiceAccount, because
  // in Kubernetes it originally issued the other controllers' tokens.
  account: '',
  wakesOn: 'tokenSecrets',
  workers: 5,
  retries: 10,
  memory: null,
  privateInformers: {
    [INFORMER]: {
      ...SECRETS,
      query: `fieldSelector=${encodeURIComponent(`type=${TOKEN_SECRET_TYPE}`)}`,
    },
  },
  onPrivateChange: ({ informer, type, object }, ctx) => {
    if (informer === INFORMER && type !== 'deleted') ctx.enqueue(getObjectKey(object));
  },
  eventHandlers: {
    serviceaccounts: ({ type, object: { metadata } }: InformerChange, ctx) => {
      if (type !== 'deleted') return;
      for (const secret of getSecrets(ctx)?.values() ?? [])
        if (secret.metadata.namespace === metadata.namespace) ctx.enqueue(getObjectKey(secret));
    },
  },
  *sync(ctx) {
    const secret = getSecrets(ctx)?.get(ctx.key) as TokenSecret | undefined;
    if (secret === undefined) return;
    const { namespace = '', name, uid, annotations } = secret.metadata;
    const path = buildApiPath(SECRETS, { namespace, name });
    const account = yield* findAccount(ctx, secret);
    if (account === null) {
      // Delete a Secret whose ServiceAccount does not exist. It is no error if the Secret is
      // already gone (404) or has been replaced (409).
      const response = yield* callApi({ method: 'DELETE', path, body: { preconditions: { uid } } });
      if (response.code !== 404 && response.code !== 409) yield* unwrapResponse(response);
      return;
    }
    const { rootCa, tokenKey } = ctx.keys;
    const token = signToken(tokenKey, {
      iss: LEGACY_ISSUER,
      sub: getAccountUserName(namespace, account.metadata.name),
      'kubernetes.io/serviceaccount/namespace': namespace,
      'kubernetes.io/serviceaccount/secret.name': name,
      'kubernetes.io/serviceaccount/service-account.name': account.metadata.name,
      'kubernetes.io/serviceaccount/service-account.uid': account.metadata.uid,
    });
    const data = {
      ...secret.data,
      ...(rootCa !== '' && { 'ca.crt': btoa(rootCa) }),
      namespace: secret.data?.namespace || btoa(namespace),
      token: secret.data?.token || btoa(token),
    };
    if (isSameJson(data, secret.data)) return;
    const metadata = {
      ...secret.metadata,
      annotations: { ...annotations, [ACCOUNT_UID_ANNOTATION]: account.metadata.uid },
    };
    const response = yield* callApi({ method: 'PUT', path, body: { ...secret, metadata, data } });
    if (response.code !== 404) yield* unwrapResponse(response);
  },
});
