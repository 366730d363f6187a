/**
 * Takes the credentials out of a user's manifests, before they are stored or put into a link. A
 * Secret keeps its keys and gets made-up values, and a tool's configuration, such as a kubeconfig,
 * is left out.
 */

import { asFields, isJsonObject, isSameJson } from '../../sim/base/kernel/json';
import { cleanAndKeepNamespaces } from '../../sim/base/text/hereDocuments';
import { readYamlDocuments, type YamlDocument } from '../../sim/base/text/yamlReader';
import { formatYaml, UNFOLDED_STYLE } from '../../sim/base/text/yamlWriter';

/** All values are equal, so a password that two Secrets share still matches. */
export const MADE_UP_VALUE = 'made-up';
/** The API server requires JSON under these keys. */
const REGISTRY_LOGINS: ReadonlyMap<string, string> = new Map([
  ['.dockerconfigjson', '{"auths":{}}'],
  ['.dockercfg', '{}'],
]);
/** Any other field may hold values, because `data` can be misspelled or wrongly indented. */
const PUBLIC_FIELDS = ['apiVersion', 'kind', 'type', 'immutable', '$patch'];
const PUBLIC_METADATA = [
  'name',
  'generateName',
  'namespace',
  'labels',
  'uid',
  'resourceVersion',
  'creationTimestamp',
  'ownerReferences',
  'finalizers',
  'managedFields',
];
/**
 * Kubernetes acts on these annotations of a Secret. Others can hold a copy of the whole object, as
 * `kubectl.kubernetes.io/last-applied-configuration` does.
 */
