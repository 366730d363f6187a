/**
 * Runs the shell script with which a guide checks a goal, on a copy of the student's run. An engine
 * is a version of the simulation, and decides how strict the script's tools are.
 */

import { getCommandEngine } from '../../actions/commandEngine';
import { SECOND } from '../../sim/kernel/time';
import { quoteForShell } from '../../sim/text/commandLine';
import { type LabReplayer, listCommands, type ReplayState } from './replay';
import type { GoalResult, TimedAction } from './types';

const TIMEOUT_MICROS = 120 * SECOND;
const MAX_OUTPUT_LINES = 20;
/** The engine that introduced shell checks, so none needs the tools of an earlier one. */
const FIRST_CHECK_ENGINE = 17;
/** A check that looks for `CN = jane` was written for OpenSSL 3.0, and must pass for new work too. */
const EXPECTS_OPENSSL_30 = /\bopenssl\b.*\b(CN|OU?)\)? = /s;
/** The last engine whose `openssl` prints names in that form. */
const OPENSSL_30_ENGINE = 19;

/** Older work is checked with the tools of its time, because a check may rely on them too. */
function findCheckEngine(script: string, actions: readonly TimedAction[]): number | undefined {
  const last = actions.findLast(({ action }) => action.do === 'kubectl')?.action;
  const engine = last && getCommandEngine(last);
  if (engine === undefined) return EXPECTS_OPENSSL_30.test(script) ? OPENSSL_30_ENGINE : undefined;
  return Math.max(engine, FIRST_CHECK_ENGINE);
}

/** `actions` have led to `state`. The new shell has none of the student's aliases and variables. */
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
  // A program that is not simulated answers every request with such a sentence.
  const notice = unsimulated ?? lines.find((line) => /^Orrery: .* is not simulated/.test(line));
  if (notice !== undefined) return { status: 'unchecked', output, unsimulated: notice };
  if (exit === undefined)
    return { status: 'unmet', output: [...output, 'Orrery: the check did not end in 2 minutes'] };
  return { status: exit === 0 ? 'met' : 'unmet', output, exitCode: exit };
}
