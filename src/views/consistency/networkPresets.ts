import type { Action } from '../../actions/registry';

/** A predefined network condition of the lab, as a few actions. */
export interface NetworkPreset {
  /** All hosts near, regions far apart, a partition, or a flapping host. */
  readonly kind: 'same' | 'cross' | 'cut' | 'flap';
  /** The short name shown in the menu; '' for an unnamed partition. */
  readonly name: 'S1' | 'S2' | 'S3' | 'S4' | 'S5' | 'S6' | '';
  /** `n1 n2 n3 | n4 n5`, or the flapping host. */
  readonly label: string;
  readonly actions: readonly Action[];
}

/** One-way latency within a region and between regions, and the period of a flapping host. */
const NEAR_LATENCY = { kind: 'constant', value: 500 } as const;
const FAR_LATENCY = { kind: 'constant', value: 40_000 } as const;
const FLAP_PERIOD_MICROS = 3_000_000;

/** Returns the presets S1 to S6 that this number of hosts allows, plus the mirrored partitions. */
export function getNetworkPresets(nodes: readonly string[]): readonly NetworkPreset[] {
  const [first = ''] = nodes;
  const reset: readonly Action[] = [{ do: 'heal' }, { do: 'network', latency: NEAR_LATENCY }];
  const regions = [nodes.slice(0, 2), nodes.slice(2, 4), nodes.slice(4)].filter(
    (region) => region.length > 0,
  );
  return [
    { kind: 'same', name: 'S1', label: nodes.join(' '), actions: reset },
    {
      kind: 'cross',
      name: 'S2',
      label: formatGroups(regions),
      actions: [...reset, ...createFarLinkActions(regions)],
    },
    ...getPartitionPresets(nodes),
    {
      kind: 'flap',
      name: 'S6',
      label: first,
      actions: [{ do: 'flap', target: first, every: FLAP_PERIOD_MICROS }],
    },
  ];
}

/**
 * Returns the splits into majority and minority (or equal halves), and those that isolate the first
 * or last host.
 */
function getPartitionPresets(nodes: readonly string[]): readonly NetworkPreset[] {
  const half = Math.ceil(nodes.length / 2);
  const isEven = nodes.length % 2 === 0;
  const splits = [
    [isEven ? 'S5' : 'S3', [nodes.slice(0, half), nodes.slice(half)]],
    ['', [nodes.slice(0, nodes.length - half), nodes.slice(nodes.length - half)]],
    ['S4', [nodes.slice(0, 1), nodes.slice(1)]],
    ['', [nodes.slice(0, -1), nodes.slice(-1)]],
  ] as const;
  const seen = new Set<string>();
  return splits.flatMap(([name, groups]) => {
    const label = formatGroups(groups);
    if (seen.has(label) || groups.some((group) => group.length === 0)) return [];
    seen.add(label);
    return [{ kind: 'cut', name, label, actions: [{ do: 'partition', groups }] } as const];
  });
}

function createFarLinkActions(regions: readonly (readonly string[])[]): readonly Action[] {
  return regions.flatMap((region, i) =>
    regions
      .slice(i + 1)
      .flatMap((other) =>
        region.flatMap((from) =>
          other.map(
            (to): Action => ({ do: 'link', from, to, oneWay: false, latency: FAR_LATENCY }),
          ),
        ),
      ),
  );
}

function formatGroups(groups: readonly (readonly string[])[]): string {
  return groups.map((group) => group.join(' ')).join(' | ');
}
