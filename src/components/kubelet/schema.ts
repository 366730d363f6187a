import type { InferOutput } from 'valibot';
import * as v from 'valibot';
import { canonicalQuantity, milliValueOf, nanosOf, unitsOf } from '../../kube/quantity';
import type { LinkSpec, Zones } from '../network/types';
import { duration, integer, latency, name, span } from '../values';
import { tableName, USUAL_BYTES } from './sim/registry';
import { type ImageSpec, type KubeletSpec, type Threshold, ZONE } from './types';

const QUANTITY_HELP = 'write a quantity such as 2, 500m or 4Gi';
export const quantity = v.pipe(
  v.union([v.string(), v.number()], QUANTITY_HELP),
  v.transform(String),
  v.check((text) => (nanosOf(text) ?? -1n) >= 0n, QUANTITY_HELP),
);
const LABEL_HELP = 'write a label such as app=cache';
export const label = v.pipe(v.string(LABEL_HELP), v.regex(/^[\w./-]+=[\w.-]+$/, LABEL_HELP));
const labels = v.record(v.string(), v.string('write a text, in quotation marks'));

const image = v.pipe(
  v.strictObject({
    size: v.optional(quantity, String(USUAL_BYTES)),
    /** No registry has it. */
    missing: v.optional(v.boolean('write true or false'), false),
    /** How long after its start it answers probes. */
    ready: v.optional(
      v.union([v.literal('never'), duration], 'write a duration such as 5s, or never'),
      '0s',
    ),
    /** So long after its start it answers no more. */
    hangs: v.optional(duration),
    /** It ends by itself, with this exit code … */
    exits: v.optional(v.nullable(integer(0, 255)), null),
    /** … so long after its start. */
    after: v.optional(duration, '0s'),
    /** Only so many of its first starts on a machine end with that code, or only those before an instant; others with 0. */
    first: v.optional(integer(1, 1_000)),
    before: v.optional(duration),
    uses: v.optional(
      v.strictObject({
        cpu: v.optional(quantity, '0'),
        memory: v.optional(quantity, '0'),
        /** Memory, with each second. */
        grows: v.optional(quantity, '0'),
        /** Disk, with each second. */
        writes: v.optional(quantity),
      }),
      {},
    ),
    asks: v.optional(
      v.strictObject({
        label,
        every: v.optional(span, '1s'),
      }),
    ),
  }),
  v.transform(
    ({ size, missing, ready, hangs, exits, after, first, before, uses, asks }): ImageSpec => ({
      bytes: unitsOf(size),
      missing,
      ready: ready === 'never' ? null : ready,
      ...(hangs !== undefined && { hangs }),
      exits,
      after,
      ...(first !== undefined && { first }),
      ...(before !== undefined && { before }),
      uses: {
        milliCpu: milliValueOf(uses.cpu),
        bytes: unitsOf(uses.memory),
        grows: unitsOf(uses.grows),
        ...(uses.writes !== undefined && { disk: { bytes: 0, grows: unitsOf(uses.writes) } }),
      },
      asks: asks ?? null,
    }),
  ),
);

/** What is known of images, by their references; without a tag a line speaks of all tags. */
export const images = v.record(v.string(), image);

const SIGNALS = ['memory.available', 'nodefs.available', 'imagefs.available'] as const;
const signal = v.picklist(SIGNALS, `write one of ${SIGNALS.join(', ')}`);
const LEVEL_HELP = 'write a quantity such as 100Mi, or a share such as 10%';
const levels = v.record(
  signal,
  v.pipe(
    v.string(LEVEL_HELP),
    v.regex(/^(\d\d?(\.\d+)?%|\d+(\.\d+)?([KMGT]i|[kMGT])?)$/, LEVEL_HELP),
  ),
);

/** The fields `eviction…` of a KubeletConfiguration, with their defaults (pkg/kubelet/eviction/defaults_linux.go). */
const eviction = v.pipe(
  v.strictObject({
    hard: v.optional(levels, {
      'memory.available': '100Mi',
      'nodefs.available': '10%',
      'imagefs.available': '15%',
    }),
    soft: v.optional(levels, {}),
    softGracePeriod: v.optional(v.record(signal, span), {}),
    maxPodGracePeriod: v.optional(integer(0, 3_600), 0),
    pressureTransitionPeriod: v.optional(span, '5m'),
  }),
  v.check(
    ({ soft, softGracePeriod }) => Object.keys(soft).every((one) => one in softGracePeriod),
    'give every soft threshold its softGracePeriod',
  ),
);

