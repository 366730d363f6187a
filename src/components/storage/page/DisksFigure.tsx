import {
  type Area,
  arrow,
  fitted,
  type Mark,
  type Word,
  widthOf,
  word,
  wrapped,
} from '../../../ui/marks';
import { NARROW, SheetFigure, type Sheets, WIDE } from '../../../ui/Sheets';
import type { FigureProps } from '../../../ui/viewProps';
import type { DiskRow, DisksView, Thing } from '../diskScenery';
import { type DiskTexts, releaseOf, texts, whyOf } from './diskTexts';

export const COLUMNS = ['pods', 'claims', 'volumes', 'nodes'] as const;
type Column = (typeof COLUMNS)[number];

export const sheets: Sheets = {
  name: 'disks',
  caption: { en: 'Pods, their claims, volumes and nodes', ko: '파드와 클레임, 볼륨, 노드' },
  empty: {
    en: [
      'There is no claim and no volume now.',
      'Apply a PersistentVolumeClaim, or a StatefulSet with volumeClaimTemplates.',
    ],
    ko: [
      '지금은 클레임도 볼륨도 없어요.',
      'PersistentVolumeClaim이나 volumeClaimTemplates가 있는 스테이트풀셋을 적용해 보세요.',
    ],
  },
  live: [...COLUMNS, 'ages', 'holds', 'guards', 'troubles'],
  layout({ instant, show, lang, isNarrow }) {
    const view = instant.objects.get('disks');
    if (view?.kind !== 'disks') return [];
    const paper = isNarrow ? NARROW : WIDE;
    const rows = view.rows.slice(0, 4);
    const say = texts[lang];
    const { marks, height } = layoutDisks({ ...view, rows }, { ...paper, show, say });
    if (!marks.some(({ look }) => look === 'guard')) return marks;
    // The panel has this in its hint.
    const size = paper.type - 2;
    const at = { x: 0, y: Math.min(height, paper.height - size), width: paper.width, height: size };
    const words = [word(say.bars, 2, size / 2, size, 'quiet')];
    return [...marks, mark('bars', 'plain', 'guards', at, say.bars, words)];
  },
};

export default function DisksFigure(props: FigureProps) {
  return <SheetFigure {...props} sheets={sheets} />;
}

interface Paper {
  readonly width: number;
  /** Rows grow to fill it, and go beyond it rather than become too low. */
  readonly height: number;
  readonly type: number;
  readonly show: ReadonlySet<string>;
  readonly say: DiskTexts;
}

interface Grid extends Paper {
  readonly columns: readonly {
    readonly name: Column;
    readonly x: number;
    readonly width: number;
  }[];
  readonly gap: number;
  /** From one sheet to the one below, and the height of each. */
  readonly pitch: number;
  readonly tall: number;
}

/** Pods of one claim, or nodes of one volume, that are drawn. */
const STACK = 3;
const SMALLEST = 12;

export function layoutDisks({ set, rows }: DisksView, paper: Paper) {
  const { width, type, show, say } = paper;
  const names = COLUMNS.filter((name) => show.has(name));
  if (names.length <= 1) return { marks: procession(set, rows, paper), height: paper.height };
  const gap = width * (isCramped(paper) ? 0.036 : 0.045);
  const shareOf = (name: Column) => (name !== 'nodes' ? 1 : isCramped(paper) ? 0.78 : 0.6);
  const sum = (some: readonly Column[]) => some.reduce((all, one) => all + shareOf(one), 0);
  const unit = (width - 4 - gap * (names.length - 1)) / sum(names);
  const columns = names.map((name, i) => ({
    name,
    x: 2 + sum(names.slice(0, i)) * unit + i * gap,
    width: shareOf(name) * unit,
  }));
  const depthOf = ({ pods, nodes }: DiskRow) =>
    Math.min(STACK, Math.max(1, pods.length, nodes.length));
  const notes = rows.map((row) => notesOf(row, paper));
  let y = 2.1 * type;
  const free = notes.flat().reduce((rest, { height }) => rest - height, paper.height - y);
  const even = free / rows.reduce((all, row) => all + depthOf(row), 0);
  const pitch = Math.floor(Math.min(7 * type, Math.max((isCramped(paper) ? 5 : 3.9) * type, even)));
  const grid = { ...paper, columns, gap, pitch, tall: pitch * 0.84 };
  const marks = columns.map(({ name, ...at }) =>
    mark(
      name,
      'plain',
      name,
      { ...at, y: 0, height: y },
      say.columns[name],
      fitted([say.heads[name]], [type, SMALLEST], at.width + gap, {
        x: at.width / 2,
        y: 1.1 * type,
        look: 'middle quiet',
      }),
    ),
  );
  for (const [i, row] of rows.entries()) {
    marks.push(...chain(row, y, grid).map((one) => ({ ...one, key: `${row.key} ${one.key}` })));
    y += depthOf(row) * pitch;
    for (const note of notes[i] ?? []) {
      marks.push({ ...note, y: y - pitch * 0.1 });
      y += note.height;
    }
  }
  return { marks, height: y };
}

