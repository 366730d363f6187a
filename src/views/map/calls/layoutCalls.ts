/**
 * Draws the calls between pods in rows along the bottom of the map, as arrows between names. Those
 * that do not fit are folded into a count, the failing ones last.
 */

import type { Size } from '../../../scenario/format/size';
import { sumBy } from '../../../sim/base/kernel/lists';
import { area, clamp, type Point } from '../../../viz/geometry';
import { createLabelMark } from '../../../viz/kit/label';
import { createArrowMark } from '../../../viz/kit/link';
import { createTagMark, measureTag, type TagItem } from '../../../viz/kit/tag';
import type { Mark } from '../../../viz/marks';
import { measureText, truncateEnd } from '../../../viz/text';
import { createFoldMark, measureFold } from '../folding/foldMark';
import type { MapContext } from '../mapContext';
import type { MapCall } from '../mapModel';
import { callTexts } from './callTexts';
import { chainCalls } from './chainCalls';

const TAG_HEIGHT = 20;
const ROW_HEIGHT = 25;
const MAX_ROWS = 3;
const MARGIN = 12;
const ARROW_WIDTH = 24;
const CHAIN_GAP = 18;
/** The rest of the map keeps this height for one row, and the second for more. */
const MIN_MAP_HEIGHT = 224;
const ROOMY_MAP_HEIGHT = 290;
const MAX_NAME_WIDTH = 150;

type Chain = readonly MapCall[];

interface CallsLayout {
  readonly marks: readonly Mark[];
  /** What the rows take of the map. It does not depend on which calls fail. */
  readonly height: number;
}

export function layoutCalls(
  { model, lang, layers, hidesEffects }: MapContext,
  size: Size,
): CallsLayout {
  const calls = (model.calls ?? []).map((call) =>
    hidesEffects ? { ...call, isFailing: false } : call,
  );
  if (calls.length === 0 || layers || size.height < MIN_MAP_HEIGHT + ROW_HEIGHT)
    return { marks: [], height: 0 };
  const texts = callTexts[lang];
  const left = MARGIN + measureText(texts.title, 12) + 8;
  const width = size.width - left - MARGIN;
  const foldWidth = measureFold(`+${calls.length}`) + 4;
  const nameWidth = Math.min(MAX_NAME_WIDTH, (width - foldWidth - ARROW_WIDTH) / 2 - 18);
  const toTag = (name: string): TagItem => ({
    id: '',
    text: truncateEnd(name, 12, nameWidth, 'strong'),
  });
  const measureName = (name: string): number => measureTag({ ...toTag(name), isSolid: true }).width;
  const measure = (chain: Chain): number =>
    measureName(chain[0]?.from ?? '') + sumBy(chain, ({ to }) => ARROW_WIDTH + measureName(to));

  const chains = chainCalls(calls);
  const maxRows = clamp(Math.floor((size.height - ROOMY_MAP_HEIGHT) / ROW_HEIGHT), 1, MAX_ROWS);
  let rows = wrap(chains, width, measure);
  if (rows.length > maxRows) {
    const failing = chainCalls(calls.filter(({ isFailing }) => isFailing));
    const others = chainCalls(calls.filter(({ isFailing }) => !isFailing));
    rows = wrap([...failing, ...others], width - foldWidth, measure);
  }
  const rowCount = Math.min(maxRows, wrap(chains, width, measure).length);
  const top = size.height - rowCount * ROW_HEIGHT - 2;

  function drawName(id: string, name: string, at: Point, call?: MapCall): Mark {
    const tag: TagItem = {
      ...toTag(name),
      id,
      ...(call && { label: texts.describe(call), entity: call.service }),
      ...(call?.isFailing && { tone: 'fail', isSolid: true }),
    };
    return createTagMark(tag, at);
  }
  function drawChain(chain: Chain, { x: start, y }: Point): Mark[] {
    const { id = '', from = '' } = chain[0] ?? {};
    const caller = drawName(`${id} caller`, from, { x: start, y });
    let x = start + caller.width;
    const targets = chain.flatMap((call) => {
      const arrow = createArrowMark({
        id: `${call.id} arrow`,
        route: [x + 2, x + ARROW_WIDTH - 3].map((end) => ({ x: end, y: y + TAG_HEIGHT / 2 })),
        tone: call.isFailing ? 'fail' : 'ink',
        isDashed: call.isOptional,
      });
      const target = drawName(call.id, call.to, { x: x + ARROW_WIDTH, y }, call);
      x = target.x + target.width;
      return [arrow, target];
    });
    return [caller, ...targets];
  }
  const drawn = rows.slice(0, rowCount).flatMap((row, i) => {
    let x = left;
    return row.flatMap((chain) => {
      const marks = drawChain(chain, { x, y: top + i * ROW_HEIGHT });
      x += measure(chain) + CHAIN_GAP;
      return marks;
    });
  });
  const title = { id: 'calls', text: texts.title, style: 'quiet' };
  const marks = [createLabelMark(title, { x: MARGIN, y: top + TAG_HEIGHT / 2 + 2 }), ...drawn];
  const folded = rows.slice(rowCount).flat(2);
  const fold = {
    name: 'calls',
    ids: folded.map(({ id }) => id),
    count: folded.length,
    texts: [texts.more(folded.length)],
    problemCount: folded.filter(({ isFailing }) => isFailing).length,
    radius: 2,
  };
  const corner = area(
    left + width - foldWidth + 4,
    top + (rowCount - 1) * ROW_HEIGHT,
    foldWidth - 4,
    TAG_HEIGHT,
  );
  if (folded.length > 0) marks.push(createFoldMark(fold, corner, lang));
  return { marks, height: rowCount * ROW_HEIGHT };
}

/** Fills rows with chains. A chain that reaches the end of a row goes on in the next one. */
function wrap(
  chains: readonly Chain[],
  width: number,
  measure: (chain: Chain) => number,
): Chain[][] {
  const rows: Chain[][] = [];
  let free = Number.NEGATIVE_INFINITY;
  for (const chain of chains) {
    let part: MapCall[] = [];
    for (const call of chain) {
      if (measure([...part, call]) > free) {
        part = [];
        free = width;
        rows.push([]);
      }
      if (part.push(call) === 1) rows.at(-1)?.push(part);
    }
    free -= measure(part) + CHAIN_GAP;
  }
  return rows;
}
