/** `kubectl apply` and `kubectl diff` (kubectl pkg/cmd/apply, diff). */

import { type Fields, isJsonObject, isSameJson } from '../../../base/kernel/json';
import { formatKyaml } from '../../../base/text/kyamlWriter';
import { formatDiffHunks } from '../../../base/text/unifiedDiff';
import { formatYaml } from '../../../base/text/yamlWriter';
import {
  LAST_APPLIED_ANNOTATION,
  toLastAppliedJson,
} from '../../../control-plane/apiserver/managed-fields/fieldManager';
import { formatTimestamp } from '../../../kube/api/time';
import type { KubeObject } from '../../../kube/api/types';
import type { RequestOptions } from '../../../kube/client/apiClient';
import { applyManifest, formatInfo, withLastApplied } from '../applyTask';
import { createRequestError } from '../errors';
import { createThreeWayMergePatch } from '../threeWayPatch';
import type { RequestResult } from '../types';
import { deleteAndCreate, findOverwrite } from './applyOptions';
import { hasKyaml } from './objectPrinters';
import {
  createTaskTerminal,
  FatalError,
  type FlagSpecs,
  fatal,
  type Program,
  type Shell,
  sendRequest,
  sendRequestOrFail,
} from './program';
import {
  buildTargetPath,
  FILE_FLAGS,
  fetchObjects,
  formatObject,
  getDryRunMode,
  resolveTargets,
  toJson,
  WRITE_FLAGS,
} from './resources';
import {
  applyPatchLocally,
  createResultPrinter,
  type FileObject,
  failUsage,
  getFieldValidation,
  getPatchHeaders,
  readFileObjects,
  trackFailures,
  type ValidatedCommandSpec,
  withFlagValidation,
} from './writeHelpers';

const APPLY_FLAGS: FlagSpecs = {
  ...FILE_FLAGS,
  'selector,l': 'text',
  'server-side': 'switch',
  'force-conflicts': 'switch',
  'field-manager': 'text',
};

function isServerSide(shell: Shell): boolean {
  if (shell.getBool('force-conflicts') && !shell.getBool('server-side'))
    fatal('--force-conflicts only works with --server-side');
  return shell.getBool('server-side');
}

function* applyFiles(outer: Shell): Program {
  const shell = trackFailures(outer);
  if (isServerSide(shell) && getDryRunMode(shell) === 'client')
    fatal(
      "--dry-run=client doesn't work with --server-side (did you mean --dry-run=server instead?)",
    );
  if (shell.getBool('force') && shell.getBool('server-side'))
    fatal('--force cannot be used with --server-side');
  if (shell.getBool('force') && getDryRunMode(shell) === 'server')
    fatal('--dry-run=server cannot be used with --force');
  if (shell.getBool('all') && shell.getString('selector') !== '')
    fatal('cannot set --all and --selector at the same time');
  const print = createResultPrinter(shell);
  const printsList = !['', 'name'].includes(shell.getString('output'));
  const appliedObjects: FileObject[] = [];
  for (const info of yield* readFileObjects('apply', shell)) {
    const { object, done: operation } = yield* applyObject(shell, info);
    if (operation !== '' && printsList) appliedObjects.push({ ...info, object });
    else if (operation !== '') print(info.kind, object, operation);
  }
  const [first] = appliedObjects;
  if (first === undefined || shell.hasFailed()) return;
  const items = appliedObjects.map(({ object }) => stripManagedFields(shell, object));
  const list = { kind: 'List', apiVersion: 'v1', metadata: {}, items };
  // This list is a Go struct, so its JSON keeps the order of its fields.
  const format = shell.getString('output');
  if (items.length > 1 && format === 'json') shell.out(toJson(new Map(Object.entries(list))));
  else if (items.length > 1 && format === 'kyaml' && hasKyaml(shell))
    shell.out(formatKyaml(new Map(Object.entries(list))));
  else
    shell.out(
      formatObject(
        shell,
        first.kind,
        items.length > 1 ? (list as unknown as KubeObject) : first.object,
      ),
    );
}

function stripManagedFields(shell: Shell, object: KubeObject): KubeObject {
  const { managedFields: _, ...metadata } = object.metadata;
  return shell.getBool('show-managed-fields') ? object : { ...object, metadata };
}

/**
 * Runs the scenario's `apply` task with the command's flags added to its requests. `done` is '' on
 * failure.
 */
