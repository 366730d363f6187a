/** Asks the player what the latest action leads to. */

import type { CommandSteps } from '../../explain/steps/types';
import { getConsoleTool } from '../../scenario/runEnd';
import { canExtendRun } from '../../store/runExtension';
import type { Session } from '../../store/services/session';
import type { Store } from '../../store/store';

/** A command that takes longer first shows the output of this much time. */
const FIRST_OUTPUT_MICROS = 500_000;
/** How far the run is extended for a long wait. A pod leaves a silent node after six minutes. */
const EXTENSIONS_MICROS = [90e6, 420e6];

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

/** Returns the steps of the action at the cursor, extending a run that ends before they do. */
export async function queryFinalSteps(
  store: Store,
  session: Session,
  extendRun: (until: number, stepsSoFar: CommandSteps) => Promise<void>,
): Promise<CommandSteps | null> {
  let command = await session.query('steps', {});
  const { branches } = store.getState();
  for (const micros of EXTENSIONS_MICROS) {
    const state = store.getState();
    // A consistency lab compares its stores over a fixed time.
    const isFixed = !canExtendRun(state) || state.run?.input.scenario.cluster.lab !== null;
    if (command === null || command.isFinal || isFixed || state.branches !== branches) break;
    await extendRun(command.at + micros, command);
    command = await session.query('steps', { event: command.event });
  }
  return command;
}
