/** Types and helpers shared by all console commands. */

import type { Body, Entities, EntityId, Micros } from '../../../base/kernel/types';
import type { WatchedChange } from '../../../kube/api/api';
import type { StreamInput } from '../../../kube/api/podStreams';
import type { Release } from '../../../kube/api/release';
import type { KubectlChange } from '../../../kube/api/releaseChanges';
import type { Manifest } from '../../../kube/api/types';
import type { RequestOptions } from '../../../kube/client/apiClient';
import type { ClientConfig } from '../../../kube/component-base/kubeconfig';
import type { ComponentName } from '../../../kube/config/machineSpec';
import type { KubeSpec } from '../../../kube/config/spec';
import type { LocalRequest } from '../../../kube/etcd-api/requests';
import type { SendRequestBody } from '../../../nodes/host/serviceTypes';
import type { NextCommand } from '../../../nodes/shell/types';
import type { CtlCall } from '../../etcdctl/ctl/types';
import { createClientError, createRequestError, type KubectlError } from '../errors';
import type { WhyQuestion } from '../explainer';
import type { TaskEffect, TaskTerminal } from '../taskSteps';
import type { TerminalMode } from '../terminalTypes';
import type { EditorRequest, RequestResult } from '../types';

/**
 * A console command is a generator that yields effects and resumes with their results. It may be
 * replayed from the start with the same results, so it keeps no state outside itself and its
 * `Shell`.
 */
export type Program<T = void> = Generator<ProgramEffect, T, RequestResult>;

export type ProgramEffect =
  | TaskEffect
  | StreamEffect
  | PodStreamEffect
  | NetworkEffect
  | MachineEffect;

/** What a tool asks of the simulation directly; see `machines/tool/tool.ts`. */
type MachineEffect =
  | { readonly kind: 'inspect'; readonly read: (entities: Entities) => unknown }
  /** The result's body is the `Connection`. `from` replaces the tool's own host. */
  | { readonly kind: 'dial'; readonly host: string; readonly port: number; readonly from?: string }
  | { readonly kind: 'call'; readonly to: EntityId; readonly body: Body }
  /** Adds a note to the trace, with the number of the line. */
  | { readonly kind: 'note'; readonly reason: string; readonly data: object }
  /** The result's body is the `WhyAnswer`, if the run has an explainer. */
  | { readonly kind: 'why'; readonly question: WhyQuestion }
  | { readonly kind: 'edit'; readonly editor: EditorRequest }
  | { readonly kind: 'etcd'; readonly call: CtlCall; readonly member: string }
  /** The result's body is the member's `ResponseBody`, or `silence` after `within`. */
  | {
      readonly kind: 'etcdRequest';
      readonly to: EntityId;
      readonly kv: LocalRequest;
      readonly within: Micros;
    };

/** A connection from the console's machine or a node. The result's body is the `NetworkReply`. */
interface NetworkEffect extends Pick<SendRequestBody, 'source' | 'request'> {
  readonly kind: 'network';
}

/** Waits for the events of the open watch. */
type StreamEffect = { readonly kind: 'changes'; readonly within: Micros | null };

/** A request for logs, exec or attach opens a stream, and a command may have several. */
type PodStreamEffect =
  | { readonly kind: 'receive'; readonly terminal: TerminalMode }
  | { readonly kind: 'send'; readonly id: string; readonly input: StreamInput }
  | { readonly kind: 'hangUp'; readonly id: string };

/**
 * `'selector,l': 'text'` declares `--selector` and `-l`. A `switch` takes no value except `=false`;
 * a `list` may be repeated; an `optional` takes a value only after `=` and is otherwise ''.
 */
export type FlagSpecs = Readonly<Record<string, 'switch' | 'text' | 'list' | 'optional'>>;

export interface KubectlCommand {
  /** The full command name, such as `rollout status`. */
  readonly name: string;
  readonly aliases?: readonly string[];
  /** One line for `kubectl help`, not copied from upstream. */
  readonly description: string;
  /** The usage after the command name: `TYPE NAME --replicas=N`. */
  readonly usage: string;
  /** Flags besides the global ones. List only flags that are really implemented. */
  readonly flags: FlagSpecs;
  /**
   * Flags of the real kubectl that are not modeled. They are rejected as such, not as unknown
   * flags.
   */
  readonly unmodeledFlags?: readonly string[];
  /** For Tab completion: the kind that the arguments name when no type is written, as `node` in `drain NAME`. */
  readonly impliedKind?: string;
  run(shell: Shell): Program;
}

export interface ParsedCommandLine {
  /** Positional arguments before `--`. */
  readonly args: readonly string[];
  readonly argsAfterDash: readonly string[];
  /** The command with its arguments first and its flags in their long form. */
  readonly commandLine: string;
  hasFlag(flag: string): boolean;
  getBool(flag: string, fallback?: boolean): boolean;
  /** The last value of a flag. */
  getString(flag: string, fallback?: string): string;
  /** All values of a flag, as written. */
  getStrings(flag: string): readonly string[];
  /** Whether the command holds objects as Go structs; see `orderLikeGo`. */
  readonly hasTypedObjects: boolean;
}

/** The code behind `-o`, `-k` and `--save-config`. */
interface Formats {
  createPrinter(shell: Shell): (value: object) => string;
  buildKustomization(shell: Shell, folder: string): readonly Manifest[];
  orderLikeGo(type: string, value: unknown): unknown;
}

