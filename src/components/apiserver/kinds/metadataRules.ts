import type { KubeObject, Labels, ObjectMeta, OwnerReference } from '../../../kube/types';
import { type Causes, FINE, forbiddenField, invalidValue, overlong, required } from './causes';

/** Names, labels and the rest of an object's metadata (apimachinery util/validation and api/validation). */

/** What is wrong with a name; nothing = it can be used. */
export type NameRule = (name: string) => readonly string[];

const LABEL = '[a-z0-9]([-a-z0-9]*[a-z0-9])?';
const SUBDOMAIN = `${LABEL}(\\.${LABEL})*`;
const SERVICE = '[a-z]([-a-z0-9]*[a-z0-9])?';
const QUALIFIED = '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]';
const VALUE = `(${QUALIFIED})?`;

const whole = (pattern: string) => new RegExp(`^${pattern}$`);
const IS_LABEL = whole(LABEL);
const IS_SUBDOMAIN = whole(SUBDOMAIN);
const IS_SERVICE = whole(SERVICE);
const IS_QUALIFIED = whole(QUALIFIED);
const IS_VALUE = whole(VALUE);

/** `'example.com'` first, the others behind two spaces, as the server writes it. */
function format(message: string, pattern: string, ...examples: readonly string[]): string {
  const shown = examples.map((one) => `'${one}'`).join(',  or ');
  return `${message} (e.g. ${shown}, regex used for validation is '${pattern}')`;
}

const NOT_SUBDOMAIN = format(
  "a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character",
  SUBDOMAIN,
  'example.com',
);
const NOT_LABEL = format(
  "a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end with an alphanumeric character",
  LABEL,
  'my-name',
  '123-abc',
);
const NOT_SERVICE = format(
  "a DNS-1035 label must consist of lower case alphanumeric characters or '-', start with an alphabetic character, and end with an alphanumeric character",
  SERVICE,
  'my-name',
  'abc-123',
);
const NOT_NAME_PART = format(
  "must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character",
  QUALIFIED,
  'MyName',
  'my.name',
  '123-abc',
);
const NOT_VALUE = format(
  "a valid label must be an empty string or consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character",
  VALUE,
  'MyValue',
  'my_value',
  '12345',
);

function tooLong(text: string, most: number): readonly string[] {
  return text.length > most ? [`must be no more than ${most} characters`] : [];
}

export const subdomain: NameRule = (name) => [
  ...tooLong(name, 253),
  ...(IS_SUBDOMAIN.test(name) ? [] : [NOT_SUBDOMAIN]),
];
export const dnsLabel: NameRule = (name) => [
  ...tooLong(name, 63),
  ...(IS_LABEL.test(name) ? [] : [IS_SUBDOMAIN.test(name) ? 'must not contain dots' : NOT_LABEL]),
];
export const serviceName: NameRule = (name) => [
  ...tooLong(name, 63),
  ...(IS_SERVICE.test(name) ? [] : [NOT_SERVICE]),
];

/** Anything that can stand in a path, such as `system:node` (api/validation/path). */
export const pathSegment: NameRule = (name) =>
  name === '.' || name === '..'
    ? [`may not be '${name}'`]
    : ['/', '%'].filter((one) => name.includes(one)).map((one) => `may not contain '${one}'`);

/** `example.com/name`, the part before the slash may be missing: keys of labels, annotations and taints. */
export const qualifiedName: NameRule = (text) => {
  const parts = text.split('/');
  if (parts.length > 2)
    return [
      `a qualified name ${NOT_NAME_PART} with an optional DNS subdomain prefix and '/' (e.g. 'example.com/MyName')`,
    ];
  const name = parts.at(-1) ?? '';
  const prefix = parts.length === 2 ? parts[0] : undefined;
  const wrong: string[] = [];
  if (prefix === '') wrong.push('prefix part must be non-empty');
  else if (prefix !== undefined)
    wrong.push(...subdomain(prefix).map((one) => `prefix part ${one}`));
  if (name === '') wrong.push('name part must be non-empty');
  else wrong.push(...tooLong(name, 63).map((one) => `name part ${one}`));
  if (!IS_QUALIFIED.test(name)) wrong.push(`name part ${NOT_NAME_PART}`);
  return wrong;
};

export const labelValue: NameRule = (text) => [
  ...tooLong(text, 63),
  ...(IS_VALUE.test(text) ? [] : [NOT_VALUE]),
];

/** All that a rule says of one value. */
export function judged(field: string, value: string, rule: NameRule): Causes {
  return rule(value).map((wrong) => invalidValue(field, value, wrong));
}

/** The same of a value that may be missing. */
export function optional(field: string, value: string | undefined, rule: NameRule): Causes {
  return value ? judged(field, value, rule) : FINE;
}

/** The same of one that may not. */
export function needed(field: string, value: string | undefined, rule: NameRule, why = ''): Causes {
  return value ? judged(field, value, rule) : [required(field, why)];
}

const KEY = '[-._a-zA-Z0-9]+';
const IS_KEY = whole(KEY);
const NOT_KEY = format(
  "a valid config key must consist of alphanumeric characters, '-', '_' or '.'",
  KEY,
  'key.name',
  'KEY_NAME',
  'key-name',
);

/** Of ConfigMaps and Secrets: it becomes the name of a file. */
export const configKey: NameRule = (key) => [
  ...tooLong(key, 253),
  ...(IS_KEY.test(key) ? [] : [NOT_KEY]),
  ...(/^\.\.?$/.test(key) ? [`must not be '${key}'`] : []),
  ...(/^\.\../.test(key) ? ["must not start with '..'"] : []),
];

