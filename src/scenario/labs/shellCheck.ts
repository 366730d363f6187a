/**
 * Runs the shell script with which a guide (a Markdown tutorial) grades a goal, on a copy of the
 * student's simulation. An engine is a version of the simulation. Tools such as kubectl are
 * stricter in later engines.
 */

import { getCommandEngine } from '../../actions/commandEngine';
import { SECOND } from '../../sim/kernel/time';
import { quoteForShell } from '../../sim/text/commandLine';
import { type LabReplayer, listCommands, type ReplayState } from './replay';
import type { GoalResult, TimedAction } from './types';

const TIMEOUT_MICROS = 120 * SECOND;
const MAX_OUTPUT_LINES = 20;
/** The engine that introduced shell checks. A check never runs with an older engine. */
const FIRST_CHECK_ENGINE = 17;
/**
 * Matches a check that expects the output format of OpenSSL 3.0, such as `CN = jane`. Such a check
 * runs with `OPENSSL_30_ENGINE`, so that it also passes for work from the current engine.
 */
const EXPECTS_OPENSSL_30 = /\bopenssl\b.*\b(CN|OU?)\)? = /s;
/** The last engine whose `openssl` prints names as `CN = jane`. */
const OPENSSL_30_ENGINE = 19;

/**
 * Returns the engine to run a check with, or undefined for the current engine. Work saved by an
 * older engine is checked with that engine, because the script may rely on the tools' older
 * behavior.
 */
function findCheckEngine(script: string, actions: readonly TimedAction[]): number | undefined {
  const last = actions.findLast(({ action }) => action.do === 'kubectl')?.action;
  const engine = last && getCommandEngine(last);
  if (engine === undefined) return EXPECTS_OPENSSL_30.test(script) ? OPENSSL_30_ENGINE : undefined;
  return Math.max(engine, FIRST_CHECK_ENGINE);
}

/**
 * Runs `script` from `state`, which is the result of `actions`. The script gets a new shell,
 * without the student's aliases and variables.
 */
export async function runShellCheck(
  replayer: LabReplayer,
  script: string,
  actions: readonly TimedAction[],
  state: ReplayState,
): Promise<Pick<GoalResult, 'status' | 'output' | 'exitCode' | 'unsimulated'>> {
  const command = `bash -c ${quoteForShell(script)}`;
  const engine = findCheckEngine(script, actions);
  const action = { do: 'kubectl', command, newShell: true, ...(engine && { engine }) } as const;
  // One microsecond later, so that it follows all of the student's actions.
  const checkAction = { at: state.at + 1, action };
  const findCheck = (commands: ReturnType<typeof listCommands>) =>
    commands.findLast(({ line, since }) => line === command && since >= checkAction.at);
  const end = await replayer.advanceUntil(
    state,
    [...actions, checkAction],
    checkAction.at + TIMEOUT_MICROS,
    (commands) => findCheck(commands)?.exit !== undefined,
  );
  const { exit, unsimulated, output: lines = [] } = findCheck(listCommands(end.world)) ?? {};
  const output = lines.slice(-MAX_OUTPUT_LINES);
  // A program that is not simulated responds to every request with "Orrery: … is not simulated".
  const notice = unsimulated ?? lines.find((line) => /^Orrery: .* is not simulated/.test(line));
  if (notice !== undefined) return { status: 'unchecked', output, unsimulated: notice };
  if (exit === undefined)
    return { status: 'unmet', output: [...output, 'Orrery: the check did not end in 2 minutes'] };
  return { status: exit === 0 ? 'met' : 'unmet', output, exitCode: exit };
}
