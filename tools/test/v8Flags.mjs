/**
 * V8 flags for tests. V8 optimizes and collects garbage on other threads, but no core is idle
 * during tests, and optimizing alone took a third of the time. A run allocates a new world per
 * event, and nearly all become garbage immediately.
 */
export const V8_FLAGS = [
  '--min-semi-space-size=32',
  '--max-semi-space-size=64',
  '--initial-old-space-size=768',
  '--single-threaded-gc',
  // Later Node releases have their own cheap optimizer, and refuse to start with an unknown flag.
  ...(process.versions.node.startsWith('20.')
    ? ['--interrupt-budget=400000', '--max-inlined-bytecode-size-cumulative=150']
    : []),
];
