import './laboratory.css';
import './story.css';
import { useMemo } from 'react';
import { Drawing } from '../../../ui/Drawing';
import { printDuration } from '../../../ui/narration';
import type { FigureProps, NumbersOf } from '../../../ui/viewProps';
import type { LaneView, ReaderView } from '../laneView';
import { drawPlane } from './drawPlane';
import { drawStory } from './drawStory';
import { layoutPlane } from './planeLayout';
import { printMillis, printShare, readLab, sidesOf } from './sentences';
import { layoutStory } from './storyLayout';
import { STORY_TEXTS } from './storyTexts';
import { texts as allTexts } from './texts';

/** The stores of a laboratory as a lesson's picture: one row each, under one cut. */
export default function StoresFigure(props: FigureProps) {
  const { instant, room, variant, show, lang } = props;
  const { lanes, network } = useMemo(() => readLab(instant.objects), [instant.objects]);
  const shown = lanes.filter((lane) => isShown(lane, show));
  const others = [...instant.objects.values()];
  const readers = others.filter((object): object is ReaderView => object.kind === 'reader');
  const flights = others.filter((object) => object.kind === 'flight');
  if (show.has('plane')) return <Points {...props} lanes={shown} />;
  return (
    <div className={`cap story ${variant}`} lang={lang} style={{ paddingTop: room.y }}>
      {shown.map((lane, position) => (
        <Row
          key={lane.id}
          {...props}
          at={instant.at}
          lane={lane}
          position={position}
          count={shown.length}
          network={network}
          readers={readers.filter((reader) => reader.lane === lane.name)}
          flights={flights.filter(({ from }) => from.startsWith(`${lane.id}/`))}
          texts={allTexts[lang]}
          words={STORY_TEXTS[lang]}
        />
      ))}
    </div>
  );
}

/** The panel's plane, in a lesson's size. A point that has moved since the first cut shows where it came from. */
function Points(props: FigureProps & { readonly lanes: readonly LaneView[] }) {
  const { instant, room, variant, selection, lang, onSelect } = props;
  const { axes, someOld } = STORY_TEXTS[lang];
  const scale = variant === 'article' ? 1.1 : 1.6;
  const lanes = props.lanes.map((lane): LaneView => {
    const { latency, answered, stale } = lane.point;
    const now = instant.objects.get(`latency/${lane.name}`);
    // Until something is measured anew, the point stays where it was.
    const median = now?.kind === 'latency' ? now.median : null;
    const trail = latency === null || answered === null ? [] : [{ latency, answered }];
    return {
      ...lane,
      title: {
        ...lane.title,
        [lang]: `${lane.title[lang]}: ${printMillis(median ?? latency ?? 0)}, ${printShare(answered ?? 0)}${stale ? ` ${someOld}` : ''}`,
      },
      point: { ...lane.point, latency: median ?? latency, trail },
    };
  });
  const marks = layoutPlane({
    lanes,
    view: 'pacelc',
    width: room.width / scale,
    height: (room.height - AXIS) / scale,
    selection,
    lang,
    texts: { ...allTexts[lang].plane, ...axes },
  });
  return (
    <div className={`cap points ${variant}`} style={{ padding: `${room.y}px ${room.x}px` }}>
      <p>{axes.answered}</p>
      <Drawing
        className="cap-scatter"
        caption={`${axes.answered}, ${axes.latency}`}
        marks={marks}
        draw={drawPlane}
        scale={scale}
        onSelect={onSelect}
      />
    </div>
  );
}

/** Pixels for the name of the upright axis above the plane, and for air under it. */
const AXIS = 64;

const ROWS = ['first', 'second', 'third'];

/** A step may need only some of the stores, or of two kinds of reads only one. */
function isShown({ protocol, order }: LaneView, show: ReadonlySet<string>): boolean {
  if (ROWS.some((row) => show.has(row))) return show.has(ROWS[order] ?? '');
  if (!show.has('strict') && !show.has('local')) return true;
  const isStrict = 'reads' in protocol && protocol.reads === 'linearizable';
  return show.has(isStrict ? 'strict' : 'local');
}

/** What each client got is more than a picture has room for: here it is counted by store and side. */
export const numbersOf: NumbersOf = ({ instant, show, lang }) => {
  const words = STORY_TEXTS[lang];
  const lanes = readLab(instant.objects).lanes.filter((lane) => isShown(lane, show));
  const { from = 0, to = 0 } = lanes[0]?.window ?? {};
  return {
    caption: words.got(printDuration(to - from)),
    columns: words.columns,
    rows: lanes.flatMap((lane) =>
      sidesOf(lane).map((side) => {
        const rowOf = (f: 'read' | 'write') =>
          lane.rows.find((row) => row.side === side && row.f === f);
        const [reads, writes] = [rowOf('read'), rowOf('write')];
        const share = ({ ok, offered } = { ok: 0, offered: 0 }) => words.outOf(ok, offered);
        return [
          lane.title[lang],
          lane.nodes
            .filter((node) => node.side === side)
            .map(({ name }) => name)
            .join(' '),
          share(reads),
          String(reads?.stale ?? 0),
          share(writes),
        ];
      }),
    ),
  };
};

function Row(props: Parameters<typeof layoutStory>[0] & Pick<FigureProps, 'onSelect'>) {
  const { lane, show, lang, words, onSelect } = props;
  // Colours tell two stores apart; one that is asked in two ways stays the same.
  return (
    <div
      className={`lane-${show.has('local') ? 0 : lane.order}${show.has('copies') ? ' confirmed' : ''}`}
    >
      <Drawing
        className="cap-strip"
        caption={words.caption(lane.title[lang])}
        marks={layoutStory(props)}
        draw={drawStory}
        scale={1}
        onSelect={onSelect}
      />
    </div>
  );
}
