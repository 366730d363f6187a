/**
 * Draws a control plane component's box (card) on the simplified ("plain") cluster map: its name,
 * and a sentence about its job or its current problem. etcd's card also shows the members, and the
 * API server's card shows the unscheduled pods.
 */

import { MAP_PART_NAMES } from '../../scenario/format/panel';
import { type Area, area } from '../../viz/geometry';
import { createComponentMark } from '../../viz/kit/component';
import { createIcon } from '../../viz/kit/icons';
import { createLabelMark } from '../../viz/kit/label';
import { createMemberMark } from '../../viz/kit/member';
import { createNoteMark } from '../../viz/kit/note';
import type { Mark } from '../../viz/marks';
import { measureText, wrapText } from '../../viz/text';
import { layoutNamedPods } from './layoutNamedPods';
import { type CardStatus, type MapContext, POWER_SPACE } from './mapContext';
import type { MapComponent } from './mapModel';

const PADDING = 8;
const HEADER_HEIGHT = 26;
const LINE_HEIGHT = 15.6;
const ROW_HEIGHT = 24;
/** From this height on, the API server has a row of its own for the pods without a node. */
const MIN_THREE_ROW_HEIGHT = 88;
/** From this width on, the row of unscheduled pods reserves room for its explanatory note. */
const MIN_NOTED_ROW_WIDTH = 260;
const MIN_MEMBER_HEIGHT = 24;
/** From this height on, the icon that says that a press opens the card fits below the power button. */
const MIN_HEIGHT_FOR_ICON = 44;
const ICON_SPACE = 14;

export function layoutPlainCard(
  context: MapContext,
  component: MapComponent,
  bounds: Area,
  status: CardStatus,
): Mark[] {
  const { model, texts } = context;
  const { active, power } = model[component];
  const name = MAP_PART_NAMES[component];
  const isOff = active === null || (power === 'off' && !model.isBeforeStart);
  const canOpen = context.canOpen === true && active !== null;
  const label = `${canOpen ? texts.open(name) : name}. ${texts.jobs[component]} ${status.candidates[0]}`;
  const box = createComponentMark(
    {
      id: `card ${component}`,
      name,
      tone: component,
      state: isOff ? 'absent' : power === 'restarting' ? 'down' : 'running',
      isCompact: true,
      isPlain: true,
      iconInset: POWER_SPACE,
      ...(active && { entity: canOpen ? `open/${component}` : active.id, label }),
    },
    bounds,
  );
  const hasIcon = canOpen && bounds.height >= MIN_HEIGHT_FOR_ICON;
  const corner = { x: bounds.width - 15, y: bounds.height - 11 };
  const card = hasIcon
    ? { ...box, parts: [...(box.parts ?? []), ...createIcon('expand', corner, 4.5)] }
    : box;
  const isUrgent = isOff || status.isFailure || status.isWaiting;
  const jobs = component === 'etcd' ? [] : texts.plainJobs[component];
  const style = status.isFailure ? 'no' : 'quiet';
  const layoutJobOrStatus = (row: Area) =>
    isUrgent
      ? layoutSentence(`status ${component}`, status.candidates, style, row)
      : layoutSentence(`job ${component}`, jobs, style, row);
  const body = getBody({ ...bounds, width: bounds.width - (hasIcon ? ICON_SPACE : 0) });
  if (component === 'apiserver') {
    const isHeaderTaken = bounds.height < MIN_THREE_ROW_HEIGHT && model.scheduler.pending[0];
    return isHeaderTaken
      ? [card]
      : [card, ...layoutJobOrStatus(getSpaceBesideName(component, bounds))];
  }
  const header = getSpaceBesideName(component, bounds);
  const sentenceRow = body.height < LINE_HEIGHT && isUrgent ? header : body;
  if (component !== 'etcd') return [card, ...layoutJobOrStatus(sentenceRow)];
  if (body.height >= MIN_MEMBER_HEIGHT + 4)
    return [card, ...layoutMembers(context, body), ...(isUrgent ? layoutJobOrStatus(header) : [])];
  if (isUrgent) return [card, ...layoutJobOrStatus(sentenceRow)];
  return [
    card,
    ...layoutMembers(context, { ...header, y: bounds.y - 1, height: bounds.height + 2 }),
  ];
}

function getBody({ x, y, width, height }: Area): Area {
  return area(x + PADDING, y + HEADER_HEIGHT, width - 2 * PADDING, height - HEADER_HEIGHT - 2);
}

function getSpaceBesideName(component: MapComponent, { x, y, width }: Area): Area {
  const left = 2 * PADDING + measureText(MAP_PART_NAMES[component], 13, 'strong');
  return area(x + left, y + 3, width - left - POWER_SPACE - 4, ROW_HEIGHT);
}

/** Writes the first candidate that fits whole. */
function layoutSentence(
  id: string,
  candidates: readonly string[],
  style: string,
  box: Area,
): Mark[] {
  for (const text of candidates) {
    const lines = wrapText(text, 12, box.width);
    const spare = box.height - lines.length * LINE_HEIGHT;
    if (spare < 0 || lines.some((line) => measureText(line, 12) > box.width)) continue;
    const y = box.y + Math.min(spare / 2, PADDING);
    return [createNoteMark({ id, paragraphs: [[text, style]] }, { ...box, y })];
  }
  return [];
}

function layoutMembers({ model, texts, canOpen }: MapContext, box: Area): Mark[] {
  const { instances } = model.etcd;
  const pitch = Math.min(48, box.width / instances.length);
  const height = Math.min(40, box.height - 6, pitch + 2);
  const width = Math.min(0.95 * height, pitch - 3);
  const y = box.y + (box.height - height) / 2;
  return instances.map(({ id, name, role }, i) =>
    createMemberMark(
      {
        id,
        ...(canOpen && { entity: 'open/etcd' }),
        name: measureText(name, 12, 'strong') + 4 <= width ? name : '',
        role: model.isBeforeStart ? 'follower' : role,
        label: `etcd ${name}: ${texts.roles[role]}`,
      },
      area(box.x + i * pitch, y, width, height),
    ),
  );
}

/** The row of the API server's card that has the wanted number of pods. */
export function getReplicasRow(card: Area): Area {
  const body = getBody(card);
  return card.height < MIN_THREE_ROW_HEIGHT ? body : { ...body, height: body.height / 2 + 2 };
}

export function getPendingRow(card: Area): Area {
  if (card.height < MIN_THREE_ROW_HEIGHT)
    return { ...getSpaceBesideName('apiserver', card), y: card.y + (card.height > 60 ? 6 : 4) };
  return { ...getBody(card), y: card.y + card.height - ROW_HEIGHT - 6, height: ROW_HEIGHT };
}

/** Draws the unscheduled pods in `row`, followed by a note that they have no node, if it fits. */
export function layoutPendingPods(context: MapContext, row: Area): Mark[] {
  const { model, texts } = context;
  const { pending } = model.scheduler;
  const text = texts.haveNoNode(pending.length);
  const noteWidth = row.width >= MIN_NOTED_ROW_WIDTH ? measureText(text, 12) + 6 : 0;
  const pods = layoutNamedPods(context, 'pending', pending, {
    ...row,
    width: row.width - noteWidth,
  });
  const last = pods.at(-1);
  if (last === undefined) return [];
  const note = createLabelMark(
    { id: 'pending note', text, style: 'quiet' },
    { x: Math.max(...pods.map(({ x, width }) => x + width)) + 6, y: last.y + last.height / 2 },
  );
  return note.x + note.width <= row.x + row.width ? [...pods, note] : pods;
}
