/**
 * Lays out the cloud provider's picture: users at the top, then load balancers, machines, and the
 * routes between the machines. The cloud-controller-manager's controllers are beside it, or above
 * it in a narrow picture.
 *
 * The two node controllers share a card. A deleted machine stays as a gap, and of too many
 * machines, those that do not run come first. A request's dot ends at the machine by which it
 * entered.
 */

import type { ControllerId } from '../../../actions/controllerSwitches';
import type { Action } from '../../../actions/registry';
import { createApplyAction, SAMPLE_OBJECTS } from '../../../actions/sampleObjects';
import type { Lang } from '../../../i18n/text';
import {
  PROVIDER_ID,
  type ProviderView,
} from '../../../sim/control-plane/cloud-controller-manager/types';
import { getColumn } from '../../../viz/arrange';
import { chooseFitting } from '../../../viz/chooseFitting';
import { type Area, getCenter, insetArea } from '../../../viz/geometry';
import { createButtonHandle, createSwitchHandle, measureButton } from '../../../viz/kit/handle';
import { createLabelMark } from '../../../viz/kit/label';
import type { Mark } from '../../../viz/marks';
import { measureMarks, placeRow, splitRow, splitStack } from '../../../viz/stack';
import { measureText } from '../../../viz/text';
import { getFrameInsets, isWide } from '../../map/opened/frameInsets';
import { arrangeProvider, getProviderInside } from './arrangeProvider';
import { layoutBalancers, MIN_DISK_WIDTH, placeBoxes } from './layoutBalancers';
import {
  ARROW_LANE,
  type ControllerTargets,
  getArrowTargetsFromAbove,
  getArrowTargetsFromLeft,
  layoutControllerColumn,
  layoutControllerRow,
} from './layoutCloudControllers';
import { type Disk, layoutUnattachedDisks } from './layoutDisks';
import {
  findTargetMachine,
  getNetworkY,
  layoutMachine,
  layoutRoutes,
  listMachines,
  measureMachines,
} from './layoutMachines';
import { countMissingDisks } from './pendingResources';
import { createProviderFrame } from './providerFrame';
import type { CloudProviderInput, ProviderInput, ProviderLesson } from './providerInput';
import { providerTexts } from './providerTexts';

const TONE = 'cloud-controller-manager';
/**
 * Below this height, the load balancers share their row with the title, or with a lesson's disks.
 */
const MIN_ROOMY_HEIGHT = 200;
const TITLE_HEIGHT = 30;
/** The title's margins, plus half the width of the users' icon. */
const TITLE_TO_USERS = 26;

/**
 * `canvas` is the size of the whole drawing, if this picture fills only its upper part. It decides
 * whether the controllers go beside or above the provider.
 */
export function layoutCloudProvider(input: CloudProviderInput, canvas = input.size): Mark[] {
  const { objects, size, lang, acting } = input;
  const provider = objects.get(PROVIDER_ID);
  if (provider?.kind !== 'provider') return [];
  const { right, bottom } = getFrameInsets(TONE, canvas);
  const bounds = insetArea({ x: 0, y: 0, ...size }, 1);
  const controllers = { objects, lang, isActive: (id: ControllerId) => id === acting };
  if (isWide(canvas)) {
    const [frame, outside] = splitRow(bounds, [bounds.width - right, {}], { gap: 11 });
    const { marks, targets } = layoutProvider(input, provider, {
      ...outside,
      y: outside.y + 5,
      height: outside.height - 5,
    });
    return [...marks, ...layoutControllerColumn(controllers, insetArea(frame, 9, 7), targets)];
  }
  const gap = bottom > MIN_ROOMY_HEIGHT + 20 ? 16 : 9;
  const [frame, outside] = splitStack(bounds, [canvas.height - bottom - 4, {}], { gap });
  const { marks, targets } = layoutProvider(input, provider, outside, 'above');
  return [...marks, ...layoutControllerRow(controllers, insetArea(frame, 3, 2), targets)];
}

function listDisks(input: ProviderInput, provider: ProviderView): readonly Disk[] {
  const { clusterSide, lang } = input;
  if (clusterSide) return clusterSide.disks;
  const { diskName, looseDisk, awaitedDiskName } = providerTexts[lang];
  const existing = provider.volumes.map(({ attachedTo }) => ({
    attachedTo,
    claim: '',
    isMissing: false,
    label: attachedTo ? diskName : looseDisk,
  }));
  const missing = { attachedTo: '', claim: '', isMissing: true, label: awaitedDiskName };
  return [
    ...existing,
    ...Array.from({ length: countMissingDisks(input, provider) }, () => missing),
  ];
}

