import { assert } from '../../../kernel/assert';
import type { Body } from '../../../kernel/types';
import type { ApiClientHears } from '../../../kube/api';
import { type ApiWatch, pathOf } from '../../../kube/api';
import {
  type Answer,
  type Call,
  call,
  forget,
  hangUp,
  isWatch,
  reconnected,
  settled,
} from '../../../kube/client/apiClient';
import { note, processOf, type Turn, wake } from '../../../kube/daemon';
import type { KubeList, Node } from '../../../kube/types';
import type { ForLine } from '../cli/terminal';
import { spoken } from '../speaker';
import { lineOf } from '../typedLine';
import type {
  Complaint,
  Draining,
  Heard,
  KubectlBody,
  KubectlState,
  Order,
  Running,
} from '../types';
import { printComplaints } from './complaints';
import { cordon, drain } from './drain';
import { errandOf, type Terminal, type Wish } from './errands';
import { rollOut } from './rollouts';

type KubectlTurn = Turn<KubectlState>;

/** An answer, or the end of a pause, for the command of this number. */
interface ForCommand extends Body {
  readonly type: 'FOR_COMMAND';
  readonly number: number;
}

/** Between two looks whether the API server answers. */
const PATIENCE = 500_000;
/** The file's name under which a document's objects are applied. */
export const OBJECTS = 'objects.yaml';

/** kubectl: every command is a process of its own, so several can be under way at once. */
export const kubectlProcess = processOf<KubectlState>({
  fresh: (state) => ({ ...state, connection: reconnected(state.connection) }),
  start: (turn) => {
    if (turn.state.objects.length > 0) wake(turn, 'ready', PATIENCE, { type: 'READY' });
  },
  hear,
});

/** Absent = no run has used it, so there are no lines. */
let cli: typeof import('../cli/terminal') | undefined;

export async function fetchConsole(): Promise<void> {
  cli ??= await import('../cli/terminal');
}

function hear(turn: KubectlTurn): void {
  const body = turn.event.body as
    | KubectlBody
    | ForCommand
    | ForLine
    | ApiClientHears
    | { type: 'READY' };
  switch (body.type) {
    case 'READY':
      call(
        turn,
        { method: 'GET', path: pathOf({ apiVersion: 'v1', resource: 'nodes' }), timeout: PATIENCE },
        { type: 'READY_SEEN' },
      );
      return;
    case 'ASK': {
      const { ask } = body;
      // Whoever asks by hand wants to see a 429, too.
      const request = call(turn, { ...ask, retries: 0 }, { type: 'ASKED' });
      note(turn, 'asked', { request, method: ask.method, path: ask.path });
      return;
    }
    case 'FLOOD':
      for (let i = 0; i < body.callers; i += 1) flood(turn, body);
      return;
    case 'HANG_UP':
      hangUp(turn, body.request);
      return;
    case 'RUN':
      run(turn, body.order);
      return;
    case 'TYPE':
      assert(cli !== undefined, 'the console is fetched before a run that uses it');
      cli.typeLine(turn, body);
      return;
    case 'INTERRUPT':
      cli?.interrupt(turn);
      return;
    case 'FOR_LINE':
      cli?.wakeLine(turn, body);
      return;
    case 'FOR_COMMAND':
      goOn(turn, body.number, NOTHING);
      return;
    case 'ApiWatch':
      hearWatch(turn, body);
      return;
    default:
      for (const answer of settled(turn, body)) hearAnswer(turn, answer);
  }
}

type Flood = Extract<KubectlBody, { readonly type: 'FLOOD' }>;

function flood(turn: KubectlTurn, wanted: Flood): void {
  const rest: Flood = { ...wanted, rounds: wanted.rounds - 1 };
  if (wanted.rounds > 0) call(turn, wanted.ask, rest);
}

/** So long a cloud may take over the first nodes; then the objects come all the same. */
const COMING_UP = 12_000_000;

/** In a cloud, nodes open one by one, and the first would get all pods: a document's objects are meant for all of them. */
function isComingUp({ state, now }: KubectlTurn, list: unknown): boolean {
  const { items } = list as KubeList<Node>; // the answer to a request for nodes
  const isClosed = ({ spec }: Node) =>
    spec?.taints?.some(({ key }) => /\/(uninitialized|not-ready|network-unavailable)$/.test(key));
  return (
    now < COMING_UP && (items.length < state.awaited || (state.awaited > 0 && items.some(isClosed)))
  );
}

const NOTHING: Heard = { code: 200, body: null, error: '', warnings: [] };

function hearAnswer(turn: KubectlTurn, answer: Answer): void {
  const { what, request, code, body, error, warnings } = answer;
  if (what.type === 'READY_SEEN') {
    if (code === 200 && !isComingUp(turn, body))
      run(turn, { verb: 'apply', objects: turn.state.objects, file: OBJECTS });
    else wake(turn, 'ready', PATIENCE, { type: 'READY' });
  }
  if (what.type === 'FOR_LINE') cli?.hearAnswer(turn, answer);
  if (what.type === 'FLOOD') flood(turn, what as Flood);
  if (what.type === 'ASKED' && code === 0) note(turn, 'unanswered', { request: request.id, error });
  // A watch has begun; what it tells comes by itself.
  if (what.type !== 'FOR_COMMAND' || (isWatch(request) && error === '')) return;
  goOn(turn, (what as ForCommand).number, { code, body, error, warnings });
}

