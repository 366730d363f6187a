import './raft.css';
import { memo, useMemo } from 'react';
import { changeView } from '../../../store/store';
import { Drawing } from '../../../ui/Drawing';
import { part } from '../../../ui/later';
import { useOrrery, useOrreryState } from '../../../ui/orrery';
import { usePicking } from '../../../ui/usePicking';
import type { PanelProps } from '../../../ui/viewProps';
import { drawLog } from './drawLog';
import { type LogInput, layoutLog } from './logLayout';
import { texts as allTexts, type RaftTexts } from './raftTexts';
import { type RaftWorld, readWorld } from './world';

// Fetched with the first table that is asked for.
const TableTwin = part(() => import('./TableTwin'));

/** Everything is half as large again on a projector, so that nothing is smaller than 18 px. */
const PROJECTOR = 1.5;
/** Below this there is no room for what members are called. */
const BRIEF = 560;

/** The members' logs side by side, aligned by index. */
export default function LogPanel({ instant, size, variant, side, differing }: PanelProps) {
  const { store } = useOrrery();
  const { lang, tableView } = useOrreryState(({ view }) => view);
  const { selection, onSelect } = usePicking(side);
  const texts = allTexts[lang];
  const world = useMemo(() => readWorld(instant.objects), [instant.objects]);
  if (world.members.length === 0) return null;
  const look = logLook(world, texts);
  const isOnWall = variant === 'projector';
  return (
    <div className={`raft ${variant}`}>
      <figure className="raft-figure" data-figure="log">
        <figcaption className="raft-head">
          <span className="label">{texts.logs}</span>
          <span className="look">{look}</span>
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
          <TableTwin world={world} now={instant.at} texts={texts} onSelect={onSelect} />
        ) : (
          <LogFigure
            world={world}
            width={size.width}
            selection={selection}
            differing={differing}
            texts={texts}
            form={isOnWall ? 'tiny' : size.width < BRIEF ? 'brief' : 'full'}
            scale={isOnWall ? PROJECTOR : 1}
            caption={`${texts.logs}: ${look}`}
            onSelect={onSelect}
          />
        )}
        {!isOnWall && !tableView && <Legend world={world} texts={texts} />}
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
  const { world, width, selection, differing, texts, form } = input;
  const marks = useMemo(
    () => layoutLog({ world, width: width / scale, selection, differing, texts, form }),
    [world, width, scale, selection, differing, texts, form],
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

/** One line on what the logs have in common, computed from them. */
export function logLook(world: RaftWorld, texts: RaftTexts): string {
  const differing = firstDifference(world);
  if (differing !== null) return texts.logLook.differ(differing);
  const commit = Math.max(0, ...world.members.map((member) => member.commit));
  const last = Math.max(0, ...world.members.map((member) => member.last));
  const same = world.members.every((member) => member.last === last && member.commit === commit);
  return same && commit === last ? texts.logLook.same : texts.logLook.behind(commit);
}

function firstDifference(world: RaftWorld): number | null {
  const terms = new Map<number, number>();
  const found: number[] = [];
  for (const { log } of world.members) {
    for (const { index, term } of log) {
      const known = terms.get(index);
      if (known !== undefined && known !== term) found.push(index);
      else terms.set(index, term);
    }
  }
  return found.length === 0 ? null : Math.min(...found);
}

/** Only for the shapes that are there and cannot carry words. */
function Legend({ world, texts }: { world: RaftWorld; texts: RaftTexts }) {
  const { legend } = texts;
  const uncommitted = world.members.some(({ log, commit }) =>
    log.some(({ index }) => index > commit),
  );
  const timers = world.members.some(({ timer }) => timer !== null);
  return (
    <p className="raft-legend">
      <span>
        <i className="swatch odd" />
        <i className="swatch even" />
        {legend.term}
      </span>
      {uncommitted && (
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
      {timers && (
        <span>
          <i className="arc" />
          {legend.timer}
        </span>
      )}
    </p>
  );
}
