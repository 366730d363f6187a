import './raft.css';
import './stage.css';
import { select } from 'd3-selection';
import { useMemo } from 'react';
import { Drawing } from '../../../ui/Drawing';
import { attrs, layer } from '../../../ui/svg';
import type { FigureProps, NumbersOf } from '../../../ui/viewProps';
import { drawFiles, withCopies, withShortKeys } from './copies';
import { drawRing } from './drawRing';
import { appearanceOf } from './memberWords';
import { ringName } from './RaftPanel';
import { texts as allTexts } from './raftTexts';
import { lookWord } from './ringMembers';
import { LARGE } from './stageClients';
import { drawDisks } from './stageDisks';
import { layoutStage } from './stageLayout';
import { drawLease, type LeaseMarks, withLease } from './stageLease';
import { readWorld } from './world';

/** The ring as a lesson's picture. */
export default function RingFigure(props: FigureProps) {
  const {
    instant,
    size,
    room,
    show,
    ever,
    landed,
    lang,
    titles,
    asked,
    still,
    selection,
    onSelect,
  } = props;
  const texts = allTexts[lang];
  // Where the terms of entries are the point, they are large wherever there is room.
  const isLarge = show.has('entries') ? props.variant !== 'article' : props.variant === 'projector';
  const world = useMemo(() => {
    const whole = readWorld(instant.objects, (id) => titles[id]?.[lang]);
    return show.has('copies') ? withShortKeys(whole, size.width / (isLarge ? LARGE : 1)) : whole;
  }, [instant.objects, show, size.width, isLarge, titles, lang]);
  const leases = instant.objects.get('leases');
  const now = instant.at;
  const marks = useMemo(() => {
    const input = { world, now, size, room, show, landed, asked, texts, still, selection, isLarge };
    const ring = withCopies(layoutStage({ ...input, titles, ever }), world.clients, show);
    return show.has('leases') && leases?.kind === 'leases' ? withLease(ring, leases, input) : ring;
  }, [
    world,
    now,
    size,
    room,
    show,
    ever,
    landed,
    asked,
    texts,
    still,
    selection,
    isLarge,
    titles,
    leases,
  ]);
  const hasLogs = show.has('logs') || show.has('entries');
  return (
    <div className={`raft raft-stage${isLarge ? ' large' : ''}${hasLogs ? ' logs' : ''}`}>
      <Drawing
        className="raft-ring"
        caption={ringName(world, texts)}
        marks={marks}
        draw={drawStage}
        scale={1}
        onSelect={onSelect}
      />
    </div>
  );
}

/** What members know of their logs, however little of it the picture shows. */
export const numbersOf: NumbersOf = ({ instant, lang }) => {
  const texts = allTexts[lang];
  return {
    caption: texts.stage.known,
    columns: texts.stage.numbers,
    rows: readWorld(instant.objects).members.map((member) => [
      member.name,
      lookWord(appearanceOf(member), texts),
      ...[member.term, member.last, member.commit].map(String),
    ]),
  };
};

function drawStage(svg: SVGSVGElement, marks: LeaseMarks): void {
  // Its threads end under the keys.
  for (const name of ['ground', 'fence', 'links']) layer(select(svg), name);
  drawLease(layer(select(svg), 'lease').call(attrs, { 'data-layer': 'leases' }), marks.lease);
  drawRing(svg, marks);
  drawDisks(layer(select(svg), 'disks').call(attrs, { 'data-layer': 'disks' }), marks.stage.disks);
  drawFiles(layer(select(svg), 'files').call(attrs, { 'data-layer': 'file' }), marks.files);
}
