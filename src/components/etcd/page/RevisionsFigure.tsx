import './raft.css';
import './stage.css';
import './store.css';
import './revisionStage.css';
import { select } from 'd3-selection';
import { useMemo } from 'react';
import { Drawing, HatchPattern } from '../../../ui/Drawing';
import { attrs, type Layer, layer, say } from '../../../ui/svg';
import type { FigureProps } from '../../../ui/viewProps';
import { drawRing } from './drawRing';
import { drawAxis } from './RevisionAxis';
import { layoutRevisions, type RevisionMarks } from './revisionLayout';
import { texts as storeTexts } from './storeTexts';
import { readWorld } from './world';

/** The store's axis of revisions as a lesson's picture. */
export default function RevisionsFigure(props: FigureProps) {
  const { instant, size, room, show, lang, titles, still, selection, onSelect } = props;
  const { objects, at: now } = instant;
  const texts = storeTexts[lang];
  const marks = useMemo(() => {
    const view = objects.get('revisions');
    if (view?.kind !== 'revisions') return null;
    const world = readWorld(objects, (id) => titles[id]?.[lang]);
    return layoutRevisions({ view, world, now, size, room, show, texts, still, selection });
  }, [objects, now, size, room, show, texts, still, selection, titles, lang]);
  if (marks === null) return null;
  return (
    <div className="raft raft-stage etcd-axis revision-stage">
      <Drawing
        className="raft-ring"
        caption={texts.axis}
        marks={marks}
        draw={drawRevisions}
        scale={1}
        onSelect={(id) => onSelect(asked(id, objects))}
      >
        <HatchPattern id="etcd-hatch" />
      </Drawing>
    </div>
  );
}

/** What a mark stands for: a value for the event that stored it, a row for its client. */
function asked(id: string | null, objects: FigureProps['instant']['objects']): string | null {
  const view = objects.get('revisions');
  if (id === null || view?.kind !== 'revisions') return id;
  const watch = view.watches.find((one) => id === `watch/${one.id}`);
  if (watch !== undefined) return watch.client;
  const write = view.writes.findIndex(({ revision }) => id === `revision/${revision}`);
  if (write < 0) return id;
  const event = view.events[write] ?? null;
  return event === null ? null : `event/${event}`;
}

/** The axis of the browser, and the members and clients of the ring. */
function drawRevisions(svg: SVGSVGElement, { axis, ring, store }: RevisionMarks): void {
  // What is drawn first lies under everything else.
  for (const name of ['ground', 'store', 'links']) layer(select(svg), name);
  drawStore(layer(select(svg), 'store').call(attrs, { 'data-layer': 'revisions' }), store);
  drawAxis(svg, axis);
  drawRing(svg, ring);
}

function drawStore(root: Layer, store: RevisionMarks['store']): void {
  root
    .selectAll('rect')
    .data([store])
    .join('rect')
    .call(attrs, {
      rx: 4,
      x: ({ x }) => x,
      y: ({ y }) => y,
      width: ({ width }) => width,
      height: ({ height }) => height,
    });
  root
    .selectAll('text')
    .data([
      { x: store.nameX, y: store.nameY, text: store.name, look: 'name' },
      { ...store.empty, look: 'empty' },
    ])
    .join('text')
    .call(attrs, { class: ({ look }) => look, x: ({ x }) => x, y: ({ y }) => y })
    .call(say, ({ text }) => text);
}
