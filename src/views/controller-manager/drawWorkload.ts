/** Draws the replicas and rollout figures with D3, background layers first. */

import { select } from 'd3-selection';
import { getOrCreateLayer, type Layer, setAttrs, setTexts } from '../../viz/svg';
import type { Area, PodBlock, ReplicasMarks } from './replicasLayout';
import type { RolloutMarks } from './rolloutLayout';

/** Accessibility and data attributes of a clickable mark. */
const BUTTON_ATTRS = {
  role: 'button',
  'data-entity': ({ id }: { readonly id: string }) => id,
  'data-layer': ({ layer: name }: { readonly layer: string }) => name,
  'aria-label': ({ label }: { readonly label: string }) => label,
} as const;

const AREA_ATTRS = {
  x: ({ x }: Area) => x,
  y: ({ y }: Area) => y,
  width: ({ width }: Area) => width,
  height: ({ height }: Area) => height,
} as const;

const withSelectedClass = (base: string, selected: boolean) =>
  selected ? `${base} selected` : base;

export function drawReplicas(svg: SVGSVGElement, marks: ReplicasMarks): void {
  const root = select(svg);
  drawBoxes(
    getOrCreateLayer(root, 'controllers'),
    marks.controller === null ? [] : [marks.controller],
    {
      className: 'controller',
      getNamePosition: ({ x, y, width, height }) => ({ x: x + width + 12, y: y + height / 2 + 7 }),
    },
  );
  drawBoxes(getOrCreateLayer(root, 'nodes'), marks.nodes, {
    className: 'node',
    getNamePosition: ({ x, y, height }) => ({ x: x + 16, y: y + height - 12 }),
  });
  const slots = getOrCreateLayer(root, 'places')
    .selectAll<SVGGElement, ReplicasMarks['slots'][number]>('g')
    .data(marks.slots, (_, i) => String(i))
    .join((enter) => {
      const group = enter.append('g').attr('tabindex', -1);
      group.append('rect').attr('class', 'body').attr('rx', 4);
      return group;
    })
    .call(setAttrs, {
      ...BUTTON_ATTRS,
      class: ({ state, selected }) => withSelectedClass(`place ${state}`, selected),
    });
  slots.select('.body').call(setAttrs, AREA_ATTRS);
  drawPods(getOrCreateLayer(root, 'pods'), marks.pods);
  drawTexts(
    getOrCreateLayer(root, 'titles'),
    marks.title === null ? [] : [{ ...marks.title, className: 'title' }],
  );
}

export function drawRollout(svg: SVGSVGElement, marks: RolloutMarks): void {
  const root = select(svg);
  getOrCreateLayer(root, 'wires')
    .selectAll<SVGPathElement, string>('path')
    .data(marks.wires)
    .join('path')
    .call(setAttrs, { class: 'wire', d: (path) => path });
  drawBoxes(
    getOrCreateLayer(root, 'deployments'),
    marks.deployment === null ? [] : [marks.deployment],
    {
      className: 'deployment',
      getNamePosition: ({ x, y, height }) => ({ x: x + 24, y: y + height / 2 - 2 }),
    },
  );
  drawBoxes(getOrCreateLayer(root, 'nodes'), marks.nodes, {
    className: 'node',
    getNamePosition: ({ x, y, height }) => ({ x: x + 20, y: y + height / 2 - 5 }),
  });
  const sets = getOrCreateLayer(root, 'sets')
    .selectAll<SVGGElement, RolloutMarks['sets'][number]>('g')
    .data(marks.sets, ({ id }) => id)
    .join((enter) => {
      const group = enter.append('g').attr('tabindex', -1);
      group.append('rect').attr('class', 'body').attr('rx', 4);
      for (const name of ['version', 'name', 'detail']) group.append('text').attr('class', name);
      return group;
    })
    .call(setAttrs, {
      ...BUTTON_ATTRS,
      class: ({ tone, state, selected }) => withSelectedClass(`set ${tone} ${state}`, selected),
    });
  sets.select('.body').call(setAttrs, AREA_ATTRS);
  sets
    .select('.version')
    .call(setAttrs, {
      x: ({ x, width }) => x + width / 2,
      y: ({ y, height }) => y + height / 2 + 7,
      'text-anchor': 'middle',
    })
    .call(setTexts, ({ version }) => version);
  sets
    .select('.name')
    .call(setAttrs, {
      x: ({ namePosition }) => namePosition.x,
      y: ({ namePosition }) => namePosition.y,
    })
    .call(setTexts, ({ name }) => name);
  sets
    .select('.detail')
    .call(setAttrs, {
      x: ({ namePosition }) => namePosition.x,
      y: ({ namePosition }) => namePosition.y + 18,
    })
    .call(setTexts, ({ detail }) => detail);
  drawPods(getOrCreateLayer(root, 'pods'), marks.pods);
  const lines = getOrCreateLayer(root, 'lines')
    .selectAll<SVGGElement, RolloutMarks['lines'][number]>('g')
    .data(marks.lines, ({ id }) => id)
    .join((enter) => {
      const group = enter.append('g').attr('tabindex', -1);
      group.append('path').attr('class', 'body');
      for (const name of ['name', 'detail']) group.append('text').attr('class', name);
      return group;
    })
    .call(setAttrs, { ...BUTTON_ATTRS, class: 'bound' });
  lines.select('.body').call(setAttrs, { d: ({ from, to, y }) => `M${from} ${y}H${to}` });
  lines
    .select('.name')
    .call(setAttrs, { x: ({ to }) => to + 16, y: ({ textY }) => textY })
    .call(setTexts, ({ text }) => text);
  lines
    .select('.detail')
    .call(setAttrs, { x: ({ to }) => to + 16, y: ({ textY }) => textY + 20 })
    .call(setTexts, ({ detail }) => detail);
  const sums = getOrCreateLayer(root, 'sums')
    .selectAll<SVGGElement, RolloutMarks['calculation'][number]>('g')
    .data(marks.calculation)
    .join((enter) => {
      const group = enter.append('g');
      for (const name of ['text', 'number']) group.append('text').attr('class', name);
      group.append('path').attr('class', 'rule');
      return group;
    })
    .call(setAttrs, { class: ({ ruleY }) => (ruleY === null ? 'sum' : 'sum result') });
  sums
    .select('.text')
    .call(setAttrs, { x: ({ from }) => from, y: ({ y }) => y })
    .call(setTexts, ({ text }) => text);
  sums
    .select('.number')
    .call(setAttrs, { x: ({ to }) => to, y: ({ y }) => y, 'text-anchor': 'end' })
    .call(setTexts, ({ number }) => number);
  // The result goes under a rule, as in written arithmetic.
  sums.select('.rule').call(setAttrs, {
    d: ({ from, to, ruleY }) => (ruleY === null ? '' : `M${from} ${ruleY}H${to}`),
  });
  drawTexts(
    getOrCreateLayer(root, 'deadlines'),
    marks.deadline === null ? [] : [{ ...marks.deadline, className: 'reason' }],
  );
}

