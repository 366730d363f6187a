/** Scenario schema of `cluster.lab`: several protocols on the same hosts. */

import type { InferOutput } from 'valibot';
import * as v from 'valibot';
import type { ConsistencySpec, LaneSpec, ProtocolSpec } from '../kube/config/consistencySpec';
import {
  bilingual,
  duration,
  durationOrNone,
  integer,
  latency,
  name,
  parseDuration,
  positiveDuration,
  probability,
  signedDuration,
} from '../kube/config/valueSchemas';
import { STORE_PRESETS } from './presets';

const lane = v.strictObject({
  name,
  /** ID of a preset. `set` overrides individual values of its protocol. */
  preset: v.string('write the id of a preset, such as etcd-linearizable'),
  title: v.optional(bilingual),
  set: v.optional(
    v.record(v.string(), v.union([v.string(), v.number(), v.boolean(), v.null()])),
    {},
  ),
});

/**
 * A real quartz clock drifts by tens of ppm; a paused or throttled host appears to drift far more.
 */
const ppm = integer(-500_000, 500_000);

const workload = v.strictObject({
  every: v.optional(positiveDuration, '20ms'),
  reads: v.optional(probability, 0.5),
  /** Hosts whose clients only read. This does not apply to the set workload. */
  readers: v.optional(v.array(name), []),
  keys: v.optional(
    v.pipe(
      v.array(v.pipe(v.string(), v.minLength(1), v.maxLength(64))),
      v.minLength(1, 'add at least one key'),
      v.maxLength(16),
    ),
    ['x'],
  ),
  timeout: v.optional(positiveDuration, '1s'),
  start: v.optional(duration, '500ms'),
  stop: v.optional(v.nullable(duration), null),
  adds: v.optional(durationOrNone, 'none'),
  /**
   * A client that moves from node to node, so it may miss at one node what it has seen at another.
   */
  roam: v.optional(
    v.nullable(
      v.strictObject({
        path: v.pipe(
          v.array(name),
          v.minLength(2, 'list at least two nodes for the roaming client'),
          v.maxLength(16),
        ),
        stay: v.optional(positiveDuration, '1s'),
      }),
    ),
    null,
  ),
});

export const lab = v.strictObject({
  /** Number of hosts n1, n2, …. Each has a node and a client of every lane. */
  nodes: v.optional(integer(1, 7), 5),
  /** Groups of hosts that are near each other; by default all are. */
  regions: v.optional(v.pipe(v.array(v.pipe(v.array(name), v.minLength(1))), v.minLength(1))),
  /** Names for exactly two regions. The stores are then drawn above each other, across both. */
  sites: v.optional(v.pipe(v.array(bilingual), v.length(2, 'write two names'))),
  /** One-way delays within a region and between regions. */
  near: v.optional(latency, '500us'),
  far: v.optional(latency, '40ms'),
  jitter: v.optional(duration, '0s'),
  /** Whether a link delivers in the order of sending, as a TCP connection does. */
  fifo: v.optional(v.boolean('write true or false'), true),
  lanes: v.pipe(
    v.array(lane),
    v.minLength(1, 'add at least one lane'),
    v.maxLength(4, 'use at most four lanes'),
  ),
  workload: v.optional(workload, {}),
  /** Offset by which each host's wall clock is ahead. */
  clocks: v.optional(v.record(name, signedDuration), {}),
  /** Rate at which each host's clock gains on true time. Leases and timers use this clock. */
  drift: v.optional(v.record(name, ppm), {}),
  fsync: v.optional(duration, '1ms'),
});

export type RawConsistency = InferOutput<typeof lab>;

/** Fills in the hosts and resolves the presets. `checkConsistency` reports unknown presets. */
export function toConsistencySpec(raw: RawConsistency): ConsistencySpec {
  const nodes = Array.from({ length: raw.nodes }, (_, i) => `n${i + 1}`);
  return {
    nodes,
    regions: raw.regions ?? [nodes],
    ...(raw.sites && { sites: raw.sites }),
    lanes: raw.lanes.flatMap(toLaneSpec),
    workload: raw.workload,
    clocks: raw.clocks,
    drift: raw.drift,
    fsync: raw.fsync,
  };
}

function toLaneSpec({ name, preset, title, set }: RawConsistency['lanes'][number]): LaneSpec[] {
  const definition = STORE_PRESETS.find(({ id }) => id === preset);
  if (definition === undefined) return [];
  return [
    {
      name,
      title: title ?? { en: definition.title, ko: definition.title },
      preset,
      protocol: applyOverrides(definition.protocol, set),
    },
  ];
}

/**
 * Parses duration strings such as `election: 2s`. `checkConsistency` checks field names and value
 * types.
 */
function applyOverrides(
  spec: ProtocolSpec,
  set: RawConsistency['lanes'][number]['set'],
): ProtocolSpec {
  const values = Object.entries(set).map(([field, value]) => {
    const micros = typeof value === 'string' ? parseDuration(value) : Number.NaN;
    return [field, Number.isNaN(micros) ? value : micros] as const;
  });
  // `checkConsistency` has verified that the fields belong to the protocol.
  return { ...spec, ...Object.fromEntries(values) } as ProtocolSpec;
}
