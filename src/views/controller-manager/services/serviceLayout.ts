/**
 * Lays out a Service, the pods that it selects, its EndpointSlice and its load balancer. Each pod
 * is level with its endpoint. In a narrow layout the Service is above and the load balancer below.
 */

import type {
  ServiceBackend,
  ServiceView,
} from '../../../sim/cluster/inspection/controller-manager/serviceViews';
import { addTexts, connectAreas, getColumn } from '../../../viz/arrange';
import { type Area, area, getCenter } from '../../../viz/geometry';
import { createBoxMark } from '../../../viz/kit/box';
import { createFrameMark } from '../../../viz/kit/component';
import { createLabelMark } from '../../../viz/kit/label';
import { createArrowMark } from '../../../viz/kit/link';
import { createNoteMark, type Paragraph } from '../../../viz/kit/note';
import { createPodMark, measurePod, type PodItem } from '../../../viz/kit/pod';
import { createStoredObjectMark, measureStoredObjectHeight } from '../../../viz/kit/storedObject';
import { assignLayer, type Mark } from '../../../viz/marks';
import { describePodSummaries } from '../workloadViews';
import type { ServiceTexts } from './serviceTexts';

interface ServiceStyle {
  readonly labels: ServiceTexts;
  readonly isNarrow: boolean;
  /** Adds the Service's type, targetPort and nodePort. */
  readonly showsPorts?: boolean;
  /** Adds the controller that writes the EndpointSlice, below it. */
  readonly showsController?: boolean;
}

const tone = 'controller-manager';
/** The height of the EndpointSlice's kind and name, above its first endpoint. */
const HEADER_HEIGHT = 42;
const BALANCER_HEIGHT = 78;
const CONTROLLER = { height: 22, gap: 6 };