function* applyObject(
  shell: Shell,
  info: FileObject,
): Program<{ object: KubeObject; done: string }> {
  const { object, file } = info;
  const failPatch = (patch: string, reason: string) => {
    const target = formatInfo(info.kind, info.name, info.namespace);
    shell.fail(`error when applying patch:\n${patch}\nto:\n${target}\nfor: "${file}": ${reason}`);
    return { object, done: '' };
  };
  const result = { object, done: '' };
  const dryRun = getDryRunMode(shell);
  // Until 1.35, a client dry run compares nothing and warns of nothing, and prints the live object.
  const skipsPatch = dryRun === 'client' && !shell.hasChange('kubectlMergedDryRun');
  const terminal = createTaskTerminal(shell, {
    print(line) {
      if (!line.startsWith('Warning: ')) result.done = line.slice(line.lastIndexOf(' ') + 1);
      else if (!skipsPatch) shell.err(`${line}\n`);
    },
  });
  const task = applyManifest(
    terminal,
    { ...object },
    {
      ...{ verb: 'apply', objects: [], file },
      serverSide: shell.getBool('server-side'),
      manager: shell.getString('field-manager') || undefined,
      force: shell.getBool('force-conflicts'),
    },
  );
  let hasWritten = false;
  for (let step = task.next(); !step.done; ) {
    const effect = step.value;
    let response: RequestResult;
    const isPatch =
      effect.kind === 'request' &&
      effect.request.method === 'PATCH' &&
      !shell.getBool('server-side');
    if (isPatch && !skipsPatch && !shell.getBool('overwrite', true)) {
      const overwrite = findOverwrite(shell, info, result.object, effect.request.body);
      if (overwrite !== '') return failPatch('', `error when patching "${file}": ${overwrite}`);
    }
    if (effect.kind !== 'request' || effect.request.method === 'GET') response = yield effect;
    // The requests after a server-side apply migrate field ownership, which a dry run skips.
    else if (dryRun === 'server' && hasWritten) return { ...result, done: 'serverside-applied' };
    else if (dryRun === 'client') {
      let { body } = effect.request;
      const patchType = info.kind.type === '' ? 'merge' : 'strategic';
      if (isPatch)
        body = skipsPatch
          ? result.object
          : applyPatchLocally(info.kind, result.object, patchType, body);
      response = { code: 200, body, error: '', warnings: [] };
    } else {
      const query = `${dryRun === 'server' ? 'dryRun=All&' : ''}fieldValidation=${getFieldValidation(shell)}`;
      const path = effect.request.path.replace('fieldValidation=Strict', query);
      response = yield { ...effect, request: { ...effect.request, path } };
      if (isPatch && response.code === 422 && shell.getBool('force')) {
        const created = yield* deleteAndCreate(shell, info, result.object);
        const modified = toLastAppliedJson(withLastApplied(object));
        if (typeof created === 'string') return failPatch(modified, created);
        response = created;
      }
      hasWritten = response.error === '';
      if (hasWritten && object.kind === 'Binding')
        fatal('object does not implement the Object interfaces');
    }
    if (
      response.error === '' &&
      isJsonObject(response.body) &&
      response.body.kind === object.kind
    ) {
      result.object = response.body as unknown as KubeObject;
      if (!shell.getBool('server-side')) parseLastApplied(result.object);
    }
    step = task.next(response);
  }
  return skipsPatch && result.done === 'unchanged' ? { ...result, done: 'configured' } : result;
}

/** Parses the last-applied annotation, which may contain anything. */
function parseLastApplied({ metadata }: KubeObject): Fields | null {
  const text = metadata.annotations?.[LAST_APPLIED_ANNOTATION];
  if (text === undefined) return null;
  try {
    const value: unknown = JSON.parse(text);
    if (isJsonObject(value)) return value;
  } catch {
    // Reported below.
  }
  return fatal(
    `the annotation ${LAST_APPLIED_ANNOTATION} of "${metadata.name}" is an invalid JSON document`,
  );
}

function* viewLastApplied(shell: Shell): Program {
  const format = shell.getString('output', 'yaml');
  if (format !== 'yaml' && format !== 'json')
    failUsage(
      'apply view-last-applied',
      `Unexpected -o output mode: ${format}, the flag 'output' must be one of yaml|json`,
    );
  const targets = yield* resolveTargets(shell);
  if (targets.length === 0)
    failUsage(
      'apply view-last-applied',
      'You must provide one or more resources by argument or filename.',
    );
  for (const { object } of yield* fetchObjects(shell, targets)) {
    const applied = parseLastApplied(object);
    if (applied === null) continue;
    shell.out(
      format === 'yaml'
        ? formatYaml(applied)
        : `${JSON.stringify(JSON.parse(toJson(applied)), null, 2)}\n`,
    );
  }
}

/** Exit code 1 means that there are differences, so errors exit with 2. */
function* diffFiles(outer: Shell): Program {
  const shell = trackFailures(outer);
  try {
    const texts: string[] = [];
    for (const info of yield* readFileObjects('diff', shell))
      texts.push(yield* diffObject(shell, info));
    // The real kubectl diffs two directories, so the output is ordered by file name.
    const text = texts.sort().join('');
    if (!shell.hasFailed()) shell.out(text);
    shell.exit(shell.hasFailed() ? 2 : Number(text !== ''));
  } catch (error) {
    if (error instanceof FatalError) shell.exit(2);
    throw error;
  }
}

