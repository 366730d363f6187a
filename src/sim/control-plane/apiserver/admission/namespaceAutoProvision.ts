import type { KubeObject, Status } from '../../../kube/api/types';
import { type AdmissionPlugin, ALLOWED, forbid, getRequestNamespace } from './plugin';

/**
 * Creates a namespace when the first object is created in it
 * (plugin/pkg/admission/namespace/autoprovision).
 */
export const namespaceAutoProvision: AdmissionPlugin<KubeObject | null, 'made'> = {
  name: 'NamespaceAutoProvision',
  isOptional: true,
  mutate: (attributes) => {
    const {
      ctx,
      inFlight,
      kind,
      operation,
      namespace: name,
      isDryRun,
      response,
      memo,
    } = attributes;
    if (operation !== 'CREATE' || isDryRun || !kind.isNamespaced) return ALLOWED;
    if (getRequestNamespace(ctx, inFlight) !== null) return ALLOWED;
    if (response === undefined)
      return memo
        ? ALLOWED
        : { waits: { method: 'POST', path: '/api/v1/namespaces', body: { metadata: { name } } } };
    if (response.code >= 400 && response.code !== 409)
      return forbid(attributes, (response.body as Status).message ?? '');
    return { waits: { after: CACHE_WAIT_MICROS }, memo: 'made' };
  },
};

/**
 * The time that the real NamespaceLifecycle plugin, which runs next, gives the cache to catch up
 * (missingNamespaceWait).
 */
const CACHE_WAIT_MICROS = 50_000;