/** Status and age have no room beside each other. */
function isCramped({ width, type }: Paper): boolean {
  return width < 46 * type;
}

function mark(
  key: string,
  look: string,
  layer: string,
  at: Area,
  label: string,
  words: Word[] = [],
  entity = key,
): Mark {
  return { ...at, key, look, layer, words, is: { entity, label } };
}

/** The pods alone, large and in their order. They glide into their rows. */
function procession(set: Thing | null, rows: readonly DiskRow[], paper: Paper): Mark[] {
  const { width, height, type, say } = paper;
  const gap = width * 0.07;
  const wide = (width - 4 + gap) / rows.length - gap;
  const large = { ...paper, type: type * (isCramped(paper) ? 1.2 : 1.6) };
  const pods = rows.flatMap(({ key, pods: [pod], claims }, i) => {
    const at = { x: 2 + i * (wide + gap), y: height * 0.36, width: wide, height: height * 0.42 };
    const shaft = { x: at.x - gap * 0.85, y: at.y + at.height / 2, width: gap * 0.7, height: 0 };
    const own = pod ? sheet(pod, 'pods', at, large) : vacancy('pods', claims, at, large);
    return [
      ...(i > 0 ? arrow(shaft, `after ${key}`, 'pods', [0, 1]) : []),
      ...own.map((one) => ({ ...one, key: `${key} ${one.key}` })),
    ];
  });
  if (set === null) return pods;
  const head = { x: 0, y: height * 0.06, width, height: 4 * type };
  return [
    mark(set.id, 'plain', 'pods', head, whyOf(set, say), [
      word(say.set, width / 2, type, type * 1.1, 'middle quiet'),
      word(`${set.name} ${set.status}`, width / 2, 2.8 * type, type * 1.6, 'middle mono strong'),
    ]),
    ...pods,
  ];
}

/** One row: its sheets, the ties between them, and the finalizers where the ties arrive. */
function chain(row: DiskRow, top: number, grid: Grid): Mark[] {
  const { columns, gap, pitch, tall, show, say, type } = grid;
  const isAsked = show.has('doubt') && row.claims.some(isDeleted);
  const isHeir = show.has('heir') && (row.pods[0]?.age ?? Infinity) < (row.volumes[0]?.age ?? 0);
  const paper = isHeir ? { ...grid, show: new Set([...show, 'ages']) } : grid;
  const taut = show.has('holds')
    ? [...row.claims, ...row.volumes]
        .filter(isDeleted)
        .flatMap(({ holds }) => holds.filter(({ by }) => by))
    : [];
  return columns.flatMap(({ name, x, width }) => {
    const place = (i: number) => ({ x, y: top + i * pitch, width, height: tall });
    if (isAsked && name === 'nodes') return [];
    if (row[name].length === 0) return vacancy(name, row.claims, place(0), grid);
    const things = row[name].toSorted((a, b) => Number(!a.isTrouble) - Number(!b.isTrouble));
    return things.slice(0, STACK).flatMap((thing, i): Mark[] => {
      const at = place(i);
      if (i === STACK - 1 && things.length > STACK) {
        const rest = things.slice(i).map((one) => one.name);
        const count = word(`+${rest.length}`, width / 2, tall / 2, type, 'middle');
        return [
          mark(`${name} of ${row.key}`, 'leaf', name, at, rest.slice(0, 12).join(', '), [count]),
        ];
      }
      if (isAsked && name !== 'pods') {
        const status = name === 'claims' ? say.deleted : '?';
        return sheet({ ...thing, status }, name, at, grid, true);
      }
      const isTied = name === 'nodes' || (name !== 'claims' && row.claims.length > 0);
      const isFirm =
        ['uses', 'ending', 'retains', 'deletes', 'direct'].includes(thing.cause) ||
        thing.status === 'attached';
      const isTaut = taut.some(({ until }) => until === HOLDING[name]);
      const tie = {
        key: `tie ${thing.id}`,
        look: `line ${isTaut ? 'taut' : isFirm ? 'tie' : 'waiting'}`,
        layer: name,
        x: name === 'pods' ? x + width : x,
        y: at.y + tall / 2,
        width: name === 'pods' ? gap : -gap,
        height: -i * pitch,
        span: [0.7, 1] as const,
      };
      return [
        ...(isTied ? [tie] : []),
        ...sheet(thing, name, at, paper),
        ...clamps(thing, at, grid),
      ];
    });
  });
}

