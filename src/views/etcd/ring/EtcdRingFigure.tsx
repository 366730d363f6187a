import '../raft.css';
import { useContext } from 'react';
import { CaptionContext } from '../../../hooks/captionContext';
import type { FigureProps, NumbersTableBuilder } from '../../../hooks/viewProps';
import { Drawing } from '../../../viz/Drawing';
import { drawMarks } from '../../../viz/drawMarks';
import { getMinLabelSize } from '../../../viz/labelSize';
import { assignLayer, highlightMarks } from '../../../viz/marks';
import { layoutWithOmissions } from '../../../viz/omissions';
import { layoutElectionTimeline } from '../election-timeline/layoutElectionTimeline';
import { getAppearanceLabel, getMemberAppearance, getRingAriaLabel } from '../memberDescription';
import { raftTexts } from '../raftTexts';
import { readRaftWorld } from '../raftWorld';
import { layoutControls } from './experimentControls';
import { layoutRingFigure } from './layoutRingFigure';
import { addZoneLayers } from './zones';

/** The Raft ring as a lesson figure. */
export default function EtcdRingFigure(props: FigureProps) {
  const { instant, size, lang, titles, variant, selection, onSelect } = props;
  const texts = raftTexts[lang];
  const world = readRaftWorld(instant.objects, (id) => titles[id]?.[lang]);
  const subjects = useContext(CaptionContext)?.caption.subjects;
  const leases = instant.objects.get('leases');
  const input = {
    ...props,
    world,
    texts,
    subjects,
    now: instant.at,
    isProjector: variant === 'projector',
    leases: leases?.kind === 'leases' ? leases : undefined,
  };
  const fontSize = getMinLabelSize(props.bounds, variant);
  const controls = layoutControls(props.controls ?? [], props.bounds, fontSize);
  const campaigns = instant.objects.get('campaigns');
  const picture =
    props.show.has('stopwatch') && campaigns?.kind === 'campaigns'
      ? assignLayer(
          'stopwatch',
          layoutElectionTimeline({ ...input, fontSize, bounds: controls.rest }, campaigns),
        )
      : layoutWithOmissions(
          (bounds) => layoutRingFigure(addZoneLayers({ ...input, bounds, minFontSize: fontSize })),
          controls.rest,
          lang,
          fontSize,
        );
  const marks = [...picture, ...controls.marks];
  return (
    <div className="raft ring-figure">
      <Drawing
        className="raft-ring"
        caption={getRingAriaLabel(world, texts)}
        marks={{ ...size, marks: highlightMarks(marks, selection) }}
        draw={drawMarks}
        scale={1}
        onSelect={onSelect}
        onControl={props.onControl}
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
