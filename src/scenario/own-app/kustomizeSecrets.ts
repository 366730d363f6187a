/** Gives made-up values to everything in a Kustomize folder that feeds a Secret. */

import { asFields, type Fields, isJsonObject, isSameJson } from '../../sim/base/kernel/json';
import { cleanDocument } from '../../sim/base/text/cleanup';
import { readYaml, readYamlDocuments } from '../../sim/base/text/yamlReader';
import { formatYaml, UNFOLDED_STYLE } from '../../sim/base/text/yamlWriter';
import { splitPair } from '../../sim/clients/kubectl/cli/kustomize/generators';
import { isInlinePatch } from '../../sim/clients/kubectl/cli/kustomize/patches';
import type { ManifestFile } from '../read/manifestDocuments';
import {
  getAnyCase,
  isKustomization,
  type Section,
  splitSections,
  toList,
} from './kustomizationSections';
import { keepManifestText } from './manifestText';
import type { FileUse } from './namedFiles';
import {
  countLineEnds,
  MADE_UP_VALUE,
  makeUpData,
  makeUpOperation,
  makeUpSecret,
  makeUpValue,
  mapFields,
  maskValues,
  removeSecrets,
} from './removeSecrets';

/** Whether a selector of a patch or a replacement can choose a Secret. */
export type SecretTest = (selector: unknown) => boolean;

const PUBLIC_GENERATOR_FIELD = /^(?:name|namespace|type|behavior|files|envs?|options)$/i;
/** Helm's values and a plugin's configuration are never built, and often hold passwords. */
const PRIVATE_FIELD = /secret|^helm|^generators$|^transformers$|^literals$/i;
const KEY = /^(?:export +)?[\w.-]+ *$/;
const PLAIN_NAME = /^[\w-]+$/;

export function createSecretTest(files: readonly ManifestFile[]): SecretTest {
  let secretNames: readonly string[] | undefined;
  return (selector) => {
    if (selector == null) return false;
    const kind = String(getAnyCase(selector, 'kind') ?? '');
    if (PLAIN_NAME.test(kind)) return /^secret/i.test(kind);
    const name = String(getAnyCase(selector, 'name') ?? '');
    if (!PLAIN_NAME.test(name)) return true;
    secretNames ??= files.flatMap(listSecretNames);
    // The name may have a base's prefix or suffix.
    return secretNames.some((secretName) => name.includes(secretName));
  };
}

function listSecretNames(file: ManifestFile): string[] {
  if (!/secret/i.test(file.text)) return [];
  const holders = isKustomization(file)
    ? splitSections(file.text).flatMap(({ fields }) =>
        toList(getAnyCase(fields, 'secretgenerator')),
      )
    : [...readYamlDocuments(cleanDocument(file.text))]
        .map((document) => asFields('value' in document && document.value))
        .flatMap((object) => [object, ...toList(object.items).map(asFields)])
        .filter(({ kind }) => kind === 'Secret')
        .map(({ metadata }) => metadata);
  return holders.map((holder) => String(getAnyCase(holder, 'name') ?? ''));
}

/** Takes a file that a kustomization names. If one of its uses is secret, all get made-up values. */
export function maskNamedFile(
  text: string,
  uses: readonly FileUse[],
  maySelectSecret: SecretTest,
): string {
  const hasRole = (role: FileUse['role']) => uses.some((use) => use.role === role);
  if (hasRole('secretEnv')) return maskEnvFile(text);
  if (hasRole('secretFile')) return String(makeUpValue(text, '', false));
  return uses.reduce((masked, use) => {
    if (use.role === 'patch') return maskPatch(masked, use.target, maySelectSecret);
    if (use.role === 'replacements')
      return rewriteDocuments(masked, (value) => maskReplacements(value, maySelectSecret));
    return use.role === 'resource' ? keepManifestText(masked) : masked;
  }, text);
}

/**
 * Keeps each key on its line. Kustomize takes every other line for a key too, such as those of a
 * certificate, so these become keys that the API server rejects as well.
 */
function maskEnvFile(text: string): string {
  /** What ends the value of several lines that the current line belongs to. */
  let valueEnd: string | undefined;
  const lines = text.split(/\r\n|\r|\n/).map((written, i) => {
    const line = written.trimStart();
    const [key, value] = splitPair(line);
    const isInValue = valueEnd !== undefined;
    if (valueEnd !== undefined && line.includes(valueEnd)) valueEnd = undefined;
    if (line === '' || line.startsWith('#')) return '';
    if (!isInValue) valueEnd = findValueEnd(value ?? line);
    const isKey = value === undefined ? /^[A-Z][A-Z_]*$/.test(key) : KEY.test(key);
    if (isInValue || !isKey) return `${MADE_UP_VALUE} line ${i + 1}`;
    return value ? `${key}=${makeUpValue(value, key, false)}` : line;
  });
  return lines.join('\n');
}

