/** The string formats that a CRD's schema can enforce (kube-openapi pkg/validation/strfmt). */

import { cidrToPrefix, ipToBits } from '../../base/network/addressBits';
import { countUtf8Bytes } from '../../base/text/goFormat';
import { parseGoDurationNanos } from './goDuration';

type FormatCheck = (text: string) => boolean;

function matching(source: string, flags = 'i'): FormatCheck {
  const pattern = new RegExp(`^(?:${source})$`, flags);
  return (text) => pattern.test(text);
}

const HEX = '[0-9a-f]';
const matchingUuid = (version = HEX, variant = HEX) =>
  matching(`${HEX}{8}-?${HEX}{4}-?${version}${HEX}{3}-?${variant}${HEX}{3}-?${HEX}{12}`);

function isDate(text: string): boolean {
  const [, year = 0, month = 0, day = 0] = /^(\d{4})-(\d\d)-(\d\d)$/.exec(text)?.map(Number) ?? [];
  const isLeap = year % 4 === 0 && (year % 100 !== 0 || year % 400 === 0);
  const days = [31, isLeap ? 29 : 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31];
  return day >= 1 && day <= (days[month - 1] ?? 0);
}

/** Any character may precede the fraction, and what follows a second `T` is ignored. */
function isDateTime(text: string): boolean {
  const [date = '', time = ''] = text.toLowerCase().split('t');
  return isDate(date) && /^([01]\d|2[0-3])(:[0-5]\d){2}(.\d+)?(z|[+-]\d\d:\d\d)$/.test(time);
}

const DURATION_UNITS = Object.entries({
  'ns|nano.*': 1,
  'us|µs|micro.*': 1e3,
  'ms|milli.*': 1e6,
  's|sec.*': 1e9,
  'm|min.*': 60e9,
  'hr?|hour.*': 3600e9,
  'd|day.*': 86_400e9,
  'wk?|week.*': 604_800e9,
}).map(([names, nanos]) => [matching(names), nanos] as const);

/** Reads a Go duration, or any text that has a part such as `3 days`; null = invalid. */
export function parseSchemaDurationNanos(text: string): number | null {
  const exact = parseGoDurationNanos(text);
  if (typeof exact === 'number') return exact;
  const parts = [...text.matchAll(/(?<!\d)(\d+)\s*([a-zµ]+)/gi)].flatMap(([, count, unit = '']) =>
    DURATION_UNITS.flatMap(([isUnit, nanos]) => (isUnit(unit) ? Number(count) * nanos : [])),
  );
  return parts.length === 0 ? null : parts.reduce((sum, part) => sum + part);
}

function sumDigits(digits: string, weigh: (digit: number, position: number) => number): number {
  return [...digits].reduce((sum, char, i) => sum + weigh(char === 'X' ? 10 : Number(char), i), 0);
}

function isIsbn10(text: string): boolean {
  const digits = text.replace(/[\s-]/g, '');
  return /^\d{9}[\dX]$/.test(digits) && sumDigits(digits, (digit, i) => digit * (i + 1)) % 11 === 0;
}

function isIsbn13(text: string): boolean {
  const digits = text.replace(/[\s-]/g, '');
  return (
    /^\d{13}$/.test(digits) && sumDigits(digits, (digit, i) => digit * (i % 2 ? 3 : 1)) % 10 === 0
  );
}

/** The issuers' prefixes, by the length of the number. */
const CARD_PREFIXES: Readonly<Record<number, RegExp>> = {
  13: /^4/,
  14: /^3(0[0-5]|[68])/,
  15: /^(3[47]|2131|1800)/,
  16: /^(4|5[1-5]|6011|65|35)/,
};

function isCreditCard(text: string): boolean {
  const digits = text.replace(/\D/g, '');
  const luhnSum = sumDigits(digits, (digit, i) =>
    (digits.length - i) % 2 ? digit : 2 * digit - (digit > 4 ? 9 : 0),
  );
  return luhnSum % 10 === 0 && CARD_PREFIXES[digits.length]?.test(digits) === true;
}

/** A name without dots may have a dash only as its second character. */
function isHostname(text: string): boolean {
  const labels = text.split('.');
  const isLabel = (label: string) =>
    /^(?!-)[-\d\p{S}\p{L}]+(?<!-)$/u.test(label) && countUtf8Bytes(label) < 64;
  if (labels.length === 1)
    return (
      countUtf8Bytes(text) < 64 && /^[^-]-?[^-]*$/u.test(text) && isLabel(text.replace('-', ''))
    );
  return countUtf8Bytes(text) < 256 && labels.every(isLabel) && /\.\p{L}{2,}$/u.test(text);
}

