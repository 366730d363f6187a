/** @vitest-environment happy-dom */

import { expect, onTestFinished, test } from 'vitest';
import { ENGINE, formatLink } from '../../../../src/protocols/link/link';
import { MAX_ACTIONS } from '../../../../src/scenario/format/actionLimit';
import { openApp } from '../../../support/testApp';

test('a run opens with the actions that fit, and takes another only before its last', async () => {
  const actions = Array.from({ length: MAX_ACTIONS + 5 }, () => [10, 'heal', {}]);
  const link = await formatLink({
    route: { kind: 'scenario', id: 'minority-leader' },
    view: { actions, engine: ENGINE, t: 1e6, free: true },
  });
  const { store, session } = await openApp(link);
  onTestFinished(() => session.close());
  const countActions = () => store.getState().run?.input.actions.length;
  expect(store.getState().place).toMatchObject({ notice: { problems: [{ kind: 'actionLimit' }] } });
  await session.act([{ do: 'heal' }]);
  expect(countActions()).toBe(MAX_ACTIONS);
  session.pauseAndSeek({ at: 15 });
  await session.waitUntilSettled();
  await session.act([{ do: 'heal' }]);
  expect(countActions()).toBe(2);
});
