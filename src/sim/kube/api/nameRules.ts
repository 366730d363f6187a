/** The syntax of names, label keys and label values (apimachinery util/validation). */

/** Returns the problems with a name; an empty list means that it is valid. */
export type NameRule = (name: string) => readonly string[];

const DNS_LABEL_FORMAT = '[a-z0-9]([-a-z0-9]*[a-z0-9])?';
export const SUBDOMAIN_FORMAT = `${DNS_LABEL_FORMAT}(\\.${DNS_LABEL_FORMAT})*`;
const DNS_1035_FORMAT = '[a-z]([-a-z0-9]*[a-z0-9])?';
const QUALIFIED_NAME_FORMAT = '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]';
const LABEL_VALUE_FORMAT = `(${QUALIFIED_NAME_FORMAT})?`;

export const toAnchoredRegExp = (pattern: string) => new RegExp(`^${pattern}$`);
const DNS_LABEL_PATTERN = toAnchoredRegExp(DNS_LABEL_FORMAT);
const SUBDOMAIN_PATTERN = toAnchoredRegExp(SUBDOMAIN_FORMAT);
const DNS_1035_PATTERN = toAnchoredRegExp(DNS_1035_FORMAT);
const QUALIFIED_NAME_PATTERN = toAnchoredRegExp(QUALIFIED_NAME_FORMAT);
const LABEL_VALUE_PATTERN = toAnchoredRegExp(LABEL_VALUE_FORMAT);

/** The real server puts two spaces before each `or`. */
export function formatRegexError(
  message: string,
  pattern: string,
  ...examples: readonly string[]
): string {
  const exampleList = examples.map((example) => `'${example}'`).join(',  or ');
  return `${message} (e.g. ${exampleList}, regex used for validation is '${pattern}')`;
}

const SUBDOMAIN_ERROR = formatRegexError(
  "a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character",
  SUBDOMAIN_FORMAT,
  'example.com',
);
const DNS_LABEL_ERROR = formatRegexError(
  "a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end with an alphanumeric character",
  DNS_LABEL_FORMAT,
  'my-name',
  '123-abc',
);
const DNS_1035_ERROR = formatRegexError(
  "a DNS-1035 label must consist of lower case alphanumeric characters or '-', start with an alphabetic character, and end with an alphanumeric character",
  DNS_1035_FORMAT,
  'my-name',
  'abc-123',
);
const NAME_PART_ERROR = formatRegexError(
  "must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character",
  QUALIFIED_NAME_FORMAT,
  'MyName',
  'my.name',
  '123-abc',
);
const LABEL_VALUE_ERROR = formatRegexError(
  "a valid label must be an empty string or consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character",
  LABEL_VALUE_FORMAT,
  'MyValue',
  'my_value',
  '12345',
);

export function checkMaxLength(text: string, max: number): readonly string[] {
  return text.length > max ? [`must be no more than ${max} characters`] : [];
}

export const checkDnsSubdomain: NameRule = (name) => [
  ...checkMaxLength(name, 253),
  ...(SUBDOMAIN_PATTERN.test(name) ? [] : [SUBDOMAIN_ERROR]),
];
export const checkDnsLabel: NameRule = (name) => [
  ...checkMaxLength(name, 63),
  ...(DNS_LABEL_PATTERN.test(name)
    ? []
    : [SUBDOMAIN_PATTERN.test(name) ? 'must not contain dots' : DNS_LABEL_ERROR]),
];
const SEARCH_LABEL_FORMAT = `_?[a-z0-9]([-_a-z0-9]*[a-z0-9])?`;
const SEARCH_DOMAIN_FORMAT = `${SEARCH_LABEL_FORMAT}(\\.${SEARCH_LABEL_FORMAT})*`;

/** A DNS search domain may contain underscores (IsDNS1123SubdomainWithUnderscore). */
export const checkSearchDomain: NameRule = (name) => [
  ...checkMaxLength(name, 253),
  ...(toAnchoredRegExp(SEARCH_DOMAIN_FORMAT).test(name)
    ? []
    : [
        formatRegexError(
          "a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '_', '-' or '.', and must start and end with an alphanumeric character",
          SEARCH_DOMAIN_FORMAT,
          'example.com',
        ),
      ]),
];

/** The prefix of a name may end with a dash. */
export function maskTrailingDash(prefix: string): string {
  return prefix.replace(/.-$/, 'a');
}

export const checkDns1035Label: NameRule = (name) => [
  ...checkMaxLength(name, 63),
  ...(DNS_1035_PATTERN.test(name) ? [] : [DNS_1035_ERROR]),
];

/** Accepts any valid path segment, such as `system:node` (api/validation/path). */
export const checkPathSegment: NameRule = (name) =>
  name === '.' || name === '..'
    ? [`may not be '${name}'`]
    : ['/', '%']
        .filter((character) => name.includes(character))
        .map((character) => `may not contain '${character}'`);

/**
 * Accepts `example.com/name` with an optional prefix, as used for label, annotation and taint keys.
 */
export const checkQualifiedName: NameRule = (text) => {
  const parts = text.split('/');
  if (parts.length > 2)
    return [
      `a qualified name ${NAME_PART_ERROR} with an optional DNS subdomain prefix and '/' (e.g. 'example.com/MyName')`,
    ];
  const name = parts.at(-1) ?? '';
  const prefix = parts.length === 2 ? parts[0] : undefined;
  const problems: string[] = [];
  if (prefix === '') problems.push('prefix part must be non-empty');
  else if (prefix !== undefined)
    problems.push(...checkDnsSubdomain(prefix).map((problem) => `prefix part ${problem}`));
  if (name === '') problems.push('name part must be non-empty');
  else problems.push(...checkMaxLength(name, 63).map((problem) => `name part ${problem}`));
  if (!QUALIFIED_NAME_PATTERN.test(name)) problems.push(`name part ${NAME_PART_ERROR}`);
  return problems;
};

export const checkLabelValue: NameRule = (text) => [
  ...checkMaxLength(text, 63),
  ...(LABEL_VALUE_PATTERN.test(text) ? [] : [LABEL_VALUE_ERROR]),
];
