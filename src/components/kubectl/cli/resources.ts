import { parseAllDocuments, type YAMLError } from 'yaml';
import { pathOf } from '../../../kube/api';
import { microTime } from '../../../kube/time';
import type { KubeList, KubeObject } from '../../../kube/types';
import { KINDS } from '../../apiserver/kinds';
import type { Kind } from '../../apiserver/kinds/kind';
import { isFields } from '../../apiserver/sim/patching';
import { refusedWith } from '../sim/complaints';
import { discovered, isCalled, kindOfManifest, nameOf } from '../sim/errands';
import type { Heard, Manifest } from '../types';
import { goJson, goYaml } from './goValues';
import { printerOf } from './objectPrinters';
import {
  attempt,
  type Flags,
  fatal,
  notModelled,
  type Program,
  type Shell,
  terminalOf,
  wellFormed,
} from './program';
import { unmodelledType } from './remarks';

/** Which objects a command is about (cli-runtime, resource.Builder), and how it prints one (PrintFlags). */

/** By any of its names; for one that is not built in the server is asked. */
export function* kindCalled(shell: Shell, written: string): Program<Kind> {
  if (!(yield* isAdmitted(shell, 5))) fatal(`You must be logged in to the server (${UNKNOWN})`);
  // `deployments.v1.apps`.
  const [, type, version, group = ''] = /^([^.]+)\.(v\d\w*)\.(.*)$/.exec(written) ?? [];
  const found = yield* discovered(terminalOf(shell), (kind) =>
    type === undefined
      ? isCalled(written)(kind)
      : isCalled(type)(kind) && kind.apiVersion === `${group}${group && '/'}${version}`,
  );
  return (
    found ??
    fatal(
      unmodelledType(written) ??
        `the server doesn't have a resource type "${written.split('.')[0]}"`,
    )
  );
}

const UNKNOWN = 'the server has asked for the client to provide credentials';

/** With a token that nobody knows, kubectl does not get as far as its request: discovery fails, so many times. */
export function* isAdmitted(shell: Shell, tries: number): Program<boolean> {
  if (!shell.has('token')) return true;
  for (let i = 0; i < tries; i += 1) {
    if ((yield* attempt(shell, { method: 'GET', path: '/api' })).code !== 401) return true;
    const time = microTime(0, Math.round(shell.now() * 1_000));
    shell.err(
      `E${time.slice(5, 7)}${time.slice(8, 10)} ${time.slice(11, -1)}       1 memcache.go:265] "Unhandled Error" err="couldn't get current server API group list: ${UNKNOWN}"\n`,
    );
  }
  return false;
}

/** `name` '' = all of the kind that the selectors choose; `namespace` undefined = it has none, or all are meant. */
export interface Target {
  readonly kind: Kind;
  readonly name: string;
  readonly namespace: string | undefined;
  /** Where it comes from a file. */
  readonly source?: { readonly file: string; readonly manifest: Manifest };
}

export const FILE_FLAGS: Flags = { 'filename,f': 'list', 'recursive,R': 'switch' };
export const CHOOSING_FLAGS: Flags = { ...FILE_FLAGS, 'selector,l': 'text', all: 'switch' };

/** `pods`, `pods,svc`, `all`, `pod a b`, `pod/a svc/b`, or the files of `-f`. */
export function* targetsOf(shell: Shell, args = shell.args): Program<Target[]> {
  const targets: Target[] = [];
  const placed = (kind: Kind, name: string): Target => {
    const isEverywhere = !kind.isNamespaced || shell.isOn('all-namespaces');
    return { kind, name, namespace: isEverywhere ? undefined : shell.namespace };
  };
  for (const source of manifestsOf(shell)) {
    const fault = faultOfTypes(source.file, source.manifest.metadata);
    if (fault !== '') {
      shell.fail(fault);
      continue;
    }
    const kind = yield* kindOfManifest(terminalOf(shell), source.manifest, source.file);
    const own: Partial<KubeObject['metadata']> = Object(source.manifest.metadata);
    const [name, namespace] = [
      wellFormed(own.name ?? ''),
      wellFormed(own.namespace || shell.namespace),
    ];
    if (kind !== null)
      targets.push({ kind, name, namespace: kind.isNamespaced ? namespace : undefined, source });
  }
  const [types = '', ...names] = args;
  if (args.some((arg) => arg.includes('/'))) {
    if (!args.every((arg) => arg.includes('/')))
      fatal(
        "there is no need to specify a resource type as a separate argument when passing arguments in resource/name form (e.g. 'kubectl get resource/<resource_name>' instead of 'kubectl get resource resource/<resource_name>'",
      );
    for (const arg of args) {
      const [type, name, more] = arg.split('/');
      if (more !== undefined)
        fatal('arguments in resource/name form may not have more than one slash');
      if (!type || !name)
        fatal('arguments in resource/name form must have a single resource and name');
      targets.push(placed(yield* kindCalled(shell, type), name));
    }
    return targets;
  }
  if (names.length > 0 && shell.text('selector') !== '')
    fatal('name cannot be provided when a selector is specified');
  for (const type of new Set(types.split(',').filter(Boolean))) {
    const category = KINDS.filter(({ categories }) => categories.includes(type));
    for (const kind of category.length > 0 ? category : [yield* kindCalled(shell, type)])
      targets.push(...(names.length > 0 ? names : ['']).map((name) => placed(kind, name)));
  }
  return targets;
}

