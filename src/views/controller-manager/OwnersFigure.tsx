/** Figure that shows the owner chain from a workload down to its pods and nodes. */

import type { FigureProps, PanelProps } from '../../hooks/viewProps';
import type { OwnersView } from '../../sim/controller-manager/queries';
import type { OwnerView } from '../../sim/controller-manager/view-models/ownerChain';
import { SECOND } from '../../sim/kernel/time';
import { addTexts, connectAreas, getColumn, getRow } from '../../viz/arrange';
import { getFluidSize } from '../../viz/fluidCanvas';
import { type Area, area, getCenter } from '../../viz/geometry';
import { createBoxMark } from '../../viz/kit/box';
import { createLabelMark } from '../../viz/kit/label';
import { createMessageMark } from '../../viz/kit/message';
import { createNodeMark } from '../../viz/kit/node';
import { createNoteMark } from '../../viz/kit/note';
import { createPodMark } from '../../viz/kit/pod';
import { createStoredObjectMark, measureStoredObjectHeight } from '../../viz/kit/storedObject';
import { assignLayer, type Mark } from '../../viz/marks';
import { SheetFigure, type SheetInput, SheetPanel, type SheetSpec } from '../../viz/SheetFigure';
import { describePodSummaries } from './workloadViews';

export const sheets: SheetSpec = {
  name: 'owners',
  caption: { en: 'From an owner down to its pods', ko: '소유자에서 파드까지' },
  empty: {
    en: ['There is no workload.', 'Apply a Deployment, and its chain is drawn here.'],
    ko: ['워크로드가 없어요.', '디플로이먼트를 적용하면 여기에 그려져요.'],
  },
  panelLayers: ['owner', 'chain', 'pods', 'warning', 'retry', 'quota', 'needs'],
  isFluid: true,
  layout: layoutOwners,
};

export default function OwnersFigure(props: FigureProps) {
  return <SheetFigure {...props} sheets={sheets} />;
}

export function OwnersPanel(props: PanelProps) {
  return <SheetPanel {...props} sheets={sheets} />;
}

interface LayoutContext extends SheetInput {
  readonly view: OwnersView;
  readonly labels: typeof en;
}

/** Further pods are counted on their owner but not drawn. */
const MAX_POD_SLOTS = 3;
/** New marks wait until the first owner has moved aside. */
const LATE_SPAN = [0.7, 1] as const;

function layoutOwners(input: SheetInput): Mark[] {
  const view = input.instant.objects.get('owners');
  if (view?.kind !== 'owners') return [];
  const ctx = { ...input, view, labels: texts[input.lang] };
  // A longer chain is reduced to the top owner and the one that creates the pods.
  const owners = view.owners.filter(
    (_, i, all) => i === 0 || (input.show.has('chain') && i === all.length - 1),
  );
  const { rows, quota, pods, nodes } = (input.isNarrow ? stackAreas : lineUpAreas)(ctx, owners);
  // On a phone the arrows run down the left edge, past the Events.
  const getPort = (box: Area) => (input.isNarrow ? { ...box, width: 24 } : box);
  const links = rows.map(({ sheet }, i) =>
    connectAreas(getPort(sheet), getPort(rows[i + 1]?.sheet ?? pods), { layer: 'chain' }),
  );
  return [
    ...links,
    ...rows.flatMap(({ owner, sheet, note }, i) => layoutOwner(ctx, owner, i, sheet, note)),
    ...(input.show.has('pods') ? layoutPods(ctx, pods, nodes) : layoutUnknowns(ctx, pods, nodes)),
    ...layoutQuota(ctx, quota),
    ...layoutPrevious(ctx, rows[1]?.note),
    ...layoutRejection(ctx, links.at(-1) ?? pods),
  ].map((mark) => ({ timeSpan: LATE_SPAN, ...mark }));
}

