/**
 * Draws the cloud-controller-manager's level: the provider's machines above their Nodes. A silent
 * machine stays hidden until the level ends.
 */

import type { Lang } from '../../../i18n/text';
import type {
  CloudBoard,
  CloudPicture,
  ShownMachine,
} from '../../../scenario/levels/roles/controller';
import { getColumn } from '../../../viz/arrange';
import { type Area, area, getCenter, insetArea } from '../../../viz/geometry';
import { createBoxMark } from '../../../viz/kit/box';
import { createComponentMark } from '../../../viz/kit/component';
import { createLabelMark } from '../../../viz/kit/label';
import { createLinkMark } from '../../../viz/kit/link';
import type { PodItem } from '../../../viz/kit/pod';
import type { Mark } from '../../../viz/marks';
import { splitStack } from '../../../viz/stack';
import {
  describeMachineState,
  layoutMachine,
} from '../../cloud-controller-manager/provider/layoutMachines';
import {
  arrangeMachineRows,
  layoutNodesTitle,
} from '../../cloud-controller-manager/provider/machineRows';
import { createNodeObjectMark } from '../../cloud-controller-manager/provider/nodeObject';
import { nodeObjectTexts } from '../../cloud-controller-manager/provider/nodeObjectTexts';
import { createProviderFrame } from '../../cloud-controller-manager/provider/providerFrame';
import { providerTexts } from '../../cloud-controller-manager/provider/providerTexts';
import { layoutPods } from '../../map/layoutPods';
import { asMoveTarget, createMoveHandle } from '../moveHandles';
import { createCenteredTag, createHarmTag, createSentMessage, type Scene } from '../scene';
import { controllerLevelTexts } from './controllerTexts';
import { describePodName, toPodItem } from './podItems';

export type CloudScene = Scene<CloudBoard, CloudPicture>;

const TONE = 'cloud-controller-manager';
const PADDING = 6;
const HEADER = 28;
const STACKED_HEADER = 38;
const NODE_HEIGHT = 118;
/** From a column's right edge to its line. */
const LINK_INSET = 18;
/** The room at a Node's bottom for its handles. */
const HANDLES_HEIGHT = 56;

interface Column {
  readonly machine: ShownMachine;
  readonly machineArea: Area;
  readonly wireArea: Area;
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
  const { picture, canvas, lang } = scene;
  const texts = controllerLevelTexts[lang];
  const { isNarrow } = canvas;
  const rows = arrangeMachineRows(area(0, 0, canvas.width, canvas.height), {
    isNarrow,
    hasCalls: true,
    nodeHeight: NODE_HEIGHT,
    hasWaitingRow: false,
  });
  const columns = picture.machines.map((machine, i, { length }): Column => {
    const nodeArea = getColumn(rows.nodes, i, length, PADDING);
    return {
      machine,
      machineArea: getColumn(rows.machines, i, length, PADDING),
      wireArea: { ...rows.calls, x: nodeArea.x, width: nodeArea.width },
      nodeArea,
    };
  });
  const you = { id: 'you', name: texts.youWatchNodes, label: texts.youSeeNode, isCompact: true };
  return [
    createProviderFrame({ title: providerTexts[lang].provider[0] ?? '' }, rows.provider),
    ...layoutNodesTitle(rows.nodesTitle, isNarrow, lang),
    ...columns.map(createLink),
    createComponentMark({ ...you, tone: TONE, isActive: true }, rows.manager),
    ...columns.flatMap((column) => [
      ...(scene.isVeiled && column.machine.node !== 'Ready'
        ? layoutSilentMachine(scene, column)
        : layoutKnownMachine(scene, column)),
      ...layoutNode(scene, column),
      createMessage(scene, column),
    ]),
  ];
}

/** Returns what the student knew at the latest decision about the Node `name`. */
function findKnown({ turn, moves }: CloudScene, name: string): CloudBoard | undefined {
  return [...moves, turn].findLast((decision) => decision?.known.name === name)?.known;
}

function layoutPlainMachine(
  lang: Lang,
  machine: Pick<ShownMachine, 'name' | 'state'>,
  pods: readonly PodItem[],
  box: Area,
  lines = describeMachineState(machine.state, lang),
): Mark[] {
  const status = lines.map((line) => ({
    wordings: [line],
    isUnhealthy: machine.state !== 'running',
  }));
  const content = { machine, status, pods, apps: [], disks: undefined, box };
  return layoutMachine({ lang, isDeletable: false }, content);
}

