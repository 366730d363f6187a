import { getOrCreateLayer, setAttrs, setTexts } from '../../viz/svg';
import './capIndex.css';
import { select } from 'd3-selection';
import { useCallback, useMemo } from 'react';
import { Drawing } from '../../viz/Drawing';
import type { CapIndexMarks, IndexNodeMark } from './capIndexLayout';
import { capIndexTexts, INDEX_SCENARIOS, layoutCapIndex } from './capIndexLayout';
import type { Lang } from './labTexts';

/**
 * The CAP triangle and the PACELC tree as an index: each corner opens the scenario that measures
 * it.
 */
export default function CapIndex({
  lang,
  width,
  scale,
  onOpen,
}: {
  readonly lang: Lang;
  readonly width: number;
  readonly scale: number;
  readonly onOpen: (scenarioId: string) => void;
}) {
  const texts = capIndexTexts[lang];
  const isNarrow = width / scale < 620;
  const marks = useMemo(() => layoutCapIndex(isNarrow, texts), [isNarrow, texts]);
  const onSelect = useCallback(
    (id: string | null) => {
      if (id !== null && id in INDEX_SCENARIOS)
        onOpen(INDEX_SCENARIOS[id as keyof typeof INDEX_SCENARIOS]); // The cast is safe after the `in` check.
    },
    [onOpen],
  );
  return (
    <div className="cap-note">
      <p className="hint-text">{texts.intro}</p>
      <Drawing
        className="cap-index"
        caption={texts.caption}
        marks={marks}
        draw={drawCapIndex}
        scale={scale}
        onSelect={onSelect}
      />
    </div>
  );
}

/** Draws the index as SVG. */
export function drawCapIndex(svg: SVGSVGElement, { lines, nodes, labels }: CapIndexMarks): void {
  const root = select(svg);
  getOrCreateLayer(root, 'lines')
    .selectAll<SVGPathElement, CapIndexMarks['lines'][number]>('path')
    .data(lines, ({ id }) => id)
    .join('path')
    .call(setAttrs, { d: ({ path }) => path });
  getOrCreateLayer(root, 'words')
    .selectAll<SVGTextElement, CapIndexMarks['labels'][number]>('text')
    .data(labels, ({ id }) => id)
    .join('text')
    .call(setAttrs, { x: ({ x }) => x, y: ({ y }) => y, 'text-anchor': ({ anchor }) => anchor })
    .call(setTexts, ({ text }) => text);
  const groups = getOrCreateLayer(root, 'places')
    .selectAll<SVGGElement, IndexNodeMark>('g')
    .data(nodes, ({ id }) => id)
    .join((enter) => {
      const group = enter.append('g').attr('tabindex', -1);
      group.append('rect').attr('class', 'body');
      group.append('text').attr('text-anchor', 'middle').attr('y', 4.5);
      return group;
    })
    .call(setAttrs, {
      class: ({ isEtcd }) => (isEtcd ? 'place etcd' : 'place'),
      role: 'button',
      'data-entity': ({ id }) => id,
      'aria-label': ({ label }) => label,
      transform: ({ x, y }) => `translate(${x} ${y})`,
    });
  groups.select('.body').call(setAttrs, {
    x: ({ r, text }) => -getHalfWidth(r, text),
    y: ({ r }) => -r,
    rx: ({ r }) => r,
    height: ({ r }) => 2 * r,
    width: ({ r, text }) => 2 * getHalfWidth(r, text),
  });
  groups.select('text').call(setTexts, ({ text }) => text);
}

function getHalfWidth(r: number, text: string): number {
  return Math.max(r, text.length * 5 + 8);
}