/** These fields kubectl uses itself, so the server would never see what is wrong with them. */
function faultOfTypes(file: string, metadata: unknown): string {
  for (const field of ['name', 'namespace', 'generateName', 'annotations']) {
    const value = isFields(metadata) ? (metadata[field] ?? null) : null;
    const found = Array.isArray(value) ? 'array' : (typeof value).replace('boolean', 'bool');
    const [wanted, type] =
      field === 'annotations' ? ['object', 'map[string]string'] : ['string', 'string'];
    if (value !== null && found !== wanted)
      return `unable to decode "${file}": json: cannot unmarshal ${found} into Go struct field ObjectMeta.metadata.${field} of type ${type}`;
  }
  return '';
}

/** Of one object, or of the list with the command's selectors; `more` = further parts of the query. */
export function pathTo(
  shell: Shell,
  { kind, namespace, name }: Target,
  ...more: readonly string[]
): string {
  const selectors = Object.entries({
    labelSelector: shell.text('selector'),
    fieldSelector: shell.text('field-selector'),
  })
    .filter(([, value]) => value !== '' && name === '')
    .map(([key, value]) => `${key}=${encodeURIComponent(value)}`);
  const query = [...selectors, ...more].join('&');
  const place = name === '' ? { namespace } : { namespace, name: encodeURIComponent(name) };
  return `${pathOf(kind, place)}${query === '' ? '' : `?${query}`}`;
}

export interface Found extends Target {
  readonly object: KubeObject;
}

/** Reads the targets one after the other. One that is refused is complained of, and the others go on. */
export function* objectsOf(shell: Shell, targets: readonly Target[]): Program<Found[]> {
  const found: Found[] = [];
  for (const target of targets) {
    const heard = yield* attempt(shell, { method: 'GET', path: pathTo(shell, target) });
    if (heard.error !== '') {
      shell.fail(refusedWith(yield* withCause(shell, target, heard)));
      continue;
    }
    const { apiVersion, kind } = target.kind;
    // The items of a list do not say what they are.
    for (const item of target.name === ''
      ? (heard.body as KubeList).items
      : [heard.body as KubeObject]) {
      const { name, namespace } = item.metadata;
      found.push({ ...target, name, namespace, object: { ...item, apiVersion, kind } });
    }
  }
  return found;
}

/** Where an object is not found, it may be its namespace that is missing (cli-runtime, Info.Get). */
function* withCause(shell: Shell, { namespace = 'default' }: Target, heard: Heard): Program<Heard> {
  if (heard.code !== 404 || namespace === 'default') return heard;
  const around = yield* attempt(shell, { method: 'GET', path: `/api/v1/namespaces/${namespace}` });
  return around.code === 404 ? around : heard;
}

/** The documents of the files and folders that `-f` names, lists taken apart. What cannot be read is complained of. */
export function manifestsOf(
  shell: Shell,
): { readonly file: string; readonly manifest: Manifest }[] {
  return shell
    .list('filename')
    .flatMap((given) => given.split(','))
    .flatMap((path) => filesAt(shell, path))
    .flatMap((path) => {
      const file = path === '-' ? 'STDIN' : path;
      return documentsOf(shell, file, shell.read(path) ?? '').map((manifest) => ({
        file,
        manifest,
      }));
    });
}

function filesAt(shell: Shell, path: string): string[] {
  if (/^https?:/.test(path))
    notModelled('fetching a file: no request leaves this page', 'download it, and drop it here');
  if (path === '-' || shell.read(path) !== undefined) return [path];
  const folder = path.replace(/^\.(\/|$)/, '').replace(/([^/])$/, '$1/');
  const within = shell
    .files()
    .filter((name) => name.startsWith(folder) && /\.(json|ya?ml)$/.test(name));
  if (within.length === 0) fatal(`the path "${path}" does not exist`);
  return within.filter(
    (name) => shell.isOn('recursive') || !name.slice(folder.length).includes('/'),
  );
}

