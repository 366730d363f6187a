/** Joins the descriptions of the fields to the scenario's schema. */

import { ACTION_FIELDS } from './actionFields';
import { CLUSTER_FIELDS } from './clusterFields';
import { DOCUMENT_FIELDS } from './documentFields';
import { EXPERIMENT_FIELDS } from './experimentFields';
import { type FieldGroup, getActionPaths } from './fieldGroup';
import { KUBERNETES_FIELDS } from './kubernetesFields';
import { LAB_FIELDS } from './labFields';
import { LESSON_FIELDS } from './lessonFields';
import { NODE_FIELDS } from './nodeFields';
import { SCHEDULER_FIELDS } from './schedulerFields';
import { type Entries, findObjects, followFields } from './schemaPaths';
import { TIMELINE_FIELDS } from './timelineFields';

export const FIELD_GROUPS: readonly FieldGroup[] = [
  ...DOCUMENT_FIELDS,
  ...CLUSTER_FIELDS,
  ...KUBERNETES_FIELDS,
  ...SCHEDULER_FIELDS,
  ...NODE_FIELDS,
  ...LESSON_FIELDS,
  ...EXPERIMENT_FIELDS,
  ...LAB_FIELDS,
  ...TIMELINE_FIELDS,
];

export const ACTION_GROUPS: readonly FieldGroup[] = Object.entries(ACTION_FIELDS).map(
  ([name, fields]) => ({ title: name, paths: getActionPaths(name), fields }),
);

export interface DescribedField {
  readonly group: FieldGroup;
  /** The field's key in its group, such as `uses.cpu`. */
  readonly key: string;
  /** The last part of the key. */
  readonly name: string;
  readonly description: string;
  /** The objects in which the key ends. Of several alternatives, only some may have the field. */
  readonly objects: readonly Entries[];
}

export const DESCRIBED_FIELDS: readonly DescribedField[] = [
  ...FIELD_GROUPS,
  ...ACTION_GROUPS,
].flatMap((group) => {
  const roots = group.paths.flatMap(findObjects);
  return Object.entries(group.fields).map(([key, description]) => {
    const names = key.split('.');
    const name = names.pop() ?? '';
    return { group, key, name, description, objects: followFields(roots, names) };
  });
});

export function findField(object: Entries, name: string): DescribedField | undefined {
  if (!Object.hasOwn(object, name)) return undefined;
  return DESCRIBED_FIELDS.find((field) => field.name === name && field.objects.includes(object));
}