const PUBLIC_ANNOTATION = /^kubernetes\.io\/service-account\./;
const BASE64 = /^(?:[A-Za-z0-9+/]{4})*(?:[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?$/;
/** Matches a document with a syntax error that may be a Secret or a kubeconfig. */
const MAY_HOLD_CREDENTIALS =
  /\bkind["']?\s*:?\s*["']?(?:Secret|Config)\b|\bstringData\b|^\s*["']?users["']?:/im;
const PUBLIC_LINE = /^\s*(?:---|(?:- )?["']?(?:apiVersion|kind|name|namespace|type)["']?:[^:#]*)$/;
/** Comment lines that start at the margin, which the lines of a block scalar never do. */
const COMMENT_BLOCK = /^#.*(?:\n#.*)*/gm;
const COMMENTED_SECRET = /^#+ *(?:- )?kind: *["']?Secret\b/m;
const SECRET_KIND = /^kind: *["']?Secret\b/m;
/** It has at least two plain words on each side of its only colon. */
const SENTENCE_WITH_COLON = /^#+ *\p{L}+(?:,? \p{L}+)+: \p{L}+(?:,? \p{L}+)+[.?]?\s*$/u;
const CREDENTIAL = /pass|pwd|secret|token|key|cred|login|user|value|비밀|암호|토큰|계정/i;

/** Returns the same text if it has nothing to remove. Otherwise the other documents keep their lines. */
export function removeSecrets(original: string): string {
  const cleaned = cleanAndKeepNamespaces(original);
  const text = cleaned.replace(COMMENT_BLOCK, maskCommentedSecret);
  let [result, copiedUntil] = ['', 0];
  for (const document of readYamlDocuments(text)) {
    const source = text.slice(document.start, document.end);
    const rewritten = rewriteDocument(document, source);
    if (rewritten === source) continue;
    result += text.slice(copiedUntil, document.start) + rewritten;
    copiedUntil = document.end;
  }
  result += text.slice(copiedUntil);
  return result === cleaned ? original : result;
}

function maskCommentedSecret(block: string): string {
  if (!COMMENTED_SECRET.test(block)) return block;
  return block.replace(/^(#+)(.*)/gm, (_, marker, line) => marker + maskValues(line));
}

function rewriteDocument(document: YamlDocument, source: string): string {
  if ('error' in document) return MAY_HOLD_CREDENTIALS.test(source) ? maskValues(source) : source;
  const lineEnds = countLineEnds(source);
  if (isToolConfiguration(document.value)) return '\n'.repeat(lineEnds);
  const namesSecret = SECRET_KIND.test(source);
  const madeUp = makeUpSecrets(namesSecret ? makeUpData(document.value) : document.value, true);
  // A Secret's text has more than its object: comments, and the earlier of two equal keys.
  if (!namesSecret && isSameJson(madeUp, document.value)) return source;
  // Comments often show a value in plain text, so only a title before the object can stay.
  const [head = ''] = /^(?:---.*\n)?(?:[ \t]*(?:#.*)?\n)*/.exec(source) ?? [];
  const values = listReplacedValues(document.value, madeUp);
  const title = head.replace(/#.*/g, (comment) =>
    mayAssignValue(comment) || values.some((value) => comment.includes(value)) ? '' : comment,
  );
  const separator = source.startsWith('---') && !/^---\s*(?:#.*)?\n/.test(title) ? '--- ' : null;
  const block = `${title}${formatYaml(madeUp, UNFOLDED_STYLE)}`;
  const written =
    separator === null && countLineEnds(block) <= lineEnds + Number(!source.endsWith('\n'))
      ? block
      : `${separator ?? title}${JSON.stringify(madeUp)}\n`;
  return written + '\n'.repeat(Math.max(0, lineEnds - countLineEnds(written)));
}

/** A colon is harmless only in a sentence that names no credential. */
function mayAssignValue(comment: string): boolean {
  return /[:=]/.test(comment) && (!SENTENCE_WITH_COLON.test(comment) || CREDENTIAL.test(comment));
}

/**
 * Replaces `data` and `stringData` in any object. If the `---` after a Secret is missing, its values
 * become fields of the next one.
 */
export function makeUpData(value: unknown): object {
  return mapFields(asFields(value), (field, name) =>
    name === 'data' || name === 'stringData' ? makeUpValue(field, name, name === 'data') : field,
  );
}

export function countLineEnds(text: string): number {
  return text.split('\n').length - 1;
}

/** A kubeconfig, or the file of a tool such as kubeadm. No API server stores such a document. */
function isToolConfiguration(value: unknown): boolean {
  const { kind, metadata, users } = asFields(value);
  if (kind === 'Config') return true;
  return metadata === undefined && (Array.isArray(users) || /Configuration$/.test(String(kind)));
}

/** `isObject` says that the value stands where an API object does, even if its kind is missing. */
function makeUpSecrets(value: unknown, isObject: boolean): unknown {
  if (Array.isArray(value)) return value.map((item) => makeUpSecrets(item, isObject));
  if (!isJsonObject(value)) return value;
  if (!isSecret(value, isObject))
    return mapFields(value, (field, name) => makeUpSecrets(field, isObject && name === 'items'));
  return makeUpSecret(value);
}

/** Takes a Secret, or the fields of one that a patch sets. */
export function makeUpSecret(fields: object): object {
  return mapFields(fields, (field, name) => {
    if (name === 'metadata' && isJsonObject(field)) return makeUpMetadata(field);
    const isPublic = PUBLIC_FIELDS.includes(name) && typeof field !== 'object';
    return isPublic ? field : makeUpValue(field, name, name === 'data');
  });
}

/** Treats the value of a JSON Patch operation as the field of a Secret at its path. */
export function makeUpOperation(operation: unknown): unknown {
  if (!isJsonObject(operation)) return MADE_UP_VALUE;
  if (!('value' in operation)) return operation;
  const names = String(operation.path).split('/').filter(Boolean);
  const secret = names.reduceRight<unknown>((field, name) => ({ [name]: field }), operation.value);
  const madeUp: unknown = makeUpSecret(asFields(secret));
  return {
    ...operation,
    value: names.reduce<unknown>((field, name) => asFields(field)[name], madeUp),
  };
}

/** A Secret whose kind is misspelled or missing is recognized by its values. */
function isSecret(fields: Readonly<Record<string, unknown>>, isObject: boolean): boolean {
  const { apiVersion = 'v1', kind, data, stringData } = fields;
  if (!isObject) return kind === 'Secret' && (data ?? stringData) !== undefined;
  if (/^secret$/i.test(String(kind))) return true;
  return apiVersion === 'v1' && !/^conf/i.test(String(kind)) && (data ?? stringData) !== undefined;
}

function makeUpMetadata(metadata: object): object {
  return mapFields(metadata, (field, name) => {
    if (PUBLIC_METADATA.includes(name)) return field;
    if (name !== 'annotations' || !isJsonObject(field)) return makeUpValue(field, name, false);
    return mapFields(field, (text, key) =>
      PUBLIC_ANNOTATION.test(key) ? text : makeUpValue(text, key, false),
    );
  });
}

/** An empty value stays empty, and one that the API server rejects is rejected for the same reason. */
export function makeUpValue(value: unknown, key: string, isEncoded: boolean): unknown {
  if (Array.isArray(value)) return value.map((item) => makeUpValue(item, key, isEncoded));
  if (isJsonObject(value))
    return mapFields(value, (field, name) => makeUpValue(field, name, isEncoded));
  if (typeof value === 'number') return 0;
  if (typeof value !== 'string' || value === '' || key === '$patch') return value;
  const plain = isEncoded ? decodeBase64(value) : value;
  if (plain === null) return MADE_UP_VALUE;
  // A value of several lines is a file, and most programs accept a file with only a comment.
  const isFile = /\n./.test(plain) || plain.startsWith('# ');
  const madeUp = REGISTRY_LOGINS.get(key) ?? (isFile ? `# ${MADE_UP_VALUE}` : MADE_UP_VALUE);
  return isEncoded ? btoa(madeUp) : madeUp;
}

/** Returns null if the API server would reject the text. Go's decoder skips line ends. */
function decodeBase64(text: string): string | null {
  const joined = text.replace(/[\r\n]/g, '');
  return BASE64.test(joined) ? atob(joined) : null;
}

/** Lists the values that were replaced, and what those in base64 decode to. */
function listReplacedValues(before: unknown, after: unknown): string[] {
  if (typeof before === 'object' && before !== null)
    return Object.entries(before).flatMap(([key, field]) =>
      listReplacedValues(field, Object(after)[key]),
    );
  if (before === after) return [];
  const text = String(before);
  return [text, decodeBase64(text)?.trim() || text];
}

/**
 * Without a parsed document, replaces the letters and digits of everything but keys and names. The
 * punctuation stays, and with it the syntax error.
 */
export function maskValues(source: string): string {
  return source.replace(/^.+$/gm, (line) =>
    PUBLIC_LINE.test(line)
      ? line
      : line.replace(
          /^(\s*(?:- )?["']?[\w./-]+["']?:(?=\s|$))?(.*)/,
          (_, key = '', rest) => key + rest.replace(/[\p{L}\p{N}]/gu, 'x'),
        ),
  );
}

export function mapFields(fields: object, map: (field: unknown, name: string) => unknown): object {
  return Object.fromEntries(
    Object.entries(fields).map(([name, field]) => [name, map(field, name)]),
  );
}
