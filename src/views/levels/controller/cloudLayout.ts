/**
 * Draws the cloud-controller-manager's level: the cloud's machines, which stay hidden until the
 * level ends, above their Nodes with the pods that Kubernetes believes to be there.
 */

import type {
  CloudBoard,
  CloudPicture,
  ShownMachine,
} from '../../../scenario/levels/roles/controller';
import { getColumn } from '../../../viz/arrange';
import { type Area, area, getCenter } from '../../../viz/geometry';
import { createComponentMark, createFrameMark } from '../../../viz/kit/component';
import { createLabelMark } from '../../../viz/kit/label';
import { createLinkMark } from '../../../viz/kit/link';
import { createNodeMark } from '../../../viz/kit/node';
import { createPodMark, type PodItem } from '../../../viz/kit/pod';
import type { Mark } from '../../../viz/marks';
import { asMoveTarget, createMoveHandle } from '../moveHandles';
import { createCenteredTag, createHarmTag, createSentMessage, type Scene } from '../scene';
import { controllerLevelTexts } from './controllerTexts';
import { describePodName, toPodItem } from './podItems';

export type CloudScene = Scene<CloudBoard, CloudPicture>;

const TONE = 'cloud-controller-manager';
const PADDING = 6;
const HEADER = 28;
const CLOUD_SHARE = 0.36;
const WIRE_LENGTH = 38;
const POD_PITCH = { x: 76, y: 27 };
/** The room at a Node's bottom for its handles. */
const HANDLES_HEIGHT = 56;

interface Column {
  readonly machine: ShownMachine;
  readonly machineArea: Area;
  readonly nodeArea: Area;
}

export function classifyReply({ reply }: CloudBoard): 'unasked' | 'failed' | 'exists' | 'gone' {
  if (reply === null) return 'unasked';
  if (reply.error !== '') return 'failed';
  return reply.body ? 'exists' : 'gone';
}

/** Returns the names of the pods that run on two machines. */
export function listDoubledPods({ machines }: CloudPicture): string[] {
  const names = machines.flatMap(({ running }) => running);
  return names.filter((name, i) => names.indexOf(name) !== i);
}

export function layoutCloudScene(scene: CloudScene): Mark[] {
  const {
    picture,
    canvas: { width, height, isNarrow },
  } = scene;
  const texts = controllerLevelTexts[scene.lang];
  const cloud = area(0, 0, width, Math.round(CLOUD_SHARE * height));
  const cardTop = cloud.height + WIRE_LENGTH;
  const card = area(0, cardTop, width, height - cardTop);
  const gap = isNarrow ? PADDING : 2 * PADDING;
  const getCell = (frame: Area, top: number, index: number) => {
    const row = area(gap, frame.y + top, width - 2 * gap, frame.height - top - PADDING);
    return getColumn(row, index, picture.machines.length, gap);
  };
  const columns = picture.machines.map(
    (machine, i): Column => ({
      machine,
      machineArea: getCell(cloud, HEADER, i),
      nodeArea: getCell(card, HEADER + PADDING + 2, i),
    }),
  );
  const you = { id: 'you', name: texts.youWatchNodes, label: texts.youSeeNode };
  return [
    createFrameMark({ id: 'cloud', title: texts.cloud, kind: 'outside' }, cloud, 13),
    createComponentMark({ ...you, tone: TONE, state: 'open' }, card),
    ...columns.flatMap((column) => [
      ...layoutMachine(scene, column),
      ...layoutNode(scene, column),
      ...layoutWire(scene, column),
    ]),
  ];
}

function layoutPods(pods: readonly PodItem[], bounds: Area, bottomInset: number): Mark[] {
  const perRow = Math.max(1, Math.floor((bounds.width - PADDING) / POD_PITCH.x));
  const lastTop = bounds.height - HEADER - bottomInset - POD_PITCH.y;
  const pitch = Math.min(POD_PITCH.y, lastTop / Math.max(1, Math.ceil(pods.length / perRow) - 1));
  return pods.map((pod, i) => {
    const x = bounds.x + PADDING + (i % perRow) * POD_PITCH.x;
    const y = bounds.y + HEADER + Math.floor(i / perRow) * pitch;
    return createPodMark(pod, { x, y }, { fontSize: 13, width: POD_PITCH.x - PADDING });
  });
}

/** Returns what the student knew at the latest decision about the Node `name`. */
function findKnown({ turn, moves }: CloudScene, name: string): CloudBoard | undefined {
  return [...moves, turn].findLast((decision) => decision?.known.name === name)?.known;
}

function layoutMachine(scene: CloudScene, { machine, machineArea }: Column): Mark[] {
  const { turn } = scene;
  const { name, state, running } = machine;
  const texts = controllerLevelTexts[scene.lang];
  const id = `machine/${name}`;
  const center = getCenter(machineArea);
  // A machine that sends heartbeats also reports what it runs.
  if (scene.isVeiled && machine.node !== 'Ready') {
    const known = findKnown(scene, name);
    const reply = known ? classifyReply(known) : 'unasked';
    const titles = {
      unasked: '',
      failed: '',
      exists: texts.exists,
      gone: texts.machineStates.deleted,
    };
    const outline = createNodeMark(
      { id, name: titles[reply], label: texts.unseen, isOutline: reply !== 'exists' },
      machineArea,
    );
    if (reply === 'gone') return [outline];
    if (turn?.known.name !== name || !turn.options.includes('ask'))
      return [
        outline,
        createLabelMark({ id: `unknown/${name}`, text: '?', style: 'middle quiet' }, center, 28),
      ];
    const ask = { option: 'ask', icon: 'ask', text: texts.nodeMoves.ask } as const;
    return [
      asMoveTarget(outline, 'ask'),
      createMoveHandle(turn, ask, { x: center.x, y: center.y - 9 }),
    ];
  }
  const shownState = scene.isVeiled ? 'running' : state;
  const stateText = texts.machineStates[shownState];
  const reported = machine.pods.filter(({ phase }) => phase === 'Running').map((pod) => pod.name);
  const doubled = scene.isVeiled ? [] : listDoubledPods(scene.picture);
  const pods = (scene.isVeiled ? reported : running).map(
    (pod): PodItem => ({
      ...describePodName(pod),
      id: `running/${name}/${pod}`,
      label: doubled.includes(pod) ? texts.runsTwice(pod) : `${pod}: ${stateText}`,
      state: doubled.includes(pod) ? 'failing' : 'ready',
    }),
  );
  const item = {
    id,
    name: stateText,
    label: `${name}: ${stateText}`,
    isOutline: shownState === 'deleted',
  };
  return [createNodeMark(item, machineArea), ...layoutPods(pods, machineArea, 0)];
}