/** Only the end of an object is waited for; a stream that ends earlier makes the command look again. */
function hearWatch(turn: KubectlTurn, watch: ApiWatch): void {
  const { id, events, ends } = watch;
  const found = turn.state.connection.calls.find(({ request }) => request.id === id);
  if (found === undefined) return;
  if (found.what.type === 'FOR_LINE') {
    cli?.hearWatch(turn, watch, found.what as ForLine);
    return;
  }
  if (found.what.type !== 'FOR_COMMAND') {
    // Whoever has asked for it reads it himself.
    if (ends) forget(turn, [found]);
    return;
  }
  if (!(ends || events.some(({ type }) => type === 'DELETED' || type === 'ERROR'))) return;
  if (ends) forget(turn, [found]);
  else hangUp(turn, id);
  goOn(turn, numberOf(found), NOTHING);
}

/** Only commands watch. */
function numberOf({ what }: Call): number {
  return (what as ForCommand).number;
}

function run(turn: KubectlTurn, order: Order): void {
  const number = turn.state.commands.length + 1;
  const input = 'file' in order ? turn.state.files.get(order.file) : undefined;
  const command: Running = {
    number,
    line: lineOf(order),
    since: turn.now,
    endedAt: null,
    output: [],
    failed: false,
    order,
    ...(input !== undefined && { input }),
    task: 0,
    responses: [],
    printed: [],
    errors: [],
  };
  turn.state = { ...turn.state, commands: [...turn.state.commands, command] };
  note(turn, 'typed', { number, command: command.line });
  proceed(turn, command);
}

function goOn(turn: KubectlTurn, number: number, heard: Heard): void {
  const command = turn.state.commands[number - 1];
  if (command !== undefined)
    proceed(turn, { ...command, responses: [...command.responses, heard] });
}

/** Goes on to the next thing that has to be waited for, or to the command's end. */
function proceed(turn: KubectlTurn, from: Running): void {
  let command = from;
  for (;;) {
    const lines: string[] = [];
    const complaints: Complaint[] = [];
    const { task: position } = command;
    const rest: { left?: Draining } = {};
    const terminal: Terminal = {
      input: command.input,
      write: (name, file) => {
        turn.state = { ...turn.state, files: turn.state.files.with(name, file) };
      },
      left: command.left,
      leave: (left) => {
        rest.left = left;
      },
      printed: command.printed,
      print: (line) => lines.push(line),
      fail: (fault) => complaints.push({ ...fault, task: position }),
    };
    const errand = errandAt(command.order, position, terminal);
    if (errand === null) {
      end(turn, command);
      return;
    }
    let step = errand.next();
    for (const heard of command.responses) if (!step.done) step = errand.next(heard);
    const output = [...command.printed, ...lines];
    for (const line of output.slice(command.output.length)) print(turn, command, line);
    command = { ...command, output };
    if (!step.done) {
      keep(turn, command);
      fulfil(turn, step.value, command);
      return;
    }
    const { left: _, ...done } = command;
    command = {
      ...done,
      ...rest,
      task: position + 1,
      responses: [],
      printed: output,
      errors: [...command.errors, ...complaints],
    };
  }
}

function fulfil(turn: KubectlTurn, wish: Wish, { number, order }: Running): void {
  const what: ForCommand = { type: 'FOR_COMMAND', number };
  if (wish.kind === 'pause') wake(turn, `command/${number}`, wish.after, what);
  else call(turn, spoken(wish.ask, order.by), what);
}

/** Errors are told together, behind everything else. */
function end(turn: KubectlTurn, command: Running): void {
  const errors = printComplaints(command.errors);
  for (const line of errors) print(turn, command, line, true);
  const failed = errors.length > 0;
  const output = [...command.output, ...errors];
  keep(turn, { ...command, output, failed, endedAt: turn.now });
}

function print(turn: KubectlTurn, { number }: Running, line: string, isError = false): void {
  note(turn, 'printed', { number, line, isError });
}

function keep(turn: KubectlTurn, command: Running): void {
  const commands = turn.state.commands.with(command.number - 1, command);
  turn.state = { ...turn.state, commands };
}

function errandAt(order: Order, position: number, terminal: Terminal) {
  switch (order.verb) {
    case 'shell':
      return null;
    case 'setImage':
    case 'rollBack':
    case 'expose':
      return position === 0 ? rollOut(terminal, order) : null;
    case 'cordon':
    case 'uncordon':
      return position === 0 ? cordon(terminal, order.node, order.verb) : null;
    case 'drain':
      return position === 0 || terminal.left ? drain(terminal, order) : null;
    default:
      return errandOf(order, position, terminal);
  }
}
