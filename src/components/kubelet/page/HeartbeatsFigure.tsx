import './heartbeats.css';
import { useState } from 'react';
import type { Action } from '../../../actions/registry';
import { obstacleToActing } from '../../../store/acting';
import { select } from '../../../store/store';
import { useAsked } from '../../../ui/asking';
import { Drawing } from '../../../ui/Drawing';
import { drawMarks, highlighted } from '../../../ui/marks';
import { useOrrery, useOrreryState } from '../../../ui/orrery';
import { NARROW, SheetFigure, type Sheets, toldLayers, WIDE } from '../../../ui/Sheets';
import type { FigureProps, PanelProps } from '../../../ui/viewProps';
import type { VigilView } from '../../controllers/views/vigil';
import { stripLayout } from './heartbeatsLayout';
import { texts, type Words } from './heartbeatsTexts';

export const sheets: Sheets = {
  name: 'heartbeats',
  caption: { en: 'Signs of life of the nodes, over time', ko: '시간에 따른 노드의 생존 신호' },
  empty: { en: texts.en.empty, ko: texts.ko.empty },
  live: [
    'beats',
    'clock',
    'pods',
    'grace',
    'taints',
    'toleration',
    'heirs',
    'stateful',
    'namesakes',
    'zones',
  ],
  // Wherever names have room beside their rows: above them, they could belong to either neighbour.
  paperFor: ({ width, height }) =>
    width < 540 ? NARROW : { width, height, type: width < 680 ? 15 : 17 },
  layout({ instant, show, lang, isNarrow, paper = isNarrow ? NARROW : WIDE }) {
    const view = instant.objects.get('heartbeats');
    if (view?.kind !== 'heartbeats') return [];
    return stripLayout(view, instant.at, show, texts[lang], { ...paper, scrolls: false }).marks;
  },
};

/** The strip is cut off at the clock, so with the next stop's past it is written as time goes: tick by tick. */
export default function HeartbeatsFigure({ instant, ...props }: FigureProps) {
  const objects = props.glide?.objects ?? instant.objects;
  return <SheetFigure {...props} instant={{ at: instant.at, objects }} sheets={sheets} />;
}

/** Under the strip, for the why and the buttons; beside it, for a scroll bar. */
const SPARE = { height: 52, width: 16 };

export function HeartbeatsPanel({ instant, side, size, variant }: PanelProps) {
  const { store, session } = useOrrery();
  const lang = useOrreryState(({ view }) => view.lang);
  const show = new Set(useOrreryState((state) => toldLayers(state, sheets.name)) ?? sheets.live);
  const canAct = useOrreryState(obstacleToActing) === 'none';
  const node = useOrreryState(
    ({ selection }) =>
      (selection?.kind === 'entity' && /^(?:node|kubelet)\/(.+)/.exec(selection.id)?.[1]) || '',
  );
  // A click on one of its pods must not fold the node up again.
  const [opened, open] = useState(node);
  if (node !== '' && node !== opened) open(node);
  const [chosen, choose] = useState<string | null>(null);
  const view = useAsked('vigil', { node: opened }, side);
  if (view === undefined) return <div data-busy />;
  const say = texts[lang];
  const isPage = variant === 'article';
  const drawn = stripLayout(view, instant.at, show, say, {
    width: size.width - (isPage ? 0 : SPARE.width),
    height: isPage ? 0 : size.height - SPARE.height,
    type: variant === 'projector' ? 18 : size.width < 900 ? 14 : 16,
    scrolls: true,
  });
  const lit = drawn.marks.find(({ is }) => is?.entity === chosen);
  const marks = highlighted(drawn.marks, chosen);
  function onSelect(id: string | null): void {
    choose(id);
    if (id !== null && instant.objects.get(id)) select(store, { kind: 'entity', id });
  }
  return (
    <div className="sheets live heartbeats" style={isPage ? undefined : { height: size.height }}>
      <div>
        <Drawing
          className="sheets-drawing"
          caption={sheets.caption[lang]}
          marks={{ ...drawn, marks }}
          scale={1}
          draw={drawMarks}
          onSelect={onSelect}
        />
      </div>
      <footer>
        <p aria-live="polite">{lit?.is?.label ?? say.hint}</p>
        {side === 'own' &&
          deedsOn(view, instant.objects, chosen, opened, say).map(([label, action]) => (
            <button
              key={label}
              type="button"
              className="btn"
              disabled={!canAct}
              onClick={() => void session.act([action])}
            >
              {label}
            </button>
          ))}
      </footer>
    </div>
  );
}

/** For the zone that was clicked; else for the node that is open, silent, or first. The toolbar has the rest. */
function deedsOn(
  { zones }: VigilView,
  objects: PanelProps['instant']['objects'],
  chosen: string | null,
  opened: string,
  say: Words,
): (readonly [string, Action])[] {
  const machines = [...objects.values()].filter((one) => one.kind === 'kubelet');
  const zone = chosen?.startsWith('zone/') ? chosen.split('/').at(-1) : '';
  const within = machines.filter((one) => one.zone === zone);
  if (zone && within.length > 0) {
    const to = within.every(({ isOff }) => isOff) ? 'on' : 'off';
    return [[say[to](say.zone(zone)), { do: 'power', zone, to }]];
  }
  const nodes = zones.flatMap((one) => one.nodes);
  const node =
    nodes.find(({ name }) => name === opened) ??
    nodes.find(({ silentSince }) => silentSince !== null) ??
    nodes[0];
  const machine = machines.find(({ name }) => name === node?.name);
  if (!node || !machine) return [];
  const { name: target } = node;
  const deeds: (readonly [string, Action])[] = [
    machine.status === 'stopped'
      ? [say.on(target), { do: 'restart', target }]
      : [say.off(target), { do: 'crash', target, signal: 'KILL' }],
  ];
  const taints = node.taints.find(({ to }) => to === null)?.state ?? '';
  const isOut = taints.includes(OUT_OF_SERVICE);
  const changes = [OUT_OF_SERVICE + (isOut ? '-' : '=nodeshutdown:NoExecute')];
  if (isOut || (machine.isOff && taints !== ''))
    deeds.push([isOut ? say.inService : say.outOfService, { do: 'taint', node: target, changes }]);
  return deeds;
}

const OUT_OF_SERVICE = 'node.kubernetes.io/out-of-service';
