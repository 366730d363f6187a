import './raft.css';
import './ringFigure.css';
import './store.css';
import './revisionsFigure.css';
import { select } from 'd3-selection';
import { useMemo } from 'react';
import type { FigureProps } from '../../hooks/viewProps';
import { Drawing, HatchPattern } from '../../viz/Drawing';
import { getOrCreateLayer, type Layer, setAttrs, setTexts } from '../../viz/svg';
import { drawRing } from './drawRing';
import { drawRevisionAxis } from './RevisionAxis';
import { readRaftWorld } from './raftWorld';
import { layoutRevisions, type RevisionMarks } from './revisionLayout';
import { storeTexts } from './storeTexts';

/** Lesson figure of the store's revision axis. */
export default function RevisionsFigure(props: FigureProps) {
  const { instant, size, bounds, show, lang, titles, reducedMotion, selection, onSelect } = props;
  const { objects, at: now } = instant;
  const texts = storeTexts[lang];
  const marks = useMemo(() => {
    const view = objects.get('revisions');
    if (view?.kind !== 'revisions') return null;
    const world = readRaftWorld(objects, (id) => titles[id]?.[lang]);
    return layoutRevisions({
      view,
      world,
      now,
      size,
      bounds,
      show,
      texts,
      reducedMotion,
      selection,
    });
  }, [objects, now, size, bounds, show, texts, reducedMotion, selection, titles, lang]);
  if (marks === null) return null;
  return (
    <div className="raft ring-figure etcd-axis revisions-figure">
      <Drawing
        className="raft-ring"
        caption={texts.axis}
        marks={marks}
        draw={drawRevisions}
        scale={1}
        onSelect={(id) => onSelect(toSelection(id, objects))}
      >
        <HatchPattern id="etcd-hatch" />
      </Drawing>
    </div>
  );
}

/**
 * Maps a clicked mark to a selection: a value selects the event that stored it, and a watch lane
 * selects its client.
 */
function toSelection(id: string | null, objects: FigureProps['instant']['objects']): string | null {
  const view = objects.get('revisions');
  if (id === null || view?.kind !== 'revisions') return id;
  const watch = view.watches.find((candidate) => id === `watch/${candidate.id}`);
  if (watch !== undefined) return watch.client;
  const writeIndex = view.writes.findIndex(({ revision }) => id === `revision/${revision}`);
  if (writeIndex < 0) return id;
  const event = view.events[writeIndex] ?? null;
  return event === null ? null : `event/${event}`;
}

/** Combines the browser's axis with the ring's members and clients. */
function drawRevisions(svg: SVGSVGElement, { axis, ring, store }: RevisionMarks): void {
  // Creates the background layers first, so that they are at the bottom.
  for (const name of ['ground', 'store', 'links']) getOrCreateLayer(select(svg), name);
  drawStore(
    getOrCreateLayer(select(svg), 'store').call(setAttrs, { 'data-layer': 'revisions' }),
    store,
  );
  drawRevisionAxis(svg, axis);
  drawRing(svg, ring);
}

function drawStore(root: Layer, store: RevisionMarks['store']): void {
  root
    .selectAll('rect')
    .data([store])
    .join('rect')
    .call(setAttrs, {
      rx: 4,
      x: ({ x }) => x,
      y: ({ y }) => y,
      width: ({ width }) => width,
      height: ({ height }) => height,
    });
  root
    .selectAll('text')
    .data([
      { x: store.nameX, y: store.nameY, text: store.name, className: 'name' },
      { ...store.empty, className: 'empty' },
    ])
    .join('text')
    .call(setAttrs, { class: ({ className }) => className, x: ({ x }) => x, y: ({ y }) => y })
    .call(setTexts, ({ text }) => text);
}
