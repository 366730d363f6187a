/**
 * Adapts a lab to the talk (a sequence of slides, lessons and labs) that includes it. The talk may
 * use only the first parts of a guide, which is a lab in several parts. Work done in the talk is
 * kept apart from the student's saved work.
 */

import { useEffect, useMemo } from 'react';
import { type Orrery, useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { formatLink } from '../../protocols/link/link';
import { getPartKey, type TalkPart } from '../../protocols/talk';
import type { LabWork } from '../../scenario/labs/types';
import { getWork } from '../labs/AttemptLink';
import { getLabServices } from '../labs/labRun';
import { buildLabLink, type OpenedLab } from '../labs/openLab';
import { replayWorkHandlers } from '../labs/replayWork';
import type { LabMode } from '../labs/useLabRun';
import { updatePlayedTalk } from './playedTalks';
import { leftLabLinks } from './talkNavigation';

/** Returns the lab without the parts that the talk leaves out. */
export function useTalkLab(opened: OpenedLab, mode: LabMode | undefined): OpenedLab {
  const talk = useOrreryState(({ view }) => view.talk);
  const current = talk?.parts[talk.index];
  const part =
    current?.kind === 'lab' && current.target === opened.scenario.id ? current : undefined;
  useWorkInLink(opened, mode === 'talk' ? part : undefined);
  const lastPart = Number(part?.to);
  return useMemo(() => endGuideAt(opened, lastPart), [opened, lastPart]);
}

/**
 * Saves the work done during a talk as a link, so that the student's own saved work in this lab is
 * not overwritten. Does nothing if `part` is undefined.
 */
function useWorkInLink(opened: OpenedLab, part: TalkPart | undefined): void {
  const page = useOrrery();
  const talk = useOrreryState(({ view }) => view.talk);
  const soloTalkName = talk?.alone?.name;

  useEffect(() => {
    if (part === undefined) return;
    let latestRequestId = 0;
    async function save(work: LabWork, talkPart: TalkPart): Promise<void> {
      const requestId = ++latestRequestId;
      const link = await formatLink(buildLabLink(opened, work));
      const hasLeftLab = !location.hash.startsWith('#/lab/');
      if (requestId !== latestRequestId || hasLeftLab) return;
      leftLabLinks.set(talkPart, link);
      if (soloTalkName === undefined) return;
      updatePlayedTalk(soloTalkName, { part: getPartKey(talkPart), link });
      // The link also goes into the address bar, so that the work survives a reload.
      history.replaceState(null, '', link);
    }
    const unsubscribe = subscribeToWork(page, opened, (work) => {
      if (page.store.getState().view.talk === talk) void save(work, part);
    });
    return () => {
      // Cancels a save that is under way.
      latestRequestId += 1;
      unsubscribe();
    };
  }, [page, talk, opened, soloTalkName, part]);
}

/** Calls `onWork` whenever the work on the lab changes. Returns an unsubscribe function. */
function subscribeToWork(
  page: Orrery,
  { lab, scenario }: OpenedLab,
  onWork: (work: LabWork) => void,
): () => void {
  // A level's moves reach its store only once they have been simulated, and by then the presenter
  // may have left.
  if (lab.takeover !== undefined) {
    replayWorkHandlers.set(page.store, onWork);
    return () => replayWorkHandlers.delete(page.store);
  }
  // The lab's run is in a store of its own.
  return getLabServices(page).store.subscribe((state, before) => {
    const isThisLab = state.run?.input.scenario.id === scenario.id;
    const hasActed = state.run?.input.actions !== before.run?.input.actions;
    const hasSettled = state.steps.present !== null && state.steps.present !== before.steps.present;
    if (isThisLab && before.run !== null && (hasActed || hasSettled)) onWork(getWork(state));
  });
}

/** Drops the parts of a guide after `lastPart`, which counts from 1. NaN keeps all of them. */
function endGuideAt(opened: OpenedLab, lastPart: number): OpenedLab {
  const { parts, goals } = opened.lab;
  const endsEarly = parts !== undefined && lastPart >= 1 && lastPart < parts.length;
  if (!endsEarly) return opened;
  // Goals are in the order of their parts, so those that stay keep their indexes.
  const keptGoals = goals.filter((goal) => (goal.part ?? parts.length) <= lastPart);
  return { ...opened, lab: { ...opened.lab, parts: parts.slice(0, lastPart), goals: keptGoals } };
}
