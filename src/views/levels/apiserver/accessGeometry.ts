/** Places the gates in the API server's access level, with the sender, etcd and the student's moves. */

import { type Area, area, getCenter, insetArea, type Point } from '../../../viz/geometry';
import { splitRow, splitStack } from '../../../viz/stack';
import {
  type GatesGeometry,
  LINE,
  placeColumns,
  placeRows,
  TITLE_HEIGHT,
} from '../../apiserver/gates/gatesGeometry';
import { STORE } from '../../apiserver/gates/gatesMarks';
import type { LevelCanvas } from '../roleView';

export interface AccessPlaces {
  readonly geometry: GatesGeometry;
  readonly frame: Area;
  readonly store: Area;
  /** For each gate, all that belongs to it. The request can be dropped there. */
  readonly zones: readonly Area[];
  /** The center of the handle at each gate, and then at etcd. */
  readonly handles: readonly Point[];
  /** The centers of the sender, of the response that it gets, and of the harm that was done. */
  readonly sender: Point;
  readonly response: Point;
  readonly harm: Point;
  /** The corner of a stored pod. */
  getPodCorner(index: number): Point;
}

export const POD_WIDTH = 74;
const REQUEST = { width: 100, height: 50 };
const WIDE = { left: 104, right: 76, headings: 3 * LINE + 6, handles: 56, words: 84 };
const NARROW = { sender: 30, store: 54, trackWidth: 104, handleInset: 26 };
/** The student makes no decision at mutating admission or at validation, so those two get less room. */
const SHARES = {
  wide: [{ min: 90 }, { min: 98 }, { min: 66, grow: 0.6 }, { min: 64, grow: 0.6 }, { min: 96 }],
  narrow: [{ min: 62 }, { min: 62 }, { min: 17, grow: 0.5 }, { min: 17, grow: 0.5 }, { min: 56 }],
};

export function arrangeAccess(canvas: LevelCanvas): AccessPlaces {
  const box = area(0, 0, canvas.width, canvas.height);
  return canvas.isNarrow ? arrangeRows(box) : arrangeColumns(box);
}

function arrangeColumns(box: Area): AccessPlaces {
  const [, frame, outside] = splitRow(box, [WIDE.left, {}, WIDE.right]);
  const inside = insetArea(frame, 3, 0);
  const [title, , bars, handleRow, words] = splitStack(inside, [
    TITLE_HEIGHT,
    WIDE.headings,
    { min: 76, max: 130 },
    WIDE.handles,
    { min: WIDE.words },
    4,
  ]);
  const { y } = getCenter(bars);
  const storeX = getCenter(outside).x;
  const geometry = placeColumns({
    bars,
    words,
    shares: SHARES.wide,
    road: [REQUEST.width / 2, storeX],
    reach: [1, box.width - 1],
    requestSize: REQUEST,
  });
  const zones = geometry.gates.map(({ words: { x, width } }) =>
    area(x, title.height, width, box.height - title.height - 3),
  );
  const x = WIDE.left / 2;
  const above = y - REQUEST.height / 2;
  return {
    geometry,
    frame,
    zones,
    store: area(storeX - STORE.width / 2, above - STORE.height - 4, STORE.width, STORE.height),
    handles: [
      ...zones.map((zone) => ({ x: getCenter(zone).x, y: handleRow.y + 18 })),
      { x: storeX, y },
    ],
    sender: { x, y: above - 36 },
    response: { x: x + 2, y: y + 46 },
    harm: { x: x + 6, y: y + 78 },
    getPodCorner: (i) => ({ x: storeX - POD_WIDTH / 2, y: y + 46 + 28 * i }),
  };
}

function arrangeRows(box: Area): AccessPlaces {
  const [senderRow, frame, storeRow] = splitStack(box, [NARROW.sender, {}, NARROW.store]);
  const [, rows] = splitStack(frame, [TITLE_HEIGHT - 4, {}]);
  const storeY = getCenter(storeRow).y;
  const geometry = placeRows({
    rows,
    shares: SHARES.narrow,
    headingLines: 2,
    storeRowHeight: storeRow.height,
    trackWidth: NARROW.trackWidth,
    road: [rows.y, storeY],
    requestSize: REQUEST,
  });
  const zones = geometry.gates.map(({ heading, words }) =>
    area(2, heading.y, box.width - 4, heading.height + words.height),
  );
  const store = { ...STORE, x: NARROW.trackWidth + 12, y: storeY - 22, height: 44 };
  const { y } = getCenter(senderRow);
  const handleX = box.width - NARROW.handleInset;
  return {
    geometry,
    frame,
    zones,
    store,
    handles: [
      ...zones.map((zone) => ({ x: handleX, y: zone.y + 16 })),
      { x: handleX - 8, y: storeRow.y + 18 },
    ],
    sender: { x: 12, y },
    response: { x: 160, y },
    harm: { x: box.width - 58, y },
    getPodCorner: (i) => ({ x: store.x + store.width + 6, y: storeRow.y + 3 + 26 * i }),
  };
}
