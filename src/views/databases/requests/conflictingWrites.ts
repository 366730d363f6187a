/**
 * Draws the conflicting writes of two sites during a partition in the replicated databases' figure
 * (the layer `timestamps`): their timestamps, and whether the database (`lane`) gave up
 * availability or safe writes.
 */

import type { LaneView, SentRequest } from '../../../sim/databases/laneView';
import { getRequestResult } from '../../../sim/databases/measure/requestResults';
import { type Area, area, getCenter } from '../../../viz/geometry';
import { createLabelMark } from '../../../viz/kit/label';
import { createTagMark, measureTag, type TagItem } from '../../../viz/kit/tag';
import type { Mark, Tone } from '../../../viz/marks';
import { formatSpan } from '../laneSummary';
import { createCutLine } from '../stores/replicaMarks';
import { getStoreTone, type StoreContext } from '../stores/storeMarks';
import { layoutFork } from './choiceFork';
import { REQUEST_TEXTS } from './requestTexts';
import { isPartitioned, listSiteRequests } from './siteRequests';

export const TIMESTAMPS_HEIGHT = 46;
const LARGE_FONT_SIZE = 16;
const SIGN_MARGIN = 16;

/** A write has the color of its site, and so does every node that holds it. */
export function getWriterTone(lane: LaneView, values: readonly (string | null)[]): Tone {
  const isFrom = (site: number) =>
    listSiteRequests(lane, site).some(({ written }) => values.includes(written));
  if (isFrom(0)) return 'w1';
  return isFrom(1) ? 'w2' : 'muted';
}

/** Returns each site's last write during a partition. `side` is '' for a request outside one. */
function listConflictingWrites(lane: LaneView): (SentRequest | undefined)[] {
  return [0, 1].map((site) =>
    listSiteRequests(lane, site).findLast(({ writes, side }) => writes && side !== ''),
  );
}

function getFate(write: SentRequest, lane: LaneView): 'saved' | 'erased' | 'rejected' {
  if (write.heard?.outcome !== 'ok') return 'rejected';
  return getRequestResult(write, lane) === 'erased' ? 'erased' : 'saved';
}

/** Each site's answered write, and what has become of it. */
export function layoutTimestamps({ lane, lang, figureTexts }: StoreContext, box: Area): Mark[] {
  const texts = REQUEST_TEXTS[lang];
  const { x } = getCenter(box);
  const y = box.y + box.height - 10;
  // `heard` is a request's response, and `clocks` has each node's clock offset.
  const writes = listConflictingWrites(lane).map((write) =>
    write?.heard && (write.heard.outcome === 'ok' || write.heard.outcome === 'fail')
      ? { write, timestamp: write.heard.sentAt + (lane.clocks?.[write.node] ?? 0) }
      : null,
  );
  const marks = writes.flatMap((entry, site) => {
    if (entry === null) return [];
    const { write, timestamp } = entry;
    const fate = getFate(write, lane);
    const tones = {
      saved: getWriterTone(lane, [write.written]),
      erased: 'fail',
      rejected: 'muted',
    } as const;
    const tag: TagItem = {
      id: `site/${site} write`,
      text: texts[fate](write.written ?? ''),
      tone: tones[fate],
      isSolid: fate !== 'rejected',
    };
    const edge = site === 0 ? x - SIGN_MARGIN : x + SIGN_MARGIN;
    const left = site === 0 ? edge - measureTag(tag, LARGE_FONT_SIZE).width : edge;
    const text = figureTexts.timestamp(formatSpan(timestamp));
    const time = { id: `site/${site} timestamp`, text, style: site === 0 ? 'right' : '' };
    return [
      createTagMark(tag, { x: left, y: box.y }, LARGE_FONT_SIZE),
      createLabelMark(time, { x: edge, y }),
    ];
  });
  const [left, right] = writes;
  if (!left || !right || left.timestamp === right.timestamp) return marks;
  if ([left, right].some(({ write }) => getFate(write, lane) === 'rejected')) return marks;
  const sign = { id: 'sign', text: left.timestamp < right.timestamp ? '<' : '>' };
  return [
    ...marks,
    createLabelMark({ ...sign, style: 'middle strong' }, { x, y }, LARGE_FONT_SIZE),
  ];
}

/** Names the partition. One that has healed stays in the picture, in gray, if it explains the writes. */
export function layoutPartitionNote(store: StoreContext): Mark[] {
  const { lane, lang, geometry, bounds, figureTexts, show } = store;
  const [[x], [plate]] = [geometry.gaps, geometry.plates];
  const isCut = isPartitioned(lane);
  const showsConflict =
    show.has('timestamps') && listConflictingWrites(lane).some((write) => write !== undefined);
  if (x === undefined || plate === undefined || !(isCut || showsConflict)) return [];
  const { partition } = figureTexts;
  // The tag stands for the store, so that a gesture can put its handle at the cut.
  const target = { entity: lane.id, label: `${lane.title[lang]}, ${partition}` };
  const tag: TagItem = isCut
    ? { id: 'partition note', text: partition, tone: 'fail', isSolid: true, ...target }
    : { id: 'partition note', text: REQUEST_TEXTS[lang].healed, tone: 'muted' };
  const note = createTagMark(tag, { x: x - measureTag(tag).width / 2, y: bounds.y });
  if (isCut) return [note];
  return [createCutLine(`${lane.id} cut 0`, area(x, plate.y, 0, plate.height), true), note];
}

/**
 * Neither branch is chosen until both writes have ended. The second is not called consistency,
 * because a read on the side that did not write can still be stale.
 */
export function layoutCapChoice({ lane, lang }: StoreContext, box: Area): Mark[] {
  const texts = REQUEST_TEXTS[lang];
  const outcomes = listConflictingWrites(lane).map((write) => write?.heard?.outcome);
  const isPending = outcomes.includes(undefined);
  const guaranteed = outcomes.every((outcome) => outcome === 'ok') ? 'PA' : 'PC';
  const branches = (['PA', 'PC'] as const).map((id) => ({
    id,
    name: id === 'PA' ? texts.choices.PA : texts.safeWrites,
    remarks: [isPending || id === guaranteed ? texts.promises[id] : texts.givenUp],
    isChosen: !isPending && id === guaranteed,
  }));
  return layoutFork({ id: 'P', heading: texts.forks.P, branches, tone: getStoreTone(lane) }, box);
}
