/** Store actions for the captions that tell what follows from a touch. */

import type { Caption } from '../../player/captions/types';
import { countCaptionsBefore } from '../captions';
import type { Store } from '../store';

/** Replaces the captions that are later than `after`. */
export function replaceCaptions(store: Store, after: number, later: readonly Caption[]): void {
  const { captions } = store.getState();
  const kept = captions.list.filter(({ at }) => at <= after);
  if (later.length === 0 && kept.length === captions.list.length) return;
  store.setState({ captions: { ...captions, list: [...kept, ...later] } });
}

/** Drops the captions from the time at which another branch differs. */
export function dropCaptionsFrom(store: Store, from: number): void {
  const { list, ofOtherPanels, hold } = store.getState().captions;
  const isShared = ({ at }: Caption) => at < from;
  store.setState({
    captions: { list: list.filter(isShared), ofOtherPanels: ofOtherPanels.filter(isShared), hold },
  });
}

/** Makes room for another panel's captions. What has been ticked stays ticked. */
export function setCaptionsAside(store: Store): void {
  const { list, ofOtherPanels } = store.getState().captions;
  const isNew = ({ at, kind }: Caption) =>
    !ofOtherPanels.some((other) => other.at === at && other.kind === kind);
  const added = list.filter((caption) => caption.outcomes !== undefined && isNew(caption));
  store.setState({
    captions: { list: [], ofOtherPanels: [...ofOtherPanels, ...added], hold: null },
  });
}

/** Shows one of the listed captions, as soon as the cursor is at it. */
export function holdCaption(store: Store, caption: Caption, progress: number): void {
  const { captions } = store.getState();
  const { at, eventCount } = caption;
  const offset = captions.list.indexOf(caption) - countCaptionsBefore(captions.list, caption);
  store.setState({ captions: { ...captions, hold: { at, eventCount, offset, progress } } });
}

/** Starts with the first caption at the cursor, which may have yet to be listed. */
export function holdFirstCaption(store: Store): void {
  const { captions, instant } = store.getState();
  const { at, eventCount } = instant;
  store.setState({ captions: { ...captions, hold: { at, eventCount, offset: 0, progress: 0 } } });
}
