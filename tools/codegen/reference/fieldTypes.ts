/** Puts a field's schema into words, for the column "Type". */

import { type SchemaNode, unwrapAlternatives } from '../../../src/scenario/format/findings';
import { figureName, momentRef } from '../../../src/scenario/format/sceneSchema';
import type { Entries } from '../../../src/scenario/reference/schemaPaths';
import { bilingual, latency } from '../../../src/sim/kube/config/valueSchemas';
import { formatCode } from './markdown';

/** Returns the link to the table of an object's fields, or null if they follow in this table. */
type LinkObject = (object: Entries) => string | null;

/** A pipe copies its schema, so these are recognized by their options. */
const NAMED_TYPES = new Map<unknown, string>([
  [bilingual.options, '[text](fields.md#texts)'],
  [momentRef.options, '[time](fields.md#times)'],
  [latency.options, '[latency](fields.md#latency)'],
  [figureName.options, '[figure](figures.md)'],
]);

export function formatType(schemas: readonly SchemaNode[], link: LinkObject): string {
  const types = schemas.flatMap((schema) => listTypes(schema, link));
  return [...new Set(types)].join(' or ');
}

function listTypes(schema: SchemaNode, link: LinkObject): string[] {
  const { type, wrapped, options = [], entries, item, value, literal } = schema;
  const named = NAMED_TYPES.get(schema.options);
  if (named !== undefined) return [named];
  if (wrapped) return listTypes(wrapped, link);
  if (entries) return [link(entries) ?? 'map'];
  if (item) return [`list${formatLength(schema)}${formatItems(item, link)}`];
  if (value) return [`map${formatItems(value, link)}`];
  switch (type) {
    case 'union':
    case 'variant':
      return options.flatMap((option) => listTypes(option as SchemaNode, link));
    case 'picklist':
      return [formatCode(options.filter((option) => option !== ''))];
    case 'literal':
      return literal === '' ? [] : [formatCode([literal])];
    case 'number':
      return [`${findStep(schema, 'integer') ? 'integer' : 'number'}${formatRange(schema)}`];
    case 'string':
      return [String(findStep(schema, 'regex')?.requirement).includes('us|ms') ? 'duration' : type];
    case 'tuple':
      return ['two names'];
    case 'unknown': {
      const [longForm] = unwrapAlternatives(schema);
      return longForm?.entries ? listTypes(longForm, link) : ['any'];
    }
    default:
      return [type];
  }
}

function formatItems(item: SchemaNode, link: LinkObject): string {
  const type = formatType([item], link);
  return type === 'any' ? '' : `: ${type}`;
}

function formatLength(list: SchemaNode): string {
  const max = findStep(list, 'max_length')?.requirement;
  return max === undefined ? '' : ` of up to ${max}`;
}

function formatRange(number: SchemaNode): string {
  const [min, max] = ['min_value', 'max_value'].map((type) => findStep(number, type)?.requirement);
  return `${min === undefined ? '' : ` from ${min}`}${max === undefined ? '' : ` to ${max}`}`;
}

/** A pipe starts with the schema that it extends, which may be a pipe too. */
function findStep({ pipe = [] }: SchemaNode, type: string): SchemaNode | undefined {
  return pipe.find((step) => step.type === type) ?? (pipe[0] && findStep(pipe[0], type));
}
