import { expect, test } from 'vitest';
import { highlightHandle } from '../../../../../src/features/pages/palette/gestures/highlightHandle';
import { createOrreryStore, type State } from '../../../../../src/store/store';

test.each<[string, Partial<State>, string | null]>([
  ['stays when the run is extended', { runId: 7 }, 'cut/scheduler'],
  ['goes when a link opens', { linkCount: 7 }, null],
  ['goes when something is selected', { selection: { kind: 'event', id: 1 } }, null],
])('the mark on a found handle %s', (_, changes, pointed) => {
  const store = createOrreryStore({});
  const isHighlighted = highlightHandle(store, 'cut/scheduler');
  store.setState(changes);
  expect(store.getState().view.pointedHandle).toBe(pointed);
  expect(isHighlighted()).toBe(pointed !== null);
});
