/** Turns console lines into actions, one at a time. */

import { createStore } from 'zustand/vanilla';
import type { Action } from '../../actions/registry';
import { lazyImport, lazyTexts } from '../../hooks/lazyModule';
import type { Orrery } from '../../hooks/useOrrery';
import type { TranscriptEntry } from '../../player/types';
import { getExtensionMicros } from '../../scenario/runEnd';
import { VIEWER_CLIENT } from '../../sim/client/types';
import { findEtcdLane } from '../../sim/consistency/types';
import { runsEtcdctl } from '../../sim/etcd/ctl/commandText';
import { applyTextEdits, findTextEdits } from '../../sim/text/textEdits';
import { countFreeActions } from '../../store/actionSelectors';
import { getPresentTime, isCatchingUp } from '../../store/commandSteps';
import { tryOpenKubectlEdit } from '../../store/kubectlEdit';
import { isPlaying, isReplaying } from '../../store/playback';
import { canExtendRun } from '../../store/runExtension';
import { changeView } from '../../store/store';
import { getCommandStepPlayer } from '../command-steps/useCommandStepPlayer';
import { actionLimitTexts } from '../notices/ActionLimitNotice';
import { isAtMoment } from '../playback/isAtMoment';
import { type ConsoleLine, hasShellSyntax, toShellLine } from './commandLines';
import { consoleTexts } from './consoleTexts';

/** Checking a line takes the schemas of all actions, which the first picture must not wait for. */
export const loadLineActions = lazyImport(() => import('./lineActions'));

/**
 * A line that was rejected and never became an action. It stays in the transcript until the next
 * line is entered.
 */
interface RejectedLine {
  readonly line: string;
  readonly message: string;
  readonly fix: string;
}

/** Console state that is not part of the run. */
interface ConsoleState {
  /** Identifies the run that the fields of `PER_RUN_DEFAULTS` belong to. */
  readonly runKey: string;
  /** Undefined until the player has answered. */
  readonly transcript: readonly TranscriptEntry[] | undefined;
  readonly member: string | null;
  /** Event ids of the commands hidden by Ctrl+L. */
  readonly clearedEventIds: readonly number[];
  readonly rejectedLine: RejectedLine | null;
  /** Lines that were entered but have not started. */
  readonly queuedLines: readonly ConsoleLine[];
  /** The line that has left the queue, until the transcript has it. */
  readonly enteredLine: ConsoleLine | null;
  /** After a reload, what the terminal showed before, until the player has answered. */
  readonly storedTranscript: readonly TranscriptEntry[] | undefined;
  readonly isBusy: boolean;
  /** The consequences of a line are still being computed, which the next line has to wait for. */
  readonly isComputing: boolean;
  /** Oldest first. */
  readonly history: readonly string[];
}

const PER_RUN_DEFAULTS = {
  transcript: undefined,
  member: null,
  clearedEventIds: [],
  rejectedLine: null,
  queuedLines: [],
  enteredLine: null,
} as const;
export const consoleStore = createStore<ConsoleState>()(() => ({
  ...PER_RUN_DEFAULTS,
  runKey: '',
  storedTranscript: undefined,
  isBusy: false,
  isComputing: false,
  history: [],
}));

/** Resets the per-run state if the run has changed. */
export function resetConsoleForRun(runKey: string): void {
  if (consoleStore.getState().runKey !== runKey)
    consoleStore.setState({ ...PER_RUN_DEFAULTS, runKey });
}

/** How far an empty line advances the clock. */
export const DEFAULT_WAIT_SECONDS = 10;
/** The limits of the action schemas, and so of what a link can restore. */
const MAX_CHARS = { command: 16_384, stdin: 4_000_000 };

export async function submitLines(orrery: Orrery, lines: readonly ConsoleLine[]): Promise<void> {
  const sourceLines = lines.map((line) => line.source);
  consoleStore.setState(({ queuedLines, history }) => ({
    queuedLines: [...queuedLines, ...lines.map((line, i) => ({ ...line, followsCommand: i > 0 }))],
    history: [...history.filter((entry) => !sourceLines.includes(entry)), ...sourceLines].slice(
      -500,
    ),
  }));
  if (consoleStore.getState().isBusy) return;
  consoleStore.setState({ isBusy: true });
  for (let line = dequeueLine(); line !== undefined; line = dequeueLine())
    // Queries fail if the run is closed or crashes meanwhile; a crashed run shows its own error.
    await executeLine(orrery, line).catch(() => consoleStore.setState({ queuedLines: [] }));
  consoleStore.setState({ isBusy: false, enteredLine: null });
}

/** Ends the wait of the entered line. Null if no line waits. */
let stopLine: (() => void) | null = null;