export function layoutProvider(
  input: ProviderInput,
  provider: ProviderView,
  bounds: Area,
  arrowsFrom: 'left' | 'above' = 'left',
): { marks: Mark[]; targets: ControllerTargets } {
  const { lesson, lang } = input;
  const shows = (resourceType: string) => lesson?.show.has(resourceType) ?? true;
  const isRoomy = bounds.height >= MIN_ROOMY_HEIGHT;
  const [isCompact, hasUsers] = [!isRoomy && !lesson, isRoomy && !lesson];
  const arrowMargin = arrowsFrom === 'above' ? ARROW_LANE : 0;
  const paddedArea = getProviderInside(bounds);
  const [inside] = splitRow(paddedArea, [{}, arrowMargin]);
  const disks = listDisks(input, provider);
  const unattached = disks.filter(({ attachedTo }) => attachedTo === '');
  const hasDisks =
    lesson !== undefined && isRoomy && shows('loadBalancers') && unattached.length > 1;
  const columns = listMachines(input, provider, disks, inside);
  const rows = arrangeProvider(inside, {
    isCompact,
    hasUsers,
    hasDisks,
    hasBalancers: shows('loadBalancers') || shows('volumes'),
    hasRoutes: shows('routes'),
    hasButtons: !input.hidesControls,
    machineHeight: measureMachines(columns),
  });
  const { y, height } = rows.machines;
  const machines = columns.map((it) => ({ ...it, box: { ...it.box, y, height } }));
  // A disk moves the load balancer, and so its users, toward the title.
  const isTitleShort = isCompact || (hasUsers && unattached.length > 0);
  const title = getTitle(input, isTitleShort, machines.length, provider.machines.length);
  const titleWidth = arrowMargin + measureText(title, 12, 'strong');
  const outage = input.hidesControls ? [] : layoutOutageSwitch(lang, provider, inside);
  const [, besideTitle] = splitRow(rows.balancers, [titleWidth, {}, measureMarks(outage).width], {
    gap: 10,
  });
  const balancers = layoutBalancers(
    input,
    provider,
    isCompact ? besideTitle : insetArea(rows.balancers, arrowMargin, 0),
    machines,
    hasDisks ? [] : unattached,
    hasUsers ? bounds.x + titleWidth + TITLE_TO_USERS : null,
  );
  const diskCount = hasDisks
    ? Math.min(unattached.length, Math.floor(inside.width / MIN_DISK_WIDTH))
    : 0;
  const marks = [
    createProviderFrame(
      {
        title,
        hasOutage: provider.terms.outage,
        indent: arrowMargin,
        ...(lesson && { label: title }),
      },
      bounds,
    ),
    ...(lesson ? layoutNotice(lesson, bounds, titleWidth) : []),
    ...outage,
    ...balancers,
    ...layoutUnattachedDisks(unattached, placeBoxes(rows.disks, diskCount), lang),
    ...(shows('routes') ? layoutRoutes(input, provider, machines, rows.routes) : []),
    ...machines.flatMap((machine) =>
      layoutMachine({ lang, isDeletable: lesson === undefined }, machine),
    ),
    ...(input.hidesControls
      ? []
      : layoutButtons(input, { ...rows.buttons, width: paddedArea.width })),
  ];
  const resources = {
    balancers: balancers.filter(({ target }) => target?.entity.startsWith('service/')),
    machineRow: rows.machines,
    targetMachine: findTargetMachine(input, machines),
    headroom: y - rows.balancers.y - rows.balancers.height,
    junctions: shows('routes')
      ? machines.map(({ box }) => ({ x: getCenter(box).x, y: getNetworkY(rows.routes) }))
      : [],
  };
  return {
    marks,
    targets: (arrowsFrom === 'above' ? getArrowTargetsFromAbove : getArrowTargetsFromLeft)(
      resources,
    ),
  };
}

function getTitle(
  { lang, lesson }: ProviderInput,
  isShort: boolean,
  shown: number,
  all: number,
): string {
  const texts = providerTexts[lang];
  const name = texts.provider[isShort || lesson?.notice.length ? 1 : 0] ?? '';
  if (shown === all) return name;
  // Outside a lesson, the users' icon is in the middle of the title's row, so the title must be
  // short.
  return lesson ? `${name} · ${texts.someMachines(shown, all)}` : texts.someMachines(shown, all);
}

function layoutOutageSwitch(
  lang: Lang,
  { terms: restrictions }: ProviderView,
  inside: Area,
): Mark[] {
  const text = providerTexts[lang].outage;
  const item = {
    id: 'outage/cloud',
    label: text,
    action: { do: 'cloud', outage: !restrictions.outage },
  };
  const marks = [
    createLabelMark({ id: 'outage', text, style: restrictions.outage ? 'strong no' : '' }, inside),
    createSwitchHandle(item, restrictions.outage, inside),
  ];
  return placeRow({ ...inside, height: TITLE_HEIGHT }, marks, { gap: 5, justify: 'end' });
}

function layoutNotice({ notice }: ProviderLesson, providerArea: Area, titleWidth: number): Mark[] {
  const [label, ...wordings] = notice;
  if (label === undefined) return [];
  const text = chooseFitting(wordings, providerArea.width - titleWidth - 28, 'strong');
  const end = { x: providerArea.x + providerArea.width - 10, y: providerArea.y + 15 };
  return [createLabelMark({ id: 'notice', text, label, style: 'right strong no' }, end)];
}

function layoutButtons({ objects, lang }: CloudProviderInput, row: Area): Mark[] {
  const texts = providerTexts[lang];
  const views = [...objects.values()];
  const addableMachine = views
    .filter((view) => view.kind === 'kubelet')
    .find(({ addition }) => addition === 'possible');
  const hasStorage = views.some(({ kind }) => kind === 'storage');
  const buttons: readonly (readonly [string, readonly string[], Action | false | undefined])[] = [
    [
      'add-machine',
      texts.addMachine,
      addableMachine && { do: 'addNode', target: addableMachine.name },
    ],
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
  return buttons.map(([id, wordings, action], i) => {
    const box = getColumn(row, i, buttons.length, 6);
    const text =
      wordings.find((it) => measureButton({ text: it }).width <= box.width + 10) ??
      wordings.at(-1) ??
      '';
    return createButtonHandle(
      { id, text, label: wordings[0] ?? '', action: action || undefined, isDisabled: !action },
      box,
    );
  });
}
