/**
 * The libraries that Kubernetes adds to CEL (apiserver pkg/cel/library, and the cel-go extensions
 * in pkg/cel/environment/base.go).
 */

import { CelError, findAll } from '../../../base/text/re2';
import {
  checkDns1035Label,
  checkDnsLabel,
  checkDnsSubdomain,
  checkLabelValue,
  checkQualifiedName,
  maskTrailingDash,
  type NameRule,
} from '../nameRules';
import { getQuantityError, parseQuantityNanos } from '../quantity';
import { findFormatCheck, isRequestUri, splitUrl } from '../schemaFormats';
import { chargeCost, createMeteredEnvironment, Optional } from './meteredCel';

type FunctionTable = Readonly<Record<string, (...operands: never[]) => unknown>>;
type List = readonly unknown[];

export function throwCelError(message: string): never {
  throw new CelError(message);
}

/**
 * Returns a map's entries, or null for any other value. Map literals in expressions are plain
 * objects.
 */
export function getMapEntries(value: unknown): [unknown, unknown][] | null {
  if (value instanceof Map) return [...value];
  return value?.constructor === Object ? Object.entries(value) : null;
}

/** Returns an optional's value as a list of at most one item. */
export function unwrapOptional(item: unknown): unknown[] {
  chargeCost(1);
  if (!(item instanceof Optional)) throwCelError('no such overload');
  return item.hasValue() ? [item.value()] : [];
}

/** The lists whose schema declares a set or a map. Their order does not matter to `==`. */
export const UNORDERED_LISTS = new WeakSet<object>();

/** CEL's `==`: numbers compare by value, and values of different types are unequal. */
export function celEquals(a: unknown, b: unknown): boolean {
  chargeCost(1);
  if (a instanceof Optional && b instanceof Optional)
    return celEquals(a.orValue(undefined), b.orValue(undefined));
  const [x, y] = [a?.valueOf() ?? a, b?.valueOf() ?? b];
  if (isNumber(x) && isNumber(y)) return compareValues(x, y) === 0n;
  if (x === y || typeof x !== 'object' || typeof y !== 'object' || !x || !y) return x === y;
  if (UNORDERED_LISTS.has(x) && Array.isArray(x) && Array.isArray(y))
    return x.length === y.length && x.every((item) => y.some((other) => celEquals(item, other)));
  const [entriesA, entriesB] = [getMapEntries(x), getMapEntries(y)];
  if ((entriesA === null || entriesB === null) && (x.constructor !== y.constructor || 'name' in x))
    return false;
  const parts = entriesA ?? Object.entries(x);
  const others = new Map(entriesB ?? Object.entries(y));
  chargeCost(parts.length + others.size);
  return (
    parts.length === others.size && parts.every(([key, part]) => celEquals(part, others.get(key)))
  );
}

function isNumber(value: unknown): value is number | bigint {
  return typeof value === 'number' || typeof value === 'bigint';
}

function compareValues<T>(a: T, b: T): bigint {
  chargeCost(1);
  if (typeof a?.valueOf() === 'object' || typeof b?.valueOf() === 'object')
    throwCelError('no such overload');
  return a < b ? -1n : a > b ? 1n : 0n;
}

/** Cost of parsing a string, charged again if parsing fails. */
const PARSE_COST = 50;

/** Turns a parser into a predicate. */
function canParse<A extends unknown[]>(parse: (...args: A) => unknown) {
  return (...args: A) => {
    try {
      return parse(...args) !== undefined;
    } catch {
      chargeCost(PARSE_COST);
      return false;
    }
  };
}

function createComparisonMethods<T>(type: string, compare: (a: T, b: T) => bigint): FunctionTable {
  return {
    [`${type}.compareTo(${type}): int`]: compare,
    [`${type}.isGreaterThan(${type}): bool`]: (a: T, b: T) => compare(a, b) > 0n,
    [`${type}.isLessThan(${type}): bool`]: (a: T, b: T) => compare(a, b) < 0n,
  };
}

/** Joins strings, charging the cost before the result is allocated. */
function join(parts: List, separator = ''): string {
  for (const part of parts)
    chargeCost(
      typeof part === 'string'
        ? 1 + (part.length + separator.length) / 8
        : throwCelError('no such overload'),
    );
  return parts.join(separator);
}