const WILDCARD = `\\*\\.${SUBDOMAIN}`;
const NOT_WILDCARD = format(
  "a wildcard DNS-1123 subdomain must start with '*.', followed by a valid DNS subdomain, which must consist of lower case alphanumeric characters, '-' or '.' and end with an alphanumeric character",
  WILDCARD,
  '*.example.com',
);

export const wildcardHost: NameRule = (host) => {
  if (!host.includes('*')) return subdomain(host);
  return whole(WILDCARD).test(host) ? tooLong(host, 253) : [NOT_WILDCARD];
};

/** The name of somebody's controller (IsDomainPrefixedPath). */
export function domainPathCauses(field: string, text: string): Causes {
  const domain = /^([^/]+)\/./.exec(text)?.[1];
  return domain === undefined
    ? needed(field, text, () => ['must be a domain-prefixed path (such as "acme.io/foo")'])
    : judged(field, domain, subdomain);
}

export function labelCauses(field: string, labels: Labels = {}): Causes {
  return Object.entries(labels).flatMap(([key, value]) => [
    ...judged(field, key, qualifiedName),
    ...judged(field, value, labelValue),
  ]);
}

/** All annotations of an object together, in bytes. */
const ANNOTATIONS_MOST = 256 * 1024;

export function annotationCauses(field: string, annotations: Labels = {}): Causes {
  const entries = Object.entries(annotations);
  const size = entries.reduce((sum, [key, value]) => sum + key.length + value.length, 0);
  const keys = entries.flatMap(([key]) =>
    qualifiedName(key.toLowerCase()).map((wrong) => invalidValue(field, key, wrong)),
  );
  return size <= ANNOTATIONS_MOST ? keys : [...keys, overlong(field, ANNOTATIONS_MOST)];
}

/** Of an object that is created, or changed from `before`; what has not changed was judged before. */
export function metadataCauses(
  { metadata }: KubeObject,
  before: KubeObject | null,
  rule: NameRule,
  isCustom = false,
): Causes {
  const old = before?.metadata;
  const causes = old === undefined ? nameCauses(metadata, rule) : changeCauses(metadata, old);
  const { labels, annotations, ownerReferences, finalizers } = metadata;
  return [
    ...causes,
    ...(old !== undefined && labels === old.labels ? FINE : labelCauses('metadata.labels', labels)),
    ...(old !== undefined && annotations === old.annotations
      ? FINE
      : annotationCauses('metadata.annotations', annotations)),
    ...ownerCauses(ownerReferences),
    ...(old !== undefined && finalizers === old.finalizers
      ? FINE
      : finalizerCauses(isCustom, finalizers)),
  ];
}

function nameCauses({ name, generateName = '' }: ObjectMeta, rule: NameRule): Causes {
  if (name === '') return [required('metadata.name', 'name or generateName is required')];
  const prefix = generateName.replace(/-$/, 'a');
  return [
    ...(prefix === '' ? FINE : judged('metadata.generateName', prefix, rule)),
    ...judged('metadata.name', name, rule),
  ];
}

function changeCauses({ finalizers = [] }: ObjectMeta, old: ObjectMeta): Causes {
  if (old.deletionTimestamp === undefined) return FINE;
  const added = finalizers.filter((one) => old.finalizers?.includes(one) !== true);
  if (added.length === 0) return FINE;
  const shown = added.map((one) => JSON.stringify(one)).join(', ');
  const why = `no new finalizers can be added if the object is being deleted, found new finalizers []string{${shown}}`;
  return [forbiddenField('metadata.finalizers', why)];
}

function ownerCauses(owners: readonly OwnerReference[] = []): Causes {
  const field = 'metadata.ownerReferences';
  const empty = owners
    .flatMap((owner) =>
      (['apiVersion', 'kind', 'name', 'uid'] as const).filter((name) => owner[name] === ''),
    )
    .map((name) =>
      invalidValue(
        `${field}.${name}`,
        '',
        `${name === 'apiVersion' ? 'version ' : ''}must not be empty`,
      ),
    );
  const [first, second] = owners.filter(({ controller }) => controller === true);
  if (first === undefined || second === undefined) return empty;
  const [a, b] = [first, second].map(({ kind, name }) => `${kind}/${name}`);
  const why = `Only one reference can have Controller set to true. Found "true" in references for ${a} and ${b}`;
  return [...empty, invalidValue(field, owners, why)];
}

/** Finalizers that belong to nobody's domain (pkg/apis/core/helper, standardFinalizers). */
const STANDARD = new Set(['kubernetes', 'orphan', 'foregroundDeletion']);

/** What is refused of built-in kinds, custom ones are warned of. */
export function finalizerWarnings({ metadata }: KubeObject, before: KubeObject | null): string[] {
  return (metadata.finalizers ?? [])
    .filter(
      (one) =>
        !one.includes('/') && !STANDARD.has(one) && !before?.metadata.finalizers?.includes(one),
    )
    .map(
      (one) =>
        `metadata.finalizers: "${one}": prefer a domain-qualified finalizer name ${one.includes('.') ? 'including a path (/) ' : ''}to avoid accidental conflicts with other finalizer writers`,
    );
}

function finalizerCauses(isCustom: boolean, finalizers: readonly string[] = []): Causes {
  return finalizers.flatMap((one, i) => {
    const field = `metadata.finalizers[${i}]`;
    const wrong = judged(field, one, qualifiedName);
    if (isCustom || wrong.length > 0 || one.includes('/') || STANDARD.has(one)) return wrong;
    const why = 'name is neither a standard finalizer name nor is it fully qualified';
    return [invalidValue(field, one, why)];
  });
}
