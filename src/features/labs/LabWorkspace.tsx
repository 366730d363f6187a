/** Everything that a student works with in one lab. */

import '../../viz/kit/kit.css';
import './labs.css';
import './task.css';
import {
  type KeyboardEvent,
  type ReactNode,
  useCallback,
  useEffect,
  useMemo,
  useState,
} from 'react';
import { type Command, type CommandFinder, findCommand, useKeyboard } from '../../hooks/keymap';
import { lazyComponent } from '../../hooks/lazyModule';
import { OrreryContext, useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { HidesCausesContext } from '../../hooks/viewProps';
import { getStagePanel, hasMap, showMainPanel } from '../../store/panelSelectors';
import { PromptContext } from '../console/promptContext';
import { runCommand } from '../playback/keyboardCommands';
import { Workspace } from '../workspace/Workspace';
import { LabMenus } from './LabMenus';
import { LabNotices, ReplayNotice } from './LabNotices';
import { createLabRun, type LabRun } from './labRun';
import type { Attempt, OpenedLab } from './openLab';
import { type LabMode, TaskPane } from './TaskPane';
import { type ChecklistState, useChecklist } from './useChecklist';
import { useSlide } from './useSlide';

const ManifestsDialog = lazyComponent(() => import('../manifests/ManifestsDialog'));
const StageTools = lazyComponent(() => import('./StageTools'));
const TaskPrompt = lazyComponent(() => import('./TaskPrompt'));

export interface LabWorkspaceProps {
  /** Another object starts another run. */
  readonly opened: OpenedLab;
  /** An attempt to replay. Without one, the student's own work is opened and saved. */
  readonly replayed?: Attempt | null;
  /**
   * `exam` has no hints, solution or links. `assignment` has hints, but no solution or links.
   * `preview` has everything, and saves nothing.
   */
  readonly mode?: LabMode;
  /** False if the page's header names the lab. */
  readonly hasTitle?: boolean;
  /** Rendered below the task's text, where `useOrrery` gives the lab's own store and session. */
  readonly renderExtra?: (state: ChecklistState) => ReactNode;
}

const NO_WORK = { actions: [] };

export function LabWorkspace(props: LabWorkspaceProps) {
  const { opened, replayed = null, mode } = props;
  const page = useOrrery();
  const run = useMemo(
    () => createLabRun(page, opened, replayed ?? (mode === 'preview' ? NO_WORK : null)),
    [page, opened, replayed, mode],
  );
  const [started, setStarted] = useState<LabRun | null>(null);
  useEffect(() => {
    setStarted(run);
    return run.start();
  }, [run]);
  return (
    started === run && (
      <OrreryContext value={run.orrery}>
        <RunningLab {...props} run={run} />
      </OrreryContext>
    )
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
];

const findLabCommand: CommandFinder<Command> = (keystroke, allowsCharacters) => {
  const command = findCommand(keystroke, allowsCharacters);
  return command !== null && LAB_COMMANDS.includes(command) ? command : null;
};

function RunningLab({ run, ...props }: LabWorkspaceProps & { readonly run: LabRun }) {
  const { opened, replayed = null, mode = 'practice', hasTitle = true, renderExtra } = props;
  const { store, session } = useOrrery();
  const checklistState = useChecklist(opened.lab);
  const [isRevealed, setRevealed] = useState(false);
  const manifests = useOrreryState(({ view }) => view.manifests);
  // An open component explains its decisions, which would solve the lab.
  const isBare = useOrreryState(hasMap) && !isRevealed && replayed === null && !opened.lab.isGuided;
  useEffect(() => {
    if (isBare && getStagePanel(store.getState())?.name !== 'machines')
      showMainPanel(store, 'cluster');
  }, [store, isBare]);
  const slide = useSlide(opened.lab);
  const isSolved = checklistState.judgment?.passed === true;
  const prompt = useMemo(() => {
    const { lab } = opened;
    return lab.isGuided || lab.draft !== undefined ? (
      <TaskPrompt lab={lab} isSolved={isSolved} />
    ) : null;
  }, [opened, isSolved]);
  const isBusy = useOrreryState(
    ({ playback }) => playback.state === 'loading' || playback.state === 'seeking',
  );
  const handleCommand = useCallback(
    (command: Command) => runCommand(command, { store, session }),
    [store, session],
  );
  useKeyboard(
    findLabCommand,
    handleCommand,
    useOrreryState(({ view }) => view.letterKeys),
  );

  // The page takes Escape at the window, so it is handled on its way there.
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
      {replayed !== null && mode !== 'preview' && <ReplayNotice opened={opened} />}
      <PromptContext value={prompt}>
        <HidesCausesContext value={isBare}>
          <Workspace
            task={
              <TaskPane
                {...{ opened, mode, hasTitle }}
                isSaved={replayed === null && mode !== 'preview'}
                state={checklistState}
                onReveal={setRevealed}
                onStartOver={run.startOver}
              >
                {renderExtra?.(checklistState)}
              </TaskPane>
            }
            slide={slide}
            menus={<LabMenus opened={opened} onStartOver={run.startOver} />}
            tools={<StageTools lab={opened.lab} />}
            notices={
              <LabNotices opened={opened} replayed={replayed} isPreview={mode === 'preview'} />
            }
            isBare={isBare}
            isNested={mode === 'preview'}
          />
        </HidesCausesContext>
      </PromptContext>
      {manifests !== null && <ManifestsDialog request={manifests} />}
    </div>
  );
}
