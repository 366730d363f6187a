/**
 * Draws a component's card: its name, and a sentence about its job or its current problem. etcd's
 * card also shows the members. layoutCardWork.ts draws what an active component is doing.
 */

import { MAP_PART_NAMES } from '../../scenario/format/panel';
import { memoizeByValue } from '../../viz/equality';
import type { Area } from '../../viz/geometry';
import { createComponentMark } from '../../viz/kit/component';
import { createIcon } from '../../viz/kit/icons';
import { createNoteMark, type NoteItem } from '../../viz/kit/note';
import { assignLayer, type Mark } from '../../viz/marks';
import { measureText, wrapText } from '../../viz/text';
import {
  getBody,
  getSpaceBesideName,
  ICON_SPACE,
  isHeaderTaken,
  PADDING,
  ROW_HEIGHT,
} from './cardAreas';
import { describeComponent } from './cardStatus';
import { layoutMembers, layoutMembersWithKey, listLeaderFacts } from './component-cards/etcd';
import { layoutCardInternals } from './layoutCardInternals';
import { layoutFloodQueue } from './layoutFlood';
import { layoutInstances } from './layoutInstances';
import { layoutOutline } from './layoutOutline';
import { emphasize } from './layoutSteps';
import { type CardStatus, getLayer, type MapContext, POWER_SPACE } from './mapContext';
import type { MapComponent } from './mapModel';

const LINE_HEIGHT = 15.6;
const MIN_MEMBERS_HEIGHT = 28;
const MEMBERS_ABOVE_STATUS = 42;
/** The tags of instances may reach a little into the header of a low card. */
const MIN_TAGS_HEIGHT = 14;
/** In a card of at least this height, the expand icon fits below the power button. */
const MIN_HEIGHT_FOR_ICON = 44;

export function layoutCard(
  context: MapContext,
  component: MapComponent,
  bounds: Area,
): readonly Mark[] {
  if (context.layers?.has(getLayer(component)) === false)
    return assignLayer('outline', layoutStatelessCard(context, component, bounds));
  return assignLayer(getLayer(component), layoutShownCard(context, component, bounds));
}

function layoutShownCard(
  context: MapContext,
  component: MapComponent,
  bounds: Area,
): readonly Mark[] {
  const { active, isOutline } = context.model[component];
  if (isOutline) return layoutOutline(context, component, bounds);
  if (active !== null && context.concealed?.includes(component))
    return layoutStatelessCard(context, component, bounds, active.id);
  const status = describeComponent(context, component);
  const card = createCard(context, component, bounds, status);
  const showsInternals =
    active !== null && (context.layers || context.cardsShowingQueues?.includes(component));
  const marks = [
    card,
    ...(showsInternals ? layoutCardInternals : layoutRestingCard)(
      context,
      component,
      bounds,
      status,
    ),
  ];
  // Every step passes through the API server, and a failure must stay in view.
  return component === 'apiserver' || status.isFailure
    ? marks
    : emphasize(context, ({ place }) => place === component, marks);
}

function isOff({ model }: MapContext, component: MapComponent): boolean {
  const { active, power } = model[component];
  return active === null || (power === 'off' && !model.isBeforeStart);
}

/** The instances then stay in view, because the stopped ones have the buttons that start them. */
function isPartlyOff({ model }: MapContext, component: MapComponent): boolean {
  const { switches = [] } = model[component];
  return switches.some(({ isOff }) => isOff) && switches.some(({ isOff }) => !isOff);
}

function hasOpenIcon({ model, canOpen }: MapContext, component: MapComponent, card: Area): boolean {
  return canOpen === true && model[component].active !== null && card.height >= MIN_HEIGHT_FOR_ICON;
}

function createCard(
  context: MapContext,
  component: MapComponent,
  bounds: Area,
  status: CardStatus,
): Mark {
  const { model, texts, canOpen } = context;
  const { active, power } = model[component];
  const name = MAP_PART_NAMES[component];
  const label = [
    `${canOpen ? texts.open(name) : name}.`,
    texts.jobs[component],
    ...status.candidates.slice(0, 1),
  ].join(' ');
  const isDown = power === 'restarting' || (active?.status === 'stopped' && status.isFailure);
  const box = createComponentMark(
    {
      id: `card ${component}`,
      name,
      tone: component,
      state: isOff(context, component) ? 'absent' : isDown ? 'down' : 'running',
      isCompact: true,
      isPlain: true,
      iconInset: POWER_SPACE,
      ...(active && { entity: canOpen ? `open/${component}` : active.id, label }),
    },
    bounds,
  );
  if (!hasOpenIcon(context, component, bounds)) return box;
  const corner = { x: bounds.width - 15, y: bounds.height - 11 };
  return { ...box, parts: [...(box.parts ?? []), ...createIcon('expand', corner, 4.5)] };
}

