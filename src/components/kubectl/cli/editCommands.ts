import { parseDocument } from 'yaml';
import { isSameJson } from '../../../kernel/json';
import { pathOf } from '../../../kube/api';
import type { KubeList, KubeObject, Status } from '../../../kube/types';
import { isFields } from '../../apiserver/sim/patching';
import { refusedWith } from '../sim/complaints';
import { withLastApplied } from '../sim/errands';
import { type Fields, patchFor } from '../sim/threeWayPatch';
import { attempt, fatal, type Program, type Shell } from './program';
import {
  documentsOf,
  dryRunOf,
  FILE_FLAGS,
  type Found,
  pathTo,
  printDone,
  WRITING_FLAGS,
  writeQuery,
} from './resources';
import { namedObjects } from './runCommands';
import {
  checked,
  PATCH_TYPES,
  patchedHere,
  patchHeaders,
  printer,
  resourceOf,
  strictQuery,
  type Writer,
} from './writes';

/** `patch` and `edit`: a part of an object is changed. */

function patchIn(shell: Shell): unknown {
  if (shell.has('patch') && shell.has('patch-file'))
    fatal('cannot specify --patch and --patch-file together');
  const file = shell.text('patch-file');
  const text =
    file === ''
      ? shell.text('patch')
      : (shell.read(file) ??
        fatal(`unable to read patch file: open ${file}: no such file or directory`));
  if (text === '')
    fatal('must specify --patch or --patch-file containing the contents of the patch');
  const document = parseDocument(text, { uniqueKeys: false, logLevel: 'silent' });
  try {
    if (document.errors[0] !== undefined) throw document.errors[0];
    return JSON.parse(JSON.stringify(document.toJS()));
  } catch (error) {
    return fatal(
      `unable to parse ${JSON.stringify(text)}: yaml: ${(error as Error).message.split(' at line')[0]}`,
    );
  }
}

function* patch(shell: Shell): Program {
  const body = patchIn(shell);
  const [type, sub] = [shell.text('type', 'strategic').toLowerCase(), shell.text('subresource')];
  if (!Object.hasOwn(PATCH_TYPES, type))
    fatal(`--type must be one of [json merge strategic], not "${type}"`);
  const print = printer(shell);
  for (const { kind, name, namespace, object } of yield* namedObjects(shell)) {
    const path = pathOf(kind, {
      namespace,
      name,
      ...(sub !== '' && { sub: encodeURIComponent(sub) }),
    });
    const before = sub === 'scale' ? (yield* attempt(shell, { method: 'GET', path })).body : object;
    const heard =
      dryRunOf(shell) === 'client'
        ? { code: 200, body: patchedHere(kind, object, type, body), error: '', warnings: [] }
        : yield* attempt(shell, {
            method: 'PATCH',
            path: `${path}?${writeQuery(shell, 'kubectl-patch')}`,
            headers: { 'content-type': PATCH_TYPES[type] ?? '' },
            body,
          });
    if (heard.code === 415)
      shell.fail(
        `${PATCH_TYPES[type]} is not supported by ${kind.apiVersion}, Kind=${kind.kind}: ${heard.error}`,
      );
    else if (heard.error !== '') shell.fail(refusedWith(heard));
    else {
      const shown =
        sub === 'scale' ? { ...kind, apiVersion: 'autoscaling/v1', singular: 'scale' } : kind;
      print(shown, heard.body, isSameJson(before, heard.body) ? 'patched (no change)' : 'patched');
    }
  }
}

/** Editors do not show who owns which field. */
function plain(object: Fields): Fields {
  const { managedFields: _, ...metadata } = isFields(object.metadata) ? object.metadata : {};
  return { ...object, metadata };
}

/**
 * The real one keeps the object as it was when the editor opened, and sends only what the person has changed. Here the
 * line begins when the editor closes, so it asks for that version. Where that is gone, the patch names the old version
 * and the server refuses it: better than undoing what others have written since.
 */