function layoutNode(scene: CloudScene, { machine, nodeArea }: Column): Mark[] {
  const { name, node } = machine;
  const texts = controllerLevelTexts[scene.lang];
  const status = node === 'missing' ? texts.nodeDeleted : node;
  const item = {
    id: `node/${name}`,
    name,
    label: `Node ${name}: ${status}`,
    isNotReady: node === 'NotReady',
    isOutline: node === 'missing',
  };
  return [
    createNodeMark(item, nodeArea),
    ...layoutPods(
      machine.pods.map(toPodItem),
      nodeArea,
      node === 'Ready' ? 0 : HANDLES_HEIGHT - PADDING,
    ),
    ...layoutNodeFooter(scene, machine, nodeArea),
  ];
}

/** The Node's handles, or else what the student has done with it. */
function layoutNodeFooter(scene: CloudScene, machine: ShownMachine, bounds: Area): Mark[] {
  const { turn, isVeiled } = scene;
  const { name, node, state } = machine;
  const texts = controllerLevelTexts[scene.lang];
  const center = { x: getCenter(bounds).x, y: bounds.y + bounds.height - HANDLES_HEIGHT / 2 };
  if (turn?.known.name === name) {
    // A cross right under a pod would seem to delete that pod.
    const podSpace = bounds.width > 3 * POD_PITCH.x ? POD_PITCH.x : 0;
    const x = center.x + podSpace / 2;
    const offset = Math.max(22, (bounds.width - podSpace) / 4.4);
    const y = center.y - 11;
    return [
      createMoveHandle(
        turn,
        { option: 'delete', icon: 'cross', text: texts.delete },
        { x: x - offset, y },
      ),
      createMoveHandle(
        turn,
        { option: 'keep', icon: 'clock', text: texts.keep },
        { x: x + offset, y },
      ),
    ];
  }
  const id = `fate/${name}`;
  if (node === 'Ready') return [];
  if (node === 'missing') {
    const isWrong = !isVeiled && state !== 'deleted';
    return [
      isWrong
        ? createHarmTag(id, texts.nodeDeleted, center)
        : createCenteredTag({ id, text: texts.nodeDeleted }, center),
    ];
  }
  const choice = scene.moves.findLast(({ known }) => known.name === name)?.choice;
  if (choice === 'delete') {
    const request = { id: 'request', text: texts.delete, kind: 'request', tone: TONE } as const;
    return [createSentMessage(request, { x: center.x, y: bounds.y - HEADER }, center)];
  }
  if (choice !== 'keep') return [];
  if (!isVeiled && state === 'deleted') return [createHarmTag(id, texts.runsNowhere, center)];
  return [createCenteredTag({ id, text: texts.kept, icon: 'clock' }, center)];
}

/** The machine's heartbeats, the question to the cloud, or its reply. */
function layoutWire(scene: CloudScene, { machine, machineArea, nodeArea }: Column): Mark[] {
  const { name, node, running } = machine;
  const texts = controllerLevelTexts[scene.lang];
  const top = machineArea.y + machineArea.height;
  const at = { x: getCenter(machineArea).x, y: top + PADDING + WIRE_LENGTH / 2 };
  const doubled = listDoubledPods(scene.picture).find((pod) => running.includes(pod));
  if (!scene.isVeiled && doubled) return [createHarmTag(`twice/${name}`, texts.twice(doubled), at)];

  const lastMove = scene.moves.findLast(({ known }) => known.name === name);
  const known = findKnown(scene, name);
  const reply = known ? classifyReply(known) : 'unasked';
  if (node !== 'Ready' && reply !== 'unasked') {
    const label = `InstanceExists(${name}): ${known?.reply?.error || known?.reply?.body}`;
    const kind = reply === 'failed' ? 'rejected' : 'response';
    const message = {
      id: `reply/${name}`,
      text: texts.replies[reply],
      label,
      kind,
      tone: TONE,
    } as const;
    return [createSentMessage(message, getCenter(machineArea), at)];
  }
  if (lastMove?.choice === 'ask') {
    const question = {
      id: `question/${name}`,
      text: texts.question,
      kind: 'request',
      tone: TONE,
    } as const;
    return [createSentMessage(question, getCenter(nodeArea), at)];
  }
  const x = machineArea.x + 10;
  const route = [
    { x, y: top },
    { x, y: top + PADDING + WIRE_LENGTH },
  ];
  const isHeard = node === 'Ready';
  const note = isHeard
    ? { text: texts.heartbeats, style: 'quiet' }
    : { text: texts.silent, style: 'strong no' };
  return [
    createLinkMark({ id: `wire/${name}`, route, state: isHeard ? 'healthy' : 'unused' }),
    createLabelMark({ ...note, id: `heard/${name}` }, { x: x + PADDING, y: at.y }),
  ];
}
