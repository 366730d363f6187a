import { figure, panel } from '../../panel';

/** Several stores side by side: what their clients got, and what that makes of them. */
export const laboratory = panel({
  name: 'cap',
  title: { en: 'Laboratory', ko: '실험실' },
  area: 'main',
  // Two stores beside one another.
  least: { width: 630, height: 480 },
  half: { width: 404, height: 480 },
  isLong: true,
  offered: ({ lab }) => lab !== null,
  load: () => import('./LaboratoryPanel'),
});

/** The same stores as a lesson's picture: a row of machines each, with who reads or writes at its ends. */
export const stores = figure({
  name: 'stores',
  layers: [
    'names',
    'strict',
    'local',
    'first',
    'second',
    'third',
    'places',
    'readers',
    'writers',
    'values',
    'owners',
    'aboard',
    'copies',
    'clocks',
    'answers',
    'times',
    'letters',
    'alone',
    'lost',
    'stale',
    'plane',
  ],
  usual: ['names', 'readers', 'answers'],
  asks: 'below',
  load: () => import('./StoresFigure'),
  numbers: async () => (await import('./StoresFigure')).numbersOf,
});