/** Shows only what the provider has answered about a machine that sends no heartbeats. */
function layoutSilentMachine(
  scene: CloudScene,
  { machine: { name }, machineArea }: Column,
): Mark[] {
  const { turn, lang } = scene;
  const texts = controllerLevelTexts[lang];
  const known = findKnown(scene, name);
  const reply = known ? classifyReply(known) : 'unasked';
  if (reply === 'gone')
    return layoutPlainMachine(lang, { name, state: 'deleted' }, [], machineArea);
  const id = `kubelet/${name}`;
  if (reply === 'exists')
    return layoutPlainMachine(lang, { name, state: 'running' }, [], machineArea, [
      texts.exists,
      texts.unknownPods,
    ]).map((mark) => ({ ...mark, target: { entity: id, label: texts.unseen } }));
  const unknown = { id, label: texts.unseen, variant: 'empty' } as const;
  if (turn?.known.name !== name || !turn.options.includes('ask'))
    return [createBoxMark({ ...unknown, text: '?' }, machineArea, 20)];
  const ask = { option: 'ask', icon: 'ask', text: texts.nodeMoves.ask } as const;
  const { x, y } = getCenter(machineArea);
  return [
    asMoveTarget(createBoxMark(unknown, machineArea), 'ask'),
    createMoveHandle(turn, ask, { x, y: y - 10 }),
  ];
}

/** While the level goes on, a machine that sends heartbeats shows the pods that it reports. */
function layoutKnownMachine(scene: CloudScene, { machine, machineArea }: Column): Mark[] {
  const { picture, isVeiled, lang } = scene;
  const { name, state, running } = machine;
  const reported = machine.pods.filter(({ phase }) => phase === 'Running').map((pod) => pod.name);
  const doubled = isVeiled ? [] : listDoubledPods(picture);
  const pods = (isVeiled ? reported : running).map(
    (pod): PodItem => ({
      ...describePodName(pod),
      id: `running/${name}/${pod}`,
      label: doubled.includes(pod)
        ? controllerLevelTexts[lang].runsTwice(pod)
        : `Pod ${pod}: ${name}`,
      state: doubled.includes(pod) ? 'failing' : 'ready',
    }),
  );
  return layoutPlainMachine(lang, { name, state: isVeiled ? 'running' : state }, pods, machineArea);
}

/** A Node holds the pods that the API server lists for it. */
function layoutNode(scene: CloudScene, { machine, nodeArea }: Column): Mark[] {
  const { name, node } = machine;
  const status = node === 'missing' ? nodeObjectTexts[scene.lang].deleted : node;
  const item = { id: `node/${name}`, label: `Node ${name}: ${status}` };
  const isStacked = scene.canvas.isNarrow;
  const [, inside] = splitStack(insetArea(nodeArea, PADDING, 0), [
    isStacked ? STACKED_HEADER : HEADER,
    {},
    node === 'Ready' ? PADDING : HANDLES_HEIGHT,
  ]);
  return [
    node === 'missing'
      ? createBoxMark({ ...item, variant: 'empty' }, nodeArea)
      : createNodeObjectMark({ ...item, name, isReady: node === 'Ready', isStacked }, nodeArea),
    ...layoutPods(machine.pods.map(toPodItem), inside, { prefersNames: true }),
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
    const offset = Math.max(22, bounds.width / 4.4);
    const [x, y] = [center.x, center.y - 11];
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
    const text = nodeObjectTexts[scene.lang].deleted;
    const isWrong = !isVeiled && state !== 'deleted';
    return [isWrong ? createHarmTag(id, text, center) : createCenteredTag({ id, text }, center)];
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

/** The line from a machine to its Node, which is dotted while no heartbeats arrive. */
function createLink({ machine: { name, node }, machineArea, nodeArea }: Column): Mark {
  const x = nodeArea.x + nodeArea.width - LINK_INSET;
  const route = [machineArea.y + machineArea.height, nodeArea.y].map((y) => ({ x, y }));
  return createLinkMark({
    id: `wire/${name}`,
    route,
    state: node === 'Ready' ? 'healthy' : 'unused',
  });
}

/** The machine's heartbeats, the question to the cloud, or its reply. */
function createMessage(
  scene: CloudScene,
  { machine, machineArea, wireArea, nodeArea }: Column,
): Mark {
  const { name, node, running } = machine;
  const texts = controllerLevelTexts[scene.lang];
  const at = getCenter(wireArea);
  const doubled = listDoubledPods(scene.picture).find((pod) => running.includes(pod));
  if (!scene.isVeiled && doubled) return createHarmTag(`twice/${name}`, texts.twice(doubled), at);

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
    return createSentMessage(message, getCenter(machineArea), at);
  }
  if (lastMove?.choice === 'ask') {
    const question = {
      id: `question/${name}`,
      text: texts.question,
      kind: 'request',
      tone: TONE,
    } as const;
    return createSentMessage(question, getCenter(nodeArea), at);
  }
  const note =
    node === 'Ready'
      ? { text: texts.heartbeats, style: 'right quiet' }
      : { text: texts.silent, style: 'right strong no' };
  const x = wireArea.x + wireArea.width - LINK_INSET - PADDING;
  return createLabelMark({ ...note, id: `heard/${name}` }, { x, y: at.y });
}
