/**
 * Lays out the cloud provider: the users enter at a load balancer, which feeds the machines, which
 * routes join. The manager's controllers stand beside it, or above it in a narrow picture.
 */

import type { ControllerId } from '../../../actions/controllerSwitches';
import type { Action } from '../../../actions/registry';
import { createApplyAction, SAMPLE_OBJECTS } from '../../../actions/sampleObjects';
import type { PanelProps } from '../../../hooks/viewProps';
import type { Lang } from '../../../i18n/text';
import type { Size } from '../../../scenario/panel';
import {
  type CloudMachine,
  PROVIDER_ID,
  type ProviderView,
} from '../../../sim/control-plane/cloud-controller-manager/types';
import { getColumn } from '../../../viz/arrange';
import {
  type Area,
  area,
  clamp,
  getCenter,
  getRoutePosition,
  type Point,
} from '../../../viz/geometry';
import { createBoxMark } from '../../../viz/kit/box';
import { createFrameMark } from '../../../viz/kit/component';
import { describePods } from '../../../viz/kit/describePods';
import { createFlowMark, createPersonMark, createRequestMark } from '../../../viz/kit/flow';
import {
  createButtonHandle,
  createRoundHandle,
  createSwitchHandle,
  measureButton,
  SWITCH_SIZE,
} from '../../../viz/kit/handle';
import { createLabelMark } from '../../../viz/kit/label';
import { createLinkMark } from '../../../viz/kit/link';
import { createNodeMark } from '../../../viz/kit/node';
import { createTagMark, measureTag } from '../../../viz/kit/tag';
import { type Mark, markText } from '../../../viz/marks';
import { keepHighest } from '../../../viz/omissions';
import { measureText } from '../../../viz/text';
import { layoutController } from '../../controller-manager/objects/layoutController';
import { listUserPods } from '../../controller-manager/objects/objectRows';
import { layoutPods } from '../../map/layoutPods';
import { getFrameInsets, isWide } from '../../map/opened/frameInsets';
import { chooseFitting } from './chooseFitting';
import { type Disk, describeAttachedDisks, layoutLooseDisks } from './layoutDisks';
import { providerTexts } from './providerTexts';

export interface CloudProviderInput {
  readonly objects: PanelProps['instant']['objects'];
  readonly size: Size;
  readonly lang: Lang;
  /** The controller that the current sentence is about. */
  readonly acting: ControllerId | null;
  /** The time at which to draw the users' requests; null leaves them out. */
  readonly now: number | null;
  /** Leaves out the buttons and the outage's switch. */
  readonly isBare?: boolean;
}

/** What a lesson's figure changes in the provider's area. */
export interface ProviderLesson {
  /** The kinds of resources to draw. */
  readonly show: ReadonlySet<string>;
  readonly disks: readonly Disk[];
  /** A fault or limit of the account, in place of the outage's switch. */
  readonly notice: readonly string[];
  /** What the cluster knows of a machine, from the longest wording to the shortest. */
  readonly describeNode: (name: string) => {
    readonly words: readonly string[];
    readonly isAmiss: boolean;
  };
}

type ProviderInput = CloudProviderInput & { readonly lesson?: ProviderLesson };

const CONTROLLERS = ['service', 'cloudNode', 'route'] as const;
const TONE = 'cloud-controller-manager';
const BUTTON_HEIGHT = 28;
const BALANCER_HEIGHT = 22;
const MIN_MACHINE_PITCH = 56;
const MIN_BALANCER_WIDTH = 80;
const MIN_DISK_WIDTH = 104;
const MAX_BOX_WIDTH = 230;
/** In a lower area, the disks that are on no machine share the load balancers' row. */
const MIN_HEIGHT_FOR_DISK_ROW = 200;
/** A user's request is stretched to this time, so that it can be seen. */
const TRAVEL_MICROS = 900_000;

