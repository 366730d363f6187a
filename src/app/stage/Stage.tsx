import './stage.css';
import { useDeferredValue } from 'react';
import { isConsoleOpen } from '../../store/acting';
import { stagedPanels } from '../../store/shownPanels';
import { useSay } from '../../ui/i18n';
import { part } from '../../ui/later';
import { InTurn, useOrreryState } from '../../ui/orrery';
import { hasInspectorColumn, type Layout } from '../../ui/pageLayout';
import { Inspector } from '../inspector/Inspector';
import { ArticleNarration, Narration } from '../lesson/Narration';
import { Notice } from '../notices/Notice';
import { Panels } from './Panels';
import { StageTools } from './StageTools';
import { TimelineRoom, TimelineStrip } from './TimelineStrip';
import { ArticleBar, TopBar } from './TopBar';

// Fetched with the first thing that is asked about.
const ChainRow = part(() => import('../inspector/ChainRow'));

const BranchBar = part(() => import('../acting/BranchBar'));
const SplitStage = part(() => import('./SplitStage'));

/** There is nothing to say about branches until something was done. */
function Branches() {
  const isShown = useOrreryState(
    ({ branches, view }) =>
      view.branchesOpen || branches.list.length + branches.past.length + branches.future.length > 1,
  );
  return isShown ? <BranchBar /> : null;
}

function Chain() {
  const hasChain = useOrreryState(({ chain }) => chain !== null);
  return hasChain ? <ChainRow /> : null;
}

// Only a phone has something behind the picture, only a wall a caption, and only a run that broke a failure.
const ArticleAfter = part(() => import('./Article'));
const Caption = part(() => import('../lesson/Caption'));
// Shipped scenarios do all that they say.
const Doubts = part(() => import('../notices/Doubts'));
const Failure = part(() => import('./Failure'));
const Challenge = part(() => import('../lesson/Challenge'));
const Dock = part(() => import('../console/Dock'));
const RunNews = part(() => import('./RunNews'));

/** One run and everything that looks at it. */
export function Stage({ layout }: { layout: Layout }) {
  const say = useSay();
  const run = useOrreryState((state) => state.run);
  // Sentence and picture come first; what looks deeper is drawn once they can be seen.
  const isSeen = useDeferredValue(run !== null, false);
  const isLoading = useOrreryState(({ playback }) => playback.state === 'loading');
  const inspectorOpen = useOrreryState(({ view }) => view.inspectorOpen);
  const isSplit = useOrreryState(({ beside }) => beside !== null);
  const isMaximized = useOrreryState(({ view }) => view.maximized);
  const hasFailed = useOrreryState(
    ({ playback, instant }) =>
      playback.state === 'broken' || (instant.failure !== null && instant.failure.excess === null),
  );
  const hasNews = useOrreryState(
    ({ playback, instant, restartedAt }) =>
      instant.failure?.excess != null ||
      restartedAt !== null ||
      (playback.state === 'seeking' && playback.ahead !== undefined),
  );
  const isCustom = useOrreryState(
    ({ place }) => place.page === 'stage' && place.route.kind === 'custom',
  );
  const isChallenged = useOrreryState(
    ({ place, run }) =>
      place.page === 'stage' && run !== null && place.cameFrom === run.input.scenario.lesson.length,
  );
  const isDocked = useOrreryState(isConsoleOpen);
  const isLab = useOrreryState(({ run }) => run?.input.scenario.cluster.lab != null);
  const hasColumn = useOrreryState((state) => hasInspectorColumn(layout, state));
  // Two branches side by side need the room of its column.
  const isOpen = inspectorOpen ?? (hasColumn && !isSplit);
  const form = hasColumn ? 'column' : 'sheet';
  const givesWay = useOrreryState((state) => stagedPanels(state)[0]?.givesWay === true);
  const isBeside = givesWay && isOpen && !hasColumn && !isSplit && !isMaximized;
  // On a wall the inspector lies where the deeds stood, so it takes them in.
  const holdsTools = layout === 'projector' && isOpen && !isLab && !isMaximized;
  // A task with buttons is about its picture: a plain slider, as on a phone, leaves that the room. "Free" has all lanes.
  const isGuided = useOrreryState(
    ({ run, view }) => !view.free && (run?.input.scenario.closing?.deeds.length ?? 0) > 0,
  );
  const strip = isChallenged && isGuided && layout !== 'projector' ? 'article' : layout;
  return (
    <InTurn value="page">
      <div
        className={`page stage-page ${layout} ${isOpen && hasColumn ? 'with-inspector' : ''} ${isMaximized ? 'maximized' : ''} ${isBeside ? 'beside-sheet' : ''} ${isLab ? 'lab' : ''} ${layout === 'wide' && !hasColumn ? 'crowded' : ''}`}
      >
        {layout === 'article' ? <ArticleBar /> : layout !== 'projector' && <TopBar />}
        <div className="notices">
          <Notice />
          {isChallenged && <Challenge />}
          {isCustom && <Doubts />}
          {hasFailed && <Failure />}
          {hasNews && <RunNews />}
        </div>
        <main className="columns">
          {layout === 'article' ? <ArticleNarration /> : layout !== 'projector' && <Narration />}
          <section className="panels" id="stage" tabIndex={-1} aria-label={say('stage.label')}>
            {/* The panels are in motion; what they give a turn to says so itself. */}
            <InTurn value={null}>
              {run !== null && isSplit && (
                <SplitStage layout={layout} meanwhile={<Panels layout={layout} />} />
              )}
              {run !== null && !isSplit && <Panels layout={layout} hasTools={!holdsTools} />}
            </InTurn>
            {layout === 'article' && <Branches />}
            {isLoading && run === null && (
              <div className="look waiting">
                <p>{say('stage.loading')}</p>
                <progress aria-label={say('stage.loading')} />
              </div>
            )}
          </section>
          {isOpen && (
            <InTurn value="inspector">
              <Inspector form={form} isSeen={isSeen}>
                {holdsTools && <StageTools layout={layout} />}
              </Inspector>
            </InTurn>
          )}
          {layout === 'article' && <ArticleAfter />}
        </main>
        <div className="under-stage">
          {layout === 'projector' && <Caption />}
          <Chain />
          {layout !== 'article' && <Branches />}
        </div>
        {isSeen ? <TimelineStrip layout={strip} /> : <TimelineRoom layout={strip} />}
        {isDocked && <Dock layout={layout} meanwhile={<i id="console-comes" hidden />} />}
      </div>
    </InTurn>
  );
}
