/**
 * Chooses and assembles the screen of an open lab: a level's game board, the multiple-choice form
 * of a guided lab in a talk, or the full workspace with task, picture and terminal.
 */

import '../../../viz/kit/kit.css';
import '../../activities/labs/labs.css';
import '../../activities/labs/task.css';
import '../../activities/labs/column.css';
import { type KeyboardEvent, useCallback, useEffect, useMemo, useState } from 'react';
import { type Command, type CommandFinder, findCommand, useKeyboard } from '../../../hooks/keymap';
import { lazyComponent } from '../../../hooks/lazyModule';
import { OrreryContext, useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import { HidesCausesContext, IsSolvedContext } from '../../../hooks/viewProps';
import { hasCausesToFind } from '../../../scenario/run/guideParts';
import { formatPosition } from '../../../store/activity';
import { getStagePanel, hasMap, showMainPanel } from '../../../store/panelSelectors';
import type { State } from '../../../store/store';
import { LabMenus } from '../../activities/labs/LabMenus';
import { LabNotices, ReplayNotice } from '../../activities/labs/LabNotices';
import { getActivityRules, useLabWork } from '../../activities/labs/labActivity';
import type { LabRun } from '../../activities/labs/labRun';
import { StageTools } from '../../activities/labs/StageTools';
import { TaskPane } from '../../activities/labs/TaskPane';
import { useChecklist } from '../../activities/labs/useChecklist';
import { useLabRun } from '../../activities/labs/useLabRun';
import { useRecovery } from '../../activities/labs/useRecovery';
import { useSlide } from '../../activities/labs/useSlide';
import type { LabWorkspaceProps } from '../../activities/labs/workspaceProps';
import { runCommand } from '../../stage/keyboardCommands';
import { LOADED_DOCK_PANELS } from '../../stage/loadedDockPanels';
import { Workspace } from '../../stage/Workspace';
import { pressInTurn, stepPastWait } from '../../tools/activity/clickerSteps';
import { useActivity } from '../../tools/activity/useActivity';
import { PromptContext } from '../../tools/console/promptContext';

const ManifestsDialog = lazyComponent(() => import('../../tools/manifests/ManifestsDialog'));
const GuidedLab = lazyComponent(() => import('../../activities/labs/GuidedLab'));
const GuidePane = lazyComponent(() => import('../../activities/guides/GuidePane'));
const LevelWorkspace = lazyComponent(() => import('../../activities/levels/LevelWorkspace'));
const TaskPrompt = lazyComponent(() => import('../../activities/labs/TaskPrompt'));

const NO_WORK = { actions: [] };

export function LabWorkspace(props: LabWorkspaceProps) {
  const level = props.opened.lab.takeover;
  return level === undefined ? (
    <TerminalLab {...props} />
  ) : (
    <LevelWorkspace {...props} level={level} />
  );
}

function TerminalLab(props: LabWorkspaceProps) {
  const { opened, replayed } = props;
  const isMultipleChoice =
    props.mode === 'talk' && opened.lab.isGuided && opened.lab.parts === undefined;
  const run = useLabRun(opened, getActivityRules(props).savesWork ? null : (replayed ?? NO_WORK));
  return (
    run !== null && (
      <OrreryContext value={run.orrery}>
        {isMultipleChoice ? <MultipleChoiceLab {...props} /> : <RunningLab {...props} run={run} />}
      </OrreryContext>
    )
  );
}

const isRunBusy = ({ playback }: State) =>
  playback.state === 'loading' || playback.state === 'seeking';

/** In a talk, a guided lab has choices instead of a terminal, and no shortcut but the black screen. */
function MultipleChoiceLab(props: LabWorkspaceProps) {
  const { opened } = props;
  const orrery = useOrrery();
  const state = useChecklist(opened.lab);
  const isBusy = useOrreryState(isRunBusy);
  useKeyboard(
    (...input) => (findCommand(...input) === 'black' ? 'black' : null),
    () => runCommand('black', orrery),
    useOrreryState(({ view }) => view.letterKeys && view.presenting !== null),
  );
  return (
    <div
      className="labs-workspace"
      data-lab={opened.scenario.id}
      data-seed={opened.seed}
      data-busy={isBusy}
    >
      <GuidedLab opened={opened} rules={getActivityRules(props)} state={state} />
    </div>
  );
}

/** The other shortcuts would lead into the setup or to actions that a lab forbids. */
const LAB_COMMANDS: readonly Command[] = [
  'playPause',
  'stepBack',
  'stepForward',
  'start',
  'slower',
  'faster',
  'undo',
  'redo',
  'console',
  'inspector',
  'table',
  'black',
];

const findLabCommand: CommandFinder<Command> = (keystroke, allowsCharacters) => {
  const command = findCommand(keystroke, allowsCharacters);
  return command !== null && LAB_COMMANDS.includes(command) ? command : null;
};

interface RunningLabProps extends LabWorkspaceProps {
  readonly run: LabRun;
}

function RunningLab({ run, ...props }: RunningLabProps) {
  const { opened, replayed = null, hasTitle = true, renderExtra } = props;
  const rules = getActivityRules(props);
  const orrery = useOrrery();
  const { store, session } = orrery;
  const isGuide = opened.lab.parts !== undefined;
  const judged = useChecklist(opened.lab);
  const checklistState = useRecovery(opened.lab, judged);
  const [isRevealed, setRevealed] = useState(false);
  const manifests = useOrreryState(({ view }) => view.manifests);
  const mayShowCauses = opened.lab.isGuided || !hasCausesToFind(opened.lab);
  // `isBare` hides the components' detail panels, whose explanations would give the solution away.
  const isBare = useOrreryState(hasMap) && !isRevealed && replayed === null && !mayShowCauses;
  const firstPanel = opened.lab.opensOn ?? 'cluster';
  useEffect(() => {
    const shown = getStagePanel(store.getState())?.name;
    if (isBare && shown !== 'machines' && shown !== 'charts') showMainPanel(store, firstPanel);
  }, [store, isBare, firstPanel]);
  const slide = useSlide(opened);
  const work = useLabWork(opened);
  const playNextStep = () => pressInTurn(orrery, (inTurn) => stepPastWait(inTurn, 1));
  const showPreviousStep = () => pressInTurn(orrery, (inTurn) => stepPastWait(inTurn, -1));
  const isLoaded = useOrreryState((state) => state.run !== null);
  // Each change of the position sends the class a link with the commands so far.
  const position = isLoaded ? formatPosition(`c${work.changeCount}`, opened.seed, work.id) : '';
  // `GuidePane` has steps of its own, so it is the activity itself.
  useActivity(
    isGuide
      ? null
      : { ...work, kind: 'lab', rules, position, next: playNextStep, back: showPreviousStep },
  );
  const isSolved = checklistState.judgment?.passed === true;
  const prompt = useMemo(() => {
    const { lab } = opened;
    // A guide's own commands take the place of the terminal's examples.
    if (lab.parts !== undefined) return false;
    return lab.isGuided || lab.draft !== undefined ? <TaskPrompt {...{ lab, isSolved }} /> : null;
  }, [opened, isSolved]);
  const isBusy = useOrreryState(isRunBusy);
  const handleCommand = useCallback(
    (command: Command) => {
      // The "." key blacks out the screen, but only while presenting, as a student may hit it by
      // mistake.
      if (command !== 'black' || store.getState().view.presenting !== null)
        runCommand(command, { store, session });
    },
    [store, session],
  );
  useKeyboard(
    findLabCommand,
    handleCommand,
    useOrreryState(({ view }) => view.letterKeys),
  );

  // Handle Escape before it bubbles up to the page's listener on `window`.
  function onKeyDown({ key, target, defaultPrevented }: KeyboardEvent): void {
    const isInDialog = target instanceof Element && target.closest('dialog') !== null;
    if (key === 'Escape' && !defaultPrevented && !isInDialog) handleCommand('escape');
  }

  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: it only handles keys that bubble from its controls
    <div
      className="labs-workspace"
      data-lab={opened.scenario.id}
      data-seed={opened.seed}
      data-busy={isBusy}
      onKeyDown={onKeyDown}
    >
      {replayed !== null && rules.hasLinks && <ReplayNotice opened={opened} />}
      <PromptContext value={prompt}>
        <HidesCausesContext value={isBare}>
          <IsSolvedContext value={isSolved && !isGuide}>
            <Workspace
              dockPanels={LOADED_DOCK_PANELS}
              task={
                isGuide ? (
                  <GuidePane {...{ opened, rules, hasTitle, slide }} state={checklistState}>
                    {renderExtra?.(judged)}
                  </GuidePane>
                ) : (
                  <TaskPane
                    {...{ opened, rules, hasTitle }}
                    state={checklistState}
                    onReveal={setRevealed}
                    onStartOver={run.startOver}
                  >
                    {renderExtra?.(judged)}
                  </TaskPane>
                )
              }
              hasTaskAside={!isGuide && opened.scenario.cluster.kube !== null}
              slide={slide}
              menus={<LabMenus opened={opened} onStartOver={run.startOver} />}
              tools={<StageTools lab={opened.lab} />}
              notices={<LabNotices opened={opened} replayed={replayed} />}
              isBare={isBare}
              revealsCauses={isRevealed || (isGuide && opened.lab.assigned === undefined)}
              isNested={rules.isNested}
            />
          </IsSolvedContext>
        </HidesCausesContext>
      </PromptContext>
      {manifests !== null && <ManifestsDialog request={manifests} />}
    </div>
  );
}
