import * as v from 'valibot';
import { expect, test } from 'vitest';
import { engineFields, getCommandEngine } from '../../../src/actions/commandEngine';

test.each([
  [{}, undefined],
  [{ legacyShell: false }, undefined],
  [{ legacyShell: true }, 15],
  [{ engine: 17, legacyShell: true }, 17],
])('the saved command %j runs as in engine %s', (command, engine) => {
  expect(getCommandEngine(command)).toBe(engine);
});

test('a command cannot name an engine before 15', () => {
  expect([14, 15].map((engine) => v.is(engineFields.engine, engine))).toEqual([false, true]);
});
