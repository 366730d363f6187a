import type { KubeObject, Status } from '../../../../kube/types';
import { ALLOWED, forbid, namespaceOf, type Plugin } from './plugin';

/** A namespace comes with the first thing that is created in it (plugin/pkg/admission/namespace/autoprovision). */
export const namespaceAutoProvision: Plugin<KubeObject | null, 'made'> = {
  name: 'NamespaceAutoProvision',
  isOptional: true,
  mutate: (attributes) => {
    const { turn, flight, kind, operation, namespace: name, isDryRun, heard, memo } = attributes;
    if (operation !== 'CREATE' || isDryRun || !kind.isNamespaced) return ALLOWED;
    if (namespaceOf(turn, flight) !== null) return ALLOWED;
    if (heard === undefined)
      return memo
        ? ALLOWED
        : { waits: { method: 'POST', path: '/api/v1/namespaces', body: { metadata: { name } } } };
    if (heard.code >= 400 && heard.code !== 409)
      return forbid(attributes, (heard.body as Status).message ?? '');
    return { waits: { after: CATCHING_UP }, memo: 'made' };
  },
};

/** So long the real NamespaceLifecycle, which comes next, lets the cache catch up (missingNamespaceWait). */
const CATCHING_UP = 50_000;
