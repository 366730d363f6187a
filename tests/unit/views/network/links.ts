import type { LinkView } from '../../../../src/sim/base/network/types';

/**
 * Creates every directed link among the members. Links are healthy except for the overrides, keyed
 * by `from>to`.
 */
export function createLinkViews(
  names: readonly string[],
  overrides: Readonly<Record<string, Partial<LinkView>>> = {},
): LinkView[] {
  return names.flatMap((from) =>
    names
      .filter((to) => to !== from)
      .map(
        (to): LinkView => ({
          from,
          to,
          latency: { kind: 'uniform', min: 10_000, max: 15_000 },
          jitter: 0,
          loss: 0,
          duplicate: 0,
          reorder: false,
          cut: false,
          sent: 35,
          dropped: 0,
          ...overrides[`${from}>${to}`],
        }),
      ),
  );
}
