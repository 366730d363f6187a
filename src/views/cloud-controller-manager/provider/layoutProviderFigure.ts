/**
 * The opened cloud controller manager's picture as a lesson's figure. It adds what the cluster knows
 * of each machine, the driver that creates disks, and the latest calls to the provider.
 */

import type { ControllerId } from '../../../actions/controllerSwitches';
import { MAP_PART_NAMES } from '../../../scenario/panel';
import { SECOND } from '../../../sim/base/kernel/time';
import type {
  CloudView,
  ResourceBand,
} from '../../../sim/cluster/inspection/cloud-controller-manager/queries';
import { PROVIDER_ID } from '../../../sim/control-plane/cloud-controller-manager/types';
import type { CloudResourceType } from '../../../sim/kube/config/cloudSpec';
import { getColumn, getRow } from '../../../viz/arrange';
import { getFluidSize } from '../../../viz/fluidCanvas';
import { type Area, area, clamp } from '../../../viz/geometry';
import { createBoxMark } from '../../../viz/kit/box';
import { createOpenedFrameMark } from '../../../viz/kit/component';
import { createNoteMark } from '../../../viz/kit/note';
import type { Mark } from '../../../viz/marks';
import {
  keepHighest,
  layoutWithOmissions,
  type Omissions,
  type PartialLayout,
} from '../../../viz/omissions';
import { nameLayers, type SheetInput } from '../../../viz/SheetFigure';
import { layoutController } from '../../controller-manager/objects/layoutController';
import { type CallInput, findCall, layoutCall } from '../cloudCalls';
import { findCloudView, itemExists } from '../cloudItems';
import { type CloudTexts, cloudTexts } from '../cloudTexts';
import { layoutProvider, type ProviderLesson } from './layoutCloudProvider';
import type { Disk } from './layoutDisks';

type Pair = ResourceBand['pairs'][number];

/** In the order in which their resources stand in the provider's area. */
const CONTROLLERS: readonly (readonly [ControllerId, CloudResourceType])[] = [
  ['service', 'loadBalancers'],
  ['cloudNode', 'machines'],
  ['route', 'routes'],
];
const COLUMN_WIDTH = 200;
const [TITLE_HEIGHT, CALL_HEIGHT, DRIVER_HEIGHT, GAP] = [26, 26, 24, 6];
const MAX_CARD_HEIGHT = 46;
/** What the calls leave to the manager and the provider. */
const MIN_BODY_HEIGHT = { wide: 146, narrow: 228 };
const EVENT_VISIBLE_MICROS = 20 * SECOND;
const ACTIVE_MICROS = 4 * SECOND;

export function layoutProviderFigure(input: SheetInput): Mark[] {
  const canvas = { x: 0, y: 0, ...getFluidSize(input) };
  return layoutWithOmissions((bounds) => layoutCloud(input, bounds), canvas, input.lang);
}

