/** Figure that shows two controller manager replicas competing for their lease. */

import type { FigureProps, PanelProps } from '../../../hooks/viewProps';
import type { ManagersView } from '../../../sim/cluster/inspection/controller-manager/laneViews';
import { getColumn, getRow, routeBetween } from '../../../viz/arrange';
import { EXPERIMENT_NARROW_HEIGHT, getFluidSize } from '../../../viz/fluidCanvas';
import { type Area, area } from '../../../viz/geometry';
import { createBoxMark } from '../../../viz/kit/box';
import { createComponentMark, createStageMark } from '../../../viz/kit/component';
import { createLabelMark } from '../../../viz/kit/label';
import { createLinkMark } from '../../../viz/kit/link';
import { createNoteMark, type Paragraph } from '../../../viz/kit/note';
import { createPodMark } from '../../../viz/kit/pod';
import { createStoredObjectMark } from '../../../viz/kit/storedObject';
import { assignLayer, type Mark } from '../../../viz/marks';
import { SheetFigure, type SheetInput, SheetPanel, type SheetSpec } from '../../../viz/SheetFigure';
import { measureText } from '../../../viz/text';
import { describePodSummaries } from '../workloadViews';
import { listBestKnownControllers } from './bestKnownControllers';
import { layoutLeaderTerms, measureLeaderTerms } from './layoutLeaderTerms';
import { layoutSharedWork } from './layoutSharedWork';
import {
  formatManagerStatus,
  getLeaseCountdown,
  type ManagersTexts,
  stripControllerSuffix,
  texts,
} from './managersTexts';

export const sheets: SheetSpec = {
  name: 'managers',
  caption: { en: 'Two controller-managers and their lease', ko: '컨트롤러 매니저 둘과 리스' },
  empty: {
    en: ['There is no controller-manager.', 'Only a cluster with Kubernetes has one.'],
    ko: ['컨트롤러 매니저가 없어요.', '쿠버네티스 클러스터에만 있어요.'],
  },
  panelLayers: ['process', 'second', 'lease', 'countdown', 'pods', 'turns'],

  layout: layoutManagersFigure,
};

export default function ManagersFigure(props: FigureProps) {
  const spec =
    props.show.has('work') || props.show.has('turns')
      ? { ...sheets, minNarrowHeight: EXPERIMENT_NARROW_HEIGHT }
      : sheets;
  return <SheetFigure {...props} sheets={spec} />;
}

export function ManagersPanel(props: PanelProps) {
  return <SheetPanel {...props} sheets={sheets} />;
}

const tone = 'controller-manager';
const CONTROLLER_PITCH = 24;

interface LayoutContext extends SheetInput, ReturnType<typeof getAreas> {
  readonly view: ManagersView;
  readonly labels: ManagersTexts;
  readonly now: number;
}

function layoutManagersFigure(input: SheetInput): Mark[] {
  const view = input.instant.objects.get('managers');
  if (view?.kind !== 'managers') return [];
  if (input.show.has('work')) return assignLayer('work', layoutSharedWork(input, view));
  const now = Math.max(view.at, input.instant.at);
  const ctx = { ...input, ...getAreas(input, view), view, labels: texts[input.lang], now };
  return [
    ...layoutInstances(ctx),
    ...layoutLease(ctx),
    ...assignLayer('turns', layoutLeaderTerms(view, now, input.lang, ctx.terms)),
    ...layoutPods(ctx),
    ...layoutCommandLine(ctx),
  ];
}

/** The instances take the height that the step's other layers leave. */
function getAreas(input: SheetInput, view: ManagersView) {
  const { width, height } = getFluidSize(input);
  const { show, isNarrow } = input;
  const termsHeight = measureLeaderTerms(view);
  const footer = show.has('options')
    ? 128
    : (show.has('pods') ? 56 : 0) + (show.has('turns') ? termsHeight + 10 : 0);
  const bottom = height - footer;
  const top = isNarrow ? (view.cuts.length > 0 ? 62 : 76) : 0;
  const row = area(0, top, width, bottom - top);
  return {
    cards: show.has('second')
      ? [0, 1].map((i) => getColumn(row, i, 2, isNarrow ? 8 : 190))
      : [area(0, 0, width, bottom)],
    lease: isNarrow ? area(40, 0, width - 80, 50) : area(width / 2 - 55, bottom / 2 - 41, 110, 82),
    terms: area(0, bottom + 10, width, termsHeight),
    pods: area(0, height - 46, width, 46),
    options: area(0, bottom + 10, width, 118),
  };
}

