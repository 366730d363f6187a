import { vi } from 'vitest';

/**
 * Gives every element that `useSize` observes this size, because happy-dom lays nothing out.
 * `renderAlone` restores the global after the test.
 */
export function stubElementSize(width: number, height: number): void {
  class FixedSizeObserver {
    readonly observe: () => void;
    constructor(notify: (entries: readonly object[]) => void) {
      this.observe = () => notify([{ contentRect: { width, height } }]);
    }
    disconnect(): void {}
  }
  vi.stubGlobal('ResizeObserver', FixedSizeObserver);
}
