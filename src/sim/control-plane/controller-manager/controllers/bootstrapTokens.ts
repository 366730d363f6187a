/** The bootstrap signer and the token cleaner (pkg/controller/bootstrap). */

import { isSameJson } from '../../../base/kernel/json';
import { buildApiPath } from '../../../kube/api/api';
import {
  SIGNATURE_PREFIX,
  signClusterInfo,
  TOKEN_SECRET_TYPE,
} from '../../../kube/api/bootstrapTokens';
import { isTime, parseTime } from '../../../kube/api/time';
import type { KubeObject } from '../../../kube/api/types';
import {
  callApi,
  defineController,
  type SyncContext,
  unwrapResponse,
} from '../../../kube/controller-runtime/controller';

type WithData = KubeObject & { readonly data?: Readonly<Record<string, string>> };

const SECRETS = { apiVersion: 'v1', resource: 'secrets' };
const CONFIG_MAPS = { apiVersion: 'v1', resource: 'configmaps' };
const TOKENS = {
  ...SECRETS,
  namespace: 'kube-system',
  query: `fieldSelector=${encodeURIComponent(`type=${TOKEN_SECRET_TYPE}`)}`,
};
const CLUSTER_INFO = 'kube-public/cluster-info';

const SHARED_SETTINGS = {
  // To avoid needless simulation events, both controllers start only once the cluster uses
  // bootstrap tokens.
  wakesOn: 'bootstrapTokens',
  workers: 1,
  retries: Number.POSITIVE_INFINITY,
  memory: null,
  eventHandlers: {},
} as const;

const getObjects = ({ caches }: SyncContext<null>, informer: string) =>
  caches.informers.get(informer)?.objects;

const decodeField = ({ data }: WithData, key: string) => atob(data?.[key] ?? '');

/**
 * Returns the microseconds until a token expires: infinity if it has no expiration, and 0 if the
 * expiration cannot be parsed.
 */
function getRemainingTime(secret: WithData, { epoch, now }: SyncContext<null>): number {
  const text = decodeField(secret, 'expiration');
  if (text === '') return Number.POSITIVE_INFINITY;
  return isTime(text) ? parseTime(text) - epoch - now : 0;
}

/**
 * Maintains one signature per valid token in the ConfigMap cluster-info. A joining node verifies
 * that signature before it trusts the cluster's CA.
 */
export const bootstrapSigner = defineController<null>({
  ...SHARED_SETTINGS,
  name: 'bootstrap-signer-controller',
  account: 'bootstrap-signer',
  privateInformers: {
    'signer/tokens': TOKENS,
    'signer/info': {
      ...CONFIG_MAPS,
      namespace: 'kube-public',
      query: 'fieldSelector=metadata.name%3Dcluster-info',
    },
  },
  onPrivateChange({ informer }, ctx) {
    if (informer.startsWith('signer/')) ctx.enqueue(CLUSTER_INFO);
  },
  *sync(ctx) {
    const info: WithData | undefined = getObjects(ctx, 'signer/info')?.get(CLUSTER_INFO);
    const kubeconfig = info?.data?.kubeconfig;
    if (info === undefined || kubeconfig === undefined) return;
    const signatures = [...(getObjects(ctx, 'signer/tokens')?.values() ?? [])].flatMap((secret) => {
      const id = decodeField(secret, 'token-id');
      const isValid =
        secret.metadata.name === `bootstrap-token-${id}` &&
        decodeField(secret, 'usage-bootstrap-signing') === 'true' &&
        getRemainingTime(secret, ctx) > 0;
      const signature = signClusterInfo(kubeconfig, id, decodeField(secret, 'token-secret'));
      return isValid ? [[SIGNATURE_PREFIX + id, signature]] : [];
    });
    const otherEntries = Object.entries(info.data ?? {}).filter(
      ([key]) => !key.startsWith(SIGNATURE_PREFIX),
    );
    const data = Object.fromEntries([...signatures, ...otherEntries]);
    if (isSameJson(data, info.data)) return;
    const path = buildApiPath(CONFIG_MAPS, info.metadata);
    yield* unwrapResponse(yield* callApi({ method: 'PUT', path, body: { ...info, data } }));
  },
});

/** Deletes a token's Secret when it expires. */
export const tokenCleaner = defineController<null>({
  ...SHARED_SETTINGS,
  name: 'token-cleaner-controller',
  account: 'token-cleaner',
  privateInformers: { 'cleaner/tokens': TOKENS },
  onPrivateChange({ informer, type, object }, ctx) {
    if (informer === 'cleaner/tokens' && type !== 'deleted')
      ctx.enqueue(`kube-system/${object.metadata.name}`);
  },
  *sync(ctx) {
    const secret = getObjects(ctx, 'cleaner/tokens')?.get(ctx.key);
    const remaining = secret ? getRemainingTime(secret, ctx) : Number.POSITIVE_INFINITY;
    if (secret === undefined || remaining === Number.POSITIVE_INFINITY) return;
    if (remaining > 0) return ctx.enqueue(ctx.key, remaining);
    const body = { preconditions: { uid: secret.metadata.uid } };
    const response = yield* callApi({
      method: 'DELETE',
      path: buildApiPath(SECRETS, secret.metadata),
      body,
    });
    // It is no error if the Secret is gone already (404), or has been replaced (409).
    if (response.code !== 404 && response.code !== 409) yield* unwrapResponse(response);
  },
});
