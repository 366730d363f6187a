/** Helpers for commands that patch existing objects. */

import type { Fields } from '../../../base/kernel/json';
import type { KubeObject } from '../../../kube/api/types';
import type { RequestOptions } from '../../../kube/client/apiClient';
import { createRequestError } from '../errors';
import { STRATEGIC_PATCH_HEADERS } from '../taskSteps';
import { createThreeWayMergePatch } from '../threeWayPatch';
import type { RequestResult } from '../types';
import { fatal, hasManifests, type Program, type Shell, sendRequest } from './program';
import {
  buildTargetPath,
  buildWriteQuery,
  fetchObjects,
  getDryRunMode,
  printResult,
  type ResourceInfo,
  type ResourceTarget,
  resolveTargets,
} from './resources';

export const NO_RESOURCES_ERROR =
  "You must provide one or more resources by argument or filename.\nExample resource specifications include:\n   '-f rsrc.yaml'\n   '--filename=rsrc.json'\n   '<resource> <name>'\n   '<resource>'";

export const MERGE_PATCH_HEADERS = { 'content-type': 'application/merge-patch+json' };

/** Splits `pod web a=1 b-` into the resources and the changes (GetResourcesAndPairs). */
export function getResourcesAndPairs({ args }: Shell, changeKind: string): [string[], string[]] {
  const isPair = (arg: string) => /^[^=].*=|.-$/s.test(arg);
  const first = args.some(isPair) ? args.findIndex(isPair) : args.length;
  const misplacedArg = args.slice(first).find((arg) => !isPair(arg));
  if (misplacedArg !== undefined)
    fatal(`all resources must be specified before ${changeKind} changes: ${misplacedArg}`);
  return [args.slice(0, first), args.slice(first)];
}

/**
 * Resolves the targets. A bare kind means all its objects only with `--all`, a selector, or
 * `allowAll`.
 */
export function* resolveExplicitTargets(
  shell: Shell,
  args: readonly string[],
  allowAll = false,
): Program<ResourceTarget[]> {
  const [isAll, hasSelector] = [shell.getBool('all'), shell.getString('selector') !== ''];
  if (isAll && hasSelector) fatal('cannot set --all and --selector at the same time');
  if (args.length === 0 && !hasManifests(shell)) fatal(NO_RESOURCES_ERROR);
  const targets = yield* resolveTargets(shell, args);
  const isSelected = allowAll || isAll || hasSelector || shell.getString('field-selector') !== '';
  if (targets.some(({ name, source }) => name === '' && (source !== undefined || !isSelected)))
    fatal(
      args.length === 0
        ? 'resource name may not be empty'
        : 'resource(s) were provided, but no name was specified',
    );
  return targets;
}

/** Fetches objects that the command line must name individually. */
export function* fetchNamedObjects(shell: Shell): Program<ResourceInfo[]> {
  if (shell.args.length === 0 && !hasManifests(shell)) fatal(NO_RESOURCES_ERROR);
  const targets = yield* resolveTargets(shell);
  if (targets.some(({ name }) => name === ''))
    fatal('resource(s) were provided, but no name was specified');
  return yield* fetchObjects(shell, targets);
}

/** Fetches the objects from the server or, with `--local`, reads them from their files. */
export function* loadTargetObjects(
  shell: Shell,
  args: readonly string[],
  allowAll = false,
): Program<ResourceInfo[]> {
  const dryRun = getDryRunMode(shell);
  const targets = yield* resolveExplicitTargets(shell, args, allowAll);
  if (!shell.getBool('local')) return yield* fetchObjects(shell, targets);
  if (dryRun === 'server')
    fatal('cannot specify --local and --dry-run=server - did you mean --dry-run=client?');
  return targets.map((target) => {
    const manifest =
      target.source?.manifest ??
      fatal(
        "you must specify resources by --filename when --local is set.\nExample resource specifications include:\n   '-f rsrc.yaml'\n   '--filename=rsrc.json'",
      );
    return { ...target, object: { ...manifest, metadata: manifest.metadata ?? {} } as KubeObject };
  });
}

/** Computes the patch from the live object to the desired one. */
export function createObjectPatch({ kind, object }: ResourceInfo, desired: object): Fields {
  const live = object as unknown as Fields;
  return createThreeWayMergePatch(kind.type, live, desired as Fields, live);
}

interface PatchOptions {
  readonly desired: KubeObject;
  /** The word to print on success, such as `labeled`. */
  readonly operation: string;
  readonly manager: string;
  /** Overrides the default strategic merge patch to `desired`. */
  readonly patch?: Pick<RequestOptions, 'headers' | 'body'>;
  /**
   * kubectl's prefix for a server error. Without it, the error is printed as coming from the
   * server.
   */
  readonly errorPrefix?: string;
  /** Whether the result of a dry run is printed like that of a real one. */
  readonly omitsDryRun?: boolean;
}

/** Sends the patch, except in local or client dry-run mode, and prints the result. */
export function* patchObject(shell: Shell, info: ResourceInfo, change: PatchOptions): Program {
  const { desired, operation, manager, errorPrefix, omitsDryRun } = change;
  const print = (object: KubeObject) =>
    printResult(shell, info.kind, object, operation, omitsDryRun ? 'none' : undefined);
  if (shell.getBool('local') || getDryRunMode(shell) === 'client') return print(desired);
  const response = yield* sendRequest(shell, {
    method: 'PATCH',
    path: buildTargetPath(shell, info, buildWriteQuery(shell, manager)),
    ...(change.patch ?? {
      headers: STRATEGIC_PATCH_HEADERS,
      body: createObjectPatch(info, desired),
    }),
  });
  if (response.error === '') print(response.body as KubeObject);
  else
    shell.fail(
      errorPrefix === undefined ? createRequestError(response) : `${errorPrefix} ${response.error}`,
    );
}

/** Runs a program, and routes its requests through `send`. */
export function* interceptRequests<T>(
  task: Program<T>,
  send: (request: RequestOptions) => Program<RequestResult>,
): Program<T> {
  let step = task.next();
  while (!step.done)
    step = task.next(
      step.value.kind === 'request' ? yield* send(step.value.request) : yield step.value,
    );
  return step.value;
}
