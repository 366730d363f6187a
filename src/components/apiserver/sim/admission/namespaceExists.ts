import { namespaceKind } from '../../kinds/namespaceKind';
import { notFound } from '../status';
import { ALLOWED, namespaceOf, type Plugin } from './plugin';

/** The older half of NamespaceLifecycle (plugin/pkg/admission/namespace/exists). */
export const namespaceExists: Plugin = {
  name: 'NamespaceExists',
  isOptional: true,
  validate: ({ turn, flight, kind, namespace }) =>
    kind.isNamespaced && namespaceOf(turn, flight) === null
      ? { refused: notFound(namespaceKind, namespace) }
      : ALLOWED,
};
