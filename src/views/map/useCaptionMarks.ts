import { useMemo, useRef } from 'react';
import type { Caption } from '../../explain/captions/types';
import type { Mark } from '../../viz/marks';
import { addCaption } from './layoutCaption';
import type { MapLayout } from './layoutMap';
import { findSubject, getBoundPod } from './mapCaption';

/**
 * Returns the cluster map's shapes with the highlights for the current caption (one step of the
 * narration). Remembers where the caption's pods were drawn, so a deleted pod leaves an outline.
 */
export function useCaptionMarks(layout: MapLayout, caption: Caption | undefined): readonly Mark[] {
  const lastSeen = useRef(new Map<string, Mark>());
  return useMemo(() => {
    const before = lastSeen.current;
    lastSeen.current = new Map();
    if (caption === undefined) return layout.marks;
    const gonePods: Mark[] = [];
    for (const id of caption.subjects ?? []) {
      if (!id.startsWith('pod/') || id === getBoundPod(caption)) continue;
      const key = `${id} ${layout.width} ${layout.height}`;
      const drawn = findSubject(layout, id);
      const mark = drawn ?? before.get(key);
      // A group or a count is not the pod's own place, so it leaves no outline.
      if (mark?.standsFor) continue;
      if (mark) lastSeen.current.set(key, mark);
      if (mark && !drawn) gonePods.push(mark);
    }
    return addCaption(layout, caption, gonePods);
  }, [layout, caption]);
}