function lineUpAreas(ctx: LayoutContext, owners: readonly OwnerView[]) {
  const { width, height } = getFluidSize(ctx);
  const spare = height - 250;
  // Pods that show their image are larger.
  const [top, rowHeight, podsStart] = ctx.show.has('images') ? [36, 156, 0.61] : [52, 104, 0.65];
  const getArea = (from: number, to: number) =>
    area(from * width, top + spare / 4, (to - from) * width, rowHeight + spare / 3);
  const sheets =
    owners.length > 1
      ? [getArea(0, 0.27), getArea(0.31, 0.55)]
      : [ctx.show.has('chain') ? getArea(0.12, 0.5) : getArea(0.33, 0.67)];
  const rows = owners.map((owner, i) => {
    const sheet = sheets[i] ?? getArea(0, 0);
    const y = sheet.y + sheet.height + 8;
    const noteWidth = sheet.x === 0 ? sheet.width + 12 : width - sheet.x;
    return { owner, sheet, note: area(sheet.x, y, noteWidth, height - y) };
  });
  const quota = area(0.6 * width - 170, spare / 4 - Math.min(10, spare / 4), 340, 44);
  return { rows, quota, pods: getArea(podsStart, 0.83), nodes: getArea(0.87, 1) };
}

function stackAreas(ctx: LayoutContext, owners: readonly OwnerView[]) {
  const { width, height } = getFluidSize(ctx);
  const { show, view } = ctx;
  const gap = 14 + (height - 330) / 8;
  let y = show.has('chain') ? 0 : height / 4;
  const take = (rowHeight: number, after: number, x = 0) => {
    y += rowHeight + after;
    return area(x, y - rowHeight - after, width - x, rowHeight);
  };
  const rows = owners.map((owner, i) => {
    const lineCount = listSpecLines(ctx, owner, i).length + Number(i === 0 && show.has('needs'));
    const sheet = take(measureStoredObjectHeight(lineCount), 3);
    const [event] = layoutEvent(ctx, owner, area(0, 0, width - 36, 110));
    return { owner, sheet, note: take(event?.height ?? 0, event ? gap - 8 : gap, 36) };
  });
  const quota = show.has('quota') && view.quotas.length > 0 ? take(44, gap - 6, 36) : take(0, 0);
  return {
    rows,
    quota,
    pods: take(show.has('images') ? 46 : show.has('pods') ? 24 : 32, gap),
    nodes: take(32, 0),
  };
}

function layoutEvent(ctx: LayoutContext, owner: OwnerView, bounds: Area): Mark[] {
  const { show, view, labels, instant } = ctx;
  const { latestEvent: event, type, name } = owner;
  const isWarning = event?.type === 'Warning';
  const layer = isWarning ? 'warning' : 'news';
  if (event === null || !show.has(layer)) return [];
  const wait =
    isWarning && show.has('retry') && view.retryAt !== null
      ? ` · ${labels.retry(Math.max(0, Math.ceil((view.retryAt - instant.at) / SECOND)))}`
      : '';
  const label = labels.eventHint(`kubectl describe ${type.toLowerCase()} ${name}`, event.count);
  const paragraphs = [
    [`${labels.event} ${event.reason}${wait}`, isWarning ? 'strong no' : 'strong'],
    [event.message, isWarning ? 'mono' : 'mono quiet'],
  ] as const;
  return [createNoteMark({ id: `event-of-${type}`, layer, label, paragraphs }, bounds)];
}

/** A lower owner repeats the selector of the first, so only the first shows it. */
function listSpecLines({ show }: LayoutContext, owner: OwnerView, depth: number): string[] {
  return [
    ...(show.has('selector') && depth === 0 ? [`selector: ${owner.selector}`] : []),
    ...(show.has('images') ? [`image: ${owner.image}`] : []),
  ];
}

