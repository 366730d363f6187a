import { createStore } from 'zustand/vanilla';
import { CLIENT_TIMEOUT } from '../../actions/definition';
import type { Action } from '../../actions/registry';
import { HAND } from '../../components/client/types';
import type { Tool } from '../../player/types';
import { checkAction, knownIn } from '../../scenario/checkTimeline';
import { openEditorFor } from '../../store/editing';
import { isPlaying } from '../../store/playback';
import type { Orrery } from '../../ui/orrery';
import { texts } from './consoleTexts';
import type { Line } from './pastedLines';

/** Whoever sits at the console: turns lines into deeds, one after the other, and moves the clock for them. */

/** A line that never became a deed. It stands in the transcript until the next line is entered. */
interface Refused {
  readonly line: string;
  readonly message: string;
  readonly remedy: string;
}

/** What the console remembers beside the run, also while it is closed. */
interface Seat {
  /** The run that the next four are about. */
  readonly of: string;
  /** null = the first that the run has. */
  readonly tool: Tool | null;
  readonly member: string | null;
  /** Ctrl+L has put away the commands of these events. */
  readonly cleared: readonly number[];
  readonly refused: Refused | null;
  /** Entered, and not begun yet. */
  readonly waiting: readonly Line[];
  readonly isBusy: boolean;
  /** Oldest first. */
  readonly history: readonly string[];
  readonly isTall: boolean;
}

const fresh = { tool: null, member: null, cleared: [], refused: null, waiting: [] } as const;
export const seat = createStore<Seat>()(() => ({
  ...fresh,
  of: '',
  isBusy: false,
  history: [],
  isTall: false,
}));

/** Another run is on the stage. */
export function sitAt(of: string): void {
  if (seat.getState().of !== of) seat.setState({ ...fresh, of });
}

const SECOND = 1_000_000;
/** A command that ends within so long is not watched: its end is jumped to. */
const PROMPT = 2 * SECOND;
/** Nobody types in no time: `get pods` behind `create` finds what the controllers have made of it. */
const TYPING = 2 * SECOND;
const FOR_EVER = Number.MAX_SAFE_INTEGER;
/** Seconds that an empty line lets pass. */
export const A_WHILE = 10;
/** What the verbs take, and so what a link can bring back. */
const LONGEST = { command: 16_384, stdin: 4_000_000 };

export async function enter(orrery: Orrery, lines: readonly Line[]): Promise<void> {
  const written = lines.map((line) => line.written);
  seat.setState(({ waiting, history }) => ({
    waiting: [...waiting, ...lines],
    history: [...history.filter((one) => !written.includes(one)), ...written].slice(-500),
  }));
  if (seat.getState().isBusy) return;
  seat.setState({ isBusy: true });
  for (let line = take(); line !== undefined; line = take())
    // A run that is left or breaks meanwhile answers nothing; one that is broken says so itself.
    await carryOut(orrery, line, line === lines[0]).catch(() => seat.setState({ waiting: [] }));
  seat.setState({ isBusy: false });
}

function take(): Line | undefined {
  const [line, ...waiting] = seat.getState().waiting;
  if (line !== undefined) seat.setState({ waiting, refused: null });
  return line;
}

async function carryOut(orrery: Orrery, line: Line, isTyped: boolean): Promise<void> {
  const { store, session } = orrery;
  const { tool, command, stdin } = line;
  const { run, view, playback } = store.getState();
  if (run === null) return;
  const words = texts[view.lang];
  // The clock of a command that is waited for is not the viewer's own. Waiting for it ends the following.
  const wasPlaying = playback.state === 'playing' && playback.until === null && !isFollowing;
  // What was pasted behind a refused line counted on it.
  const refuse = (message: string, remedy: string) =>
    seat.setState({ refused: { line: command.slice(0, 500), message, remedy }, waiting: [] });
  if (command === 'clear') return clear(orrery, tool);
  const [, slept] = /^sleep +(\d{1,4})$/.exec(command) ?? [];
  if (tool === 'etcdctl' && slept !== undefined) return letPass(orrery, Number(slept));
  if (playback.state === 'broken') return refuse(words.broken, words.brokenRemedy);
  if (command.length > LONGEST.command || (stdin?.length ?? 0) > LONGEST.stdin)
    return refuse(words.tooLong, words.tooLongRemedy);

  const { scenario, actions } = run.input;
  const known = knownIn(
    scenario.cluster,
    [...scenario.timeline, ...actions].map(({ action }) => action),
  );
  const member = seat.getState().member ?? known.members[0] ?? 'leader';
  const action: Action =
    tool === 'kubectl'
      ? { do: 'kubectl', command, ...(stdin !== undefined && { stdin }) }
      : {
          do: 'etcdctl',
          client: HAND,
          member,
          command: command.replace(/^(ETCDCTL_API=3 +)?etcdctl +/, ''),
          timeout: CLIENT_TIMEOUT,
        };
  // As a link is judged: what becomes a deed here comes back from there.
  const [finding] = checkAction(action, known, []);
  if (finding !== undefined) return refuse(finding.message, finding.remedy);
  const blocking = tool === 'kubectl' ? await waitForLast(orrery) : null;
  if (blocking !== null) return refuse(words.blocks(blocking), words.blocksRemedy);
  // Events to come may take the numbers of those that were put away in another future.
  const { step } = store.getState().instant;
  seat.setState(({ cleared }) => ({ tool, cleared: cleared.filter((event) => event < step) }));
  if (stdin === undefined && openEditorFor(store, command)) return untilEdited(orrery);

  isFollowing = false;
  const { at } = store.getState().instant;
  if (tool === 'kubectl' && isTyped && (at === 0 || at === endedAt))
    await jump(orrery, at + TYPING);
  await act(orrery, action);
  addressWithout = window.location.hash;
  const isAwaited = /\bsleep\b/.test(command) || seat.getState().waiting.length > 0;
  const end = await session.query('ending', { tool, within: isAwaited ? FOR_EVER : PROMPT });
  if (end === null) return follow(orrery, tool);
  await jump(orrery, end);
  endedAt = end;
  if (wasPlaying) session.play();
}