function findValueEnd(value: string): string | undefined {
  const [, quote] = /^(["'])(?!.*\1)/.exec(value) ?? [];
  return quote ?? (/-----BEGIN(?!.*-----END)/.test(value) ? '-----END' : undefined);
}

function maskPatch(text: string, target: unknown, maySelectSecret: SecretTest): string {
  if (!maySelectSecret(target)) return removeSecrets(text);
  // A target without a kind may choose other objects too, so only the fields of data change.
  const isOnlySecret = getAnyCase(target, 'kind') === 'Secret';
  const setsData = (operation: unknown) =>
    /^\/?(?:(?:data|stringData)\b|$)/.test(String(asFields(operation).path ?? ''));
  const masked = rewriteDocuments(text, (patch) => {
    if (Array.isArray(patch))
      return patch.map((item) => (isOnlySecret || setsData(item) ? makeUpOperation(item) : item));
    if (!isJsonObject(patch)) return MADE_UP_VALUE;
    return isOnlySecret ? makeUpSecret(patch) : makeUpData(patch);
  });
  return removeSecrets(masked);
}

/** Returns the same text if no value changes. Otherwise its comments go too. */
function rewriteDocuments(text: string, mask: (value: unknown) => unknown): string {
  const documents = [...readYamlDocuments(cleanDocument(text))];
  const values = documents.flatMap((document) => ('value' in document ? [document.value] : []));
  if (values.length < documents.length) return maskValues(text);
  const masked = values.map(mask);
  if (isSameJson(masked, values)) return maskComments(text);
  return masked.map((value) => formatYaml(value, UNFOLDED_STYLE)).join('---\n');
}

function maskReplacements(value: unknown, maySelectSecret: SecretTest): unknown {
  if (Array.isArray(value)) return value.map((item) => maskReplacements(item, maySelectSecret));
  const targets = toList(getAnyCase(value, 'targets'));
  if (!targets.some((target) => maySelectSecret(getAnyCase(target, 'select')))) return value;
  return mapFields(asFields(value), (field, name) =>
    /^sourceValue$/i.test(name) ? MADE_UP_VALUE : field,
  );
}

/** Returns the same text if it has nothing to remove. */
export function maskKustomization(text: string, maySelectSecret: SecretTest): string {
  const sections = splitSections(text);
  const mentionsSecret = /secret/i.test(text);
  const masked = sections.map((section) => maskSection(section, mentionsSecret, maySelectSecret));
  const isWhole = sections.length === 1 && sections[0]?.text !== text;
  const isSame = masked.every((part, i) => part === sections[i]?.text);
  return isSame && !(isWhole && mentionsSecret) ? text : masked.join('');
}

function maskSection(
  { text, fields }: Section,
  mentionsSecret: boolean,
  maySelectSecret: SecretTest,
): string {
  if (fields === null) return maskBrokenSection(text, mentionsSecret);
  const masked = mapFields(fields, (value, field) => maskField(field, value, maySelectSecret));
  const hasPrivateComment = text.includes('#') && Object.keys(fields).some(isPrivateField);
  if (isSameJson(masked, fields) && !hasPrivateComment)
    return mentionsSecret ? maskComments(text) : text;
  const written = formatYaml(masked, UNFOLDED_STYLE);
  return written + '\n'.repeat(Math.max(0, countLineEnds(text) - countLineEnds(written)));
}

function isPrivateField(field: string): boolean {
  return PRIVATE_FIELD.test(field);
}

/** Keeps the paths, the keys and the punctuation, and with it the syntax error. */
function maskBrokenSection(text: string, mentionsSecret: boolean): string {
  const isHarmless = !/secret/i.test(text) && /^(?:res|base|comp|configmap|image)/i.test(text);
  if (isHarmless || (!mentionsSecret && !/^helm/i.test(text))) return text;
  return text.replace(/^.+$/gm, (line) => {
    if (/^\s*(?:- |(?:- )?path: |(?:envs|files): *\[)[\w./-]*\.[a-z]+\]?\s*$/.test(line))
      return line;
    const [, start] = /^(\s*- +["']?[\w.-]+=)/.exec(line) ?? [];
    return (start ?? '') + maskValues(line.slice(start?.length));
  });
}

/** Masks what may be a literal or a patch that was commented out. Block scalars keep their lines. */
function maskComments(text: string): string {
  const masked = text.replace(
    /(?<=^|[ \t])(#+)(.*[:=].*)/gm,
    (_, mark, rest) => mark + maskValues(rest),
  );
  return isSameJson(readYaml(masked), readYaml(text)) ? masked : text;
}

function maskField(field: string, value: unknown, maySelectSecret: SecretTest): unknown {
  if (isPrivateField(field)) return maskGenerators(value);
  if (/^replace/i.test(field)) return maskReplacements(value, maySelectSecret);
  if (!/^patch/i.test(field)) return value;
  const maskItem = (item: unknown) => maskPatchItem(item, maySelectSecret);
  return Array.isArray(value) ? value.map(maskItem) : maskItem(value);
}

function maskGenerators(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(maskGenerators);
  if (isJsonObject(value))
    return mapFields(value, (field, name) =>
      PUBLIC_GENERATOR_FIELD.test(name) ? field : maskGenerators(field),
    );
  const [key, literal] = splitPair(typeof value === 'string' ? value : '');
  const isPair = literal !== undefined && KEY.test(key);
  return isPair ? `${key}=${makeUpValue(literal, key, false)}` : makeUpValue(value, '', false);
}

function maskPatchItem(item: unknown, maySelectSecret: SecretTest): unknown {
  if (typeof item === 'string') return isInlinePatch(item) ? removeSecrets(item) : item;
  if (!isJsonObject(item)) return item;
  const target = getAnyCase(item, 'target');
  return mapFields(item, (field, name) => {
    if (/^(?:path|target|options)$/i.test(name)) return field;
    if (typeof field === 'string')
      return maskPatch(field, target ?? guessTarget(field), maySelectSecret);
    // Without its `|-`, a patch is no string.
    const mayBeSecret = maySelectSecret(target) || /secret/i.test(JSON.stringify(item));
    return mayBeSecret ? makeUpValue(field, name, false) : field;
  });
}

/** A JSON patch whose target is missing or misplaced may be meant for any object. */
function guessTarget(patch: string): Fields | undefined {
  return /^\s*[-[]\s*\{?\s*"?(?:op|path)\b/.test(patch) ? {} : undefined;
}
