/**
 * The frame of every run and lab: the sentence, the picture, the bar and the dock.
 *
 * The dock has one place in the DOM, and CSS alone moves it, so a resize keeps a half-typed line.
 */

import '../../styles/actions.css';
import '../session/notices/notices.css';
import './workspace.css';
import './tries.css';
import '../tools/story/storyRow.css';
import { type ReactNode, useLayoutEffect } from 'react';
import { lazyComponent } from '../../hooks/lazyModule';
import { chooseVariant, getWindowSize } from '../../hooks/pageLayout';
import { InvitedHandleContext } from '../../hooks/touchContext';
import { RenderSlotContext, useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { HasThingCardsContext } from '../../hooks/usePanelSelection';
import { useSize } from '../../hooks/useSize';
import { useTranslate } from '../../hooks/useTexts';
import type { LayoutVariant } from '../../scenario/format/panel';
import { PANEL_MACHINES } from '../../scenario/format/panelMachines';
import { findPauseEnd } from '../../scenario/run/scriptEnd';
import { hasTries, isDockClosed } from '../../store/actionSelectors';
import { showStageFigure } from '../../store/actions/stageFigure';
import {
  closeCharts,
  getAccompaniedPanel,
  getStagePanel,
  hasMap,
  listSwitchPanels,
  showMainPanel,
  showsCharts,
  showsOwnPicture,
} from '../../store/panelSelectors';
import { formatSelection } from '../../store/selection';
import { listValidNotes } from '../../store/sharedStory';
import { getQuestionHorizon, type State } from '../../store/store';
import { getStageFigure, getWhatIf } from '../../store/whatIf';
import { COMPANION_LOADERS } from '../../views/companionLoaders';
import { ActionLimitNotice } from '../session/notices/ActionLimitNotice';
import { BatchNotice } from '../session/notices/BatchNotice';
import { usePicturePlayback } from '../session/playback/usePicturePlayback';
import { MIN_FULL_BAR_WIDTH } from '../tools/bar/Bar';
import StepSentence from '../tools/command-steps/StepSentence';
import { ScaleNote } from '../tools/users/ScaleNote';
import { CompanionRow } from './CompanionRow';
import { CompareSentence, CompareView } from './comparisonParts';
import { Dock, type DockPanels, type DockPlace, type TaskOverlay } from './Dock';
import { ViewButton } from './Header';
import { Companion, Picture } from './Picture';
import { showReplays } from './replay';
import { StageBar } from './StageBar';
import { Tries } from './Tries';
import { useWorkspaceTexts } from './texts';
import { useFoldedDock } from './useFoldedDock';
import { useInvitedHandle } from './useInvitedHandle';

// Viewing comes before acting, so the action definitions load after the first picture.
const ActionMenus = lazyComponent(() => import('../tools/actions/ActionMenus'));
const ProblemCount = lazyComponent(() => import('../tools/why/ProblemCount'));
const SelectedThing = lazyComponent(() => import('./SelectedThing'));
const StoryWords = lazyComponent(() => import('../tools/story/StoryWords'));
const RunFailure = lazyComponent(() => import('./RunFailure'));
const RunNotices = lazyComponent(() => import('./RunNotices'));

/** In a narrower box, the dock is a sheet below the stage. */
const MIN_SIDE_DOCK_WIDTH = 900;
/** In a lower box, the stage takes all of the height and the sheet is scrolled to. */
const MIN_SHEET_HEIGHT = 520;

/** In a lower box, a lab's task and its terminal do not fit above each other. */
const MIN_SIDE_TASK_HEIGHT = 400;

/** In a lower box, such as a small frame, the Users band would push the pods out of view. */
const MIN_USERS_BAND_HEIGHT = 440;

/** On a narrower projector, the map needs the whole width for its large text. */
const MIN_PROJECTOR_SIDE_DOCK_WIDTH = 1200;

/** From this width on, the picture has room for its companion. */
const MIN_COMPANION_WIDTH = 800;

/** From this width on, the companion also fits beside an open dock, and in an embedded run. */
const MIN_THREE_COLUMN_WIDTH = 1620;

/** In a lower box, the statechart needs the height of the panel's tabs. tries.css knows it too. */
const MIN_PANEL_HEIGHT = 380;

/** In a lower box, a task and the terminal also need the rows of the sentence and the bar. */
const MIN_TASK_PANEL_HEIGHT = 800;

interface WorkspaceProps {
  /** The id of a scenario with tries. Its frame stands while the run is still opening. */
  readonly triesId?: string | undefined;
  /** Without these, the dock loads its panels when it is opened. */
  readonly dockPanels?: DockPanels;
  /** Stays above the dock's tabs. */
  readonly task?: ReactNode;
  /** The panel of the dock's Failures tab. Null offers the tab, and undefined leaves it out. */
  readonly failures?: ReactNode;
  /** Replaces the sentence about the run. */
  readonly sentence?: ReactNode;
  /** The task describes a Kubernetes cluster's picture, so a strip leaves it beside that picture. */
  readonly hasTaskAside?: boolean;
  /** Set while a guide is presented. */
  readonly slide?: TaskOverlay | undefined;
  /** Replaces the Change and Break menus. */
  readonly menus?: ReactNode;
  /** Stays below the picture. */
  readonly tools?: ReactNode;
  /** Lies over the picture. */
  readonly notices?: ReactNode;
  /** The map's components do not open. */
  readonly isBare?: boolean;
  /** A lab lets the student ask why. Other runs always do. */
  readonly revealsCauses?: boolean;
  /** The page around the workspace has the main landmark and the targets of the skip links. */
  readonly isNested?: boolean;
  /** Leaves out the dock and the menus; `min` also the sentence, and `none` the transport too. */
  readonly compact?: 'full' | 'min' | 'none';
  /** Ends the bar, and leads on from a run that is a part of the course. */
  readonly mainButton?: ReactNode;
  readonly transportEnd?: ReactNode;
}

/** Fills a flex container, and is laid out by its own size. */
export function Workspace(props: WorkspaceProps) {
  const {
    task,
    slide,
    menus = <ActionMenus />,
    notices,
    isBare = false,
    isNested,
    compact,
    triesId,
  } = props;
  const translate = useTranslate();
  const { store, session, labRules } = useOrrery();
  useLayoutEffect(() => showReplays({ store, session }), [store, session]);
  usePicturePlayback();
  const [ref, size] = useSize<HTMLDivElement>();
  const { width, height } = size ?? getWindowSize();
  const variant = useOrreryState(({ view }) => chooseVariant(width, view.theme));
  const isMaximized = useOrreryState(isDockClosed);
  const showsTries = useOrreryState(hasTries) || triesId !== undefined;
  const isWhatIf = useOrreryState((state) => getWhatIf(state) !== null);
  const isCalm = showsTries || isWhatIf;
  const isReady = useOrreryState(
    ({ run, instant, request }) =>
      run !== null &&
      // Without a head start, the cluster is still empty while its poster is computed.
      !(showsTries && request.target?.to === 'poster' && instant.at === 0) &&
      !(isWhatIf && request.target?.isOpening && instant.at === 0) &&
      instant.at >= (labRules?.start ?? 0) &&
      (triesId === undefined || triesId === run.input.scenario.id),
  );
  const storyRow = useOrreryState(getStoryRow);
  const invitedHandle = useInvitedHandle(showsTries && storyRow === undefined);
  const runHasMap = useOrreryState(hasMap);
  const isProjectedMap =
    variant === 'projector' && (labRules ? slide !== undefined || !!props.hasTaskAside : runHasMap);
  const hasBareViews = useOrreryState(
    ({ run }) =>
      !!(run?.input.scenario.cluster.kube?.controlPlane ?? run?.input.scenario.lab?.opensOn),
  );
  // A consistency cluster is partitioned on purpose, and a problem could answer an open question.
  const hasDiagnosis = useOrreryState(
    (state) =>
      state.run?.input.scenario.cluster.lab === null &&
      getQuestionHorizon(state) === null &&
      !isPausedByLesson(state),
  );
  const hasViews = !compact && !isWhatIf && (!isBare || hasBareViews);
  // The bar's menu leads to the other pictures, and the switch back. A lab's work may need both.
  const hasSwitch = useOrreryState((state) => hasViews && (!!labRules || !showsOwnPicture(state)));
  const isCompared = useOrreryState(({ comparison }) => comparison !== null);
  const awaitsComparison = useOrreryState(({ view }) => view.awaitsComparison);
  const canAskWhy =
    hasDiagnosis &&
    !isCompared &&
    !compact &&
    !(isCalm && isMaximized) &&
    (!labRules || props.revealsCauses === true);
  const hasCharts = useOrreryState(showsCharts);
  const isSmall =
    variant === 'article' ||
    height < (width < MIN_SIDE_DOCK_WIDTH ? MIN_SHEET_HEIGHT : MIN_SIDE_TASK_HEIGHT);
  const usualPlace = labRules && isSmall ? 'column' : placeDock(width, height, isProjectedMap);
  // In a strip, the failure table would cover the map, and below it the answers are out of sight.
  const dockPlace =
    props.failures && ['strip', 'below'].includes(usualPlace) ? 'sheet' : usualPlace;
  // A lab's column hides the bar, so its menus stay beside the sentence.
  const isColumn = dockPlace === 'column';
  const isDockFolded = useFoldedDock(!compact && variant === 'article' && dockPlace === 'sheet');
  const hasPanel = !compact && dockPlace === 'side';
  const hasTask = useOrreryState(
    ({ run, view }) =>
      !!labRules || (!view.free && !isWhatIf && !!run?.input.scenario.lesson.length),
  );
  const needsHeight =
    variant === 'projector'
      ? hasTask || width < MIN_PROJECTOR_SIDE_DOCK_WIDTH
      : hasTask && height < MIN_TASK_PANEL_HEIGHT;
  // The charts share the timeline's axis, so the bar must be as wide as the picture.
  const isDockTall = hasPanel && (needsHeight || hasCharts || height < MIN_PANEL_HEIGHT);
  // With tries, the panel opens on request, and until then rests on the companion's tab.
  const canRest = showsTries && hasPanel && !isDockTall && variant !== 'projector';
  const hasRoomBeside = isMaximized
    ? !canRest && width >= MIN_COMPANION_WIDTH
    : width >= MIN_THREE_COLUMN_WIDTH;
  const hasCompanion = useOrreryState(
    (state) => (getAccompaniedPanel(state) ?? '') in COMPANION_LOADERS,
  );
  const hasStatechart = useOrreryState(
    (state) => (getAccompaniedPanel(state) ?? '') in PANEL_MACHINES,
  );
  const isPhoneRun = variant === 'article' && dockPlace === 'sheet' && hasStatechart && !isCompared;
  const hasRoomBelow =
    !compact && !isCompared && (showsTries ? width < MIN_COMPANION_WIDTH : isPhoneRun);
  const companion = isReady && !isCompared && !labRules && (
    <RenderSlotContext value={null}>
      <Companion variant={variant} />
    </RenderSlotContext>
  );
  const isCompanionOnStage = hasRoomBeside || hasRoomBelow;
  const isCompanionInDock =
    !isCompanionOnStage && hasCompanion && dockPlace !== 'strip' && variant !== 'article';
  // An embedded page has no dock for a card's details.
  const hasCards = (isCalm || isDockFolded) && isMaximized && !compact && !isCompared;
  const Main = isNested ? 'div' : 'main';
  return (
    <RenderSlotContext value="page">
      <Main
        ref={ref}
        className={`page workspace ${variant} ${isMaximized ? 'maximized' : ''}`}
        data-dock={dockPlace}
        data-tall-dock={isDockTall || undefined}
        data-task-aside={(props.hasTaskAside && dockPlace === 'strip') || undefined}
        data-tries={showsTries || undefined}
        data-story={storyRow}
        data-comparing={isCompared || undefined}
      >
        <div className="stage-column">
          {((compact ?? 'full') === 'full' || (isCompared && compact === 'min')) && (
            <div className="stage-band">
              <div className="stage-sentence">
                {isReady &&
                  (isCompared || awaitsComparison ? (
                    <CompareSentence />
                  ) : (
                    (props.sentence ?? <StepSentence />)
                  ))}
                {isReady && canAskWhy && !props.failures && <ProblemCount />}
              </div>
              {isReady && isColumn && menus}
              {isReady && hasSwitch && !hasCharts && <PanelSwitch />}
              {isReady && !compact && hasCharts && !isWhatIf && <BackToMap />}
              {isReady && isWhatIf && <WhatIfPictureButton />}
              {isColumn && !isMaximized && <EnlargeButton />}
            </div>
          )}
          <div className="stage-row">
            <section
              className="stage-picture"
              aria-label={translate('stage.label')}
              {...(!isNested && { id: 'stage', tabIndex: -1 })}
            >
              <StageNotices>{notices}</StageNotices>
              {isReady ? (
                // The picture redraws every frame, while the rest of the page may take turns.
                <RenderSlotContext value={null}>
                  <InvitedHandleContext value={invitedHandle}>
                    <HasThingCardsContext value={hasCards}>
                      <StageContent variant={variant} isBare={isBare} />
                    </HasThingCardsContext>
                    {hasCards && <SelectionCard />}
                  </InvitedHandleContext>
                </RenderSlotContext>
              ) : (
                <p className="stage-loading" role="status">
                  {translate('stage.loading')}
                </p>
              )}
            </section>
            {hasRoomBeside && companion}
            {hasRoomBelow && <CompanionRow isStatechart={hasStatechart}>{companion}</CompanionRow>}
          </div>
          <ScaleNote />
          {isReady && !isCompared && props.tools}
          {storyRow !== undefined && <div className="stage-story">{isReady && <StoryWords />}</div>}
          {showsTries &&
            !props.failures &&
            !isCompared &&
            compact !== 'none' &&
            storyRow === undefined && <div className="stage-tries">{isReady && <Tries />}</div>}
          {compact !== 'none' && (
            <div className="stage-transport">
              {isReady && (
                <StageBar
                  hasDock={!compact}
                  hasViews={hasViews}
                  isShort={hasShortBar(width, height)}
                  isHeightLimited={height < MIN_USERS_BAND_HEIGHT && !isColumn}
                  menus={!compact && !isColumn && menus}
                  mainButton={props.mainButton}
                />
              )}
              {props.transportEnd}
            </div>
          )}
        </div>
        {!compact && (
          <Dock
            panels={props.dockPanels}
            companion={isCompanionInDock && companion}
            isStatechart={hasStatechart}
            failures={props.failures}
            task={task}
            hasTask={hasTask}
            slide={slide}
            place={dockPlace}
            isReady={isReady}
            frameWidth={width}
            isOptional={isCalm}
            canRest={canRest}
          />
        )}
      </Main>
    </RenderSlotContext>
  );
}

/** A what-if may begin during a lesson's own pause of a component, which is nobody's fault. */
function isPausedByLesson(state: State): boolean {
  const scenario = getWhatIf(state) && state.run?.input.scenario;
  return !!scenario && findPauseEnd(scenario, state.instant.at) !== null;
}

/** The row of the sender's words keeps one height throughout: that of its tallest content. */
function getStoryRow(state: State): 'title' | 'notes' | 'question' | undefined {
  const { notes, isReceived } = state.story;
  const shown = isReceived ? notes : listValidNotes(state);
  if (shown.some(({ options }) => options)) return 'question';
  return shown.length > 0 ? 'notes' : isReceived ? 'title' : undefined;
}

/** On a phone, and where tries.css lets the bar share its row with the tries. */
function hasShortBar(width: number, height: number): boolean {
  return width < MIN_FULL_BAR_WIDTH || (width < 1000 && height < 380);
}

function placeDock(width: number, height: number, isProjectedMap: boolean): DockPlace {
  if (width < MIN_SIDE_DOCK_WIDTH) return height < MIN_SHEET_HEIGHT ? 'below' : 'sheet';
  return isProjectedMap && width < MIN_PROJECTOR_SIDE_DOCK_WIDTH ? 'strip' : 'side';
}

function StageContent({ variant, isBare }: { variant: LayoutVariant; isBare: boolean }) {
  // The charts draw the other run into the same picture.
  const isSplit = useOrreryState((state) => state.comparison !== null && !showsCharts(state));
  const picture = <Picture variant={variant} isBare={isBare} />;
  return isSplit ? <CompareView variant={variant} isBare={isBare} fallback={picture} /> : picture;
}

function SelectionCard() {
  const id = useOrreryState(({ selection }) => formatSelection(selection));
  return id !== null && <SelectedThing key={id} id={id} />;
}

function StageNotices({ children }: { readonly children: ReactNode }) {
  const hasFailed = useOrreryState(
    ({ playback, instant }) => playback.state === 'broken' || instant.failure?.excess === null,
  );
  const hasRunNotice = useOrreryState(
    ({ playback, instant, restartedAt }) =>
      instant.failure?.excess != null ||
      restartedAt !== null ||
      (playback.state === 'seeking' && playback.ahead !== undefined),
  );
  return (
    <div className="notices">
      {children}
      <ActionLimitNotice />
      <BatchNotice />
      {hasFailed && <RunFailure />}
      {hasRunNotice && <RunNotices />}
    </div>
  );
}

function BackToMap() {
  const { store } = useOrrery();
  return (
    <button type="button" className="btn stage-back" onClick={() => closeCharts(store)}>
      {useWorkspaceTexts().backToMap}
    </button>
  );
}

/** Leads from a what-if's figure to the map, which has every handle, and from any panel back. */
function WhatIfPictureButton() {
  const { store } = useOrrery();
  const { picture, openMap } = useWorkspaceTexts();
  const isFigure = useOrreryState((state) => getStageFigure(state) !== null);
  // Once a change plays, the sentence needs the room.
  const offersMap = useOrreryState(
    (state) => hasMap(state) && state.run?.input.actions.length === 0 && state.comparison === null,
  );
  if (isFigure)
    return (
      offersMap && (
        <button type="button" className="btn" onClick={() => showMainPanel(store, 'cluster')}>
          {openMap}
        </button>
      )
    );
  return (
    <button type="button" className="btn" onClick={() => showStageFigure(store)}>
      <span aria-hidden="true">‹&nbsp;</span>
      {picture}
    </button>
  );
}

function EnlargeButton() {
  const label = useWorkspaceTexts().enlargePicture;
  return (
    <ViewButton className="quiet" aria-label={label} title={label} changes={{ maximized: true }}>
      <svg className="line-icon" viewBox="0 0 16 16" aria-hidden="true">
        <path d="M9 2h5v5m0-5-4 4M7 14H2V9m0 5 4-4" />
      </svg>
    </ViewButton>
  );
}

function PanelSwitch() {
  const { store } = useOrrery();
  const texts = useWorkspaceTexts();
  const view = useOrreryState((state) => state.view);
  const place = useOrreryState((state) => state.place);
  const run = useOrreryState((state) => state.run);
  const panels = listSwitchPanels({ place, run, view });
  const shown = getStagePanel({ place, run, view });
  if (panels.length < 2) return null;
  return (
    <fieldset
      className="stage-switch"
      data-optional={shown?.name === 'machines' || undefined}
      aria-label={texts.views}
    >
      {panels.map((panel) => (
        <button
          key={panel.name}
          type="button"
          aria-pressed={panel === shown}
          onClick={() => panel === shown || showMainPanel(store, panel.name)}
        >
          {panel.title[view.lang]}
        </button>
      ))}
    </fieldset>
  );
}