function layoutCloud(input: SheetInput, { width, height }: Area): PartialLayout {
  const { instant, show, lang, isNarrow } = input;
  const { objects, at } = instant;
  const [view, provider] = [findCloudView(objects), objects.get(PROVIDER_ID)];
  if (view === undefined || provider?.kind !== 'provider') return { marks: [], omissions: {} };
  const labels = cloudTexts[lang];
  const inFlightMessages = [...objects.values()].filter((item) => item.kind === 'flight');
  const calls: CallInput = { at, inFlightMessages, show, labels, isNarrow };
  const shown = view.bands.filter(({ resourceType }) => show.has(resourceType));
  const wanted = show.has('calls')
    ? shown.filter(({ last }) => last !== null)
    : show.has('call')
      ? shown.slice(-1)
      : [];
  const event = layoutEvent(view, input);
  const driverHeight = show.has('volumes') ? DRIVER_HEIGHT + GAP : 0;
  const available = height - (event?.height ?? 0) - 2;
  const spare = available - driverHeight - MIN_BODY_HEIGHT[isNarrow ? 'narrow' : 'wide'];
  const called = keepHighest(
    wanted,
    Math.floor(spare / CALL_HEIGHT),
    (band) => -(findCall(calls, band)?.age ?? at),
  );
  // A lesson keeps one line for its call, so that the picture stays in place between steps.
  const callsHeight = Math.max(called.length * CALL_HEIGHT, clamp(spare, 0, CALL_HEIGHT));
  const body = area(0, 0, width, available - callsHeight);
  const frame = isNarrow
    ? area(0, 0, width, TITLE_HEIGHT + 44)
    : area(0, 0, COLUMN_WIDTH, body.height - driverHeight);
  const driver = area(0, frame.height + GAP, frame.width, DRIVER_HEIGHT);
  const top = isNarrow ? frame.height + driverHeight + GAP : 0;
  const left = isNarrow ? 0 : COLUMN_WIDTH + 12;
  const providerArea = area(left, top, width - left, body.height - top);
  const isActive = (type: CloudResourceType) =>
    called.some(
      (band) =>
        band.resourceType === type && (findCall(calls, band)?.age ?? Infinity) < ACTIVE_MICROS,
    );
  const providerInput = {
    objects,
    size: providerArea,
    lang,
    acting: null,
    now: null,
    isBare: true,
  };
  const marks = [
    ...layoutProvider(
      { ...providerInput, lesson: toLesson(view, show, labels) },
      provider,
      providerArea,
    ),
    ...layoutManager(view, input, frame, isActive),
    ...(show.has('volumes') ? [createDriver(view, labels, driver)] : []),
    ...called.flatMap((band, i) =>
      layoutCall(calls, band, area(0, body.height + 3 + i * CALL_HEIGHT, width, CALL_HEIGHT - 2)),
    ),
    ...(event ? [{ ...event, y: height - event.height }] : []),
  ];
  const explanations = listExplanations(view, labels);
  const explained = nameLayers(marks, { kubelet: 'machines', route: 'routes' }, show).map(
    (mark) => {
      const label = explanations.get(mark.key);
      return label && mark.target ? { ...mark, target: { ...mark.target, label } } : mark;
    },
  );
  const uncalled = wanted.filter((band) => band.last !== null && !called.includes(band));
  const omissions = {
    ...findOmittedResources(shown, marks),
    calls: uncalled.map(({ resourceType }) => labels.resourceTypes[resourceType]),
  };
  return { marks: explained, omissions };
}

/** The provider's title counts the machines, and a route is drawn with its machine. */
function findOmittedResources(bands: readonly ResourceBand[], marks: readonly Mark[]): Omissions {
  const keys = new Set(marks.map(({ key }) => key));
  const listAbsent = (type: CloudResourceType) =>
    (findBand({ bands }, type)?.pairs ?? [])
      .filter((pair) => pair.some(itemExists) && !keys.has(getMarkKey(type, pair)))
      .map(([{ name }]) => name);
  return { balancers: listAbsent('loadBalancers'), disks: listAbsent('volumes') };
}

function layoutEvent({ latestEvent }: CloudView, input: SheetInput): Mark | undefined {
  const { show, instant, lang } = input;
  if (!show.has('event') || !latestEvent || instant.at - latestEvent.at >= EVENT_VISIBLE_MICROS)
    return undefined;
  const item = { id: 'event', label: cloudTexts[lang].event };
  const box = area(0, 0, getFluidSize(input).width, 32);
  return createNoteMark({ ...item, paragraphs: [[latestEvent.text, 'no']] }, box);
}

function layoutManager(
  view: CloudView,
  { instant: { objects }, lang, isNarrow }: SheetInput,
  frame: Area,
  isActive: (type: CloudResourceType) => boolean,
): Mark[] {
  const labels = cloudTexts[lang];
  const inset = isNarrow ? 4 : 9;
  const inside = area(
    inset,
    TITLE_HEIGHT,
    frame.width - 2 * inset,
    frame.height - TITLE_HEIGHT - GAP,
  );
  const cards = CONTROLLERS.flatMap(([controller, type], i) => {
    const cell = (isNarrow ? getColumn : getRow)(inside, i, CONTROLLERS.length, 4);
    const box = { ...cell, height: Math.min(MAX_CARD_HEIGHT, cell.height) };
    return layoutController(controller, { objects, lang, isActive: isActive(type) }, box);
  });
  const item = {
    id: view.manager ? `cloud/${view.manager}` : 'no manager',
    name: MAP_PART_NAMES['cloud-controller-manager'],
    label: view.hasLeader ? labels.manager : labels.noManager,
    isDown: !view.hasLeader,
  };
  return [createOpenedFrameMark({ ...item, tone: 'cloud-controller-manager' }, frame), ...cards];
}