function evictionOf(
  given: InferOutput<typeof eviction>,
  capacity: KubeletSpec['capacity'],
): KubeletSpec['eviction'] {
  const thresholds = (['hard', 'soft'] as const).flatMap((kind) =>
    SIGNALS.flatMap((one): Threshold | [] => {
      const level = given[kind][one];
      if (level === undefined) return [];
      const resource = one === 'memory.available' ? 'memory' : 'ephemeral-storage';
      const grace = kind === 'hard' ? 0 : (given.softGracePeriod[one] ?? 0);
      if (!level.endsWith('%'))
        return { resource, grace, bytes: unitsOf(level), quantity: canonicalQuantity(level) };
      // A share is a float32, which is why real messages have such odd numbers.
      const share = Math.fround(Number.parseFloat(level) / 100);
      const bytes = Math.floor(unitsOf(capacity[resource]) * share);
      const quantity = bytes % 1_024 ? `${bytes}` : canonicalQuantity(`${bytes / 1_024}Ki`);
      return { resource, grace, bytes, quantity };
    }),
  );
  return {
    thresholds,
    transition: given.pressureTransitionPeriod,
    maxPodGrace: given.maxPodGracePeriod,
  };
}

const node = v.strictObject({
  name,
  cpu: v.optional(quantity, '4'),
  memory: v.optional(quantity, '8Gi'),
  disk: v.optional(quantity, '50Gi'),
  eviction: v.optional(eviction, {}),
  pods: v.optional(
    v.pipe(
      quantity,
      v.check((text) => unitsOf(text) <= 250, 'a node has addresses for 250 pods'),
    ),
    '110',
  ),
  /** What else it offers, by name: `nvidia.com/gpu`. */
  resources: v.optional(v.record(v.string(), quantity), {}),
  labels: v.optional(labels, {}),
  /** Short for its label. */
  zone: v.optional(name),
  taints: v.optional(
    v.array(
      v.strictObject({
        key: v.string(),
        value: v.optional(v.string()),
        effect: v.picklist(['NoSchedule', 'PreferNoSchedule', 'NoExecute']),
      }),
    ),
    [],
  ),
  /** On its disk from the start. */
  images: v.optional(v.array(v.string('write an image such as nginx:1.27')), []),
  readyAfter: v.optional(span),
  /** It is off until `restart` switches it on. */
  later: v.optional(v.boolean('write true or false'), false),
});

/** Machines: how many (`node-a`, `node-b`, …), or what each is like. */
export const nodes = v.pipe(
  v.union(
    [
      integer(0, 1_000),
      v.pipe(v.array(node), v.maxLength(1_000, 'at most 1000 nodes are possible')),
    ],
    'write how many nodes there are, or what each is like: [{ name: node-a, cpu: 4 }]',
  ),
  v.transform((value) =>
    typeof value === 'number'
      ? Array.from({ length: value }, (_, i) => v.parse(node, { name: nameOf(i) }))
      : value,
  ),
  v.check(
    (all) => new Set(all.map((one) => one.name)).size === all.length,
    'give every node a name of its own',
  ),
);

/** `node-a` … `node-z`, `node-27` and so on. */
export function nameOf(position: number): string {
  return `node-${position < 26 ? String.fromCharCode(97 + position) : position + 1}`;
}

export function kubeletsOf(
  raw: InferOutput<typeof nodes>,
  known: InferOutput<typeof images>,
): readonly KubeletSpec[] {
  const images = Object.fromEntries(
    Object.entries(known).map(([name, spec]) => [tableName(name), spec]),
  );
  return raw.map(({ name, cpu, memory, disk, pods, resources, labels, zone, taints, ...rest }) => {
    const capacity = { cpu, 'ephemeral-storage': disk, ...resources, memory, pods };
    return {
      name,
      images,
      pulled: rest.images,
      joinsLater: rest.later,
      ...(rest.readyAfter && { readyAfter: rest.readyAfter }),
      capacity,
      eviction: evictionOf(rest.eviction, capacity),
      labels: zone === undefined ? labels : { ...labels, [ZONE]: zone },
      taints: taints as KubeletSpec['taints'], // `undefined` differs from "absent" only here
    };
  });
}

export const zones = v.pipe(
  v.strictObject({
    /** One way between two machines of a zone, and between those of two zones. */
    near: v.optional(latency),
    far: v.optional(latency),
    /** Members of etcd and processes of the control plane, by the zone that they stand in. */
    holds: v.optional(v.record(name, v.array(name)), {}),
  }),
  v.check(({ near, far }) => !near === !far, 'write both near and far, or neither'),
);
type RawZones = InferOutput<typeof zones>;

/** undefined = no machine stands in one. */
export function zonesOf(kubelets: readonly KubeletSpec[], raw?: RawZones): Zones | undefined {
  const found = new Map(Object.entries(raw?.holds ?? {}));
  for (const { name, labels } of kubelets) {
    const zone = labels[ZONE];
    if (zone !== undefined) found.set(zone, [...(found.get(zone) ?? []), name]);
  }
  return found.size === 0 ? undefined : Object.fromEntries(found);
}

export function zoneLinks(zones: Zones = {}, raw?: RawZones): LinkSpec[] {
  if (raw?.near === undefined) return [];
  const placed = Object.entries(zones).flatMap(([zone, all]) =>
    all.map((name) => ({ zone, name })),
  );
  return placed.flatMap((from, i) =>
    placed.slice(i + 1).map((to) => ({
      from: from.name,
      to: to.name,
      oneWay: false,
      latency: from.zone === to.zone ? raw.near : raw.far,
    })),
  );
}
