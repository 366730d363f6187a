/** The Explore page. */

import './explore.css';
import { useDeferredValue, useEffect } from 'react';
import { lazyComponent } from '../../hooks/lazyModule';
import { hasInspectorColumn, type PageLayout } from '../../hooks/pageLayout';
import { RenderSlotContext, useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { useTranslate } from '../../hooks/useTexts';
import { isConsoleOpen } from '../../store/actionSelectors';
import { getVisiblePanels, hasMap } from '../../store/panelSelectors';
import { formatSelection } from '../../store/selection';
import { changeView } from '../../store/store';
import { Inspector } from '../inspector/Inspector';
import { ArticleNarration, Narration } from '../lesson/Narration';
import { Notice } from '../notices/Notice';
import { TimelinePlaceholder, TimelineStrip } from '../timeline/TimelineStrip';
import { ExploreToolbar } from './ExploreToolbar';
import { Panels } from './Panels';
import { ArticleBar, TopBar } from './TopBar';

// Loaded when the first event is selected.
const ChainRow = lazyComponent(() => import('../inspector/ChainRow'));

const BranchBar = lazyComponent(() => import('../actions/BranchBar'));
const FollowView = lazyComponent(() => import('../follow/FollowView'));
const CompareView = lazyComponent(() => import('./CompareView'));

/** The branch bar is hidden until there is more than one branch or something to undo. */
function BranchBarIfNeeded() {
  const isShown = useOrreryState(
    ({ branches, view }) =>
      view.branchesOpen || branches.list.length + branches.past.length + branches.future.length > 1,
  );
  return isShown ? <BranchBar /> : null;
}

function ChainRowIfNeeded() {
  const hasChain = useOrreryState(({ chain }) => chain !== null);
  return hasChain ? <ChainRow /> : null;
}

// Loaded on demand: the footer is only for phones, the caption for projectors, and the failure
// notice for crashed runs.
const ArticleFooter = lazyComponent(() => import('./ArticleFooter'));
const Caption = lazyComponent(() => import('../lesson/Caption'));
// Only custom scenarios have warnings.
const ScenarioWarnings = lazyComponent(() => import('../notices/ScenarioWarnings'));
const RunFailure = lazyComponent(() => import('./RunFailure'));
const Challenge = lazyComponent(() => import('../lesson/Challenge'));
const ConsoleDock = lazyComponent(() => import('../console/ConsoleDock'));
const RunNotices = lazyComponent(() => import('./RunNotices'));

/** In a wide window, the inspector opens beside the closed map when something is selected. */
function useInspectorOnSelection(layout: PageLayout): void {
  const { store } = useOrrery();
  const selection = useOrreryState((state) =>
    hasMap(state) ? formatSelection(state.selection) : null,
  );
  useEffect(() => {
    const state = store.getState();
    const hasRoom =
      layout === 'wide' &&
      state.comparedBranch === null &&
      getVisiblePanels(state)[0]?.name === 'cluster';
    if (selection !== null && hasRoom) changeView(store, { inspectorOpen: true });
  }, [store, selection, layout]);
}

/** Shows one run with its narration, panels, inspector and timeline. */
export function ExplorePage({ layout }: { layout: PageLayout }) {
  const translate = useTranslate();
  const run = useOrreryState((state) => state.run);
  // The narration and panels render first; the inspector and timeline follow once those are
  // visible.
  const hasPainted = useDeferredValue(run !== null, false);
  const isLoading = useOrreryState(({ playback }) => playback.state === 'loading');
  const inspectorOpen = useOrreryState(({ view }) => view.inspectorOpen);
  const isSplit = useOrreryState(({ comparedBranch }) => comparedBranch !== null);
  const followed = useOrreryState(({ view }) => view.followed);
  const isMaximized = useOrreryState(({ view }) => view.maximized);
  const hasFailed = useOrreryState(
    ({ playback, instant }) =>
      playback.state === 'broken' || (instant.failure !== null && instant.failure.excess === null),
  );
  const hasRunNotice = useOrreryState(
    ({ playback, instant, restartedAt }) =>
      instant.failure?.excess != null ||
      restartedAt !== null ||
      (playback.state === 'seeking' && playback.ahead !== undefined),
  );
  const isCustom = useOrreryState(
    ({ place }) => place.page === 'stage' && place.route.kind === 'custom',
  );
  const isChallengeActive = useOrreryState(
    ({ place, run }) =>
      place.page === 'stage' &&
      run !== null &&
      place.fromLessonStep === run.input.scenario.lesson.length,
  );
  const isConsoleShown = useOrreryState(isConsoleOpen);
  const isLab = useOrreryState(({ run }) => run?.input.scenario.cluster.lab != null);
  const hasColumn = useOrreryState((state) => hasInspectorColumn(layout, state));
  // A branch comparison needs the inspector's column.
  const isInspectorOpen = inspectorOpen ?? (hasColumn && !isSplit);
  const inspectorForm = hasColumn ? 'column' : 'sheet';
  const shrinksForInspector = useOrreryState(
    (state) => getVisiblePanels(state)[0]?.shrinksForInspector === true,
  );
  useInspectorOnSelection(layout);
  const isCluster = useOrreryState(hasMap);
  const hasLesson = useOrreryState(
    ({ run, view }) => !view.free && (run?.input.scenario.lesson.length ?? 0) > 0,
  );
  const isBesideSheet =
    shrinksForInspector && isInspectorOpen && !hasColumn && !isSplit && !isMaximized;
  // On a projector the inspector covers the action toolbar, so it shows the toolbar itself.
  const inspectorHoldsTools = layout === 'projector' && isInspectorOpen && !isLab && !isMaximized;
  // A challenge with buttons uses the phone's plain slider, to leave more space for the picture.
  // Free mode shows all lanes.
  const isGuided = useOrreryState(
    ({ run, view }) => !view.free && (run?.input.scenario.summary?.actions.length ?? 0) > 0,
  );
  const timelineLayout =
    isChallengeActive && isGuided && layout !== 'projector' ? 'article' : layout;
  return (
    <RenderSlotContext value="page">
      <div
        className={`page explore-page ${layout} ${isInspectorOpen && hasColumn ? 'with-inspector' : ''} ${isConsoleShown ? 'with-console' : ''} ${isMaximized ? 'maximized' : ''} ${isBesideSheet ? 'beside-sheet' : ''} ${isLab ? 'lab' : ''} ${layout === 'wide' && !hasColumn ? 'crowded' : ''} ${isCluster ? 'has-map' : ''} ${hasLesson ? '' : 'no-lesson'}`}
      >
        {layout === 'article' ? <ArticleBar /> : layout !== 'projector' && <TopBar />}
        <div className="notices">
          <Notice />
          {isChallengeActive && <Challenge />}
          {isCustom && <ScenarioWarnings />}
          {hasFailed && <RunFailure />}
          {hasRunNotice && <RunNotices />}
        </div>
        <main className="columns">
          {layout === 'article' ? <ArticleNarration /> : layout !== 'projector' && <Narration />}
          <section
            className="panels"
            id="stage"
            tabIndex={-1}
            aria-label={translate('stage.label')}
          >
            {/* The panels redraw every frame; parts that can be throttled opt in themselves. */}
            <RenderSlotContext value={null}>
              {run !== null && isSplit && (
                <CompareView layout={layout} fallback={<Panels layout={layout} />} />
              )}
              {run !== null && !isSplit && followed !== '' && (
                <FollowView key={followed} id={followed} layout={layout} />
              )}
              {run !== null && !isSplit && followed === '' && (
                <Panels layout={layout} hasTools={!inspectorHoldsTools} />
              )}
            </RenderSlotContext>
            {layout === 'article' && <BranchBarIfNeeded />}
            {isLoading && run === null && (
              <div className="hint-text waiting">
                <p>{translate('stage.loading')}</p>
                <progress aria-label={translate('stage.loading')} />
              </div>
            )}
          </section>
          {isInspectorOpen && (
            <RenderSlotContext value="inspector">
              <Inspector form={inspectorForm} isVisible={hasPainted}>
                {inspectorHoldsTools && <ExploreToolbar layout={layout} />}
              </Inspector>
            </RenderSlotContext>
          )}
          {layout === 'article' && <ArticleFooter />}
        </main>
        <div className="explore-footer">
          {layout === 'projector' && <Caption />}
          <ChainRowIfNeeded />
          {layout !== 'article' && <BranchBarIfNeeded />}
        </div>
        {hasPainted ? (
          <TimelineStrip layout={timelineLayout} />
        ) : (
          <TimelinePlaceholder layout={timelineLayout} />
        )}
        {isConsoleShown && (
          <ConsoleDock layout={layout} fallback={<i id="console-comes" hidden />} />
        )}
      </div>
    </RenderSlotContext>
  );
}
