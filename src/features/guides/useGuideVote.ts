/**
 * Publishes the current question of a presented guide as a poll, which students answer by phone.
 */

import { useEffect, useState } from 'react';
import { type CommandFinder, findLessonCommand, useKeyboard } from '../../hooks/keymap';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { formatLink } from '../../protocols/link/link';
import { toLineOfText } from '../../scenario/guides/questions';
import { getOpenPart } from '../../scenario/labs/parts';
import { getPresentTime } from '../../store/commandSteps';
import type { Store } from '../../store/store';
import type { LevelPoll } from '../../store/view';
import { buildLabLink, type OpenedLab } from '../labs/openLab';
import { useClassPoll } from '../talk/useClassPoll';
import type { PartFlow } from './usePartFlow';

/** The scenario's id is cut to this length, so that the poll's id fits in a classroom message. */
const MAX_ID_CHARS = 60;

const findVotesKey: CommandFinder<'votes'> = (keystroke, allowsCharacters) =>
  findLessonCommand(keystroke, allowsCharacters) === 'votes' ? 'votes' : null;

/**
 * Returns this device's `ballot` and the presenter's `showVotes` function. `part` is the number of
 * the open part (page), or null if the guide is not being shown to a class.
 */
export function useGuideVote(page: Store, opened: OpenedLab, flow: PartFlow, part: number | null) {
  const { store, session } = useOrrery();
  const { openQuestion: question, progress } = flow;
  // A student's phone derives the part and the question from the actions in the poll's link. So the
  // poll is published only after the page turn has been recorded as an action.
  const isReady = useOrreryState(
    ({ run }) => run !== null && getOpenPart(run.input.actions) === part,
  );
  const tryCount = (question && progress.tried.get(question)?.length) ?? 0;
  const [poll, setPoll] = useState<LevelPoll | null>(null);
  useEffect(() => {
    if (!isReady) return;
    let isCurrent = true;
    const { seed, scenario, lab } = opened;
    // The id uses the number of answered questions and not the question's line number, which
    // differs between English and Korean.
    const questionId = `g${part}.${progress.answeredCount}.${tryCount}`;
    async function publish(): Promise<void> {
      await session.waitForEdits();
      const state = store.getState();
      const at = Math.max(lab.start, getPresentTime(state));
      const link = await formatLink(
        buildLabLink(opened, { actions: state.run?.input.actions ?? [], at }),
      );
      if (!isCurrent) return;
      setPoll({
        id: question ? [questionId, seed, scenario.id.slice(0, MAX_ID_CHARS)].join('/') : '',
        link,
        question: toLineOfText(question?.prompt ?? []),
        options: question?.options.map(({ label }) => toLineOfText(label)) ?? [],
        reasons: question?.options.map(({ reason }) => toLineOfText(reason)),
        answer: question?.answer ?? undefined,
      });
    }
    // Errors are ignored here, because the page already reports a crashed simulation.
    publish().catch(() => undefined);
    return () => {
      isCurrent = false;
    };
  }, [isReady, store, session, opened, part, question, tryCount, progress.answeredCount]);
  const { ballot, showVotes } = useClassPoll(page, poll);
  const allowsCharacters = useOrreryState(({ view }) => view.letterKeys);
  useKeyboard(findVotesKey, () => showVotes?.(), allowsCharacters && showVotes !== null);
  return { ballot: part === null ? null : ballot, showVotes };
}