function layoutInstances(ctx: LayoutContext): Mark[] {
  const { view, labels, cards, now, show } = ctx;
  return cards.flatMap((card, i) => {
    const manager = view.replicas[i];
    if (manager === undefined) return [];
    const { role, isPartitioned } = manager;
    const isAlone = cards.length === 1;
    const hasPanicked = manager.failure.startsWith('panic');
    const status = show.has('countdown')
      ? formatManagerStatus(manager, now, labels)
      : labels.roles[role][0];
    const mark = createComponentMark(
      {
        id: `${manager.name} ${card.width} ${card.height}`,
        entity: `controllers/${manager.name}`,
        label: (isPartitioned && role !== 'stopped' ? labels.partitioned : labels.roles[role])[1],
        name: isAlone ? 'kube-controller-manager' : labels.replica(i + 1),
        ...(!isAlone && !hasPanicked && { subtitle: status }),
        state: role === 'stopped' ? 'down' : role === 'leads' ? 'open' : 'running',
        tone,
      },
      card,
    );
    const top = isAlone || hasPanicked ? 38 : 50;
    const inside = area(card.x + 8, card.y + top, card.width - 16, card.height - top - 6);
    const failure = createNoteMark(
      {
        id: `${manager.name} failure`,
        label: manager.failure,
        paragraphs: [[manager.failure, 'no']],
      },
      inside,
    );
    const stopped = hasPanicked ? [failure] : [];
    const controllers = role === 'stopped' ? stopped : layoutControllers(ctx, manager, inside);
    return assignLayer(i === 0 ? 'process' : 'second', [mark, ...controllers]);
  });
}

/** As many controllers as fit, and the number of the others. A lone process names the best known. */
function layoutControllers(
  { view, labels, cards, lang }: LayoutContext,
  manager: ManagersView['replicas'][number],
  bounds: Area,
): Mark[] {
  const isAlone = cards.length === 1;
  if (bounds.height < CONTROLLER_PITCH - 6) return [];
  const leftOut = manager.controllersFlag.flatMap((it) => (it.startsWith('-') ? it.slice(1) : []));
  const columns = Math.max(1, Math.floor(bounds.width / (isAlone ? 140 : 98)));
  const rows = Math.max(1, Math.floor((bounds.height + 3) / CONTROLLER_PITCH));
  const cellWidth = getColumn(bounds, 0, columns, 3).width;
  const enabled = view.names.filter((name) => !manager.disabled.includes(name));
  const candidates = isAlone
    ? listBestKnownControllers(lang)
    : enabled.map((name) => ({ name, title: stripControllerSuffix(name) }));
  const shown = candidates
    .filter(({ name, title }) => enabled.includes(name) && measureText(title, 12) <= cellWidth - 8)
    .slice(0, Math.max(0, columns * rows - 1 - leftOut.length));
  const others = enabled
    .filter((name) => !shown.some((item) => item.name === name))
    .map(stripControllerSuffix);
  const cells = [
    ...leftOut.map((name) => [
      labels.switchedOff(stripControllerSuffix(name)),
      labels.leftOut(name),
    ]),
    ...shown.map(({ name, title }) => [title, labels.controllerHint(name)]),
  ].slice(0, columns * rows - 1);
  if (others.length > 0)
    cells.push([
      (cells.length > 0 ? labels.others : labels.controllers)(others.length),
      others.join(', '),
    ]);
  const isLeading = manager.role === 'leads';
  return cells.map(([name = '', hint = ''], i) =>
    createStageMark(
      {
        id: `${manager.name} ${name}`,
        label: isLeading ? hint : labels.roles[manager.role][1],
        state: i < leftOut.length && i < cells.length - 1 ? 'failed' : isLeading ? 'done' : 'ahead',
        name,
        tone,
      },
      getRow(
        getColumn(bounds, i % columns, columns, 3),
        Math.floor(i / columns),
        Math.min(rows, Math.max(3, Math.ceil(cells.length / columns))),
        3,
      ),
    ),
  );
}

