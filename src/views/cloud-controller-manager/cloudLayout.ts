/**
 * Layout of the cloud figure. Each resource type has a band with the objects on the left, their
 * counterparts on the right, and the controller's latest call about each between them.
 */

import type { Size } from '../../scenario/panel';
import type {
  CloudView,
  ResourceBand,
  ResourcePair,
} from '../../sim/cloud-controller-manager/queries';
import { PROVIDER_ID } from '../../sim/cloud-controller-manager/types';
import { SECOND } from '../../sim/kernel/time';
import { addTexts } from '../../viz/arrange';
import { type Area, area } from '../../viz/geometry';
import { createComponentMark, createFrameMark } from '../../viz/kit/component';
import { createKitMark } from '../../viz/kit/kitMark';
import { createLabelMark } from '../../viz/kit/label';
import { createNoteMark } from '../../viz/kit/note';
import { assignLayer, type Mark } from '../../viz/marks';
import { measureText } from '../../viz/text';
import { type CallInput, describeCall, findCall, layoutCall } from './cloudCalls';
import { isHealthy, layoutHeadings, layoutItems, type Sides } from './cloudItems';

export interface CloudLayoutInput extends Size, CallInput {
  readonly view: CloudView;
  /** The drawing grows taller rather than squeeze its rows. */
  readonly canGrow: boolean;
}

