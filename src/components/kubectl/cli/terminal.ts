import type { Body } from '../../../kernel/types';
import type { ApiWatch } from '../../../kube/api';
import { type Answer, call, forget, hangUp, isWatch } from '../../../kube/client/apiClient';
import { note, type Turn, wake } from '../../../kube/daemon';
import type { Status } from '../../../kube/types';
import type { KubeSpec } from '../../spec';
import type { Heard, Job, KubectlBody, KubectlState, Running, Said } from '../types';
import type { Machine } from './kubectlLine';
import { changes, type Program } from './program';
import { remarked } from './remarks';
import { runLine } from './shell';

/** Lines of the console as processes: each is played on when it hears something, and prints as it goes. */

type KubectlTurn = Turn<KubectlState>;
type Line = Running & { readonly job: Job };

/** An answer, or the end of a wait, for the line of this number. */
export interface ForLine extends Body {
  readonly type: 'FOR_LINE';
  readonly number: number;
}

export function typeLine(
  turn: KubectlTurn,
  { line, files = {}, stdin }: Extract<KubectlBody, { type: 'TYPE' }>,
): void {
  const texts = Object.entries(files).reduce(
    (all, [name, text]) => all.with(name, text),
    turn.state.texts,
  );
  const number = turn.state.commands.length + 1;
  const job: Job = { texts, stdin, responses: [], stream: '', unread: [], isListening: false };
  const command: Line = {
    ...{ number, line, since: turn.now, endedAt: null, output: [], failed: false, said: [], job },
    ...{ order: { verb: 'shell' }, task: 0, responses: [], printed: [], errors: [] },
  };
  turn.state = { ...turn.state, texts, commands: [...turn.state.commands, command] };
  note(turn, 'typed', { number, command: line });
  proceed(turn, command, null);
}

function lineOf({ state }: KubectlTurn, number: number): Line | undefined {
  const command = state.commands[number - 1];
  return command?.job === undefined ? undefined : (command as Line);
}

const told = (body: unknown): Heard => ({ code: 200, body, error: '', warnings: [] });

/** A pause is over, or a watch has said nothing for as long as its command would wait. */
export function wakeLine(turn: KubectlTurn, { number }: ForLine): void {
  const command = lineOf(turn, number);
  if (command !== undefined) proceed(turn, command, told('silence'));
}

