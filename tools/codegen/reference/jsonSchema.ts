/** Writes public/schema/orrery-v1.json from the scenario's schema and its fields' descriptions. */

import { toJsonSchema } from '@valibot/to-json-schema';
import { condition } from '../../../src/scenario/format/conditionSchema';
import type { SchemaNode } from '../../../src/scenario/format/findings';
import { fact, momentRef, test } from '../../../src/scenario/format/sceneSchema';
import { documentSchema } from '../../../src/scenario/format/schema';
import { findField } from '../../../src/scenario/reference/fieldDescriptions';
import { bilingual, latency } from '../../../src/sim/kube/config/valueSchemas';

export function formatJsonSchema(): string {
  const schema = toJsonSchema(documentSchema, {
    typeMode: 'input',
    errorMode: 'ignore',
    // Without these, each use would repeat the schema with all its descriptions.
    definitions: { condition, fact, test, time: momentRef, text: bilingual, latency },
    overrideSchema: ({ valibotSchema, jsonSchema }) => {
      const { entries } = valibotSchema as SchemaNode;
      if (entries === undefined || jsonSchema.properties === undefined) return undefined;
      const properties = Object.entries(jsonSchema.properties).map(([name, property]) => [
        name,
        { ...(property as object), description: findField(entries, name)?.description },
      ]);
      return { ...jsonSchema, properties: Object.fromEntries(properties) };
    },
  });
  return `${JSON.stringify({ $id: 'orrery-v1.json', title: 'Orrery scenario, orrery/v1', ...schema })}\n`;
}