/** Rejects at Ctrl+C, which leaves the entered line in the transcript as one that was not run. */
function waitUnlessStopped<T>(work: Promise<T>): Promise<T> {
  return new Promise<T>((resolve, reject) => {
    stopLine = () => {
      const line = consoleStore.getState().enteredLine?.command.slice(0, 500) ?? '';
      consoleStore.setState({ rejectedLine: { line, message: '^C', fix: '' }, enteredLine: null });
      reject(new Error('interrupted'));
    };
    work.then(resolve, reject);
  }).finally(() => {
    stopLine = null;
  });
}

/** Waits for the work before a line. Returns false if a replay was left before its last command. */
async function waitForTurn(orrery: Orrery): Promise<boolean> {
  const { store, session } = orrery;
  const { playback } = store.getState();
  if (isReplaying(playback)) await session.waitUntilSettled();
  await getCommandStepPlayer(orrery).skipping;
  await session.waitForEdits();
  if (!isPlaying(store.getState().playback)) await session.waitUntilSettled();
  const { run, instant } = store.getState();
  if (playback.state !== 'seeking' || playback.replayTo === undefined) return true;
  const lastAt = Math.min(playback.ahead ?? 0, run?.input.actions.at(-1)?.at ?? 0);
  return instant.at >= lastAt || isAtMoment({ run, instant }, playback.replayTo);
}

/** Resolves when no line is queued or being entered. */
export function waitForConsole(): Promise<void> {
  return new Promise((resolve) => {
    const check = () => {
      if (consoleStore.getState().isBusy) return;
      unsubscribe();
      resolve();
    };
    const unsubscribe = consoleStore.subscribe(check);
    check();
  });
}

function dequeueLine(): ConsoleLine | undefined {
  const [line, ...waiting] = consoleStore.getState().queuedLines;
  if (line !== undefined)
    consoleStore.setState({ queuedLines: waiting, enteredLine: line, rejectedLine: null });
  return line;
}

/** Acting in the past drops the later actions, which makes room. */
function isAtActionLimit({ store }: Orrery, needed = 1): boolean {
  const state = store.getState();
  const present = getPresentTime(state);
  const kept = state.run?.input.actions.filter(({ at }) => at <= present) ?? [];
  return countFreeActions(state, kept.length) < needed;
}

async function executeLine(orrery: Orrery, line: ConsoleLine): Promise<void> {
  const { store, session } = orrery;
  const { tool, command, stdin } = line;
  const [isInTurn, lineActions] = await waitUnlessStopped(
    Promise.all([waitForTurn(orrery), loadLineActions().catch(() => null)]),
  );
  const { run, view, playback } = store.getState();
  if (run === null) return;
  const labels = consoleTexts[view.lang];
  // Lines pasted after a rejected line depend on it, so they are dropped.
  const refuse = (message: string, fix: string) =>
    consoleStore.setState({
      rejectedLine: { line: command.slice(0, 500), message, fix },
      queuedLines: [],
    });
  if (!isInTurn) return refuse(labels.replayStopped, labels.replayStoppedFix);
  if (command === 'clear') return clearTranscript();
  const [, sleepSeconds] = /^sleep +(\d{1,4})$/.exec(command) ?? [];
  if (tool === 'etcdctl' && sleepSeconds !== undefined)
    return advanceTime(orrery, Number(sleepSeconds));
  if (playback.state === 'broken') return refuse(labels.runFailed, labels.runFailedFix);
  if (isAtActionLimit(orrery))
    return refuse(actionLimitTexts[view.lang].reached, actionLimitTexts[view.lang].fix);
  if (lineActions === null) return refuse(lazyTexts[view.lang].loadFailed, labels.notLoadedFix);
  const { lab } = run.input.scenario.cluster;
  if (lab !== null) {
    if (!findEtcdLane(lab)) return refuse(labels.noShell, labels.useMenus);
    const isPlain = tool === 'etcdctl' && !hasShellSyntax(line);
    const request = isPlain ? lineActions.parseStoreCommand(command, lab) : null;
    if (request === null) return refuse(labels.onlyGetAndPut, labels.onlyGetAndPutFix);
    if ('problem' in request) return refuse(request.problem, request.fix);
    if (orrery.labRules?.allowsAction(request) === false) return refuse(labels.notInLab, '');
    await session.act([request]);
    return session.waitUntilSettled();
  }
  if (tool === 'etcdctl' && (await waitUnlessStopped(needsShell(orrery, line))))
    return executeLine(orrery, toShellLine(line));
  if (
    (tool === 'etcdctl' || runsEtcdctl(command)) &&
    orrery.labRules?.allowsAction('etcdctl') === false
  )
    return refuse(labels.notInLab, labels.notInLabFix);
  if (command.length > MAX_CHARS.command || (stdin?.length ?? 0) > MAX_CHARS.stdin)
    return refuse(labels.tooLong, labels.tooLongFix);

  const { member } = consoleStore.getState();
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
    return executeLine(orrery, line);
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
  // The edit is saved as two actions: the command, and its input.
  if (mayOpenEditor && !isAtActionLimit(orrery, 2) && tryOpenKubectlEdit(store, command))
    return waitForEditor(orrery);

  // Lines that were pasted together follow each other at once, as in a script.
  const player = getCommandStepPlayer(orrery);
  player.nextTime =
    line.followsCommand && isCatchingUp(store.getState())
      ? ((await player.output)?.end ?? null)
      : null;
  if (blockedUntil !== undefined)
    player.nextTime = Math.max(blockedUntil, getPresentTime(store.getState()));
  // A lab saves its commands itself.
  if (orrery.labRules === undefined) staleHash = window.location.hash;
  const output = await performAction(orrery, action);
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
  // Saving is an action too, so at the limit the edit would be lost.
  if (file === undefined || isAtActionLimit(orrery)) return;
  let text = file.text;
  function onClose(saved: string | null): void {
    // Both Vim and nano end the last line.
    text = saved?.replace(/[^\n]$/, '$&\n') ?? text;
  }
  const line = file.node === null ? file.path : `${file.node}:${file.path}`;
  const { runKey } = consoleStore.getState();
  changeView(orrery.store, { manifests: { kind: 'file', line, file, onClose } });
  await waitForEditor(orrery);
  if (consoleStore.getState().runKey !== runKey) return;
  const edits = findTextEdits(file.text, text);
  // kubectl edit opens a rejected object again.
  await openEditor(orrery, await performAction(orrery, { do: 'input', edits }));
}

