import { OPTIMIZER_FLAGS } from '../../src/cli/v8Flags.ts';

/** A large young generation suits the simulation, which allocates a new world for each event. */
export const MEMORY_FLAGS: readonly string[] = [
  '--min-semi-space-size=32',
  '--max-semi-space-size=64',
  '--initial-old-space-size=768',
  '--single-threaded-gc',
];

/** From Node 22 on, a cheaper optimizer takes the warm functions, so the costly one can wait. */
const NEWER_OPTIMIZER_FLAGS: readonly string[] =
  Number.parseInt(process.versions.node, 10) >= 22
    ? [
        '--invocation-count-for-turbofan=30000',
        '--max-inlined-bytecode-size-cumulative=300',
        '--no-flush-bytecode',
      ]
    : [];

/**
 * V8 flags that lower the total CPU time of the tests, by about 15 % for tests/unit/sim/nodes/kubelet. By
 * default V8 optimizes and collects garbage on extra threads, which does not help when every core is
 * busy.
 */
export const V8_FLAGS: readonly string[] = [
  ...MEMORY_FLAGS,
  ...OPTIMIZER_FLAGS,
  ...NEWER_OPTIMIZER_FLAGS,
];
