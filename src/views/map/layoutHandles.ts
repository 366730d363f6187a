/**
 * Adds buttons (handles) to the cluster map's shapes: power buttons on nodes and components,
 * scissors that cut a connection (wire) to the API server, and delete buttons on pods.
 */

import { getPowerAction } from '../../actions/powerButtons';
import { MAP_PART_NAMES } from '../../scenario/format/panel';
import { type Area, areasOverlap, getRoutePosition, type Point } from '../../viz/geometry';
import { createRoundHandle } from '../../viz/kit/handle';
import type { Mark } from '../../viz/marks';
import { measureText } from '../../viz/text';
import { DELETE_SPACE } from './layoutPods';
import { getDeleteAction, getWireAction } from './mapActions';
import { getLayer, type MapContext, POWER_SPACE } from './mapContext';
import type { MapGeometry } from './mapGeometry';
import { MAP_COMPONENTS, type MapComponent, type MapLink, type MapNode } from './mapModel';

/** The size of each kind of button, given as the font size by which `createRoundHandle` scales. */
const SIZES = { power: 12, instance: 9.5, small: 7.5, wire: 9, delete: 13, edgeDelete: 9.5 };
const HEADER_MIDDLE = 15;
/** From the left edge of an instance's tag to the middle of its icon. */
const TAG_ICON_X = 11;
/** On a lower etcd member, a button of the usual size would cover the name. */
const MIN_MEMBER_HEIGHT = 34;
/** The start buttons on a card's lower edge: the first's distance from the right, and their pitch. */
const EDGE_BUTTONS = { inset: 38, pitch: 22 };
/** A smaller node has no room for a power button. Its card in the inspector has one. */
const MIN_NODE_SIZE = { width: 84, height: 24 };

/** All that a power button reads of the map. */
export interface PowerContext extends Pick<MapContext, 'texts'> {
  readonly model: Pick<MapContext['model'], 'isBeforeStart'>;
}

/** What a button acts on: its name in actions, its display name, and its drawing layer. */
interface Subject {
  readonly target: string;
  readonly name: string;
  readonly layer: string;
}

/** Where the texts in the top `height` of a mark end, from its left edge. */
function measureTextEnd({ texts = [] }: Mark, height: number): number {
  const ends = texts
    .filter(({ y }) => y <= height)
    .map(({ text, x, size, className }) => {
      if (className.includes('right')) return x;
      return x + measureText(text, size, className) / (className.includes('middle') ? 2 : 1);
    });
  return Math.max(0, ...ends);
}

/**
 * The button is in the header, or in the lower corner if the header is full. `owner` names the box,
 * so that the button keeps its ID while its subject changes.
 */
function createPowerHandle(
  context: PowerContext,
  subject: Subject,
  isOff: boolean,
  box: Mark,
  owner: string = subject.target,
): Mark {
  const { texts } = context;
  const { target, name, layer } = subject;
  const isHeaderFree = measureTextEnd(box, 20) + POWER_SPACE <= box.width;
  const center = isHeaderFree
    ? { x: box.x + box.width - 15, y: box.y + Math.min(HEADER_MIDDLE, box.height / 2) }
    : { x: box.x + box.width - 11, y: box.y + box.height - 11 };
  const kind = isOff ? 'switchOn' : 'switchOff';
  const action = getPowerAction(target, isOff);
  const item = { id: `power/${owner}`, label: texts.handles[kind](name), action, layer };
  return createRoundHandle(kind, item, center, SIZES.power);
}

export function layoutNodePower(context: PowerContext, node: MapNode, box: Mark): Mark[] {
  const { id, name, kubelet } = node;
  const isSmall = box.width < MIN_NODE_SIZE.width || box.height < MIN_NODE_SIZE.height;
  if (isSmall || kubelet === 'notStarted' || !id.startsWith('kubelet/')) return [];
  if (context.model.isBeforeStart || node.isDeleted) return [];
  const subject = { target: name, name, layer: box.layer };
  return [createPowerHandle(context, subject, kubelet === 'off', box)];
}

export function layoutWireHandle(
  { model, texts }: MapContext,
  { target, name, layer }: Subject,
  { id, isCut }: MapLink,
  center: Point,
): Mark[] {
  if (!id.startsWith('link/') || model.apiserver.isOutline || !model.apiserver.active) return [];
  const kind = isCut ? 'heal' : 'cut';
  const action = getWireAction(model, target, isCut);
  const item = { id: `cut/${target}`, label: texts.handles[kind](name), action, layer };
  return [createRoundHandle(kind, item, center, SIZES.wire)];
}

/** A lab's concealed component has no button, which would tell whether it runs. */
export function hasPowerButton({ model, concealed }: MapContext, component: MapComponent): boolean {
  const isHidden = model.isBeforeStart || concealed?.includes(component);
  return model[component].power !== undefined && !isHidden;
}

/**
 * The card's button stops one instance, the active one first, and each stopped instance gets a
 * button that starts it. Once all are off, the card's button starts the whole component.
 */
