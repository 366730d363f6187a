import { type ReactNode, useDeferredValue, useEffect } from 'react';
import { useStore } from 'zustand';
import { lazyComponent } from '../../../hooks/lazyModule';
import { useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import { getStory } from './story';

// Naming an action needs the actions' definitions, which load after the first picture.
const StorySteps = lazyComponent(() => import('./StorySteps'));

/** The bar's track for the open run. A short bar counts the marks instead of drawing them. */
export function StoryTrack({ isShort }: { readonly isShort: boolean }): ReactNode {
  const { store, session } = useOrrery();
  const story = getStory({ store, session });
  useEffect(() => story.start(), [story]);
  // The picture answers the first touch before the marks appear.
  const hasMarks = useDeferredValue(useStore(story.markStore, ({ marks }) => marks.length > 0));
  // Next and Back go to a comparison's own stops, and its picture has no captions.
  const isCompared = useOrreryState(({ comparison }) => comparison?.start != null);
  return hasMarks && !isCompared && <StorySteps story={story} isShort={isShort} />;
}