function replace(text: string, old: string, by: string, times = -1n): string {
  const parts = old === '' ? ['', ...text, ''] : text.split(old);
  const count = times < 0n ? parts.length : Number(times) + 1;
  return join([join(parts.slice(0, count), by), ...parts.slice(count)], old);
}

function formatValue(value: unknown): string {
  const entries = getMapEntries(value)?.map(
    ([key, item]) => `${formatValue(key)}:${formatValue(item)}`,
  );
  if (entries !== undefined) return `{${join(entries.sort(), ', ')}}`;
  if (Array.isArray(value)) return `[${join(value.map(formatValue), ', ')}]`;
  if (typeof value === 'number') return value.toFixed(6);
  const text = typeof value === 'bigint' ? String(value) : JSON.stringify(value);
  chargeCost(text.length / 8);
  return text;
}

const RADIX: Readonly<Record<string, number>> = { d: 10, x: 16, X: 16, o: 8, b: 2 };

function format(text: string, values: List): string {
  let usedCount = 0;
  return text.replace(/%(?:\.(\d\d?))?(.?)/g, (_, digits = '6', verb: string) => {
    if (verb === '%') return verb;
    if (usedCount >= values.length) throwCelError(`index ${usedCount} out of range`);
    const value = values[usedCount++];
    if (verb === 's') return join([typeof value === 'object' ? formatValue(value) : String(value)]);
    if (verb === 'f' && typeof value === 'number') return value.toFixed(Number(digits));
    if (!(verb in RADIX) || typeof value !== 'bigint') throwCelError('error during formatting');
    return verb === 'X' ? value.toString(16).toUpperCase() : value.toString(RADIX[verb]);
  });
}

const matches = (text: string, pattern: string) => findAll(text, pattern, 1, chargeCost).length > 0;

/**
 * The library's own `matches` and `join` are unbounded, so calls are redirected to the versions
 * ending in `_`.
 */
const STRING_FUNCTIONS: FunctionTable = {
  'matches_(string, string): bool': matches,
  'string.matches_(string): bool': matches,
  'string.find(string): string': (text, pattern) => findAll(text, pattern, 1, chargeCost)[0] ?? '',
  'string.findAll(string): list<string>': (text, pattern) => findAll(text, pattern, -1, chargeCost),
  'string.findAll(string, int): list<string>': (text, pattern, n) =>
    findAll(text, pattern, Number(n), chargeCost),
  'list.join_(): string': join,
  'list.join_(string): string': join,
  'string.replace(string, string): string': replace,
  'string.replace(string, string, int): string': replace,
  'string.charAt(int): string': (text: string, at: bigint) =>
    [...text, ''][Number(at)] ?? throwCelError(`index out of range: ${at}`),
  'string.format(list): string': format,
  'StringsNamespace.quote(string): string': (_, text) => formatValue(text),
};

const createMinMax = (name: string, side: bigint) => (list: List) =>
  list.length === 0
    ? throwCelError(`${name} called on empty list`)
    : list.reduce((best, item) => (compareValues(item, best) === side ? item : best));
export const isMemberOf = (list: List) => (item: unknown) =>
  list.some((other) => celEquals(item, other));

