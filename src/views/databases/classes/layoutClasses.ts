/**
 * A lesson figure (the layer `classes`) that tests the CAP class (CA, CP or AP) that a database is
 * said to have. It shows the database's rules for reads and writes, its nodes at two sites, and
 * under them the requests since the network last changed. A `lane` is one simulated database (store).
 */

import type { LaneView, SentRequest } from '../../../sim/databases/laneView';
import type { Area } from '../../../viz/geometry';
import { BASE_FONT_SIZE } from '../../../viz/kit/kitMark';
import { createLabelMark } from '../../../viz/kit/label';
import type { Mark } from '../../../viz/marks';
import { splitStack } from '../../../viz/stack';
import { groupBySite } from '../stores/storeGeometry';
import {
  createStoreContext,
  getProductName,
  type StoreContext,
  type StoreInput,
} from '../stores/storeMarks';
import { layoutCuts, layoutNode, layoutPlates, layoutWires } from '../stores/storeNetwork';
import { placeRow, type RowForm } from '../stores/storeRows';
import { layoutClassTags } from './classTags';
import { layoutRequestRow } from './requestRow';
import { describeRules } from './storeRules';

const HEADER_HEIGHTS = { wide: 42, narrow: 90 };
const LINE = { title: 20, rule: 16 };
const NODES_HEIGHTS = { min: 90, max: 116, grow: 0.4 };
/** From the end of the plates to the center of the outer node. */
const MARGINS = { wide: 84, narrow: 36 };
/** The room for the usual class and the measured one. */
const TAGS_WIDTH = 350;
const REQUEST_ROW = { count: 3, minHeight: 32 };
const GAP = 4;

export function layoutClasses(input: StoreInput, form: RowForm): Mark[] {
  const { lane, bounds, fontSize } = input;
  const [header, plates] = splitStack(bounds, [HEADER_HEIGHTS[form], {}]);
  const rowTracks = Array.from({ length: REQUEST_ROW.count }, () => ({
    min: REQUEST_ROW.minHeight,
  }));
  const [nodes, ...rows] = splitStack(plates, [NODES_HEIGHTS, ...rowTracks]);
  const geometry = placeRow(groupBySite(lane), {
    plates,
    fontSize,
    height: nodes.height,
    margins: [MARGINS[form], MARGINS[form]],
  });
  const store = createStoreContext(input, geometry, plates.y + plates.height);
  const requests = listCurrentRequests(lane).slice(-REQUEST_ROW.count);
  return [
    ...layoutHeader(store, header, form === 'wide'),
    ...layoutPlates(store),
    ...layoutWires(store),
    ...layoutCuts(store),
    ...geometry.nodes.flatMap((node) => layoutNode(node, store)),
    ...rows.flatMap((row, i) => (requests[i] ? layoutRequestRow(requests[i], store, row) : [])),
  ];
}

/** The requests of the current partition, or else those since the last one. */
function listCurrentRequests({ sent = [], nodes }: LaneView): SentRequest[] {
  if (nodes.some(({ side }) => side !== '')) return sent.filter(({ group }) => group !== null);
  return sent.slice(sent.findLastIndex(({ side }) => side !== '') + 1);
}

/** A lane's title that does not name its product is its setting, and follows the product's name. */
function layoutHeader({ lane, lang }: StoreContext, box: Area, isWide: boolean): Mark[] {
  const { x, y, width } = box;
  const text = getProductName(lane, lang) || lane.title[lang];
  const column = isWide ? width / 3 : width;
  const title = { id: `${lane.id} title`, text, label: lane.title[lang], style: 'strong' };
  const name = createLabelMark(title, { x, y: y + LINE.title / 2 }, BASE_FONT_SIZE + 2, column);
  const setting = createLabelMark(
    { id: `${lane.id} setting`, text: text === title.label ? '' : title.label },
    { x: x + name.width + 2 * GAP, y: y + LINE.title / 2 },
    BASE_FONT_SIZE,
    width - name.width - 2 * GAP - (isWide ? TAGS_WIDTH : 0),
  );
  const tagsX = Math.max(x + column, setting.x + setting.width + 2 * GAP);
  const tagsAt = isWide ? { x: tagsX, y } : { x, y: y + LINE.title };
  const rulesY = tagsAt.y + LINE.title + LINE.rule / 2 + 1;
  return [
    name,
    ...(text === title.label ? [] : [setting]),
    ...layoutClassTags(lane, tagsAt, lang),
    ...describeRules(lane, lang).map((rule, i) => {
      const at = isWide ? { x: x + i * column, y: rulesY } : { x, y: rulesY + i * LINE.rule };
      return createLabelMark({ id: `rule/${i}`, text: rule }, at, BASE_FONT_SIZE, column);
    }),
  ];
}