/** Go's url.ParseRequestURI: an absolute URL or path. */
export function isRequestUri(text: string): boolean {
  if (/[^ -~\x80-\uffff]/.test(text)) return false;
  const [, scheme, rest = ''] = /^([a-z][a-z\d+.-]*:)?([^?]*)/i.exec(text) ?? [];
  if (!rest.startsWith('/')) return scheme !== undefined || text === '*';
  if (/%(?![\da-f]{2})/i.test(rest)) return false;
  const [, user = '', host = ''] = (scheme && /^\/\/(?:([^/]*)@)?([^/]*)/.exec(rest)) || [];
  const [, literal] = /^\[([^%]*:[^%]*)(?:%25.+)?\](:\d*)?$/.exec(host) ?? [];
  if (/[^\w.:~!$&'()*+,;=%@-]/.test(user)) return false;
  return literal
    ? ipToBits(literal) !== ''
    : !/[ #[\\^`{|}]|%(?!25)[0-7]/.test(host) && /^[^:]*$|:\d*$/.test(host);
}

const ATOM_CHAR = String.raw`[^\0- \x7f()<>[\]:;@\\,".]`;
const DOT_ATOM = `${ATOM_CHAR}+(?:\\.${ATOM_CHAR}+)*`;
const QUOTED = String.raw`"(?:[^"\\\r\n]|\\.)+"`;
const COMMENTS = String.raw`[ \t]*(?:\([^()]*\)[ \t]*)*`;
const PHRASE = `(?:${ATOM_CHAR}|[. \t]|""|${QUOTED})`;
const ADDRESS = new RegExp(`^[ \t]*(?:${DOT_ATOM}|${QUOTED})@[ \t]*(?:${DOT_ATOM}|\\[(.*)\\])$`);
const NAMED_ADDRESS = new RegExp(`^${PHRASE}*<(.*)>${COMMENTS}$`);

/** Go's mail.ParseAddress, without groups. */
function isEmail(text: string): boolean {
  const address = NAMED_ADDRESS.exec(text)?.[1] ?? text.replace(/\([^()]*\) *$/, '').trimEnd();
  const match = ADDRESS.exec(address);
  return match !== null && (match[1] === undefined || isStrictIp(match[1]));
}

/** Go's net.ParseIP, which refuses leading zeros in decimal parts. */
function isStrictIp(text: string): boolean {
  return ipToBits(text) !== '' && !/\.0\d|\b0\d+\.|\..*:/.test(text);
}

const dropLeadingZeros = (text: string) => text.replace(/\b0+(?=\w)/g, '');

function isMac(text: string): boolean {
  const digits = text.replace(/[:.-]/g, '');
  return (
    [12, 16, 40].includes(digits.length) &&
    !/[^\da-f]/i.test(digits) &&
    /^(\w\w(:\w\w)+|\w\w(-\w\w)+|\w{4}(\.\w{4})+)$/.test(text)
  );
}

const CHANNEL = String.raw`\s*(1\d\d|2[0-4]\d|25[0-5]|[1-9]?\d)\s*`;

const FORMATS = new Map<string, FormatCheck>(
  Object.entries({
    bsonobjectid: matching(`${HEX}{24}`),
    byte: (text) => text.length % 4 === 0 && /^[a-z\d+/]+={0,2}$/i.test(text),
    cidr: (text) => cidrToPrefix(dropLeadingZeros(text)) !== '',
    creditcard: isCreditCard,
    date: isDate,
    datetime: isDateTime,
    duration: (text) => parseSchemaDurationNanos(text) !== null,
    email: isEmail,
    hexcolor: matching(`#?(${HEX}{3}){1,2}`),
    hostname: isHostname,
    ipv4: (text) => text.includes('.') && ipToBits(dropLeadingZeros(text)) !== '',
    ipv6: (text) => text.includes(':') && isStrictIp(text),
    isbn: (text) => isIsbn10(text) || isIsbn13(text),
    isbn10: isIsbn10,
    isbn13: isIsbn13,
    mac: isMac,
    password: () => true,
    rgbcolor: matching(`rgb\\(${CHANNEL},${CHANNEL},${CHANNEL}\\)`, ''),
    ssn: matching(String.raw`\d{3}[- ]\d\d[- ]\d{4}`),
    uri: isRequestUri,
    uuid: matchingUuid(),
    uuid3: matchingUuid('3'),
    uuid4: matchingUuid('4', '[89ab]'),
    uuid5: matchingUuid('5', '[89ab]'),
  } satisfies Record<string, FormatCheck>),
);

/** The server ignores other formats, and the dashes in a format's name. */
export function findFormatCheck(format = ''): FormatCheck | undefined {
  return FORMATS.get(format.replaceAll('-', ''));
}

/** Splits a URL as Go's net/url does. JavaScript's `URL` would normalize and lowercase it. */
export function splitUrl(text: string) {
  const [, scheme = '', user, host = '', path = '', query = '', fragment = ''] =
    /^(?:([a-z][a-z\d+.-]*):)?(?:\/\/(?:([^/?#]*)@)?([^/?#]*))?([^?#]*)\??([^#]*)#?(.*)$/is.exec(
      text,
    ) ?? [];
  const port = /:(\d*)$/.exec(host)?.[1] ?? '';
  const hostname = host.replace(/:\d*$|[[\]]/g, '');
  return { scheme: scheme.toLowerCase(), user, host, hostname, port, path, query, fragment };
}
