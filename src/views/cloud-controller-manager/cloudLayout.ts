/**
 * Layout of the cloud figure. Each resource type has a band with the objects on the left, their
 * counterparts on the right, and the calling controller between them.
 */

import type { Size } from '../../scenario/panel';
import type { CloudView, ResourceBand } from '../../sim/cloud-controller-manager/queries';
import {
  type CloudCallName,
  getCallResourceType,
  PROVIDER_ID,
} from '../../sim/cloud-controller-manager/types';
import type { FlightView } from '../../sim/network/types';
import { addTexts } from '../../viz/arrange';
import { type Area, area } from '../../viz/geometry';
import { createComponentMark, createFrameMark, createStageMark } from '../../viz/kit/component';
import { createLabelMark } from '../../viz/kit/label';
import { createLinkMark } from '../../viz/kit/link';
import { createMessageMark, type MessageItem, measureMessage } from '../../viz/kit/message';
import { createNoteMark } from '../../viz/kit/note';
import { assignLayer, type Mark } from '../../viz/marks';
import { measureText, truncateEnd } from '../../viz/text';
import { layoutHeadings, layoutItems, type Sides, shortenName } from './cloudItems';
import type { CloudTexts } from './cloudTexts';

export interface CloudLayoutInput extends Size {
  readonly view: CloudView;
  readonly at: number;
  /** In-flight messages that a lesson follows. */
  readonly inFlightMessages: readonly FlightView[];
  readonly show: ReadonlySet<string>;
  readonly labels: CloudTexts;
  /** Puts each controller above its objects, instead of in a column of its own. */
  readonly isNarrow: boolean;
  /** The drawing grows taller rather than draw a few rows as cells. */
  readonly canGrow: boolean;
}

const tone = 'cloud-controller-manager';
const [TITLE_HEIGHT, MIN_ROW_PITCH, CALL_HEIGHT] = [32, 20, 25];
const MIN_CONTROLLER_WIDTH = 111;
/** New marks appear after the old ones have moved aside. */
const LATE_ENTRY_SPAN = [0.7, 1] as const;
const SECOND = 1_000_000;
/** How long a response is drawn as new, and how long a response and an Event stay visible. */
const [FRESH_MICROS, CALL_VISIBLE_MICROS, EVENT_VISIBLE_MICROS] = [
  2 * SECOND,
  6 * SECOND,
  20 * SECOND,
];

