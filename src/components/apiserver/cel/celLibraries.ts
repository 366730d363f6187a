import { nanosOf, quantityError } from '../../../kube/quantity';
import { meteredEnvironment, Optional, spend } from '../../meteredCel';
import { urlParts } from '../kinds/matchRules';
import {
  dnsLabel,
  labelValue,
  type NameRule,
  qualifiedName,
  serviceName,
  subdomain,
} from '../kinds/metadataRules';
import { CelError, findAll } from './re2';

/** What Kubernetes adds to CEL (apiserver pkg/cel/library, and the extensions of cel-go in pkg/cel/environment/base.go). */

type Functions = Readonly<Record<string, (...operands: never[]) => unknown>>;
type List = readonly unknown[];

export function raise(message: string): never {
  throw new CelError(message);
}

/** null = it is no map. Those that an expression writes are plain objects. */
export function entriesOf(value: unknown): [unknown, unknown][] | null {
  if (value instanceof Map) return [...value];
  return value?.constructor === Object ? Object.entries(value) : null;
}

/** CEL's `==`: numbers by their value, and whatever is of two types is simply not the same. */
export function isSame(a: unknown, b: unknown): boolean {
  spend(1);
  if (a instanceof Optional && b instanceof Optional)
    return isSame(a.orValue(undefined), b.orValue(undefined));
  const [x, y] = [a?.valueOf() ?? a, b?.valueOf() ?? b];
  if (isNumber(x) && isNumber(y)) return order(x, y) === 0n;
  if (x === y || typeof x !== 'object' || typeof y !== 'object' || !x || !y) return x === y;
  const [own, other] = [entriesOf(x), entriesOf(y)];
  if ((own === null || other === null) && (x.constructor !== y.constructor || 'name' in x))
    return false;
  const parts = own ?? Object.entries(x);
  const others = new Map(other ?? Object.entries(y));
  spend(parts.length + others.size);
  return (
    parts.length === others.size && parts.every(([key, part]) => isSame(part, others.get(key)))
  );
}

function isNumber(value: unknown): value is number | bigint {
  return typeof value === 'number' || typeof value === 'bigint';
}

function order<T>(a: T, b: T): bigint {
  spend(1);
  if (typeof a?.valueOf() === 'object' || typeof b?.valueOf() === 'object')
    raise('no such overload');
  return a < b ? -1n : a > b ? 1n : 0n;
}

/** Steps for taking a text apart, and again for finding that it cannot be. */
const READING = 50;

/** Whether it can be read. */
function succeeds<A extends unknown[]>(read: (...given: A) => unknown) {
  return (...given: A) => {
    try {
      return read(...given) !== undefined;
    } catch {
      spend(READING);
      return false;
    }
  };
}

function comparable<T>(type: string, compare: (a: T, b: T) => bigint): Functions {
  return {
    [`${type}.compareTo(${type}): int`]: compare,
    [`${type}.isGreaterThan(${type}): bool`]: (a: T, b: T) => compare(a, b) > 0n,
    [`${type}.isLessThan(${type}): bool`]: (a: T, b: T) => compare(a, b) < 0n,
  };
}

/** Paid for before it is made. */
function join(parts: List, between = ''): string {
  for (const part of parts)
    spend(
      typeof part === 'string' ? 1 + (part.length + between.length) / 8 : raise('no such overload'),
    );
  return parts.join(between);
}

function replace(text: string, old: string, by: string, times = -1n): string {
  const parts = old === '' ? ['', ...text, ''] : text.split(old);
  const count = times < 0n ? parts.length : Number(times) + 1;
  return join([join(parts.slice(0, count), by), ...parts.slice(count)], old);
}

function printed(value: unknown): string {
  const entries = entriesOf(value)?.map(([key, one]) => `${printed(key)}:${printed(one)}`);
  if (entries !== undefined) return `{${join(entries.sort(), ', ')}}`;
  if (Array.isArray(value)) return `[${join(value.map(printed), ', ')}]`;
  if (typeof value === 'number') return value.toFixed(6);
  const text = typeof value === 'bigint' ? String(value) : JSON.stringify(value);
  spend(text.length / 8);
  return text;
}

