// @vitest-environment happy-dom

import { expect, test, vi } from 'vitest';
import { GLOBAL_HANDLERS, runHandler } from '../../../../src/features/stage/globalCommands';
import type { Session } from '../../../../src/store/services/session';
import { createOrreryStore, type State, select } from '../../../../src/store/store';
import type { View } from '../../../../src/store/view';
import { partial } from '../../../support/partial';

function createContext(view: Partial<View> = {}) {
  return { store: createOrreryStore(view), session: partial<Session>({ pause: vi.fn() }) };
}

test('Escape closes one thing at a time, and ends a presentation last', () => {
  const context = createContext({
    marksOpen: true,
    cutting: { group: [] },
    maximized: true,
    dock: 'why',
    presenting: 'dark',
  });
  select(context.store, { kind: 'event', id: 1 });
  const listOpen = ({ view, selection }: State) =>
    Object.entries({
      marks: view.marksOpen,
      cutting: view.cutting,
      maximized: view.maximized,
      why: view.dock === 'why',
      selection,
      presentation: view.presenting,
    }).flatMap(([name, isOpen]) => (isOpen ? name : []));
  const inOrder = listOpen(context.store.getState());
  expect(inOrder).toHaveLength(6);
  for (const presses of inOrder.keys()) {
    GLOBAL_HANDLERS.escape(context);
    expect(listOpen(context.store.getState())).toEqual(inOrder.slice(presses + 1));
  }
});

test('only a page with a run shows its QR code, and pauses for it', () => {
  const context = createContext();
  GLOBAL_HANDLERS.qr(context);
  expect(context.store.getState().view.qrOpen).toBe(false);
  context.store.setState(partial<State>({ place: { page: 'stage', route: {} } }));
  GLOBAL_HANDLERS.qr(context);
  expect(context.store.getState().view.qrOpen).toBe(true);
  expect(context.session.pause).toHaveBeenCalledOnce();
});

test("a shortcut dismisses the first visit's hint", () => {
  const context = createContext({ hint: true });
  runHandler(GLOBAL_HANDLERS.help, context);
  expect(context.store.getState().view).toMatchObject({ hint: false, keysOpen: true });
});
