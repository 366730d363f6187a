import './disks.css';
import { Fragment, useEffect, useState } from 'react';
import type { Action } from '../../../actions/registry';
import { obstacleToActing } from '../../../store/acting';
import { select } from '../../../store/store';
import { useAsked } from '../../../ui/asking';
import { Fields } from '../../../ui/card';
import { Drawing } from '../../../ui/Drawing';
import { drawMarks, highlighted } from '../../../ui/marks';
import { useOrrery, useOrreryState } from '../../../ui/orrery';
import { toldLayers } from '../../../ui/Sheets';
import type { PanelProps, Side } from '../../../ui/viewProps';
import type { DiskRow, DisksView, Thing } from '../diskScenery';
import { COLUMNS, layoutDisks, sheets } from './DisksFigure';
import { releaseOf, texts, whyOf } from './diskTexts';

/** Rows that are drawn; the others are found by name. */
const MOST = 24;
/** The deeds, and what a mark says when it is clicked. */
const FOOT = 76;

/** The figure for any cluster, as long as it needs to be, with the deeds of one row. */
export default function DisksPanel({ instant, size, side, variant }: PanelProps) {
  const { store } = useOrrery();
  const lang = useOrreryState(({ view }) => view.lang);
  const show = new Set(useOrreryState((state) => toldLayers(state, 'disks')) ?? sheets.live);
  const selected = useOrreryState(({ selection }) =>
    selection?.kind === 'entity' ? selection.id : '',
  );
  const [clicked, setClicked] = useState('');
  const [pinned, setPinned] = useState('');
  const [sought, setSought] = useState('');
  useEffect(() => setClicked(selected), [selected]);
  const view = useDisks(side);
  const say = texts[lang];
  if (view === undefined) return <div data-busy />;
  if (view === null)
    return (
      <p className="disks" data-key="empty">
        {sheets.empty[lang].join(' ')}
      </p>
    );
  const rows = shownRows(view.rows, sought);
  const width = size.width - (variant === 'article' ? 0 : 12);
  const height = variant === 'article' ? 336 : size.height - FOOT;
  const laid = (type: number) => layoutDisks({ ...view, rows }, { width, height, type, show, say });
  const drawn = laid(
    [20, 18, 16].find((type) => width >= 46 * type && laid(type).height <= height) ?? 14,
  );
  const marks = highlighted(drawn.marks, clicked);
  const rowOf = (entity: string) => rows.find((one) => has(one, idIn(entity)));
  // Nobody stands in for a row that has gone: a second Delete would hit a stranger.
  const row =
    rowOf(clicked) ??
    (pinned ? rows.find(({ key }) => key === pinned) : (rows.find(isTroubled) ?? rows[0]));
  const wanting = row?.remedy ? row : rows.find(({ remedy }) => remedy);
  function pick(entity: string | null): void {
    setClicked(entity ?? '');
    setPinned(rowOf(entity ?? '')?.key ?? pinned);
    if (entity && instant.objects.get(entity)) select(store, { kind: 'entity', id: entity });
  }
  return (
    <div className="disks" style={variant === 'article' ? undefined : { height: size.height }}>
      {view.rows.length > MOST && (
        <header>
          <input
            type="search"
            aria-label={say.find}
            placeholder={say.find}
            value={sought}
            onChange={({ target }) => setSought(target.value)}
          />
          {say.shown(rows.length, view.rows.length)}
        </header>
      )}
      <div className="sheets live">
        <Drawing
          className="sheets-drawing"
          caption={sheets.caption[lang]}
          marks={{ width, height: drawn.height, marks }}
          draw={drawMarks}
          scale={1}
          onSelect={pick}
        />
      </div>
      {side === 'own' && (
        <footer onClickCapture={() => setPinned(row?.key ?? pinned)}>
          <code>{row?.key.replace(/^default\//, '')}</code>
          {(['pods', 'claims', 'volumes'] as const).map((column) => {
            const things = row?.[column] ?? [];
            const one = things.find(({ id }) => id === clicked) ?? things[0];
            return (
              <Deed
                key={column}
                label={say.deletes[column]}
                title={one?.name ?? ''}
                action={deletionOf(one)}
              />
            );
          })}
          {wanting && <Remedy row={wanting} isNamed={wanting !== row} />}
        </footer>
      )}
      <p aria-live="polite">
        {marks.find(({ is }) => is?.entity === clicked)?.is?.label ??
          (show.has('guards') && say.hint)}
      </p>
    </div>
  );
}

export function shownRows(rows: readonly DiskRow[], sought: string): readonly DiskRow[] {
  if (rows.length <= MOST) return rows;
  return rows
    .filter((row) => thingsOf(row).some(({ id, name }) => `${id} ${name}`.includes(sought.trim())))
    .sort((a, b) => Number(isTroubled(b)) - Number(isTroubled(a)))
    .slice(0, MOST);
}

/** What the card of a claim, volume or attachment begins with, and that of a pod which waits for one. */
export function WhyDisk({ id }: { readonly id: string }) {
  const say = texts[useOrreryState(({ view }) => view.lang)];
  return useDisks('own')?.rows.map((row) => {
    const thing = thingsOf(row).find((one) => one.id === id);
    if (thing === undefined) return null;
    const isPod = row.pods.includes(thing);
    if (isPod && !['awaitsClaim', 'awaitsDisk', 'elsewhere', 'unmounted'].includes(thing.cause))
      return null;
    const causes = isPod ? [...row.claims, ...row.nodes].filter(({ isTrouble }) => isTrouble) : [];
    const isHeld = thing.deletedFor !== undefined;
    const holds = thing.holds.length > 0 && (
      <section className="why-disk">
        <h3>{isHeld ? say.held : say.guarded}</h3>
        {thing.holds.map((hold) => (
          <p key={hold.finalizer}>
            <code>{hold.finalizer}</code>
            {releaseOf(hold, say)}
          </p>
        ))}
      </section>
    );
    // Its line of `kubectl get` leads from claim to volume and back.
    const ends = (['pods', 'nodes'] as const).flatMap((column) =>
      row[column]
        .filter((one) => one !== thing)
        .slice(0, 6)
        .map((one, i) => ({
          name: `${say.heads[column]} ${i > 0 ? i + 1 : ''}`,
          value: one.name,
          to: one.id,
        })),
    );
    return (
      <Fragment key={row.key}>
        {isHeld && holds}
        <section className="why-disk" data-why={thing.cause}>
          <h3>
            {isPod ? say.disk : thing.status === 'Pending' ? say.why(thing.status) : say.state}
          </h3>
          {[thing, ...causes].map((one) => (
            <p key={one.id}>
              {whyOf(one, say)}
              <code lang="en">{one.said}</code>
            </p>
          ))}
          <Remedy row={row} />
          <Fields isWide rows={ends} />
        </section>
        {!isHeld && holds}
      </Fragment>
    );
  });
}

/** Where "Why 0/3?" has ended at this claim. */
export function AddVolume({ id }: { readonly id: string }) {
  const say = texts[useOrreryState(({ view }) => view.lang)];
  const row = useDisks('own')?.rows.find((one) => has(one, id));
  if (row?.claims[0] === undefined) return null;
  return (
    <p className="why-disk">{row.remedy ? <Remedy row={row} /> : whyOf(row.claims[0], say)}</p>
  );
}

function Remedy({ row: { claims, remedy }, isNamed }: { row: DiskRow; isNamed?: boolean }) {
  const say = texts[useOrreryState(({ view }) => view.lang)];
  return (
    remedy && (
      <Deed
        label={isNamed ? `${say.add}: ${claims[0]?.name}` : say.add}
        title={say.adds}
        action={{ do: 'apply', objects: [remedy] }}
      />
    )
  );
}

/** Time goes on after it: what comes of a deed is the work of controllers. */
function Deed({ label, title, action }: { label: string; title: string; action: Action | null }) {
  const { session } = useOrrery();
  const canAct = useOrreryState(obstacleToActing) === 'none';
  return (
    <button
      type="button"
      className="btn"
      title={title}
      disabled={!canAct || action === null}
      onClick={() => action && void session.act([action]).then(() => session.play())}
    >
      {label}
    </button>
  );
}

export function deletionOf(thing: Thing | undefined): Action | null {
  if (!thing?.status || thing.deletedFor !== undefined) return null;
  const [type, namespace = 'default'] = thing.id.split('/').slice(0, -1);
  return {
    do: 'delete',
    object: `${type}/${thing.name}`,
    namespace,
    selector: '',
    first: null,
    gracePeriod: null,
  };
}

/** undefined = not known yet. */
function useDisks(side: Side): DisksView | null | undefined {
  const scenery = useAsked('scenery', { figure: 'disks' }, side);
  return scenery && (scenery.map(([, one]) => one).find((one) => one.kind === 'disks') ?? null);
}

/** Finalizers, notes and empty places are named after the object that they belong to. */
function idIn(entity: string): string {
  return entity.slice(entity.lastIndexOf(' ') + 1);
}

function thingsOf(row: DiskRow): Thing[] {
  return COLUMNS.flatMap((name) => row[name]);
}

function has(row: DiskRow, id: string): boolean {
  return thingsOf(row).some((one) => one.id === id);
}

function isTroubled(row: DiskRow): boolean {
  return thingsOf(row).some(({ isTrouble, deletedFor }) => isTrouble || deletedFor !== undefined);
}