const RADIX: Readonly<Record<string, number>> = { d: 10, x: 16, X: 16, o: 8, b: 2 };

function format(text: string, values: List): string {
  let used = 0;
  return text.replace(/%(?:\.(\d\d?))?(.?)/g, (_, digits = '6', verb: string) => {
    if (verb === '%') return verb;
    if (used >= values.length) raise(`index ${used} out of range`);
    const value = values[used++];
    if (verb === 's') return join([typeof value === 'object' ? printed(value) : String(value)]);
    if (verb === 'f' && typeof value === 'number') return value.toFixed(Number(digits));
    if (!(verb in RADIX) || typeof value !== 'bigint') raise('error during formatting');
    return verb === 'X' ? value.toString(16).toUpperCase() : value.toString(RADIX[verb]);
  });
}

const matches = (text: string, pattern: string) => findAll(text, pattern, 1).length > 0;

/** The library's own `matches` and `join` have no bound: calls are led to those with a `_`. */
const STRINGS: Functions = {
  'matches_(string, string): bool': matches,
  'string.matches_(string): bool': matches,
  'string.find(string): string': (text, pattern) => findAll(text, pattern, 1)[0] ?? '',
  'string.findAll(string): list<string>': (text, pattern) => findAll(text, pattern, -1),
  'string.findAll(string, int): list<string>': (text, pattern, n) =>
    findAll(text, pattern, Number(n)),
  'list.join_(): string': join,
  'list.join_(string): string': join,
  'string.replace(string, string): string': replace,
  'string.replace(string, string, int): string': replace,
  'string.charAt(int): string': (text: string, at: bigint) =>
    [...text, ''][Number(at)] ?? raise(`index out of range: ${at}`),
  'string.format(list): string': format,
  'Library.quote(string): string': (_, text) => printed(text),
};

const extreme = (name: string, side: bigint) => (list: List) =>
  list.length === 0
    ? raise(`${name} called on empty list`)
    : list.reduce((best, one) => (order(one, best) === side ? one : best));
export const isIn = (list: List) => (one: unknown) => list.some((other) => isSame(one, other));

const LISTS: Functions = {
  'list.isSorted(): bool': (list: List) =>
    list.every((one, i) => i === 0 || order(list[i - 1], one) <= 0n),
  'list<A>.min(): A': extreme('min', -1n),
  'list<A>.max(): A': extreme('max', 1n),
  'list<A>.sum(): A': (list: readonly bigint[]) => {
    spend(list.length);
    if (!list.every(isNumber)) raise('no such overload');
    return list.length === 0 ? 0n : list.reduce((sum, one) => sum + one);
  },
  'list.indexOf(dyn): int': (list: List, one) => BigInt(list.findIndex(isIn([one]))),
  'list.lastIndexOf(dyn): int': (list: List, one) => BigInt(list.findLastIndex(isIn([one]))),
  'Library.contains(list, list): bool': (_, a: List, b: List) => b.every(isIn(a)),
  'Library.intersects(list, list): bool': (_, a: List, b: List) => a.length > 0 && b.some(isIn(a)),
  'Library.equivalent(list, list): bool': (_, a: List, b: List) =>
    b.every(isIn(a)) && a.every(isIn(b)),
};

class Quantity {
  constructor(readonly nanos: bigint) {}
}
const UNIT = 1_000_000_000n;
const quantity = (text: string) => new Quantity(nanosOf(text) ?? raise(quantityError(text)));
const isWhole = ({ nanos }: Quantity) => BigInt.asIntN(64, nanos / UNIT) * UNIT === nanos;
const adding = (sign: bigint) => (a: Quantity, b: Quantity | bigint) =>
  new Quantity(a.nanos + sign * (typeof b === 'bigint' ? b * UNIT : b.nanos));