const LIST_FUNCTIONS: FunctionTable = {
  'list.isSorted(): bool': (list: List) =>
    list.every((item, i) => i === 0 || compareValues(list[i - 1], item) <= 0n),
  'list<A>.first(): optional<A>': (list: List) => Optional.of(list[0]),
  'list<A>.last(): optional<A>': (list: List) => Optional.of(list.at(-1)),
  'OptionalNamespace.ofNonZeroValue(A): optional<A>': (_, value: unknown) =>
    Optional.of(value && (getMapEntries(value) ?? Object(value)).length !== 0 ? value : undefined),
  'OptionalNamespace.unwrap(list): list': (_, list: List) => list.flatMap(unwrapOptional),
  'list.unwrapOpt(): list': (list: List) => list.flatMap(unwrapOptional),
  'list<A>.min(): A': createMinMax('min', -1n),
  'list<A>.max(): A': createMinMax('max', 1n),
  'list<A>.sum(): A': (list: readonly bigint[]) => {
    chargeCost(list.length);
    if (!list.every(isNumber)) throwCelError('no such overload');
    return list.length === 0 ? 0n : list.reduce((sum, item) => sum + item);
  },
  'list.indexOf(dyn): int': (list: List, item) => BigInt(list.findIndex(isMemberOf([item]))),
  'list.lastIndexOf(dyn): int': (list: List, item) =>
    BigInt(list.findLastIndex(isMemberOf([item]))),
  'SetsNamespace.contains(list, list): bool': (_, a: List, b: List) => b.every(isMemberOf(a)),
  'SetsNamespace.intersects(list, list): bool': (_, a: List, b: List) =>
    a.length > 0 && b.some(isMemberOf(a)),
  'SetsNamespace.equivalent(list, list): bool': (_, a: List, b: List) =>
    b.every(isMemberOf(a)) && a.every(isMemberOf(b)),
};

const [TIMESTAMP, DURATION] = ['google.protobuf.Timestamp', 'google.protobuf.Duration'];

const CONVERSIONS: FunctionTable = {
  'int(uint): int': ({ value }: { value: bigint }) =>
    value < 2n ** 63n ? value : throwCelError('integer overflow'),
  [`timestamp(${TIMESTAMP}): ${TIMESTAMP}`]: (time) => time,
  [`duration(${DURATION}): ${DURATION}`]: (duration) => duration,
  [`int(${TIMESTAMP}): int`]: (time: { getTime(): number }) =>
    BigInt(Math.floor(time.getTime() / 1000)),
  [`string(${TIMESTAMP}): string`]: (time: { toISOString(): string }) =>
    time.toISOString().replace(/\.?0+Z/, 'Z'),
  [`string(${DURATION}): string`]: ({ seconds, nanos }: { seconds: bigint; nanos: number }) =>
    `${Number(seconds) + nanos / 1e9}s`,
};

class Quantity {
  constructor(readonly nanos: bigint) {}
}
const NANOS_PER_UNIT = 1_000_000_000n;
const parseCelQuantity = (text: string) =>
  new Quantity(parseQuantityNanos(text) ?? throwCelError(getQuantityError(text)));
const isInteger = ({ nanos }: Quantity) =>
  BigInt.asIntN(64, nanos / NANOS_PER_UNIT) * NANOS_PER_UNIT === nanos;
const createAdder = (sign: bigint) => (a: Quantity, b: Quantity | bigint) =>
  new Quantity(a.nanos + sign * (typeof b === 'bigint' ? b * NANOS_PER_UNIT : b.nanos));

const QUANTITY_FUNCTIONS: FunctionTable = {
  'quantity(string): Quantity': parseCelQuantity,
  'isQuantity(string): bool': canParse(parseCelQuantity),
  'sign(Quantity): int': ({ nanos }: Quantity) => compareValues(nanos, 0n),
  'Quantity.isInteger(): bool': isInteger,
  'Quantity.asInteger(): int': (value: Quantity) =>
    isInteger(value)
      ? value.nanos / NANOS_PER_UNIT
      : throwCelError('cannot convert value to integer'),
  'Quantity.asApproximateFloat(): double': ({ nanos }: Quantity) => Number(nanos) / 1e9,
  'Quantity.add(Quantity): Quantity': createAdder(1n),
  'Quantity.add(int): Quantity': createAdder(1n),
  'Quantity.sub(Quantity): Quantity': createAdder(-1n),
  'Quantity.sub(int): Quantity': createAdder(-1n),
  ...createComparisonMethods<Quantity>('Quantity', (a, b) => compareValues(a.nanos, b.nanos)),
};

class Url {
  constructor(readonly parts: ReturnType<typeof splitUrl>) {}
}

function parseUrl(text: string): Url {
  const parts = splitUrl(text);
  if (isRequestUri(text)) return new Url(parts);
  return throwCelError(
    `URL parse error during conversion from string: parse "${text}": invalid URI for request`,
  );
}

