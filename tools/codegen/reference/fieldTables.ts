/** Formats the table of an object's fields. */

import {
  DESCRIBED_FIELDS,
  type DescribedField,
  findField,
} from '../../../src/scenario/reference/fieldDescriptions';
import type { FieldGroup } from '../../../src/scenario/reference/fieldGroup';
import type { Entries } from '../../../src/scenario/reference/schemaPaths';
import { TIMELINE_FIELDS } from '../../../src/scenario/reference/timelineFields';
import { formatType } from './fieldTypes';
import { formatCode, formatLink, formatTable } from './markdown';

export function formatFieldTable(group: FieldGroup): string {
  const rows = DESCRIBED_FIELDS.filter((field) => field.group === group).map((field) => {
    const schemas = field.objects.flatMap((object) => object[field.name] ?? []);
    // The actions have a section of their own.
    const type =
      field.key === 'do' && TIMELINE_FIELDS.includes(group)
        ? formatLink('action', '', 'All actions')
        : formatType(schemas, (object) => linkObject(object, group));
    return [formatCode([field.key]), type, formatDefault(field), field.description];
  });
  return formatTable(['Field', 'Type', 'Default', 'Description'], rows);
}

/** Names those fields of an object of the `known` tables that other tables describe. */
export function formatSharedFields(object: Entries, known: readonly FieldGroup[]): string {
  const fields = Object.keys(object).flatMap((name) => findField(object, name) ?? []);
  const groups = new Set(fields.map(({ group }) => group).filter((g) => !known.includes(g)));
  const parts = [...groups].map((group) => {
    const names = fields.filter((field) => field.group === group).map(({ name }) => name);
    return `${formatCode(names)} (see ${linkGroup(group)})`;
  });
  const isKnown = fields.some(({ group }) => known.includes(group));
  return parts.length === 0 || !isKnown ? '' : `It also takes ${parts.join(', and ')}.`;
}

function formatDefault({ objects, name }: DescribedField): string {
  const schemas = objects.map((object) => object[name]);
  if (schemas.every((schema) => schema && !schema.type.endsWith('optional'))) return 'required';
  const value = schemas.find((schema) => schema?.default !== undefined)?.default ?? '';
  const text = typeof value === 'string' ? value : JSON.stringify(value);
  return ['', '[]', '{}'].includes(text) ? '' : formatCode([text]);
}

/** An object belongs to the table that is most specific to it: the one with the fewest paths. */
function linkObject(object: Entries, current: FieldGroup): string | null {
  if (object.do?.literal !== undefined) return formatLink('action', 'actions.md', 'Actions');
  const [field] = Object.keys(object)
    .flatMap((name) => findField(object, name) ?? [])
    .sort((a, b) => a.group.paths.length - b.group.paths.length);
  const isNested = field?.group === current && field.key !== field.name;
  return field === undefined || isNested ? null : linkGroup(field.group);
}

function linkGroup(group: FieldGroup): string {
  const page = TIMELINE_FIELDS.includes(group) ? 'actions.md' : 'fields.md';
  return formatLink(group.title, page, group.title);
}
