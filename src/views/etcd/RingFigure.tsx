import './raft.css';
import './ringFigure.css';
import { select } from 'd3-selection';
import { useMemo } from 'react';
import type { FigureProps, NumbersTableBuilder } from '../../hooks/viewProps';
import { Drawing } from '../../viz/Drawing';
import { getOrCreateLayer, setAttrs } from '../../viz/svg';
import { drawFiles, withCopies, withShortKeys } from './copiesLayout';
import { drawRing } from './drawRing';
import { LARGE_TEXT_SCALE } from './figureClients';
import { drawDisks } from './figureDisks';
import { layoutRingFigure } from './figureLayout';
import { drawLease, type LeaseMarks, withLease } from './figureLease';
import { getMemberAppearance } from './memberDescription';
import { getRingAriaLabel } from './RaftPanel';
import { raftTexts } from './raftTexts';
import { readRaftWorld } from './raftWorld';
import { getAppearanceLabel } from './ringMembers';

/** Lesson figure of the Raft ring. */
export default function RingFigure(props: FigureProps) {
  const {
    instant,
    size,
    bounds,
    show,
    allLayers,
    arrivedMessages,
    lang,
    titles,
    questionAnchor,
    reducedMotion,
    selection,
    onSelect,
  } = props;
  const texts = raftTexts[lang];
  // When the lesson is about the terms of entries, they are drawn large everywhere except on a
  // phone.
  const isLarge = show.has('entries') ? props.variant !== 'article' : props.variant === 'projector';
  const world = useMemo(() => {
    const fullWorld = readRaftWorld(instant.objects, (id) => titles[id]?.[lang]);
    return show.has('copies')
      ? withShortKeys(fullWorld, size.width / (isLarge ? LARGE_TEXT_SCALE : 1))
      : fullWorld;
  }, [instant.objects, show, size.width, isLarge, titles, lang]);
  const leases = instant.objects.get('leases');
  const now = instant.at;
  const marks = useMemo(() => {
    const input = {
      world,
      now,
      size,
      bounds,
      show,
      arrivedMessages,
      questionAnchor,
      texts,
      reducedMotion,
      selection,
      isLarge,
    };
    const ring = withCopies(layoutRingFigure({ ...input, titles, allLayers }), world.clients, show);
    return show.has('leases') && leases?.kind === 'leases' ? withLease(ring, leases, input) : ring;
  }, [
    world,
    now,
    size,
    bounds,
    show,
    allLayers,
    arrivedMessages,
    questionAnchor,
    texts,
    reducedMotion,
    selection,
    isLarge,
    titles,
    leases,
  ]);
  const hasLogs = show.has('logs') || show.has('entries');
  return (
    <div className={`raft ring-figure${isLarge ? ' large' : ''}${hasLogs ? ' logs' : ''}`}>
      <Drawing
        className="raft-ring"
        caption={getRingAriaLabel(world, texts)}
        marks={marks}
        draw={drawRingFigure}
        scale={1}
        onSelect={onSelect}
      />
    </div>
  );
}

/** Returns a table of each member's log state, including what the figure does not show. */
export const getRingNumbers: NumbersTableBuilder = ({ instant, lang }) => {
  const texts = raftTexts[lang];
  return {
    caption: texts.figure.tableCaption,
    columns: texts.figure.tableColumns,
    rows: readRaftWorld(instant.objects).members.map((member) => [
      member.name,
      getAppearanceLabel(getMemberAppearance(member), texts),
      ...[member.term, member.last, member.commit].map(String),
    ]),
  };
};

function drawRingFigure(svg: SVGSVGElement, marks: LeaseMarks): void {
  // The lease layer comes before the members, so that its lines end beneath the keys.
  for (const name of ['ground', 'fence', 'links']) getOrCreateLayer(select(svg), name);
  drawLease(
    getOrCreateLayer(select(svg), 'lease').call(setAttrs, { 'data-layer': 'leases' }),
    marks.lease,
  );
  drawRing(svg, marks);
  drawDisks(
    getOrCreateLayer(select(svg), 'disks').call(setAttrs, { 'data-layer': 'disks' }),
    marks.lessonMarks.disks,
  );
  drawFiles(
    getOrCreateLayer(select(svg), 'files').call(setAttrs, { 'data-layer': 'file' }),
    marks.files,
  );
}