function createDriver(view: CloudView, labels: CloudTexts, box: Area): Mark {
  const [text, explanation] = labels.drivers[view.driver];
  const isStopped = view.driver !== 'nobody' && !findBand(view, 'volumes')?.hasController;
  const label = isStopped ? `${explanation} ${labels.controllerNotRunning}` : explanation;
  const variant = view.driver === 'nobody' || isStopped ? 'empty' : 'plain';
  const details = isStopped ? [labels.stopped] : [];
  return createBoxMark({ id: 'driver', text, label, details, variant, tone: 'ink' }, box);
}

function findBand(
  { bands }: Pick<CloudView, 'bands'>,
  type: CloudResourceType,
): ResourceBand | undefined {
  return bands.find(({ resourceType }) => resourceType === type);
}

function toLesson(view: CloudView, show: ReadonlySet<string>, labels: CloudTexts): ProviderLesson {
  return {
    show,
    disks: show.has('volumes') ? listDisks(view, labels) : [],
    notice: describeNotice(view, show, labels),
    describeNode(name) {
      const pairs = findBand(view, 'machines')?.pairs;
      const [node, machine] = pairs?.find(([item]) => item.name === name) ?? [];
      if (node === undefined) return { words: [], isAmiss: false };
      // Without the word, the machine would seem to be both gone and ready.
      if (
        node.state === 'ready' &&
        (machine?.state === 'scrapped' || machine?.state === 'shutdown')
      )
        return { words: labels.stillReady, isAmiss: false };
      const words = labels.states[node.state](name, ...node.facts).slice(1);
      return { words, isAmiss: node.state !== 'ready' };
    },
  };
}

/** Returns the explanation of the account's worst trouble, and then its wordings. */
function describeNotice(
  { terms, bands }: CloudView,
  show: ReadonlySet<string>,
  labels: CloudTexts,
) {
  if (terms.outage) return [labels.outageExplanation, ...labels.outage];
  for (const { resourceType, pairs } of bands.filter((band) => show.has(band.resourceType))) {
    const permission = terms.rights[resourceType] ?? 'granted';
    const quota = resourceType === 'machines' ? null : (terms.quota[resourceType] ?? null);
    const used = pairs.filter(([, resource]) => itemExists(resource)).length;
    const [explanation, ...words] =
      permission !== 'granted'
        ? labels[permission]
        : quota === null
          ? []
          : labels.quota(used, quota);
    const name = labels.resourceTypes[resourceType];
    if (explanation) return [explanation, ...words.map((it) => `${name}: ${it}`), ...words];
  }
  const isSlow = terms.latency >= SECOND;
  return isSlow ? [labels.providerExplanation, ...labels.slow(terms.latency / SECOND)] : [];
}

/** The claims that still wait come first. */
function listDisks(view: CloudView, labels: CloudTexts): Disk[] {
  const disks = (findBand(view, 'volumes')?.pairs ?? []).map(([claim, disk]) => ({
    claim: itemExists(claim) ? claim.name : '',
    attachedTo: disk.facts[1] ?? '',
    isMissing: !itemExists(disk),
    label: explainPair([claim, disk], labels),
  }));
  return disks.sort((a, b) => Number(b.isMissing) - Number(a.isMissing));
}

/** By the key of a mark. Disks bring their own, because one mark may stand for several. */
function listExplanations(view: CloudView, labels: CloudTexts): Map<string, string> {
  const explanations = view.bands
    .filter(({ resourceType }) => resourceType !== 'volumes')
    .flatMap(({ resourceType, pairs }) =>
      pairs.map((pair) => [getMarkKey(resourceType, pair), explainPair(pair, labels)] as const),
    );
  return new Map([['provider', labels.providerExplanation], ...explanations]);
}

/** What the cluster and the provider have of one thing. */
function explainPair(pair: Pair, labels: CloudTexts): string {
  return pair.map((item) => labels.states[item.state](item.name, ...item.facts)[0]).join(' ');
}

function getMarkKey(type: CloudResourceType, [{ id, name }, { facts }]: Pair): string {
  return {
    machines: `kubelet/${name}`,
    routes: `route/${name}`,
    loadBalancers: id,
    volumes: `disk/${facts[1] || 'loose'}`,
  }[type];
}