interface LabeledBox extends Area {
  readonly id: string;
  readonly layer: string;
  readonly label: string;
  readonly selected: boolean;
  readonly name: string;
  readonly detail?: string;
  readonly isGone?: boolean;
}

function drawBoxes(
  root: Layer,
  boxes: readonly LabeledBox[],
  options: {
    readonly className: string;
    readonly getNamePosition: (box: LabeledBox) => { readonly x: number; readonly y: number };
  },
): void {
  const groups = root
    .selectAll<SVGGElement, LabeledBox>('g')
    .data(boxes, ({ id }) => id)
    .join((enter) => {
      const group = enter.append('g').attr('tabindex', -1);
      group.append('rect').attr('class', 'body');
      group.append('rect').attr('class', 'stripe').attr('width', 8);
      for (const name of ['name', 'detail']) group.append('text').attr('class', name);
      return group;
    })
    .call(setAttrs, {
      ...BUTTON_ATTRS,
      class: ({ selected, isGone }) =>
        withSelectedClass(`${options.className}${isGone ? ' gone' : ''}`, selected),
    });
  groups.select('.body').call(setAttrs, AREA_ATTRS);
  groups
    .select('.stripe')
    .call(setAttrs, { x: AREA_ATTRS.x, y: AREA_ATTRS.y, height: AREA_ATTRS.height });
  groups
    .select('.name')
    .call(setAttrs, {
      x: (box) => options.getNamePosition(box).x,
      y: (box) => options.getNamePosition(box).y,
    })
    .call(setTexts, ({ name }) => name);
  groups
    .select('.detail')
    .call(setAttrs, {
      x: (box) => options.getNamePosition(box).x,
      y: (box) => options.getNamePosition(box).y + 20,
    })
    .call(setTexts, ({ detail = '' }) => detail);
}

function drawPods(root: Layer, pods: readonly (PodBlock & { readonly tone?: string })[]): void {
  const groups = root
    .selectAll<SVGGElement, PodBlock & { readonly tone?: string }>('g')
    .data(pods, ({ id }) => id)
    .join((enter) => {
      const group = enter.append('g').attr('tabindex', -1);
      group.append('rect').attr('class', 'body').attr('rx', 4);
      for (const name of ['name', 'note'])
        group.append('text').attr('class', name).attr('text-anchor', 'middle');
      return group;
    })
    .call(setAttrs, {
      ...BUTTON_ATTRS,
      class: ({ state, tone = '', isLarge, selected }) =>
        withSelectedClass(
          `pod ${isLarge ? 'large-label ' : ''}${state} ${tone}`.trimEnd(),
          selected,
        ),
    });
  groups.select('.body').call(setAttrs, AREA_ATTRS);
  groups
    .select('.name')
    .call(setAttrs, {
      x: ({ x, width }) => x + width / 2,
      y: ({ y, height, note, isLarge }) => y + height / 2 + (note === '' ? 6 : isLarge ? -5 : -2),
    })
    .call(setTexts, ({ text }) => text);
  groups
    .select('.note')
    .call(setAttrs, {
      x: ({ x, width }) => x + width / 2,
      y: ({ y, height, isLarge }) => y + height / 2 + (isLarge ? 19 : 14),
    })
    .call(setTexts, ({ note }) => note);
}

function drawTexts(
  root: Layer,
  textMarks: readonly {
    readonly x: number;
    readonly y: number;
    readonly text: string;
    readonly className: string;
  }[],
): void {
  root
    .selectAll<SVGTextElement, (typeof textMarks)[number]>('text')
    .data(textMarks)
    .join('text')
    .call(setAttrs, { class: ({ className: name }) => name, x: ({ x }) => x, y: ({ y }) => y })
    .call(setTexts, ({ text }) => text);
}
