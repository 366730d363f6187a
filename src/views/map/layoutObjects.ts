/**
 * Lists the user's workloads and namespaces on the map, in the free column above kubectl's card.
 */

import { createLabelMark } from '../../viz/kit/label';
import { createTagMark } from '../../viz/kit/tag';
import type { Mark } from '../../viz/marks';
import type { MapContext } from './mapContext';
import type { MapGeometry } from './mapGeometry';

const ROW_HEIGHT = 25;
/** The space kept free above kubectl's card, for the numbered discs that show a command's steps. */
const BOTTOM_GAP = 24;
const FONT_SIZE = 12;
/** Offsets from the top of a row: `HEADING_Y` to a heading's center, and `TAG_Y` to a tag's top. */
const HEADING_Y = 16;
const TAG_Y = 3;
/** The list may be this much wider than kubectl's card. */
const OVERHANG = 14;
const MAX_RESERVED_ITEMS = 2;

export function layoutObjects(
  { model, texts, layers }: MapContext,
  { kubectl, cards }: MapGeometry,
): Mark[] {
  // The list is omitted in lessons (only they set `layers`) and where a card is above kubectl.
  if (layers !== undefined || cards['controller-manager'].x < kubectl.width) return [];
  const { workloads = [], namespaces = [], failing = [] } = model;
  const groups = [
    {
      title: texts.workloads,
      items: workloads.map(({ id, kind, name, wanted, ready }) => ({
        id,
        text: `${name} ${ready}/${wanted}`,
        label: `${kind} ${texts.replicas(name, wanted, ready)}`,
      })),
    },
    {
      title: texts.namespaces,
      items: namespaces.map(({ id, name }) => ({ id, text: name, label: `Namespace ${name}` })),
    },
  ].filter(({ items }) => items.length > 0);
  const isFailing = ({ id }: { readonly id: string }) => failing.includes(id);
  const marks: Mark[] = [];
  let row = 0;
  const rowCount = Math.floor((kubectl.y - BOTTOM_GAP) / ROW_HEIGHT);
  for (const [i, { title, items }] of groups.entries()) {
    // Reserve rows for the next group: one for its title, and up to two for its items.
    const nextGroup = groups[i + 1];
    const reservedRows = nextGroup ? 1 + Math.min(MAX_RESERVED_ITEMS, nextGroup.items.length) : 0;
    const rowsBelowTitle = rowCount - row - 1;
    if (rowsBelowTitle < 1) break;
    const maxItems = Math.max(1, rowsBelowTitle - reservedRows);
    const failingFirst = [...items.filter(isFailing), ...items.filter((item) => !isFailing(item))];
    const shown = failingFirst.slice(0, maxItems);
    const text = shown.length < items.length ? `${title} (${items.length})` : title;
    const heading = { id: `listed ${title}`, text, style: 'quiet' };
    marks.push(
      createLabelMark(
        heading,
        { x: 0, y: row * ROW_HEIGHT + HEADING_Y },
        FONT_SIZE,
        kubectl.width + OVERHANG,
      ),
    );
    for (const item of shown) {
      row += 1;
      const look = isFailing(item) ? ({ tone: 'fail', icon: 'warning' } as const) : {};
      const tag = { ...item, ...look, id: `listed ${item.id}`, entity: item.id };
      marks.push(
        createTagMark(
          tag,
          { x: 0, y: row * ROW_HEIGHT + TAG_Y },
          FONT_SIZE,
          kubectl.width + OVERHANG,
        ),
      );
    }
    row += 1;
  }
  return marks;
}