export function hearAnswer(
  turn: KubectlTurn,
  { what, request, code, body, error, warnings }: Answer,
): void {
  const command = lineOf(turn, (what as ForLine).number);
  if (command === undefined) return;
  const { method, path } = request;
  // A watch that has begun ends like this when its connection does.
  if (isWatch(request) && request.id === command.job.stream && command.job.isOpen) {
    hearChanges(turn, command, 'closed');
    return;
  }
  const hasChanged = method !== 'GET' && error === '' && !/dryRun=|reviews(\?|$)/.test(path);
  const job = isWatch(request) ? { ...command.job, isOpen: error === '' } : command.job;
  const answer = { type: 'ApiResponse', id: request.id, code, body, warnings } as const;
  // The commands for containers have their own words for what is missing.
  const isPlain = body === null || (code === 404 && /\/pods\/[^/]+\//.test(path));
  const said = isPlain ? answer : remarked(request, answer, turn.state.spec as KubeSpec);
  const heard = {
    code: said.code,
    body: said.body,
    error: said.body === body ? error : ((said.body as Status).message ?? error),
    warnings: said.warnings ?? [],
  };
  proceed(turn, { ...command, job, ...(hasChanged && { hasChanged }) }, heard);
}

export function hearWatch(
  turn: KubectlTurn,
  { id, events, ends }: ApiWatch,
  { number }: ForLine,
): void {
  if (ends)
    forget(
      turn,
      turn.state.connection.calls.filter(({ request }) => request.id === id),
    );
  for (const said of [
    ...(events.length > 0 ? [events] : []),
    ...(ends ? ['closed' as const] : []),
  ]) {
    const command = lineOf(turn, number);
    if (command?.job.stream === id) hearChanges(turn, command, said);
  }
}

/** What comes while the command is busy with something else waits for it. */
function hearChanges(turn: KubectlTurn, command: Line, said: Job['unread'][number]): void {
  const { job } = command;
  if (job.isListening) proceed(turn, command, told(said));
  else keep(turn, { ...command, job: { ...job, unread: [...job.unread, said] } });
}

/** Ctrl+C. What has been sent is not taken back. */
export function interrupt(turn: KubectlTurn): void {
  for (const { number } of turn.state.commands) {
    const command = lineOf(turn, number);
    if (command !== undefined) end(turn, command, 130);
  }
}

/** A line on its way: the generator, and what it has done since somebody last looked. */
interface Playing {
  readonly program: Program<number>;
  step: IteratorResult<Program extends Generator<infer W, unknown, never> ? W : never, number>;
  readonly done: { at: number; said: Said[]; written: [string, string][] };
}

/**
 * By what they have heard so far. Playing a long command again after each answer would cost the square of its length; so
 * the generator is kept for whoever goes on from there first, and anybody else, such as another branch, plays it again.
 */
const playing = new WeakMap<Job['responses'], Playing>();

function begin({ line, since, job }: Line, epoch: number): Playing {
  const done: Playing['done'] = { at: since, said: [], written: [] };
  let { texts } = job;
  const say = (isError: boolean) => (text: string) => {
    if (text !== '') done.said.push({ text, isError });
  };
  const machine: Machine = {
    now: () => (epoch + done.at) / 1_000,
    out: say(false),
    err: say(true),
    read: (file) => (file === '-' ? job.stdin : texts.get(file.replace(/^\.\//, ''))),
    write(file, text) {
      texts = texts.with(file, text);
      done.written.push([file, text]);
    },
    files: () => [...texts.keys()],
  };
  const program = withDeletions(runLine(line, machine));
  return { program, step: program.next(), done };
}

function advance(one: Playing, [at, heard]: Job['responses'][number]): void {
  Object.assign(one.done, { at, said: [], written: [] });
  one.step = one.program.next(heard);
}

/** The errands' wish to see an object go is a watch here. */
function* withDeletions(program: Program<number>): Program<number> {
  let step = program.next();
  while (!step.done) {
    const wish = step.value;
    const heard = yield wish.kind === 'deletion' ? { kind: 'open', ask: wish.ask } : wish;
    for (let isOver = wish.kind !== 'deletion' || heard.error !== ''; !isOver; ) {
      const said = yield* changes();
      isOver =
        typeof said === 'string' || said.some(({ type }) => type === 'DELETED' || type === 'ERROR');
    }
    step = program.next(heard);
  }
  return step.value;
}

/** Goes on to the next thing that has to be waited for, or to the line's end. `news` null = it begins. */
function proceed(turn: KubectlTurn, before: Line, news: Heard | null): void {
  let one = playing.get(before.job.responses);
  playing.delete(before.job.responses);
  if (one === undefined) {
    one = begin(before, turn.state.epoch);
    for (const each of before.job.responses) advance(one, each);
  }
  const last = [turn.now, news as Heard] as const;
  if (news !== null) advance(one, last);
  const heard = news === null ? before.job.responses : [...before.job.responses, last];
  const command = printed(
    turn,
    { ...before, job: { ...before.job, responses: heard, isListening: false } },
    one.done.said,
  );
  for (const [name, text] of one.done.written)
    turn.state = { ...turn.state, texts: turn.state.texts.with(name, text) };
  if (one.step.done) {
    end(turn, command, one.step.value);
    return;
  }
  playing.set(heard, one);
  const { number, job } = command;
  const [wish, what, key] = [
    one.step.value,
    { type: 'FOR_LINE', number } as ForLine,
    `command/${number}`,
  ];
  const [next, ...unread] = job.unread;
  if (before.job.isListening) turn.effects.push({ kind: 'cancel', key });
  keep(turn, command);
  if (wish.kind === 'pause') wake(turn, key, wish.after, what);
  else if (wish.kind === 'answer') call(turn, wish.ask, what);
  else if (wish.kind !== 'changes') {
    closeStream(turn, job);
    keep(turn, {
      ...command,
      job: { ...job, stream: call(turn, wish.ask, what), isOpen: false, unread: [] },
    });
  } else if (next !== undefined) proceed(turn, { ...command, job: { ...job, unread } }, told(next));
  else {
    keep(turn, { ...command, job: { ...job, isListening: true } });
    if (wish.within !== null) wake(turn, key, Math.max(0, Math.round(wish.within)), what);
  }
}

function closeStream(turn: KubectlTurn, { stream }: Job): void {
  if (turn.state.connection.calls.some(({ request }) => request.id === stream))
    hangUp(turn, stream);
}

/** So much of a page of output stands in the trace; the console has all of it. */
const NOTED_LINES = 3;

function printed(turn: KubectlTurn, command: Line, more: readonly Said[]): Line {
  if (more.length === 0) return command;
  const linesOf = (all: readonly Said[]) =>
    all
      .map(({ text }) => text)
      .join('')
      .replace(/\n$/, '')
      .split('\n');
  const isError = more.some((one) => one.isError && !one.text.startsWith('Warning: '));
  for (const line of linesOf(more).slice(0, NOTED_LINES))
    note(turn, 'printed', { number: command.number, line, isError });
  const said = [...(command.said ?? []), ...more];
  return { ...command, said, output: linesOf(said) };
}

function end(turn: KubectlTurn, { job, ...command }: Line, exit: number): void {
  closeStream(turn, job);
  turn.effects.push({ kind: 'cancel', key: `command/${command.number}` });
  note(turn, 'ended', { number: command.number, exit });
  keep(turn, { ...command, exit, failed: exit !== 0, endedAt: turn.now });
}

function keep(turn: KubectlTurn, command: Running): void {
  turn.state = { ...turn.state, commands: turn.state.commands.with(command.number - 1, command) };
}
