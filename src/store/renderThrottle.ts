/**
 * Throttles rendering while a run plays with very many messages in flight. The run is then drawn
 * every second display frame: one frame computes and draws, the next lays out and paints. The
 * inspector and the rest of the page take turns. The ring is drawn every time. When playback
 * stops, everything is up to date.
 */
import { isPlaying } from './playback';
import type { State } from './store';

export type RenderSlot = 'page' | 'inspector';

const SLOT_ORDER: readonly RenderSlot[] = ['page', 'inspector'];
/** With more objects than this, mostly messages, single ones cannot be followed anyway. */
const CROWDED_OBJECT_COUNT = 140;

type ThrottleState = Pick<State, 'instant' | 'playback'>;

/** Whether the run is drawn only every second frame. */
export function isCrowded({ instant, playback }: ThrottleState): boolean {
  return (
    instant.played !== null && instant.objects.size > CROWDED_OBJECT_COUNT && isPlaying(playback)
  );
}

/** Returns which part may render in this frame; null means all. */
export function getRenderSlot(state: ThrottleState): RenderSlot | null {
  return isCrowded(state)
    ? (SLOT_ORDER[(state.instant.played ?? 0) % SLOT_ORDER.length] ?? null)
    : null;
}
