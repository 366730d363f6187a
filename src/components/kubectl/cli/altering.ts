import type { Micros } from '../../../kernel/types';
import type { Ask } from '../../../kube/client/apiClient';
import type { KubeObject } from '../../../kube/types';
import { goDuration, whole } from '../../apiserver/flags';
import { refusedWith } from '../sim/complaints';
import { STRATEGIC } from '../sim/errands';
import { type Fields, patchFor } from '../sim/threeWayPatch';
import type { Heard } from '../types';
import { attempt, fatal, type Program, type Shell } from './program';
import {
  dryRunOf,
  type Found,
  objectsOf,
  pathTo,
  printDone,
  type Target,
  targetsOf,
  writeQuery,
} from './resources';

/** What the commands share that change a little of objects that are there already. */

export const MERGE = { 'content-type': 'application/merge-patch+json' };

export function misused(command: string, text: string): never {
  return fatal(`${text}\nSee 'kubectl ${command} -h' for help and examples`);
}

function numberFlag(shell: Shell, flag: string, read: (text: string) => number | Error): number {
  const value = read(shell.text(flag));
  return typeof value === 'number'
    ? value
    : fatal(`invalid argument "${shell.text(flag)}" for "--${flag}" flag: ${value.message}`);
}

export function wholeFlag(shell: Shell, flag: string, otherwise: number): number {
  return shell.has(flag) ? numberFlag(shell, flag, whole) : otherwise;
}

export function durationFlag(shell: Shell, flag: string, otherwise: Micros): Micros {
  return shell.has(flag) ? numberFlag(shell, flag, goDuration) : otherwise;
}

/** `pod web a=1 b-`: the objects, and then what is to change of them (GetResourcesAndPairs). */
export function objectsAndPairs({ args }: Shell, what: string): [string[], string[]] {
  const isPair = (arg: string) => /^[^=].*=|.-$/s.test(arg);
  const first = args.some(isPair) ? args.findIndex(isPair) : args.length;
  const late = args.slice(first).find((arg) => !isPair(arg));
  if (late !== undefined) fatal(`all resources must be specified before ${what} changes: ${late}`);
  return [args.slice(0, first), args.slice(first)];
}

/** A kind alone means all of its objects only where that is said, or `mayBeAll`. */
export function* meant(shell: Shell, args: readonly string[], mayBeAll = false): Program<Target[]> {
  const [isAll, hasSelector] = [shell.isOn('all'), shell.text('selector') !== ''];
  if (isAll && hasSelector) fatal('cannot set --all and --selector at the same time');
  if (args.length === 0 && !shell.has('filename'))
    fatal(
      "You must provide one or more resources by argument or filename.\nExample resource specifications include:\n   '-f rsrc.yaml'\n   '--filename=rsrc.json'\n   '<resource> <name>'\n   '<resource>'",
    );
  const targets = yield* targetsOf(shell, args);
  const isChosen = mayBeAll || isAll || hasSelector || shell.text('field-selector') !== '';
  if (targets.some(({ name, source }) => name === '' && (source !== undefined || !isChosen)))
    fatal(
      args.length === 0
        ? 'resource name may not be empty'
        : 'resource(s) were provided, but no name was specified',
    );
  if (isAll && args.length > 0 && targets.some(({ name }) => name !== ''))
    fatal("setting 'all' parameter but found a non empty resource name");
  return targets;
}

/** The objects as the server has them; with `--local` as their files do. */
export function* present(
  shell: Shell,
  args: readonly string[],
  mayBeAll = false,
): Program<Found[]> {
  const dryRun = dryRunOf(shell);
  const targets = yield* meant(shell, args, mayBeAll);
  if (!shell.isOn('local')) return yield* objectsOf(shell, targets);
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

/** What leads from an object to its changed copy. */
export function difference({ kind, object }: Found, wanted: object): Fields {
  const live = object as unknown as Fields;
  return patchFor(kind.type, live, wanted as Fields, live);
}

interface Alteration {
  readonly wanted: KubeObject;
  /** `labeled`. */
  readonly done: string;
  readonly manager: string;
  /** Where it is not the strategic patch to `wanted`. */
  readonly patch?: Pick<Ask, 'headers' | 'body'>;
  /** kubectl's words before a refusal; without them it is told as the server's. */
  readonly failing?: string;
}

/** Sends the patch, unless nothing is to be sent, and prints the outcome. */
export function* alter(shell: Shell, found: Found, change: Alteration): Program {
  const { wanted, done, manager, failing } = change;
  if (shell.isOn('local') || dryRunOf(shell) === 'client')
    return printDone(shell, found.kind, wanted, done);
  const heard = yield* attempt(shell, {
    method: 'PATCH',
    path: pathTo(shell, found, writeQuery(shell, manager)),
    ...(change.patch ?? { headers: STRATEGIC, body: difference(found, wanted) }),
  });
  if (heard.error === '') printDone(shell, found.kind, heard.body as KubeObject, done);
  else shell.fail(failing === undefined ? refusedWith(heard) : `${failing}: ${heard.error}`);
}

/** Runs an errand of the scenario's verbs with its requests in other hands: so it gets flags that lessons need not fetch. */
export function* relayed<T>(errand: Program<T>, send: (ask: Ask) => Program<Heard>): Program<T> {
  let step = errand.next();
  while (!step.done)
    step = errand.next(
      step.value.kind === 'answer' ? yield* send(step.value.ask) : yield step.value,
    );
  return step.value;
}
