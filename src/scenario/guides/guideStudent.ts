/**
 * Simulates a patient student at a guide's terminal, for the guide's report: types each command, waits
 * for it, and tries again if the cluster was not ready.
 */

import type { Action } from '../../actions/registry';
import { SECOND } from '../../sim/kernel/time';
import type { Micros } from '../../sim/kernel/types';
import type { RunningCommand } from '../../sim/kubectl/types';
import { takeCommand } from '../../sim/shell/takeCommand';
import { MAX_ACTIONS } from '../actionLimit';
import { type LabReplayer, listCommands, type ReplayState } from '../labs/replay';
import type { TimedAction } from '../labs/types';
import { type Outcome, toCommandOutcome } from './outcomes';

/** The time between two commands, and for which a watch is followed. */
export const PAUSE_MICROS = 5 * SECOND;
export const MAX_COMMAND_MICROS = 330 * SECOND;
/** A command or check that fails is tried again after these waits. */
export const RETRY_MICROS = [15 * SECOND, 60 * SECOND];
/** For a line that is typed into a container's shell, which is called a session here. */
const MAX_SESSION_COMMAND_MICROS = 60 * SECOND;
/** Long enough for an autoscaler to react, and too short to reach the console's limit on output. */
const ENDLESS_LOOP_MICROS = 60 * SECOND;
/** Links keep times in milliseconds. */
const MILLISECOND = 1_000;

/** What a command prints when the cluster only needs more time. */
const MAY_PASS_LATER =
  /not ?found|refused|not ready|waiting to start|not running|does not have a host|unable to|timed? ?out|no matching|not available|unavailable|being (deleted|terminated)|no such|^$/i;
/** A command that serves later ones, which a guide has the reader type "in another terminal". */
const SERVER_COMMAND =
  /^(?:sudo )?(?:\S*\/)?(etcd|kubelet|kube-[a-z-]+|containerd)(?:\s|$)|^(?:k|kubectl)\s.*?\b(port-forward|proxy)(?:\s|$)/;

/** A loop without a way out, such as a load generator, which the reader ends with Ctrl+C. */
const ENDLESS_LOOP = /\bwhile (?:true|:|sleep [\d.]+) *[;\n]\s*do\b(?!.*\b(?:break|exit)\b)/s;

const BACKGROUND_JOB = /&\s*$/;

/** The student's work and the cluster that it has led to. */
export interface Checkpoint {
  readonly state: ReplayState;
  readonly actions: readonly TimedAction[];
}

export interface Expectations {
  /** Whether the guide means the command to fail with this output, so that waiting cannot help. */
  readonly isMeantToFail: (output: readonly string[]) => boolean;
  /** The guide's next block starts with Ctrl+C, so the command need not end by itself. */
  readonly isInterruptedLater: boolean;
}

export class GuideStudent {
  constructor(
    private readonly replayer: LabReplayer,
    /** Assigning an earlier one takes back everything since. */
    public checkpoint: Checkpoint,
  ) {}

  get commands(): readonly RunningCommand[] {
    return listCommands(this.checkpoint.state.world);
  }

  async runCommand(command: string, expectations: Expectations): Promise<Outcome> {
    await this.closeEditor();
    if (this.commands.some(isSession)) {
      // A student leaves a container's shell before going on with kubectl.
      if (!/^(k|kubectl|ssh)\s/.test(command)) return this.typeIntoSession(command);
      await this.perform({ do: 'input', key: 'Ctrl+D' });
      await this.wait(PAUSE_MICROS);
    }
    await this.stopEarlierServer(command);
    const beforeCommand = this.checkpoint;
    const outcome = await this.typeLine(command, expectations);
    const isWorthRetrying =
      outcome.status === 'failed' &&
      MAY_PASS_LATER.test(outcome.output.at(-1) ?? '') &&
      !expectations.isMeantToFail(outcome.output);
    if (!isWorthRetrying) return outcome;
    const afterFailure = this.checkpoint;
    this.checkpoint = beforeCommand;
    for (const wait of RETRY_MICROS) {
      await this.wait(wait);
      const afterWait = this.checkpoint;
      const retried = await this.typeLine(command, expectations);
      const seconds = Math.round((afterWait.state.at - beforeCommand.state.at) / SECOND);
      if (retried.status === 'ok')
        return { ...retried, remark: `it works only after a wait of ${seconds} s` };
      this.checkpoint = afterWait;
    }
    this.checkpoint = afterFailure;
    return outcome;
  }

