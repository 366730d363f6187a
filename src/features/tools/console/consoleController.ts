/**
 * Turns console lines into actions. Each line is one command in the session's queue.
 *
 * Ctrl+C drops the lines that wait, and interrupts a running command at the present. How far the
 * worker had got is ignored, so the computer's speed cannot change the run.
 */

import type { Action } from '../../../actions/registry';
import { lazyImport, lazyTexts } from '../../../hooks/lazyModule';
import { type Orrery, runInTurn } from '../../../hooks/useOrrery';
import { getExtensionMicros } from '../../../scenario/run/runEnd';
import { getRunStores } from '../../../scenario/run/runStores';
import { applyTextEdits, findTextEdits } from '../../../sim/base/text/textEdits';
import { runsEtcdctl } from '../../../sim/clients/etcdctl/ctl/commandText';
import { VIEWER_CLIENT } from '../../../sim/clients/etcdctl/types';
import { findEtcdLane } from '../../../sim/databases/settings';
import { countFreeActions } from '../../../store/actionSelectors';
import { getPresentTime, isCatchingUp } from '../../../store/commandSteps';
import { tryOpenKubectlEdit } from '../../../store/kubectlEdit';
import { isCanceled, logError } from '../../../store/logError';
import { isReplaying, type Playback } from '../../../store/playback';
import { canExtendRun } from '../../../store/runExtension';
import { getOpeningKey } from '../../../store/selectors';
import { changeView, type State } from '../../../store/store';
import type { TranscriptEntry } from '../../../worker/protocol/types';
import { actionLimitTexts } from '../../session/notices/ActionLimitNotice';
import { isAtMoment } from '../../session/playback/isAtMoment';
import { getCommandRunner } from '../command-steps/useCommandRunner';
import { type ConsoleLine, hasShellSyntax, toShellLine } from './commandLines';
import { type ConsoleState, consoleStore, resetConsoleForRun } from './consoleStore';
import { consoleTexts } from './consoleTexts';
import { findRunningMember } from './runningMember';

/** Checking a line takes the schemas of all actions, which the first picture must not wait for. */
export const loadLineActions = lazyImport(() => import('./lineActions'));

/** How far an empty line advances the clock. */
export const DEFAULT_WAIT_SECONDS = 10;
/** The limits of the action schemas, and so of what a link can restore. */
const MAX_CHARS = { command: 16_384, stdin: 4_000_000 };

/** Aborts at Ctrl+C, and is then replaced. */
let interruption = new AbortController();
/** The line that has been given to the run or to an editor, so that Ctrl+C cannot drop it. */
let sentLine: ConsoleLine | null = null;

/** Returns a signal that aborts at the next Ctrl+C. */
export function getInterruptSignal(): AbortSignal {
  return interruption.signal;
}

/** Resolves when the lines have their first output, or were dropped. */
export async function submitLines(orrery: Orrery, entered: readonly ConsoleLine[]): Promise<void> {
  const lines = entered.map((line, i) => ({ ...line, followsCommand: i > 0 }));
  const sources = lines.map((line) => line.source);
  const history = consoleStore.getState().history.filter((entry) => !sources.includes(entry));
  consoleStore.setState({ history: [...history, ...sources].slice(-500) });
  showPendingLines([...listPendingLines(), ...lines]);
  await Promise.all(lines.map((line) => enqueueLine(orrery, line)));
}

/** Lets time pass after the lines before it. Ctrl+C drops an empty line that waits, like any other. */
export function submitEmptyLine(orrery: Orrery): Promise<void> {
  const { signal } = interruption;
  return runInTurn(orrery, (inTurn) =>
    signal.aborted ? undefined : advanceTime(inTurn, DEFAULT_WAIT_SECONDS),
  );
}

/** The lines that were entered and are not in the transcript yet, oldest first. */
export function listPendingLines(): readonly ConsoleLine[] {
  const { enteredLine, queuedLines } = consoleStore.getState();
  return enteredLine === null ? queuedLines : [enteredLine, ...queuedLines];
}

function showPendingLines(lines: readonly ConsoleLine[]): void {
  const [enteredLine = null, ...queuedLines] = lines;
  consoleStore.setState({
    enteredLine,
    queuedLines,
    isBusy: enteredLine !== null || sentLine !== null,
    ...(enteredLine !== null && { rejectedLine: null }),
  });
}