function* opened(
  shell: Shell,
  { kind, name, namespace, object }: Found,
  version: unknown,
): Program<KubeObject> {
  if (
    typeof version !== 'string' ||
    !/^\d+$/.test(version) ||
    version === object.metadata.resourceVersion
  )
    return object;
  const query = `fieldSelector=metadata.name%3D${name}&resourceVersion=${version}&resourceVersionMatch=Exact`;
  const heard = yield* attempt(shell, {
    method: 'GET',
    path: `${pathOf(kind, { namespace })}?${query}`,
  });
  const [then] = heard.error === '' ? (heard.body as KubeList).items : [];
  return then === undefined ? object : { ...then, apiVersion: kind.apiVersion, kind: kind.kind };
}

function* edit(shell: Shell): Program {
  const [found, another] = yield* namedObjects(shell);
  if (found === undefined) return;
  const text = shell.read('-');
  if (text === undefined || another !== undefined)
    fatal(
      "kubectl edit needs the page's editor, which takes one object at a time; or use kubectl patch",
    );
  const [document, more] = documentsOf({ ...shell, fail: fatal }, 'edited-file', text);
  if (document === undefined) return shell.err('Edit cancelled, saved file was empty.\n');
  if (more !== undefined) fatal('the edited file must hold one object');
  const { kind, name } = found;
  const { metadata } = plain(document) as unknown as KubeObject;
  if (
    document.apiVersion !== kind.apiVersion ||
    document.kind !== kind.kind ||
    metadata.name !== name
  )
    fatal('At least one of apiVersion, kind and name was changed');
  if ((metadata.namespace ?? found.namespace) !== found.namespace)
    fatal(
      `the namespace from the provided object "${metadata.namespace}" does not match the namespace "${found.namespace}". You must pass '--namespace=${metadata.namespace}' to perform this operation.`,
    );
  const before = plain({ ...(yield* opened(shell, found, metadata.resourceVersion)) });
  const after = plain(document);
  if (isSameJson(before, after)) return shell.err('Edit cancelled, no changes made.\n');
  const wanted = shell.isOn('save-config')
    ? { ...withLastApplied(after as unknown as KubeObject) }
    : after;
  const heard = yield* attempt(shell, {
    method: 'PATCH',
    path: pathTo(shell, found, strictQuery(shell, 'kubectl-edit')),
    headers: patchHeaders(kind),
    body: patchFor(kind.type, before, wanted, before),
  });
  if (heard.error === '') return printDone(shell, kind, heard.body as KubeObject, 'edited');
  const what = `${resourceOf(kind)} "${name}"`;
  if (heard.code !== 422) fatal(`${what} could not be patched: ${heard.error}`);
  // The real one shows these at the top of the file, which it opens again.
  const causes = ((heard.body as Status).details?.causes ?? []).map(
    ({ field, message }) => `\n* ${field}: ${message}`,
  );
  fatal(`${what} is invalid${causes.join('')}`);
}

const WRITERS: readonly Writer[] = [
  {
    name: 'patch',
    about: 'Change some fields of an object',
    usage: 'TYPE NAME -p PATCH [--type=strategic|merge|json]',
    flags: {
      ...FILE_FLAGS,
      ...WRITING_FLAGS,
      'patch,p': 'text',
      'patch-file': 'text',
      type: 'text',
      subresource: 'text',
    },
    lacks: ['local'],
    run: patch,
  },
  {
    name: 'edit',
    about: "Change an object in the page's editor",
    usage: 'TYPE/NAME',
    flags: { 'field-manager': 'text', validate: 'optional', 'save-config': 'switch' },
    lacks: ['filename', 'f', 'output', 'o', 'output-patch', 'subresource', 'show-managed-fields'],
    run: edit,
  },
];

export const EDIT_COMMANDS = WRITERS.map(checked);
