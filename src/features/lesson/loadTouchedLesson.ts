import { lazyImport } from '../../hooks/lazyModule';

/** A lesson's first load has none of the code that plays a touch. */
export const loadTouchedLesson = lazyImport(() => import('./TouchedLesson'));
