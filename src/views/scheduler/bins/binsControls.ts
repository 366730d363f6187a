/**
 * Lays out the controls of the scheduling picture (BinsPicture.tsx): a preview of the pod to add
 * (the "draft"), its CPU slider, the button that unfolds the options, and the Add button.
 */

import { MILLI_CPU_PER_CPU } from '../../../sim/kube/api/quantity';
import { getColumn } from '../../../viz/arrange';
import type { Area } from '../../../viz/geometry';
import { createButtonHandle } from '../../../viz/kit/handle';
import { createSliderHandle, SLIDER_HEIGHT } from '../../../viz/kit/slider';
import type { Mark } from '../../../viz/marks';
import { measureTracks, splitRow, splitStack } from '../../../viz/stack';
import { createPodBlockMark } from '../node-columns/podBlock';
import { GIBIBYTE } from '../node-columns/resourceGauge';
import type { BinsCluster, BinsInput } from './binsModel';
import { binsTexts } from './binsTexts';
import { createAddAction, DRAFT_APP, listRequestChoices } from './draftPod';

export const BUTTON_HEIGHT = 30;
const GAP = 6;
/** The height of the controls where they are above the nodes. */
export const CONTROLS_HEIGHT = SLIDER_HEIGHT;
const MIN_DRAFT_HEIGHT = 20;
/** The widths in the row above the nodes. */
const ROW = { draft: { min: 58, max: 76 }, slider: { min: 112 }, options: 62, add: 86 };

export function listClusterCpuChoices({ nodes }: BinsCluster): number[] {
  const largest = Math.max(0, ...nodes.map(({ milliCpu }) => milliCpu));
  return listRequestChoices(largest / MILLI_CPU_PER_CPU);
}

/** In gibibytes. */
export function listMemoryChoices({ nodes }: BinsCluster): number[] {
  const largest = Math.max(0, ...nodes.map(({ memoryBytes }) => memoryBytes));
  return listRequestChoices(Math.ceil(largest / GIBIBYTE));
}

/** `cpuHeight` is the height of one CPU in a node. */
export function layoutControls(input: BinsInput, box: Area, cpuHeight: number): Mark[] {
  const isRow = box.height <= CONTROLS_HEIGHT;
  const { draft, cluster, lang } = input;
  const texts = binsTexts[lang];
  const areas = isRow ? arrangeAsRow(box) : arrangeAsColumn(box, cpuHeight);
  const choices = listClusterCpuChoices(cluster);
  const options = choices.map((cpus) => ({ text: cpus === 0 ? texts.noRequest : `${cpus} CPU` }));
  const index = Math.max(0, choices.indexOf(draft.cpus));
  const ruleNames = [
    ...(draft.gibibytes ? [`${texts.memory} ${draft.gibibytes}Gi`] : []),
    ...draft.rules.map((rule) => texts.rules[rule]),
  ];
  const [firstRule] = ruleNames;
  const summary = isRow || ruleNames.length > 1 ? texts.optionCount(ruleNames.length) : firstRule;
  const text = (firstRule && summary) ?? texts.options;
  const label = [...new Set([text, ...ruleNames])].join(', ');
  // The pod has the scale of the nodes, until it would outgrow its space.
  const limit = (areas.draft.height * (1 + index / (choices.length - 1))) / 2;
  const height = Math.max(MIN_DRAFT_HEIGHT, Math.min(draft.cpus * cpuHeight, limit));
  const add = { id: 'add-pod', text: texts.add, label: texts.add, isSolid: !input.isOpened };
  if (input.users) {
    const pod = isRow ? getColumn(box, 0, 2, GAP) : { ...areas.draft, height };
    const button = isRow
      ? getColumn(box, 1, 2, GAP)
      : { ...areas.add, y: box.y + height + 2 * GAP };
    return [
      layoutDraft(input, [], pod),
      createButtonHandle({ ...add, action: createAddAction(draft) }, button),
    ];
  }
  return [
    ...(areas.draft.width > 0 ? [layoutDraft(input, ruleNames, { ...areas.draft, height })] : []),
    createSliderHandle(
      { id: 'cpu', label: texts.requests, options, index },
      areas.cpu,
      areas.cpu.width,
    ),
    createButtonHandle({ ...add, action: createAddAction(draft) }, areas.add),
    createButtonHandle({ id: 'rules', text, label }, areas.rules),
  ];
}

function arrangeAsColumn(box: Area, cpuHeight: number) {
  const [draft, cpu, rules, add] = splitStack(
    box,
    [{ max: Math.max(120, 3 * cpuHeight) }, SLIDER_HEIGHT, BUTTON_HEIGHT, BUTTON_HEIGHT],
    { gap: box.height > 280 ? 10 : 4 },
  );
  return { draft, cpu, rules, add };
}

/** The narrowest row leaves out the draft. */
function arrangeAsRow(box: Area) {
  const controls = [ROW.slider, ROW.options, ROW.add] as const;
  const hasDraft = measureTracks([ROW.draft, ...controls], GAP) <= box.width;
  const [draft, cpu, rules, add] = splitRow(box, [hasDraft ? ROW.draft : 0, ...controls], {
    gap: GAP,
  });
  return { draft, cpu, rules, add };
}

/** Beside the small map, whose + adds the Deployment's pods, the draft must not look like one of them. */
function layoutDraft(
  { draft, lang, isOpened }: BinsInput,
  notes: readonly string[],
  box: Area,
): Mark {
  return createPodBlockMark(
    {
      id: 'draft',
      name: DRAFT_APP,
      ...(isOpened && { shortName: binsTexts[lang].draft }),
      milliCpu: draft.cpus * MILLI_CPU_PER_CPU,
      state: 'pending',
      label: binsTexts[lang].draftLabel(draft.name),
      notes: box.width > ROW.draft.max ? notes : [],
      handleSpace: 0,
    },
    box,
  );
}