/** Later lines wait until an edit has been saved. */
let savingEdit: Promise<unknown> = Promise.resolve();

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
  async function save(): Promise<unknown> {
    if (!isPlain) return orrery.session.act([{ do: 'kubectl', command, stdin: saved }]);
    const output = await performAction(orrery, { do: 'kubectl', command });
    await orrery.session.waitUntilSettled();
    // A slow server opens the editor after the first output.
    const transcript = output?.at(-1)?.editor ? output : await queryTranscript(orrery);
    const file = transcript.findLast(({ editor }) => editor)?.editor;
    if (file === undefined) return;
    const fits = typeof applyTextEdits(file.text, edits) === 'string';
    return performAction(orrery, {
      do: 'input',
      edits: fits ? edits : findTextEdits(file.text, saved),
    });
  }
  // A crashed run shows its own error.
  savingEdit = save().catch(() => undefined);
  return savingEdit;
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

/** Later lines wait for the editor, as in a terminal. */
async function waitForEditor({ store, session }: Orrery): Promise<void> {
  await new Promise<void>((resolve) => {
    const unsubscribe = store.subscribe(({ view }) => {
      if (view.manifests !== null) return;
      unsubscribe();
      resolve();
    });
  });
  await savingEdit;
  await session.waitUntilSettled();
}

let latestAction: Promise<unknown> = Promise.resolve();

/** Resolves with the transcript once it has the output. Nothing here waits for the steps. */
export async function performAction(
  orrery: Orrery,
  action: Action,
): Promise<ConsoleState['transcript']> {
  const player = getCommandStepPlayer(orrery);
  const { at, end } = orrery.store.getState().instant;
  if (at >= end.at) player.nextTime ??= at;
  const earlier = player.output;
  const performed = orrery.session.act([action], at >= end.at).then(async () => {
    const output = player.output === earlier ? null : await player.output;
    if (output !== null)
      consoleStore.setState({ transcript: output.transcript, storedTranscript: undefined });
    return output?.transcript;
  });
  latestAction = performed;
  consoleStore.setState({ isComputing: true });
  const finish = () => latestAction === performed && consoleStore.setState({ isComputing: false });
  orrery.session.waitForEdits().then(finish, finish);
  return performed;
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
  const hasWaitingLine = stopLine !== null;
  stopLine?.();
  consoleStore.setState({ queuedLines: [] });
  if (isReplaying(playback) && hasWaitingLine) return;
  if (playback.state === 'seeking' && playback.ahead !== undefined) {
    orrery.session.cancelSeek();
    if (isReplaying(playback)) return;
  }
  // A line that has just been sent is not in the transcript yet.
  await latestAction.catch(() => undefined);
  const running = findRunning(consoleStore.getState().transcript);
  if (running === undefined || running.prompt !== undefined) return;
  await interruptCommand(orrery, running);
}

export async function interruptCommand(orrery: Orrery, { member }: TranscriptEntry): Promise<void> {
  getCommandStepPlayer(orrery).stopWaiting();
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
export async function advanceTime({ store, session }: Orrery, seconds: number): Promise<void> {
  await session.waitUntilSettled();
  const state = store.getState();
  const at = getPresentTime(state) + seconds * 1e6;
  if (state.run !== null && at >= state.instant.end.at && canExtendRun(state))
    await session.setRunEnd(at + getExtensionMicros(state.run.input.scenario));
  session.pauseAndSeek({ at });
  await session.waitUntilSettled();
}
