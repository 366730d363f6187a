/**
 * Draws the calls between pods in rows along the bottom of the map, as arrows between names. Those
 * that do not fit are folded into a count, the failing ones last.
 */

import type { Size } from '../../../scenario/format/size';
import { sumBy } from '../../../sim/base/kernel/lists';
import { area, clamp, type Point } from '../../../viz/geometry';
import { getWorkloadTone } from '../../../viz/kit/describePods';
import { createKitMark, type KitItem } from '../../../viz/kit/kitMark';
import { createLabelMark } from '../../../viz/kit/label';
import { createArrowMark } from '../../../viz/kit/link';
import { type Mark, markText } from '../../../viz/marks';
import { measureText, truncateEnd } from '../../../viz/text';
import { createFoldMark, measureFold } from '../folding/foldMark';
import type { MapContext } from '../mapContext';
import type { MapCall } from '../mapModel';
import { callTexts } from './callTexts';
import { areSiblings, chainCalls } from './chainCalls';

const TAG_HEIGHT = 20;
const TAG_PADDING = 7;
const ROW_HEIGHT = 24;
const MAX_ROWS = 3;
const MARGIN = 12;
const GAPS = { arrow: 24, sibling: 9, chain: 20 };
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

export function layoutCalls(context: MapContext, size: Size): CallsLayout {
  const { model, lang, layers, hidesEffects } = context;
  const calls = (model.calls ?? []).map((call) =>
    hidesEffects ? { ...call, isFailing: false } : call,
  );
  if (calls.length === 0 || layers || size.height < MIN_MAP_HEIGHT + ROW_HEIGHT)
    return { marks: [], height: 0 };
  const texts = callTexts[lang];
  const left = MARGIN + measureText(texts.title, 12) + 8;
  const width = size.width - left - MARGIN;
  const foldWidth = measureFold(`+${calls.length}`);
  const widthBesideFold = width - foldWidth - GAPS.sibling;
  const nameWidth = Math.min(
    MAX_NAME_WIDTH,
    (widthBesideFold - GAPS.arrow) / 2 - 2 * TAG_PADDING - 1,
  );
  const measure = (chain: Chain): number => measureChain(chain, nameWidth);

  const all = wrap(chainCalls(calls), width, measure);
  const room = clamp(Math.floor((size.height - ROOMY_MAP_HEIGHT) / ROW_HEIGHT), 1, MAX_ROWS);
  const rowCount = Math.min(room, all.length);
  const failingFirst = [true, false].flatMap((fails) =>
    chainCalls(calls.filter(({ isFailing }) => isFailing === fails)),
  );
  const rows = all.length > room ? wrap(failingFirst, widthBesideFold, measure) : all;
  const getTop = (row: number): number => size.height - (rowCount - row) * ROW_HEIGHT - 1;

  const title = { id: 'calls', text: texts.title, style: 'quiet' };
  const marks = [createLabelMark(title, { x: MARGIN, y: getTop(0) + TAG_HEIGHT / 2 + 2 })];
  for (const [row, chains] of rows.slice(0, rowCount).entries()) {
    let x = left;
    for (const chain of chains) {
      marks.push(...layoutChain(context, chain, { x, y: getTop(row) }, nameWidth));
      x += measure(chain) + GAPS.chain;
    }
  }
  const folded = rows.slice(rowCount).flat(2);
  const fold = {
    name: 'calls',
    ids: folded.map(({ id }) => id),
    count: folded.length,
    texts: [texts.more(folded.length)],
    problemCount: folded.filter(({ isFailing }) => isFailing).length,
    radius: 2,
  };
  const corner = area(left + width - foldWidth, getTop(rowCount - 1), foldWidth, TAG_HEIGHT);
  if (folded.length > 0) marks.push(createFoldMark(fold, corner, lang));
  return { marks, height: rowCount * ROW_HEIGHT };
}

function measureName(name: string, nameWidth: number): number {
  return Math.ceil(Math.min(nameWidth, measureText(name, 12))) + 2 * TAG_PADDING;
}

function getGap(chain: Chain, call: MapCall, index: number): number {
  return areSiblings(chain[index - 1], call) ? GAPS.sibling : GAPS.arrow;
}

function measureChain(chain: Chain, nameWidth: number): number {
  const widths = chain.map((call, i) => getGap(chain, call, i) + measureName(call.to, nameWidth));
  return measureName(chain[0]?.from ?? '', nameWidth) + sumBy(widths, Number);
}

/** A name has the color of the pods of that name, and is red where the call fails. */
function layoutChain(
  { lang }: MapContext,
  chain: Chain,
  { x: start, y }: Point,
  nameWidth: number,
): Mark[] {
  function createName(item: KitItem, name: string, x: number, isFailing: boolean): Mark {
    const box = area(x, y, measureName(name, nameWidth), TAG_HEIGHT);
    const text = truncateEnd(name, 12, nameWidth);
    return createKitMark('tag', item, isFailing ? 'fail' : getWorkloadTone(name), box, {
      body: { radius: 2, fill: isFailing ? 'tone' : 'tint' },
      texts: [
        markText(text, box.width / 2, TAG_HEIGHT / 2, 12, isFailing ? 'middle inverse' : 'middle'),
      ],
    });
  }
  const { id = '', from = '' } = chain[0] ?? {};
  const caller = createName({ id: `${id} caller` }, from, start, false);
  let end = start + caller.width;
  const targets = chain.flatMap((call, i) => {
    const arrow = createArrowMark({
      id: `${call.id} arrow`,
      route: [end + 2, end + GAPS.arrow - 3].map((x) => ({ x, y: y + TAG_HEIGHT / 2 })),
      tone: chain.some((other) => other.isFailing && areSiblings(call, other)) ? 'fail' : 'ink',
      isDashed: call.isOptional,
    });
    const item = { id: call.id, entity: call.service, label: callTexts[lang].describe(call) };
    const target = createName(item, call.to, end + getGap(chain, call, i), call.isFailing);
    end = target.x + target.width;
    const comma = { id: `${call.id} comma`, text: ',', style: 'strong' };
    const at = { x: target.x - GAPS.sibling + 1, y: y + TAG_HEIGHT / 2 + 3 };
    return [areSiblings(chain[i - 1], call) ? createLabelMark(comma, at) : arrow, target];
  });
  return [caller, ...targets];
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
    free -= measure(part) + GAPS.chain;
  }
  return rows;
}
