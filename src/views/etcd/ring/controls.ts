/**
 * The controls around the ring of etcd members: the Write button, the election timeout slider, the
 * button for cutting one link, and the terminal of the user (the "viewer"). Each `list…` function
 * returns alternative placements of one control, best first, for the caller to choose from.
 */

import { cross } from 'd3-array';
import type { Action } from '../../../actions/registry';
import { SECOND } from '../../../sim/base/kernel/time';
import type { MemberView } from '../../../sim/control-plane/etcd/viewTypes';
import { memoizeByValue } from '../../../viz/equality';
import { type Area, area } from '../../../viz/geometry';
import { createClientMark } from '../../../viz/kit/component';
import { createButtonHandle, createRoundHandle, measureButton } from '../../../viz/kit/handle';
import { createSliderHandle } from '../../../viz/kit/slider';
import type { Mark } from '../../../viz/marks';
import { measureText } from '../../../viz/text';
import { getLeaders, getShownName, isCutOff, type RaftWorld } from '../raftWorld';
import { describeLatest } from './clients';
import type { FreeSpace } from './freeSpace';
import { isSparse, type RingContext } from './ringContext';
import { createWriteAction, findViewer } from './viewerActions';

/** The key of the button that shows scissors on every link between members. */
export const WIRES_HANDLE = 'wires';
const ELECTION_TIMEOUTS = [0.5, 1, 2, 3, 5].map((seconds) => seconds * SECOND);
/** Where the repair button may be along each axis, as shares of the room. The edges come first. */
const REPAIR_PLACES = [1, 0, 0.9, 0.1, 0.8, 0.2, 0.7, 0.3, 0.6, 0.4, 0.5];

const layoutButton = memoizeByValue(createButtonHandle);
const layoutSlider = memoizeByValue(createSliderHandle);

/** Places the buttons and the slider, and the viewer's terminal below its button. */
export function placeControls(
  context: RingContext,
  margin: number,
  space: FreeSpace,
): { controls: Mark[]; viewer: Mark[] } {
  const writeButtons = space.placeFirst(listWriteButtons(context, margin));
  const controls = [
    ...writeButtons,
    ...(isSparse(context) ? [] : space.placeFirst(listTimeoutSliders(context, margin))),
    ...(canCutOneWire(context)
      ? space.placeFirst(listWireButtons(context, margin, context.isChoosingWire === true))
      : []),
  ];
  const viewer = writeButtons.flatMap((button) =>
    space.placeFirst(listViewerTerminals(context, button)),
  );
  return { controls, viewer };
}

export function canCutOneWire(context: RingContext): boolean {
  return context.canCut === true && context.members.length > 1 && !isSparse(context);
}

/** A client does not know that its leader is cut off, so it tries that member before another. */
function findWriteTarget(world: RaftWorld): MemberView | undefined {
  const { members, network } = world;
  const running = members.filter(({ status }) => status === 'running');
  const tried = (findViewer(world)?.operations ?? [])
    .filter(({ sentAt }) => sentAt >= (network?.cutSince ?? 0))
    .map(({ member }) => member);
  const cutOffLeader = running.find(({ name, vote, lead, term, lastTerm }) => {
    const hasLed = vote === name && lastTerm === term && (lead === null || lead === name);
    return hasLed && isCutOff(network, members, name) && !tried.includes(name);
  });
  return cutOffLeader ?? getLeaders(world)[0] ?? running[0] ?? members[0];
}

function listWriteButtons({ world, texts, fontSize }: RingContext, margin: number): Mark[] {
  const target = findWriteTarget(world);
  // An action can name only the members that the scenario declares.
  const member = target?.givenName ? 'leader' : (target?.name ?? '');
  const action = createWriteAction(world, member);
  const item = { id: 'write', text: texts.handles.write, label: texts.handles.write, action };
  const { width, height } = measureButton(item, fontSize);
  return [layoutButton(item, area(margin, margin, width, height), fontSize)];
}