/** Returns marks in the layers `service`, `endpoints`, `controller` and `balancer`. */
export function layoutService(view: ServiceView, bounds: Area, style: ServiceStyle): Mark[] {
  const { labels, isNarrow } = style;
  const { selector, total, balancer } = view;
  const { service, pods, slice, outside } = getAreas(view, bounds, style);
  const top = pods.y + HEADER_HEIGHT;
  const controllerRoom = style.showsController ? CONTROLLER.height + CONTROLLER.gap : 0;
  const free = pods.height - HEADER_HEIGHT - 4 - controllerRoom;
  const wanted = Math.max(1, view.rows.length) + view.misses.length;
  const pitch = Math.max(28, Math.min(58, free / wanted));
  const maxRows = Math.max(2, Math.floor(free / pitch + 0.01));
  const misses = view.misses.slice(0, Math.max(1, maxRows - Math.max(1, total)));
  const rows = view.rows.slice(0, maxRows - misses.length);
  const usedRows = Math.max(1, rows.length);
  const size = pitch >= 48 ? 'large' : 'medium';
  const getCell = ({ x, width }: Area, row: number, height: number, inset = 0) =>
    area(x + inset, top + (row + 0.5) * pitch - height / 2, width - 2 * inset, height);
  const getPodCell = (row: number) => getCell(pods, row, size === 'large' ? 46 : 24);
  const getEndpointCell = (row: number) => getCell(slice, row, Math.min(32, pitch - 4), 6);
  const sheet = { ...slice, height: HEADER_HEIGHT + usedRows * pitch + 4 };
  const serviceSheet = isNarrow
    ? service
    : { ...service, y: Math.max(bounds.y, top + (usedRows * pitch - service.height) / 2) };
  const items = describePodSummaries([
    ...rows.map(({ id, name, pod }) => ({
      id,
      name,
      printedStatus: pod?.status ?? '',
      isReady: pod?.isReady ?? false,
    })),
    ...misses.map(({ id, name, status, isReady }) => ({
      id,
      name,
      printedStatus: status,
      isReady,
    })),
  ]);
  /** Shows the first status that fits. */
  const createPod = (pod: PodItem, row: number, statuses: readonly string[]) => {
    const status =
      statuses.find((item) => measurePod({ ...pod, status: item }, { size }).width <= pods.width) ??
      statuses.at(-1) ??
      '';
    return createPodMark({ ...pod, status }, getPodCell(row), { size, width: pods.width });
  };
  const createSelectorArrow = (to: Area) => {
    if (!isNarrow)
      return connectAreas(
        { ...serviceSheet, y: getCenter(serviceSheet).y, height: 0 },
        { ...to, y: getCenter(to).y, height: 0 },
      );
    const [x, { y }] = [bounds.x + 4, getCenter(to)];
    const route = [
      { x, y: service.y + service.height },
      { x, y },
      { x: to.x, y },
    ];
    return createArrowMark({ id: `selects ${y}`, route });
  };
  const conclusion = labels.conclusion(view);
  const createGap = (text: string, at: Area, isRound: boolean) =>
    rows.length > 0
      ? []
      : [createBoxMark({ id: text, variant: 'empty', text, label: conclusion, isRound }, at)];

  const podMarks = rows.flatMap(({ id, name, pod }, i) => {
    const item = items[i];
    if (name === '' || item === undefined) return [];
    if (pod === null) {
      const gone = { id, text: name, label: labels.podNoLongerSelected(name), isRound: true };
      return createBoxMark({ ...gone, variant: 'empty' }, getPodCell(i));
    }
    const state =
      pod.status !== 'Running' ? pod.status : labels[pod.isReady ? 'ready' : 'notReady'];
    return [
      createSelectorArrow(getPodCell(i)),
      createPod({ ...item, label: labels.podSelected(name) }, i, [
        `${selector.join()} · ${state}`,
        state,
      ]),
    ];
  });
  // A pod that just lost its label is also still in the list, so a near miss needs its own key.
  const missMarks = misses.flatMap(({ id, name, wanted: term, has }, i) => {
    const item = items[rows.length + i];
    if (item === undefined) return [];
    const own = { id: `miss ${id}`, entity: id, label: labels.labelMismatch(name, term, has) };
    const text = has || labels.missingLabel(term);
    const { y } = getCenter(getPodCell(usedRows + i));
    return [
      createPod({ ...item, ...own }, usedRows + i, [text]),
      // A different label is an error only if no pod matches.
      createLabelMark(
        {
          ...own,
          id: `${own.id} why`,
          text: size === 'large' ? labels.notSelected : `${labels.notSelected}: ${text}`,
          style: total === 0 ? 'no' : 'quiet',
        },
        { x: pods.x + pods.width + 8, y: y + 3 },
        12,
        bounds.x + bounds.width - pods.x - pods.width - 8,
      ),
    ];
  });
  const heading =
    total > rows.length ? `${labels.pods} (${labels.more(total - rows.length)})` : labels.pods;
  return [
    ...assignLayer('service', [
      createStoredObjectMark(
        {
          id: view.id,
          kind: style.showsPorts ? `Service · ${view.type}` : 'Service',
          name: view.name,
          label: conclusion,
          lines: getServiceLines(view, style),
          tone: 'apiserver',
        },
        serviceSheet,
      ),
      ...(selector.length === 0
        ? []
        : [
            createLabelMark(
              { id: 'pods', text: heading, label: labels.selectorHint, style: 'strong quiet' },
              { x: pods.x + 4, y: top - 12 },
            ),
            ...createGap(labels.noPod, getPodCell(0), true),
          ]),
      ...podMarks,
      ...missMarks,
    ]),
    ...assignLayer('endpoints', [
      createStoredObjectMark(
        {
          id: `slice ${sheet.height}`,
          entity: 'endpoints',
          kind: 'EndpointSlice',
          name: labels.readyCount(view.ready, total),
          label: selector.length > 0 ? labels.endpointsHint : conclusion,
          tone,
        },
        sheet,
      ),
      ...createGap(labels.none, getEndpointCell(0), false),
      ...rows.flatMap((row, i) => [
        ...(row.pod && row.endpoint
          ? [
              connectAreas(getPodCell(i), getEndpointCell(i), {
                tone,
                isDashed: !row.endpoint.ready,
              }),
            ]
          : []),
        createEndpoint(row, view, getEndpointCell(i), labels),
      ]),
    ]),
    ...(style.showsController
      ? layoutController(sheet, sheet.y + sheet.height + misses.length * pitch, labels)
      : []),
    ...assignLayer('balancer', [
      ...layoutBalancer(view, outside, labels),
      ...(balancer?.address && view.ready > 0 && !(isNarrow && misses.length > 0)
        ? [connectAreas(outside, sheet, { tone: 'cloud-controller-manager' })]
        : []),
    ]),
  ];
}

/** `top` is below the pods that are not selected, whose labels reach under the sheet. */
function layoutController(sheet: Area, top: number, labels: ServiceTexts): Mark[] {
  const box = area(sheet.x, top + CONTROLLER.gap, sheet.width, CONTROLLER.height);
  const item = {
    id: 'slice controller',
    text: labels.sliceController,
    label: labels.endpointsHint,
  };
  const route = [box.y, sheet.y + sheet.height].map((y) => ({ x: box.x + box.width - 10, y }));
  return assignLayer('controller', [
    createBoxMark({ ...item, variant: 'tinted', tone }, box),
    createArrowMark({ id: 'slice controller writes', route, tone }),
  ]);
}

