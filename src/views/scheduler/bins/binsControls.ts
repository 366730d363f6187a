/**
 * Lays out the controls of the scheduling picture (BinsPicture.tsx): a preview of the pod to add
 * (the "draft"), its CPU slider and scheduling rules, the Add button, and the scoring strategy.
 */

import { DEFAULT_SCHEDULER } from '../../../sim/control-plane/scheduler/schedulerConfig';
import { MILLI_CPU_PER_CPU } from '../../../sim/kube/api/quantity';
import { getColumn } from '../../../viz/arrange';
import { type Area, area } from '../../../viz/geometry';
import { createButtonHandle } from '../../../viz/kit/handle';
import { createSliderHandle, SLIDER_HEIGHT } from '../../../viz/kit/slider';
import { type Mark, markText, type SliderOption } from '../../../viz/marks';
import { measureText } from '../../../viz/text';
import { GIBIBYTE } from '../node-columns/memoryGauge';
import { createPodBlockMark } from '../node-columns/podBlock';
import type { BinsCluster, BinsInput } from './binsModel';
import { binsTexts } from './binsTexts';
import { createAddAction, DRAFT_APP, listRequestChoices, POD_RULES } from './draftPod';

export const BUTTON_HEIGHT = 30;
const GAP = 6;
/** The height of the controls where they are above the nodes. */
export const CONTROLS_HEIGHT = SLIDER_HEIGHT + GAP + BUTTON_HEIGHT;
const MIN_DRAFT_HEIGHT = 20;
const NARROW_DRAFT_WIDTH = 76;
const MAX_RULE_PITCH = 50;
const MIN_RULE_WIDTH = 150;
const STRATEGIES = ['LeastAllocated', 'MostAllocated'] as const;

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
  const rules =
    ruleNames.length > 1 ? texts.ruleCount(ruleNames.length) : (ruleNames[0] ?? texts.addRule);
  // The pod has the scale of the nodes, until it would outgrow its space.
  const limit = (areas.draft.height * (1 + index / (choices.length - 1))) / 2;
  const height = Math.max(MIN_DRAFT_HEIGHT, Math.min(draft.cpus * cpuHeight, limit));
  const add = { id: 'add-pod', text: texts.add, label: texts.add, isSolid: true };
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
    layoutDraft(input, ruleNames, { ...areas.draft, height }),
    createSliderHandle(
      { id: 'cpu', label: texts.requests, options, index },
      areas.cpu,
      areas.cpu.width,
    ),
    createButtonHandle({ ...add, action: createAddAction(draft) }, areas.add),
    createButtonHandle({ id: 'rules', text: rules, label: rules }, areas.rules),
    ...layoutStrategy(input, areas.strategy),
  ];
}

function arrangeAsColumn({ x, y, width, height }: Area, cpuHeight: number) {
  const gap = height > 280 ? 10 : 4;
  const controlsHeight = 2 * SLIDER_HEIGHT + 2 * BUTTON_HEIGHT + 4 * gap;
  const draft = area(x, y, width, Math.min(height - controlsHeight, Math.max(120, 3 * cpuHeight)));
  const below = (above: Area, size: number) => area(x, above.y + above.height + gap, width, size);
  const cpu = below(draft, SLIDER_HEIGHT);
  const rules = below(cpu, BUTTON_HEIGHT);
  const add = below(rules, BUTTON_HEIGHT);
  const strategy = area(x, y + height - SLIDER_HEIGHT, width, SLIDER_HEIGHT);
  return { draft, cpu, rules, add, strategy };
}

function arrangeAsRow({ x, y, width, height }: Area) {
  const gap = 10;
  const half = (width - NARROW_DRAFT_WIDTH - 2 * gap) / 2;
  const left = x + NARROW_DRAFT_WIDTH + gap;
  const right = left + half + gap;
  const buttonY = y + height - BUTTON_HEIGHT;
  return {
    draft: area(x, y, NARROW_DRAFT_WIDTH, height),
    cpu: area(left, y, half - gap, SLIDER_HEIGHT),
    strategy: area(right - 4, y, half + 4, SLIDER_HEIGHT),
    add: area(left, buttonY, half - gap, BUTTON_HEIGHT),
    rules: area(right - 4, buttonY, half + 4, BUTTON_HEIGHT),
  };
}

