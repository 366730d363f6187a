import { namespaceKind } from '../../kinds/namespaceKind';
import { notFound } from '../status';
import { ALLOWED, forbid, namespaceOf, type Plugin } from './plugin';

const IMMORTAL = new Set(['default', 'kube-system', 'kube-public']);

/** Nothing is written in a namespace that does not exist, nothing created in one that goes (plugin/namespace/lifecycle). */
export const namespaceLifecycle: Plugin = {
  name: 'NamespaceLifecycle',
  mutate: (attributes) => {
    const { turn, flight, kind, operation, namespace, name } = attributes;
    if (operation === 'DELETE')
      return kind.kind === 'Namespace' && IMMORTAL.has(name)
        ? forbid(attributes, 'this namespace may not be deleted')
        : ALLOWED;
    if (!kind.isNamespaced) return ALLOWED;
    const found = namespaceOf(turn, flight);
    if (found === null) return { refused: notFound(namespaceKind, namespace) };
    if (operation !== 'CREATE' || found.metadata.deletionTimestamp === undefined) return ALLOWED;
    const why = `unable to create new content in namespace ${namespace} because it is being terminated`;
    const { refused } = forbid(attributes, why);
    const cause = {
      reason: 'NamespaceTerminating',
      message: `namespace ${namespace} is being terminated`,
      field: 'metadata.namespace',
    };
    return { refused: { ...refused, details: { ...refused.details, causes: [cause] } } };
  },
};
