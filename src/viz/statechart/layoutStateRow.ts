/** A statechart in a box that is too low for its arrows: its name, and its states in one row. */

import type { FoldedEdge } from '../../sim/kube/contract/foldedChart';
import { type Area, area, getCenter } from '../geometry';
import { createKitMark } from '../kit/kitMark';
import { createLabelMark } from '../kit/label';
import { pathData } from '../kit/paths';
import { type Mark, markText, type Tone } from '../marks';
import { measureTracks, splitRow, splitStack } from '../stack';
import { measureText } from '../text';

interface RowDiagram {
  readonly title: string;
  readonly tone: Tone;
  readonly states: readonly RowState[];
  readonly edges: readonly FoldedEdge[];
}

export interface RowState {
  readonly name: string;
  readonly title: string;
  readonly isOccupied: boolean;
  /** Who is in it, if that needs saying. */
  readonly occupants: readonly string[];
}

interface Wording {
  readonly title: string;
  /** One for each state. */
  readonly texts: readonly string[];
}

/** In pixels. */
const FONT_SIZE = 12;
const PILL = { height: 24, minPadding: 5, maxPadding: 24 };
const GAP = 5;
const TITLE_HEIGHT = 18;

export function layoutStateRow(diagram: RowDiagram, bounds: Area): Mark[] {
  const { states, edges, tone } = diagram;
  const isTitleAbove = bounds.height >= measureTracks([TITLE_HEIGHT, PILL.height], GAP);
  const spacing = { gap: GAP, justify: 'center' } as const;
  const [above, row] = splitStack(bounds, [isTitleAbove ? TITLE_HEIGHT : 0, PILL.height], spacing);
  const wording = chooseWording(isTitleAbove ? '' : diagram.title, states, row.width);
  const [before, ...cells] = splitRow(row, listTracks(wording), spacing);
  const [text, box] = isTitleAbove ? [diagram.title, above] : [wording.title, before];
  const title = { id: 'title', text, tone, style: 'middle tone strong' };
  const pills = states.flatMap((state, i) => {
    const cell = cells[i] ?? row;
    const pill = createPill(state, wording.texts[i] ?? '', tone, cell);
    const followsNeighbor = edges.some(
      ({ source, target }) => source === states[i - 1]?.name && target === state.name,
    );
    return followsNeighbor ? [createLinkTo(pill, tone), pill] : pill;
  });
  return text === '' ? pills : [createLabelMark(title, getCenter(box), FONT_SIZE), ...pills];
}

/** With less room, occupants are counted, then the title goes, and last the empty states' names. */
function chooseWording(title: string, states: readonly RowState[], width: number): Wording {
  const named = states.map((state) => [state.title, ...state.occupants].join(' '));
  const counted = states.map(({ title: name, occupants }) =>
    occupants.length > 1 ? `${name} ×${occupants.length}` : [name, ...occupants].join(' '),
  );
  const bare = states.map((state) => state.title);
  const keepOccupied = (texts: readonly string[]) =>
    texts.map((text, i) => (states[i]?.isOccupied ? text : ''));
  const wordings = [
    { title, texts: named },
    { title, texts: counted },
    { title: '', texts: counted },
    { title: '', texts: bare },
    { title: '', texts: keepOccupied(counted) },
  ];
  const fits = (wording: Wording) => measureTracks(listTracks(wording), GAP) <= width;
  return wordings.find(fits) ?? { title: '', texts: keepOccupied(bare) };
}

function listTracks({ title, texts }: Wording) {
  const measure = (text: string) => measureText(text, FONT_SIZE, 'strong');
  const pills = texts.map(measure).map((width) => ({
    min: width + 2 * PILL.minPadding,
    max: width + 2 * PILL.maxPadding,
  }));
  return [measure(title), ...pills] as const;
}

function createPill({ name, isOccupied }: RowState, text: string, tone: Tone, cell: Area): Mark {
  const style = isOccupied ? 'middle inverse strong' : 'middle tone strong';
  const radius = Math.min(cell.width, cell.height) / 2;
  const pill = createKitMark(
    'state',
    { id: `state/${name}` },
    name === 'off' ? 'fail' : tone,
    cell,
    {
      body: { radius, fill: isOccupied ? 'tone' : 'card', stroke: 'tone', strokeWidth: 1.3 },
      texts: text === '' ? [] : [markText(text, cell.width / 2, cell.height / 2, FONT_SIZE, style)],
    },
  );
  return { ...pill, state: isOccupied ? 'lit' : 'idle' };
}

function createLinkTo(pill: Mark, tone: Tone): Mark {
  const box = area(pill.x - GAP, getCenter(pill).y, GAP, 0);
  return createKitMark('link', { id: `to/${pill.key}` }, tone, box, {
    parts: [{ path: pathData`M0 0h${GAP}`, stroke: 'tone', strokeWidth: 1.3 }],
  });
}
