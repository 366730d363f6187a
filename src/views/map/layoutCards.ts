/** The five components: each a card with its instances, its miniature and one sentence. */

import { MAP_PART_NAMES } from '../../scenario/format/panel';
import { stripBackticks } from '../../store/diagnosis';
import { type Area, area } from '../../viz/geometry';
import { createComponentMark, MIN_COMPACT_HEIGHT } from '../../viz/kit/component';
import { createLabelMark } from '../../viz/kit/label';
import { createNoteMark } from '../../viz/kit/note';
import { assignLayer, type Mark } from '../../viz/marks';
import { measureText } from '../../viz/text';
import { apiServerMiniature } from './component-cards/apiServer';
import { cloudManagerMiniature } from './component-cards/cloudManager';
import { controllerManagerMiniature } from './component-cards/controllerManager';
import { etcdMiniature } from './component-cards/etcd';
import { schedulerMiniature } from './component-cards/scheduler';
import { layoutFloodQueue } from './layoutFlood';
import { hasPowerButton } from './layoutHandles';
import { layoutInstances } from './layoutInstances';
import { layoutOutline } from './layoutOutline';
import { layoutConcealedCard, layoutPlainCard } from './layoutPlainCard';
import { emphasize, findReachedStep, listSteps } from './layoutSteps';
import { hasWorkloadChips } from './layoutWorkloadChips';
import {
  type CardStatus,
  getLayer,
  type MapContext,
  type Miniature,
  POWER_SPACE,
} from './mapContext';
import type { MapComponent, MapProcess } from './mapModel';

const MINIATURES: Readonly<Record<MapComponent, Miniature>> = {
  'controller-manager': controllerManagerMiniature,
  scheduler: schedulerMiniature,
  apiserver: apiServerMiniature,
  'cloud-controller-manager': cloudManagerMiniature,
  etcd: etcdMiniature,
};

const ICON_WIDTH = 22;
const FOOTER_HEIGHT = 20;
/** The least height of a card that has its job under its name. */
const MIN_SUBTITLED_HEIGHT = { apiserver: 90, other: 114 };

/** What keeps a component from working, or else what it is doing. */
function describeComponent(context: MapContext, component: MapComponent): CardStatus {
  const { model, texts } = context;
  const { active, link, instances } = model[component];
  const fail = (...candidates: string[]) => ({
    candidates,
    isFailure: true,
    ...(active && { entity: active.id }),
  });
  if (active === null)
    return {
      candidates: component === 'cloud-controller-manager' ? texts.absent : [texts.notInRun],
    };
  if (model.isBeforeStart || model[component].isBeforeStart)
    return { candidates: [texts.notStarted] };
  if (model[component].power === 'restarting') return fail(...texts.restarting);
  if (context.isPlain && model[component].power === 'off')
    return fail(texts.stopped[component], texts.switchedOff, texts.off);
  const { trouble } = instances.find(({ id }) => id === active.id) ?? {};
  if (trouble && !active.isCutOff && !link.isCut) {
    const short = texts.troubles[trouble.id.split(':')[0] ?? ''] ?? [];
    return fail(stripBackticks(trouble.text[context.lang]), ...short, texts.states.failing);
  }
  if (active.status === 'stopped') {
    const hasNoPods = component === 'apiserver' && model.podCount === 0;
    return fail(
      hasNoPods ? texts.stoppedWithoutPods : texts.stopped[component],
      texts.states.stopped,
    );
  }
  if (active.status === 'paused') return fail(texts.paused, texts.states.paused);
  if (component === 'apiserver' && active.isCutOff) return fail(texts.cutFromEtcd, texts.cutOff);
  if (component !== 'apiserver' && component !== 'etcd') {
    if (link.isCut) return fail(texts.cutFromApiServer, texts.cutOff);
    if (!active.isLeading) return { candidates: texts.waitsForLease, isWaiting: true };
  }
  if (context.isPlain && component === 'scheduler' && model.scheduler.unschedulable)
    return fail(...texts.findsNoNode);
  return MINIATURES[component].describe(context);
}

