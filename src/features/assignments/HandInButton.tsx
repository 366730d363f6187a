/** Leads from a lab to the hand-in, once the student's last command is part of the saved work. */

import { useEffect, useEffectEvent, useState } from 'react';
import { type Orrery, useOrrery } from '../../hooks/useOrrery';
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

/** A command that takes longer, in simulated time, is handed in while it runs. */
const MAX_COMMAND_MICROS = 600_000_000;

export function HandInButton({ onReady }: { readonly onReady: () => void }) {
  const page = useOrrery();
  const texts = useAssignmentTexts();
  const [isWaiting, setWaiting] = useState(false);
  const leave = useEffectEvent(onReady);
  useEffect(() => {
    if (!isWaiting) return;
    let isCurrent = true;
    void finishCommands({ ...page, ...getLabServices(page) })
      // A crashed run has nothing more to wait for.
      .catch(() => undefined)
      .then(() => isCurrent && leave());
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

async function finishCommands(orrery: Orrery): Promise<void> {
  const { store, session } = orrery;
  const { isBusy, isComputing } = consoleStore.getState();
  await waitForGuide(store);
  await waitForConsole();
  await session.waitForEdits();
  const { run } = store.getState();
  if (run === null || run.input.actions.length === 0) return;
  const present = getPresentTime(store.getState());
  const transcript = await session.query('transcript', { tool: 'kubectl', at: present });
  const last = transcript.findLast(({ source }) => source === '');
  const isRunning = last !== undefined && isBlocking(last);
  if (!isRunning && !isBusy && !isComputing) return;
  const end = isRunning
    ? await session.query('commandEnd', { tool: 'kubectl', within: MAX_COMMAND_MICROS })
    : present;
  if (end === null) return;
  // The checker lets the cluster settle from a command's start, which is too early for a long one.
  const settledAt = end + (run.input.scenario.lab?.settle ?? 0);
  await advanceTime(orrery, Math.ceil(Math.max(0, settledAt - present) / 1e6));
}