/** A command's arguments, flags, output streams and files. */
export interface Shell extends ParsedCommandLine {
  /** The value of `-n`, or else the context's namespace. */
  readonly namespace: string;
  /** The cluster's release, if there is a cluster. */
  readonly release?: Release;
  /** Whether this kubectl's own release has a row of releaseChanges.ts. */
  hasChange(name: KubectlChange): boolean;
  /** Absent in a scenario action, so that lessons do not load this code. */
  readonly formats?: Formats;
  /** The time of the last received result, in milliseconds since 1970 on the run's calendar. */
  now(): number;
  /** Writes text unchanged; the caller adds newlines. */
  out(text: string): void;
  err(text: string): void;
  /**
   * Records an error. Errors are printed together at the end, in kubectl's format, and the exit
   * code becomes 1.
   */
  fail(fault: KubectlError | string): void;
  /** Sets the exit code, for codes other than 0 and 1, or for 1 without an error. */
  exit(code: number): void;
  /** Returns a file's text, or undefined if it does not exist. `-` is standard input. */
  read(file: string): string | undefined;
  /** `null` removes the file. */
  write(file: string, text: string | null): void;
  /** The files in and below a folder, relative to it and sorted. */
  files(folder: string): readonly string[];
  /** The rest is absent outside the terminal. `node` is null on the workstation. */
  readonly kube?: KubeSpec;
  readonly node?: string | null;
  readonly env?: Readonly<Record<string, string>>;
  resolve?(path: string): string;
  /** Has the shell run another command when this one has ended, and take its exit code. */
  continueWith?(next: NextCommand): void;
  /** Says that the command goes on until it is interrupted, or until its pipe closes. */
  markEndless?(): void;
  /** In a pod, whose own network carries the requests: gets the server and the user before each. */
  setConfig?(config: ClientConfig): void;
  /** Returns what a program prints for `--help` or `--version`, or null for other arguments. */
  answerInquiry(program: ComponentName, args: readonly string[], version: string): string[] | null;
}

export function getFormats({ formats }: Shell): Formats {
  return formats ?? failNotModeled('this flag in an action', 'write the line with do: kubectl');
}

/** Whether `-f` or `-k` names the objects. */
export const hasManifests = ({ hasFlag }: Pick<Shell, 'hasFlag'>) =>
  hasFlag('filename') || hasFlag('kustomize');

/** Replaces lone surrogates, which cannot be URL-encoded. Go also reads them as U+FFFD. */
export function toWellFormed(text: string): string {
  return text.replace(/\p{Surrogate}/gu, '\uFFFD');
}

/** Ends a command; caught by the shell. */
export class FatalError {
  constructor(readonly error: KubectlError) {}
}

/**
 * Ends the command immediately. A string is kubectl's own message and gets the prefix `error: `.
 */
export function fatal(error: KubectlError | string): never {
  throw new FatalError(typeof error === 'string' ? createClientError(error) : error);
}

/** Fails the command for a feature of the real kubectl that is not modeled. */
export function failNotModeled(feature: string, hint = ''): never {
  return fatal(`Orrery does not model ${feature}${hint === '' ? '' : `; ${hint}`}`);
}

/** Sends one request and prints its warnings. The caller handles any error. */
export function* sendRequest(shell: Shell, request: RequestOptions): Program<RequestResult> {
  const response = yield { kind: 'request', request };
  for (const warning of response.warnings) shell.err(`Warning: ${warning}\n`);
  return response;
}

/**
 * Sends one request and ends the command if it fails. `context` is prefixed to the server's
 * message.
 */
export function* sendRequestOrFail<T>(shell: Shell, request: RequestOptions): Program<T> {
  const response = yield* sendRequest(shell, request);
  // The caller knows the response type.
  return response.error === '' ? (response.body as T) : fatal(createRequestError(response));
}

/** Returns the text as it is when the editor closes. */
export function* openEditor(editor: EditorRequest): Program<string> {
  return (yield { kind: 'edit', editor }).body as string;
}

export function* sleep(after: Micros): Program {
  yield { kind: 'pause', after };
}

/** Opens a watch; the path has `watch=true`. */
export function* openWatch(request: RequestOptions): Program {
  const response = yield { kind: 'open', request };
  if (response.error !== '') fatal(createRequestError(response));
}

/**
 * Waits for the next watch events. Returns `silence` if `within` elapses, or `closed` if the server
 * ends the watch.
 */
export function* nextWatchEvents(
  within: Micros | null = null,
): Program<readonly WatchedChange[] | 'silence' | 'closed'> {
  // The cast is safe: the process resolves this effect only with these values.
  return (yield { kind: 'changes', within }).body as
    | readonly WatchedChange[]
    | 'silence'
    | 'closed';
}

/** Opens a watch and passes on its events until the server ends it. */
export function* followWatch(
  request: RequestOptions,
  onEvent: (event: WatchedChange) => void,
): Program {
  yield* openWatch(request);
  let events = yield* nextWatchEvents();
  for (; typeof events !== 'string'; events = yield* nextWatchEvents()) events.forEach(onEvent);
}

/** Adapts a shell for the tasks that scenario actions share with the console. */
export function createTaskTerminal(
  shell: Shell,
  overrides: Partial<TaskTerminal> = {},
): TaskTerminal {
  const printed: string[] = [];
  return {
    printed,
    print(line) {
      printed.push(line);
      if (line.startsWith('Warning: ')) shell.err(`${line}\n`);
      else shell.out(`${line}\n`);
    },
    fail: shell.fail,
    ...overrides,
  };
}