const URL_FUNCTIONS: FunctionTable = {
  'url(string): Url': parseUrl,
  'isURL(string): bool': canParse(parseUrl),
  'Url.getScheme(): string': ({ parts }: Url) => parts.scheme,
  'Url.getHost(): string': ({ parts }: Url) => parts.host,
  'Url.getHostname(): string': ({ parts }: Url) => parts.hostname,
  'Url.getPort(): string': ({ parts }: Url) => parts.port,
  'Url.getEscapedPath(): string': ({ parts }: Url) => encodeURI(parts.path).replaceAll('%25', '%'),
  'Url.getQuery(): map<string, list<string>>': ({ parts }: Url) => {
    chargeCost(parts.query.length);
    const params = new Map<string, string[]>();
    for (const [, ...pair] of parts.query.replaceAll('+', ' ').matchAll(/([^&=]+)=?([^&]*)/g)) {
      const [key = '', value = ''] = pair.map(decodeURIComponent);
      params
        .set(key, params.get(key) ?? [])
        .get(key)
        ?.push(value);
    }
    return params;
  },
};

/** An address as 32 or 128 binary digits, so that a network is a string prefix. */
class IP {
  constructor(readonly bits: string) {}
}
class CIDR {
  constructor(
    readonly bits: string,
    readonly prefix: string,
  ) {}
}

function parseIp(text: string): IP {
  chargeCost(PARSE_COST + text.length);
  const isV6 = text.includes(':');
  const [head = [], tail, extra] = text
    .split('::')
    .map((half) => (half ? half.split(isV6 ? ':' : '.') : []));
  const gap = tail === undefined ? 0 : Math.max(1, 8 - head.length - tail.length);
  const parts = [...head, ...'0'.repeat(gap), ...(tail ?? [])];
  const [pattern, radix, count] = isV6 ? [/^[\da-f]{1,4}$/i, 16, 8] : [/^(0|[1-9]\d{0,2})$/, 10, 4];
  const bits = parts
    .map((part) =>
      Number.parseInt(part, radix)
        .toString(2)
        .padStart(2 * count, '0'),
    )
    .join('');
  if (!extra && bits.length === 2 * count * count && parts.every((part) => pattern.test(part)))
    return new IP(bits);
  return throwCelError(
    `IP Address "${text}" parse error during conversion from string: ParseAddr("${text}"): unable to parse IP`,
  );
}

function parseCidr(text: string): CIDR {
  const [, address = '', length] = /^([^/]*)\/(0|[1-9]\d*)$/.exec(text) ?? [];
  const bits = canParse(parseIp)(address) ? parseIp(address).bits : '';
  if (bits !== '' && Number(length) <= bits.length)
    return new CIDR(bits, bits.slice(0, Number(length)));
  return throwCelError(
    `network address parse error during conversion from string: netip.ParsePrefix("${text}")`,
  );
}

function formatIp({ bits }: IP): string {
  const parseGroups = (pattern: RegExp) =>
    (bits.match(pattern) ?? []).map((group) => Number.parseInt(group, 2));
  if (bits.length === 32) return parseGroups(/.{8}/g).join('.');
  const text = parseGroups(/.{16}/g)
    .map((group) => group.toString(16))
    .join(':');
  const [zeros] = (text.match(/\b0(:0)+\b/g) ?? []).sort((a, b) => b.length - a.length);
  return zeros === undefined ? text : text.replace(new RegExp(`:?\\b${zeros}\\b:?`), '::');
}

const cidrContains = ({ bits, prefix }: CIDR, other: IP | CIDR) =>
  bits.length === other.bits.length &&
  ('prefix' in other ? other.prefix : other.bits).startsWith(prefix);
const isInNetworks = (networks: string) => (address: IP) =>
  networks.split(' ').some((net) => cidrContains(parseCidr(net), address));

