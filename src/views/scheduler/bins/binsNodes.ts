/**
 * Builds each node of the scheduling picture (BinsPicture.tsx): a column of its pods, a power
 * button, and buttons that toggle a sample taint and a sample label. A cordon takes their place.
 */

import { sum } from 'd3-array';
import type { PodView } from '../../../sim/cluster/inspection/apiserver/objectViews';
import { type Area, getCenter } from '../../../viz/geometry';
import { type ButtonItem, createButtonHandle, HANDLE_RADIUS } from '../../../viz/kit/handle';
import type { Mark } from '../../../viz/marks';
import { splitRow } from '../../../viz/stack';
import { createPowerHandle } from '../clusterHandles';
import { MIN_WIDTH_FOR_POWER, type NodeColumn } from '../node-columns/layoutNodeColumns';
import type { PodBlock } from '../node-columns/podBlock';
import { verdictTexts } from '../node-columns/verdictTexts';
import {
  type BinNode,
  type BinsInput,
  hasFewControls,
  isWaiting,
  showsMemory,
  toBlock,
} from './binsModel';
import { binsTexts } from './binsTexts';
import { SAMPLE_LABEL, SAMPLE_TAINT, toggleSampleLabel } from './draftPod';

/** Controllers manage these taints, and would put them back at once. */
const MANAGED_TAINT = /^node\.(cloudprovider\.)?kubernetes\.io\//;
const POWER_GAP = 1;
const TOGGLE_GAP = 4;
const MAX_TOGGLE_WIDTH = 84;
const MIN_WIDTH_FOR_WHOLE_LABEL = 62;
const MIN_WIDTH_FOR_PLUS = 52;

export function buildColumn(input: BinsInput, node: BinNode): NodeColumn {
  const placed = input.cluster.pods.filter(
    (pod) => pod.node === node.name && !isWaiting(input, pod),
  );
  const requested = sum(placed, (pod) => pod.memoryBytes);
  const scaleMax = Math.max(...input.cluster.nodes.map(({ memoryBytes }) => memoryBytes));
  const memory = { resource: 'memory', requested, total: node.memoryBytes, scaleMax } as const;
  return {
    node,
    pods: placed.map((pod) => toPlacedBlock(input, pod, node)),
    hasHandles: true,
    isJoining: node.isJoining,
    isAvoided: node.softTaints.length > 0,
    gauges: showsMemory(input) && memory.total > 0 ? [memory] : [],
  };
}

/** The pods of a node without power have stopped, although the API server says so only later. */
function toPlacedBlock({ lang }: BinsInput, pod: PodView, { isOff }: BinNode): PodBlock {
  const block = toBlock(pod, lang);
  if (pod.isEnding) return { ...block, notes: ['Terminating'] };
  if (!isOff) return block;
  return pod.phase === 'Pending'
    ? { ...block, state: 'pending', notes: [binsTexts[lang].cannotStart] }
    : { ...block, state: 'failing' };
}

/** Where controls are few, only a node that is off has a power handle. */
export function offersPower(input: BinsInput, node: BinNode): boolean {
  return node.hasPowerHandle && (node.isOff === true || !hasFewControls(input));
}

/** Fills the row below a node with its toggles, and with the power handle that it had no room for. */
export function layoutNodeHandles(
  input: BinsInput,
  node: BinNode,
  row: Area,
  needsPower: boolean,
): Mark[] {
  const { name, isOff = false } = node;
  const hasToggles = !input.users && !node.isJoining;
  const [toggleRow, powerRow] =
    hasToggles && needsPower
      ? splitRow(row, [{}, 2 * HANDLE_RADIUS], { gap: POWER_GAP })
      : [row, row];
  return [
    ...(needsPower ? [createPowerHandle(name, isOff, getCenter(powerRow), input.lang)] : []),
    ...(hasToggles ? layoutToggles(input, node, toggleRow) : []),
  ];
}

/** The label's toggle appears once a node has the label or the draft asks for it. Cards always have it. */
function layoutToggles({ lang, draft, cluster }: BinsInput, node: BinNode, row: Area): Mark[] {
  const texts = binsTexts[lang];
  const { name } = node;
  const offersLabel =
    draft.rules.some((rule) => rule === 'nodeSelector' || rule === 'nodeAffinity') ||
    cluster.nodes.some(({ ownLabels }) => ownLabels.includes(SAMPLE_LABEL));
  const track = { max: MAX_TOGGLE_WIDTH };
  const cells = splitRow(
    row,
    offersLabel && row.width >= MIN_WIDTH_FOR_POWER ? [track, track] : [track],
    {
      gap: TOGGLE_GAP,
      justify: 'center',
    },
  );
  const [{ width }] = cells;
  const taint = [...node.taints, ...node.softTaints].find((text) => !MANAGED_TAINT.test(text));
  const words = width < MIN_WIDTH_FOR_PLUS ? texts.shortToggles : texts.toggles;
  const hasLabel = node.ownLabels.includes(SAMPLE_LABEL);
  const [, labelValue = ''] = SAMPLE_LABEL.split('=');
  const shownLabel = width < MIN_WIDTH_FOR_WHOLE_LABEL ? labelValue : SAMPLE_LABEL;
  const toggles = [
    {
      id: `taint/${name}`,
      isSolid: taint !== undefined,
      text: node.softTaints.includes(taint ?? '')
        ? texts.softlyTainted
        : words[taint ? 'tainted' : 'taint'],
      label: taint ? texts.removeMark(name, taint) : texts.addMark(name, SAMPLE_TAINT),
      action: { do: 'taint', node: name, changes: [taint ? `${taint}-` : SAMPLE_TAINT] },
    },
    {
      id: `label/${name}`,
      isSolid: hasLabel,
      text: hasLabel ? shownLabel : words.label,
      label: (hasLabel ? texts.removeMark : texts.addMark)(name, SAMPLE_LABEL),
      action: toggleSampleLabel(name, hasLabel),
    },
  ]
    .slice(0, cells.length)
    .map((item, i) =>
      createButtonHandle({ ...item, label: `${item.text}: ${item.label}` }, cells[i] ?? row),
    );
  const uncordon = {
    id: `uncordon/${name}`,
    isSolid: true,
    text: row.width < MIN_WIDTH_FOR_POWER ? verdictTexts[lang].shortCauses.cordon : texts.cordoned,
    label: `${texts.cordoned}: ${texts.uncordon(name)}`,
    action: { do: 'uncordon', node: name },
  };
  return node.isCordoned ? [createButtonHandle(uncordon, row)] : toggles;
}

/** At its limit the button stays, so that a further press hits nothing else. */
export function buildAddNodeButton({ cluster, lang }: BinsInput): ButtonItem | null {
  const { addableNode: target } = cluster;
  const texts = binsTexts[lang];
  if (target === null) {
    const label = `${texts.noSpareNode}: ${texts.noSpareNodeLabel}`;
    const item = { id: 'add-node', text: texts.noSpareNode, label, isDisabled: true };
    return cluster.hasSpareMachines ? item : null;
  }
  const label = `${texts.addNode}: ${texts.addNodeLabel(target)}`;
  const action = { do: 'addNode', target };
  return { id: 'add-node', text: texts.addNode, label, action };
}
