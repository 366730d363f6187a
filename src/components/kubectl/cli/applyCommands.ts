import { structuredPatch } from 'diff';
import { isSameJson } from '../../../kernel/json';
import type { Ask } from '../../../kube/client/apiClient';
import { timestamp } from '../../../kube/time';
import type { KubeObject } from '../../../kube/types';
import { LAST_APPLIED } from '../../apiserver/sim/fields/managers';
import { isFields } from '../../apiserver/sim/patching';
import { refusedWith } from '../sim/complaints';
import { apply, withLastApplied } from '../sim/errands';
import { type Fields, patchFor } from '../sim/threeWayPatch';
import type { Heard } from '../types';
import { DELETING_FLAGS, deleteAll } from './deleteCommand';
import {
  attempt,
  Fatal,
  type Flags,
  fatal,
  must,
  type Program,
  type Shell,
  terminalOf,
} from './program';
import {
  asJson,
  asYaml,
  dryRunOf,
  FILE_FLAGS,
  formatted,
  objectsOf,
  pathTo,
  targetsOf,
  WRITING_FLAGS,
} from './resources';
import {
  checked,
  MAKING_FLAGS,
  misused,
  noting,
  patchHeaders,
  post,
  printer,
  strictQuery,
  validationOf,
  type Writer,
  type Written,
  writtenOf,
} from './writes';

/** The commands that take whole objects from files (kubectl pkg/cmd/apply, create, replace, diff). */

/** Documents that cannot be read are complained of, and the others go on. */
function* filesFor(command: string, shell: Shell): Program<Written[]> {
  if (!shell.has('filename')) fatal('must specify one of -f and -k');
  if (shell.args.length > 0) misused(command, `Unexpected args: [${shell.args.join(' ')}]`);
  const reading = noting(shell);
  const all = yield* writtenOf(reading);
  if (all.length === 0 && !reading.hasFailed() && command !== 'diff')
    fatal(`no objects passed to ${command}`);
  return all;
}

const SIDE_FLAGS: Flags = {
  ...FILE_FLAGS,
  'selector,l': 'text',
  'server-side': 'switch',
  'force-conflicts': 'switch',
  'field-manager': 'text',
};

function isServerSide(shell: Shell): boolean {
  if (shell.isOn('force-conflicts') && !shell.isOn('server-side'))
    fatal('--force-conflicts only works with --server-side');
  return shell.isOn('server-side');
}

function* applyFiles(shell: Shell): Program {
  if (isServerSide(shell) && dryRunOf(shell) === 'client')
    fatal(
      "--dry-run=client doesn't work with --server-side (did you mean --dry-run=server instead?)",
    );
  const print = printer(shell);
  const isListed = !['', 'name'].includes(shell.text('output'));
  const listed: Written[] = [];
  for (const one of yield* filesFor('apply', shell)) {
    const { object, done } = yield* applyOne(shell, one);
    if (done !== '' && isListed) listed.push({ ...one, object });
    else if (done !== '') print(one.kind, object, done);
  }
  const [first] = listed;
  if (first === undefined) return;
  const items = listed.map(({ object }) => shown(shell, object));
  const list = { apiVersion: 'v1', kind: 'List', items, metadata: {} } as unknown as KubeObject;
  shell.out(formatted(shell, first.kind, listed.length > 1 ? list : first.object));
}

function shown(shell: Shell, object: KubeObject): KubeObject {
  const { managedFields: _, ...metadata } = object.metadata;
  return shell.isOn('show-managed-fields') ? object : { ...object, metadata };
}

/** The errand of the scenario's `apply`, with the flags put into its requests. `done` '' = it has failed. */
function* applyOne(
  shell: Shell,
  { object, file }: Written,
): Program<{ object: KubeObject; done: string }> {
  const result = { object, done: '' };
  const terminal = terminalOf(shell, {
    print(line) {
      if (line.startsWith('Warning: ')) shell.err(`${line}\n`);
      else result.done = line.slice(line.lastIndexOf(' ') + 1);
    },
  });
  const errand = apply(
    terminal,
    { ...object },
    {
      ...{ verb: 'apply', objects: [], file },
      serverSide: shell.isOn('server-side'),
      manager: shell.text('field-manager') || undefined,
      force: shell.isOn('force-conflicts'),
    },
  );
  const dry = dryRunOf(shell);
  let hasWritten = false;
  for (let step = errand.next(); !step.done; ) {
    const wish = step.value;
    let heard: Heard;
    if (wish.kind !== 'answer' || wish.ask.method === 'GET') heard = yield wish;
    else if (dry === 'client' || (dry === 'server' && hasWritten)) {
      // What follows a server-side apply hands fields over, and a dry run has none to hand over.
      if (hasWritten) return { ...result, done: 'serverside-applied' };
      const body = wish.ask.method === 'POST' ? wish.ask.body : result.object;
      heard = { code: 200, body, error: '', warnings: [] };
    } else {
      const query = `${dry === 'server' ? 'dryRun=All&' : ''}fieldValidation=${validationOf(shell)}`;
      const path = wish.ask.path.replace('fieldValidation=Strict', query);
      heard = yield { ...wish, ask: { ...wish.ask, path } };
      hasWritten = heard.error === '';
    }
    if (heard.error === '' && isFields(heard.body) && heard.body.kind === object.kind) {
      result.object = heard.body as unknown as KubeObject;
      if (!shell.isOn('server-side')) lastAppliedIn(result.object);
    }
    step = errand.next(heard);
  }
  return result;
}

