import { type ClientBody, type ClientState, HAND } from '../components/client/types';
import { labelOfCall } from '../components/etcd/ctl/dialogues';
import { parseCtl } from '../components/etcd/ctl/parseCtl';
import { isProblem } from '../components/etcd/ctl/types';
import type { WatchResponseBody } from '../components/etcd/kv/types';
import type { KubectlBody, KubectlState, Said } from '../components/kubectl/types';
import { runIndex } from '../components/noted';
import type { SimEvent } from '../kernel/types';
import type { History } from './history';
import { nextTask } from './nextTask';
import type { Place } from './runs';
import type { Queries, Tool, Typed } from './types';

/** What the console shows of a run. Nothing of it is kept in the world for the console's sake: it is read from the trace. */

/** Commands that one can scroll back to. */
const MOST = 200;

type Ask<Q extends 'transcript' | 'ending'> = Queries[Q]['ask'];

export function transcriptOf({ history, step }: Place, { tool }: Ask<'transcript'>): Typed[] {
  return typedUntil(history, step, tool).slice(-MOST);
}

function typedUntil(history: History, step: number, tool: Tool): Typed[] {
  return tool === 'kubectl' ? ofKubectl(history, step) : ofEtcdctl(history, step);
}

/** When the newest command at the cursor ends; null = not within so much time, or not in this run. */
export async function endingOf(
  { history, step }: Place,
  { tool, within }: Ask<'ending'>,
): Promise<number | null> {
  const own = typedUntil(history, step, tool).findLast(({ who }) => who === '');
  if (own === undefined) return null;
  if (!own.isRunning) return own.since;
  const limit = own.since + within;
  for (let seen = 0; ; await nextTask()) {
    const talk = talkOf(history).events[tool];
    for (const { id, at } of talk.slice(seen).filter((event) => event.id >= step)) {
      if (at > limit) return null;
      const then = typedUntil(history, id + 1, tool).find(({ event }) => event === own.event);
      if (then?.isRunning === false) return at;
    }
    seen = talk.length;
    if (history.isComplete || history.computedUntil > limit) return null;
    history.extend(50);
  }
}

/** Events at which a command begins, prints or ends, as far as a run has been computed. */
interface Talk {
  readonly events: Readonly<Record<Tool, SimEvent[]>>;
  /** Of the processes of etcdctl, by the events at which they begin. */
  readonly numbers: Map<number, number>;
}

const talkOf = runIndex(
  (): Talk => ({ events: { kubectl: [], etcdctl: [] }, numbers: new Map() }),
  ({ events }, event) => {
    const has = (...reasons: string[]) => event.notes.some((one) => reasons.includes(one.reason));
    if (event.to === 'kubectl/kubectl' && has('typed', 'ended')) events.kubectl.push(event);
    if (!event.to.startsWith('client/')) return;
    if (event.body.type === 'ETCDCTL' || event.body.type === 'QUIT' || has('answer', 'watched'))
      events.etcdctl.push(event);
  },
);

function ofKubectl(history: History, step: number): Typed[] {
  const state = history.worldAt(step).entities.get('kubectl/kubectl')?.state;
  const begun = new Map<unknown, SimEvent>();
  for (const event of talkOf(history).events.kubectl)
    for (const { reason, data } of event.notes)
      if (reason === 'typed') begun.set(data.number, event);
  return ((state as KubectlState | undefined)?.commands ?? []).map((command): Typed => {
    const { number, line, since, endedAt, output, failed, said, exit, hasChanged } = command;
    const event = begun.get(number);
    const body = event?.body as KubectlBody | undefined;
    // The scenario's verbs do not tell their errors from the rest, and all write but the two that handle a file.
    const isWrite = !/^(save|edit)$/.test(command.order.verb) && endedAt !== null && !failed;
    return {
      event: event?.id ?? 0,
      since,
      who: said === undefined ? 'scenario' : '',
      member: '',
      line,
      stdin: body?.type === 'TYPE' ? (body.stdin ?? '') : '',
      said: said ?? output.map((text) => ({ text: `${text}\n`, isError: failed })),
      isRunning: endedAt === null,
      isInterrupted: exit === 130,
      hasChanged: said === undefined ? isWrite : hasChanged === true,
    };
  });
}