  private async typeLine(text: string, { isInterruptedLater }: Expectations): Promise<Outcome> {
    const [first = '', ...rows] = text.split('\n');
    const { command = text, stdin } = takeCommand(first, rows) ?? {};
    const index = this.commands.length;
    await this.perform({ do: 'kubectl', command, ...(stdin !== undefined && { stdin }) });
    const isEndless = ENDLESS_LOOP.test(command);
    const limit = isEndless ? ENDLESS_LOOP_MICROS : MAX_COMMAND_MICROS;
    await this.waitUntil((commands) => !blocksPrompt(commands[index]), limit);
    await this.wait(PAUSE_MICROS);
    const typed = this.commands[index];
    if (typed === undefined || typed.endedAt !== null) return toCommandOutcome(typed);
    const { output, editor } = typed;
    if (editor) return { status: 'skipped', output, remark: 'the student has to edit the file' };
    // Ctrl+C may end a server in the foreground too, so a watch goes on beside one.
    const needsToStay = typed.isStreaming && this.commands.some(isForegroundServer);
    if (isSession(typed) || BACKGROUND_JOB.test(command) || needsToStay)
      return { status: 'ok', output };
    await this.interrupt();
    if (blocksPrompt(typed) && isEndless)
      return { status: 'ok', output, remark: 'it loops until it is interrupted' };
    return blocksPrompt(typed) && !isInterruptedLater
      ? { status: 'failed', output, remark: 'it does not end' }
      : { status: 'ok', output };
  }

  /** Types into a container's shell, which reports no exit code. */
  private async typeIntoSession(text: string): Promise<Outcome> {
    const index = this.commands.findLastIndex(isSession);
    // The last row is the prompt, which the typed text continues.
    const promptRow = (this.commands[index]?.output.length ?? 1) - 1;
    await this.perform({ do: 'input', text });
    await this.wait(PAUSE_MICROS);
    const isBusy = (session?: RunningCommand) => session?.endedAt === null && !isSession(session);
    await this.waitUntil((commands) => !isBusy(commands[index]), MAX_SESSION_COMMAND_MICROS);
    if (isBusy(this.commands[index])) await this.perform({ do: 'interrupt' });
    const output = this.commands[index]?.output.slice(promptRow) ?? [];
    const remark = output.find((line) => /^Orrery: .*\bnot\b/.test(line));
    return remark ? { status: 'unsimulated', output, remark } : { status: 'ok', output };
  }

  /** An action block may have saved the file already. */
  private async closeEditor(): Promise<void> {
    if (!this.commands.some(({ editor }) => editor)) return;
    await this.perform({ do: 'input', edits: [] });
    await this.wait(SECOND);
  }

  /** A second start of the same server in the foreground replaces the first, whose port it needs. */
  private async stopEarlierServer(command: string): Promise<void> {
    const server = getServerName(command);
    const running = this.commands.filter(isForegroundServer);
    if (!running.some(({ line }) => getServerName(line) === server)) return;
    await this.interrupt();
    await this.wait(PAUSE_MICROS);
  }

  async interrupt(): Promise<void> {
    if (this.commands.some(({ endedAt }) => endedAt === null))
      await this.perform({ do: 'interrupt' });
  }

  async perform(action: Action): Promise<void> {
    const { state, actions } = this.checkpoint;
    if (actions.length >= MAX_ACTIONS)
      throw new Error(`a student's work holds at most ${MAX_ACTIONS} actions; split the guide`);
    // The next whole millisecond.
    const at = (Math.floor(state.at / MILLISECOND) + 1) * MILLISECOND;
    this.checkpoint = { state, actions: [...actions, { at, action }] };
    await this.wait(at - state.at);
  }

  wait(micros: Micros): Promise<void> {
    return this.waitUntil(() => false, micros);
  }

  async waitUntil(
    isDone: (commands: readonly RunningCommand[]) => boolean,
    limit: Micros,
  ): Promise<void> {
    if (isDone(this.commands)) return;
    const { state, actions } = this.checkpoint;
    const later = await this.replayer.advanceUntil(state, actions, state.at + limit, isDone);
    this.checkpoint = { state: later, actions };
  }
}

function getServerName(command: string): string | undefined {
  const [, program, kubectlCommand] = SERVER_COMMAND.exec(command) ?? [];
  return program ?? kubectlCommand;
}

function isForegroundServer({ line, endedAt }: RunningCommand): boolean {
  return endedAt === null && SERVER_COMMAND.test(line) && !BACKGROUND_JOB.test(line);
}

/** Whether the command is a shell, as in a container, that waits for the next line. */
function isSession({ job }: RunningCommand): boolean {
  return job?.calls.some(({ awaits }) => awaits === 'lines') === true;
}

function blocksPrompt(command: RunningCommand | undefined): boolean {
  return (
    command?.endedAt === null && !command.isStreaming && !command.editor && !isSession(command)
  );
}
