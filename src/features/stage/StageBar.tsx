/**
 * Fills the bar for a run: its story's marks, Change and Break, Undo, and the user's latest command.
 * The timeline opens above it.
 *
 * With tries, Change and Break get buttons only after one has been opened from the menu, so the
 * home page loads no action definitions before a touch.
 */

import './stageBar.css';
import { type ReactElement, type ReactNode, useEffect, useState } from 'react';
import { MenuButton, MenuGroup } from '../../components/Dropdown';
import { lazyComponent } from '../../hooks/lazyModule';
import { useAsync } from '../../hooks/useAsync';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import {
  findComparisonTarget,
  hasTries,
  isCalmStage,
  isDockClosed,
} from '../../store/actionSelectors';
import { showsCaptions } from '../../store/captions';
import { hasPrompt } from '../../store/hasPrompt';
import {
  getStagePanel,
  hasStageToItself,
  listSwitchPanels,
  showMainPanel,
  showsCharts,
} from '../../store/panelSelectors';
import { isFollowingStory } from '../../store/sharedStory';
import { Bar, ToolButton } from '../tools/bar/Bar';
import { useCommandRunner } from '../tools/command-steps/useCommandRunner';
import { RunButtons } from '../tools/story/RunButtons';
import { replayStory } from '../tools/story/replayStory';
import { SpeedSelect } from '../tools/story/SpeedSelect';
import { StoryTrack } from '../tools/story/StoryTrack';
import { Clock, showsUsersBand, Timeline } from '../tools/timeline/Timeline';
import { timelineTexts } from '../tools/timeline/texts';
import { preloadComparison } from './comparisonParts';
import { ViewButton } from './Header';
import { showsTimeline } from './showsTimeline';
import { useWorkspaceTexts } from './texts';

// Viewing comes before acting, so the action definitions load after the first picture.
const BranchChip = lazyComponent(() => import('../tools/actions/BranchChip'));
const LatestCommand = lazyComponent(() => import('./LatestCommand'));

interface StageBarProps {
  /** False in an embedded page, which has no terminal panel and no share dialog. */
  readonly hasDock: boolean;
  /** False if a lab hides the other pictures. */
  readonly hasViews: boolean;
  /** If true, the less common controls move into the menu. */
  readonly isShort: boolean;
  /** True if the picture needs all of the available height. */
  readonly isHeightLimited: boolean;
  /** The Change and Break menus. */
  readonly menus?: ReactNode;
  readonly mainButton?: ReactNode;
}

export function StageBar(props: StageBarProps): ReactElement {
  const { hasDock, hasViews, isShort, isHeightLimited, menus, mainButton } = props;
  // A command plays step by step only while the controls that can pause it are shown.
  useCommandRunner();
  const { labRules } = useOrrery();
  const texts = useWorkspaceTexts();
  const labels = timelineTexts[useOrreryState(({ view }) => view.lang)];
  const hasTimeline = useOrreryState(showsTimeline);
  // A what-if with users opens the timeline automatically, but has no room for the branch chip. So
  // check whether the user has opened it.
  const isTimelineChosen = useOrreryState(({ view }) => view.timelineOpen === true);
  const hasClock = useOrreryState((state) => hasTimeline && showsUsersBand(state, isHeightLimited));
  // A lab has its Share button in its header, and has no branches.
  const isOwnRun = hasDock && labRules === undefined;
  const isCalm = useOrreryState(isCalmStage);
  const isMenuOpen = useOrreryState(({ view }) => view.actionMenu !== null || view.proposing);
  const [wasMenuOpened, setMenuOpened] = useState(false);
  if (isMenuOpen && !wasMenuOpened) setMenuOpened(true);
  const hasMenus = !isCalm || wasMenuOpened;
  const isTerminalClosed = useOrreryState((state) => !labRules && isDockClosed(state));
  const hasTerminalButton = useOrreryState(hasPrompt) && hasDock && isTerminalClosed;
  // Do not repeat a typed command that the open terminal already shows.
  const hasCommand = useOrreryState(
    (state) =>
      (isOwnRun || isCalm) &&
      (state.run?.input.actions.length ?? 0) > 0 &&
      (isTerminalClosed || showsCaptions(state)),
  );
  const command = hasCommand && <LatestCommand hasDock={hasDock} />;
  const shortCommand = isShort && command && <div data-closes>{command}</div>;
  const terminalButton = hasTerminalButton && (
    <ViewButton
      className={isShort ? 'btn' : 'bar-prompt'}
      aria-label={texts.openTerminal}
      title={texts.openTerminal}
      changes={{ dock: 'terminal', maximized: false }}
    >
      <code aria-hidden="true">$</code> <span>{texts.openTerminal}</span>
    </ViewButton>
  );
  const tools = (
    <>
      {(hasDock || isCalm) && <UndoButton />}
      {isShort && terminalButton}
    </>
  );
  // In a short bar, the main button takes their room.
  const areToolsInMenu = isShort && Boolean(mainButton);
  return (
    <section
      className="stage-bar"
      id="timeline"
      tabIndex={-1}
      data-panel="timeline"
      aria-label={labels.timeline}
    >
      {hasTimeline && <Timeline isHeightLimited={isHeightLimited} />}
      <Bar
        isShort={isShort}
        buttons={<RunButtons />}
        track={<StoryTrack isShort={isShort} />}
        speed={<SpeedSelect />}
        tools={
          <>
            {hasClock && <Clock />}
            {isOwnRun && (!isCalm || (isTimelineChosen && !isShort)) && <BranchChip />}
            {hasMenus && menus && <div className="stage-menus">{menus}</div>}
            {labRules === undefined && <CompareButton />}
            {!areToolsInMenu && tools}
          </>
        }
        hasShare={isOwnRun}
        menu={
          (hasDock || isCalm || isShort) &&
          labRules === undefined && (
            <>
              {areToolsInMenu && tools}
              <StartAgainButton />
            </>
          )
        }
        menuGroups={
          (hasDock || shortCommand) && (
            <>
              {hasDock && <ToolEntries hasMenuEntries={isOwnRun} hasViews={hasViews} />}
              {hasDock && <PaceEntries />}
              {shortCommand}
            </>
          )
        }
        end={
          <>
            {!isShort && (command || terminalButton || (isCalm && !hasDock)) && (
              <div className="bar-command">
                {command}
                {terminalButton}
              </div>
            )}
            {mainButton}
          </>
        }
      />
    </section>
  );
}

