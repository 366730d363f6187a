import { type ReactNode, useMemo } from 'react';
import { CaptionContext } from '../../hooks/captionContext';
import { useOrreryState } from '../../hooks/useOrrery';
import { getCaptionHold, getCurrentCaption } from '../../store/captions';
import type { State } from '../../store/store';

interface Props {
  /** Gives no caption, so that nothing in the picture is stressed. */
  readonly isMuted?: boolean | undefined;
  readonly children: ReactNode;
}

/** Gives the caption at the cursor to a picture and to what stands beside it. */
export function CaptionProvider({ isMuted, children }: Props) {
  const caption = useOrreryState(getCurrentCaption);
  const progress = useOrreryState(getProgress);
  const shown = useMemo(() => caption && { caption, progress }, [caption, progress]);
  return <CaptionContext value={isMuted ? null : shown}>{children}</CaptionContext>;
}

function getProgress(state: State): number {
  const caption = getCurrentCaption(state);
  const isHeld = caption?.at === state.instant.at && caption.holdSeconds > 0;
  return isHeld && !state.view.reducedMotion ? (getCaptionHold(state)?.progress ?? 1) : 1;
}
