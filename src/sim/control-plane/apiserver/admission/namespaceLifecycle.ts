import { namespaceKind } from '../kinds/namespaceKind';
import { notFoundStatus } from '../server/status';
import { type AdmissionPlugin, ALLOWED, forbid, getRequestNamespace } from './plugin';

const IMMORTAL_NAMESPACES = new Set(['default', 'kube-system', 'kube-public']);

/**
 * Rejects writes in a missing namespace and creates in a terminating one
 * (plugin/namespace/lifecycle).
 */
export const namespaceLifecycle: AdmissionPlugin = {
  name: 'NamespaceLifecycle',
  mutate: (attributes) => {
    const { ctx, inFlight, kind, operation, namespace, name } = attributes;
    if (operation === 'DELETE')
      return kind.kind === 'Namespace' && IMMORTAL_NAMESPACES.has(name)
        ? forbid(attributes, 'this namespace may not be deleted')
        : ALLOWED;
    if (!kind.isNamespaced) return ALLOWED;
    const namespaceObject = getRequestNamespace(ctx, inFlight);
    if (namespaceObject === null) return { refused: notFoundStatus(namespaceKind, namespace) };
    if (operation !== 'CREATE' || namespaceObject.metadata.deletionTimestamp === undefined)
      return ALLOWED;
    const detail = `unable to create new content in namespace ${namespace} because it is being terminated`;
    const { refused } = forbid(attributes, detail);
    const cause = {
      reason: 'NamespaceTerminating',
      message: `namespace ${namespace} is being terminated`,
      field: 'metadata.namespace',
    };
    return { refused: { ...refused, details: { ...refused.details, causes: [cause] } } };
  },
};