function layoutDraft({ draft, lang }: BinsInput, notes: readonly string[], box: Area): Mark {
  const mark = createPodBlockMark(
    {
      id: 'draft',
      name: DRAFT_APP,
      milliCpu: draft.cpus * MILLI_CPU_PER_CPU,
      state: 'pending',
      label: binsTexts[lang].draftLabel(draft.name),
      notes: box.width > NARROW_DRAFT_WIDTH ? notes : [],
      handleSpace: 0,
    },
    box,
  );
  return { ...mark, body: { ...mark.body, fill: 'tint' } };
}

function layoutStrategy({ cluster, lang }: BinsInput, box: Area): Mark[] {
  const { scheduler, reconfigureTarget: target } = cluster;
  if (scheduler === undefined || target === null) return [];
  const texts = binsTexts[lang];
  const options: SliderOption[] = STRATEGIES.map((strategy) => ({
    text: texts.strategies[strategy],
    action: { do: 'reconfigure', target, profile: DEFAULT_SCHEDULER, strategy },
  }));
  const current = scheduler.strategies[DEFAULT_SCHEDULER] ?? 'LeastAllocated';
  const isCustom = current === 'RequestedToCapacityRatio';
  if (isCustom) options.push({ text: texts.customStrategy });
  const index = isCustom ? STRATEGIES.length : STRATEGIES.indexOf(current);
  const item = { id: 'strategy', label: texts.strategy, options, index };
  return [createSliderHandle(item, box, box.width)];
}

/**
 * The rules and the memory request take the place of the other controls. Where there is room, a rule
 * has its field's name under its words.
 */
export function layoutRuleChoices({ draft, cluster, lang }: BinsInput, box: Area): Mark[] {
  const texts = binsTexts[lang];
  const gap = 4;
  const columns = Math.max(1, Math.floor(box.width / MIN_RULE_WIDTH));
  // The slider shares the last row with Back, unless there is only one column.
  const rows = Math.ceil(POD_RULES.length / columns) + Number(columns === 1);
  const width = (box.width + gap) / columns;
  const height = Math.min(MAX_RULE_PITCH, (box.height - SLIDER_HEIGHT) / rows);
  const getCell = (i: number) =>
    area(
      box.x + (i % columns) * width,
      box.y + Math.floor(i / columns) * height,
      width - gap,
      height - gap,
    );
  const choices = POD_RULES.map((rule, i) => {
    const text = texts.rules[rule];
    const isSolid = draft.rules.includes(rule);
    const label = isSolid ? texts.removeRule(text) : `${text} (${rule})`;
    const button = createButtonHandle({ id: `rule/${rule}`, text, label, isSolid }, getCell(i));
    const style = isSolid ? 'middle inverse' : 'middle quiet';
    // The longest name gives way to the field inside it that matters most.
    const field =
      rule === 'topologySpreadConstraints' && measureText(rule, 12) > button.width - gap
        ? 'maxSkew: 1'
        : rule;
    const lines = (button.texts ?? []).flatMap((line) => [
      { ...line, y: line.y - 7 },
      markText(field, line.x, line.y + 7, line.size, style),
    ]);
    return button.height < BUTTON_HEIGHT ? button : { ...button, texts: lines };
  });
  const amounts = listMemoryChoices(cluster);
  const memory = {
    id: 'memory',
    label: texts.memory,
    options: amounts.map((amount) => ({ text: amount === 0 ? texts.noRequest : `${amount}Gi` })),
    index: Math.max(0, amounts.indexOf(draft.gibibytes ?? 0)),
  };
  const at = { x: box.x, y: box.y + Math.ceil(POD_RULES.length / columns) * height };
  const last = { ...getCell(columns - 1), y: at.y + (columns === 1 ? SLIDER_HEIGHT + gap : gap) };
  return [
    ...choices,
    createSliderHandle(memory, at, columns === 1 ? box.width : last.x - box.x - 3 * gap),
    createButtonHandle(
      { id: 'rules', text: texts.back, label: texts.back },
      { ...last, height: Math.min(last.height, SLIDER_HEIGHT - gap) },
    ),
  ];
}
