import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { FIGURES } from '../../../../src/scenario/format/figures';
import { DESCRIBED_FIELDS, findField } from '../../../../src/scenario/reference/fieldDescriptions';
import { FIGURE_DESCRIPTIONS } from '../../../../src/scenario/reference/figureDescriptions';
import {
  type Entries,
  findObjects,
  listObjects,
} from '../../../../src/scenario/reference/schemaPaths';

/** Every object of the format, with one of the paths at which it occurs. */
const objects = new Map<Entries, string>(findObjects('').map((root) => [root, '']));
// A Map's iterator also visits what is added meanwhile.
for (const [object, path] of objects)
  for (const [name, schema] of Object.entries(object))
    for (const inner of listObjects(schema))
      if (!objects.has(inner)) objects.set(inner, `${path}${name}.`);

test('every field has exactly one description', () => {
  const wrong = [...objects].flatMap(([object, path]) =>
    Object.keys(object)
      .filter((name) => {
        const fields = DESCRIBED_FIELDS.filter(
          (f) => f.name === name && f.objects.includes(object),
        );
        return fields.length !== 1;
      })
      .map((name) => path + name),
  );
  expect(objects.size).toBeGreaterThan(300);
  expect(wrong, 'describe these fields in src/scenario/reference').toEqual([]);
});

test('every description belongs to a field', () => {
  const unused = DESCRIBED_FIELDS.filter(
    (field) => !field.objects.some((object) => findField(object, field.name) === field),
  );
  expect(unused.map(({ group, key }) => `${group.title}: ${key}`)).toEqual([]);
});

test.each(FIGURES)('exactly the layers of the figure $name are described', ({ name, layers }) => {
  expect(Object.keys(FIGURE_DESCRIPTIONS[name].layers).sort()).toEqual([...layers].sort());
});

test('the published JSON Schema carries the descriptions', () => {
  const { properties, $defs } = JSON.parse(readFileSync('public/schema/orrery-v1.json', 'utf8'));
  expect(properties.cluster.properties.etcd.properties.fsync.description).toContain('durable');
  expect($defs.condition.properties.orAt.description).toContain('deadline');
});
