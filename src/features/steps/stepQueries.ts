/** Asks the player what the latest action leads to. */

import type { CommandSteps, Step } from '../../explain/steps/types';
import { getConsoleTool } from '../../scenario/runEnd';
import { canExtendRun } from '../../store/runExtension';
import type { Session } from '../../store/services/session';
import type { State, Store } from '../../store/store';

/** A command that takes longer first shows the output of this much time. */
const FIRST_OUTPUT_MICROS = 500_000;
/** A shorter wait passes by itself, such as the one until a silent node is NotReady. */
const LONG_WAIT_MICROS = 90e6;

/**
 * Returns when the action's console command ends or prompts, and reports the time up to which its
 * output can be shown. Returns null if it goes on: for a moment, or with `isPatient` to the end.
 */
export async function findOutputTime(
  store: Store,
  session: Session,
  onOutput: (at: number) => void,
  isPatient = false,
): Promise<number | null> {
  const { run, instant } = store.getState();
  const tool = getConsoleTool(run?.input.actions.at(-1));
  if (tool === null) return instant.at;
  const within = isPatient ? Number.MAX_SAFE_INTEGER : FIRST_OUTPUT_MICROS;
  const end = await session.query('commandEnd', { tool, within });
  onOutput(Math.max(instant.at, end ?? instant.at + FIRST_OUTPUT_MICROS));
  return end;
}

/** Whether the steps end at a long wait that the user can skip. */
export function isAtLongWait(state: State, command: CommandSteps): boolean {
  // A consistency lab compares its stores over a fixed time.
  return !command.isFinal && canExtendRun(state) && state.run?.input.scenario.cluster.lab === null;
}

/** Returns the steps of the action at the cursor, extending a run that ends in a short wait. */
export async function queryLatestSteps(
  store: Store,
  session: Session,
  extendRun: (until: number, stepsSoFar: CommandSteps) => Promise<void>,
): Promise<CommandSteps | null> {
  const command = await session.query('steps', {});
  if (command === null || !isAtLongWait(store.getState(), command)) return command;
  await extendRun(command.at + LONG_WAIT_MICROS, command);
  return session.query('steps', { event: command.event });
}

/** Leaves out what follows a long wait that is not over at `now`, as a shorter run would. */
export function cutAtLongWait(command: CommandSteps, now: number): CommandSteps {
  const index = command.steps.findIndex(
    ({ kind, at, to }) => kind === 'wait' && to - at > LONG_WAIT_MICROS && to > now,
  );
  const wait = command.steps[index];
  if (wait === undefined) return command;
  const begun: Step = { ...wait, to: wait.at, rows: [wait.rows[0]] };
  const steps = [...command.steps.slice(0, index), begun];
  return { ...command, steps, settledAt: wait.at, isFinal: false };
}
