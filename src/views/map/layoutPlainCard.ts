/**
 * Draws a control plane component's box (card) on the simplified ("plain") cluster map: its name,
 * and a sentence about its job or its current problem. etcd's card also shows the members, and the
 * API server's card shows the unscheduled pods. The work of the one that acts is in layoutCardWork.ts.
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
import { abbreviateName } from './component-cards/etcd';
import { layoutFloodQueue } from './layoutFlood';
import { layoutInstances } from './layoutInstances';
import { layoutNamedPods } from './layoutNamedPods';
import { hasWorkloadChips } from './layoutWorkloadChips';
import { type CardStatus, type MapContext, POWER_SPACE } from './mapContext';
import type { MapComponent } from './mapModel';

const PADDING = 8;
const HEADER_HEIGHT = 26;
const LINE_HEIGHT = 15.6;
const ROW_HEIGHT = 24;
/** From this height on, the API server has a third row, for the workloads or unscheduled pods. */
const MIN_THREE_ROW_HEIGHT = 88;
/** From this width on, the row of unscheduled pods reserves room for its explanatory note. */
const MIN_NOTED_ROW_WIDTH = 260;
const MIN_MEMBER_HEIGHT = 24;
/** From this height on, the icon that says that a press opens the card fits below the power button. */
const MIN_HEIGHT_FOR_ICON = 44;
export const ICON_SPACE = 14;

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
  const jobs = listJobs(context, component);
  const style = status.isFailure ? 'no' : 'quiet';
  const layoutJobOrStatus = (row: Area) =>
    isUrgent
      ? layoutSentence(`status ${component}`, status.candidates, style, row)
      : layoutSentence(`job ${component}`, jobs, style, row);
  const body = getBody({ ...bounds, width: bounds.width - (hasIcon ? ICON_SPACE : 0) });
  const header = getSpaceBesideName(component, bounds);
  if (component === 'apiserver') {
    if (isHeaderTaken(context, bounds)) return [card];
    const signs = isUrgent
      ? []
      : (layoutFlood(context, header) ?? layoutReplicaTags(context, component, header));
    return [card, ...(signs.length > 0 ? signs : layoutJobOrStatus(header))];
  }
  const sentenceRow = body.height < LINE_HEIGHT && isUrgent ? header : body;
  if (component !== 'etcd') {
    const tagRow = { ...body, y: body.y + body.height - ROW_HEIGHT, height: ROW_HEIGHT };
    const tags = body.height < ROW_HEIGHT - 2 ? [] : layoutReplicaTags(context, component, tagRow);
    const above =
      tags.length > 0 ? layoutJobOrStatus({ ...body, height: body.height - ROW_HEIGHT }) : [];
    // What is wrong with the component matters more than its replicas.
    const hasTags = tags.length > 0 && (above.length > 0 || !isUrgent);
    return [card, ...(hasTags ? [...above, ...tags] : layoutJobOrStatus(sentenceRow))];
  }
  if (body.height >= MIN_MEMBER_HEIGHT + 4)
    return [card, ...layoutMembers(context, body), ...(isUrgent ? layoutJobOrStatus(header) : [])];
  if (isUrgent) return [card, ...layoutJobOrStatus(sentenceRow)];
  return [
    card,
    ...layoutMembers(context, { ...header, y: bounds.y - 1, height: bounds.height + 2 }),
  ];
}

/** A component whose state a lab's student has to find out. It has only its name and its job. */
export function layoutConcealedCard(
  context: MapContext,
  component: MapComponent,
  bounds: Area,
  entity: string,
): Mark[] {
  const { texts } = context;
  const name = MAP_PART_NAMES[component];
  const item = {
    id: `card ${component}`,
    name,
    entity,
    label: `${name}. ${texts.jobs[component]}`,
  };
  const card = createComponentMark(
    { ...item, tone: component, isCompact: true, isPlain: true },
    bounds,
  );
  const jobs = component === 'etcd' ? [texts.shortJobs.etcd] : texts.plainJobs[component];
  if (component !== 'apiserver')
    return [card, ...layoutSentence(`job ${component}`, jobs, 'quiet', getBody(bounds))];
  if (isHeaderTaken(context, bounds)) return [card];
  // A full queue is a symptom, which a lab does not conceal.
  const header = getSpaceBesideName(component, bounds);
  return [
    card,
    ...(layoutFlood(context, header) ?? layoutSentence(`job ${component}`, jobs, 'quiet', header)),
  ];
}

