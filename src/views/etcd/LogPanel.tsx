/** Panel that compares the Raft logs of all members. */

import './raft.css';
import { memo, useMemo } from 'react';
import { lazyComponent } from '../../hooks/lazyModule';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { usePanelSelection } from '../../hooks/usePanelSelection';
import type { PanelProps } from '../../hooks/viewProps';
import { changeView } from '../../store/store';
import { Drawing } from '../../viz/Drawing';
import { drawLog } from './drawLog';
import { type LogInput, layoutLog } from './logLayout';
import { type RaftTexts, raftTexts } from './raftTexts';
import { type RaftWorld, readRaftWorld } from './raftWorld';

// Loaded when the table view is first opened.
const RaftTable = lazyComponent(() => import('./RaftTable'));

/** Scale on a projector, so that no text is smaller than 18 px. */
const PROJECTOR_SCALE = 1.5;
/** Below this width, member roles do not fit. */
const BRIEF_LAYOUT_MAX_WIDTH = 560;

/** The members' logs side by side, aligned by index. */
export default function LogPanel({ instant, size, variant, side, differingIds }: PanelProps) {
  const { store } = useOrrery();
  const { lang, tableView } = useOrreryState(({ view }) => view);
  const { selection, onSelect } = usePanelSelection(side);
  const texts = raftTexts[lang];
  const world = useMemo(() => readRaftWorld(instant.objects), [instant.objects]);
  if (world.members.length === 0) return null;
  const summary = summarizeLogs(world, texts);
  const isProjector = variant === 'projector';
  return (
    <div className={`raft ${variant}`}>
      <figure className="raft-figure" data-figure="log">
        <figcaption className="raft-head">
          <span className="label">{texts.logs}</span>
          <span className="hint-text">{summary}</span>
          <button
            type="button"
            className="tool"
            data-turns-table
            aria-pressed={tableView}
            onClick={() => changeView(store, { tableView: !tableView })}
          >
            {tableView ? texts.drawing : texts.table}
          </button>
        </figcaption>
        {tableView ? (
          <RaftTable world={world} now={instant.at} texts={texts} onSelect={onSelect} />
        ) : (
          <LogFigure
            world={world}
            width={size.width}
            selection={selection}
            changedEntityIds={differingIds}
            texts={texts}
            form={isProjector ? 'tiny' : size.width < BRIEF_LAYOUT_MAX_WIDTH ? 'brief' : 'full'}
            scale={isProjector ? PROJECTOR_SCALE : 1}
            caption={`${texts.logs}: ${summary}`}
            onSelect={onSelect}
          />
        )}
        {!isProjector && !tableView && <Legend world={world} texts={texts} />}
      </figure>
    </div>
  );
}

interface LogFigureProps extends LogInput {
  readonly scale: number;
  readonly caption: string;
  readonly onSelect: (id: string | null) => void;
}

/** The aligned logs, with the commit line through all rows. */
const LogFigure = memo(function LogFigure(props: LogFigureProps) {
  const { scale, caption, onSelect, ...input } = props;
  const { world, width, selection, changedEntityIds, texts, form } = input;
  const marks = useMemo(
    () => layoutLog({ world, width: width / scale, selection, changedEntityIds, texts, form }),
    [world, width, scale, selection, changedEntityIds, texts, form],
  );
  return (
    <Drawing
      className="raft-log"
      caption={caption}
      marks={marks}
      draw={drawLog}
      scale={scale}
      onSelect={onSelect}
    />
  );
});

/** Summarizes in one line how far the logs agree. */
export function summarizeLogs(world: RaftWorld, texts: RaftTexts): string {
  const conflictIndex = findFirstConflict(world);
  if (conflictIndex !== null) return texts.logSummary.differ(conflictIndex);
  const commit = Math.max(0, ...world.members.map((member) => member.commit));
  const last = Math.max(0, ...world.members.map((member) => member.last));
  const areEqual = world.members.every(
    (member) => member.last === last && member.commit === commit,
  );
  return areEqual && commit === last ? texts.logSummary.same : texts.logSummary.behind(commit);
}

function findFirstConflict(world: RaftWorld): number | null {
  const terms = new Map<number, number>();
  const conflicts: number[] = [];
  for (const { log } of world.members) {
    for (const { index, term } of log) {
      const seenTerm = terms.get(index);
      if (seenTerm !== undefined && seenTerm !== term) conflicts.push(index);
      else terms.set(index, term);
    }
  }
  return conflicts.length === 0 ? null : Math.min(...conflicts);
}

/** Explains only the unlabeled shapes that are currently drawn. */
function Legend({ world, texts }: { world: RaftWorld; texts: RaftTexts }) {
  const { legend } = texts;
  const hasUncommitted = world.members.some(({ log, commit }) =>
    log.some(({ index }) => index > commit),
  );
  const hasTimers = world.members.some(({ timer }) => timer !== null);
  return (
    <p className="raft-legend">
      <span>
        <i className="swatch odd" />
        <i className="swatch even" />
        {legend.term}
      </span>
      {hasUncommitted && (
        <span>
          <i className="swatch dashed" />
          {legend.uncommitted}
        </span>
      )}
      <span>
        <i className="stroke" />
        {legend.commit}
      </span>
      <span>
        <i className="dot" />
        {legend.applied}
      </span>
      {hasTimers && (
        <span>
          <i className="arc" />
          {legend.timer}
        </span>
      )}
    </p>
  );
}
