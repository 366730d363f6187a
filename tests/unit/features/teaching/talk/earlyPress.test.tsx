// @vitest-environment happy-dom

import { readFileSync } from 'node:fs';
import { expect, onTestFinished, test, vi } from 'vitest';
import { parse } from 'yaml';
import Clicker from '../../../../../src/features/teaching/talk/Clicker';
import { openPart } from '../../../../../src/features/teaching/talk/talkNavigation';
import { formatLink } from '../../../../../src/protocols/link/link';
import { showActivity } from '../../../../../src/store/actions/activity';
import { type Activity, TALK_RULES } from '../../../../../src/store/activity';
import { pressKey } from '../../../../support/controls';
import { partial } from '../../../../support/partial';
import { renderAlone } from '../../../../support/renderAlone';
import { openApp } from '../../../../support/testApp';

test("a press reaches a talk's own guide as soon as that is on screen", async () => {
  const app = await openApp('#/talk');
  const { store, address } = app;
  onTestFinished(() => app.session.close());
  const document = parse(readFileSync('tests/unit/scenario/fixtures/v1-guide.yaml', 'utf8'));
  const target = await formatLink({ route: { kind: 'custom', document }, view: {} });
  // What follows the opening of a moment loads code, and so may end after the guide has appeared.
  const { open } = address;
  vi.spyOn(address, 'open').mockImplementation((link, extras) =>
    open(link, { ...extras, afterOpen: () => new Promise(() => {}) }),
  );
  openPart(app, { version: 1, title: '', parts: [{ kind: 'moment', target, minutes: 1 }] }, 0);
  await expect.poll(() => store.getState().place.page).toBe('lab');
  const next = vi.fn(() => true);
  showActivity(store, partial<Activity>({ kind: 'guide', rules: TALK_RULES, answers: [], next }));
  renderAlone(<Clicker />, app);
  await pressKey('PageDown');
  await expect.poll(() => next.mock.calls.length).toBe(1);
});