const COMPACT_CARD = { isCompact: true, padding: 8 };

function measureCard({ width, height }: Area) {
  return width < 212 || height < 76 ? COMPACT_CARD : { isCompact: false, padding: 14 };
}

const markCache = new WeakMap<MapProcess, { key: string; marks: readonly Mark[] }>();

export function layoutCard(context: MapContext, component: MapComponent, bounds: Area) {
  const { model, texts, traveling, layers, changes, ...options } = context;
  const key = JSON.stringify([
    bounds,
    options,
    layers && [...layers],
    model.podCount === 0,
    hasWorkloadChips(context),
    model.scheduler.pending.length === 0,
  ]);
  const cached = markCache.get(model[component]);
  if (cached?.key === key) return cached.marks;
  const marks = assignLayer(getLayer(component), computeMarks(context, component, bounds));
  markCache.set(model[component], { key, marks });
  return marks;
}

function computeMarks(context: MapContext, component: MapComponent, bounds: Area): readonly Mark[] {
  const { model, texts, layers } = context;
  const { active, isOutline, origin } = model[component];
  if (isOutline)
    return layoutOutline(
      context,
      component,
      bounds,
      context.isPlain ? COMPACT_CARD : measureCard(bounds),
    );
  if (active !== null && context.concealed?.includes(component))
    return context.isPlain
      ? layoutConcealedCard(context, component, bounds, active.id)
      : layoutCardOutline(context, component, bounds, active.id);
  const name = MAP_PART_NAMES[component];
  const place = component === 'apiserver' ? 'kubectl' : component;
  const step = findReachedStep(context, place);
  const status = describeComponent(context, component);
  // Every step passes through the API server, and a failure must stay in view.
  const recedeIfIdle = (marks: readonly Mark[]) =>
    component === 'apiserver' || status.isFailure
      ? marks
      : emphasize(context, (other) => other.place === place, marks);
  if (context.isPlain) return recedeIfIdle(layoutPlainCard(context, component, bounds, status));
  const { isCompact, padding } = measureCard(bounds);
  const [left, width] = [bounds.x + padding, bounds.width - 2 * padding];
  const { height } = bounds;
  const minHeight = MIN_SUBTITLED_HEIGHT[component === 'apiserver' ? component : 'other'];
  const subtitles = origin
    ? [texts.startedBy(origin.startedBy, origin.port), texts.startedBy(origin.startedBy, null)]
    : [texts.jobs[component], texts.shortJobs[component]];
  const job = subtitles.find(
    (text) => height >= minHeight + (layers ? 26 : 0) && measureText(text, 12) <= width + 2,
  );
  const headerHeight = job ? 44 : 30;
  const canOpen = context.canOpen === true && active !== null;
  const isDown = active?.status === 'stopped' && status.isFailure === true;
  const spareWidth = width + padding - 4 - measureText(name, isCompact ? 12 : 13, 'strong');
  const hasButton =
    hasPowerButton(context, component) && spareWidth >= POWER_SPACE + (isDown ? 20 : 0);
  const iconInset = hasButton ? POWER_SPACE : 0;
  const hasIcon = canOpen && spareWidth >= 20 + Math.max(iconInset, padding - 4);
  const nameWidth = measureText(name, isCompact ? 13 : 15, 'strong') + 14;
  const headerWidth = width - nameWidth - iconInset - (hasIcon || isDown ? ICON_WIDTH : 0);
  const header = area(left + nameWidth, bounds.y, headerWidth, 30);
  const instances = layoutInstances(context, component, header, job ? left : null);
  const card = createComponentMark(
    {
      id: `card ${component}`,
      name,
      tone: component,
      state: active === null ? 'absent' : isDown ? 'down' : 'running',
      canOpen: hasIcon,
      iconInset,
      isCompact,
      // A fault that the user causes is also on kubectl's wire, but it is no request.
      isActive: step?.state === 'current' && (place !== 'kubectl' || step.request !== undefined),
      ...(job && { subtitle: instances[0]?.x === left ? '' : job }),
      ...(active !== null && {
        entity: canOpen ? `open/${component}` : active.id,
        label: `${canOpen ? texts.open(name) : name}. ${texts.jobs[component]} ${status.candidates[0]}`,
      }),
    },
    bounds,
  );
  const content = area(left, bounds.y + headerHeight + 4, width, height - headerHeight - 8);
  const spare = instances.length > 0 || step?.state === 'current' ? null : header;
  const inside =
    bounds.height >= MIN_COMPACT_HEIGHT
      ? layoutInside(context, component, status, content, spare)
      : spare && layoutStatus(status, `status ${component}`, { ...spare, height });
  return recedeIfIdle([card, ...instances, ...(inside ?? [])]);
}

