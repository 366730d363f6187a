/** Leads from a lab to the hand-in, once the student's last command is part of the saved work. */

import { useEffect, useEffectEvent, useState } from 'react';
import { type Orrery, useOrrery } from '../../hooks/useOrrery';
import { SECOND } from '../../sim/kernel/time';
import { getPresentTime } from '../../store/commandSteps';
import {
  advanceTime,
  consoleStore,
  isBlocking,
  waitForConsole,
} from '../console/consoleController';
import { waitForGuide } from '../guides/guidePlayer';
import { getLabServices } from '../labs/labRun';
import { useAssignmentTexts } from './assignmentTexts';

/** A command that takes longer, in simulated time, is handed in while it runs, with a notice. */
const MAX_COMMAND_MICROS = 600 * SECOND;

interface Props {
  /** Gets the command that is handed in before its end, if there is one. */
  readonly onReady: (unfinishedLine: string | null) => void;
}

export function HandInButton({ onReady }: Props) {
  const page = useOrrery();
  const texts = useAssignmentTexts();
  const [isWaiting, setWaiting] = useState(false);
  const reportReady = useEffectEvent(onReady);
  useEffect(() => {
    if (!isWaiting) return;
    let isCurrent = true;
    const lastLine = listPendingLines().at(-1) ?? null;
    void finishCommands({ ...page, ...getLabServices(page) })
      // A crashed run has nothing more to wait for.
      .catch(() => lastLine)
      .then((unfinishedLine) => isCurrent && reportReady(unfinishedLine));
    return () => {
      isCurrent = false;
    };
  }, [page, isWaiting]);
  return (
    <button
      type="button"
      className="btn primary"
      aria-busy={isWaiting}
      onClick={() => setWaiting(true)}
    >
      {isWaiting ? texts.waitingForCommand : texts.handIn}
    </button>
  );
}

/** The lines that were entered and have not started, oldest first. */
function listPendingLines(): string[] {
  const { enteredLine, queuedLines } = consoleStore.getState();
  return [...(enteredLine ? [enteredLine] : []), ...queuedLines].map(({ command }) => command);
}

/** Returns the line that has not ended or was never run, or null if all work is done. */
async function finishCommands(orrery: Orrery): Promise<string | null> {
  const { store, session } = orrery;
  // Read before waiting, to know whether a line was under way at the click.
  const { isBusy, isComputing, rejectedLine: rejectedBefore } = consoleStore.getState();
  await waitForGuide(store);
  await waitForConsole();
  await session.waitForEdits();
  // The terminal is about to close, so the student would not see that it refused a waiting line.
  const { rejectedLine } = consoleStore.getState();
  const refusedLine = rejectedLine === rejectedBefore ? null : (rejectedLine?.line ?? null);
  const { run } = store.getState();
  if (run === null || run.input.actions.length === 0) return refusedLine;
  const present = getPresentTime(store.getState());
  const transcript = await session.query('transcript', { tool: 'kubectl', at: present });
  // An entry with a `source` was not typed by the student.
  const lastCommand = transcript.findLast(({ source }) => source === '');
  const isRunning = lastCommand !== undefined && isBlocking(lastCommand);
  if (!isRunning && !isBusy && !isComputing) return refusedLine;
  // Null if the command does not end within the limit.
  const end = isRunning
    ? await session.query('commandEnd', { tool: 'kubectl', within: MAX_COMMAND_MICROS })
    : present;
  if (end === null) return lastCommand?.line ?? refusedLine;
  // Grading lets the cluster settle for a fixed time after a command's start. A long command would
  // use that time up, so the clock moves on until that long after its end.
  const settledAt = end + (run.input.scenario.lab?.settle ?? 0);
  await advanceTime(orrery, Math.ceil(Math.max(0, settledAt - present) / SECOND));
  return refusedLine;
}
