import type { Plugin } from 'vitest/config';

/**
 * Gives tests the labs' entries from `tests/support`, because only the build can load the real
 * module. A file that mocked it instead would need a process of its own.
 */
export const labsStandIn: Plugin = {
  name: 'labs-stand-in',
  enforce: 'pre',
  load: {
    filter: { id: '**/src/features/session/catalog/shippedLabs.ts' },
    handler: () => "export * from '/tests/support/labEntries.ts';",
  },
};