const QUANTITIES: Functions = {
  'quantity(string): Quantity': quantity,
  'isQuantity(string): bool': succeeds(quantity),
  'sign(Quantity): int': ({ nanos }: Quantity) => order(nanos, 0n),
  'Quantity.isInteger(): bool': isWhole,
  'Quantity.asInteger(): int': (one: Quantity) =>
    isWhole(one) ? one.nanos / UNIT : raise('cannot convert value to integer'),
  'Quantity.asApproximateFloat(): double': ({ nanos }: Quantity) => Number(nanos) / 1e9,
  'Quantity.add(Quantity): Quantity': adding(1n),
  'Quantity.add(int): Quantity': adding(1n),
  'Quantity.sub(Quantity): Quantity': adding(-1n),
  'Quantity.sub(int): Quantity': adding(-1n),
  ...comparable<Quantity>('Quantity', (a, b) => order(a.nanos, b.nanos)),
};

class Url {
  constructor(readonly parts: ReturnType<typeof urlParts>) {}
}

function url(text: string): Url {
  const parts = urlParts(text);
  if (parts.scheme !== '' || text.startsWith('/')) return new Url(parts);
  return raise(
    `URL parse error during conversion from string: parse "${text}": invalid URI for request`,
  );
}

const URLS: Functions = {
  'url(string): Url': url,
  'isURL(string): bool': succeeds(url),
  'Url.getScheme(): string': ({ parts }: Url) => parts.scheme,
  'Url.getHost(): string': ({ parts }: Url) => parts.host,
  'Url.getHostname(): string': ({ parts }: Url) => parts.hostname,
  'Url.getPort(): string': ({ parts }: Url) => parts.port,
  'Url.getEscapedPath(): string': ({ parts }: Url) => encodeURI(parts.path).replaceAll('%25', '%'),
  'Url.getQuery(): map<string, list<string>>': ({ parts }: Url) => {
    spend(parts.query.length);
    const all = new Map<string, string[]>();
    for (const [, ...pair] of parts.query.replaceAll('+', ' ').matchAll(/([^&=]+)=?([^&]*)/g)) {
      const [key = '', value = ''] = pair.map(decodeURIComponent);
      all
        .set(key, all.get(key) ?? [])
        .get(key)
        ?.push(value);
    }
    return all;
  },
};

/** 32 or 128 times `0` or `1`: a network is what its addresses begin with. */
class IP {
  constructor(readonly bits: string) {}
}
class CIDR {
  constructor(
    readonly bits: string,
    readonly prefix: string,
  ) {}
}

function ip(text: string): IP {
  spend(READING + text.length);
  const isV6 = text.includes(':');
  const [head = [], tail, more] = text
    .split('::')
    .map((half) => (half ? half.split(isV6 ? ':' : '.') : []));
  const gap = tail === undefined ? 0 : Math.max(1, 8 - head.length - tail.length);
  const parts = [...head, ...'0'.repeat(gap), ...(tail ?? [])];
  const [form, radix, count] = isV6 ? [/^[\da-f]{1,4}$/i, 16, 8] : [/^(0|[1-9]\d{0,2})$/, 10, 4];
  const bits = parts
    .map((one) =>
      Number.parseInt(one, radix)
        .toString(2)
        .padStart(2 * count, '0'),
    )
    .join('');
  if (!more && bits.length === 2 * count * count && parts.every((one) => form.test(one)))
    return new IP(bits);
  return raise(
    `IP Address "${text}" parse error during conversion from string: ParseAddr("${text}"): unable to parse IP`,
  );
}

function cidr(text: string): CIDR {
  const [, address = '', length] = /^([^/]*)\/(0|[1-9]\d*)$/.exec(text) ?? [];
  const bits = succeeds(ip)(address) ? ip(address).bits : '';
  if (bits !== '' && Number(length) <= bits.length)
    return new CIDR(bits, bits.slice(0, Number(length)));
  return raise(
    `network address parse error during conversion from string: netip.ParsePrefix("${text}")`,
  );
}