/** Anybody can write anything into an annotation. */
function lastAppliedIn({ metadata }: KubeObject): Fields | null {
  const text = metadata.annotations?.[LAST_APPLIED];
  if (text === undefined) return null;
  try {
    const value: unknown = JSON.parse(text);
    if (isFields(value)) return value;
  } catch {
    // Told below.
  }
  return fatal(`the annotation ${LAST_APPLIED} of "${metadata.name}" is an invalid JSON document`);
}

function* viewLastApplied(shell: Shell): Program {
  const format = shell.text('output', 'yaml');
  if (format !== 'yaml' && format !== 'json')
    misused(
      'apply view-last-applied',
      `Unexpected -o output mode: ${format}, the flag 'output' must be one of yaml|json`,
    );
  const targets = yield* targetsOf(shell);
  if (targets.length === 0)
    misused(
      'apply view-last-applied',
      'You must provide one or more resources by argument or filename.',
    );
  for (const { object, name } of yield* objectsOf(shell, targets)) {
    const applied =
      lastAppliedIn(object) ??
      fatal(`no last-applied-configuration annotation found on resource: ${name}`);
    shell.out(
      format === 'yaml'
        ? asYaml(applied)
        : `${JSON.stringify(JSON.parse(asJson(applied)), null, 2)}\n`,
    );
  }
}

function* createFiles(shell: Shell): Program {
  if (!shell.has('filename') && shell.args.length > 0)
    fatal(
      `unknown command "${shell.args[0]}" for "kubectl create"; kubectl help lists what it can make`,
    );
  const print = printer(shell);
  for (const { kind, object, file } of yield* filesFor('create', shell)) {
    const heard = yield* post(shell, kind, object, 'kubectl-create');
    if (heard.error === '') print(kind, heard.body, 'created');
    else shell.fail(refusedWith(heard, `error when creating "${file}"`));
  }
}

function* replaceFiles(shell: Shell): Program {
  const isForced = shell.isOn('force');
  for (const flag of ['grace-period', 'timeout'])
    if (shell.has(flag) && !isForced) fatal(`--${flag} must have --force specified`);
  if (isForced && dryRunOf(shell) !== 'none')
    fatal('--dry-run can not be used when --force is set');
  const all = yield* filesFor('replace', shell);
  if (isForced) yield* deleteAll(shell, all, { isReplacing: true });
  const print = printer(shell);
  for (const one of all) {
    const context = `error when replacing "${one.file}"`;
    if (one.name === '') {
      shell.fail(`${context}: resource name may not be empty`);
      continue;
    }
    const isNoted = shell.isOn('save-config') || one.object.metadata.annotations?.[LAST_APPLIED];
    const object = isNoted ? withLastApplied(one.object) : one.object;
    const heard = yield* isForced
      ? post(shell, one.kind, object, 'kubectl-replace')
      : put(shell, { ...one, object });
    if (heard.error === '') print(one.kind, heard.body, 'replaced');
    else shell.fail(refusedWith(heard, isForced ? '' : context));
  }
}

/** A file that names no version is given the newest one. */
function* put(shell: Shell, one: Written): Program<Heard> {
  let body = one.object;
  if (dryRunOf(shell) === 'client') return { code: 200, body, error: '', warnings: [] };
  if (!body.metadata.resourceVersion) {
    const seen = yield* attempt(shell, { method: 'GET', path: pathTo(shell, one) });
    if (seen.error === '') {
      const { resourceVersion } = (seen.body as KubeObject).metadata;
      body = { ...body, metadata: { ...body.metadata, resourceVersion } };
    }
  }
  const path = pathTo(shell, one, strictQuery(shell, 'kubectl-replace'));
  return yield* attempt(shell, { method: 'PUT', path, body });
}

/** Exit code 1 says that there are differences, so a fault is 2. */
function* diffFiles(outer: Shell): Program {
  const shell = noting(outer);
  try {
    const texts: string[] = [];
    for (const one of yield* filesFor('diff', shell)) texts.push(yield* differenceOf(shell, one));
    // Two folders are compared, so by the names of their files.
    const text = texts.sort().join('');
    if (!shell.hasFailed()) shell.out(text);
    shell.exit(shell.hasFailed() ? 2 : Number(text !== ''));
  } catch (error) {
    if (error instanceof Fatal) shell.exit(2);
    throw error;
  }
}