async function enqueueLine(orrery: Orrery, line: ConsoleLine): Promise<void> {
  const { store } = orrery;
  const { playback } = store.getState();
  const listOthers = () => listPendingLines().filter((other) => other !== line);
  function finishLine(): void {
    if (sentLine !== line && !listPendingLines().includes(line)) return;
    if (sentLine === line) sentLine = null;
    showPendingLines(listOthers());
  }
  // The line is timed by its steps, so they are played even if the page has yet to appear.
  const stopSteps = getCommandRunner(orrery).start(orrery.session);
  async function run(session: Orrery['session']): Promise<void> {
    if (!listPendingLines().includes(line)) return;
    resetConsoleForRun(getOpeningKey(store.getState()));
    // A guide's line can overtake one that was typed after the guide's button was pressed.
    showPendingLines([line, ...listOthers()]);
    const isTooEarly = wasReplayStopped(playback, store.getState());
    try {
      await executeLine({ ...orrery, session }, line, { entered: line, isTooEarly });
    } catch (error) {
      // Later lines may depend on this one. Ctrl+C has dropped them already.
      if (!isCanceled(error)) consoleStore.setState({ queuedLines: [] });
      throw error;
    } finally {
      finishLine();
    }
  }
  try {
    await orrery.session.enqueue(run);
  } finally {
    // The line may never have had its turn.
    finishLine();
    orrery.session.waitUntilSettled().then(stopSteps, stopSteps);
  }
}

/** Whether the replay during which a line was entered has ended before its last command. */
function wasReplayStopped(atEntry: Playback, { run, instant }: State): boolean {
  if (atEntry.state !== 'seeking' || atEntry.replayTo === undefined) return false;
  const lastAt = Math.min(atEntry.ahead ?? 0, run?.input.actions.at(-1)?.at ?? 0);
  return instant.at < lastAt && !isAtMoment({ run, instant }, atEntry.replayTo);
}

/** Rejects at Ctrl+C. */
function waitUnlessStopped<T>(work: Promise<T>, { signal } = interruption): Promise<T> {
  return new Promise<T>((resolve, reject) => {
    const stop = () => reject(signal.reason);
    signal.addEventListener('abort', stop);
    work.then(resolve, reject).finally(() => signal.removeEventListener('abort', stop));
  });
}

/** Acting in the past drops the later actions, which makes room. */
function isAtActionLimit({ store }: Orrery, needed = 1): boolean {
  const state = store.getState();
  const present = getPresentTime(state);
  const kept = state.run?.input.actions.filter(({ at }) => at <= present) ?? [];
  return countFreeActions(state, kept.length) < needed;
}

interface LineOrigin {
  /** The line as it is shown, which may be run in another form. */
  readonly entered: ConsoleLine;
  /** Running the line now would change the past of a replay that the user has stopped. */
  readonly isTooEarly: boolean;
}