function ipText({ bits }: IP): string {
  const numbers = (form: RegExp) => (bits.match(form) ?? []).map((one) => Number.parseInt(one, 2));
  if (bits.length === 32) return numbers(/.{8}/g).join('.');
  const text = numbers(/.{16}/g)
    .map((one) => one.toString(16))
    .join(':');
  const [zeros] = (text.match(/\b0(:0)+\b/g) ?? []).sort((a, b) => b.length - a.length);
  return zeros === undefined ? text : text.replace(new RegExp(`:?\\b${zeros}\\b:?`), '::');
}

const holds = ({ bits, prefix }: CIDR, other: IP | CIDR) =>
  bits.length === other.bits.length &&
  ('prefix' in other ? other.prefix : other.bits).startsWith(prefix);
const among = (networks: string) => (one: IP) =>
  networks.split(' ').some((net) => holds(cidr(net), one));

const ADDRESSES: Functions = {
  'ip(string): IP': ip,
  'isIP(string): bool': succeeds(ip),
  'string(IP): string': ipText,
  'Library.isCanonical(string): bool': (_, text: string) => ipText(ip(text)) === text,
  'IP.family(): int': ({ bits }: IP) => (bits.length === 32 ? 4n : 6n),
  'IP.isUnspecified(): bool': among('0.0.0.0/32 ::/128'),
  'IP.isLoopback(): bool': among('127.0.0.0/8 ::1/128'),
  'IP.isLinkLocalUnicast(): bool': among('169.254.0.0/16 fe80::/10'),
  'IP.isLinkLocalMulticast(): bool': among('224.0.0.0/24 ff02::/16'),
  'IP.isGlobalUnicast(): bool': (one: IP) =>
    !among(
      '0.0.0.0/32 255.255.255.255/32 127.0.0.0/8 169.254.0.0/16 224.0.0.0/4 ::/127 fe80::/10 ff00::/8',
    )(one),
  'cidr(string): CIDR': cidr,
  'isCIDR(string): bool': succeeds(cidr),
  'string(CIDR): string': (net: CIDR) => `${ipText(net)}/${net.prefix.length}`,
  'CIDR.containsIP(IP): bool': holds,
  'CIDR.containsIP(string): bool': (net, text) => holds(net, ip(text)),
  'CIDR.containsCIDR(CIDR): bool': holds,
  'CIDR.containsCIDR(string): bool': (net, text) => holds(net, cidr(text)),
  'CIDR.ip(): IP': ({ bits }: CIDR) => new IP(bits),
  'CIDR.masked(): CIDR': ({ bits, prefix }: CIDR) =>
    new CIDR(prefix.padEnd(bits.length, '0'), prefix),
  'CIDR.prefixLength(): int': ({ prefix }: CIDR) => BigInt(prefix.length),
};

/** Major, minor, patch, and what marks a prerelease. */
class Semver {
  constructor(readonly parts: readonly (bigint | string)[]) {}
}

function semver(text: string, isLoose = false): Semver {
  const [, core = '', early] = /^([^-+]*)(?:-([a-z\d.-]+))?(?:\+[a-z\d.-]+)?$/i.exec(text) ?? [];
  const form = isLoose ? /^v?\d+(\.\d+){0,2}$/ : /^(0|[1-9]\d*)(\.(0|[1-9]\d*)){2}$/;
  if (!form.test(core)) raise('No Major.Minor.Patch elements found');
  const parts = [...`${core.replace('v', '')}.0.0`.split('.', 3), ...(early?.split('.') ?? [])];
  return new Semver(parts.map((one) => (/^\d+$/.test(one) ? BigInt(one) : one)));
}

