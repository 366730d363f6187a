/**
 * The screen of a level, in which the student decides in place of a component. One picture shows
 * each decision, the film of each move, and the ending.
 */

import { type ReactElement, useEffect, useMemo, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { CodeText } from '../../../components/LabText';
import { useCatalogEntries } from '../../../hooks/useCatalogEntries';
import { useOrreryState, usePageStore } from '../../../hooks/useOrrery';
import type { Checklist } from '../../../scenario/format/labTypes';
import type { LevelPlay } from '../../../scenario/levels/types';
import { LEVELS_PAGE } from '../../../store/appLocation';
import { BASE_FONT_SIZE } from '../../../viz/kit/kitMark';
import { listLevelsOfSameRole } from '../../session/catalog/levelCourse';
import { ActivityFrame } from '../../tools/activity/ActivityFrame';
import { useShowVotes } from '../../tools/activity/poll';
import { MarkRow } from '../../tools/bar/MarkRow';
import { LabNotices, ReplayNotice } from '../labs/LabNotices';
import { getActivityRules } from '../labs/labActivity';
import type { LabRun } from '../labs/labRun';
import type { LabWorkspaceProps } from '../labs/workspaceProps';
import { LevelDetails } from './LevelDetails';
import { LevelDials } from './LevelDials';
import { LevelSentence } from './LevelSentence';
import { LevelStage, type Side } from './LevelStage';
import { useLevel } from './levelContext';
import { useLevelTexts } from './levelTexts';
import { useLevelActivity } from './useLevelActivity';
import { useBackButton, useForwardButton, useLevelKeys } from './useLevelControls';
import { type LevelFlow, useLevelFlow } from './useLevelFlow';

export interface RunningLevelProps extends LabWorkspaceProps {
  readonly run: LabRun;
  /** Opens the cluster with these moves in the ordinary workspace. */
  readonly onExplore: (moves: readonly string[]) => void;
}

export function RunningLevel(props: RunningLevelProps): ReactElement {
  const { run, replayed = null, hasTitle = true, onExplore } = props;
  const rules = getActivityRules(props);
  const { opened, view, context } = useLevel();
  const { lab, scenario } = opened;
  const texts = useLevelTexts();
  const flow = useLevelFlow(run, rules);
  const { phase, moves, board, film, screen, ending } = flow;
  const { play } = moves;
  const back = useBackButton(flow);
  const forward = useForwardButton(flow);
  const isLed = useStore(usePageStore(), (state) => state.view.isLed);
  const showVotes = useShowVotes();
  const { hint, showNextHint } = useHints(flow);
  const [hasDetails, setDetails] = useState(false);
  useLevelActivity(flow);
  useLevelKeys(flow);

  const stage = useRef<HTMLDivElement>(null);
  // A move removes the focused handle. The picture then receives the focus.
  useEffect(() => {
    if (phase !== 'turn' && document.activeElement === document.body)
      stage.current?.parentElement?.focus({ preventScroll: true });
  }, [phase]);

  const series = listLevelsOfSameRole(scenario.id);
  const position = series.findIndex(({ id }) => id === scenario.id);
  const name = play?.status === 'waiting' ? texts.board : texts.reveal;
  const own: Side[] = play
    ? [{ id: 'student', name, play, shot: film.shot, board: board.layout }]
    : [];

  function getNote(): string | null | undefined {
    const showsComponent = screen?.sides.some(({ id }) => id === 'component');
    if (showsComponent || (screen && !rules.isInTalk))
      return view.describeSimplification?.(context);
    // The boards' sentences set the scene of the shipped levels only.
    const needsTask = position < 0 && screen === undefined;
    return needsTask ? lab.task[context.lang] : null;
  }

  const note = getNote();
  const aside = (
    <>
      {showVotes !== null && phase === 'turn' && (
        <button type="button" onClick={showVotes}>
          {texts.showVotes}
        </button>
      )}
      {showNextHint !== null && (
        <button type="button" onClick={showNextHint}>
          {texts.hint}
        </button>
      )}
      {screen !== undefined && rules.hasLinks && <LessonLink id={lab.lessons[0]} />}
      <button type="button" onClick={() => setDetails(true)}>
        {texts.details}
      </button>
    </>
  );
  const hasTrack = position >= 0 && rules.hasLinks && !rules.isInTalk;
  return (
    <div
      className="labs-workspace"
      data-lab={scenario.id}
      data-seed={opened.seed}
      data-busy={moves.isPending || ending.isPending}
    >
      {replayed !== null && rules.hasLinks && <ReplayNotice opened={opened} />}
      <LabNotices opened={opened} replayed={replayed} />
      {moves.unusedCount > 0 && <p role="status">{texts.unusedMoves(moves.unusedCount)}</p>}
      <ActivityFrame
        className={`level tone-${view.getTone(scenario)}`}
        attributes={{
          'data-status': play?.status,
          'data-moves': play?.turns.length,
          'data-phase': play ? phase : undefined,
        }}
        footer={isLed ? false : undefined}
        isNested={rules.isNested}
        sentence={
          <>
            {hasTitle && <h1 className="sr-only">{scenario.title[context.lang]}</h1>}
            <LevelSentence flow={flow} hint={hint} />
          </>
        }
        choices={phase === 'dial' ? <LevelDials dials={ending.dials} /> : undefined}
        track={
          hasTrack && (
            <>
              <MarkRow
                marks={series.map(({ id }) => ({ id, actor: 'user' as const }))}
                current={position}
                label={LEVELS_PAGE.title[context.lang]}
                getKey={({ id }) => id}
                getText={({ id }) =>
                  texts.position(series.findIndex((level) => level.id === id) + 1, series.length)
                }
                onChoose={({ id }) => location.assign(`#/lab/${id}`)}
              />
              <span className="track-caption">{texts.position(position + 1, series.length)}</span>
            </>
          )
        }
        {...{ aside, back, forward }}
      >
        {({ size, variant, minLabelSize }) => (
          <div ref={stage} className="level-stage">
            <LevelStage
              sides={screen?.sides ?? own}
              size={size}
              minLabelSize={variant === 'projector' ? minLabelSize : BASE_FONT_SIZE}
              onMove={flow.choose}
              onPick={board.togglePick}
            />
            <p className="level-note">{note && <CodeText text={note} />}</p>
          </div>
        )}
      </ActivityFrame>
      {props.renderExtra && <EmbedderExtra flow={flow} render={props.renderExtra} />}
      {hasDetails && <LevelDetails {...{ flow, onExplore }} onClose={() => setDetails(false)} />}
    </div>
  );
}

/** A hint stays until the next move. A press at the last hint puts it away. */
function useHints({ rules, moves: { play }, progress, screen }: LevelFlow) {
  const { opened, context } = useLevel();
  const { hints } = opened.lab;
  const [shown, setShown] = useState<{ play: LevelPlay | null; index: number } | null>(null);
  function showNextHint(): void {
    if (shown?.play === play && shown.index === hints.length - 1) {
      setShown(null);
      return;
    }
    const index = shown === null ? 0 : (shown.index + 1) % hints.length;
    setShown({ play, index });
    if (index >= progress.work.hints) progress.record({ hints: index + 1 });
  }
  if (!rules.hasHints || hints.length === 0 || screen) return { hint: null, showNextHint: null };
  const hint = shown?.play === play ? hints[shown.index] : undefined;
  return { hint: hint?.text[context.lang] ?? null, showNextHint };
}

function LessonLink({ id }: { readonly id: string | undefined }) {
  const { lang } = useLevel().context;
  const texts = useLevelTexts();
  const lesson = useCatalogEntries().find((entry) => entry.id === id);
  if (lesson === undefined) return null;
  return (
    <a href={`#/s/${lesson.id}`} title={lesson.title[lang]}>
      {texts.lesson}
    </a>
  );
}

interface ExtraProps {
  readonly flow: LevelFlow;
  readonly render: NonNullable<LabWorkspaceProps['renderExtra']>;
}

/**
 * Calls the embedding page's `renderExtra` with the level's result, converted to the checklist
 * state that ordinary labs pass to it.
 */
function EmbedderExtra({ flow, render }: ExtraProps) {
  const { wasShown } = flow;
  const { play, isPending } = flow.moves;
  const actions = useOrreryState(({ run }) => run?.input.actions);
  const state = useMemo(() => {
    const checklist = play && (wasShown ? withoutCredit(play.checklist) : play.checklist);
    const judgment = play?.status === 'waiting' || wasShown ? null : checklist;
    return {
      checklist,
      judgment,
      actions: actions ?? [],
      isJudging: isPending,
      // A level is judged automatically after every move, so `judge` has nothing to do.
      lastFailure: null,
      judge() {},
    };
  }, [play, isPending, actions, wasShown]);
  return <div className="level-extra">{render(state)}</div>;
}

/** A page that keeps scores must not credit the student with moves that were shown. */
function withoutCredit(checklist: Checklist): Checklist {
  const goals = checklist.goals.map((goal) => ({ ...goal, status: 'unchecked' as const }));
  return { ...checklist, goals, passed: false };
}
