import { pathOf } from '../../../kube/api';
import { matches, readSelector } from '../../../kube/labelSelectors';
import type { KubeObject } from '../../../kube/types';
import { goDuration, whole } from '../../apiserver/flags';
import type { Kind } from '../../apiserver/kinds/kind';
import {
  isFields,
  jsonPatched,
  mergePatched,
  strategicPatched,
} from '../../apiserver/sim/patching';
import { groupOf } from '../../apiserver/sim/status';
import { withLastApplied } from '../sim/errands';
import type { Heard } from '../types';
import {
  attempt,
  type Flags,
  fatal,
  type KubectlCommand,
  type Program,
  type Shell,
} from './program';
import {
  dryRunOf,
  printDone,
  type Target,
  targetsOf,
  WRITING_FLAGS,
  writeQuery,
} from './resources';

/** What the commands that make, change and delete whole objects have in common. */

export interface Writer extends KubectlCommand {
  /** Flags that are judged before anything is sent. */
  readonly numbers?: readonly string[];
  readonly required?: readonly string[];
}

const FORMATS =
  'go-template,go-template-file,json,jsonpath,jsonpath-as-json,jsonpath-file,name,template,templatefile,yaml';

/** A slip in a flag must not be found when the object has been written already. */
export function checked({ numbers = [], required = [], ...command }: Writer): KubectlCommand {
  return {
    ...command,
    lacks: [...(command.lacks ?? []), 'kustomize', 'k', 'raw', 'record', 'template'],
    *run(shell) {
      for (const flag of [...numbers, 'timeout', 'duration'].filter(shell.has)) {
        const read = (numbers.includes(flag) ? whole : goDuration)(shell.text(flag));
        if (read instanceof Error)
          fatal(
            `invalid argument "${shell.text(flag)}" for "--${flag}" flag: ${read.message}\nSee 'kubectl ${command.name} --help' for usage.`,
          );
      }
      const missing = required.filter((flag) => !shell.has(flag));
      if (missing.length > 0) fatal(`required flag(s) "${missing.join('", "')}" not set`);
      const format = shell.text('output');
      if (format !== '' && !FORMATS.split(',').includes(format.split('=')[0] ?? ''))
        fatal(
          `unable to match a printer suitable for the output format "${format}", allowed formats are: ${FORMATS}`,
        );
      if (shell.text('dry-run', 'none') === '')
        shell.err('Warning: --dry-run is deprecated and can be replaced with --dry-run=client.\n');
      dryRunOf(shell);
      validationOf(shell);
      yield* command.run(shell);
    },
  };
}

export function misused(command: string, text: string): never {
  return fatal(`${text}\nSee 'kubectl ${command} -h' for help and examples`);
}

export const numberOf = (shell: Shell, flag: string, otherwise = 0) =>
  Number(shell.text(flag, String(otherwise)));

/** In microseconds; 0 = it was not given. */
export const durationOf = (shell: Shell, flag: string) => Number(goDuration(shell.text(flag, '0')));

/** All values of a flag that also takes them with commas between. */
export const valuesOf = (shell: Shell, flag: string) =>
  shell.list(flag).flatMap((given) => given.split(',').filter(Boolean));

/** `a=b=c` is `a` and `b=c`; undefined = there is no such sign. */
export function halves(text: string, sign = '='): [string, string | undefined] {
  const at = text.indexOf(sign);
  return at < 0 ? [text, undefined] : [text.slice(0, at), text.slice(at + 1)];
}

/** `app=web,tier=front` (generate.ParseLabels). */
export function labelsIn(text: string): Record<string, string> {
  return Object.fromEntries(
    text.split(',').map((pair) => {
      const [key, value, more] = pair.split('=');
      if (value === undefined || more !== undefined) fatal(`unexpected label spec: ${pair}`);
      return key ? [key, value] : fatal('unexpected empty label key');
    }),
  );
}

export const MAKING_FLAGS: Flags = {
  ...WRITING_FLAGS,
  validate: 'optional',
  'save-config': 'switch',
};

export function validationOf(shell: Shell): string {
  const given = shell.text('validate') || 'strict';
  if (given === 'strict' || given === 'true') return 'Strict';
  if (given === 'ignore' || given === 'false') return 'Ignore';
  if (given === 'warn') return 'Warn';
  return fatal(
    `invalid - validate option "${given}"; must be one of: strict (or true), warn, ignore (or false)`,
  );
}

export const strictQuery = (shell: Shell, manager: string) =>
  `${writeQuery(shell, manager)}&fieldValidation=${validationOf(shell)}`;

/** `deployments.apps`. */
export const resourceOf = ({ resource, apiVersion }: Kind) =>
  [resource, groupOf(apiVersion)].filter(Boolean).join('.');

