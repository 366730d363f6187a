import { namespaceKind } from '../kinds/namespaceKind';
import { notFoundStatus } from '../server/status';
import { type AdmissionPlugin, ALLOWED, getRequestNamespace } from './plugin';

/**
 * Rejects writes in a missing namespace. It predates NamespaceLifecycle, which includes this check
 * (plugin/pkg/admission/namespace/exists).
 */
export const namespaceExists: AdmissionPlugin = {
  name: 'NamespaceExists',
  isOptional: true,
  validate: ({ ctx, inFlight, kind, namespace }) =>
    kind.isNamespaced && getRequestNamespace(ctx, inFlight) === null
      ? { refused: notFoundStatus(namespaceKind, namespace) }
      : ALLOWED,
};
