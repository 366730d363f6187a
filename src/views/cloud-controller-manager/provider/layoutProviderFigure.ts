/**
 * Lays out the cloud provider's picture for lessons. It adds the state of each machine's Node, the
 * driver that creates disks, and the latest calls to the provider's API. A band is the data for one
 * kind of resource, such as routes.
 */

import { MAP_PART_NAMES } from '../../../scenario/format/panel';
import { SECOND } from '../../../sim/base/kernel/time';
import type { CloudView } from '../../../sim/cluster/inspection/cloud-controller-manager/queries';
import { PROVIDER_ID } from '../../../sim/control-plane/cloud-controller-manager/types';
import { type Area, area, clamp } from '../../../viz/geometry';
import { createOpenedFrameMark } from '../../../viz/kit/component';
import { createArrowMark } from '../../../viz/kit/link';
import type { Mark } from '../../../viz/marks';
import { keepHighest, type PartialLayout } from '../../../viz/omissions';
import { nameLayers, type SheetInput } from '../../../viz/SheetFigure';
import { layoutAboveControls } from '../../../viz/sheetControls';
import { type CallInput, findCall, layoutCall } from '../cloudCalls';
import { findCloudView } from '../cloudItems';
import { cloudTexts } from '../cloudTexts';
import {
  createDriver,
  describeClusterSide,
  describeProviderProblem,
  explainMarks,
  findOmittedResources,
  layoutEvent,
} from './clusterSide';
import {
  type CloudController,
  type ControllerTargets,
  layoutControllerColumn,
  layoutControllerRow,
} from './layoutCloudControllers';
import { layoutProvider } from './layoutCloudProvider';
import { layoutNodeObjects } from './layoutNodeObjects';
import { layoutRequestPaths } from './layoutRequestPaths';

const RESOURCE_TYPES = {
  service: 'loadBalancers',
  cloudNode: 'machines',
  route: 'routes',
} as const;
const COLUMN_WIDTH = 200;
/** The driver's arrow is near the disk's right end, away from the provider's title. */
const ARROW_INSET = 24;
const [TITLE_HEIGHT, CALL_HEIGHT, DRIVER_HEIGHT, GAP] = [26, 26, 24, 6];
/**
 * The height that is always kept for the manager and the provider, however many calls there are.
 */
const MIN_BODY_HEIGHT = { wide: 146, narrow: 228 };
const ACTIVE_MICROS = 4 * SECOND;

export function layoutProviderFigure(input: SheetInput): Mark[] {
  if (input.show.has('nodeObjects'))
    return nameLayers(
      layoutAboveControls(input, layoutNodeObjects),
      { kubelet: 'machines' },
      input.show,
    );
  return layoutAboveControls(input, input.show.has('requests') ? layoutRequestPaths : layoutCloud);
}

