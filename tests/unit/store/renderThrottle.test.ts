import { describe, expect, it } from 'vitest';
import type { InvariantStatusView } from '../../../src/sim/control-plane/etcd/viewTypes';
import { EMPTY_INSTANT } from '../../../src/store/instant';
import { getRenderSlot, isCrowded } from '../../../src/store/renderThrottle';
import { ViewObjects } from '../../../src/store/viewObjects';

const playing = { state: 'playing', until: null, factor: 1 } as const;

function createInstant(played: number | null, count: number) {
  const lamp = {
    kind: 'lamp',
    violations: [],
    switchedOff: [],
    rules: [],
  } as unknown as InvariantStatusView;
  const objects = ViewObjects.of(
    Array.from({ length: count }, (_, i) => [`flight/${i}`, lamp] as const),
  );
  return { ...EMPTY_INSTANT, played, objects };
}

describe('staggered redrawing', () => {
  it('is off while the run is paused or few messages are in flight', () => {
    for (const shown of [
      { instant: createInstant(7, 500), playback: { state: 'paused' } },
      { instant: createInstant(null, 500), playback: playing },
      { instant: createInstant(7, 140), playback: playing },
    ] as const) {
      expect(isCrowded(shown)).toBe(false);
      expect(getRenderSlot(shown)).toBeNull();
    }
  });

  it('redraws one drawing per frame when many messages are in flight', () => {
    const turns = [0, 1, 2, 3].map((played) =>
      getRenderSlot({ instant: createInstant(played, 141), playback: playing }),
    );
    expect(turns).toEqual(['page', 'inspector', 'page', 'inspector']);
  });
});