function CompareButton(): ReactNode {
  const { session } = useOrrery();
  const texts = useWorkspaceTexts();
  const isOpen = useOrreryState(({ comparison }) => comparison !== null);
  const target = useOrreryState(findComparisonTarget);
  const isOffered = target !== null;
  useEffect(() => {
    if (isOffered) preloadComparison();
  }, [isOffered]);
  if (!isOffered && !isOpen) return null;
  return (
    <ToolButton
      icon="compare"
      text={texts.compare}
      data-compare
      aria-pressed={isOpen}
      onClick={() => void session.compareWith(isOpen ? null : target)}
    />
  );
}

function UndoButton(): ReactElement {
  const { store, session } = useOrrery();
  const { undo } = useWorkspaceTexts();
  const lang = useOrreryState(({ view }) => view.lang);
  // Prefer the requested run's history, so that Undo works before the worker has replied.
  const last = useOrreryState(({ request, branches }) =>
    (request.run?.branches ?? branches).past.at(-1),
  );
  const canUndo = last !== undefined;
  // Naming an edit needs the actions' definitions, which an untouched page does not load.
  const { data: names } = useAsync(
    () => (canUndo ? import('../tools/actions/branchTexts') : null),
    [canUndo],
    { keepsPrevious: true },
  );
  const buttons = names?.selectChallengeButtons(store.getState());
  const label =
    last &&
    names?.branchTexts[lang].undo(
      names.describeBranchEdit(last.edit, last.branchSet.list, lang, buttons),
    );
  return (
    <ToolButton
      icon="undo"
      text={undo}
      label={label}
      data-undo
      disabled={!canUndo}
      onClick={() => void session.undo()}
    />
  );
}

function StartAgainButton(): ReactElement {
  const { store, session } = useOrrery();
  const hasUserActed = useOrreryState(({ run }) => (run?.input.actions.length ?? 0) > 0);
  // A received story starts again at its own beginning.
  const isFollowing = useOrreryState(isFollowingStory);
  return (
    <MenuButton
      disabled={!hasUserActed}
      onClick={() =>
        void (isFollowing ? replayStory({ store, session }) : session.returnToOriginalRun())
      }
    >
      {useWorkspaceTexts().startAgain}
    </MenuButton>
  );
}

interface ToolEntriesProps extends Pick<StageBarProps, 'hasViews'> {
  readonly hasMenuEntries: boolean;
}

/** The menu entries for the timeline, Change and Break, and the run's other pictures. */
function ToolEntries({ hasMenuEntries, hasViews }: ToolEntriesProps): ReactElement {
  const texts = useWorkspaceTexts();
  const lang = useOrreryState(({ view }) => view.lang);
  const hasTimeline = useOrreryState(showsTimeline);
  const needsTimeline = useOrreryState((state) => !hasTries(state) && showsCharts(state));
  return (
    <div className="menu-list">
      <ViewButton
        aria-pressed={hasTimeline}
        disabled={needsTimeline}
        changes={hasTimeline ? { timelineOpen: false, marksOpen: false } : { timelineOpen: true }}
      >
        {timelineTexts[lang].timeline}
      </ViewButton>
      {hasMenuEntries &&
        (['change', 'break'] as const).map((actionMenu) => (
          <ViewButton key={actionMenu} changes={{ actionMenu }}>
            {texts.actionMenus[actionMenu]}
          </ViewButton>
        ))}
      {hasViews && <PictureEntries />}
    </div>
  );
}

/**
 * Lists the run's other pictures. Each entry switches between its picture and the run's main one.
 */
function PictureEntries(): ReactNode {
  const { store } = useOrrery();
  const view = useOrreryState((state) => state.view);
  const place = useOrreryState((state) => state.place);
  const run = useOrreryState((state) => state.run);
  const [own, ...others] = listSwitchPanels({ place, run, view });
  const shown = getStagePanel({ place, run, view });
  // Hide the entries if another picture has taken over the stage, because none would lead back to
  // it.
  if (!own || (shown && shown !== own && hasStageToItself({ run }, shown.name))) return null;
  return others.map((panel) => (
    <MenuButton
      key={panel.name}
      aria-pressed={panel === shown}
      onClick={() => showMainPanel(store, (panel === shown ? own : panel).name)}
    >
      {panel.title[view.lang]}
    </MenuButton>
  ));
}

function PaceEntries(): ReactElement {
  const { lang, pace } = useOrreryState(({ view }) => view);
  const texts = timelineTexts[lang];
  return (
    <MenuGroup title={texts.pace}>
      {(['steps', 'real'] as const).map((option) => (
        <ViewButton key={option} aria-pressed={pace === option} changes={{ pace: option }}>
          {texts.paces[option]}
        </ViewButton>
      ))}
    </MenuGroup>
  );
}
