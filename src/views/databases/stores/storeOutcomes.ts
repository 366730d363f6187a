/** What became of a store's writes and reads: unreplicated, lost or stale. */

import { area } from '../../../viz/geometry';
import { createLabelMark } from '../../../viz/kit/label';
import { createLogEntryMark } from '../../../viz/kit/member';
import { createTagMark, measureTag, type TagItem } from '../../../viz/kit/tag';
import type { Mark } from '../../../viz/marks';
import { wrapText } from '../../../viz/text';
import { getDurabilityCaption, getStalenessCaption } from './figureCaptions';
import { createLineMarks, getStoreTone, type StoreContext } from './storeMarks';

const WRITES_PER_LINE = { below: 15, beside: 9 };

/** A square for each write that only the first node has, crossed out once it is lost. */
export function layoutUnreplicatedWrites(store: StoreContext): Mark[] {
  const { lane, show, bounds, geometry, footY, fontSize } = store;
  const lost = lane.durability?.lost ?? 0;
  const isBeside = geometry.hasClientsBeside === true;
  const perLine = WRITES_PER_LINE[isBeside ? 'beside' : 'below'];
  const left = bounds.x + (isBeside ? 0.7 * fontSize : 0);
  const top = isBeside ? (geometry.nodes[0]?.y ?? 0) - 2 * fontSize : footY;
  return Array.from({ length: show.has('alone') ? lost + lane.alone : 0 }, (_, i) => {
    const id = `${lane.id} write ${i}`;
    const x = left + fontSize * (i % perLine);
    const y = top + fontSize * Math.floor(i / perLine);
    const size = 0.8 * fontSize;
    const entry = { id, text: '', state: 'committed', tone: getStoreTone(lane) } as const;
    return i < lost
      ? createLabelMark({ id, text: '', icon: 'cross', tone: 'fail' }, { x, y: y + size / 2 }, size)
      : createLogEntryMark(entry, area(x, y, size, size), 0.7 * fontSize);
  });
}

/** Three items of the list, each at the node that acknowledged it during the partition. */
export function layoutAdditions(store: StoreContext): Mark[] {
  const { instant, lane, show, geometry, figureTexts, fontSize } = store;
  const view = instant.objects.get(`additions/${lane.name}`);
  if (!show.has('list') || view?.kind !== 'additions') return [];
  return view.samples.flatMap(({ node: name, value, isLost }) => {
    const node = geometry.nodes.find((candidate) => candidate.name === name);
    if (node === undefined) return [];
    const fate = show.has('lost') ? (isLost ? 'lost' : 'kept') : 'hidden';
    const tag: TagItem = {
      id: `${lane.id} item ${value}`,
      entity: node.id,
      label: figureTexts.addition(value, name, fate),
      text: geometry.slotWidth < 7 * fontSize ? `+${value}` : figureTexts.item(value),
      tone: fate === 'lost' ? 'fail' : getStoreTone(lane),
      isSolid: fate === 'lost',
      ...(fate !== 'hidden' && { icon: isLost ? 'cross' : 'check' }),
    };
    const x = node.x - measureTag(tag, fontSize).width / 2;
    const y = node.y + geometry.r + 0.17 * fontSize;
    return createTagMark(tag, { x, y }, fontSize);
  });
}

/** One sentence about the whole store. */
export function layoutSummary(store: StoreContext): Mark[] {
  const { lane, show, figureTexts, bounds, geometry, footY, fontSize } = store;
  const summary = show.has('lost')
    ? getDurabilityCaption(lane, figureTexts)
    : show.has('stale')
      ? getStalenessCaption(lane, figureTexts)
      : null;
  const hasPile = show.has('alone') && lane.alone + (lane.durability?.lost ?? 0) > 0;
  if (summary === null && !show.has('list') && !hasPile) return [];
  const note = hasPile ? figureTexts.onlyFirst : figureTexts.listNote;
  const { text, tone } = summary ?? { text: note, tone: 'ink' };
  const [size, style] = summary ? [1.2 * fontSize, 'strong tone'] : [fontSize, 'quiet'];
  if (geometry.hasClientsBeside) {
    // On the title's line, the note's arrow would point at nothing.
    const item = {
      id: `${lane.id} summary 0`,
      text: text.replace('← ', ''),
      style: `right ${style}`,
      tone,
    };
    const end = { x: bounds.x + bounds.width, y: bounds.y + fontSize };
    return [createLabelMark(item, end, size, 0.6 * bounds.width)];
  }
  const indent = hasPile ? (WRITES_PER_LINE.below + 1) * fontSize : 0;
  return createLineMarks(
    { id: `${lane.id} summary`, style: `middle ${style}`, tone },
    wrapText(text, size, bounds.width - indent, style),
    { x: bounds.x + (bounds.width + indent) / 2, y: footY + fontSize },
    size,
  );
}