function layoutComponentPower(
  context: MapContext,
  component: MapComponent,
  whole: Subject,
  card: Mark,
  cardMarks: readonly Mark[],
): Mark[] {
  const { power, switches = [] } = context.model[component];
  const next = switches.find(({ isOff }) => !isOff);
  if (next === undefined)
    return [createPowerHandle(context, whole, power === 'off' || switches.length > 0, card)];
  const subject = { ...whole, target: next.target, name: next.name };
  return [
    createPowerHandle(context, subject, false, card, component),
    ...layoutStartHandles(context, component, card, cardMarks),
  ];
}

/** A button is on its instance's shape, or on the edge of a card that has no room for those. */
function layoutStartHandles(
  { model, texts }: MapContext,
  component: MapComponent,
  card: Mark,
  cardMarks: readonly Mark[],
): Mark[] {
  const stopped = model[component].switches?.filter(({ isOff }) => isOff) ?? [];
  return stopped.flatMap(({ id, target, name }, i) => {
    const label = texts.handles.switchOn(name);
    const action = getPowerAction(target, true);
    const item = { id: `power/${target}`, label, action, layer: card.layer };
    const shape = cardMarks.find(({ key }) => key === id);
    if (shape !== undefined) {
      const { center, size } = placeOnInstance(component, shape);
      return createRoundHandle('switchOn', item, center, size);
    }
    // A lab leaves the instances out, because the student has to find the one that is off.
    if (model.unchecked) return [];
    const x = card.x + card.width - EDGE_BUTTONS.inset - i * EDGE_BUTTONS.pitch;
    return createRoundHandle('switchOn', item, { x, y: card.y + card.height }, SIZES.small);
  });
}

/** The button is on the corner of an etcd member, and over the icon of any other instance's tag. */
function placeOnInstance(
  component: MapComponent,
  { x, y, width, height }: Area,
): { center: Point; size: number } {
  if (component !== 'etcd')
    return { center: { x: x + TAG_ICON_X, y: y + height / 2 }, size: SIZES.instance };
  return height < MIN_MEMBER_HEIGHT
    ? { center: { x: x + width - 2, y }, size: SIZES.small }
    : { center: { x: x + width - 2, y: y + 5 }, size: SIZES.instance };
}

export function layoutComponentHandles(
  context: MapContext,
  { routes }: MapGeometry,
  cardMarks: readonly Mark[],
): Mark[] {
  return MAP_COMPONENTS.flatMap((component) => {
    const { link, active } = context.model[component];
    const card = cardMarks.find(({ key }) => key === `card ${component}`);
    if (card === undefined || active === null) return [];
    const subject = {
      target: component,
      name: MAP_PART_NAMES[component],
      layer: getLayer(component),
    };
    const buttons = hasPowerButton(context, component)
      ? layoutComponentPower(context, component, subject, card, cardMarks)
      : [];
    if (component === 'apiserver') return buttons;
    const center = getRoutePosition(routes[component], 0.45);
    return [...buttons, ...layoutWireHandle(context, subject, link, center)];
  });
}

/** Leaves out the scissors that would cover a step's disc or words. */
export function dropCoveringScissors(marks: readonly Mark[], steps: readonly Area[]): Mark[] {
  return marks.filter(
    (mark) => !isScissors(mark) || !steps.some((step) => areasOverlap(step, mark)),
  );
}

function isScissors({ handle }: Mark): boolean {
  return handle?.kind === 'button' && handle.action?.do === 'cut';
}

const deleteHandles = { en: new WeakMap<Mark, Mark>(), ko: new WeakMap<Mark, Mark>() };

/** One button for each pod that is drawn as a capsule, also if it is drawn twice. */
export function layoutDeleteHandles(context: MapContext, marks: readonly Mark[]): Mark[] {
  const cache = deleteHandles[context.lang];
  const handles = new Map<string, Mark>();
  for (const mark of marks) {
    const id = mark.target?.entity;
    if (!id?.startsWith('pod/') || !mark.className.includes('kit-pod') || !mark.body) continue;
    const isCopy = mark.key !== id && mark.key !== `held ${id}`;
    if (isCopy || mark.className.includes('leaving')) continue;
    const handle = cache.get(mark) ?? createDeleteHandle(context, id, mark);
    cache.set(mark, handle);
    handles.set(id, handle);
  }
  return [...handles.values()];
}

/** The cross is in the capsule's end, or on its edge if the name fills it. */
function createDeleteHandle({ texts }: MapContext, id: string, pod: Mark): Mark {
  const name = id.replace(/^pod\/(default\/)?/, '');
  const label = texts.handles.delete(name);
  const item = { id: `delete/${name}`, label, action: getDeleteAction(id), layer: pod.layer };
  const right = pod.x + pod.width;
  const textEnd = measureTextEnd(pod, pod.height);
  // In a small capsule, either cross would reach into the name's last letter.
  const keepOffName = (cross: Mark): Mark => ({ ...cross, x: Math.max(cross.x, pod.x + textEnd) });
  if (textEnd + DELETE_SPACE + 4 > pod.width) {
    const edge = { x: right - 1, y: pod.y + pod.height / 2 };
    const cross = keepOffName(createRoundHandle('delete', item, edge, SIZES.edgeDelete));
    return { ...cross, body: { ...cross.body, fill: 'card', stroke: 'edge' } };
  }
  const radius = pod.height / 2;
  const center = { x: right - radius, y: pod.y + radius };
  return keepOffName(createRoundHandle('delete', item, center, SIZES.delete));
}