export function layoutCloudProvider(input: CloudProviderInput): Mark[] {
  const { objects, size, lang, acting } = input;
  const provider = objects.get(PROVIDER_ID);
  if (provider?.kind !== 'provider') return [];
  const { right, bottom } = getFrameInsets(TONE, size);
  const frame = area(0, 0, size.width - right, size.height - bottom);
  const pitch = Math.min(78, frame.height / 3);
  const cards = CONTROLLERS.flatMap((controller, i) => {
    const box = isWide(size)
      ? area(10, 2 + i * pitch, frame.width - 22, 46)
      : getColumn(area(4, 1, frame.width - 8, frame.height - 6), i, CONTROLLERS.length, 4);
    return layoutController(controller, { objects, lang, isActive: controller === acting }, box);
  });
  const providerArea = isWide(size)
    ? area(frame.width + 10, 1, right - 11, size.height - 2)
    : area(1, frame.height + 6, size.width - 2, bottom - 7);
  return [...layoutProvider(input, provider, providerArea), ...cards];
}

function listDisks({ lesson, lang }: ProviderInput, { volumes }: ProviderView): readonly Disk[] {
  if (lesson) return lesson.disks;
  const { diskName, looseDisk } = providerTexts[lang];
  return volumes.map(({ attachedTo }) => ({
    attachedTo,
    claim: '',
    isMissing: false,
    label: attachedTo ? diskName : looseDisk,
  }));
}

/** Centers `count` boxes in a row. */
function placeBoxes(row: Area, count: number): Area[] {
  const width = Math.min(row.width, count * MAX_BOX_WIDTH);
  const middle = { ...row, x: row.x + (row.width - width) / 2, width };
  return Array.from({ length: count }, (_, i) => getColumn(middle, i, count, 6));
}

export function layoutProvider(
  input: ProviderInput,
  provider: ProviderView,
  providerArea: Area,
): Mark[] {
  const { lesson } = input;
  const texts = providerTexts[input.lang];
  const has = (resourceType: string) => lesson?.show.has(resourceType) ?? true;
  const isLow = providerArea.height < 200 && lesson === undefined;
  const inner = area(
    providerArea.x + 6,
    providerArea.y,
    providerArea.width - 12,
    providerArea.height - 5,
  );
  const buttonHeight = input.isBare ? 0 : BUTTON_HEIGHT;
  const buttons = area(inner.x, inner.y + inner.height - buttonHeight, inner.width, buttonHeight);
  const routeHeight = has('routes') ? (isLow ? 20 : 32) : 2;
  const balancersY = providerArea.y + (isLow ? 3 : lesson ? 30 : 40);
  const loose = listDisks(input, provider).filter(({ attachedTo }) => attachedTo === '');
  const hasDiskRow =
    lesson !== undefined &&
    has('loadBalancers') &&
    loose.length > 1 &&
    providerArea.height >= MIN_HEIGHT_FOR_DISK_ROW;
  const diskRow = area(inner.x, buttons.y - BALANCER_HEIGHT - 2, inner.width, BALANCER_HEIGHT);
  const diskCount = hasDiskRow
    ? Math.min(loose.length, Math.floor(inner.width / MIN_DISK_WIDTH))
    : 0;
  const free =
    (hasDiskRow ? diskRow.y - 4 : buttons.y) - routeHeight - balancersY - BALANCER_HEIGHT;
  const hasTopRow = has('loadBalancers') || has('volumes');
  const laneHeight = hasTopRow
    ? clamp(free - 70, 8, 70)
    : Math.max(-BALANCER_HEIGHT, (free - 130 - 40) / 2);
  const machinesY = balancersY + BALANCER_HEIGHT + laneHeight;
  const row = area(inner.x, machinesY, inner.width, Math.min(130, free - laneHeight));
  const shown = chooseMachines(provider.machines, inner.width);
  const machines = shown.map((machine, i) => ({
    machine,
    box: getColumn(row, i, shown.length, 5),
  }));
  const switchAt = {
    x: providerArea.x + providerArea.width - 8 - SWITCH_SIZE.width / 2,
    y: providerArea.y + 14,
  };
  const outageLabel = createLabelMark(
    {
      id: 'outage',
      text: texts.outage,
      style: `right ${provider.terms.outage ? 'strong no' : ''}`,
    },
    { x: switchAt.x - SWITCH_SIZE.width / 2 - 5, y: switchAt.y },
  );
  const hidden = provider.machines.length - shown.length;
  const name = (isLow || lesson?.notice.length ? texts.provider[1] : texts.provider[0]) ?? '';
  const title =
    hidden > 0 ? `${name} · ${texts.someMachines(shown.length, shown.length + hidden)}` : name;
  const balancersLeft = isLow ? providerArea.x + measureText(title, 12, 'strong') + 18 : inner.x;
  const balancersRight = isLow ? outageLabel.x - 8 : inner.x + inner.width;
  const balancers = area(
    balancersLeft,
    balancersY,
    balancersRight - balancersLeft,
    BALANCER_HEIGHT,
  );
  const outage = {
    id: 'outage/cloud',
    label: texts.outage,
    action: { do: 'cloud', outage: !provider.terms.outage },
  };
  const frame = createFrameMark(
    { id: 'provider', title, kind: 'outside', ...(lesson && { label: title }) },
    providerArea,
  );
  return [
    {
      ...frame,
      className: frame.className.replace(
        'tone-muted',
        `tone-${provider.terms.outage ? 'fail' : TONE}`,
      ),
      body: { ...frame.body, radius: 14, fill: 'wash', stroke: 'tone' },
    },
    ...(lesson ? layoutNotice(lesson, providerArea, measureText(title, 12, 'strong')) : []),
    ...(input.isBare
      ? []
      : [outageLabel, createSwitchHandle(outage, provider.terms.outage, switchAt)]),
    ...layoutBalancers(
      input,
      provider,
      balancers,
      machines,
      hasDiskRow ? [] : loose,
      !isLow && !lesson,
    ),
    ...layoutLooseDisks(loose, placeBoxes(diskRow, diskCount), input.lang),
    ...(has('routes') ? layoutRoutes(input, provider, machines, routeHeight) : []),
    ...machines.flatMap(({ machine, box }) => layoutMachine(input, provider, machine, box)),
    ...(input.isBare ? [] : layoutButtons(input, buttons)),
  ];
}