function layoutLease({ view, labels, lease, cards, now, isNarrow }: LayoutContext): Mark[] {
  if (view.lease === null) return [];
  const { share, text, explanation: label } = getLeaseCountdown(view.lease, now, labels);
  const holder = view.replicas.findIndex(({ name }) => name === view.lease?.holder);
  const bar = isNarrow
    ? area(lease.x + lease.width - 120, lease.y + 32, 100, 6)
    : area(lease.x + 9, lease.y + 66, lease.width - 18, 6);
  const name = holder < 0 ? '–' : labels.replica(holder + 1);
  const links = cards.flatMap((card, i) => {
    const isCut = view.replicas[i]?.isPartitioned === true;
    return createLinkMark({
      id: `tie ${i} ${card.height}`,
      route: routeBetween(card, lease),
      state: isCut ? 'cut' : i === holder ? 'healthy' : 'unused',
      ...(isCut && { entity: `cut-${i}`, label: labels.partitioned[1] }),
      ...(i === holder && { portTone: tone }),
    });
  });
  return [
    ...assignLayer('lease', [
      createStoredObjectMark({ id: 'holder', kind: 'Lease', name, label, tone }, lease),
      ...links,
    ]),
    ...assignLayer('countdown', [
      createLabelMark(
        { id: 'remaining', entity: 'holder', text, label },
        { x: bar.x, y: bar.y - 12 },
      ),
      createBoxMark({ id: 'whole', variant: 'plain', tone }, bar),
      createBoxMark({ id: 'left', variant: 'solid', tone }, { ...bar, width: bar.width * share }),
    ]),
  ];
}

function layoutPods({ view, labels, pods: row }: LayoutContext): Mark[] {
  const count = Math.min(8, Math.max(view.wanted, view.pods.length));
  const width = Math.min(row.width, count * 170);
  const items = describePodSummaries(view.pods);
  const marks = Array.from({ length: count }, (_, i) => {
    const place = getColumn({ ...row, x: (row.width - width) / 2, width }, i, count, 6);
    const pod = items[i];
    const [text, label] = labels.missing;
    if (pod === undefined)
      return createBoxMark(
        { id: `missing-${i}`, variant: 'empty', isRound: true, text, label },
        place,
      );
    const hint = labels.podRunByKubelet(view.pods[i]?.name ?? '');
    const size = place.width >= 105 ? 'large' : place.width >= 70 ? 'medium' : 'cell';
    return createPodMark({ ...pod, label: hint }, place, {
      size,
      width: size === 'cell' ? 24 : place.width,
    });
  });
  return assignLayer('pods', marks);
}

/** The flags of the command line that choose the controllers and their leader. */
function layoutCommandLine({ view: { savedPod }, labels, options }: LayoutContext): Mark[] {
  if (savedPod === null) return [];
  const flags = savedPod.command.filter((arg) => /^--(controllers|leader-elect)/.test(arg));
  const paragraphs: Paragraph[] = [
    [`$ kubectl get pod ${savedPod.pod} -o yaml`, 'mono inverse'],
    ...flags.map(
      (flag): Paragraph => [
        flag,
        `mono inverse ${/lease-duration|renew-deadline/.test(flag) ? 'strong' : ''}`,
      ],
    ),
    ['…', 'mono inverse'],
  ];
  return assignLayer('options', [
    createBoxMark({ id: 'terminal', variant: 'solid', tone: 'ink' }, options),
    createNoteMark(
      { id: 'options', label: labels.command, paragraphs },
      area(options.x + 10, options.y + 5, options.width - 20, options.height - 8),
    ),
  ]);
}
