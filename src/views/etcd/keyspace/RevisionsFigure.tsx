import '../raft.css';
import type { FigureProps } from '../../../hooks/viewProps';
import { Drawing } from '../../../viz/Drawing';
import { drawMarks } from '../../../viz/drawMarks';
import { highlightMarks } from '../../../viz/marks';
import { readRaftWorld } from '../raftWorld';
import { layoutRevisions } from './revisionLayout';
import { storeTexts } from './storeTexts';

/** Lesson figure of the store's revisions and watches. */
export default function RevisionsFigure(props: FigureProps) {
  const {
    instant: { objects, at },
    size,
    lang,
    titles,
    selection,
    onSelect,
  } = props;
  const view = objects.get('revisions');
  if (view?.kind !== 'revisions') return null;
  const texts = storeTexts[lang];
  const world = readRaftWorld(objects, (id) => titles[id]?.[lang]);
  const marks = layoutRevisions({ ...props, view, world, now: at, texts });
  return (
    <div className="raft revisions-figure">
      <Drawing
        className="raft-ring"
        caption={texts.axis}
        marks={{ ...size, marks: highlightMarks(marks, selection) }}
        draw={drawMarks}
        scale={1}
        onSelect={(id) => onSelect(toSelection(id, objects))}
      />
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
