/** Passes on the work done in a replay, which is not saved. A talk keeps such work in a link. */

import type { LabWork } from '../../scenario/labs/types';
import type { Store } from '../../store/store';

/** The handler of each page, by the page's store. It receives the actions of `saveActions`. */
export const replayWorkHandlers = new WeakMap<Store, (work: LabWork) => void>();