async function executeLine(orrery: Orrery, line: ConsoleLine, origin: LineOrigin): Promise<void> {
  const { store, session } = orrery;
  const { tool, command, stdin } = line;
  const lineActions = await waitUnlessStopped(loadLineActions().catch(logError));
  // This rejects if the run was left meanwhile.
  await session.waitUntilSettled();
  if (consoleStore.getState().enteredLine !== origin.entered) return;
  const markSent = () => {
    sentLine = origin.entered;
  };
  const { run, view, playback } = store.getState();
  if (run === null) return;
  const labels = consoleTexts[view.lang];
  // Lines pasted after a rejected line depend on it, so they are dropped.
  const refuse = (message: string, fix: string) =>
    consoleStore.setState({
      rejectedLine: { line: command.slice(0, 500), message, fix },
      queuedLines: [],
    });
  if (origin.isTooEarly) return refuse(labels.replayStopped, labels.replayStoppedFix);
  if (command === 'clear') return clearTranscript();
  const [, sleepSeconds] = /^sleep +(\d{1,4})$/.exec(command) ?? [];
  if (tool === 'etcdctl' && sleepSeconds !== undefined) {
    markSent();
    return advanceTime(orrery, Number(sleepSeconds));
  }
  if (playback.state === 'broken') return refuse(labels.runFailed, labels.runFailedFix);
  if (isAtActionLimit(orrery))
    return refuse(actionLimitTexts[view.lang].reached, actionLimitTexts[view.lang].fix);
  if (lineActions === null) return refuse(lazyTexts[view.lang].loadFailed, labels.notLoadedFix);
  const lab = getRunStores(run.input);
  if (lab !== null) {
    if (!findEtcdLane(lab)) return refuse(labels.noShell, labels.useMenus);
    const isPlain = tool === 'etcdctl' && !hasShellSyntax(line);
    const request = isPlain ? lineActions.parseStoreCommand(command, lab) : null;
    if (request === null) return refuse(labels.onlyGetAndPut, labels.onlyGetAndPutFix);
    if ('problem' in request) return refuse(request.problem, request.fix);
    if (orrery.labRules?.allowsAction(request) === false) return refuse(labels.notInLab, '');
    markSent();
    await session.act([request]);
    return session.waitUntilSettled();
  }
  if (tool === 'etcdctl' && (await waitUnlessStopped(needsShell(orrery, line))))
    return executeLine(orrery, toShellLine(line), origin);
  if (
    (tool === 'etcdctl' || runsEtcdctl(command)) &&
    orrery.labRules?.allowsAction('etcdctl') === false
  )
    return refuse(labels.notInLab, labels.notInLabFix);
  if (command.length > MAX_CHARS.command || (stdin?.length ?? 0) > MAX_CHARS.stdin)
    return refuse(labels.tooLong, labels.tooLongFix);

  const member = consoleStore.getState().member ?? findRunningMember(store.getState());
  const shown = consoleStore.getState().transcript;
  const isUpToDate = isCatchingUp(store.getState()) && shown?.every(({ isRunning }) => !isRunning);
  const transcript = (isUpToDate && shown) || (await waitUnlessStopped(queryTranscript(orrery)));
  const last = transcript.findLast(
    (entry) => tool === 'kubectl' && entry.source === '' && entry.member === '',
  );
  if (line.followsCommand && transcript.at(-1)?.isUnsimulated)
    return refuse(labels.afterUnsimulated, labels.afterUnsimulatedFix);
  // Wait as a terminal does, or `rollout status` would report the success of a later command.
  const blockedUntil =
    last !== undefined && isBlocking(last)
      ? await waitUnlessStopped(
          session.query('commandEnd', { tool, within: Number.MAX_SAFE_INTEGER }),
        )
      : undefined;
  if (blockedUntil === null)
    return refuse(labels.commandStillRunning(last?.line ?? ''), labels.stillRunningFix);
  // An undo or a link has left a command at its editor.
  if (last?.editor !== undefined) {
    await performAction(orrery, { do: 'input', edits: [] });
    return executeLine(orrery, line, origin);
  }
  const isInput = last?.prompt !== undefined;
  const { action, finding } = lineActions.buildLineAction(run.input, line, { member, isInput });
  if (finding !== undefined) return refuse(finding.message, finding.fix);
  // Future events may reuse the ids of commands that were cleared in another branch.
  consoleStore.setState(({ clearedEventIds }) => ({
    clearedEventIds: clearedEventIds.filter((id) => transcript.some(({ event }) => event === id)),
  }));
  // Only the shell knows which editor a variable names.
  const hasEditorVariable = transcript.some(({ sessionNames }) =>
    sessionNames?.some((name) => name.endsWith('EDITOR')),
  );
  const mayOpenEditor = !isInput && !hasEditorVariable && stdin === undefined;
  markSent();
  // The edit is saved as two actions: the command, and its input.
  if (mayOpenEditor && !isAtActionLimit(orrery, 2) && tryOpenKubectlEdit(store, command))
    return waitForEditor(orrery);

  // Lines that were pasted together follow each other at once, as in a script.
  const isInScript = line.followsCommand && isCatchingUp(store.getState());
  const previousEnd = isInScript ? (await getCommandRunner(orrery).output)?.end : null;
  const startAt =
    blockedUntil === undefined
      ? previousEnd
      : Math.max(blockedUntil, getPresentTime(store.getState()));
  // A lab saves its commands itself.
  if (orrery.labRules === undefined) staleHash = window.location.hash;
  const withFiles = lineActions.withAppliedFiles(action, store.getState());
  const output = await performAction(orrery, withFiles, startAt);
  if (consoleStore.getState().enteredLine === origin.entered)
    consoleStore.setState({ enteredLine: null });
  await openEditor(orrery, output);
}

/**
 * Opens the editor that a command waits for, if one does, and resolves once it has closed. The
 * transcript is an argument, because a late answer to an earlier query can replace the stored one.
 */