function layoutRestingCard(
  context: MapContext,
  component: MapComponent,
  bounds: Area,
  status: CardStatus,
): Mark[] {
  const isUrgent = isOff(context, component) || status.isFailure || status.isWaiting;
  const needsStatus = isUrgent && !isPartlyOff(context, component);
  const style = status.isFailure ? 'no' : 'quiet';
  const job = { id: `job ${component}` };
  const notice = { ...job, entity: status.entity ?? '', label: status.candidates[0] ?? '' };
  const layoutJobOrStatus = (row: Area) => {
    if (isUrgent)
      return layoutSentence({ id: `status ${component}` }, status.candidates, style, row);
    return status.isNotice && context.showsFacts
      ? layoutSentence(notice, status.candidates, 'no', row)
      : layoutSentence(job, listJobs(context, component), style, row);
  };
  const iconSpace = hasOpenIcon(context, component, bounds) ? ICON_SPACE : 0;
  const body = getBody({ ...bounds, width: bounds.width - iconSpace });
  const header = getSpaceBesideName(component, bounds);
  if (component === 'apiserver') {
    if (isHeaderTaken(context, bounds)) return [];
    const signs = needsStatus
      ? []
      : (layoutFlood(context, header) ?? layoutInstances(context, component, header));
    return signs.length > 0 ? signs : layoutJobOrStatus(header);
  }
  const sentenceRow = body.height < LINE_HEIGHT && isUrgent ? header : body;
  if (component !== 'etcd') {
    const tags = layoutInstanceRow(context, component, body);
    const above =
      tags.length > 0 ? layoutJobOrStatus({ ...body, height: body.height - ROW_HEIGHT }) : [];
    // What is wrong with the component matters more than its replicas.
    const hasTags = tags.length > 0 && (above.length > 0 || !needsStatus);
    return hasTags ? [...above, ...tags] : layoutJobOrStatus(sentenceRow);
  }
  const below = {
    ...body,
    y: body.y + MEMBERS_ABOVE_STATUS,
    height: body.height - MEMBERS_ABOVE_STATUS,
  };
  if (isUrgent && context.showsFacts && below.height >= 2 * LINE_HEIGHT)
    return [
      ...layoutMembers(context, { ...body, height: MEMBERS_ABOVE_STATUS }),
      ...layoutJobOrStatus(below),
    ];
  if (body.height >= MIN_MEMBERS_HEIGHT)
    return [
      ...(context.showsFacts ? layoutMembersWithKey : layoutMembers)(context, body),
      ...layoutJobOrStatus(header),
    ];
  if (needsStatus) return layoutJobOrStatus(sentenceRow);
  return layoutMembers(context, { ...header, y: bounds.y - 1, height: bounds.height + 2 });
}

/** The tags of the instances, at the bottom of a card's body. */
function layoutInstanceRow(context: MapContext, component: MapComponent, body: Area): Mark[] {
  if (body.height < MIN_TAGS_HEIGHT) return [];
  const height = Math.min(ROW_HEIGHT, body.height + 2);
  const row = { ...body, y: body.y + body.height - height, height };
  return layoutInstances(context, component, row);
}

/**
 * A component with only its name and its job: one that a lesson has yet to introduce, or whose state
 * a lab's student has to find out. With an `entity`, it can be selected.
 */
function layoutStatelessCard(
  context: MapContext,
  component: MapComponent,
  bounds: Area,
  entity?: string,
): Mark[] {
  const { texts } = context;
  const name = MAP_PART_NAMES[component];
  const target = entity && { entity, label: `${name}. ${texts.jobs[component]}` };
  const card = createComponentMark(
    { id: `card ${component}`, name, tone: component, isCompact: true, isPlain: true, ...target },
    bounds,
  );
  const jobs = component === 'etcd' ? [texts.shortJobs.etcd] : texts.plainJobs[component];
  const layoutJob = (row: Area) => layoutSentence({ id: `job ${component}` }, jobs, 'quiet', row);
  if (component !== 'apiserver' || !entity) return [card, ...layoutJob(getBody(bounds))];
  if (isHeaderTaken(context, bounds)) return [card];
  // A full queue is a symptom, which a lab does not conceal.
  const header = getSpaceBesideName(component, bounds);
  return [card, ...(layoutFlood(context, header) ?? layoutJob(header))];
}

/**
 * Lists alternative sentences about a component's job. For a process that runs outside a pod, they
 * say who started it. etcd gets only facts about its leader, since its card shows the members.
 */
function listJobs(context: MapContext, component: MapComponent): readonly string[] {
  const { model, texts, showsFacts } = context;
  if (component === 'etcd') return showsFacts ? listLeaderFacts(context) : [];
  const { origin } = model[component];
  if (origin === undefined) return texts.plainJobs[component];
  return [origin.port, null].map((port) => texts.startedBy(origin.startedBy, port));
}

function layoutFlood(context: MapContext, row: Area): Mark[] | undefined {
  const { flood } = context.model.apiserver;
  return flood && layoutFloodQueue(context, flood, row);
}

const layoutSentence = memoizeByValue(fitSentence);

/** Writes the first candidate that fits whole. */
function fitSentence(
  item: Omit<NoteItem, 'paragraphs'>,
  candidates: readonly string[],
  style: string,
  box: Area,
): Mark[] {
  for (const text of candidates) {
    const lines = wrapText(text, 12, box.width);
    const spare = box.height - lines.length * LINE_HEIGHT;
    if (spare < 0 || lines.some((line) => measureText(line, 12) > box.width)) continue;
    const y = box.y + Math.min(spare / 2, PADDING);
    return [createNoteMark({ ...item, paragraphs: [[text, style]] }, { ...box, y })];
  }
  return [];
}
