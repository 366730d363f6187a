import { select } from 'd3-selection';
import { attrs, type Layer, layer, say } from '../../../ui/svg';
import type { Area, PodBlock, ReplicasMarks } from './replicasLayout';
import type { RolloutMarks } from './rolloutLayout';

/** Draws the pictures of replicas and rollouts: what lies under everything first. */

const named = {
  role: 'button',
  'data-entity': ({ id }: { readonly id: string }) => id,
  'data-layer': ({ layer: name }: { readonly layer: string }) => name,
  'aria-label': ({ label }: { readonly label: string }) => label,
} as const;

const area = {
  x: ({ x }: Area) => x,
  y: ({ y }: Area) => y,
  width: ({ width }: Area) => width,
  height: ({ height }: Area) => height,
} as const;

const look = (base: string, selected: boolean) => (selected ? `${base} selected` : base);

export function drawReplicas(svg: SVGSVGElement, marks: ReplicasMarks): void {
  const root = select(svg);
  boxes(layer(root, 'controllers'), marks.controller === null ? [] : [marks.controller], {
    look: 'controller',
    nameAt: ({ x, y, width, height }) => ({ x: x + width + 12, y: y + height / 2 + 7 }),
  });
  boxes(layer(root, 'nodes'), marks.nodes, {
    look: 'node',
    nameAt: ({ x, y, height }) => ({ x: x + 16, y: y + height - 12 }),
  });
  const places = layer(root, 'places')
    .selectAll<SVGGElement, ReplicasMarks['places'][number]>('g')
    .data(marks.places, (_, i) => String(i))
    .join((enter) => {
      const group = enter.append('g').attr('tabindex', -1);
      group.append('rect').attr('class', 'body').attr('rx', 4);
      return group;
    })
    .call(attrs, { ...named, class: ({ state, selected }) => look(`place ${state}`, selected) });
  places.select('.body').call(attrs, area);
  pods(layer(root, 'pods'), marks.pods);
  words(layer(root, 'titles'), marks.title === null ? [] : [{ ...marks.title, look: 'title' }]);
}

export function drawRollout(svg: SVGSVGElement, marks: RolloutMarks): void {
  const root = select(svg);
  layer(root, 'wires')
    .selectAll<SVGPathElement, string>('path')
    .data(marks.wires)
    .join('path')
    .call(attrs, { class: 'wire', d: (path) => path });
  boxes(layer(root, 'deployments'), marks.deployment === null ? [] : [marks.deployment], {
    look: 'deployment',
    nameAt: ({ x, y, height }) => ({ x: x + 24, y: y + height / 2 - 2 }),
  });
  boxes(layer(root, 'nodes'), marks.nodes, {
    look: 'node',
    nameAt: ({ x, y, height }) => ({ x: x + 20, y: y + height / 2 - 5 }),
  });
  const sets = layer(root, 'sets')
    .selectAll<SVGGElement, RolloutMarks['sets'][number]>('g')
    .data(marks.sets, ({ id }) => id)
    .join((enter) => {
      const group = enter.append('g').attr('tabindex', -1);
      group.append('rect').attr('class', 'body').attr('rx', 4);
      for (const name of ['version', 'name', 'detail']) group.append('text').attr('class', name);
      return group;
    })
    .call(attrs, {
      ...named,
      class: ({ tone, state, selected }) => look(`set ${tone} ${state}`, selected),
    });
  sets.select('.body').call(attrs, area);
  sets
    .select('.version')
    .call(attrs, {
      x: ({ x, width }) => x + width / 2,
      y: ({ y, height }) => y + height / 2 + 7,
      'text-anchor': 'middle',
    })
    .call(say, ({ version }) => version);
  sets
    .select('.name')
    .call(attrs, { x: ({ at }) => at.x, y: ({ at }) => at.y })
    .call(say, ({ name }) => name);
  sets
    .select('.detail')
    .call(attrs, { x: ({ at }) => at.x, y: ({ at }) => at.y + 18 })
    .call(say, ({ detail }) => detail);
  pods(layer(root, 'pods'), marks.pods);
  const lines = layer(root, 'lines')
    .selectAll<SVGGElement, RolloutMarks['lines'][number]>('g')
    .data(marks.lines, ({ id }) => id)
    .join((enter) => {
      const group = enter.append('g').attr('tabindex', -1);
      group.append('path').attr('class', 'body');
      for (const name of ['name', 'detail']) group.append('text').attr('class', name);
      return group;
    })
    .call(attrs, { ...named, class: 'bound' });
  lines.select('.body').call(attrs, { d: ({ from, to, y }) => `M${from} ${y}H${to}` });
  lines
    .select('.name')
    .call(attrs, { x: ({ to }) => to + 16, y: ({ textY }) => textY })
    .call(say, ({ text }) => text);
  lines
    .select('.detail')
    .call(attrs, { x: ({ to }) => to + 16, y: ({ textY }) => textY + 20 })
    .call(say, ({ detail }) => detail);
  const sums = layer(root, 'sums')
    .selectAll<SVGGElement, RolloutMarks['sum'][number]>('g')
    .data(marks.sum)
    .join((enter) => {
      const group = enter.append('g');
      for (const name of ['text', 'number']) group.append('text').attr('class', name);
      group.append('path').attr('class', 'rule');
      return group;
    })
    .call(attrs, { class: ({ rule }) => (rule === null ? 'sum' : 'sum result') });
  sums
    .select('.text')
    .call(attrs, { x: ({ from }) => from, y: ({ y }) => y })
    .call(say, ({ text }) => text);
  sums
    .select('.number')
    .call(attrs, { x: ({ to }) => to, y: ({ y }) => y, 'text-anchor': 'end' })
    .call(say, ({ number }) => number);
  // The result stands under a line, as on paper.
  sums.select('.rule').call(attrs, {
    d: ({ from, to, rule }) => (rule === null ? '' : `M${from} ${rule}H${to}`),
  });
  words(
    layer(root, 'deadlines'),
    marks.deadline === null ? [] : [{ ...marks.deadline, look: 'reason' }],
  );
}