const IP_FUNCTIONS: FunctionTable = {
  'ip(string): IP': parseIp,
  'isIP(string): bool': canParse(parseIp),
  'string(IP): string': formatIp,
  'IpNamespace.isCanonical(string): bool': (_, text: string) => formatIp(parseIp(text)) === text,
  'IP.family(): int': ({ bits }: IP) => (bits.length === 32 ? 4n : 6n),
  'IP.isUnspecified(): bool': isInNetworks('0.0.0.0/32 ::/128'),
  'IP.isLoopback(): bool': isInNetworks('127.0.0.0/8 ::1/128'),
  'IP.isLinkLocalUnicast(): bool': isInNetworks('169.254.0.0/16 fe80::/10'),
  'IP.isLinkLocalMulticast(): bool': isInNetworks('224.0.0.0/24 ff02::/16'),
  'IP.isGlobalUnicast(): bool': (address: IP) =>
    !isInNetworks(
      '0.0.0.0/32 255.255.255.255/32 127.0.0.0/8 169.254.0.0/16 224.0.0.0/4 ::/127 fe80::/10 ff00::/8',
    )(address),
  'cidr(string): CIDR': parseCidr,
  'isCIDR(string): bool': canParse(parseCidr),
  'string(CIDR): string': (net: CIDR) => `${formatIp(net)}/${net.prefix.length}`,
  'CIDR.containsIP(IP): bool': cidrContains,
  'CIDR.containsIP(string): bool': (net, text) => cidrContains(net, parseIp(text)),
  'CIDR.containsCIDR(CIDR): bool': cidrContains,
  'CIDR.containsCIDR(string): bool': (net, text) => cidrContains(net, parseCidr(text)),
  'CIDR.ip(): IP': ({ bits }: CIDR) => new IP(bits),
  'CIDR.masked(): CIDR': ({ bits, prefix }: CIDR) =>
    new CIDR(prefix.padEnd(bits.length, '0'), prefix),
  'CIDR.prefixLength(): int': ({ prefix }: CIDR) => BigInt(prefix.length),
};

/** The parts are major, minor, patch and the prerelease identifiers. */
class Semver {
  constructor(readonly parts: readonly (bigint | string)[]) {}
}

function parseSemver(text: string, isLoose = false): Semver {
  const [, core = '', prerelease] =
    /^([^-+]*)(?:-([a-z\d.-]+))?(?:\+[a-z\d.-]+)?$/i.exec(text) ?? [];
  const pattern = isLoose ? /^v?\d+(\.\d+){0,2}$/ : /^(0|[1-9]\d*)(\.(0|[1-9]\d*)){2}$/;
  if (!pattern.test(core)) throwCelError('No Major.Minor.Patch elements found');
  const parts = [
    ...`${core.replace('v', '')}.0.0`.split('.', 3),
    ...(prerelease?.split('.') ?? []),
  ];
  return new Semver(parts.map((part) => (/^\d+$/.test(part) ? BigInt(part) : part)));
}

/** Numeric identifiers sort before text, and a release sorts after its prereleases. */
function compareSemver({ parts: a }: Semver, { parts: b }: Semver): bigint {
  const shared = Math.min(a.length, b.length);
  for (let i = 0; i < shared; i += 1) {
    const side = compareValues(typeof a[i], typeof b[i]) || compareValues(a[i], b[i]);
    if (side !== 0n) return side;
  }
  return shared === 3 ? compareValues(b.length, a.length) : compareValues(a.length, b.length);
}

const SEMVER_FUNCTIONS: FunctionTable = {
  'semver(string): Semver': parseSemver,
  'semver(string, bool): Semver': parseSemver,
  'isSemver(string): bool': canParse(parseSemver),
  'isSemver(string, bool): bool': canParse(parseSemver),
  'Semver.major(): int': ({ parts }: Semver) => parts[0],
  'Semver.minor(): int': ({ parts }: Semver) => parts[1],
  'Semver.patch(): int': ({ parts }: Semver) => parts[2],
  ...createComparisonMethods('Semver', compareSemver),
};

class Format {
  constructor(readonly rule: NameRule) {}
}
const asPrefix =
  (rule: NameRule): NameRule =>
  (text) =>
    rule(maskTrailingDash(text));
const fromSchemaFormat =
  (name: string, problem: string): NameRule =>
  (text) =>
    findFormatCheck(name)?.(text) ? [] : [problem];