function* differenceOf(shell: Shell, one: Written): Program<string> {
  const { kind, name, namespace = '' } = one;
  if (name === '') fatal('resource name may not be empty');
  const seen = yield* attempt(shell, { method: 'GET', path: pathTo(shell, one) });
  if (seen.error !== '' && seen.code !== 404) fatal(refusedWith(seen));
  const live = seen.code === 404 ? null : (seen.body as KubeObject);
  const merged = yield* must<KubeObject>(shell, trialOf(shell, one, live));
  const [from = '', to = ''] = masked(live, merged).map((each) =>
    each === null ? '' : asYaml(shown(shell, each)),
  );
  const { hunks } = structuredPatch('', '', from, to, '', '', { context: 3 });
  if (hunks.length === 0) return '';
  const file = [kind.apiVersion.replace('/', '.'), kind.kind, namespace, name].join('.');
  const time = timestamp(0, Math.round(shell.now() * 1_000))
    .replace('T', ' ')
    .replace('Z', '.000000000 +0000');
  const range = (start: number, lines: number) =>
    lines === 1 ? start : `${lines === 0 ? start - 1 : start},${lines}`;
  return [
    `diff -u -N LIVE-1/${file} MERGED-1/${file}`,
    `--- LIVE-1/${file}\t${time}`,
    `+++ MERGED-1/${file}\t${time}`,
    ...hunks.flatMap(({ oldStart, oldLines, newStart, newLines, lines }) => [
      `@@ -${range(oldStart, oldLines)} +${range(newStart, newLines)} @@`,
      ...lines,
    ]),
    '',
  ].join('\n');
}

/** What `apply` would send, as a dry run and without the annotation, whose change would only be noise. */
function trialOf(shell: Shell, one: Written, live: KubeObject | null): Ask {
  const { kind, object } = one;
  const manager = shell.text(
    'field-manager',
    isServerSide(shell) ? 'kubectl' : 'kubectl-client-side-apply',
  );
  const query = `dryRun=All&fieldManager=${encodeURIComponent(manager)}`;
  if (isServerSide(shell)) {
    const path = pathTo(shell, one, query, `force=${shell.isOn('force-conflicts')}`);
    return {
      method: 'PATCH',
      path,
      headers: { 'content-type': 'application/apply-patch+yaml' },
      body: object,
    };
  }
  if (live === null) {
    const list = pathTo(shell, { ...one, name: '' }).split('?')[0];
    return { method: 'POST', path: `${list}?${query}`, body: object };
  }
  const { [LAST_APPLIED]: _, ...annotations } = object.metadata.annotations ?? {};
  const wanted = { ...object, metadata: { ...object.metadata, annotations } };
  const body = patchFor(kind.type, lastAppliedIn(live) ?? {}, wanted, { ...live });
  return { method: 'PATCH', path: pathTo(shell, one, query), headers: patchHeaders(kind), body };
}

/** Of a Secret's values it shows only whether they change. */
function masked(...both: [KubeObject | null, KubeObject]): (KubeObject | null)[] {
  if (both[1].kind !== 'Secret') return both;
  const [before = {}, after = {}] = both.map((one) => (one as { data?: Fields } | null)?.data);
  return both.map((one, i) => {
    const keys = Object.keys(i === 0 ? before : after);
    const maskOf = (key: string) =>
      key in before && key in after && !isSameJson(before[key], after[key])
        ? `*** (${i === 0 ? 'before' : 'after'})`
        : '***';
    const data = Object.fromEntries(keys.map((key) => [key, maskOf(key)]));
    return one === null || keys.length === 0 ? one : { ...one, data };
  });
}

const WRITERS: readonly Writer[] = [
  {
    name: 'apply',
    about: 'Make objects as a file says, whether they exist or not',
    usage: '-f FILE',
    flags: { ...SIDE_FLAGS, ...WRITING_FLAGS, validate: 'optional' },
    lacks: [
      'prune',
      'prune-allowlist',
      'all',
      'force',
      'overwrite',
      'wait',
      'timeout',
      'cascade',
      'grace-period',
      'openapi-patch',
      'subresource',
    ],
    run: applyFiles,
  },
  {
    name: 'apply view-last-applied',
    about: 'Show the file that was applied last',
    usage: '(TYPE NAME | -f FILE)',
    flags: { ...FILE_FLAGS, 'selector,l': 'text', 'output,o': 'text' },
    lacks: ['all'],
    run: viewLastApplied,
  },
  {
    name: 'diff',
    about: 'Show what applying a file would change',
    usage: '-f FILE',
    flags: { ...SIDE_FLAGS, 'show-managed-fields': 'switch' },
    lacks: ['prune', 'prune-allowlist', 'concurrency'],
    run: diffFiles,
  },
  {
    name: 'replace',
    about: 'Overwrite objects with those of a file',
    usage: '-f FILE [--force]',
    flags: { ...FILE_FLAGS, ...MAKING_FLAGS, ...DELETING_FLAGS },
    numbers: ['grace-period'],
    lacks: ['subresource', 'wait'],
    run: replaceFiles,
  },
  {
    name: 'create',
    about: 'Make the objects of a file',
    usage: '-f FILE',
    flags: { ...FILE_FLAGS, ...MAKING_FLAGS, 'selector,l': 'text' },
    lacks: ['edit', 'windows-line-endings'],
    run: createFiles,
  },
];

export const APPLY_COMMANDS = WRITERS.map(checked);