/** If not all fit, those that do not run are kept. A deleted machine leaves a gap. */
function chooseMachines(machines: readonly CloudMachine[], width: number): CloudMachine[] {
  const capacity = Math.floor((width + 5) / MIN_MACHINE_PITCH);
  return keepHighest(machines, capacity, ({ state }) => Number(state !== 'running'));
}

function layoutNotice({ notice }: ProviderLesson, providerArea: Area, titleWidth: number): Mark[] {
  const [label, ...words] = notice;
  if (label === undefined) return [];
  const text = chooseFitting(words, providerArea.width - titleWidth - 28, 'strong');
  const end = { x: providerArea.x + providerArea.width - 10, y: providerArea.y + 15 };
  return [createLabelMark({ id: 'notice', text, label, style: 'right strong no' }, end)];
}

type Machines = readonly { readonly machine: CloudMachine; readonly box: Area }[];

function layoutBalancers(
  input: ProviderInput,
  provider: ProviderView,
  row: Area,
  machines: Machines,
  disks: readonly Disk[],
  showsUsers: boolean,
): Mark[] {
  const { objects, lang, lesson } = input;
  const texts = providerTexts[lang];
  const traffic = [...objects.values()].find((view) => view.kind === 'traffic');
  const all = [...objects.values()]
    .filter((view) => view.kind === 'listed')
    .filter(
      ({ type, gist }) =>
        type === 'Service' && ['LoadBalancer', '<pending>', 'Terminating'].includes(gist),
    )
    .filter(() => lesson?.show.has('loadBalancers') ?? true);
  // A lesson counts the Services that it leaves out, so it can give a whole slot to the disks.
  const capacity =
    Math.floor(row.width / MIN_BALANCER_WIDTH) - (lesson && disks.length > 0 ? 1 : 0);
  const services = keepHighest(all, Math.max(1, capacity), (service) =>
    service.gist === 'LoadBalancer' ? all.indexOf(service) : all.length,
  );
  const diskCapacity = Math.max(1, Math.floor(row.width / MIN_DISK_WIDTH) - services.length);
  const boxes = placeBoxes(row, services.length + Math.min(disks.length, diskCapacity));
  const marks = services.flatMap(({ id, name, namespace, gist }, i) => {
    const box = boxes[i] ?? row;
    const key = `${namespace}/${name}`;
    const balancer = provider.loadBalancers.find(({ service }) => service === key);
    const usual = balancer ? texts.balancer(name, balancer.ip) : texts.pending(name);
    const words = gist === 'Terminating' ? [`${name}: ${gist}`, name] : usual;
    const item = {
      id,
      label: words[0] ?? '',
      text: chooseFitting(words, box.width - 14),
      tone: TONE,
    } as const;
    const mark = createBoxMark({ ...item, variant: balancer ? 'solid' : 'empty' }, box);
    if (!balancer) return mark;
    const { x } = getCenter(box);
    const lanes = new Map(
      machines
        .filter(
          ({ machine }) => machine.state === 'running' && balancer.hosts.includes(machine.name),
        )
        .map(({ machine, box: end }): [string, Point[]] => {
          const [from, to] = [
            { x, y: box.y + box.height },
            { x: getCenter(end).x, y: end.y },
          ];
          return [
            machine.name,
            [from, ...[from, to].map((it) => ({ x: it.x, y: (from.y + to.y) / 2 })), to],
          ];
        }),
    );
    if (!traffic?.loads[key] || !provider.carriesTraffic) {
      const links = [...lanes].map(([host, route]) =>
        createLinkMark({ id: `${id} to ${host}`, route, tone: TONE }),
      );
      return [...links, mark];
    }
    const entrance = [
      { x, y: box.y - 12 },
      { x, y: box.y },
    ];
    const routes = [...lanes.values(), ...(showsUsers ? [entrance] : [])];
    const requests = (traffic.services[key]?.requests ?? []).flatMap(
      ({ sentAt, node, result }, index) => {
        const share = ((input.now ?? Number.NaN) - sentAt) / TRAVEL_MICROS;
        const lane = lanes.get(node);
        if (!lane || !(share >= 0 && share < 1)) return [];
        const state = result && result.outcome !== 'served' ? 'failed' : 'served';
        return createRequestMark({ id: `request ${index}` }, state, getRoutePosition(lane, share));
      },
    );
    return [
      createFlowMark({ id: `${id} lanes`, routes, tone: 'ok', width: 7 }),
      ...requests,
      ...(showsUsers ? [createPersonMark({ id: 'users' }, 'ok', { x, y: box.y - 23 })] : []),
      mark,
    ];
  });
  return [...marks, ...layoutLooseDisks(disks, boxes.slice(services.length), lang)];
}

