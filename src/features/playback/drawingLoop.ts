/** Requests animation frames only while something is playing. */

interface DrawingLoop {
  start(): void;
  stop(): void;
}

export interface FrameClock {
  request(callback: (millis: number) => void): number;
  cancel(handle: number): void;
}

export const browserClock: FrameClock = {
  request: (callback) => requestAnimationFrame(callback),
  cancel: (handle) => cancelAnimationFrame(handle),
};

/** `onTick` receives the wall-clock seconds since the previous tick. */
export function createDrawingLoop(
  clock: FrameClock,
  onTick: (seconds: number) => void,
): DrawingLoop {
  let handle: number | null = null;
  let lastTickAt: number | null = null;

  function tick(now: number): void {
    handle = clock.request(tick);
    const seconds = lastTickAt === null ? 0 : (now - lastTickAt) / 1000;
    lastTickAt = now;
    if (seconds > 0) onTick(seconds);
  }

  return {
    start() {
      if (handle === null) handle = clock.request(tick);
    },
    stop() {
      if (handle !== null) clock.cancel(handle);
      handle = null;
      lastTickAt = null;
    },
  };
}
