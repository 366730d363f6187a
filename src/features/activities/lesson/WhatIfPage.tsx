/**
 * The page on which the user tries their own action on a lesson step's figure (a "what-if"). It has
 * a button that returns to the step.
 */

import './whatIf.css';
import { type ReactElement, useCallback, useEffect } from 'react';
import {
  type Command,
  type CommandFinder,
  findRunCommand,
  useKeyboard,
} from '../../../hooks/keymap';
import { useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import { NOTES_PAGE } from '../../../store/appLocation';
import type { State } from '../../../store/store';
import { getWhatIf } from '../../../store/whatIf';
import { Notice } from '../../session/notices/Notice';
import { switchToLesson } from '../../session/playback/switchMode';
import { getStepPosition } from '../../session/playback/trackSegments';
import { Header } from '../../stage/Header';
import { runCommand } from '../../stage/keyboardCommands';
import { SettingsGroups } from '../../stage/SettingsGroups';
import { Workspace } from '../../stage/Workspace';
import { MainButton } from '../../tools/bar/MainButton';
import { useFeed } from '../../tools/timeline/useFeed';
import { summaryTexts } from './summaryTexts';

export const whatIfTexts = {
  en: {
    title: 'What if?',
    back: (number: number) => `Back to step ${number}`,
    backToNotes: 'Back to the notes',
    scripted: (action: string) => `Meanwhile, the lesson did this: ${action}`,
  },
  ko: {
    title: '이렇게 하면?',
    back: (number: number) => `${number}단계로 돌아가기`,
    backToNotes: '노트로 돌아가기',
    scripted: (action: string) => `그사이 레슨이 실행한 동작: ${action}`,
  },
};

export default function WhatIfPage(): ReactElement {
  const { store, session, address } = useOrrery();
  const lang = useOrreryState(({ view }) => view.lang);
  const title = useOrreryState((state) => getWhatIf(state)?.lesson.scenario.title[lang]);
  const letterKeys = useOrreryState(({ view }) => view.letterKeys);
  const goBack = useCallback(() => {
    const section = getWhatIf(store.getState())?.notesSection;
    if (section === undefined) void switchToLesson(store, session);
    else void address.leaveFor(`${NOTES_PAGE.link}/${section}`);
  }, [store, session, address]);
  const findEscape = useCallback<CommandFinder<true>>(
    ({ key }) => (key === 'Escape' && !hasSomethingToDismiss(store.getState())) || null,
    [store],
  );
  useKeyboard(
    findRunCommand,
    useCallback((command: Command) => runCommand(command, { store, session }), [store, session]),
    letterKeys,
  );
  useKeyboard(findEscape, goBack, true, 'first');
  useEffect(() => {
    focusPictureIfLost();
    return () => void requestAnimationFrame(focusPictureIfLost);
  }, []);
  const backLabel = useOrreryState(getBackLabel);
  return (
    <div className="run-page what-if-page">
      <Header
        isCalm
        settings={<SettingsGroups />}
        title={
          <>
            <span>{title}</span>
            <span> · </span>
            <span>{whatIfTexts[lang].title}</span>
          </>
        }
      />
      <Workspace
        notices={<Notice />}
        tools={<ScriptedActionNote />}
        mainButton={<MainButton label={backLabel} isPrimary onPress={goBack} />}
      />
    </div>
  );
}

function getBackLabel(state: State): string {
  const { lang } = state.view;
  const { lesson, step = 0, trial, notesSection } = getWhatIf(state) ?? {};
  if (lesson === undefined) return '';
  if (notesSection !== undefined) return whatIfTexts[lang].backToNotes;
  return step < lesson.scenario.lesson.length || trial
    ? whatIfTexts[lang].back(getStepPosition(lesson.scenario, step).number)
    : summaryTexts[lang].backToSummary;
}

/**
 * Whether a dialog, menu, panel or selection is open. Escape closes that before it leaves the page.
 */
function hasSomethingToDismiss({ view, selection }: State): boolean {
  if (document.querySelector('dialog[open], .menu[open], [role="listbox"]')) return true;
  return (
    selection !== null ||
    view.isBlack ||
    view.marksOpen ||
    view.cutting !== null ||
    view.dock === 'why'
  );
}

const RECENT_ACTIVITIES = 30;
/**
 * Matches `resume` actions, which are not worth mentioning: a lesson pauses a component only to
 * keep pods waiting until the user presses Run.
 */
const STAGING_ACTION = /^resume\b/;

/**
 * Names the lesson's latest scripted action, so that it is not mistaken for an effect of the user's
 * action.
 */
function ScriptedActionNote(): ReactElement {
  const lang = useOrreryState(({ view }) => view.lang);
  const actedAt = useOrreryState(({ run }) => run?.input.actions.at(-1)?.at ?? Infinity);
  const row = useFeed(RECENT_ACTIVITIES, false)?.find(
    ({ actor, at, values }) =>
      actor === 'scenario' && at > actedAt && !STAGING_ACTION.test(String(values.en)),
  );
  const action = row?.values[lang] ?? row?.values.command;
  return (
    <p className="stage-tools what-if-script" role="status">
      {action !== undefined && whatIfTexts[lang].scripted(String(action))}
    </p>
  );
}

/** Focuses the figure if the page change has removed the element that had the focus. */
function focusPictureIfLost(): void {
  if (document.activeElement === document.body)
    document.getElementById('stage')?.focus({ preventScroll: true });
}
