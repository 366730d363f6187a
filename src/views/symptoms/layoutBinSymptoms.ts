/**
 * Lays out a lab's picture of the scheduler's queue and the nodes (bins) with their pods. To keep
 * the cause hidden, a waiting pod shows neither its requests nor why it was refused, and a node
 * shows a cordon, a taint or a label only once one of the student's commands has printed it.
 */

import { area, getCenter } from '../../viz/geometry';
import { describePods } from '../../viz/kit/describePods';
import { createLabelMark } from '../../viz/kit/label';
import type { TagItem } from '../../viz/kit/tag';
import type { Mark } from '../../viz/marks';
import { splitStack } from '../../viz/stack';
import { mapTexts } from '../map/mapTexts';
import { type BinNode, type BinsCluster, readCluster, toBlock } from '../scheduler/bins/binsModel';
import { layoutPicture, splitRows } from '../scheduler/node-columns/layoutPicture';
import { QUEUE_HEIGHT, type Queue, SLOT_WIDTH } from '../scheduler/node-columns/layoutQueue';
import { schedulerLevelTexts } from '../scheduler/node-columns/schedulerTexts';
import type { SymptomsInput } from './symptomsInput';
import { symptomsTexts } from './symptomsTexts';

const LINE_HEIGHT = 16;
const PADDING = 8;
const NODE = { minPitch: 80, maxHeight: 320, minHeight: 76, tagHeight: 24 };
const CORDON_TAINT = 'node.kubernetes.io/unschedulable';
const CORDON_PATTERN = /SchedulingDisabled|\bcordoned|nschedulable"?: *true/;

export function layoutBinSymptoms(input: SymptomsInput): Mark[] {
  const { objects, size, lang } = input;
  const cluster = readCluster(objects, true);
  const nodes = cluster.nodes.slice(0, Math.max(1, Math.floor(size.width / NODE.minPitch)));
  const omitted = cluster.nodes.length - nodes.length;
  const [space, footer] = splitStack(
    area(1, 1, size.width - 2, size.height - 2),
    [{ max: QUEUE_HEIGHT.twoLines + PADDING + NODE.maxHeight }, omitted > 0 ? LINE_HEIGHT : 0],
    { gap: PADDING, justify: 'center' },
  );
  const rows = splitRows(space, { queue: QUEUE_HEIGHT.twoLines, arrows: PADDING });
  const maxTags = Math.max(0, Math.floor((rows.nodes.height - NODE.minHeight) / NODE.tagHeight));
  const columns = nodes
    .map((node) => concealNode(node, input.transcripts))
    .map((node) => ({
      node: { ...node, zone: '' },
      pods: cluster.pods
        .filter((pod) => pod.node === node.name)
        .map((pod) => ({ ...toBlock(pod, lang), handleSpace: 0 })),
      tags: listTags(node, input).slice(0, maxTags),
      // With this flag, a pod that is too thin for its name is drawn as a small pill, as on the
      // cluster map.
      hasHandles: true,
    }));
  const more = { id: 'more', text: symptomsTexts[lang].more(omitted), style: 'middle quiet' };
  const hasNodes = nodes.some(({ milliCpu }) => milliCpu > 0);
  const picture = layoutPicture(
    { queues: [readQueue(cluster, input)], columns: hasNodes ? columns : [], lang },
    rows,
  );
  return [
    ...picture.queue,
    ...picture.nodes.marks,
    ...(omitted > 0 ? [createLabelMark(more, getCenter(footer))] : []),
  ];
}

/**
 * Removes each cordon, taint and label that no command has printed together with the node's name.
 */
function concealNode(node: BinNode, transcripts: SymptomsInput['transcripts']): BinNode {
  if (transcripts === null) return node;
  const nodeTranscripts = transcripts.filter((text) => text.includes(node.name));
  // `kubectl get nodes -L disk` prints the key in capitals, apart from the value.
  const isKnown = (fact: string) => {
    const parts = fact.toLowerCase().split(/[=:]/);
    return nodeTranscripts.some((text) => parts.every((part) => text.toLowerCase().includes(part)));
  };
  const isCordoned = node.isCordoned && nodeTranscripts.some((text) => CORDON_PATTERN.test(text));
  return {
    ...node,
    isCordoned,
    taints: node.taints.filter((taint) =>
      taint.startsWith(CORDON_TAINT) ? isCordoned : isKnown(taint),
    ),
    ownLabels: node.ownLabels.filter(isKnown),
  };
}

/** Lists a node's tags, most important first. */
function listTags(node: BinNode, { lang }: SymptomsInput): TagItem[] {
  const taints = node.taints.filter((taint) => !taint.startsWith(CORDON_TAINT));
  return [
    ...(node.isCordoned ? [mapTexts[lang].cordoned] : []),
    ...taints.map((taint) => schedulerLevelTexts[lang].taint(taint.replace(/:.*/, ''))),
    ...node.ownLabels,
  ].map((text, i) => ({
    id: `${node.name} tag ${i}`,
    entity: `node/${node.name}`,
    text,
    label: `${node.name}: ${text}`,
  }));
}

function readQueue({ pods }: BinsCluster, { lang }: SymptomsInput): Queue {
  const items = describePods(pods);
  const entries = pods
    .filter(({ node }) => node === '')
    .map((pod) => ({
      block: {
        ...toBlock(pod, lang),
        label: items.get(pod.id)?.label ?? pod.name,
        notes: [],
        handleSpace: 0,
        isNameAlone: true,
        hasOnlyNotes: true,
      },
    }));
  return {
    id: 'queue',
    title: ['kube-scheduler', symptomsTexts[lang].pending(entries.length)],
    keepsTitle: true,
    tone: 'scheduler',
    entries,
    minSlotWidth: SLOT_WIDTH.handle,
  };
}