const tone = 'cloud-controller-manager';
const [TITLE_HEIGHT, MIN_ROW_PITCH, CALL_HEIGHT] = [32, 22, 25];
const [HEADING_HEIGHT, HIDDEN_HEIGHT, MAX_ROW_PITCH] = [22, 28, 56];
/** New marks appear after the old ones have moved aside. */
const LATE_ENTRY_SPAN = [0.7, 1] as const;
const MAX_CELLS_PER_ROW = 24;
const EVENT_VISIBLE_MICROS = 20 * SECOND;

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
  // A narrow layout has only a band's latest call, below its rows.
  const getFoot = (band: ResourceBand) =>
    isNarrow && band.last && (show.has('calls') || (show.has('call') && band === bands.at(-1)))
      ? CALL_HEIGHT + 2
      : 2;
  const below = eventText === '' ? 0 : event.height + 6;
  const fixed = bands.reduce(
    (sum, band) => sum + HEADING_HEIGHT + getFoot(band),
    TITLE_HEIGHT + 7 + below + HIDDEN_HEIGHT * hidden.length,
  );
  const countRows = ({ pairs }: ResourceBand, max: number) =>
    Math.max(1, Math.min(max, pairs.length)) + Number(pairs.length > max + MAX_CELLS_PER_ROW);
  const getPitch = (max: number) =>
    (input.height - fixed) / bands.reduce((sum, band) => sum + countRows(band, max), 0);
  const maxRows = [8, 6, 5, 4, 3].find((count) => getPitch(count) >= MIN_ROW_PITCH) ?? 2;
  const pitch = Math.max(canGrow ? MIN_ROW_PITCH : 0, Math.min(MAX_ROW_PITCH, getPitch(maxRows)));
  const { calls } = getColumns(input);

  let y = TITLE_HEIGHT;
  let managerBottom = y;
  const marks = view.bands.flatMap((band) => {
    const isShown = bands.includes(band);
    if (!isShown && !hidden.includes(band)) return [];
    const isDriver = band.resourceType === 'volumes';
    const top = y + (isDriver ? 4 : 0);
    const rows = area(0, top + HEADING_HEIGHT, width, countRows(band, maxRows) * pitch);
    y = isShown ? rows.y + rows.height + getFoot(band) : top + HIDDEN_HEIGHT;
    if (!isDriver) managerBottom = y + 2;
    const card = { ...calls, y: top + 1, height: isNarrow ? 19 : y - top - 3 };
    const controller = layoutController(input, band, card);
    if (!isShown) return [controller];
    const foot = area(0, rows.y + rows.height, width - 4, CALL_HEIGHT);
    return assignLayer(band.resourceType, [
      controller,
      ...layoutRows(input, band, rows, { pitch, maxRows }),
      ...(getFoot(band) > 2 ? layoutCall(input, band, undefined, foot) : []),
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

/** If not all pairs fit, those in trouble and those called about last get a row, the rest a cell. */
function layoutRows(
  input: CloudLayoutInput,
  band: ResourceBand,
  { y, height }: Area,
  { pitch, maxRows }: Readonly<Record<'pitch' | 'maxRows', number>>,
): Mark[] {
  const { view, labels, isNarrow } = input;
  const { cluster, provider, calls } = getColumns(input);
  const getSides = (top: number, size: number): Sides => [
    { ...cluster, y: top, height: size },
    { ...provider, y: top, height: size },
  ];
  const getCallTime = ([{ id }]: ResourcePair) => band.lastByObject[id]?.at ?? 0;
  const chosen = band.pairs
    .toSorted(
      (a, b) => Number(isHealthy(a)) - Number(isHealthy(b)) || getCallTime(b) - getCallTime(a),
    )
    .slice(0, band.pairs.length > maxRows ? maxRows - 1 : maxRows);
  const pairs = band.pairs.filter((pair) => chosen.includes(pair));
  const rest = band.pairs.filter((pair) => !chosen.includes(pair));
  const used = Math.max(1, pairs.length) * pitch;
  const marks = [
    ...layoutHeadings(view, band, getSides(y, used), labels).slice(isNarrow ? 1 : 0),
    ...layoutItems({ ...band, pairs }, getSides(y, used), false, labels),
  ];
  if (rest.length > 0)
    marks.push(
      ...layoutItems({ ...band, pairs: rest }, getSides(y + used, height - used), true, labels),
    );
  if (isNarrow) return marks;
  for (const [i, pair] of (pairs.length > 0 ? pairs : [undefined]).entries())
    marks.push(
      ...layoutCall(
        input,
        band,
        pair,
        area(cluster.width, y + i * pitch, provider.x - cluster.width, pitch - 3),
      ),
    );
  const text = labels.more(rest.length);
  const more = { id: `more ${band.resourceType}`, text, label: text, style: 'quiet' };
  return rest.length > 0
    ? [...marks, createLabelMark(more, { x: calls.x + 8, y: y + used + 9 })]
    : marks;
}

function getColumns({ width, isNarrow }: CloudLayoutInput) {
  const getColumn = (from: number, to: number) => area(from * width, 0, (to - from) * width, 0);
  return isNarrow
    ? {
        cluster: getColumn(0, 0.47),
        calls: getColumn(0, 0.47),
        manager: getColumn(0, 0.56),
        provider: getColumn(0.51, 0.985),
      }
    : {
        cluster: getColumn(0, 0.235),
        calls: getColumn(0.254, 0.728),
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
  const title = fault === '' ? labels.providerHas : `${labels.provider}: ${fault}`;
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

/** A controller's name, then its job, or the listing on which it is stuck. */
function layoutController(input: CloudLayoutInput, band: ResourceBand, bounds: Area): Mark {
  const { view, labels, isNarrow } = input;
  const { resourceType, hasController } = band;
  const isDriver = resourceType === 'volumes';
  const [name, hint] = isDriver ? labels.drivers[view.driver] : labels.controllers[resourceType];
  const call = findCall(input, band, undefined);
  const isStuck =
    call?.call.startsWith('List') &&
    (call.isFailure || (call.responseProgress === 0 && call.age >= SECOND));
  const trouble = !hasController
    ? labels.stopped
    : call && isStuck
      ? `${call.call} ${describeCall(call, labels)[0]}`
      : '';
  const isAbsent = isDriver && view.driver === 'nobody';
  const id = `keeper ${resourceType}`;
  const label = isAbsent
    ? hint
    : `${hint} ${hasController ? trouble : labels.controllerNotRunning}`;
  const at = { x: bounds.x + 8, y: bounds.y + (isNarrow ? 9.5 : 12) };
  const title = createLabelMark({ id, text: name, style: 'strong tone' }, at);
  const space = bounds.width - title.width - 20;
  const job = labels.jobs[resourceType];
  const text = isAbsent || isNarrow ? '' : trouble || (measureText(job, 12) <= space ? job : '');
  const note = { id, text, style: trouble ? 'no' : 'quiet' };
  const paint = hasController
    ? ({ fill: 'wash' } as const)
    : ({ stroke: 'edge', dash: '4 3' } as const);
  return addTexts(
    createKitMark('stage', { id, label: label.trim() }, isDriver ? 'muted' : tone, bounds, {
      body: { radius: 5, ...paint },
    }),
    title,
    createLabelMark(note, { ...at, x: at.x + title.width + 8 }, 12, space),
  );
}