function layoutOwner(ctx: LayoutContext, owner: OwnerView, depth: number, sheet: Area, note: Area) {
  const { show, labels, view, instant, isNarrow } = ctx;
  const { id, name, type, ready, wanted } = owner;
  const isKnown = depth === 0 || show.has('pods');
  const item = {
    entity: id,
    label: isKnown ? labels.owner(name, ready, wanted) : `${type} ${name}`,
  };
  const event = layoutEvent(ctx, owner, note);
  const state = event[0]?.layer === 'warning' ? 'failed' : 'stored';
  const lines = listSpecLines(ctx, owner, depth);
  const countY = lines.length > 0 ? sheet.height - 20 : 10 + sheet.height / 2;
  const marks = [
    addTexts(
      createStoredObjectMark(
        { ...item, id: `owner ${depth}`, kind: type, name, state, lines },
        sheet,
      ),
      createLabelMark(
        {
          ...item,
          id: `count ${depth}`,
          text: isKnown ? `${ready}/${wanted}` : '?',
          style: `${isKnown ? 'strong' : 'quiet'} ${isNarrow ? 'right' : ''}`,
        },
        isNarrow
          ? { x: sheet.width - 18, y: sheet.y + 22 }
          : { x: sheet.x + 9, y: sheet.y + countY },
        isNarrow || lines.length > 0 ? 22 : 28,
      ),
    ),
  ];
  if (depth === 0) {
    const requests = Object.entries(owner.requests).map((pair) => pair.join(' '));
    const text = requests.join(', ') || labels.noRequests;
    const style = requests.length > 0 ? 'strong' : 'strong no';
    const at = { x: sheet.x + 9, y: sheet.y + sheet.height - 13 };
    marks.push(
      createLabelMark(
        { ...item, id: 'needs', layer: 'needs', text, style },
        at,
        12,
        sheet.width - 12,
      ),
    );
  }
  if (depth === 0 && event.length === 0) {
    const text = labels.age(Math.floor((instant.at - view.createdAt) / SECOND));
    const age = { id: 'age', layer: 'age', text, style: 'quiet', label: labels.stored };
    marks.push(createLabelMark(age, { x: note.x, y: note.y + 8 }));
  }
  // A sheet's outline cannot change its size gradually, so a sheet of another size is a new mark.
  const keyed = marks.map((mark) => ({ ...mark, key: `${mark.key} ${sheet.width}` }));
  return [...assignLayer(depth === 0 ? 'owner' : 'chain', keyed), ...event];
}

/** The ReplicaSet of the earlier image, under the current one. */
function layoutPrevious({ view, labels, isNarrow }: LayoutContext, below?: Area): Mark[] {
  if (!view.previous || !below || isNarrow) return [];
  const { id, type, name, image, ready, wanted } = view.previous;
  const item = { id, name, kind: `${type} · ${image} · ${ready}/${wanted}`, layer: 'images' };
  const label = labels.owner(name, ready, wanted);
  return [createStoredObjectMark({ ...item, label }, { ...below, width: 180, height: 44 })];
}

/** The places of pods and nodes, before the lesson reveals whether any exist. */
function layoutUnknowns({ labels }: LayoutContext, pods: Area, nodes: Area): Mark[] {
  const createUnknown = (id: 'pods' | 'nodes', bounds: Area) =>
    createBoxMark(
      { id, variant: 'empty', text: `${labels[id]} ?`, label: labels[`${id}Hint`] },
      bounds,
    );
  return assignLayer('chain', [
    createUnknown('pods', pods),
    connectAreas(pods, nodes),
    createUnknown('nodes', nodes),
  ]);
}

function layoutPods(ctx: LayoutContext, podsArea: Area, nodesArea: Area): Mark[] {
  const { view, labels, isNarrow } = ctx;
  const count = Math.min(MAX_POD_SLOTS, Math.max(view.owners[0]?.wanted ?? 0, view.pods.length));
  const items = describePodSummaries(view.pods);
  const showsImages = ctx.show.has('images');
  const marks = Array.from({ length: count }, (_, i): Mark[] => {
    const getPlace = (bounds: Area, height: number) => {
      const cell = (isNarrow ? getColumn : getRow)(bounds, i, count, 4);
      return { ...cell, y: getCenter(cell).y - height / 2, height };
    };
    const [pod, item, place] = [view.pods[i], items[i], getPlace(podsArea, showsImages ? 46 : 24)];
    if (pod === undefined || item === undefined) {
      const gap = { id: `gap-${i}`, text: labels.noPod, label: labels.neverStored };
      return [createBoxMark({ ...gap, variant: 'empty', isRound: true }, place)];
    }
    const podMark = showsImages
      ? createPodMark({ ...item, status: pod.image }, place, { size: 'large', width: place.width })
      : createPodMark(item, place, { width: place.width });
    const host = getPlace(nodesArea, 32);
    // On a phone the nodes are omitted if needed, because a rejection matters more.
    if (pod.node === '' || host.y + host.height > getFluidSize(ctx).height) return [podMark];
    const node = { id: `host-${i}`, name: pod.node, label: labels.hosts(pod.node, pod.name) };
    return [podMark, createNodeMark(node, host), connectAreas(place, host)];
  });
  return assignLayer('pods', marks.flat());
}

