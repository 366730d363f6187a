import { type ReactNode, useMemo } from 'react';
import { CaptionContext } from '../../hooks/captionContext';
import { useOrreryState } from '../../hooks/useOrrery';
import { getCaptionHold, getCurrentCaption } from '../../store/captions';
import type { State } from '../../store/store';

/** Gives the caption at the cursor to a picture and to what stands beside it. */
export function CaptionProvider({ children }: { readonly children: ReactNode }) {
  const caption = useOrreryState(getCurrentCaption);
  const progress = useOrreryState(getProgress);
  const shown = useMemo(() => caption && { caption, progress }, [caption, progress]);
  return <CaptionContext value={shown}>{children}</CaptionContext>;
}

function getProgress(state: State): number {
  const caption = getCurrentCaption(state);
  const isHeld = caption?.at === state.instant.at && caption.holdSeconds > 0;
  return isHeld && !state.view.reducedMotion ? (getCaptionHold(state)?.progress ?? 1) : 1;
}