export async function openEditor(
  orrery: Orrery,
  transcript: ConsoleState['transcript'],
): Promise<void> {
  const file = transcript?.findLast(({ editor }) => editor)?.editor;
  if (file === undefined) return;
  await runInTurn(orrery, async (inTurn) => {
    // Saving is an action too, so at the limit the edit would be lost.
    if (isAtActionLimit(inTurn)) return;
    let text = file.text;
    function onClose(saved: string | null): void {
      // Both Vim and nano end the last line.
      text = saved?.replace(/[^\n]$/, '$&\n') ?? text;
    }
    const line = file.node === null ? file.path : `${file.node}:${file.path}`;
    changeView(inTurn.store, { manifests: { kind: 'file', line, file, onClose } });
    await waitForEditor(inTurn);
    const edits = findTextEdits(file.text, text);
    // kubectl edit opens a rejected object again.
    await openEditor(inTurn, await performAction(inTurn, { do: 'input', edits }));
  });
}

/**
 * Runs `kubectl edit` and saves the text that the page's editor has made of `opened`. Only the changed
 * lines are recorded, which keeps a link short, and lets a guide repeat the edit at another time.
 */
export function saveKubectlEdit(orrery: Orrery, command: string, opened: string, saved: string) {
  const edits = findTextEdits(opened, saved);
  // kubectl merges the draft of an older version itself, and a list has another text.
  const isPlain =
    opened !== '' &&
    !/^kind: List$/m.test(opened) &&
    edits.every(({ remove }) => !remove.includes('resourceVersion:'));
  return runInTurn(orrery, async (inTurn): Promise<unknown> => {
    if (!isPlain) return inTurn.session.act([{ do: 'kubectl', command, stdin: saved }]);
    const output = await performAction(inTurn, { do: 'kubectl', command });
    await inTurn.session.waitUntilSettled();
    // A slow server opens the editor after the first output.
    const transcript = output?.at(-1)?.editor ? output : await queryTranscript(inTurn);
    const file = transcript.findLast(({ editor }) => editor)?.editor;
    if (file === undefined) return;
    const fits = typeof applyTextEdits(file.text, edits) === 'string';
    return performAction(inTurn, {
      do: 'input',
      edits: fits ? edits : findTextEdits(file.text, saved),
    });
  });
}

/** One plain command on the workstation is an `etcdctl` action, as in the lessons' tasks. */
async function needsShell(orrery: Orrery, line: ConsoleLine): Promise<boolean> {
  const kube = orrery.store.getState().run?.input.scenario.cluster.kube;
  if (kube?.controlPlane?.terminal !== undefined) return true;
  if (hasShellSyntax(line) || (kube?.controlPlane && /\bsnapshot\b/.test(line.command)))
    return true;
  const last = (await queryTranscript(orrery)).findLast(({ sessionNames }) => sessionNames);
  const { prompt, nextPrompt, sessionNames = [] } = last ?? {};
  return (
    (prompt ?? nextPrompt) !== undefined ||
    sessionNames.some((name) => /^etcd[cu]tl/i.test(name) || name === line.command.split(' ')[0])
  );
}

/** A watch or a followed log runs beside later lines, as in a second terminal. */
export function isBlocking({ isRunning, prompt, isStreaming }: TranscriptEntry): boolean {
  return isRunning && prompt === undefined && !isStreaming;
}

function queryTranscript({ store, session }: Orrery): Promise<readonly TranscriptEntry[]> {
  return session.query('transcript', { at: getPresentTime(store.getState()) });
}

/**
 * The URL hash from before the last command. The URL is updated only after a short pause; until
 * then a reload would lose the command.
 */
let staleHash: string | null = null;
globalThis.window?.addEventListener('beforeunload', (event) => {
  if (window.location.hash === staleHash) event.preventDefault();
});

/** Later lines wait for the editor, as in a terminal, and for what it saves. */
function waitForEditor({ store, session }: Orrery): Promise<void> {
  const closed = new Promise<void>((resolve) => {
    const unsubscribe = store.subscribe(({ view }) => {
      if (view.manifests !== null) return;
      unsubscribe();
      resolve();
    });
  });
  return session.lendTurn(closed);
}

/** The number of actions whose consequences are being computed. */
let computingCount = 0;

function countComputing(change: 1 | -1): void {
  computingCount += change;
  consoleStore.setState({ isComputing: computingCount > 0 });
}

/**
 * Resolves with the transcript once it has the output. Nothing here waits for the steps. Without
 * `startAt`, the action happens at the present.
 */