function layoutCloud(input: SheetInput, { width, height }: Area): PartialLayout {
  const { instant, show, lang, isNarrow } = input;
  const { objects, at } = instant;
  const [view, provider] = [findCloudView(objects), objects.get(PROVIDER_ID)];
  if (view === undefined || provider?.kind !== 'provider') return { marks: [], omissions: {} };
  const labels = cloudTexts[lang];
  const inFlightMessages = [...objects.values()].filter((item) => item.kind === 'flight');
  const calls: CallInput = { at, inFlightMessages, show, labels, isNarrow };
  const shownBands = view.bands.filter(({ resourceType }) => show.has(resourceType));
  // The layer `calls` shows the latest call for every kind of resource, and `call` only for the
  // last kind.
  const requestedBands = show.has('calls')
    ? shownBands.filter(({ last }) => last !== null)
    : show.has('call')
      ? shownBands.slice(-1)
      : [];
  const event = layoutEvent(view, input, width);
  const driverHeight = show.has('volumes') ? DRIVER_HEIGHT + GAP : 0;
  const available = height - (event?.height ?? 0) - 2;
  const heightForCalls = available - driverHeight - MIN_BODY_HEIGHT[isNarrow ? 'narrow' : 'wide'];
  const drawnCallBands = keepHighest(
    requestedBands,
    Math.floor(heightForCalls / CALL_HEIGHT),
    (band) => -(findCall(calls, band)?.age ?? at),
  );
  // Reserve one line even without a call, so that the picture stays in place between steps.
  const callsHeight = Math.max(
    drawnCallBands.length * CALL_HEIGHT,
    clamp(heightForCalls, 0, CALL_HEIGHT),
  );
  const body = area(0, 0, width, available - callsHeight);
  // With routes, the provider needs its whole height, so the driver goes below the manager.
  const isDriverAbove = isNarrow || !show.has('routes');
  const frame = isNarrow
    ? area(0, 0, width, TITLE_HEIGHT + 44)
    : area(0, 0, COLUMN_WIDTH, body.height - (isDriverAbove ? 0 : driverHeight));
  const left = isNarrow ? 0 : COLUMN_WIDTH + 12;
  const driver = isDriverAbove
    ? area(left, isNarrow ? frame.height + GAP : 0, width - left, DRIVER_HEIGHT)
    : area(0, frame.height + GAP, frame.width, DRIVER_HEIGHT);
  const top = isDriverAbove ? driver.y + driverHeight : 0;
  const providerArea = area(left, top, width - left, body.height - top);
  const isActive = (controller: CloudController) =>
    drawnCallBands.some(
      (band) =>
        band.resourceType === RESOURCE_TYPES[controller] &&
        (findCall(calls, band)?.age ?? Infinity) < ACTIVE_MICROS,
    );
  const providerInput = {
    objects,
    size: providerArea,
    lang,
    acting: null,
    now: null,
    hidesControls: true,
    clusterSide: describeClusterSide(view, show, labels),
  };
  const lesson = { show, notice: describeProviderProblem(view, show, labels) };
  const resources = layoutProvider({ ...providerInput, lesson }, provider, providerArea);
  const marks = [
    ...resources.marks,
    ...layoutManager(view, input, frame, resources.targets, isActive),
    ...(show.has('volumes') ? [createDriver(view, labels, driver)] : []),
    ...(isDriverAbove && view.driver !== 'nobody'
      ? layoutDriverArrow(driver, resources.marks)
      : []),
    ...drawnCallBands.flatMap((band, i) =>
      layoutCall(calls, band, area(0, body.height + 3 + i * CALL_HEIGHT, width, CALL_HEIGHT - 2)),
    ),
    ...(event ? [{ ...event, y: height - event.height }] : []),
  ];
  const explained = explainMarks(
    nameLayers(marks, { kubelet: 'machines', route: 'routes' }, show),
    view,
    labels,
  );
  const omittedCallBands = requestedBands.filter(
    (band) => band.last !== null && !drawnCallBands.includes(band),
  );
  const omissions = {
    ...findOmittedResources(shownBands, marks),
    calls: omittedCallBands.map(({ resourceType }) => labels.resourceTypes[resourceType]),
  };
  return { marks: explained, omissions };
}

/** Points from the driver to a disk that it has created, unless something is in the way. */
function layoutDriverArrow(driver: Area, resources: readonly Mark[]): Mark[] {
  // A dashed box is a disk that does not exist yet.
  const disk = resources.find(({ key, body }) => key === 'disk/loose' && !body?.dash);
  if (disk === undefined) return [];
  const isInTheWay = ({ key, y }: Mark) =>
    key === 'notice' || (key.startsWith('kubelet/') && y < disk.y);
  if (resources.some(isInTheWay)) return [];
  const x = disk.x + disk.width - ARROW_INSET;
  const route = [driver.y + driver.height, disk.y - 1].map((y) => ({ x, y }));
  // Paths cannot be animated, so the ID includes the coordinates.
  return [createArrowMark({ id: `from driver ${x} ${disk.y}`, route, tone: 'ink' })];
}

function layoutManager(
  view: CloudView,
  { instant: { objects }, lang, isNarrow }: SheetInput,
  frame: Area,
  targets: ControllerTargets,
  isActive: (controller: CloudController) => boolean,
): Mark[] {
  const labels = cloudTexts[lang];
  const inset = isNarrow ? 4 : 9;
  const inside = area(
    inset,
    TITLE_HEIGHT,
    frame.width - 2 * inset,
    frame.height - TITLE_HEIGHT - GAP,
  );
  const cards = isNarrow
    ? layoutControllerRow({ objects, lang, isActive }, inside)
    : layoutControllerColumn({ objects, lang, isActive }, inside, targets);
  const item = {
    id: view.manager ? `cloud/${view.manager}` : 'no manager',
    name: MAP_PART_NAMES['cloud-controller-manager'],
    label: view.hasLeader ? labels.manager : labels.noManager,
    isDown: !view.hasLeader,
  };
  return [createOpenedFrameMark({ ...item, tone: 'cloud-controller-manager' }, frame), ...cards];
}
