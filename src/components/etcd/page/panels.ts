import { figure, type ObjectSource, panel, type Variant } from '../../panel';

/** The members' ring, with their logs under it. */
export const raft = panel({
  name: 'raft',
  title: { en: 'Raft', ko: 'Raft' },
  area: 'main',
  least: { width: 336, height: 324 },
  half: { width: 404, height: 324 },
  most: 392,
  offered: ({ lab }) => lab === null,
  load: () => import('./RaftPanel'),
  foot: {
    title: { en: 'Logs', ko: '로그' },
    least: (objects, variant) => ({ width: 300, height: heightOfLogs(objects, variant) }),
    load: () => import('./LogPanel'),
  },
});

/** The same ring as a lesson's picture. */
export const ring = figure({
  name: 'ring',
  layers: [
    'members',
    'leader',
    'timers',
    'votes',
    'terms',
    'values',
    'clients',
    'majority',
    'copies',
    'file',
    'disks',
    'voters',
    'newcomer',
    'supposed',
    'removed',
    'rivals',
    'logs',
    'entries',
    'latest',
    'empty',
    'distances',
    'ownTerms',
    'titled',
    'leases',
    'preVote',
    'ownTermCommit',
    'persistBeforeAnswer',
  ],
  usual: ['members', 'leader', 'clients', 'values'],
  asks: 'beside',
  load: () => import('./RingFigure'),
  numbers: async () => (await import('./RingFigure')).numbersOf,
});

/** The store's axis of revisions as a lesson's picture, with the members that have it and the clients that watch. */
export const revisions = figure({
  name: 'revisions',
  layers: ['revisions', 'members', 'watches', 'apiserver'],
  asks: 'below',
  load: () => import('./RevisionsFigure'),
});

/** Keys, revisions, watches and leases of one member. */
export const store = panel({
  name: 'etcd',
  title: { en: 'Store', ko: '저장소' },
  area: 'main',
  least: { width: 504, height: 240 },
  half: { width: 404, height: 240 },
  isLong: true,
  offered: ({ lab }) => lab === null,
  asked: {
    open: {
      en: 'Look into the etcd store: keys and revisions',
      ko: 'etcd 저장소 보기: 키와 리비전',
    },
    close: { en: 'Close the etcd browser', ko: 'etcd 브라우저 닫기' },
    words: 'etcd browser key value store panel 브라우저 키 값 패널',
  },
  load: () => import('./StoreBrowser'),
});

/** A head, the line of indices, a row for each member, and on a desk a legend. */
function heightOfLogs(objects: ObjectSource, variant: Variant): number {
  const members = [...objects.values()].filter(({ kind }) => kind === 'member').length;
  const drawing = 52 + 32 * members;
  return variant === 'projector' ? 32 + 1.5 * drawing : 24 + drawing + 42;
}