export function performAction(
  orrery: Orrery,
  action: Action,
  startAt: number | null = null,
): Promise<ConsoleState['transcript']> {
  const runner = getCommandRunner(orrery);
  return orrery.session.enqueue(async (turn, signal) => {
    const { at, end } = orrery.store.getState().instant;
    runner.nextTime = startAt ?? (at >= end.at ? at : null);
    const earlier = runner.output;
    const performed = turn.act([action], at >= end.at, action.do === 'kubectl');
    countComputing(1);
    const finish = () => countComputing(-1);
    turn.waitUntilSettled().then(finish, finish);
    await performed;
    const output = runner.output === earlier ? null : await runner.output;
    signal.throwIfAborted();
    if (output !== null)
      consoleStore.setState({ transcript: output.transcript, storedTranscript: undefined });
    return output?.transcript;
  });
}

/** Returns the latest of the user's commands that is still running. */
export function findRunning(transcript: ConsoleState['transcript']): TranscriptEntry | undefined {
  return transcript?.findLast(({ isRunning, source }) => isRunning && source === '');
}

/**
 * Ctrl+C. It drops the lines that wait, and stops the running command or a wait for the clock. A
 * replay is stopped only if no line waits for it.
 */
export async function interrupt(orrery: Orrery): Promise<void> {
  const { playback } = orrery.store.getState();
  const droppedLine = dropWaitingLines();
  if (droppedLine !== undefined) {
    const line = droppedLine.command.slice(0, 500);
    consoleStore.setState({ rejectedLine: { line, message: '^C', fix: '' } });
    if (isReplaying(playback)) return;
  }
  orrery.session.cancelSeek();
  if (isReplaying(playback)) return;
  const stopAfter = abandonSearch(orrery);
  const resumeWaiting = getCommandRunner(orrery).stopWaiting();
  // A line that has just been sent is in the transcript by this command's turn.
  await runInTurn(orrery, async (inTurn) => {
    resumeWaiting();
    const running = findRunning(consoleStore.getState().transcript);
    if (stopAfter !== null) await performAction(inTurn, { do: 'interrupt' }, stopAfter);
    else if (running !== undefined && running.prompt === undefined)
      await interruptCommand(inTurn, running);
  });
  resumeWaiting();
}

/**
 * The search of `orrery why` is one event of the run, so its Ctrl+C is dated just before that
 * event. Returns the time after which to act, or null if the latest command is not searching.
 */
function abandonSearch({ store, session }: Orrery): number | null {
  const { commandSearch, request } = store.getState();
  const lastActionAt = request.run?.input.actions.at(-1)?.at ?? Infinity;
  if (commandSearch === null || commandSearch.askedAt <= lastActionAt) return null;
  const at = commandSearch.askedAt - 1;
  session.abandonSearch({ at, action: { do: 'interrupt' } });
  return at - 1;
}

/** Returns the line that was next, if it had not been sent yet. */
function dropWaitingLines(): ConsoleLine | undefined {
  const { enteredLine } = consoleStore.getState();
  interruption.abort();
  interruption = new AbortController();
  const isSent = enteredLine !== null && enteredLine === sentLine;
  showPendingLines(isSent ? [enteredLine] : []);
  return isSent ? undefined : (enteredLine ?? undefined);
}

export async function interruptCommand(orrery: Orrery, { member }: TranscriptEntry): Promise<void> {
  await performAction(
    orrery,
    member === '' ? { do: 'interrupt' } : { do: 'quit', client: VIEWER_CLIENT, signal: 'INT' },
  );
}

/** Ctrl+D at the prompt of a container. */
export async function endInput(orrery: Orrery): Promise<void> {
  await performAction(orrery, { do: 'input', key: 'Ctrl+D' });
}

/** Ctrl+L. Running commands stay visible. */
export function clearTranscript(): void {
  consoleStore.setState(({ transcript = [] }) => ({
    clearedEventIds: transcript.filter(({ isRunning }) => !isRunning).map(({ event }) => event),
    rejectedLine: null,
  }));
}

/** Lets time pass without recording an action. */
export function advanceTime({ store, session }: Orrery, seconds: number): Promise<void> {
  return session.enqueue(async (turn) => {
    const state = store.getState();
    const at = getPresentTime(state) + seconds * 1e6;
    if (state.run !== null && at >= state.instant.end.at && canExtendRun(state))
      await turn.setRunEnd(at + getExtensionMicros(state.run.input.scenario));
    turn.pauseAndSeek({ at });
    await turn.waitUntilSettled();
  });
}