/** Numbers come before words, and a release after all its prereleases. */
function bySemver({ parts: a }: Semver, { parts: b }: Semver): bigint {
  const shared = Math.min(a.length, b.length);
  for (let i = 0; i < shared; i += 1) {
    const side = order(typeof a[i], typeof b[i]) || order(a[i], b[i]);
    if (side !== 0n) return side;
  }
  return shared === 3 ? order(b.length, a.length) : order(a.length, b.length);
}

const VERSIONS: Functions = {
  'semver(string): Semver': semver,
  'semver(string, bool): Semver': semver,
  'isSemver(string): bool': succeeds(semver),
  'isSemver(string, bool): bool': succeeds(semver),
  'Semver.major(): int': ({ parts }: Semver) => parts[0],
  'Semver.minor(): int': ({ parts }: Semver) => parts[1],
  'Semver.patch(): int': ({ parts }: Semver) => parts[2],
  ...comparable('Semver', bySemver),
};

class Format {
  constructor(readonly rule: NameRule) {}
}
const NAMED = new Map(
  Object.entries({
    dns1123Label: dnsLabel,
    dns1123Subdomain: subdomain,
    dns1035Label: serviceName,
    qualifiedName,
    labelValue,
  }).map(([name, rule]) => [name, new Format(rule)]),
);

const FORMATS: Functions = {
  ...Object.fromEntries([...NAMED].map(([name, one]) => [`Library.${name}(): Format`, () => one])),
  'Library.named(string): optional<Format>': (_, name) => Optional.of(NAMED.get(name)),
  'Format.validate(string): optional<list<string>>': ({ rule }: Format, text) =>
    rule(text).length === 0 ? Optional.none() : Optional.of(rule(text)),
};

const ASKED = ['group', 'resource', 'subresource', 'namespace', 'name', 'path'] as const;

/** What an expression asks the authorizers. `account` = `NAMESPACE:NAME`, in place of who has sent the request. */
export type Question = Partial<Record<(typeof ASKED)[number] | 'verb' | 'account', string>>;
export type Authorize = (question: Question) => {
  readonly isAllowed: boolean;
  readonly reason: string;
};

export class Authorizer {
  constructor(
    readonly authorize: Authorize,
    readonly question: Question,
    readonly requestResource?: Authorizer,
  ) {}
}
class Decision {
  constructor(readonly said: ReturnType<Authorize>) {}
}
const asking = ({ authorize, question }: Authorizer, more: Question) =>
  new Authorizer(authorize, { ...question, ...more });

const RIGHTS: Functions = {
  ...Object.fromEntries(
    ASKED.map((part) => [
      `Authorizer.${part}(string): Authorizer`,
      (one: Authorizer, value: string) => asking(one, { [part]: value }),
    ]),
  ),
  'Authorizer.serviceAccount(string, string): Authorizer': (one, namespace, name) =>
    asking(one, { account: `${namespace}:${name}` }),
  'Authorizer.check(string): Decision': ({ authorize, question }: Authorizer, verb) => {
    // So that one expression can ask twice (library/cost.go).
    spend(350_000);
    return new Decision(authorize({ ...question, verb }));
  },
  'Decision.allowed(): bool': ({ said }: Decision) => said.isAllowed,
  'Decision.reason(): string': ({ said }: Decision) => said.reason,
};

/** What stands before the dot in `sets.contains`. */
class Library {}

export function kubernetesEnvironment() {
  const environment = meteredEnvironment(true);
  const types = { Library, Quantity, Url, IP, CIDR, Semver, Format, Authorizer, Decision };
  for (const [name, type] of Object.entries(types)) environment.registerType(name, type);
  for (const name of ['sets', 'strings', 'format', 'ip'])
    environment.registerConstant(name, 'Library', new Library());
  for (const library of [STRINGS, LISTS, QUANTITIES, URLS, ADDRESSES, VERSIONS, FORMATS, RIGHTS])
    for (const [signature, does] of Object.entries(library))
      environment.registerFunction(signature, does as () => unknown);
  return environment;
}
