/** A guided lab in a talk: the class votes on the next step, and the presenter's Next runs it. */

import './guidedLab.css';
import { useLayoutEffect, useMemo, useRef } from 'react';
import { flushSync } from 'react-dom';
import { QuestionOptions } from '../../components/QuestionOptions';
import { type Orrery, useOrrery, useOrreryState, usePageStore } from '../../hooks/useOrrery';
import type { Lang } from '../../i18n/text';
import { formatCommand } from '../../scenario/labs/formatCommand';
import type { UserAction } from '../../scenario/types';
import { type ActivityRules, type Answer, formatPosition } from '../../store/activity';
import {
  playNextCommandStep,
  pressInTurn,
  scrollOnward,
  showPreviousCommandStep,
} from '../activity/clickerSteps';
import { findClassChoice } from '../activity/poll';
import { useActivity } from '../activity/useActivity';
import type { OpenedLab } from '../saved-work/openLab';
import type { Slide } from '../workspace/Dock';
import { useLabWork } from './labActivity';
import { useLabTexts } from './labTexts';
import { performActions } from './performActions';
import { listChoices, TALK_CHOICE_SEED } from './taskInput';
import type { ChecklistState } from './useChecklist';

interface Props {
  readonly opened: OpenedLab;
  readonly rules: ActivityRules;
  readonly state: ChecklistState;
  /** Opens and closes the task's text over the cluster's picture. Set only when presenting. */
  readonly slide: Slide | undefined;
}

/** Before an audience, it lists the steps to pick from. Otherwise the terminal does. */
export default function GuidedLab({ opened, rules, state, slide }: Props) {
  const { lab, seed, scenario } = opened;
  const orrery = useOrrery();
  const { store } = orrery;
  const page = usePageStore();
  const { pickOne } = useLabTexts();
  const lang = useOrreryState(({ view }) => view.lang);
  const isLoaded = useOrreryState(({ run }) => run !== null);
  const choices = useMemo(() => listChoices(lab, TALK_CHOICE_SEED), [lab]);
  const isSolved = state.judgment?.passed === true;
  const listActions = () => store.getState().run?.input.actions ?? [];

  // `next` waits for its turn first, and then needs the goals as they are by that time.
  const latestState = useRef(state);
  useLayoutEffect(() => {
    latestState.current = state;
  });

  async function back(inTurn: Orrery): Promise<boolean> {
    if (listActions().length === 0) return false;
    if (!showPreviousCommandStep(inTurn)) await inTurn.session.undo();
    return true;
  }

  async function next(inTurn: Orrery): Promise<boolean> {
    const checks = latestState.current;
    const pane = document.querySelector<HTMLElement>('.workspace-task');
    const isTaskHidden = pane !== null && getComputedStyle(pane).visibility === 'hidden';
    // After the command's last step, a press picks the next command instead of playing further.
    const hasNextCommand = true;
    if (playNextCommandStep(inTurn, hasNextCommand) || checks.isJudging) return true;
    // After a command's steps, the class sees the goals and the steps to pick from again.
    if (isTaskHidden) {
      // Rendered synchronously, so that a press that is already queued sees the task as visible.
      flushSync(() => slide?.onChange(true));
      return true;
    }
    if (checks.judgment?.passed) return scrollOnward(pane);
    const done = listActions().map(toCommand);
    const nextStep =
      choices[findClassChoice(page.getState()) ?? -1] ??
      lab.solution.find((step) => !done.includes(toCommand(step)));
    if (nextStep !== undefined) {
      await performActions(inTurn, lab, [nextStep.action]);
      return true;
    }
    // All steps have run. One more press checks the goals, and the next leaves the lab.
    if (checks.judgment !== null) return false;
    checks.judge();
    return true;
  }

  useActivity({
    ...useLabWork(opened),
    kind: 'lab',
    rules,
    position: isLoaded ? formatPosition(`p${state.actions.length}`, seed, scenario.id) : '',
    question: isSolved ? null : { text: pickOne, options: choices.map(({ text }) => quote(text)) },
    answers: listAnswers(opened, state, lang),
    next: () => pressInTurn(orrery, next),
    back: () => pressInTurn(orrery, back),
  });

  if (slide === undefined || isSolved) return null;
  return (
    <QuestionOptions
      className="talk-picks"
      legend={pickOne}
      options={choices.map(({ text }) => ({ label: <code lang="en">{text}</code> }))}
      onChoose={(i) => choices[i] && void performActions(orrery, lab, [choices[i].action])}
    />
  );
}

const toCommand = ({ action }: UserAction) => formatCommand(action, 'en');
const quote = (command: string) => `\`${command}\``;

/**
 * Returns the lab's result, once it is solved or has a mistake: a command that occurs in one of the
 * lab's known wrong attempts, and not in its solution.
 */
function listAnswers(
  { scenario, lab }: OpenedLab,
  { actions, judgment }: ChecklistState,
  lang: Lang,
): readonly Answer[] {
  const solutionCommands = lab.solution.map(toCommand);
  const wrongCommands = lab.wrong.flatMap((attempt) => attempt.actions.map(toCommand));
  const mistake = actions
    .map(toCommand)
    .find((command) => wrongCommands.includes(command) && !solutionCommands.includes(command));
  if (mistake === undefined && !judgment?.passed) return [];
  return [
    {
      id: 'lab',
      question: scenario.title[lang],
      chosen: mistake === undefined ? '' : quote(mistake),
      correct: solutionCommands.map(quote).join(', '),
      isRight: mistake === undefined,
    },
  ];
}
