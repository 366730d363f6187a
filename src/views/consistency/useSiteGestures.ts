import { useContext, useState } from 'react';
import { CaptionContext } from '../../hooks/captionContext';
import type { HandleListener } from '../../viz/useHandles';
import type { SiteGestures } from './sitesLayout';

/** What the stores' picture shows besides the run: a drag in progress, and the current caption. */
export function useSiteGestures(): { gestures: SiteGestures; onHandle: HandleListener } {
  const shownCaption = useContext(CaptionContext);
  const [draggedIndex, setDraggedIndex] = useState<number>();
  const onHandle: HandleListener = ({ key, index, phase }) => {
    if (key === 'distance') setDraggedIndex(phase === 'moving' ? index : undefined);
  };
  return { gestures: { shownCaption, draggedIndex }, onHandle };
}