/** Each option is labeled with the range of the randomized election timeout, such as 1 to 2 s. */
function* listTimeoutSliders(context: RingContext, margin: number): Generator<Mark> {
  const { members, bounds, fontSize, texts } = context;
  const current = members[0]?.electionTimeout ?? SECOND;
  const values = [...new Set([...ELECTION_TIMEOUTS, current])].sort((a, b) => a - b);
  const options = values.map((to) => {
    const action: Action = { do: 'electionTimeout', to };
    const isAllowed = ELECTION_TIMEOUTS.includes(to);
    const custom = to === current ? members[0]?.customTimeouts : undefined;
    const { min, max } = custom ?? { min: to, max: 2 * to };
    const text =
      min === max
        ? texts.seconds(`${min / SECOND}`)
        : texts.secondsBetween(min / SECOND, max / SECOND);
    return { text, action: isAllowed ? action : undefined };
  });
  const valueWidth = Math.max(...options.map(({ text }) => measureText(text, fontSize, 'strong')));
  for (const label of [texts.handles.electionTimeout, texts.handles.timeout]) {
    const width = measureText(label, fontSize) + 0.4 * fontSize + valueWidth;
    const item = { id: 'timeout', label, options, index: values.indexOf(current) };
    const at = { x: bounds.width - 1.5 * margin - width, y: margin };
    yield layoutSlider(item, at, width, fontSize);
  }
}

function* listWireButtons(
  { bounds, fontSize, texts }: RingContext,
  margin: number,
  isSolid: boolean,
): Generator<Mark> {
  for (const text of [texts.handles.oneWire, texts.handles.wire]) {
    const label = texts.handles.oneWire;
    const item = { id: WIRES_HANDLE, text, label, icon: 'scissors', isSolid } as const;
    const size = measureButton(item, fontSize);
    const bottom = bounds.height - margin - size.height;
    const places = [
      { x: margin, y: bottom },
      { x: bounds.width - margin - size.width, y: margin + 3.7 * fontSize },
      { x: margin, y: 0.58 * bounds.height },
      { x: (bounds.width - size.width) / 2, y: bottom },
    ];
    for (const at of places) yield layoutButton(item, { ...at, ...size }, fontSize);
  }
}

/** Messages crowd a slow wire and take its presses, so its repair has a red button of its own. */
export function* listRepairButtons(
  { wireRepair: action, bounds, fontSize, texts }: RingContext,
  margin: number,
): Generator<Mark> {
  if (action === undefined) return;
  const { fastWires, fast } = texts.handles;
  const item = { id: 'fast-wires', label: fastWires, action };
  const origin = { x: 0, y: 0 };
  const buttons = [fastWires, fast].map((text) => {
    const button = { ...item, text, isSolid: true, tone: 'fail' } as const;
    return layoutButton(button, { ...origin, ...measureButton(button, fontSize) }, fontSize);
  });
  for (const mark of [...buttons, createRoundHandle('heal', item, origin, fontSize)])
    for (const [across, down] of cross(REPAIR_PLACES, REPAIR_PLACES))
      yield {
        ...mark,
        x: margin + across * (bounds.width - 2 * margin - mark.width),
        y: margin + down * (bounds.height - 2 * margin - mark.height),
      };
}

/** The user's own terminal is next to the button that writes, whichever member it talks to. */
function* listViewerTerminals(context: RingContext, button: Area): Generator<Mark> {
  const { world, fontSize } = context;
  const client = findViewer(world);
  const operation = client?.operations.at(-1);
  if (!client || !operation) return;
  const { lines, description } = describeLatest(context, client, 0, true);
  const label = [client.name, ...description].join(', ');
  const name = operation.label;
  const waited = context.texts.seconds(((context.now - operation.sentAt) / SECOND).toFixed(1));
  const output =
    operation.outcome === 'waiting'
      ? [`→ ${getShownName(world, operation.member)} ${waited}`]
      : lines.slice(1);
  const item = { id: client.id, name, output, label };
  const needed = Math.max(
    ...[`$ ${name}`, ...item.output].map((line) => measureText(line, fontSize, 'mono')),
  );
  const least = 8.8 * fontSize;
  const height = 3.6 * fontSize;
  const gap = 0.3 * fontSize;
  for (const width of [Math.max(least, Math.min(16 * fontSize, needed + 2 * fontSize)), least]) {
    const below = area(button.x, button.y + button.height + gap, width, height);
    const beside = area(button.x + button.width + gap, button.y, width, height);
    for (const box of [below, beside]) yield createClientMark(item, box, fontSize);
  }
}
