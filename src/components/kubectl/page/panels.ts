import { figure, panel } from '../../panel';

/** A stored object between the copies that two people have of it. */
export const copies = figure({
  name: 'copies',
  layers: ['stored', 'copies', 'answers'],
  usual: ['stored', 'copies', 'answers'],
  asks: 'below',
  glides: true,
  load: () => import('./CopiesFigure'),
});

/** The figure above, on the viewer's branch. */
export const copiesPicture = panel({
  name: 'copies',
  title: { en: 'Picture', ko: '그림' },
  area: 'main',
  least: { width: 680, height: 360 },
  half: { width: 340, height: 200 },
  insteadOf: 'cluster',
  figure: 'copies',
  offered: ({ kube }) => kube !== null,
  load: async () => ({ default: (await import('./CopiesFigure')).CopiesPanel }),
});