/** What the tie of each column keeps from coming true. */
const HOLDING = { pods: 'unused', claims: '', volumes: 'unbound', nodes: 'unattached' };

function isDeleted({ deletedFor }: Thing): boolean {
  return deletedFor !== undefined;
}

/** Where a claim lacks a neighbour. */
function vacancy(
  column: Column,
  [claim]: readonly Thing[],
  at: Area,
  { say, type }: Paper,
): Mark[] {
  if (!claim?.status || column === 'nodes') return [];
  const text = column === 'pods' ? say.noPod : say.noVolume;
  return [
    mark(`no ${column} for ${claim.id}`, 'vacant', column, at, whyOf(claim, say), [
      word(text, at.width / 2, at.height / 2, type, 'middle quiet'),
    ]),
  ];
}

function sheet(thing: Thing, column: Column, at: Area, paper: Paper, isAsked = false): Mark[] {
  const { show, say, type } = paper;
  const isDisk = column === 'volumes';
  const isWrong = show.has('troubles') && thing.isTrouble;
  const status =
    new Map(Object.entries(say.states)).get(thing.status) ?? (thing.status || say.notYet);
  const hasAge =
    show.has('ages') && !isAsked && thing.status !== '' && (isDisk || column === 'pods');
  const news = isAsked ? undefined : thing.news;
  const age = news ? [say.news[news][0]] : hasAge ? [say.old(say.span(thing.age))] : [];
  const room = at.width - (isCramped(paper) ? 8 : type);
  const joined = [status, ...age].join(' · ');
  const facts = isCramped(paper)
    ? [status, ...age]
    : [!news && widthOf(joined, type * 0.85) > room ? status : joined];
  const holding = isDeleted(thing) ? thing.holds.map((hold) => releaseOf(hold, say)) : [];
  const isHeir = hasAge && show.has('heir');
  const tone = isAsked || holding.length > 0 || (isHeir && isDisk) ? 'strong own' : '';
  // The style sheet rounds a disk by half of its lid.
  const lid = isDisk ? (type < 18 ? 10 : 18) : 0;
  const step = type * (isCramped(paper) ? 1.12 : 1.3);
  const yOf = (line: number) => (at.height + lid * 0.7) / 2 + (line - facts.length / 2) * step;
  const line = (text: string, i: number, size: number, look: string) =>
    squeezed(word(text, at.width / 2, yOf(i), size, `middle ${look}`), room);
  const words = [
    line(shortName(thing.name), 0, type * (isCramped(paper) ? 1 : 1.2), 'mono strong'),
    ...facts.map((text, i) =>
      line(
        text,
        i + 1,
        isCramped(paper) ? type - 2 : type,
        (isWrong && i === 0) || (news && i === facts.length - 1) ? 'strong no' : tone,
      ),
    ),
  ];
  const body = !thing.status
    ? 'vacant'
    : isDeleted(thing) || isAsked
      ? 'leaf vacant'
      : thing.isReady
        ? isHeir
          ? 'barrier'
          : 'working'
        : isDisk
          ? 'leaf edited'
          : 'leaf';
  const look =
    (isDisk ? `${body} disk ${type < 18 ? 'fine' : ''}` : body) + (news ? ' denied' : '');
  return [
    mark(
      thing.id,
      look,
      column,
      at,
      isAsked ? say.guess : holding.join(' ') || whyOf(thing, say),
      words,
    ),
    ...(isDisk ? [{ ...at, height: lid, key: `lid ${thing.id}`, look, layer: column }] : []),
  ];
}