/** A process that runs outside of a pod says who started it. */
function listJobs({ model, texts }: MapContext, component: MapComponent): readonly string[] {
  if (component === 'etcd') return [];
  const { origin } = model[component];
  if (origin === undefined) return texts.plainJobs[component];
  return [origin.port, null].map((port) => texts.startedBy(origin.startedBy, port));
}

function layoutFlood(context: MapContext, row: Area): Mark[] | undefined {
  const { flood } = context.model.apiserver;
  return flood && layoutFloodQueue(context, flood, row);
}

/** One tag for each instance of a component that has several. */
function layoutReplicaTags(context: MapContext, component: MapComponent, row: Area): Mark[] {
  // `layoutInstances` keeps its tags to the right, and may start one padding before its area.
  const tags = layoutInstances(
    context,
    component,
    { ...row, x: row.x + PADDING, width: row.width - PADDING },
    null,
  );
  const shift = (tags[0]?.x ?? 0) - row.x;
  return tags.map((tag) => ({
    ...tag,
    x: tag.x - shift,
    y: row.y + (row.height - tag.height) / 2,
  }));
}

export function getBody({ x, y, width, height }: Area): Area {
  return area(x + PADDING, y + HEADER_HEIGHT, width - 2 * PADDING, height - HEADER_HEIGHT - 2);
}

export function getSpaceBesideName(component: MapComponent, { x, y, width }: Area): Area {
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
  return instances.flatMap((member, i) => {
    const { id, role, status, isCutOff } = member;
    const name = member.givenName ?? member.name;
    const [icon, trouble] =
      status === 'paused'
        ? (['pause', texts.states.paused] as const)
        : (['slash', isCutOff && status === 'running' ? texts.cutOff : ''] as const);
    const x = box.x + i * pitch;
    const mark = createMemberMark(
      {
        id,
        ...(canOpen && { entity: 'open/etcd' }),
        name:
          [name, abbreviateName(member)].find((it) => measureText(it, 12, 'strong') + 4 <= width) ??
          '',
        role: model.isBeforeStart ? 'follower' : role,
        label: `etcd ${name}: ${texts.roles[role]}${trouble && `, ${trouble}`}`,
      },
      area(x, y, width, height),
    );
    const corner = { x: x + width - 4, y: y + height - 5 };
    return trouble
      ? [mark, createLabelMark({ id: `${id} cut`, text: '', icon, tone: 'fail' }, corner)]
      : mark;
  });
}

/** The row of the API server's card that has the wanted number of pods. */
export function getReplicasRow(card: Area): Area {
  const body = getBody(card);
  return card.height < MIN_THREE_ROW_HEIGHT ? body : { ...body, height: body.height / 2 + 2 };
}

/** The last row of the API server's card, or null if the card is too low for three. */
export function getThirdRow(card: Area): Area | null {
  if (card.height < MIN_THREE_ROW_HEIGHT) return null;
  return { ...getBody(card), y: card.y + card.height - ROW_HEIGHT - 6, height: ROW_HEIGHT };
}

/** Whether unscheduled pods stand beside the API server's name. */
function isHeaderTaken(context: MapContext, card: Area): boolean {
  const hasOwnRow = getThirdRow(card) !== null && !hasWorkloadChips(context);
  return !hasOwnRow && context.model.scheduler.pending.length > 0;
}

export function getPendingRow(context: MapContext, card: Area): Area {
  const row = hasWorkloadChips(context) ? null : getThirdRow(card);
  return (
    row ?? { ...getSpaceBesideName('apiserver', card), y: card.y + (card.height > 60 ? 6 : 4) }
  );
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