/** The manager's three controllers are always drawn, even where their objects are hidden. */
export function layoutCloud(input: CloudLayoutInput): Size & { readonly marks: Mark[] } {
  const { view, show, at, labels, width, isNarrow, canGrow } = input;
  const bands = view.bands.filter(({ resourceType }) => show.has(resourceType));
  const hidden = view.bands.filter(
    (band) => !bands.includes(band) && band.resourceType !== 'volumes',
  );
  const { latestEvent } = view;
  const eventText =
    show.has('event') && latestEvent && at - latestEvent.at < EVENT_VISIBLE_MICROS
      ? latestEvent.text
      : '';
  const event = createNoteMark(
    { id: 'event', layer: 'event', label: labels.event, paragraphs: [[eventText, 'no']] },
    area(0, 0, width, 48),
  );
  const showsCall = (band: ResourceBand) =>
    show.has('calls') || (show.has('call') && band === bands.at(-1));
  const head = isNarrow ? 23 : 18;
  // With enough height, a narrow layout gives the call and its response a line each.
  const callLines = !isNarrow ? 0 : canGrow || input.height >= 110 * bands.length ? 2 : 1;
  const getFoot = (band: ResourceBand) => (showsCall(band) ? callLines * CALL_HEIGHT : 0) + 2;
  const below = eventText === '' ? 0 : event.height + 6;
  const fixed = bands.reduce(
    (sum, band) => sum + head + getFoot(band),
    TITLE_HEIGHT + 2 + below + 28 * hidden.length,
  );
  // A band with more than `maxRows` pairs uses cells. A wide band is tall enough for two messages.
  const countRows = ({ pairs }: ResourceBand, maxRows: number) =>
    pairs.length > maxRows ? 2.5 : Math.max(isNarrow ? 1 : 1.4, pairs.length);
  const getPitch = (maxRows: number) =>
    (input.height - fixed) / bands.reduce((sum, band) => sum + countRows(band, maxRows), 0);
  const maxRows =
    (canGrow ? [8] : [8, 6, 4, 3]).find((count) => getPitch(count) >= MIN_ROW_PITCH) ??
    (canGrow ? 6 : 2);
  const pitch = Math.max(canGrow ? MIN_ROW_PITCH + 1 : 0, Math.min(44, getPitch(maxRows)));
  const columns = getColumns(input);
  // In a wide layout, the controllers share the height that the rows do not need.
  const rowsHeight = bands.reduce((sum, band) => sum + countRows(band, maxRows) * pitch, 0);
  const spare = isNarrow ? 0 : Math.max(0, input.height - fixed - rowsHeight);
  const padding = spare / (bands.length + hidden.length);

  let y = TITLE_HEIGHT;
  let managerBottom = y;
  const marks = view.bands.flatMap((band) => {
    const top = y;
    const isShown = bands.includes(band);
    if (!isShown && !hidden.includes(band)) return [];
    const height = countRows(band, maxRows) * pitch;
    y += padding + (isShown ? head + height + getFoot(band) : 28);
    if (band.resourceType !== 'volumes') managerBottom = y + 2;
    const inset = isNarrow ? 1 : band.resourceType === 'volumes' ? 9 : 4;
    const stage = {
      ...columns.controller,
      y: top + inset,
      height: isNarrow ? 19 : y - top - 4 - inset,
    };
    const wireY = isNarrow ? y - (callLines * CALL_HEIGHT) / 2 - 3 : (top + y) / 2;
    const route = [stage.x + stage.width, columns.provider.x - 6].map((x) => ({ x, y: wireY }));
    const state = isShown && band.hasController ? 'healthy' : 'unused';
    const wire = isNarrow
      ? []
      : [createLinkMark({ id: `wire ${band.resourceType}`, route, state, portTone: tone })];
    if (!isShown) return [...wire, createController(input, band, stage, 'ahead')];
    const sides: Sides = [
      { ...columns.cluster, y: top + padding / 2 + head, height },
      { ...columns.provider, y: top + padding / 2 + head, height },
    ];
    const call = showsCall(band) ? getCallState(input, band) : null;
    return assignLayer(band.resourceType, [
      ...wire,
      ...layoutHeadings(view, band, sides, labels).slice(isNarrow ? 1 : 0),
      ...layoutItems(band, sides, band.pairs.length > maxRows, labels),
      createController(input, band, stage, call && !call.isPast ? 'active' : 'done'),
      ...(call ? layoutCall(input, band, call, wireY, callLines === 1) : []),
    ]);
  });
  const all = [
    ...layoutFrames(input, managerBottom, y + 2),
    ...marks,
    ...(eventText === '' ? [] : [{ ...event, y: y + 8 }]),
  ];
  const height = y + 2 + below;
  const offset = canGrow ? 0 : Math.max(0, (input.height - height) / 2);
  return {
    width,
    height,
    marks: all.map((mark) => ({ timeSpan: LATE_ENTRY_SPAN, ...mark, y: mark.y + offset })),
  };
}

function getColumns({ width, isNarrow }: CloudLayoutInput) {
  const getColumn = (from: number, to: number) => area(from * width, 0, (to - from) * width, 0);
  return isNarrow
    ? {
        cluster: getColumn(0, 0.47),
        controller: getColumn(0, 0.47),
        manager: getColumn(0, 0.56),
        provider: getColumn(0.51, 0.985),
      }
    : {
        cluster: getColumn(0, 0.235),
        controller: getColumn(0.26, 0.26 + Math.max(0.18, MIN_CONTROLLER_WIDTH / width)),
        manager: getColumn(0.248, 0.734),
        provider: getColumn(0.755, 0.99),
      };
}

