/** The sentence, the picture and the statechart of the opened controller manager agree. */

import { expect, test } from 'vitest';
import { observeWorld } from '../../../../../src/sim/cluster/assembly/observer';
import { getControllerMachine } from '../../../../../src/views/charts/folded/chartRequest';
import {
  chooseFamilyMachine,
  getCaptionFamily,
  getControllerFamily,
  listSheets,
} from '../../../../../src/views/controller-manager/objects/objectRows';
import { bootPicture, playPresses } from '../../../../support/gestures';
import { OBJECTS } from '../../../explain/captions/inside/pictures';

const booted = bootPicture(OBJECTS);

test.each([0.000_001, 0.001, 0.01])(
  'eight presses of +, %d s apart, are told with the drawn counts',
  (gap) => {
    const presses = Array.from({ length: 8 }, (_, i) => [22 + i * gap, 'increase/'] as const);
    const { history, captions } = playPresses(OBJECTS, booted, presses);
    const compared = captions.filter(({ kind, at }) => kind === 'compare' && at >= 22e6);
    expect(compared.at(-1)?.sentence?.en).toContain('wants 11');
    for (const { at, eventCount, sentence } of compared) {
      const world = history.worldAt(eventCount);
      const objects = observeWorld(world, at, (id) => history.event(id), history.runContext);
      const [, wants, has] = /wants (\d+).* has (\d+)/.exec(sentence?.en ?? '') ?? [];
      expect(listSheets('replicaSet', objects, 'en')[0]?.summaries[0]).toBe(
        `wants ${wants}, has ${has}`,
      );
    }
  },
);

test('after a node is switched off, the statechart is always of a controller in the picture', () => {
  const { captions } = playPresses(OBJECTS, booted, [[22, { do: 'crash', target: 'node-b' }]]);
  const pairs = captions.map((_, i) => {
    const told = captions.slice(0, i + 1);
    const family = told.map(getCaptionFamily).findLast(Boolean) ?? null;
    const acting = told.map(getControllerMachine).findLast(Boolean) ?? null;
    return { family: family ?? 'shop', acting, machine: chooseFamilyMachine(family, acting) };
  });
  expect(pairs).toContainEqual({ family: 'node', acting: 'endpointSlice', machine: 'node' });
  for (const { family, machine } of pairs)
    expect(getControllerFamily(machine ?? 'deployment')).toBe(family);
});
