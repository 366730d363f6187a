/** Scenario schemas of nodes, images and zones. */

import type { InferOutput } from 'valibot';
import * as v from 'valibot';
import type { LinkSpec, Zones } from '../../base/network/types';
import { canonicalizeQuantity, toMilliValue, toWholeUnits } from '../../kube/api/quantity';
import { ZONE_LABEL } from '../../kube/api/wellKnownNames';
import { apiRequestsSchema } from '../../kube/config/apiRequestSchema';
import { MAX_NODES } from '../../kube/config/inputLimits';
import type {
  DependencyCall,
  EvictionThreshold,
  ImageSpec,
  KubeletSpec,
  RequestCost,
  WorkloadCalls,
} from '../../kube/config/kubeletSpec';
import { label, quantity } from '../../kube/config/objectSchemas';
import { duration, integer, latency, name, positiveDuration } from '../../kube/config/valueSchemas';
import { DEFAULT_IMAGE_BYTES, getImageTableKey } from '../host/imageRegistry';

const labels = v.record(v.string(), v.string('write a string in quotation marks'));

const TEXT_HELP = 'write a string in quotation marks';
const text = v.string(TEXT_HELP);
const ABSOLUTE_PATH_HELP = 'write a path that starts with a slash';
const absolutePath = v.pipe(v.string(), v.regex(/^\//, ABSOLUTE_PATH_HELP));

/** HTTP answers by path: a body, or a status with a body. */
const httpAnswers = v.pipe(
  v.record(
    absolutePath,
    v.union(
      [
        text,
        v.strictObject({ status: v.optional(integer(200, 599), 200), body: v.optional(text, '') }),
      ],
      'write the body as a string, or { status: 503, body: busy }',
    ),
  ),
  v.transform((answers) =>
    Object.entries(answers).map(([path, answer]) => ({
      path,
      ...(typeof answer === 'string' ? { body: answer } : answer),
    })),
  ),
);

const HOST_HELP =
  'write a name such as prices or api.example.com, and any port as { host: prices, port: 8080 }';
const hostName = v.pipe(v.string(HOST_HELP), v.regex(/^[a-z0-9][a-z0-9.-]{0,252}$/, HOST_HELP));
const MAX_CALLS = 5;

const callFields = {
  host: hostName,
  port: v.optional(integer(1, 65_535)),
  retries: v.optional(integer(0, 3)),
  optional: v.optional(v.boolean('write true or false')),
};
const workloadCallFields = v.strictObject({ ...callFields, variable: v.optional(text) });

function toCall(call: string | InferOutput<typeof workloadCallFields>): DependencyCall {
  const {
    host,
    port = 80,
    retries = 0,
    optional = false,
    variable,
  } = typeof call === 'string' ? { host: call } : call;
  return { host, port, retries, isOptional: optional, ...(variable && { variable }) };
}

const dependencyCall = v.pipe(
  v.union([hostName, v.strictObject(callFields)], HOST_HELP),
  v.transform((call) => toCall(call)),
);
const workloadCall = v.pipe(
  v.union([hostName, workloadCallFields], HOST_HELP),
  v.transform(toCall),
);

const requestCost = v.pipe(
  v.strictObject({
    /** The time on one core. */
    cpu: v.optional(duration, '0s'),
    /** Memory that stays in use for a second. */
    memory: v.optional(quantity, '0'),
    calls: v.optional(
      v.pipe(
        v.array(dependencyCall, 'write a list such as [prices, api.example.com]'),
        v.maxLength(MAX_CALLS, `use at most ${MAX_CALLS} calls`),
      ),
      [],
    ),
  }),
  v.transform(
    ({ cpu, memory, calls }): RequestCost => ({ cpu, bytes: toWholeUnits(memory), calls }),
  ),
);

const image = v.pipe(
  v.strictObject({
    size: v.optional(quantity, String(DEFAULT_IMAGE_BYTES)),
    /** The image is in no registry. */
    missing: v.optional(v.boolean('write true or false'), false),
    /** Time from start until it responds to probes. */
    ready: v.optional(
      v.union([v.literal('never'), duration], 'write a duration such as 5s, or never'),
      '0s',
    ),
    /** Time from start until it stops responding. */
    hangs: v.optional(duration),
    /** Exit code with which it exits on its own. */
    exits: v.optional(v.nullable(integer(0, 255)), null),
    /** Time from start until it exits. */
    after: v.optional(duration, '0s'),
    /**
     * The exit code applies only to the `first` starts on a host, or to starts `before` an instant.
     * Other starts exit with 0.
     */
    first: v.optional(integer(1, MAX_NODES)),
    before: v.optional(duration),
    uses: v.optional(
      v.strictObject({
        cpu: v.optional(quantity, '0'),
        memory: v.optional(quantity, '0'),
        /** Memory growth per second. */
        grows: v.optional(quantity, '0'),
        /** Disk writes per second. */
        writes: v.optional(quantity),
      }),
      {},
    ),
    /** What serving one HTTP request takes. */
    perRequest: v.optional(requestCost),
    asks: v.optional(
      v.strictObject({
        label,
        every: v.optional(positiveDuration, '1s'),
      }),
    ),
    apiRequests: v.optional(apiRequestsSchema),
    /** The user that it runs as, by number or name. */
    user: v.optional(
      v.pipe(
        v.union([v.string(), integer(0, 2 ** 31 - 1)], 'write a user such as 1000 or app'),
        v.transform(String),
      ),
    ),
    /** The default command, which `args` replace. */
    command: v.optional(
      v.pipe(
        v.array(text, 'write a list such as [sh, -c, "echo hello"]'),
        v.minLength(1, 'name a program'),
      ),
    ),
    env: v.optional(v.record(v.string(), text)),
    /** File contents by path. */
    files: v.optional(v.record(absolutePath, text)),
    ports: v.optional(v.array(integer(1, 65_535), 'write a list such as [8080]')),
    /** The lines that it prints at its start. */
    logs: v.optional(v.array(text, 'write a list of lines')),
    http: v.optional(httpAnswers),
    /** Variables without which it exits with 1. */
    requires: v.optional(v.array(text, 'write a list such as [DB_HOST]')),
  }),
  v.transform(
    ({
      size,
      missing,
      ready,
      hangs,
      exits,
      after,
      first,
      before,
      uses,
      perRequest,
      asks,
      apiRequests,
      ...contents
    }): ImageSpec => ({
      bytes: toWholeUnits(size),
      missing,
      ready: ready === 'never' ? null : ready,
      ...(hangs !== undefined && { hangs }),
      exits,
      after,
      ...(first !== undefined && { first }),
      ...(before !== undefined && { before }),
      uses: {
        milliCpu: toMilliValue(uses.cpu),
        bytes: toWholeUnits(uses.memory),
        grows: toWholeUnits(uses.grows),
        ...(uses.writes !== undefined && { disk: { bytes: 0, grows: toWholeUnits(uses.writes) } }),
        ...(perRequest && { perRequest }),
      },
      asks: asks ?? null,
      ...(apiRequests && { apiRequests }),
      ...(Object.keys(contents).length > 0 && { contents }),
    }),
  ),
);

/** Image behavior by reference. A reference without a tag applies to all tags. */
export const images = v.record(v.string(), image);

const CALLER_HELP = 'write a workload such as web, or with its namespace as shop/web';

/** The calls of each workload's pods, whatever their image. */
export const workloadCalls = v.pipe(
  v.record(
    v.pipe(v.string(), v.regex(/^([a-z0-9-]+\/)?[a-z0-9][a-z0-9.-]*$/, CALLER_HELP)),
    v.array(workloadCall, 'write a list such as [prices, { host: db, port: 5432 }]'),
  ),
  v.transform(
    (calls): WorkloadCalls =>
      Object.fromEntries(
        Object.entries(calls).map(([key, list]) => [
          key.includes('/') ? key : `default/${key}`,
          list,
        ]),
      ),
  ),
);

const SIGNALS = ['memory.available', 'nodefs.available', 'imagefs.available'] as const;
const signal = v.picklist(SIGNALS, `write one of ${SIGNALS.join(', ')}`);
const LEVEL_HELP = 'write a quantity such as 100Mi, or a percentage such as 10%';
const levels = v.record(
  signal,
  v.pipe(
    v.string(LEVEL_HELP),
    v.regex(/^(\d\d?(\.\d+)?%|\d+(\.\d+)?([KMGT]i|[kMGT])?)$/, LEVEL_HELP),
  ),
);

/**
 * The `eviction…` fields of a KubeletConfiguration, with their defaults
 * (pkg/kubelet/eviction/defaults_linux.go).
 */
const eviction = v.pipe(
  v.strictObject({
    hard: v.optional(levels, {
      'memory.available': '100Mi',
      'nodefs.available': '10%',
      'imagefs.available': '15%',
    }),
    soft: v.optional(levels, {}),
    softGracePeriod: v.optional(v.record(signal, positiveDuration), {}),
    maxPodGracePeriod: v.optional(integer(0, 3_600), 0),
    pressureTransitionPeriod: v.optional(positiveDuration, '5m'),
  }),
  v.check(
    ({ soft, softGracePeriod }) =>
      Object.keys(soft).every((signalName) => signalName in softGracePeriod),
    'set a softGracePeriod for every soft threshold',
  ),
);

function compileEvictionConfig(
  config: InferOutput<typeof eviction>,
  capacity: KubeletSpec['capacity'],
): KubeletSpec['eviction'] {
  const thresholds = (['hard', 'soft'] as const).flatMap((kind) =>
    SIGNALS.flatMap((signalName): EvictionThreshold | [] => {
      const level = config[kind][signalName];
      if (level === undefined) return [];
      const resource = signalName === 'memory.available' ? 'memory' : 'ephemeral-storage';
      const grace = kind === 'hard' ? 0 : (config.softGracePeriod[signalName] ?? 0);
      if (!level.endsWith('%'))
        return {
          resource,
          grace,
          bytes: toWholeUnits(level),
          quantity: canonicalizeQuantity(level),
        };
      // Upstream stores a percentage as a float32, which explains the odd numbers in real messages.
      const share = Math.fround(Number.parseFloat(level) / 100);
      const bytes = Math.floor(toWholeUnits(capacity[resource]) * share);
      const quantity = bytes % 1_024 ? `${bytes}` : canonicalizeQuantity(`${bytes / 1_024}Ki`);
      return { resource, grace, bytes, quantity };
    }),
  );
  return {
    thresholds,
    transition: config.pressureTransitionPeriod,
    maxPodGrace: config.maxPodGracePeriod,
  };
}

const PATH_HELP = 'write an absolute path such as /data/ (a directory) or /etc/app.conf';

const node = v.strictObject({
  name,
  cpu: v.optional(quantity, '4'),
  memory: v.optional(quantity, '8Gi'),
  disk: v.optional(quantity, '50Gi'),
  eviction: v.optional(eviction, {}),
  pods: v.optional(
    v.pipe(
      quantity,
      v.check(
        (text) => toWholeUnits(text) <= 250,
        'write at most 250, the number of pod addresses on a node',
      ),
    ),
    '110',
  ),
  /** Extended resources by name, such as `nvidia.com/gpu`. */
  resources: v.optional(v.record(v.string(), quantity), {}),
  labels: v.optional(labels, {}),
  /** Shorthand for the zone label. */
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
  /** Images that are on disk from the start. */
  images: v.optional(v.array(v.string('write an image such as nginx:1.27')), []),
  readyAfter: v.optional(positiveDuration),
  /** Paths for hostPath volumes, besides the standard ones. A directory ends with a slash. */
  paths: v.optional(v.array(v.pipe(v.string(PATH_HELP), v.regex(/^\//, PATH_HELP)))),
  /** The node is off until a `restart` action starts it. */
  later: v.optional(v.boolean('write true or false'), false),
  /** Like `later`, but the live pictures leave it out until then, and offer to add it. */
  addable: v.optional(v.boolean('write true or false')),
});

/** A number of nodes (`node-a`, `node-b`, …), or a list of node descriptions. */
export const nodes = v.pipe(
  v.union(
    [
      integer(0, MAX_NODES),
      v.pipe(v.array(node), v.maxLength(MAX_NODES, `use at most ${MAX_NODES} nodes`)),
    ],
    'write the number of nodes, or a list of nodes: [{ name: node-a, cpu: 4 }]',
  ),
  v.transform((value) =>
    typeof value === 'number'
      ? Array.from({ length: value }, (_, i) => v.parse(node, { name: getDefaultNodeName(i) }))
      : value,
  ),
  v.check(
    (all) => new Set(all.map((entry) => entry.name)).size === all.length,
    'give every node a unique name',
  ),
);

/** Returns `node-a` to `node-z`, then `node-27` and so on. */
export function getDefaultNodeName(position: number): string {
  return `node-${position < 26 ? String.fromCharCode(97 + position) : position + 1}`;
}

export function compileKubeletSpecs(
  raw: InferOutput<typeof nodes>,
  imageSpecs: InferOutput<typeof images>,
  needsNetworkAgent: boolean,
  calls?: WorkloadCalls,
): readonly KubeletSpec[] {
  const images = Object.fromEntries(
    Object.entries(imageSpecs).map(([name, spec]) => [getImageTableKey(name), spec]),
  );
  return raw.map(({ name, cpu, memory, disk, pods, resources, labels, zone, taints, ...rest }) => {
    const capacity = { cpu, 'ephemeral-storage': disk, ...resources, memory, pods };
    return {
      name,
      images,
      ...(calls && { calls }),
      pulled: rest.images,
      joinsLater: rest.later || rest.addable === true,
      ...(rest.addable && { isAddable: true }),
      ...(rest.readyAfter && { readyAfter: rest.readyAfter }),
      ...(rest.paths && { paths: rest.paths }),
      ...(needsNetworkAgent && { needsNetworkAgent }),
      capacity,
      eviction: compileEvictionConfig(rest.eviction, capacity),
      labels: zone === undefined ? labels : { ...labels, [ZONE_LABEL]: zone },
      taints: taints as KubeletSpec['taints'], // the types differ only in undefined versus absent
    };
  });
}

export const zones = v.pipe(
  v.strictObject({
    /** One-way latency between hosts in the same zone (`near`) and in different zones (`far`). */
    near: v.optional(latency),
    far: v.optional(latency),
    /** Names of etcd members and control plane processes, by zone. */
    holds: v.optional(v.record(name, v.array(name)), {}),
  }),
  v.check(({ near, far }) => !near === !far, 'write both near and far, or neither'),
);
type RawZones = InferOutput<typeof zones>;

/** Returns undefined if no host is in a zone. */
export function compileZones(kubelets: readonly KubeletSpec[], raw?: RawZones): Zones | undefined {
  const membersByZone = new Map(Object.entries(raw?.holds ?? {}));
  for (const { name, labels } of kubelets) {
    const zone = labels[ZONE_LABEL];
    if (zone !== undefined) membersByZone.set(zone, [...(membersByZone.get(zone) ?? []), name]);
  }
  return membersByZone.size === 0 ? undefined : Object.fromEntries(membersByZone);
}

export function buildZoneLinks(zones: Zones = {}, raw?: RawZones): LinkSpec[] {
  if (raw?.near === undefined) return [];
  const placed = Object.entries(zones).flatMap(([zone, members]) =>
    members.map((name) => ({ zone, name })),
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