const NAMED_FORMATS = new Map(
  Object.entries({
    dns1123Label: checkDnsLabel,
    dns1123Subdomain: checkDnsSubdomain,
    dns1035Label: checkDns1035Label,
    qualifiedName: checkQualifiedName,
    labelValue: checkLabelValue,
    dns1123LabelPrefix: asPrefix(checkDnsLabel),
    dns1123SubdomainPrefix: asPrefix(checkDnsSubdomain),
    dns1035LabelPrefix: asPrefix(checkDns1035Label),
    uri: fromSchemaFormat('uri', 'invalid URI'),
    uuid: fromSchemaFormat('uuid', 'does not match the UUID format'),
    byte: fromSchemaFormat('byte', 'invalid base64'),
    date: fromSchemaFormat('date', 'invalid date'),
    datetime: fromSchemaFormat('datetime', 'invalid datetime'),
  }).map(([name, rule]) => [name, new Format(rule)]),
);

const FORMAT_FUNCTIONS: FunctionTable = {
  ...Object.fromEntries(
    [...NAMED_FORMATS].map(([name, namedFormat]) => [
      `FormatNamespace.${name}(): Format`,
      () => namedFormat,
    ]),
  ),
  'FormatNamespace.named(string): optional<Format>': (_, name) =>
    Optional.of(NAMED_FORMATS.get(name)),
  'Format.validate(string): optional<list<string>>': ({ rule }: Format, text) =>
    rule(text).length === 0 ? Optional.none() : Optional.of(rule(text)),
};

const AUTHORIZER_FIELDS = [
  'group',
  'resource',
  'subresource',
  'namespace',
  'name',
  'path',
] as const;

/**
 * An authorization check made by an expression. `account` (`NAMESPACE:NAME`) replaces the
 * requesting user.
 */
export type AuthorizerCheck = Partial<
  Record<(typeof AUTHORIZER_FIELDS)[number] | 'verb' | 'account', string>
>;
export type Authorize = (question: AuthorizerCheck) => {
  readonly isAllowed: boolean;
  readonly reason: string;
};

export class Authorizer {
  constructor(
    readonly authorize: Authorize,
    readonly question: AuthorizerCheck,
    readonly requestResource?: Authorizer,
  ) {}
}
class Decision {
  constructor(readonly decision: ReturnType<Authorize>) {}
}
const extendCheck = ({ authorize, question }: Authorizer, extra: AuthorizerCheck) =>
  new Authorizer(authorize, { ...question, ...extra });

const AUTHORIZER_FUNCTIONS: FunctionTable = {
  ...Object.fromEntries(
    AUTHORIZER_FIELDS.map((part) => [
      `Authorizer.${part}(string): Authorizer`,
      (authorizer: Authorizer, value: string) => extendCheck(authorizer, { [part]: value }),
    ]),
  ),
  'Authorizer.serviceAccount(string, string): Authorizer': (authorizer, namespace, name) =>
    extendCheck(authorizer, { account: `${namespace}:${name}` }),
  'Authorizer.check(string): Decision': ({ authorize, question }: Authorizer, verb) => {
    // Priced so that one expression can make two checks (library/cost.go).
    chargeCost(350_000);
    return new Decision(authorize({ ...question, verb }));
  },
  'Decision.allowed(): bool': ({ decision: result }: Decision) => result.isAllowed,
  'Decision.reason(): string': ({ decision: result }: Decision) => result.reason,
};

export function createKubernetesEnvironment() {
  const environment = createMeteredEnvironment(true);
  const types = { Quantity, Url, IP, CIDR, Semver, Format, Authorizer, Decision };
  for (const [name, type] of Object.entries(types)) environment.registerType(name, type);
  // A namespace, such as `sets` in `sets.contains`, is a constant of its own type.
  for (const name of ['Sets', 'Strings', 'Format', 'Ip']) {
    class Namespace {}
    environment.registerType(`${name}Namespace`, Namespace);
    environment.registerConstant(name.toLowerCase(), `${name}Namespace`, new Namespace());
  }
  for (const library of [
    STRING_FUNCTIONS,
    LIST_FUNCTIONS,
    CONVERSIONS,
    QUANTITY_FUNCTIONS,
    URL_FUNCTIONS,
    IP_FUNCTIONS,
    SEMVER_FUNCTIONS,
    FORMAT_FUNCTIONS,
    AUTHORIZER_FUNCTIONS,
  ])
    for (const [signature, implementation] of Object.entries(library))
      environment.registerFunction(signature, implementation as () => unknown);
  return environment;
}