/** A provisioner names a volume by its claim's uid, of which a few digits tell it from the others. */
function shortName(name: string): string {
  return name.replace(/^(pvc-[\da-f]{4})[-\da-f]{32}$/, '$1…');
}

/** Smaller, then without its middle: names differ at their ends. */
function squeezed(one: Word, room: number): Word {
  const { text, look } = one;
  const size = Math.min(one.size, room / widthOf(text, 1, look));
  if (size >= SMALLEST) return { ...one, size };
  const kept = Math.max(2, Math.floor((text.length * size) / SMALLEST) - 1);
  const tail = look.includes('mono') ? text.slice(-Math.ceil(kept / 2)) : '';
  return { ...one, size: SMALLEST, text: `${text.slice(0, kept - tail.length)}…${tail}` };
}

/** A bar for each finalizer: Kubernetes' own face the pod, a driver's the node. They close when the thing is deleted. */
function clamps(thing: Thing, at: Area, { show, say, gap }: Grid): Mark[] {
  const layer = isDeleted(thing) ? 'holds' : 'guards';
  if (!show.has(layer) || (thing.cause === 'detaching' && !show.has('guards'))) return [];
  const width = Math.min(12, gap * 0.4) * (isDeleted(thing) ? 1 : 0.7);
  return [true, false].flatMap((isLeft) =>
    thing.holds
      .filter(({ until }) => ['unused', 'unbound', 'detached'].includes(until) === isLeft)
      .map((hold, i, { length }) => {
        const step = (at.height * 0.64) / length;
        const x = isLeft ? at.x - width : at.x + at.width;
        return mark(
          `${hold.finalizer} on ${thing.id}`,
          isDeleted(thing) ? 'barrier' : 'guard',
          layer,
          { x, y: at.y + at.height * 0.18 + (i + 0.05) * step, width, height: step * 0.9 },
          `${say.finalizer} ${hold.finalizer}: ${releaseOf(hold, say)}`,
        );
      }),
  );
}

/** Under a row: what holds its deleted things, and the first trouble of each column. */
function notesOf(row: DiskRow, paper: Paper): Mark[] {
  const { width, type, show, say } = paper;
  const size = isCramped(paper) ? type - 1 : type;
  function note({ id }: Thing, layer: string, parts: readonly (readonly [string, string])[]) {
    const words = parts
      .flatMap(([text, look]) =>
        wrapped(text, size, width - 8, look).map((line) => ({ line, look })),
      )
      .map(({ line, look }, i) => word(line, 2, (i + 0.5) * 1.35 * size, size, look));
    const at = { x: 0, y: 0, width, height: (words.length * 1.35 + 0.5) * size };
    const label = parts.map(([text]) => text).join(' ');
    return mark(`${row.key} ${layer} of ${id}`, 'plain', layer, at, label, words);
  }
  return [
    ...[...row.claims, ...row.volumes].filter(isDeleted).map((thing) =>
      note(
        thing,
        'holds',
        thing.holds.flatMap((hold) => [
          [
            `${say.heldFor(say.span(thing.deletedFor ?? 0))} ${hold.finalizer}`,
            'strong own',
          ] as const,
          [releaseOf(hold, say), ''] as const,
        ]),
      ),
    ),
    ...COLUMNS.flatMap((name) => row[name].find(({ isTrouble }) => isTrouble) ?? []).map((thing) =>
      note(thing, 'troubles', [[whyOf(thing, say), '']]),
    ),
  ].filter(({ layer }) => show.has(layer));
}