/** A line under the machines stands for the provider's network. A route joins a machine to it. */
function layoutRoutes(
  { lang }: CloudProviderInput,
  { routes }: ProviderView,
  machines: Machines,
  height: number,
): Mark[] {
  const texts = providerTexts[lang];
  const joined: Point[] = [];
  const marks = machines.flatMap(({ machine: { name }, box }) => {
    const route = routes.find(({ targetNode }) => targetNode === name);
    const top = { x: getCenter(box).x, y: box.y + box.height };
    const end = { ...top, y: top.y + height - 18 };
    if (route) joined.push(end);
    const words = route ? texts.route(route.destinationCIDR) : texts.noRoute;
    const item = {
      id: `route/${name}`,
      text: chooseFitting(words, box.width),
      label: `${texts.routeName(name)}: ${words[0]}`,
    };
    return [
      createLinkMark({
        id: `to route ${name}`,
        route: [top, end],
        ...(route ? { tone: TONE } : { state: 'unused' }),
      }),
      createLabelMark(
        { ...item, style: `middle ${route ? 'quiet' : 'no'}` },
        { ...end, y: end.y + 9 },
      ),
    ];
  });
  return joined.length > 1
    ? [createLinkMark({ id: 'network', route: joined, tone: TONE }), ...marks]
    : marks;
}

