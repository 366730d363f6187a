/**
 * Every mask of the Kubernetes targets. Most hide what differs between two runs of the real system.
 * tools/README.md lists those that hide a difference between it and Orrery.
 */

import { canonicalJson } from '../../../src/sim/base/kernel/json';
import { memoizeByIdentity } from '../../../src/sim/base/kernel/memoize';
import type { KubeObject } from '../../../src/sim/kube/api/types';

interface TextMask {
  readonly reason: string;
  readonly pattern: RegExp;
  readonly replacement: string;
}

/** The alphabet of generated name suffixes. */
const RANDOM_CHAR = '[bcdfghjklmnpqrstvwxz2456789]';

/** Applied in this order to every string and key. */
const TEXT_MASKS: readonly TextMask[] = [
  {
    reason: 'Times come from the clock. The dates in 2025 are those that a generator sent.',
    pattern:
      /\b(?!2025|0001|1970)\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d(\.\d+)?( ?[+-]\d\d:?\d\d( UTC)?|Z)/g,
    replacement: 'TIME',
  },
  {
    reason: 'UIDs are random.',
    pattern: /\b[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}\b/g,
    replacement: 'UID',
  },
  {
    reason: 'Resource versions count every write to etcd, including those of earlier sequences.',
    pattern:
      /(resourceVersion\\?"?: ?\\?"?|(?<!large )Resource Version: +|current: |ResourceVersion in (?:precondition|object meta): |in record \(|precondition \(|too old resource version: \d+ \()\d+/gi,
    replacement: '$1RV',
  },
  {
    reason: 'Tokens hold times and UIDs, and are signed with a new key in each run.',
    pattern: /\beyJ[\w-]+\.[\w-]+\.[\w-]+/g,
    replacement: 'TOKEN',
  },
  {
    reason: 'generateName adds five random characters.',
    pattern: new RegExp(
      `(?<=[-*]|[-/]a|\\b(?:web|Web_1|other|a[./ ]b|x{58}))${RANDOM_CHAR}{5}\\b`,
      'g',
    ),
    replacement: 'RANDOM',
  },
  {
    reason: 'Cluster IPs are allocated at random above the static band, 10.96.0.0/24.',
    pattern: /\b10\.(?!96\.0\.)(9[6-9]|10\d|11[01])\.\d+\.\d+\b/g,
    replacement: 'CLUSTER-IP',
  },
  {
    reason:
      'Node ports are allocated at random above the static band, and tables and errors show them.',
    pattern:
      /(?<=\d:|odePort(?:\\?")?:|Duplicate value: |nodePort: \{\w+ )(?!300[0-7]\d|3008[0-5])3[0-2]\d{3}\b/g,
    replacement: 'NODE-PORT',
  },
  {
    reason: 'The CEL type of an object is numbered by the clock.',
    pattern: /\bselfType\d+/g,
    replacement: 'selfType',
  },
  {
    reason: 'Go prints the addresses of pointers.',
    pattern: /\b0xc[0-9a-f]{9}\b/g,
    replacement: 'POINTER',
  },
];

interface FieldMask {
  readonly reason: string;
  readonly key: RegExp;
  readonly mask: (value: unknown) => unknown;
}

/** Node ports from here on are allocated at random. Lower ones are the static band. */
const FIRST_DYNAMIC_NODE_PORT = 30_086;

const FIELD_MASKS: readonly FieldMask[] = [
  {
    reason: 'Resource versions count every write to etcd, and a continue token holds one.',
    key: /^(resourceVersion|continue)$/,
    mask: (value) => value && 'SET',
  },
  {
    reason: 'Node ports are allocated at random.',
    key: /^(nodePort|healthCheckNodePort)$/,
    mask: (value) => (Number(value) >= FIRST_DYNAMIC_NODE_PORT ? 'NODE-PORT' : value),
  },
  {
    reason: 'Managers are sorted by the second of their last write.',
    key: /^managedFields$/,
    mask: (value) => (Array.isArray(value) ? sortByJson(value) : value),
  },
  {
    reason: 'The real server listens on any free port, which the Service `kubernetes` shows.',
    key: /^(items|object)$/,
    mask: (value) => (Array.isArray(value) ? value.map(maskServerPort) : maskServerPort(value)),
  },
  {
    reason: 'The rules of a SelfSubjectRulesReview follow the bindings, which are in a Go map.',
    key: /^status$/,
    mask: (value) => {
      const { resourceRules, nonResourceRules } = Object(value);
      if (!Array.isArray(resourceRules) || !Array.isArray(nonResourceRules)) return value;
      return {
        ...Object(value),
        resourceRules: sortByJson(resourceRules),
        nonResourceRules: sortByJson(nonResourceRules),
      };
    },
  },
  {
    reason: 'The conflicts of an apply are collected from a Go map of managers.',
    key: /^causes$/,
    mask: (value) =>
      Array.isArray(value) && value[0]?.reason === 'FieldManagerConflict'
        ? sortByJson(value)
        : value,
  },
  {
    reason: 'Unrecognized formats are collected from Go maps of properties.',
    key: /^warnings$/,
    mask: (value) =>
      Array.isArray(value) && value.every((text) => /unrecognized format/.test(text))
        ? value.toSorted()
        : value,
  },
  {
    reason: 'The last cells of a table hold ages.',
    key: /^cells$/,
    mask: (value) =>
      Array.isArray(value)
        ? value.map((cell) => (/^(\d+[smh])+$/.test(cell) ? 'AGE' : cell))
        : value,
  },
];

function maskServerPort(item: unknown): unknown {
  const { metadata, spec } = Object(item);
  if (metadata?.name !== 'kubernetes' || !Array.isArray(spec?.ports)) return item;
  const ports = spec.ports.map((port: object) => ({ ...port, targetPort: 'SERVER-PORT' }));
  return { ...Object(item), spec: { ...spec, ports } };
}

export function maskText(text: string): string {
  return applyMasks(TEXT_MASKS, text);
}

export function maskValue(value: unknown): unknown {
  if (typeof value === 'string') return maskText(value);
  if (Array.isArray(value)) return value.map(maskValue);
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    Object.entries(sortCauses(value)).map(([key, inner]) => {
      const masked = maskValue(inner);
      return [
        maskText(key),
        FIELD_MASKS.find((item) => item.key.test(key))?.mask(masked) ?? masked,
      ];
    }),
  );
}

function sortByJson<T>(items: readonly T[]): T[] {
  return items.toSorted((a, b) => (canonicalJson(a) < canonicalJson(b) ? -1 : 1));
}

/** The group of generated definitions. The properties of their schemas are Go maps at every level. */
export const GENERATED_GROUP = 'generated.example.com';

interface Cause {
  readonly field?: string;
  readonly message?: string;
}

/**
 * Validation walks Go maps in random order. So adjacent causes about the entries of one map are
 * sorted, in the list and in the message.
 */
function sortCauses(status: { message?: unknown; details?: { causes?: Cause[] } }): object {
  const { message, details } = status;
  if (typeof message !== 'string' || !Array.isArray(details?.causes)) return status;
  const getMap = ({ field = '' }: Cause) =>
    /^.*?(labels|annotations|selector|data|limits|requests|hard|capacity|parameters|\[(?=\D))/i.exec(
      field,
    )?.[0];
  const groups: Cause[][] = [];
  for (const cause of details.causes) {
    const previous = groups.at(-1)?.[0];
    if (previous && getMap(cause) && getMap(cause) === getMap(previous)) groups.at(-1)?.push(cause);
    else groups.push([cause]);
  }
  const causes = (message.includes(GENERATED_GROUP) ? [details.causes] : groups).flatMap(
    sortByJson,
  );
  const join = (list: Cause[]) =>
    [...new Set(list.map((item) => `${item.field}: ${item.message}`))].join(', ');
  return {
    ...status,
    message: message.replace(join(details.causes), () => join(causes)),
    details: { ...details, causes },
  };
}

/** Applied to kubectl's output and to settled objects, before `TEXT_MASKS`. */
const CLUSTER_MASKS: readonly TextMask[] = [
  {
    reason:
      'Names and labels hold a hash of the pod template. Orrery hashes JSON, not a Go struct.',
    pattern: new RegExp(
      `(?<=-|hash\\\\?"?[=:] ?\\\\?"?|^)${RANDOM_CHAR}{6,10}\\b(?!-[0-9a-f]{4}-)`,
      'g',
    ),
    replacement: 'HASH',
  },
  {
    reason: 'Pods get their addresses in the order in which they happen to start.',
    pattern: /\b10\.244\.(?!9\.0\/)\d+\.\d+/g,
    replacement: 'POD-IP',
  },
  {
    reason: 'Node ports are allocated at random.',
    pattern: /(?<=:| {2}|[pP]ort"?: )(?!300[0-7]\d|3008[0-5])3[0-2]\d{3}\b/g,
    replacement: 'NODE-PORT',
  },
  {
    reason: 'Times come from the clock.',
    pattern:
      /\w{3}, \d\d \w{3} (?!2025|0001)\d{4} \d\d:\d\d:\d\d [+-]\d{4}|^[EWI]\d{4} [\d:.]+ +\d+ /gm,
    replacement: 'TIME',
  },
  {
    reason: 'The name of an event ends with its time in nanoseconds.',
    pattern: /\.[0-9a-f]{16}\b/g,
    replacement: '.TIME',
  },
  {
    reason: 'Each run has a new certificate. Orrery has a sentence in its place.',
    pattern:
      /-----BEGIN CERTIFICATE-----[^-]*-----END CERTIFICATE-----\s*|The authority of a simulated cluster has no certificate to show\.\s*/g,
    replacement: 'CERTIFICATE',
  },
  {
    reason: '`kubectl diff` names its temporary folders.',
    pattern: /\S*(LIVE|MERGED)-\d+/g,
    replacement: '$1',
  },
];

const OUTPUT_MASKS: readonly TextMask[] = [
  {
    reason: 'The real server listens on any free port, which the Service `kubernetes` shows.',
    pattern: /(?<=targetPort"?: ?|TargetPort: +)(6443|[3-6]\d{4})\b/g,
    replacement: 'SERVER-PORT',
  },
  {
    reason: 'A second sync without a new trigger removes the trigger time of endpoints again.',
    pattern:
      /^ *"?annotations"?:( \{)?\n.*last-change-trigger-time.*\n( *\},\n)?|endpoints.kubernetes.io\/last-change-trigger-time: .*|(?<=^Annotations: +)<none>/gm,
    replacement: '',
  },
  {
    reason: "The scheduler's events name the host that runs the test.",
    pattern: /(?<=\bdefault-scheduler-)[\w.-]+/g,
    replacement: 'HOST',
  },
  {
    reason: 'Orrery adds warnings about what it does not simulate, under its own name.',
    pattern: /^Warning: Orrery: .*\n/gm,
    replacement: '',
  },
  {
    reason: 'Ages and durations come from the clock. How often an event repeats depends on timing.',
    pattern: /(?<=^| {2})(\d+[smhdy])+( \(x\d+ over \w+\))?(?= {2}|$)/gm,
    replacement: 'AGE',
  },
];

function applyMasks(masks: readonly TextMask[], text: string): string {
  return masks.reduce((rest, { pattern, replacement }) => rest.replace(pattern, replacement), text);
}

/** Masks what kubectl printed. */
export function maskOutput(output: string, args: readonly string[]): string {
  let text = maskText(applyMasks([...OUTPUT_MASKS, ...CLUSTER_MASKS], output));
  // Masked cells vary in width, and so do the columns that hold them.
  if (/(HASH|RANDOM|-IP|NODE-PORT|AGE)\S* {2,}(\S|$)/m.test(text.replace(/^NAME.*/gm, '')))
    text = text.replace(/ {3,}/g, '  ').replace(/-{4,}/g, '---');
  // Pods are evicted and deleted concurrently, and kubectl keeps its reasons in maps.
  if (args.includes('drain'))
    return text
      .split(/\n|[;,] /)
      .sort()
      .join('\n');
  // Events within one second come in any order.
  text = text.replace(/(?<=^Events:\n.*\n.*\n)( {2}.*\n)+/gm, (rows) => sortLines(rows));
  // Objects are listed by name, so random names shuffle them.
  return /HASH|RANDOM/.test(text) ? sortLines(text) : text;
}

function sortLines(text: string): string {
  return text
    .split(/(?<=\n)/)
    .sort()
    .join('');
}

/**
 * Events and leases change with time. The allocators' records hold the random addresses and ports
 * that the Services already show.
 */
export const UNCOMPARED_KEYS = /^\/registry\/(events|leases|ranges|ipaddresses)\//;

/** Every step compares all objects, and most of them have not changed since the last one. */
const maskSettledObject = memoizeByIdentity(
  (object: object) => maskValue(JSON.parse(JSON.stringify(object), maskSettledField)) as KubeObject,
);

/** Returns the objects by kind and name. Those that differ only in a random name share a list. */
export function maskSettledObjects(objects: readonly unknown[]): Record<string, unknown[]> {
  const byName: Record<string, unknown[]> = {};
  for (const object of objects) {
    const masked = maskSettledObject(object as object);
    const { namespace = '', name } = masked.metadata;
    const key = `${masked.kind} ${namespace}/${name}`;
    byName[key] = sortByJson([...(byName[key] ?? []), masked]);
  }
  return byName;
}

function maskSettledField(key: string, value: unknown): unknown {
  // Which of a controller's writes set a field depends on how its syncs interleave with others.
  // A second sync without a new trigger removes the trigger time again.
  if (key === 'managedFields' || key.endsWith('/last-change-trigger-time')) return undefined;
  if (key === 'annotations' && Object.keys(Object(value)).length === 0) return undefined;
  // So does the order of conditions. Endpoints follow the random names and addresses of pods.
  if (/^(conditions|endpoints|addresses)$/.test(key) && Array.isArray(value))
    return sortByJson(maskValue(value) as unknown[]);
  // A slice is written once for each batch of pod changes.
  if ((value as KubeObject | null)?.kind === 'EndpointSlice') {
    const slice = value as KubeObject;
    return { ...slice, metadata: { ...slice.metadata, generation: undefined } };
  }
  return typeof value === 'string' ? applyMasks(CLUSTER_MASKS, value) : value;
}