function layoutFrames(input: CloudLayoutInput, managerBottom: number, bottom: number): Mark[] {
  const { view, labels, width, isNarrow } = input;
  const { manager, provider } = getColumns(input);
  const { outage, latency } = view.terms;
  const [fault = ''] = outage
    ? labels.outage
    : latency >= SECOND
      ? labels.slow(latency / SECOND)
      : [];
  const item = {
    entity: PROVIDER_ID,
    label: outage ? labels.outageExplanation : labels.providerExplanation,
  };
  const titleX = isNarrow ? manager.width + 8 : provider.x;
  const title = fault === '' ? labels.provider : `${labels.provider}: ${fault}`;
  const text = measureText(title, 12, 'strong') <= width - titleX - 4 ? title : fault;
  // The frame starts below its title, clear of a lesson's link to the table.
  const top = TITLE_HEIGHT - (isNarrow ? 1 : 3);
  const [cluster, clusterHint] = labels.cluster;
  return [
    ...(isNarrow
      ? []
      : [
          createLabelMark(
            { id: 'cluster', text: cluster, label: clusterHint, style: 'strong' },
            { x: 0, y: 15 },
          ),
        ]),
    addTexts(
      createFrameMark(
        { ...item, id: PROVIDER_ID, kind: 'outside', title: '' },
        area(provider.x - 6, top, width - provider.x + 6, bottom - top),
      ),
      createLabelMark(
        { ...item, id: 'provider title', text, style: fault ? 'strong no' : 'strong' },
        { x: titleX, y: 15 },
      ),
    ),
    createComponentMark(
      {
        id: view.manager ? `cloud/${view.manager}` : 'no manager',
        name: 'cloud-controller-manager',
        label: view.hasLeader ? labels.manager : labels.noManager,
        state: view.hasLeader ? 'running' : view.manager ? 'down' : 'absent',
        tone,
      },
      { ...manager, y: isNarrow ? 3 : 0, height: isNarrow ? 24 : managerBottom },
    ),
  ];
}

function createController(
  { view, labels }: CloudLayoutInput,
  { resourceType, hasController }: ResourceBand,
  bounds: Area,
  state: 'ahead' | 'done' | 'active',
): Mark {
  const isDriver = resourceType === 'volumes';
  const [name, hint] = isDriver ? labels.drivers[view.driver] : labels.controllers[resourceType];
  const label =
    hasController || (isDriver && view.driver === 'nobody')
      ? hint
      : `${hint} ${labels.controllerNotRunning}`;
  return createStageMark(
    {
      id: `keeper ${resourceType}`,
      name,
      label,
      tone: isDriver ? 'muted' : tone,
      state: hasController ? state : 'ahead',
    },
    bounds,
  );
}

/** Returns the call on the wire, with the progress of the call and its response from 0 to 1. */
function getCallState(
  { inFlightMessages, at, show }: CloudLayoutInput,
  { resourceType, last }: ResourceBand,
) {
  for (const { type, label, reject, sentAt, dueAt } of inFlightMessages) {
    const [, call = '', about = '', said = ''] = /^(\w+) ?([^:]*)(?:: (.*))?$/.exec(label) ?? [];
    if (!type.startsWith('Cloud') || getCallResourceType(call as CloudCallName) !== resourceType)
      continue;
    const progress = Math.min(1, Math.max(0, (at - sentAt) / Math.max(1, dueAt - sentAt)));
    const [out, back] = type === 'CloudCall' ? [progress, 0] : [1, progress];
    return {
      call,
      about,
      said,
      out,
      back,
      isRefusal: reject === true,
      age: 0,
      isLost: false,
      isPast: false,
    };
  }
  if (last === null) return null;
  const { call, about, answer, isLost } = last;
  const age = at - (answer?.at ?? last.at);
  if (!show.has('calls') && (age > CALL_VISIBLE_MICROS || call.startsWith('List'))) return null;
  const [said, isRefusal] = [answer?.said ?? '', answer !== null && answer.code !== 200];
  const [out, back] = [isLost ? 0.6 : 1, answer ? 1 : 0];
  const isPast = show.has('calls') && answer !== null && age > FRESH_MICROS;
  return { call, about, said, out, back, isRefusal, age, isLost, isPast };
}