function* diffObject(shell: Shell, info: FileObject): Program<string> {
  const { kind, name, namespace = '' } = info;
  if (name === '') fatal('resource name may not be empty');
  const current = yield* sendRequest(shell, { method: 'GET', path: buildTargetPath(shell, info) });
  if (current.error !== '' && current.code !== 404) fatal(createRequestError(current));
  const live = current.code === 404 ? null : (current.body as KubeObject);
  const merged = yield* sendRequestOrFail<KubeObject>(shell, buildDryRunRequest(shell, info, live));
  const versions = shell.getBool('show-secrets') ? [live, merged] : maskSecretData(live, merged);
  const [from = '', to = ''] = versions.map((version) =>
    version === null ? '' : formatYaml(stripManagedFields(shell, version)),
  );
  const hunks = formatDiffHunks(from, to);
  if (hunks === '') return '';
  const file = [kind.apiVersion.replace('/', '.'), kind.kind, namespace, name].join('.');
  const time = formatTimestamp(0, Math.round(shell.now() * 1_000))
    .replace('T', ' ')
    .replace('Z', '.000000000 +0000');
  return [
    `diff -u -N LIVE-1/${file} MERGED-1/${file}`,
    `--- LIVE-1/${file}\t${time}`,
    `+++ MERGED-1/${file}\t${time}`,
    hunks,
  ].join('\n');
}

/**
 * Builds the request that `apply` would send, as a dry run and without the last-applied annotation,
 * whose change would be noise.
 */
function buildDryRunRequest(
  shell: Shell,
  info: FileObject,
  live: KubeObject | null,
): RequestOptions {
  const { kind, object } = info;
  const manager = shell.getString(
    'field-manager',
    isServerSide(shell) ? 'kubectl' : 'kubectl-client-side-apply',
  );
  const query = `dryRun=All&fieldManager=${encodeURIComponent(manager)}`;
  if (isServerSide(shell)) {
    const path = buildTargetPath(shell, info, query, `force=${shell.getBool('force-conflicts')}`);
    return {
      method: 'PATCH',
      path,
      headers: { 'content-type': 'application/apply-patch+yaml' },
      body: object,
    };
  }
  if (live === null) {
    const listPath = buildTargetPath(shell, { ...info, name: '' }).split('?')[0];
    return { method: 'POST', path: `${listPath}?${query}`, body: object };
  }
  const { [LAST_APPLIED_ANNOTATION]: _, ...annotations } = object.metadata.annotations ?? {};
  const desired = { ...object, metadata: { ...object.metadata, annotations } };
  const patch = createThreeWayMergePatch(kind.type, parseLastApplied(live) ?? {}, desired, {
    ...live,
  });
  const { resourceVersion } = live.metadata;
  const body = { ...patch, metadata: { ...Object(patch.metadata), resourceVersion } };
  return {
    method: 'PATCH',
    path: buildTargetPath(shell, info, query),
    headers: getPatchHeaders(kind),
    body,
  };
}

/** Masks a Secret's values, showing only whether they change. */
function maskSecretData(...versions: [KubeObject | null, KubeObject]): (KubeObject | null)[] {
  if (versions[1].kind !== 'Secret') return versions;
  const [before = {}, after = {}] = versions.map(
    (object) => (object as { data?: Fields } | null)?.data,
  );
  return versions.map((object, i) => {
    const keys = Object.keys(i === 0 ? before : after);
    const getMask = (key: string) =>
      key in before && key in after && !isSameJson(before[key], after[key])
        ? `*** (${i === 0 ? 'before' : 'after'})`
        : '***';
    const data = Object.fromEntries(keys.map((key) => [key, getMask(key)]));
    return object === null || keys.length === 0 ? object : { ...object, data };
  });
}

const COMMAND_SPECS: readonly ValidatedCommandSpec[] = [
  {
    name: 'apply',
    description: 'Make objects as a file says, whether they exist or not',
    usage: '-f FILE',
    flags: {
      ...APPLY_FLAGS,
      ...WRITE_FLAGS,
      ...{
        validate: 'optional',
        all: 'switch',
        force: 'switch',
        overwrite: 'switch',
        timeout: 'text',
      },
    },
    unmodeledFlags: [
      'prune',
      'prune-allowlist',
      'wait',
      'cascade',
      'grace-period',
      'openapi-patch',
      'subresource',
    ],
    run: applyFiles,
  },
  {
    name: 'apply view-last-applied',
    description: 'Show the file that was applied last',
    usage: '(TYPE NAME | -f FILE)',
    flags: { ...FILE_FLAGS, 'selector,l': 'text', 'output,o': 'text' },
    unmodeledFlags: ['all'],
    run: viewLastApplied,
  },
  {
    name: 'diff',
    description: 'Show what applying a file would change',
    usage: '-f FILE',
    flags: { ...APPLY_FLAGS, 'show-managed-fields': 'switch' },
    unmodeledFlags: ['prune', 'prune-allowlist', 'concurrency'],
    run: diffFiles,
  },
];

export const APPLY_COMMANDS = COMMAND_SPECS.map(withFlagValidation);