function getAreas(view: ServiceView, bounds: Area, style: ServiceStyle) {
  const { balancer } = view;
  const { x, y, width, height } = bounds;
  const serviceHeight = measureStoredObjectHeight(getServiceLines(view, style).length);
  if (style.isNarrow) {
    const list = area(
      x + 16,
      y + serviceHeight + 6,
      width - 16,
      height - serviceHeight - 6 - (balancer ? BALANCER_HEIGHT + 14 : 0),
    );
    const half = getColumn(list, 0, 2, 12);
    return {
      service: area(x, y, width, serviceHeight),
      pods: { ...half, width: half.width - 8 },
      slice: area(half.x + half.width + 4, list.y, half.width + 8, list.height),
      outside: area(x, y + height - BALANCER_HEIGHT, width, BALANCER_HEIGHT),
    };
  }
  const getArea = (from: number, to: number) =>
    area(x + from * width, y, (to - from) * width, height);
  const [service, pods, slice] = balancer
    ? [getArea(0, 0.26), getArea(0.295, 0.495), getArea(0.52, 0.785)]
    : [getArea(0, 0.26), getArea(0.33, 0.63), getArea(0.69, 1)];
  return {
    service: { ...service, height: serviceHeight },
    pods,
    slice,
    outside: { ...getArea(0.81, 1), height: Math.min(height, 150) },
  };
}

function getServiceLines(view: ServiceView, { labels, isNarrow, showsPorts }: ServiceStyle) {
  const { address, selector } = view;
  const ports = showsPorts ? view.portFields : [];
  const terms =
    selector.length > 4 ? [...selector.slice(0, 3), labels.more(selector.length - 3)] : selector;
  const shown = terms.length === 0 ? ['<none>'] : terms;
  return isNarrow
    ? [`${address}  selector: ${shown.join()}`, ...(ports.length > 0 ? [ports.join('  ')] : [])]
    : [address, ...ports, 'selector:', ...shown.map((term) => ` ${term}`)];
}

function createEndpoint(
  { id, endpoint, isStale }: ServiceBackend,
  view: ServiceView,
  at: Area,
  labels: ServiceTexts,
): Mark {
  const isPortless = view.cause === 'noPort';
  const isWrong = isStale || (isPortless && endpoint !== null);
  const item = { id: `endpoint ${id}`, tone: isWrong ? 'fail' : tone } as const;
  if (endpoint === null) {
    const label = isStale ? labels.conclusion(view) : labels.entry.absent;
    return createBoxMark({ ...item, variant: 'empty', text: labels.unlisted, label }, at);
  }
  const { address, ready, serving, terminating } = endpoint;
  const hint = isWrong
    ? labels.conclusion(view)
    : labels.entry[ready ? 'ready' : serving ? 'serving' : 'idle'];
  const details = isWrong
    ? [isStale ? labels.stale : labels.portMissing, '!']
    : terminating
      ? [`terminating${serving ? ', serving' : ''}`, 'terminating', '✕']
      : ready
        ? [labels.ready, '✓']
        : [labels.notReady, '✕'];
  const label = `${hint} (ready: ${ready}, serving: ${serving}, terminating: ${terminating})`;
  return createBoxMark(
    { ...item, variant: ready ? 'tinted' : 'empty', text: address, details, label },
    at,
  );
}

function layoutBalancer({ balancer }: ServiceView, at: Area, labels: ServiceTexts): Mark[] {
  if (balancer === null) return [];
  const { address, hosts, state, warning } = balancer;
  const names = (hosts.length > 3 ? [...hosts.slice(0, 2), '…'] : hosts).join(', ');
  const text =
    warning.replace(/.*load balancer: /, '') ||
    (state === 'ready' || state === 'local'
      ? [labels.hosts(hosts.length), names].filter(Boolean).join(': ')
      : labels.balancerStates[state]);
  const item = { entity: 'balancer', label: warning || labels.balancerStates[state] };
  const paragraphs: Paragraph[] = [
    [address || '<pending>', 'mono strong'],
    [text, warning ? 'no' : 'quiet'],
  ];
  return [
    addTexts(
      createFrameMark({ ...item, id: 'balancer', kind: 'outside', title: labels.balancer }, at),
      createNoteMark(
        { ...item, id: 'balancer state', paragraphs },
        area(at.x + 10, at.y + 26, at.width - 16, at.height - 30),
      ),
    ),
  ];
}

/** The places of the three parts, while there is no Service. */
export function layoutServicePlaceholders(bounds: Area, labels: ServiceTexts): Mark[] {
  const getPlace = (i: number) => getColumn({ ...bounds, height: 56 }, i, 3, 20);
  const steps = [
    [labels.service, labels.empty],
    [labels.pods, labels.selectorHint],
    ['EndpointSlice', labels.endpointsHint],
  ] as const;
  return steps.flatMap(([text, label], i) => [
    ...(i > 0 ? [connectAreas(getPlace(i - 1), getPlace(i), { isDashed: true })] : []),
    createBoxMark({ id: `place ${i}`, variant: 'empty', text, label }, getPlace(i)),
  ]);
}