export interface Written extends Target {
  readonly file: string;
  /** The document, in its namespace. */
  readonly object: KubeObject;
}

/** The documents of `-f` that `-l` chooses. */
export function* writtenOf(shell: Shell): Program<Written[]> {
  const wanted = readSelector(shell.text('selector'));
  if (typeof wanted === 'string') return fatal(wanted);
  return (yield* targetsOf(shell, [])).flatMap(({ kind, name, source }) => {
    const { file = '', manifest = {} } = source ?? {};
    const { namespace: own, ...metadata } = isFields(manifest.metadata) ? manifest.metadata : {};
    const namespace = kind.isNamespaced ? String(own || shell.namespace) : undefined;
    if (
      !matches(wanted, (isFields(metadata.labels) ? metadata.labels : {}) as Record<string, string>)
    )
      return [];
    const fault =
      typeof (name ?? '') !== 'string'
        ? `unable to decode "${file}": json: cannot unmarshal ${goTypeOf(name)} into Go struct field ObjectMeta.metadata.name of type string`
        : shell.has('namespace') && namespace !== undefined && namespace !== shell.namespace
          ? `the namespace from the provided object "${namespace}" does not match the namespace "${shell.namespace}". You must pass '--namespace=${namespace}' to perform this operation.`
          : faultOfSegment('resource name', name ?? '') ||
            faultOfSegment('namespace', namespace ?? '');
    if (fault !== '') {
      shell.fail(fault);
      return [];
    }
    // The server judges the rest.
    const object = { ...manifest, metadata: { ...metadata, ...(namespace && { namespace }) } };
    return { kind, name: name ?? '', namespace, file, object: object as unknown as KubeObject };
  });
}

const goTypeOf = (value: unknown) =>
  Array.isArray(value) ? 'array' : (typeof value).replace('boolean', 'bool');

/** With such a sign the request would go to another object. */
function faultOfSegment(what: string, name: string): string {
  const sign = /[/%?#]/.exec(name)?.[0];
  return sign === undefined ? '' : `invalid ${what} "${name}": [may not contain '${sign}']`;
}

/** Whether anything is left to do; having nothing is a fault of its own only where no other has been told. */
export function noting(shell: Shell): Shell & { hasFailed(): boolean } {
  let hasFailed = false;
  return {
    ...shell,
    fail(fault) {
      hasFailed = true;
      shell.fail(fault);
    },
    hasFailed: () => hasFailed,
  };
}

/** Creates an object, or with `--dry-run=client` answers with it. */
export function* post(
  shell: Shell,
  kind: Kind,
  object: KubeObject,
  manager: string,
): Program<Heard> {
  const body = shell.isOn('save-config') ? withLastApplied(object) : object;
  if (dryRunOf(shell) === 'client') return { code: 201, body, error: '', warnings: [] };
  const namespace = kind.isNamespaced ? (object.metadata.namespace ?? shell.namespace) : undefined;
  const path = `${pathOf(kind, { namespace })}?${strictQuery(shell, manager)}`;
  return yield* attempt(shell, { method: 'POST', path, body });
}

/** Prints the objects of one command; as YAML they are the documents of one file. */
export function printer(shell: Shell): (kind: Kind, object: unknown, done: string) => void {
  let count = 0;
  return (kind, object, done) => {
    if (count > 0 && shell.text('output') === 'yaml') shell.out('---\n');
    count += 1;
    printDone(shell, kind, object as KubeObject, done);
  };
}

export const PATCH_TYPES: Readonly<Record<string, string>> = {
  json: 'application/json-patch+json',
  merge: 'application/merge-patch+json',
  strategic: 'application/strategic-merge-patch+json',
};

/** A custom kind has no type by which lists could be merged. */
export const patchHeaders = ({ type }: Kind) => ({
  'content-type': PATCH_TYPES[type === '' ? 'merge' : 'strategic'] ?? '',
});

/** A patch that kubectl applies itself. */
export function patchedHere(kind: Kind, object: object, type: string, patch: unknown): KubeObject {
  if (type === 'json' ? !Array.isArray(patch) : !isFields(patch))
    fatal(`a ${type} patch must be ${type === 'json' ? 'a list of operations' : 'an object'}`);
  const { value, error } = Array.isArray(patch)
    ? jsonPatched(object, patch)
    : type === 'merge'
      ? { value: mergePatched(object, patch), error: '' }
      : strategicPatched(kind.type, object, patch);
  if (error !== '') fatal(error);
  return isFields(value) && isFields(value.metadata)
    ? (value as unknown as KubeObject)
    : fatal('the patched object has no metadata');
}
