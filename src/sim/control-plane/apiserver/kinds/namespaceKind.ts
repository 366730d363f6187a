/** The Namespace kind. */

import { checkDnsLabel, checkQualifiedName } from '../../../kube/api/nameRules';
import type { KubeObject, Namespace } from '../../../kube/api/types';
import { AGE_COLUMN, column, NAME_COLUMN } from './columns';
import { type FieldErrors, validateEach } from './fieldErrors';
import { defineKind, getField, preserveStatus, withField } from './kind';
import { validateWith } from './metadataRules';
import { checkKubeFinalizer } from './objectMetaRules';
import { fillMissing } from './podDefaults';

/** This label lets selectors match any namespace by name (SetDefaults_Namespace). */
const NAME_LABEL = 'kubernetes.io/metadata.name';
/** Holds a namespace until the namespace controller has emptied it. */
const KUBERNETES_FINALIZER = 'kubernetes';

export const namespaceKind = defineKind({
  apiVersion: 'v1',
  kind: 'Namespace',
  resource: 'namespaces',
  isNamespaced: false,
  shortNames: ['ns'],
  returnsDeleted: true,
  subresources: ['finalize', 'status'],
  name: checkDnsLabel,
  applyDefaults: (object) => {
    const { metadata } = object;
    const { name, labels = {} } = metadata;
    if (name === '' || labels[NAME_LABEL] === name) return object;
    return { ...object, metadata: { ...metadata, labels: { ...labels, [NAME_LABEL]: name } } };
  },
  prepareForCreate: (object) => {
    const { finalizers = [] } = (object as Namespace).spec ?? {};
    const withFinalizer = finalizers.includes(KUBERNETES_FINALIZER)
      ? finalizers
      : [...finalizers, KUBERNETES_FINALIZER];
    return {
      ...object,
      spec: { finalizers: withFinalizer },
      status: { phase: 'Active' },
    } as Namespace;
  },
  // `spec.finalizers` is written through the `finalize` subresource.
  prepareForUpdate: (object, before) =>
    preserveStatus(withField(object, 'spec', getField(before, 'spec')), before),
  applyStatusDefaults: (object) =>
    withField(
      object,
      'status',
      fillMissing((object as Namespace).status ?? {}, { phase: 'Active' }),
    ),
  validate: (object) =>
    ((object as Namespace).spec?.finalizers ?? []).flatMap((name) =>
      validateFinalizer(name, 'spec.finalizers'),
    ),
  fields: (object) => ({ 'status.phase': (object as Namespace).status?.phase ?? '' }),
  columns: [
    NAME_COLUMN,
    column<Namespace>('Status', ({ status }) => status?.phase ?? ''),
    AGE_COLUMN,
  ],
});

export function validateNamespaceFinalize(object: KubeObject): FieldErrors {
  return validateEach((object as Namespace).spec?.finalizers, 'spec.finalizers', validateFinalizer);
}

function validateFinalizer(name: string, field: string): FieldErrors {
  return [checkQualifiedName, checkKubeFinalizer].flatMap((rule) =>
    validateWith(field, name, rule),
  );
}

/** A namespace is removed only when its `spec.finalizers` list is empty. */
export function isNamespaceFinalized(object: Namespace): boolean {
  return (object.spec?.finalizers ?? []).length === 0;
}
