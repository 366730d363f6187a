/**
 * Every mask of the Kubernetes targets. A mask hides only what differs between two runs of the real
 * system, never a difference between it and Orrery.
 */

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
      /(resourceVersion\\?"?: ?\\?"?|current: |in record \(|precondition \(|too old resource version: \d+ \()\d+/gi,
    replacement: '$1RV',
  },
  {
    reason: 'Tokens hold times and UIDs, and are signed with a new key in each run.',
    pattern: /\beyJ[\w-]+\.[\w-]+\.[\w-]+/g,
    replacement: 'TOKEN',
  },
  {
    reason: 'generateName adds five random characters.',
    pattern: new RegExp(`(?<=-|\\b(?:web|other|a\\.b|x{58}))${RANDOM_CHAR}{5}\\b`, 'g'),
    replacement: 'RANDOM',
  },
  {
    reason: 'Cluster IPs are allocated at random above the static band, 10.96.0.0/24.',
    pattern: /\b10\.(?!96\.0\.)(9[6-9]|10\d|11[01])\.\d+\.\d+\b/g,
    replacement: 'CLUSTER-IP',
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
    reason: 'The last cells of a table hold ages.',
    key: /^cells$/,
    mask: (value) =>
      Array.isArray(value)
        ? value.map((cell) => (/^(\d+[smh])+$/.test(cell) ? 'AGE' : cell))
        : value,
  },
];

export function maskText(text: string): string {
  return TEXT_MASKS.reduce(
    (rest, { pattern, replacement }) => rest.replace(pattern, replacement),
    text,
  );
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
  return items.toSorted((a, b) => (JSON.stringify(a) < JSON.stringify(b) ? -1 : 1));
}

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
  const causes = groups.flatMap(sortByJson);
  const join = (list: Cause[]) =>
    [...new Set(list.map((item) => `${item.field}: ${item.message}`))].join(', ');
  return {
    ...status,
    message: message.replace(join(details.causes), () => join(causes)),
    details: { ...details, causes },
  };
}
