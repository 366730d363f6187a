/** Generates CustomResourceDefinitions, and objects for them. */

import type { CrdSchema } from '../../../src/sim/control-plane/apiserver/kinds/schemaRules';
import type { HttpStep } from '../http/step';
import { applyEdits, generateEdits } from '../kubernetes/edits';
import { GENERATED_GROUP } from '../kubernetes/masks';
import type { Random } from '../random';
import { FORMAT_SAMPLES } from './formats';
import { generateSchema, generateValue, RESOURCE_FIELDS } from './schemas';

const DEFINITIONS = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions';
const OBJECTS = `/apis/${GENERATED_GROUP}/v1/namespaces/default/things`;

function buildDefinition(properties: object) {
  const schema = { openAPIV3Schema: { type: 'object', properties } };
  return {
    metadata: { name: `things.${GENERATED_GROUP}` },
    spec: {
      group: GENERATED_GROUP,
      scope: 'Namespaced',
      names: { plural: 'things', kind: 'Thing' },
      versions: [{ name: 'v1', served: true, storage: true, schema }],
    },
  };
}

const TEXT = { type: 'string' };
const VERSION = {
  name: 'v1',
  served: true,
  storage: true,
  deprecated: true,
  deprecationWarning: 'use v2',
  schema: { openAPIV3Schema: { type: 'object', properties: { color: TEXT } } },
  subresources: {
    status: {},
    scale: {
      specReplicasPath: '.spec.size',
      statusReplicasPath: '.status.size',
      labelSelectorPath: '.status.pods',
    },
  },
  additionalPrinterColumns: [
    { name: 'Color', type: 'string', format: 'byte', priority: 1, jsonPath: '.color' },
  ],
  selectableFields: [{ jsonPath: '.color' }],
};
const CONVERSION = {
  strategy: 'Webhook',
  webhook: {
    conversionReviewVersions: ['v1', 'v2'],
    clientConfig: { service: { namespace: 'default', name: 'convert', path: '/a', port: 443 } },
  },
};

const DEFINITION_GENERATORS: readonly ((random: Random) => unknown)[] = [
  (random) =>
    buildDefinition({
      spec: generateSchema(random, { mistakes: 0.4, rules: 0 }, random.integer(0, 3)),
      ...(random.chance(0.1) && random.pick(RESOURCE_FIELDS)),
    }),
  (random) =>
    buildDefinition({
      spec: generateSchema(random, { mistakes: 0, rules: 0.5 }, random.integer(0, 3)),
    }),
  // With so many items, the factor in the error shows a rule's exact cost.
  (random) =>
    buildDefinition({
      spec: {
        type: 'array',
        maxItems: 2_000_000,
        items: generateSchema(
          random,
          { mistakes: 0, rules: 0.9, isBounded: true },
          random.integer(0, 1),
        ),
      },
    }),
  (random) => {
    const { metadata, spec } = buildDefinition({});
    const full = {
      apiVersion: 'apiextensions.k8s.io/v1',
      kind: 'CustomResourceDefinition',
      metadata,
      spec: { ...spec, versions: [VERSION], conversion: CONVERSION },
    };
    return applyEdits(full, generateEdits(random, full));
  },
];

export function generateDefinitions(random: Random): HttpStep[] {
  return random.list(100, 100, () => {
    const body = random.pick(DEFINITION_GENERATORS)(random);
    return { method: 'POST', path: `${DEFINITIONS}?dryRun=All`, body };
  });
}

export function generateObjects(random: Random): HttpStep[] {
  const rules = random.pick([0, 0.4]);
  const fields = [
    ...random.list(
      8,
      8,
      (): CrdSchema => ({ type: 'string', format: random.pick(Object.keys(FORMAT_SAMPLES)) }),
    ),
    ...random.list(16, 16, () =>
      generateSchema(random, { mistakes: 0, rules, isBounded: rules > 0 }, random.integer(0, 2)),
    ),
  ].map((schema, i) => [`f${i}`, schema] as const);
  const spec = { type: 'object', properties: Object.fromEntries(fields) };
  // These are patches, because the real server delays a create while its definition is new.
  const generateWrites = (count: number, query: string) =>
    random.list(count, count, (): HttpStep => {
      const [name, schema] = random.pick(fields);
      const body = [{ op: 'add', path: `/spec/${name}`, value: generateValue(random, schema) }];
      const headers = { 'content-type': 'application/json-patch+json' };
      return { method: 'PATCH', path: `${OBJECTS}/old${query}`, body, headers };
    });
  const build = (name: string, values: object) => ({
    apiVersion: `${GENERATED_GROUP}/v1`,
    kind: 'Thing',
    metadata: { name },
    spec: values,
  });
  return [
    { method: 'POST', path: DEFINITIONS, body: buildDefinition({ spec }) },
    { method: 'POST', path: OBJECTS, body: build('old', {}) },
    ...generateWrites(120, '?dryRun=All'),
    ...generateWrites(20, ''),
  ];
}
