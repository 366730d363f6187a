/** Everything that a student works with in one lab. */

import '../../viz/kit/kit.css';
import '../notices/notices.css';
import './labs.css';
import './workspace.css';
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
import { useSize } from '../../hooks/useSize';
import { hasConsole } from '../../store/actionSelectors';
import ConsoleDock from '../console/ConsoleDock';
import { runCommand } from '../playback/keyboardCommands';
import { LabNotices } from './LabNotices';
import { LabStage } from './LabStage';
import { createLabRun, type LabRun } from './labRun';
import type { Attempt, OpenedLab } from './openLab';
import { type LabMode, TaskPane } from './TaskPane';
import { type ChecklistState, useChecklist } from './useChecklist';
import { WorkTimeline } from './WorkTimeline';

const ManifestsDialog = lazyComponent(() => import('../manifests/ManifestsDialog'));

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
  /** Rendered below the goals, where `useOrrery` gives the lab's own store and session. */
  readonly renderExtra?: (state: ChecklistState) => ReactNode;
}

/** Below this width in pixels, the task is above the cluster instead of beside it. */
const MIN_COLUMNS_WIDTH = 900;
const MIN_COLUMNS_HEIGHT = 480;
/** Below this width, the map's cards stack. */
const MIN_DESKTOP_WIDTH = 640;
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
        <Workspace {...props} run={run} />
      </OrreryContext>
    )
  );
}

/** Explore's other shortcuts would lead into the setup or to actions that a lab forbids. */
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

function Workspace({ run, ...props }: LabWorkspaceProps & { readonly run: LabRun }) {
  const { opened, replayed = null, mode = 'practice', renderExtra } = props;
  const { store, session } = useOrrery();
  const [root, size] = useSize<HTMLDivElement>();
  const checklistState = useChecklist(opened.lab);
  const [isRevealed, setRevealed] = useState(false);
  const manifests = useOrreryState(({ view }) => view.manifests);
  const isConsoleShown = useOrreryState(hasConsole);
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

  const { width = MIN_COLUMNS_WIDTH, height = MIN_COLUMNS_HEIGHT } = size ?? {};
  const isStacked = width < MIN_COLUMNS_WIDTH || height < MIN_COLUMNS_HEIGHT;
  const layout = width < MIN_DESKTOP_WIDTH ? 'article' : 'study';
  const Main = mode === 'preview' ? 'div' : 'main';
  const dock = isConsoleShown && <ConsoleDock layout={isStacked ? 'article' : layout} />;
  return (
    <Main
      ref={root}
      className={`labs-workspace ${isStacked ? 'stacked' : 'side-by-side'}`}
      data-lab={opened.scenario.id}
      data-seed={opened.seed}
      data-busy={isBusy}
      onKeyDown={onKeyDown}
    >
      <TaskPane
        opened={opened}
        mode={mode}
        isSaved={replayed === null && mode !== 'preview'}
        state={checklistState}
        onReveal={setRevealed}
      >
        {renderExtra?.(checklistState)}
      </TaskPane>
      <div className="labs-bench">
        <LabNotices opened={opened} replayed={replayed} isPreview={mode === 'preview'} />
        {isStacked && dock}
        {isStacked && <WorkTimeline start={opened.lab.start} onStartOver={run.startOver} />}
        <LabStage
          opened={opened}
          layout={layout}
          canOpenComponents={isRevealed || replayed !== null}
          hasLink={mode === 'practice'}
          id={mode === 'preview' ? undefined : 'stage'}
        />
        {!isStacked && <WorkTimeline start={opened.lab.start} onStartOver={run.startOver} />}
        {!isStacked && dock}
      </div>
      {manifests !== null && <ManifestsDialog request={manifests} />}
    </Main>
  );
}