type CallState = NonNullable<ReturnType<typeof getCallState>>;

/** The call and its response stay until the next call. In a wide layout they share a wire. */
function layoutCall(
  input: CloudLayoutInput,
  { resourceType }: ResourceBand,
  state: CallState,
  y: number,
  isOneLine: boolean,
): Mark[] {
  const { labels, show, isNarrow } = input;
  const { call, said, out, back, isRefusal, isLost, isPast, age } = state;
  const { cluster, controller, provider } = getColumns(input);
  const subject = `${call} ${shortenName(state.about)}`.trim();
  const seconds = Math.floor(age / SECOND);
  const label = [
    subject + (back > 0 ? `: ${said}.` : '.'),
    labels.calls[call as CloudCallName],
    isLost ? labels.lost[1] : back === 0 ? labels.waiting(seconds)[1] : '',
    isPast ? labels.ago(seconds) : '',
  ]
    .filter(Boolean)
    .join(' ');
  const start = isNarrow ? 0 : controller.x + controller.width;
  const wire = area(start, y, provider.x - start + (isNarrow ? provider.width : -6), 0);
  const [there, home] = isOneLine
    ? [
        { ...cluster, y },
        { ...provider, y },
      ]
    : [
        { ...wire, y: y - 13 },
        { ...wire, y: y + 13 },
      ];
  /** Shows the first text that fits, at `progress` from the left to the right end of its track. */
  function createMessage(
    kind: MessageItem['kind'],
    texts: readonly string[],
    track: Area,
    progress: number,
  ): Mark {
    const isCall = track === there;
    const item = {
      id: `${isCall ? 'call' : 'answer'} ${resourceType}`,
      label,
      kind,
      tone: isPast ? 'muted' : tone,
    } as const;
    const space = track.width - 13 - measureMessage({ ...item, text: ' ' }).width + 3;
    const text =
      texts.find((option) => measureText(option, 12, 'strong') <= space) ??
      truncateEnd(texts.at(-1) ?? '', 12, space, 'strong');
    const { width } = measureMessage({ ...item, text });
    const x = track.x + (isCall ? 2 : 11) + width / 2 + progress * (track.width - 13 - width);
    return createMessageMark(
      { ...item, text },
      { x, y: track.y, direction: { x: isCall ? 1 : -1, y: 0 } },
    );
  }
  const gloss = labels.resultDescriptions[`${call} ${said}`];
  const answers = isRefusal
    ? [said, said.replace(/[:(].*/, '')]
    : [...(gloss ? [`${said}: ${gloss}`] : []), said];
  const silence = isLost ? labels.lost[0] : show.has('calls') ? labels.waiting(seconds)[0] : '';
  const marks = [createMessage(isPast ? 'response' : 'request', [subject, call], there, out)];
  if (back > 0)
    marks.push(createMessage(isRefusal ? 'rejected' : 'response', answers, home, 1 - back));
  else if (silence !== '') {
    const item = {
      id: `silence ${resourceType}`,
      text: silence,
      label,
      style: isLost ? 'right no' : 'right quiet',
    };
    marks.push(createLabelMark(item, { x: home.x + home.width - 8, y: home.y }));
  }
  return marks.map((mark) => ({ ...mark, timeSpan: [0, 0.01] }));
}