/** Commands that ask for a change; a transaction does where the branch that it took has one. */
const WRITES =
  /^(put|del|compact|defrag|lock|elect (?!--listen)|move-leader|lease (grant|revoke|keep-alive)|member (add|remove|promote)|alarm disarm|snapshot restore|auth (en|dis)able|(user|role) (add|delete|grant|revoke))/;

function hasWritten(label: string, text: string): boolean {
  if (label.startsWith('txn')) return /^(OK|[1-9]\d*)$/m.test(text);
  return WRITES.test(label) && !(label.startsWith('del') && text === '0');
}

interface Process {
  readonly client: string;
  /** By which its client knows it, and what its answers are called. */
  readonly number: number;
  readonly label: string;
  readonly typed: { -readonly [K in keyof Typed]: Typed[K] } & { said: Said[] };
}

function ofEtcdctl(history: History, step: number): Typed[] {
  const { events, numbers } = talkOf(history);
  const stateOf = (client: string, at: number) =>
    history.worldAt(at).entities.get(client)?.state as ClientState;
  const all: Process[] = [];
  for (const event of events.etcdctl) {
    if (event.id >= step) break;
    const [client, body] = [event.to, event.body as ClientBody];
    if (body.type === 'ETCDCTL') {
      const number = numbers.get(event.id) ?? stateOf(client, event.id).sent + 1;
      numbers.set(event.id, number);
      all.push(processOf(event, body, number));
    }
    if (body.type === 'QUIT' && body.signal === 'INT') {
      const before = stateOf(client, event.id);
      for (const one of all)
        if (one.client === client && isRunning(one, before)) one.typed.isInterrupted = true;
    }
    for (const { reason, data } of event.notes) {
      const last = (fits: (one: Process) => boolean) =>
        all.findLast((one) => one.client === client && fits(one));
      if (reason === 'watched') {
        const text = data.error ? `${data.error}\n` : heardIn(body as WatchResponseBody);
        const watch = last(({ number }) => number === data.watch);
        watch?.typed.said.push({ text, isError: data.error !== '' });
      }
      if (reason !== 'answer') continue;
      const isNamed = ({ label }: Process) => label === data.label;
      // One that goes on has more to say later.
      const asker =
        last((one) => isNamed(one) && one.typed.since === data.sentAt) ??
        (data.sentAt === event.at ? last(isNamed) : undefined);
      if (asker === undefined) continue;
      const [text, isError] = [String(data.text), data.outcome !== 'ok'];
      if (text !== '') asker.typed.said.push({ text: text.replace(/\n?$/, '\n'), isError });
      asker.typed.hasChanged ||= !isError && hasWritten(asker.label, text);
    }
  }
  return all.map((one) => ({ ...one.typed, isRunning: isRunning(one, stateOf(one.client, step)) }));
}

function processOf(
  { id, at, to }: SimEvent,
  { command, member }: Extract<ClientBody, { type: 'ETCDCTL' }>,
  number: number,
): Process {
  const call = parseCtl(command);
  const name = to.slice('client/'.length);
  return {
    client: to,
    number,
    label: isProblem(call) ? '' : labelOfCall(call),
    typed: {
      event: id,
      since: at,
      who: name === HAND ? '' : name,
      member,
      line: /^etcd[cu]tl /.test(command) ? command : `etcdctl ${command}`,
      stdin: '',
      said: [],
      isRunning: true,
      isInterrupted: false,
      hasChanged: false,
    },
  };
}

function isRunning(
  { number, label, typed }: Process,
  { commands, watches, keepAlives }: ClientState,
): boolean {
  if (label.startsWith('lease keep-alive'))
    return (
      !typed.isInterrupted &&
      keepAlives.some(({ lease }) => lease === Number.parseInt(label.slice(17), 16))
    );
  return (
    commands.some((one) => one.number === number) ||
    watches.some((one) => one.number === number && one.state !== 'canceled')
  );
}

/** As etcdctl prints a watch (printer_simple.go, Watch). */
function heardIn({ events }: WatchResponseBody): string {
  return events
    .flatMap(({ type, kv, prevKv }) => [
      type,
      ...(prevKv ? [prevKv.key, prevKv.value] : []),
      kv.key,
      kv.value,
    ])
    .map((line) => `${line}\n`)
    .join('');
}
