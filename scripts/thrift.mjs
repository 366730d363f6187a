/**
 * V8 optimises and collects on other threads, as if cores were idle; while tests run none is, and optimising alone
 * took a third of the time. A run makes a new world for each event, and nearly all of them are garbage at once.
 */
export const THRIFT = [
  '--min-semi-space-size=32',
  '--max-semi-space-size=64',
  '--initial-old-space-size=768',
  '--single-threaded-gc',
  // Later releases have a cheap optimiser of their own, and do not start with a flag that they do not know.
  ...(process.versions.node.startsWith('20.')
    ? ['--interrupt-budget=400000', '--max-inlined-bytecode-size-cumulative=150']
    : []),
];
