import { expect, test } from 'vitest';
import { TryList } from '../../../../src/features/stage/TryList';
import { renderAlone } from '../../../support/renderAlone';

// @vitest-environment happy-dom

test('a screen reader hears which tries are done, and which is next', () => {
  const tries = ['Stop', 'Cut', 'Heal'].map((en) => ({ outcome: en, text: { en, ko: en } }));
  const { listTexts } = renderAlone(<TryList scenario={{ tries }} outcomes={['Stop']} />);
  expect(listTexts('[data-try]')).toEqual(['Done: Stop', 'Cut', 'Heal']);
  expect(listTexts('[aria-current]')).toEqual(['Cut']);
});

test('an open try has a bullet, and no ring that looks like a checkbox', () => {
  const tries = ['Stop', 'Cut'].map((en) => ({ outcome: en, text: { en, ko: en } }));
  renderAlone(<TryList scenario={{ tries }} outcomes={['Stop']} />);
  const radii = [...document.querySelectorAll('circle')].map((it) => it.getAttribute('r'));
  expect(radii).toEqual(['11', '3']);
});