function layoutQuota({ view: { quotas }, labels }: LayoutContext, bounds: Area): Mark[] {
  const [quota] = quotas;
  if (quota === undefined) return [];
  const item = { entity: 'quota', layer: 'quota', label: labels.limits(quota.name) };
  const paragraphs = Object.entries(quota.hard).map(
    ([name, hard]) => [`${name}: ${labels.usage(quota.used[name] ?? '?', hard)}`, 'right'] as const,
  );
  return [
    addTexts(
      createStoredObjectMark(
        { ...item, id: 'quota', kind: 'ResourceQuota', name: quota.name, tone: 'apiserver' },
        bounds,
      ),
      createNoteMark(
        { ...item, id: 'usage', paragraphs },
        area(bounds.x + 96, bounds.y + 7, bounds.width - 110, 32),
      ),
    ),
  ];
}

/** Each attempt to create a pod travels along the last arrow and is rejected. */
function layoutRejection({ view, labels, isNarrow }: LayoutContext, link: Area): Mark[] {
  const event = view.owners.at(-1)?.latestEvent;
  if (event?.reason !== 'FailedCreate') return [];
  const direction = isNarrow ? { x: 0, y: 1 } : { x: 1, y: 0 };
  const attempt = {
    id: `try ${event.count}`,
    text: '',
    kind: 'request',
    tone: 'controller-manager',
  } as const;
  const createAttempt = ({ x, y }: typeof direction) =>
    createMessageMark(attempt, { x, y, direction }, 18);
  const { x, y } = getCenter(link);
  const rejection = { id: 'refused', label: labels.rejected, isRound: true };
  return assignLayer('warning', [
    { ...createAttempt(link), waypoints: [createAttempt({ x, y })] },
    createBoxMark(
      { ...rejection, variant: 'solid', tone: 'fail', icon: 'cross' },
      area(x - 10, y - 10, 20, 20),
    ),
  ]);
}

const en = {
  owner: (name: string, ready: number, desired: number) =>
    `${name} has ${ready} of ${desired} pods ready.`,
  age: (seconds: number) => `after ${seconds} s`,
  stored: 'The time since the API server accepted it. Each of its pods is checked separately.',
  event: 'Event:',
  eventHint: (command: string, count: number) =>
    `${command} shows this event. It was reported ${count === 1 ? 'once' : `${count} times`}.`,
  retry: (seconds: number) => `retry in ${seconds} s`,
  pods: 'Pods',
  podsHint: 'The last owner asks the API server to create the pods.',
  nodes: 'Nodes',
  nodesHint: 'A pod gets its node only after it is stored.',
  noPod: 'no pod',
  neverStored: 'This pod was never stored, so there is nothing to describe and no log.',
  hosts: (node: string, pod: string) => `The scheduler put ${pod} on ${node}.`,
  rejected: 'The API server rejected this pod. The controller retries with exponential backoff.',
  usage: (used: string, hard: string) => `${used} of ${hard}`,
  limits: (name: string) =>
    `${name} limits the total of this namespace. A pod without the CPU or memory requests that it counts is rejected, however much is free.`,
  noRequests: 'no resource requests',
};

const ko: typeof en = {
  owner: (name, ready, desired) => `${name}의 파드 ${desired}개 중 ${ready}개가 준비됐어요.`,
  age: (seconds) => `${seconds}초 뒤`,
  stored: 'API 서버가 저장한 뒤 흐른 시간이에요. 파드는 하나씩 따로 검사받아요.',
  event: '이벤트:',
  eventHint: (command, count) =>
    `${command} 명령으로 볼 수 있는 이벤트예요. ${count}번 보고됐어요.`,
  retry: (seconds) => `${seconds}초 뒤 재시도`,
  pods: '파드',
  podsHint: '마지막 소유자가 API 서버에 파드 생성을 요청해요.',
  nodes: '노드',
  nodesHint: '파드는 저장된 뒤에야 노드를 받아요.',
  noPod: '파드 없음',
  neverStored: '이 파드는 저장된 적이 없어요. describe할 것도, 로그도 없어요.',
  hosts: (node, pod) => `스케줄러가 ${pod} 파드를 ${node}에 배치했어요.`,
  rejected: 'API 서버가 이 파드를 거부했어요. 컨트롤러는 간격을 두 배씩 늘리며 재시도해요.',
  usage: (used, hard) => `${used} / ${hard}`,
  limits: (name) =>
    `${name} 쿼터는 네임스페이스의 합계를 제한해요. 쿼터가 집계하는 CPU나 메모리 요청량이 없는 파드는 여유가 있어도 거부해요.`,
  noRequests: '요청량 없음',
};

export const texts = { en, ko };
