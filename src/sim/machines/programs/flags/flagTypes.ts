/** Checks a flag's value by its Go type, with the messages of pflag and component-base. */

import { checkLabelValue, checkQualifiedName } from '../../../kube/api/nameRules';
import { getQuantityError } from '../../../kube/api/quantity';
import {
  isIPv4,
  parseBool,
  parseFloat64,
  parseGoDuration,
  parseInt32,
  parseInteger,
  parsePortRange,
} from '../../../kube/config/flags';

/** Returns the error message, or '' for a valid value. */
type Check = (text: string) => string;

const quote = JSON.stringify;
const accept: Check = () => '';
const byParser =
  (parse: (text: string) => unknown): Check =>
  (text) => {
    const value = parse(text);
    return value instanceof Error ? value.message : '';
  };
const forEachItem =
  (check: Check): Check =>
  (text) =>
    text.split(',').filter(Boolean).map(check).find(Boolean) ?? '';

const checkBool = byParser(parseBool);
const isIp = (text: string) =>
  text === '' || isIPv4(text) || /^([\da-f]{0,4}:){2,7}[\da-f]{0,4}$/i.test(text);

/** Returns the first error of Go's encoding/csv, or ''. */
export function checkCsv(text: string): string {
  const field = /(?:"[^"]*")+(?:,|\r?\n|$)|[^",\n]*(?:[,\n]|$)/y;
  let start = 0;
  while (start < text.length && field.test(text)) start = field.lastIndex;
  if (start === text.length) return '';
  const [quoted] = /^"[^"]*(?:""[^"]*)*/.exec(text.slice(start)) ?? [];
  const end = quoted ? start + quoted.length : text.indexOf('"', start);
  const lines = text.slice(0, end).split(/(?<=\n)/);
  const reason = quoted ? 'extraneous or missing " in quoted-field' : 'bare " in non-quoted-field';
  return `parse error on line ${lines.length}, column ${(lines.at(-1)?.length ?? 0) + 1}: ${reason}`;
}

function checkBoolPair(pair: string): string {
  const [key, value] = pair.split(/=(.*)/).map((part) => part.trim());
  if (value === undefined) return 'malformed pair, expect string=bool';
  return checkBool(value) && `invalid value of ${key}: ${value}, err: ${checkBool(value)}`;
}

/** pkg/util/taints. */
function checkTaint(text: string): string {
  const invalid = `invalid taint spec: ${text}`;
  const [pair = '', effect, ...moreEffects] = text.split(':');
  if (moreEffects.length > 0) return invalid;
  if (effect !== undefined && !/^(NoSchedule|PreferNoSchedule|NoExecute)$/.test(effect))
    return `invalid taint effect: ${effect}, unsupported taint effect`;
  const [key = '', value = '', ...moreValues] = effect === undefined ? [pair] : pair.split('=');
  if (moreValues.length > 0) return invalid;
  const errors = [checkLabelValue(value), checkQualifiedName(key)].find(({ length }) => length > 0);
  if (errors) return `${invalid}, ${errors.join('; ')}`;
  return effect === undefined ? invalid : '';
}

/** etcd's client/pkg/types/urls.go. */
function checkUrl(url: string): string {
  if (/^[\d.]+:/.test(url))
    return `parse ${quote(url)}: first path segment in URL cannot contain colon`;
  if (/^unixs?:/.test(url)) return '';
  const [, host, path] = /^https?:(?:\/\/([^/]*))?(.*)/.exec(url) ?? [];
  if (path === undefined) return `URL scheme must be http, https, unix, or unixs: ${url}`;
  if (!host?.includes(':')) return `URL address does not have the form "host:port": ${url}`;
  return path && `URL must not contain a path: ${url}`;
}

export const FLAG_CHECKS = {
  string: accept,
  list: accept,
  csv: checkCsv,
  bool: checkBool,
  int: byParser(parseInteger),
  int32: byParser(parseInt32),
  int32List: forEachItem(byParser(parseInt32)),
  float: byParser(parseFloat64),
  duration: byParser(parseGoDuration),
  quantity: getQuantityError,
  portRange: (text) => text && byParser(parsePortRange)(text),
  ip: (text) => (isIp(text.trim()) ? '' : `failed to parse IP: ${quote(text)}`),
  address: (text) => (isIp(text) ? '' : `${quote(text)} is not a valid IP address`),
  level: (text) =>
    /^\d+$/.test(text) ? '' : `strconv.ParseUint: parsing ${quote(text)}: invalid syntax`,
  version: (text) => (/^(raw$|v)/.test(text) ? '' : checkBool(text)),
  keyPair: (text) =>
    /^[^,:]*,[^,:]*(:|$)/.test(text)
      ? ''
      : 'expected comma separated certificate and key file paths',
  boolMap: forEachItem(checkBoolPair),
  stringMap: (text) => (text.includes('=') ? '' : `${text} must be formatted as key=value`),
  vmodule: forEachItem((item) =>
    /^[^=]+=\d+$/.test(item) ? '' : `${quote(item)} does not have the pattern=N format`,
  ),
  pairs: forEachItem((item) => (item.includes('=') ? '' : 'malformed pair, expect string=string')),
  thresholds: forEachItem((item) =>
    item.includes('<') ? '' : 'malformed pair, expect string<string',
  ),
  taints: forEachItem(checkTaint),
  urls: forEachItem(checkUrl),
} satisfies Record<string, Check>;
export type FlagType = keyof typeof FLAG_CHECKS;

/** A repeated flag of these types adds to its list. Of any other, the last value wins. */
export const LIST_TYPES: readonly FlagType[] = [
  'list',
  'csv',
  'int32List',
  'boolMap',
  'stringMap',
  'pairs',
  'thresholds',
];
