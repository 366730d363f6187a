/**
 * Runs a guided lab, whose steps are picked from a list, in front of a class: the class votes on
 * the next step, and the presenter's clicker runs it.
 */

import { useCallback, useEffect, useLayoutEffect, useMemo, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { formatLink } from '../../protocols/link/link';
import { formatCommand } from '../../scenario/labs/formatCommand';
import type { Lab } from '../../scenario/labs/types';
import type { UserAction } from '../../scenario/types';
import type { Store } from '../../store/store';
import type { LevelPoll } from '../../store/view';
import { getWork } from '../labs/AttemptLink';
import { useLabTexts } from '../labs/labTexts';
import { buildLabLink, type OpenedLab } from '../labs/openLab';
import { performActions } from '../labs/performActions';
import type { Choice } from '../labs/taskInput';
import type { ChecklistState } from '../labs/useChecklist';
import type { Slide } from '../workspace/Dock';
import {
  type ClickHandler,
  playNextCommandStep,
  scrollOnward,
  showPreviousCommandStep,
} from './clicks';
import { formatPollId, useClassPoll } from './useClassPoll';
import { useTalkAnswer } from './useTalkAnswer';

export interface GuidedLabInTalk {
  /** The page's store. */
  readonly page: Store;
  readonly opened: OpenedLab;
  readonly state: ChecklistState;
  /** Opens and closes the task's text over the cluster's picture. Set only when presenting. */
  readonly slide: Slide | undefined;
}

/**
 * `choices` are the steps to pick from. Returns the clicker's handler, and a function that shows
 * the votes.
 */
export function useGuidedLab(props: GuidedLabInTalk, choices: readonly Choice[]) {
  const { page, opened, state } = props;
  const orrery = useOrrery();
  const poll = usePickPoll(opened, state, choices);
  const { showVotes, findClassChoice } = useClassPoll(page, poll);
  useRecordedResult(opened, state);
  // The handler awaits the session first, so it reads the props from a ref to get current ones.
  const latestProps = useRef(props);
  useLayoutEffect(() => {
    latestProps.current = props;
  });
  const onClick = useCallback<ClickHandler>(
    async (direction) => {
      const { session, store } = orrery;
      await session.waitForEdits();
      await session.waitUntilSettled();
      const { state: checks, slide } = latestProps.current;
      const actions = store.getState().run?.input.actions ?? [];
      if (direction < 0) {
        if (actions.length === 0) return false;
        if (!showPreviousCommandStep(orrery)) await session.undo();
        return true;
      }
      const pane = document.querySelector<HTMLElement>('.workspace-task');
      const isTaskHidden = pane !== null && getComputedStyle(pane).visibility === 'hidden';
      // After the command's last step, a press picks the next command instead of playing further.
      const hasNextCommand = true;
      if (playNextCommandStep(orrery, hasNextCommand) || checks.isJudging) return true;
      // After a command's steps, the class sees the goals and the steps to pick from again.
      if (isTaskHidden) {
        // Rendered synchronously, so that a press that is already queued sees the task as visible.
        flushSync(() => slide?.onChange(true));
        return true;
      }
      if (checks.judgment?.passed) return scrollOnward(pane);
      const classChoice = findClassChoice();
      const votedStep = classChoice === null ? undefined : choices[classChoice];
      const nextStep = votedStep ?? findNextStep(opened.lab, actions);
      if (nextStep !== undefined) {
        await performActions(orrery, opened.lab, [nextStep.action]);
        return true;
      }
      // All steps have run. One more press checks the goals, and the next leaves the lab.
      if (checks.judgment !== null) return false;
      checks.judge();
      return true;
    },
    [orrery, opened, choices, findClassChoice],
  );
  return { onClick, showVotes };
}

const toCommand = ({ action }: UserAction) => formatCommand(action, 'en');

/** Returns the first step of the lab's solution that has not been run yet. */
function findNextStep({ solution }: Lab, actions: readonly UserAction[]): UserAction | undefined {
  const done = actions.map(toCommand);
  return solution.find((step) => !done.includes(toCommand(step)));
}

/** Returns the poll on which step to run next, or null until the poll's link has been built. */
function usePickPoll(
  opened: OpenedLab,
  state: ChecklistState,
  choices: readonly Choice[],
): LevelPoll | null {
  const { store } = useOrrery();
  const { pickOne } = useLabTexts();
  const [link, setLink] = useState<string | null>(null);
  const { actions } = state;
  // biome-ignore lint/correctness/useExhaustiveDependencies: other actions make another link
  useEffect(() => {
    let isCurrent = true;
    void formatLink(buildLabLink(opened, getWork(store.getState()))).then(
      (text) => isCurrent && setLink(text),
    );
    return () => {
      isCurrent = false;
    };
  }, [store, opened, actions]);
  // Each step has a poll of its own, and an empty id closes the last one.
  const id = state.judgment?.passed
    ? ''
    : formatPollId(`p${actions.length}`, opened.seed, opened.scenario.id);
  return useMemo(() => {
    const options = choices.map(({ text }) => `\`${text}\``);
    return link === null ? null : { id, link, question: pickOne, options };
  }, [id, link, pickOne, choices]);
}

/**
 * Records the lab's result for the talk's last page. A mistake is a command that occurs in one of
 * the lab's known wrong attempts, and not in its solution.
 */
function useRecordedResult(
  { scenario, lab }: OpenedLab,
  { actions, judgment }: ChecklistState,
): void {
  const lang = useOrreryState(({ view }) => view.lang);
  const recordAnswer = useTalkAnswer();
  useEffect(() => {
    const solutionCommands = lab.solution.map(toCommand);
    const wrongCommands = lab.wrong.flatMap((attempt) => attempt.actions.map(toCommand));
    const mistake = actions
      .map(toCommand)
      .find((command) => wrongCommands.includes(command) && !solutionCommands.includes(command));
    if (mistake === undefined && !judgment?.passed) return;
    recordAnswer({
      id: 'lab',
      question: scenario.title[lang],
      chosen: mistake === undefined ? '' : `\`${mistake}\``,
      correct: solutionCommands.map((command) => `\`${command}\``).join(', '),
      isRight: mistake === undefined,
    });
  }, [scenario, lab, actions, judgment, lang, recordAnswer]);
}