function layoutMachine(
  input: ProviderInput,
  provider: ProviderView,
  { name, state }: CloudMachine,
  box: Area,
): Mark[] {
  const { objects, lang, lesson } = input;
  const texts = providerTexts[lang];
  const item = {
    id: `kubelet/${name}`,
    name,
    label: `${texts.machine(name)}. ${texts.machineStates[state]}`,
  };
  const shape = createNodeMark(
    { ...item, isNotReady: state === 'shutdown', isOutline: state === 'deleted' },
    box,
  );
  const canDelete = state !== 'deleted' && box.width >= 72 && !lesson;
  const title = markText(
    name,
    canDelete ? 7 : box.width / 2,
    11,
    12,
    canDelete ? 'strong' : 'strong middle',
  );
  const node = objects.get(`node/${name}`);
  const taints = node?.kind === 'node' ? node.taints.join() : '';
  const closed = taints.includes('/uninitialized')
    ? texts.uninitialized
    : taints.includes('/unschedulable')
      ? texts.cordoned
      : [];
  const own = state === 'running' ? [] : [state === 'deleted' ? texts.deleted : texts.stopped];
  const known = lesson?.describeNode(name) ?? {
    words: own.length > 0 ? [] : closed,
    isAmiss: true,
  };
  const status = [{ words: own, isAmiss: true }, known]
    .filter(({ words }) => words.length > 0)
    .map(({ words, isAmiss }, i) => {
      const style = isAmiss ? 'middle no' : 'middle quiet';
      return markText(chooseFitting(words, box.width - 4), box.width / 2, 28 + 14 * i, 12, style);
    });
  const podsTop = 22 + 14 * status.length;
  const all = listUserPods(objects);
  const items = describePods(all);
  const pods =
    state === 'running'
      ? all.flatMap(({ id, node }) => (node === name && items.get(id)) || [])
      : [];
  const disks = describeAttachedDisks(listDisks(input, provider), name, box.width - 6, lang);
  const tag =
    disks &&
    createTagMark(disks, { x: box.x + 4, y: box.y + box.height - measureTag(disks).height - 3 });
  const inside = area(box.x + 4, box.y + podsTop, box.width - 8, box.height - podsTop - 7);
  const podsArea = tag ? leaveRoomForTag(inside, tag) : inside;
  const action = { do: 'machine', target: name, to: 'delete' };
  return [
    { ...shape, texts: [title, ...status] },
    ...(podsArea.height >= 5 ? layoutPods(pods, podsArea, { prefersNames: box.width >= 76 }) : []),
    ...(tag ? [tag] : []),
    ...(canDelete
      ? [
          createRoundHandle(
            'delete',
            { id: `destroy/${name}`, label: `${texts.deleteMachine}: ${name}`, action },
            { x: box.x + box.width - 11, y: box.y + 11 },
          ),
        ]
      : []),
  ];
}

/** The pods stand above the disks' tag, or beside it in a low machine. */
function leaveRoomForTag(inside: Area, tag: Area): Area {
  const above = { ...inside, height: inside.height - tag.height - 2 };
  if (above.height >= 8) return above;
  return area(
    tag.x + tag.width + 3,
    tag.y,
    Math.max(0, inside.width - tag.width - 3),
    tag.height - 4,
  );
}

function layoutButtons({ objects, lang }: CloudProviderInput, row: Area): Mark[] {
  const texts = providerTexts[lang];
  const views = [...objects.values()];
  const spare = views
    .filter((view) => view.kind === 'kubelet')
    .find(({ addition }) => addition === 'possible');
  const hasStorage = views.some(({ kind }) => kind === 'storage');
  const buttons: readonly (readonly [string, readonly string[], Action | false | undefined])[] = [
    ['add-machine', texts.addMachine, spare && { do: 'addNode', target: spare.name }],
    [
      'add-service',
      texts.addService,
      !objects.get('service/default/outlet') && createApplyAction(SAMPLE_OBJECTS.publicService),
    ],
    [
      'add-disk',
      texts.addDisk,
      hasStorage &&
        !objects.get('statefulset/default/files') &&
        createApplyAction(SAMPLE_OBJECTS.podWithDisk),
    ],
  ];
  return buttons.map(([id, words, action], i) => {
    const box = getColumn(row, i, buttons.length, 6);
    const text =
      words.find((it) => measureButton({ text: it }).width <= box.width + 10) ?? words.at(-1) ?? '';
    return createButtonHandle(
      { id, text, label: words[0] ?? '', action: action || undefined, isDisabled: !action },
      box,
    );
  });
}
