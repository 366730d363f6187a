// The library remembers the Date constructor when it loads, so it must load before that is replaced.
import '@marcbachmann/cel-js';
import { afterEach, beforeEach } from 'vitest';

/**
 * Makes the wall clock and Math.random() throw during simulation tests, because a model that uses
 * them is not deterministic.
 */
const RealDate = Date;
const realRandom = Math.random;

class ThrowingDate extends RealDate {
  constructor(...args: unknown[]) {
    if (args.length === 0) throw new Error('new Date() in the simulation: time is virtual');
    super(...(args as [number]));
    // The CEL library recognizes a timestamp by its constructor.
    Object.setPrototypeOf(this, RealDate.prototype);
  }

  static override now(): number {
    throw new Error('Date.now() in the simulation: time is virtual');
  }
}

const SIMULATION_TEST_PATH =
  /^tests\/(?:conformance|unit\/(?:actions|explain|sim|scenario|player|protocols))\//;

beforeEach(({ task }) => {
  if (!SIMULATION_TEST_PATH.test(task.file.name)) return;
  globalThis.Date = ThrowingDate as DateConstructor;
  Math.random = () => {
    throw new Error('Math.random() in the simulation: draw from the kernel');
  };
});

afterEach(() => {
  globalThis.Date = RealDate;
  Math.random = realRandom;
});
