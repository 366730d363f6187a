// @vitest-environment happy-dom

import { expect, test } from 'vitest';
import { OpeningButton } from '../../../../../src/features/pages/home/OpeningButton';
import { useIsChapterOpening } from '../../../../../src/features/pages/home/useIsChapterOpening';
import { createOrreryStore, type State } from '../../../../../src/store/store';
import { partial } from '../../../../support/partial';
import { renderAlone, renderHook } from '../../../../support/renderAlone';

const createStoreAt = (stop: string) =>
  createOrreryStore({}, [{ lesson: stop, step: 0, isFinished: true }]);

test("the button of a chapter's opening leads to the chapter's first lesson", () => {
  const { container } = renderAlone(<OpeningButton />, {
    store: createStoreAt('picture-filtering'),
  });
  expect(container.querySelector('a')?.getAttribute('href')).toBe('#/s/feasible');
});

test.each([
  { stop: 'picture-filtering', picture: 'try-placement', isOpening: true },
  // This chapter's link has a query, which opens etcd on the map.
  { stop: 'picture-load', picture: 'try-cluster', isOpening: true },
  { stop: 'picture-filtering', picture: 'try-cluster', isOpening: false },
  { stop: 'feasible', picture: 'try-placement', isOpening: false },
])("after $stop, $picture is a chapter's opening: $isOpening", ({ stop, picture, isOpening }) => {
  const store = createStoreAt(stop);
  store.setState({ place: partial<State['place']>({ page: 'stage', route: { id: picture } }) });
  expect(renderHook(useIsChapterOpening, undefined, { store }).read()).toBe(isOpening);
});
