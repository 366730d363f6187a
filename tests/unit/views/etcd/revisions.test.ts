/** Tests the figure of the lesson about revisions, on the lesson's own run. */

import { describe, expect, test } from 'vitest';
import { InProcessPlayer } from '../../../../src/player/inProcessPlayer';
import { ScenePlayback } from '../../../../src/player/sceneTiming';
import { readRaftWorld } from '../../../../src/views/etcd/raftWorld';
import { layoutRevisions, type RevisionMarks } from '../../../../src/views/etcd/revisionLayout';
import { storeTexts } from '../../../../src/views/etcd/storeTexts';
import { SHIPPED } from '../../scenario/shipped';

const SCENARIO = SHIPPED.find(({ id }) => id === 'revisions-watch');
if (SCENARIO === undefined) throw new Error('revisions-watch is not shipped');
const { lesson } = SCENARIO;

const player = new InProcessPlayer();
await player.load({ scenario: SCENARIO, seed: SCENARIO.seed, actions: [] });

/** The figure sizes and drawing bounds that the page uses. */
const SIZES = [
  { width: 1440, height: 660, room: { x: 120, y: 0, width: 1200, height: 564 } },
  { width: 1366, height: 528, room: { x: 120, y: 0, width: 1126, height: 432 } },
  { width: 1024, height: 520, room: { x: 24, y: 0, width: 976, height: 424 } },
  { width: 390, height: 556, room: { x: 16, y: 0, width: 358, height: 336 } },
];

async function layoutStepEnd(step: number, { room, ...size }: (typeof SIZES)[number]) {
  const scene = await player.query('scene', { step });
  if (scene === null) throw new Error(`step ${step + 1} has no scene`);
  const { objects, at } = new ScenePlayback(scene, 0).getFrame(Number.POSITIVE_INFINITY);
  const view = objects.get('revisions');
  if (view?.kind !== 'revisions') throw new Error('a scene has the revisions');
  const show = new Set(lesson[step]?.scene?.show);
  const marks = { view, world: readRaftWorld(objects), now: at, texts: storeTexts.en };
  return layoutRevisions({
    ...marks,
    size,
    bounds: room,
    show,
    reducedMotion: false,
    selection: null,
  });
}

interface Area {
  readonly name: string;
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
}

function createCenteredArea(
  name: string,
  x: number,
  y: number,
  width: number,
  height: number,
): Area {
  // Rounds away floating-point error.
  const round = (place: number) => Math.round(place * 100) / 100;
  return {
    name,
    left: round(x - width / 2),
    right: round(x + width / 2),
    top: round(y - height / 2),
    bottom: round(y + height / 2),
  };
}

/** Lists the areas of all text and of the marks that hold text. */
function listAreas({ axis, ring }: RevisionMarks): readonly Area[] {
  return [
    ...axis.writes.flatMap(({ id, x, y, valueLabel }) =>
      valueLabel === undefined
        ? []
        : [createCenteredArea(id, x, y, valueLabel.width, valueLabel.height)],
    ),
    ...axis.lanes.flatMap(({ id, y, valueLabels = [] }) =>
      valueLabels.map((plate) =>
        createCenteredArea(`${id} ${plate.text}`, plate.x, y, plate.width, plate.height),
      ),
    ),
    ...ring.members.map(({ id, x, y, r }) => createCenteredArea(id, x, y, 2 * r, 2 * r)),
    ...ring.lessonMarks.clientBoxes.map(({ id, x, y, width, height }) =>
      createCenteredArea(id, x, y, width, height),
    ),
    ...axis.lanes.flatMap(({ error, errorX, errorY, lineHeight }) =>
      error.map((line, i) =>
        createCenteredArea(
          line,
          errorX + line.length * 4.2,
          errorY - 5 + i * lineHeight,
          line.length * 8.4,
          14,
        ),
      ),
    ),
  ];
}

const intersects = (a: Area, b: Area) =>
  a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;

describe.each(SIZES)('at $width x $height', (size) => {
  test.each(lesson.map((_step, i) => i))('step %i fits its bounds without overlap', async (i) => {
    const areas = listAreas(await layoutStepEnd(i, size));
    const { x, y, width, height } = size.room;
    const outside = areas.filter(
      ({ left, right, top, bottom }) =>
        left < x || right > x + width || top < y || bottom > y + height,
    );
    expect(outside).toEqual([]);
    const pairs = areas.flatMap((area, j) =>
      areas
        .slice(j + 1)
        .flatMap((other) => (intersects(area, other) ? [[area.name, other.name]] : [])),
    );
    expect(pairs).toEqual([]);
  });
});

const [DESKTOP] = SIZES as [(typeof SIZES)[number]];
const getReceivedValues = ({ axis }: RevisionMarks, row = 0) =>
  axis.lanes[row]?.valueLabels?.map(({ text }) => text) ?? [];

test('each value that a client received is below its revision', async () => {
  const marks = await layoutStepEnd(3, DESKTOP);
  expect(getReceivedValues(marks)).toEqual(['blue', 'green', 'white']);
  const places = marks.axis.writes.map(({ x, valueLabel }) => [valueLabel?.text, x]);
  for (const { text, x } of marks.axis.lanes[0]?.valueLabels ?? [])
    expect(places).toContainEqual([text, x]);
});

test('the question is about a visible gap', async () => {
  const marks = await layoutStepEnd(2, DESKTOP);
  expect(marks.axis.writes.at(-1)?.valueLabel?.text).toBe('white');
  expect(getReceivedValues(marks)).toEqual(['blue', 'green']);
  expect(marks.ring.links).toEqual([]);
});

test('compaction removes values and keeps revision numbers, and a late watcher gets the error', async () => {
  const marks = await layoutStepEnd(5, DESKTOP);
  expect(marks.axis.writes.map(({ valueLabel }) => valueLabel?.text)).toEqual(['black']);
  expect(marks.axis.numbers).toHaveLength(6);
  expect(marks.axis.lanes[1]?.error.join(' ')).toBe(
    'etcdserver: mvcc: required revision has been compacted',
  );
  expect(getReceivedValues(marks, 1)).toEqual(['black']);
});