interface Boxed extends Area {
  readonly id: string;
  readonly layer: string;
  readonly label: string;
  readonly selected: boolean;
  readonly name: string;
  readonly detail?: string;
  readonly isGone?: boolean;
}

function boxes(
  root: Layer,
  all: readonly Boxed[],
  form: {
    readonly look: string;
    readonly nameAt: (box: Boxed) => { readonly x: number; readonly y: number };
  },
): void {
  const groups = root
    .selectAll<SVGGElement, Boxed>('g')
    .data(all, ({ id }) => id)
    .join((enter) => {
      const group = enter.append('g').attr('tabindex', -1);
      group.append('rect').attr('class', 'body');
      group.append('rect').attr('class', 'stripe').attr('width', 8);
      for (const name of ['name', 'detail']) group.append('text').attr('class', name);
      return group;
    })
    .call(attrs, {
      ...named,
      class: ({ selected, isGone }) => look(`${form.look}${isGone ? ' gone' : ''}`, selected),
    });
  groups.select('.body').call(attrs, area);
  groups.select('.stripe').call(attrs, { x: area.x, y: area.y, height: area.height });
  groups
    .select('.name')
    .call(attrs, { x: (box) => form.nameAt(box).x, y: (box) => form.nameAt(box).y })
    .call(say, ({ name }) => name);
  groups
    .select('.detail')
    .call(attrs, { x: (box) => form.nameAt(box).x, y: (box) => form.nameAt(box).y + 20 })
    .call(say, ({ detail = '' }) => detail);
}

function pods(root: Layer, all: readonly (PodBlock & { readonly tone?: string })[]): void {
  const groups = root
    .selectAll<SVGGElement, PodBlock & { readonly tone?: string }>('g')
    .data(all, ({ id }) => id)
    .join((enter) => {
      const group = enter.append('g').attr('tabindex', -1);
      group.append('rect').attr('class', 'body').attr('rx', 4);
      for (const name of ['name', 'note'])
        group.append('text').attr('class', name).attr('text-anchor', 'middle');
      return group;
    })
    .call(attrs, {
      ...named,
      class: ({ state, tone = '', isRoomy, selected }) =>
        look(`pod ${isRoomy ? 'roomy ' : ''}${state} ${tone}`.trimEnd(), selected),
    });
  groups.select('.body').call(attrs, area);
  groups
    .select('.name')
    .call(attrs, {
      x: ({ x, width }) => x + width / 2,
      y: ({ y, height, note, isRoomy }) => y + height / 2 + (note === '' ? 6 : isRoomy ? -5 : -2),
    })
    .call(say, ({ text }) => text);
  groups
    .select('.note')
    .call(attrs, {
      x: ({ x, width }) => x + width / 2,
      y: ({ y, height, isRoomy }) => y + height / 2 + (isRoomy ? 19 : 14),
    })
    .call(say, ({ note }) => note);
}

function words(
  root: Layer,
  all: readonly {
    readonly x: number;
    readonly y: number;
    readonly text: string;
    readonly look: string;
  }[],
): void {
  root
    .selectAll<SVGTextElement, (typeof all)[number]>('text')
    .data(all)
    .join('text')
    .call(attrs, { class: ({ look: name }) => name, x: ({ x }) => x, y: ({ y }) => y })
    .call(say, ({ text }) => text);
}