export function documentsOf(shell: Shell, file: string, text: string): Manifest[] {
  const manifests: Manifest[] = [];
  // kubectl reads YAML 1.1: `0755` is octal, `no` is false.
  for (const document of parseAllDocuments(text, {
    version: '1.1',
    uniqueKeys: false,
    logLevel: 'silent',
    customTags: (tags) =>
      tags.filter((tag) => typeof tag === 'string' || !tag.tag.endsWith(':timestamp')),
  })) {
    try {
      const [error] = document.errors;
      if (error !== undefined) throw new Error(yamlFault(error, text));
      const value: unknown = JSON.parse(JSON.stringify(document.toJS() ?? null));
      if (value === null) continue;
      if (!isFields(value)) throw new Error('a document must be a mapping');
      const isList = String(value.kind).endsWith('List') && Array.isArray(value.items);
      manifests.push(...(isList ? (value.items as unknown[]).filter(isFields) : [value]));
      // Nor does it read on behind one that does not say what it is.
      if (!value.kind || !value.apiVersion) break;
    } catch (error) {
      // Behind a broken document kubectl reads no further.
      shell.fail(
        `error parsing ${file}: error converting YAML to JSON: yaml: ${(error as Error).message}`,
      );
      break;
    }
  }
  return manifests;
}

/** The two slips of indentation that everybody makes are told in the words of Go's parser, the others in our library's. */
function yamlFault({ code, pos, linePos, message }: YAMLError, text: string): string {
  const line = linePos?.[0].line ?? 1;
  if (code === 'TAB_AS_INDENT') return `line ${line}: found character that cannot start any token`;
  if (code !== 'BLOCK_AS_IMPLICIT_KEY') return `line ${line}: ${message.split(' at line')[0]}`;
  // Go stumbles only at the colon.
  const [key = ''] = text.slice(pos[0]).split(/:\s/, 1);
  return `line ${line + key.split('\n').length - 1}: mapping values are not allowed in this context`;
}

export const OUTPUT_FLAGS: Flags = {
  'output,o': 'text',
  'show-managed-fields': 'switch',
  template: 'text',
  'allow-missing-template-keys': 'switch',
};
export const WRITING_FLAGS: Flags = {
  ...OUTPUT_FLAGS,
  'dry-run': 'optional',
  'field-manager': 'text',
};

export function dryRunOf(shell: Shell): 'none' | 'client' | 'server' {
  const given = shell.text('dry-run', 'none') || 'client';
  if (given === 'none' || given === 'client' || given === 'server') return given;
  return fatal(`Invalid dry-run value (${given}). Must be "none", "server", or "client".`);
}

/** The query of a write: `fieldManager=…`, and `dryRun=All` where it is wanted. */
export function writeQuery(shell: Shell, manager: string): string {
  const dry = dryRunOf(shell) === 'server' ? 'dryRun=All&' : '';
  return `${dry}fieldManager=${encodeURIComponent(shell.text('field-manager', manager))}`;
}

/** `deployment.apps/web created`, or the object as `-o` wants it. */
export function printDone(shell: Shell, kind: Kind, object: KubeObject, done: string): void {
  const dry = { none: '', client: ' (dry run)', server: ' (server dry run)' }[dryRunOf(shell)];
  if (shell.text('output') === '' && !shell.has('template'))
    shell.out(`${nameOf(kind, object.metadata.name ?? '')} ${done}${dry}\n`);
  else shell.out(formatted(shell, kind, object));
}

/** One object as `-o` wants it. */
export function formatted(shell: Shell, { apiVersion, kind }: Kind, object: KubeObject): string {
  return printerOf(shell)({ ...{ apiVersion, kind }, ...object });
}

export function asYaml(value: unknown): string {
  return goYaml(value);
}

export function asJson(value: unknown): string {
  return `${goJson(value, '    ')}\n`;
}

/** Rows as Go's tabwriter sets them: columns at least `least` wide, `gap` apart. The last cell of a row is not padded. */
export function tabulated(rows: readonly (readonly string[])[], gap = 3, least = 6): string {
  const widths: number[] = [];
  for (const row of rows)
    row.slice(0, -1).forEach((cell, i) => {
      widths[i] = Math.max(widths[i] ?? least, cell.length + gap);
    });
  return rows
    .map(
      (row) =>
        `${row.map((cell, i) => (i < row.length - 1 ? cell.padEnd(widths[i] ?? 0) : cell)).join('')}\n`,
    )
    .join('');
}