/** The miniature, and the sentence below it, beside the card's name or in the miniature's place. */
function layoutInside(
  context: MapContext,
  component: MapComponent,
  status: CardStatus,
  content: Area,
  header: Area | null,
): Mark[] {
  const { model, layers } = context;
  const draw = (height: number) => MINIATURES[component].layout(context, { ...content, height });
  const say = (row: Area) => layoutStatus(status, `status ${component}`, row);
  const isLow = content.height < 46;
  if (
    model[component].active === null ||
    (isLow &&
      component === 'cloud-controller-manager' &&
      listSteps(context, component).length === 0)
  )
    return say(content);
  const isUrgent = status.isFailure || status.isWaiting;
  const isUpper = component === 'scheduler' || component === 'controller-manager';
  const isIdle = isUpper && listSteps(context, component).length === 0;
  if (!isUrgent && !isIdle && !layers && !(isLow && component === 'etcd'))
    return draw(content.height);
  const rest = content.height - FOOTER_HEIGHT;
  if (rest >= (component === 'etcd' && layers ? 42 : 32))
    return [...draw(rest), ...say({ ...content, y: content.y + rest, height: FOOTER_HEIGHT })];
  if (header && measureText(status.candidates.at(-1) ?? '', 12) <= header.width)
    return [...draw(content.height), ...say(header)];
  return isUrgent ? say(content) : draw(content.height);
}

/** A component's name and job, without its state. With an `entity`, it can be selected. */
export function layoutCardOutline(
  context: MapContext,
  component: MapComponent,
  bounds: Area,
  entity?: string,
): Mark[] {
  const { texts, model } = context;
  const name = MAP_PART_NAMES[component];
  const target = entity && { entity, label: `${name}. ${texts.jobs[component]}` };
  const { isCompact, padding } = measureCard(bounds);
  const item = { id: `card ${component}`, name, tone: component, isCompact, ...target };
  const card = createComponentMark(item, bounds);
  const body = area(
    bounds.x + padding,
    bounds.y + 35,
    bounds.width - 2 * padding,
    bounds.height - 35,
  );
  // A full queue is a symptom, which a lab does not conceal.
  const flood = entity && component === 'apiserver' && model.apiserver.flood;
  if (flood && body.height >= 12) return [card, ...layoutFloodQueue(context, flood, body)];
  const paragraphs = [[texts.shortJobs[component], 'quiet']] as const;
  return [card, createNoteMark({ id: `job ${component}`, paragraphs }, body)];
}

function layoutStatus(status: CardStatus, id: string, { x, y, width, height }: Area): Mark[] {
  const at = { x, y: y + height / 2 };
  const { candidates, isFailure, entity } = status;
  const text =
    candidates.find((candidate) => measureText(candidate, 12) <= width) ??
    (isFailure || width > 120 ? candidates.at(-1) : undefined);
  if (text === undefined || width < 40) return [];
  const target = entity && { entity, label: candidates[0] ?? text };
  return [
    createLabelMark({ id, text, style: isFailure ? 'no' : 'quiet', ...target }, at, 12, width),
  ];
}
