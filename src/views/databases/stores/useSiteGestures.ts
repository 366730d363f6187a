import { useContext, useState } from 'react';
import { CaptionContext } from '../../../hooks/captionContext';
import type { HandleListener } from '../../../viz/useHandles';
import type { SiteGestures } from './sitesLayout';

/**
 * UI state for the two-site picture (sitesLayout.ts): the current caption, and the latency option
 * to which the user is dragging the second site. Pass `onHandle` to the drawing to track the drag.
 */
export function useSiteGestures(): { gestures: SiteGestures; onHandle: HandleListener } {
  const shownCaption = useContext(CaptionContext);
  const [draggedIndex, setDraggedIndex] = useState<number>();
  const onHandle: HandleListener = ({ key, index, phase }) => {
    if (key === 'distance') setDraggedIndex(phase === 'moving' ? index : undefined);
  };
  return { gestures: { shownCaption, draggedIndex }, onHandle };
}