/**
 * As a terminal does, but for a watch. Else `rollout status` would tell, in its old place, the success of a later line.
 * Returns the line that does not end in this run.
 */
async function waitForLast(orrery: Orrery): Promise<string | null> {
  const { store, session } = orrery;
  if ((await runningLine(orrery)) === null) return null;
  const [hasPlayed, hasFollowed] = [isPlaying(store.getState().playback), isFollowing];
  // The clock stands while its end is asked for. Of a command that ended meanwhile the answer would be its beginning:
  // the clock would go back there, and stand with the command still running.
  session.pause();
  await session.settled();
  const line = await runningLine(orrery);
  if (line === null) return null;
  const end = await session.query('ending', { tool: 'kubectl', within: FOR_EVER });
  if (end !== null) return jump(orrery, end).then(() => null);
  if (hasFollowed) follow(orrery, 'kubectl');
  else if (hasPlayed) session.play();
  return line;
}

/** The viewer's last line of kubectl, if it has not ended and is no watch. */
async function runningLine({ session }: Orrery): Promise<string | null> {
  const last = (await session.query('transcript', { tool: 'kubectl' })).at(-1);
  const isWatch = /\s(-[A-Za-z]*w|--watch\S*)(\s|$)/.test(last?.line ?? '');
  return last?.isRunning && last.who === '' && !isWatch ? last.line : null;
}

/** The address takes a line up only when the clock has stood for a moment; until then a reload would lose it. */
let addressWithout: string | null = null;
globalThis.window?.addEventListener('beforeunload', (event) => {
  if (window.location.hash === addressWithout) event.preventDefault();
});

/** The editor makes the deed, if there is one. Lines behind it wait, as they do in a terminal. */
async function untilEdited({ store, session }: Orrery): Promise<void> {
  await new Promise<void>((resolve) => {
    const unsubscribe = store.subscribe(({ view }) => {
      if (view.manifests !== null) return;
      unsubscribe();
      resolve();
    });
  });
  await session.settled();
}

/** Where the last line has left the clock. */
let endedAt: number | null = null;
/** The run plays because a command has not ended. */
let isFollowing = false;

/** Plays on, and stops at the command's end once that is known. */
function follow({ store, session }: Orrery, tool: Tool): void {
  const { branches } = store.getState();
  isFollowing = true;
  session.query('ending', { tool, within: FOR_EVER }).then(
    (end) => {
      const now = store.getState();
      if (end === null || now.branches !== branches || !isPlaying(now.playback)) return;
      if (end > now.instant.at) session.playTo(end);
      else session.pause();
    },
    () => undefined,
  );
  session.play();
  const unsubscribe = store.subscribe(({ playback }) => {
    if (isPlaying(playback)) return;
    isFollowing = false;
    unsubscribe();
  });
}

async function jump({ session }: Orrery, at: number): Promise<void> {
  session.step({ at });
  await session.settled();
}

async function act(orrery: Orrery, action: Action): Promise<void> {
  const { store, session } = orrery;
  session.pause();
  await session.settled();
  const { at, end } = store.getState().instant;
  // Nothing can be done at the last instant; a moment before it, a line makes the run longer.
  const isAtEnd = at >= end.at;
  if (isAtEnd) await jump(orrery, end.at - 2);
  await session.act([action], isAtEnd);
  // A branch that takes long to compute opens at its start, and comes here by itself.
  await session.settled();
}

/** Ctrl+C. */
export async function interrupt(orrery: Orrery, tool: Tool): Promise<void> {
  seat.setState({ waiting: [] });
  const action: Action =
    tool === 'kubectl' ? { do: 'interrupt' } : { do: 'quit', client: HAND, signal: 'INT' };
  await act(orrery, action);
  // A lock is given up first.
  const end = await orrery.session.query('ending', { tool, within: FOR_EVER });
  if (end !== null && end > orrery.store.getState().instant.at) await jump(orrery, end);
}

/** Ctrl+L. What still runs stays in sight. */
export async function clear({ session }: Orrery, tool: Tool): Promise<void> {
  const shown = await session.query('transcript', { tool });
  const gone = shown.filter(({ isRunning }) => !isRunning).map(({ event }) => event);
  seat.setState(({ cleared }) => ({ cleared: [...new Set([...cleared, ...gone])], refused: null }));
}

/** No deed, unless the run would end before: then `sleep` makes it longer. */
export async function letPass(orrery: Orrery, seconds: number): Promise<void> {
  await orrery.session.settled();
  const { instant, run } = orrery.store.getState();
  const at = instant.at + seconds * SECOND;
  if (at >= instant.end.at && run?.input.scenario.cluster.kube != null)
    await act(orrery, { do: 'kubectl', command: `sleep ${seconds}` });
  await jump(orrery, at);
}
