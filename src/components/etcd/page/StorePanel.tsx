import './store.css';
import { type CSSProperties, memo, useCallback, useRef, useState } from 'react';
import { HatchPattern } from '../../../ui/Drawing';
import { part } from '../../../ui/later';
import { TableHead } from '../../../ui/TableHead';
import type { EtcdView, KeyView, LeaseView, StoreView } from '../browse';
import { type AskKey, KeyDetail, type ToYaml } from './KeyDetail';
import { KeyTree } from './KeyTree';
import { printBytes, printCount, printLease, printShare } from './printStore';
import { RevisionAxis, Slider } from './RevisionAxis';
import { texts as allTexts, type EtcdTexts, type Lang } from './storeTexts';
import { Transactions } from './Transactions';

/** What etcd says of a revision that cannot be read, and why. */
function Refusal({
  view,
  store,
  texts,
}: {
  view: Pick<EtcdView, 'error' | 'revision' | 'member'>;
  store: StoreView;
  texts: EtcdTexts;
}) {
  const isPast = view.revision < store.compacted;
  return (
    <div className="etcd-refusal" data-refusal={isPast ? 'past' : 'future'}>
      <p className="etcd-error">{view.error}</p>
      <p className="look">
        {isPast
          ? texts.refusal.past(printCount(store.compacted))
          : texts.refusal.future(view.member, printCount(store.revision))}
      </p>
    </div>
  );
}

interface LeasesProps {
  readonly leases: readonly LeaseView[];
  /** Virtual microseconds. */
  readonly now: number;
  readonly onKey: (key: string) => void;
  readonly onSelect: (id: string | null) => void;
  readonly texts: EtcdTexts;
}

/** Leases with the time that is left, where somebody counts it. */
function Leases({ leases, now, onKey, onSelect, texts }: LeasesProps) {
  if (leases.length === 0) return null;
  const isCounted = leases.some(({ counts }) => counts.length > 0);
  return (
    <section className="etcd-part etcd-leases">
      <h3>
        <span className="label">{texts.leases}</span>
        <span className="look">{isCounted ? texts.onlyLeader : texts.noLeader}</span>
      </h3>
      <table className="etcd-twin">
        <TableHead columns={texts.columns.lease} />
        <tbody>
          {leases.map(({ id, ttl, keys, counts }) => (
            <tr key={id} data-lease={printLease(id)}>
              <th scope="row" className="mono">
                {printLease(id)}
              </th>
              <td>{printCount(ttl)} s</td>
              <td>
                {counts.length === 0 && texts.uncounted}
                {counts.map(({ member, endsAt }) => (
                  <button key={member} type="button" onClick={() => onSelect(`etcd/${member}`)}>
                    {texts.countedBy(printCount(remaining(endsAt, now)), member)}
                  </button>
                ))}
              </td>
              <td className="mono">
                {keys.length === 0 && texts.noKeys}
                {keys.map((key) => (
                  <button key={key} type="button" onClick={() => onKey(key)}>
                    {key}
                  </button>
                ))}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}

/** Whole seconds, as `etcdctl lease timetolive` prints them. */
function remaining(endsAt: number, now: number): number {
  return Math.max(0, Math.floor((endsAt - now) / 1_000_000));
}

interface MemberTabsProps {
  readonly stores: readonly StoreView[];
  readonly member: string;
  readonly onMember: (name: string) => void;
  readonly texts: EtcdTexts;
}

/** Whose store is shown; each says how far it is. */
function MemberTabs({ stores, member, onMember, texts }: MemberTabsProps) {
  return (
    // biome-ignore lint/a11y/useSemanticElements: a fieldset cannot lie in a row
    <div className="etcd-members" role="group" aria-label={texts.members}>
      {stores.map((store) => {
        const { name, revision, behind } = store;
        return (
          <button
            key={name}
            type="button"
            data-member={name}
            aria-pressed={name === member}
            onClick={() => onMember(name)}
          >
            <b>{name}</b>
            <span className="unseen">{texts.slider}</span> <span>{printCount(revision)}</span>
            {roleOf(store, texts) !== '' && <i>{roleOf(store, texts)}</i>}
            {behind > 0 && <em>{texts.behind(behind)}</em>}
          </button>
        );
      })}
    </div>
  );
}

function roleOf({ status, leads }: StoreView, texts: EtcdTexts): string {
  if (status !== 'running') return texts.status[status];
  return leads ? texts.leader : '';
}

/** What etcd answers to a write while the alarm is on (api/v3rpc/rpctypes/error.go, ErrGRPCNoSpace). */
const NO_SPACE = 'etcdserver: mvcc: database space exceeded';

/** The database file against its quota, and the alarm. */
function Quota({ store, texts }: { store: StoreView; texts: EtcdTexts }) {
  const { size, inUse, quota, alarms, defragmentsUntil } = store;
  const share = Math.min(1, size / quota);
  const used = Math.min(share, inUse / quota);
  const isAlarmed = alarms.length > 0;
  return (
    <section className="etcd-part etcd-quota" data-alarm={isAlarmed}>
      <h3>
        <span className="label">{texts.quota}</span>
        <span>{texts.quotaUse(printBytes(size), printBytes(quota), printShare(size, quota))}</span>
        <span className="look">{texts.inUse(printBytes(inUse))}</span>
      </h3>
      <div className={isAlarmed ? 'etcd-bar alarmed' : 'etcd-bar'} aria-hidden="true">
        <span className="file" style={{ width: `${share * 100}%` }} />
        <span className="used" style={{ width: `${used * 100}%` }} />
      </div>
      {isAlarmed && (
        <p className="etcd-alarm">
          <b>{texts.alarm(alarms.join(', '))}</b> {texts.alarmMeans} <code>{NO_SPACE}</code>
        </p>
      )}
      {defragmentsUntil !== null && <p className="etcd-alarm">{texts.defragments}</p>}
    </section>
  );
}

/** Whose store is looked at, at which revision; null = whoever leads, resp. whatever is newest there. */
export interface StorePlace {
  readonly member: string | null;
  readonly revision: number | null;
}

export const NEWEST: StorePlace = { member: null, revision: null };

/** The place after the slider was moved: at the store's own newest revision it follows. */
export function placeAt(
  revision: number,
  member: string,
  { revision: own }: Pick<StoreView, 'revision'>,
): StorePlace {
  return { member, revision: revision === own ? null : revision };
}

/** The store that a view is about. */
function storeOf({ stores, member }: Pick<EtcdView, 'stores' | 'member'>): StoreView | null {
  return stores.find(({ name }) => name === member) ?? null;
}

/** The key whose value is shown: the chosen one, else the one that was written last. */
export function keyToShow(chosen: string | null, keys: readonly KeyView[]): string | null {
  if (chosen !== null) return chosen;
  const newest = keys.reduce<KeyView | null>(
    (best, key) => (best === null || key.mod > best.mod ? key : best),
    null,
  );
  return newest?.key ?? null;
}

/** Whether there is nothing at all to look at yet. */
export function isUntouched({ newest, watches, txns, leases }: EtcdView): boolean {
  return newest <= 1 && watches.length === 0 && txns.length === 0 && leases.length === 0;
}

export interface EtcdPanelProps {
  /** null = the run has no etcd; undefined = it was not heard yet. */
  readonly view: EtcdView | null | undefined;
  /** What was asked for; the view may still be of another place. */
  readonly place: StorePlace;
  readonly onPlace: (place: StorePlace) => void;
  /** Names the run with everything that was done in it. */
  readonly run: string;
  readonly askKey: AskKey;
  readonly toYaml: ToYaml;
  /** Moves the clock to the event in which a member came to a revision; false = there is none. */
  readonly onGoTo: (member: string, revision: number) => Promise<boolean>;
  /** Opens the field for a write; null = nobody can write. */
  readonly onWrite: (() => void) | null;
  /** Virtual microseconds. */
  readonly now: number;
  /** `etcd/e1`, `client/c1`, `event/118`. */
  readonly selection: string | null;
  readonly onSelect: (id: string | null) => void;
  readonly lang: Lang;
  readonly variant: 'study' | 'projector' | 'article';
  readonly tableView: boolean;
  readonly onTableView: (on: boolean) => void;
  /** CSS pixels that the panel may use; it is as tall as it needs to be. */
  readonly width: number;
}

// Fetched with the first table that is asked for.
const AxisTable = part(() => import('./AxisTable'));

/** Everything is half as large again on a projector, so that nothing is smaller than 18 px. */
const PROJECTOR = 1.5;
/** With less than this, in reference pixels, tree and value stand below one another. */
const SLIM = 520;

/** The store of one member of etcd, at any revision it still has. */
export const EtcdPanel = memo(function EtcdPanel(props: EtcdPanelProps) {
  const { view, lang, variant, width } = props;
  const texts = allTexts[lang];
  const scale = variant === 'projector' ? PROJECTOR : 1;
  const store = view == null ? null : storeOf(view);
  return (
    <div
      className={`etcd ${variant}${width / scale < SLIM ? ' slim' : ''}`}
      lang={lang}
      // A property of our own, which React's types do not know.
      style={{ '--etcd-scale': scale } as CSSProperties}
    >
      <svg width="0" height="0" aria-hidden="true" className="fills">
        <HatchPattern id="etcd-hatch" />
      </svg>
      {view == null || store === null ? (
        <p className="look">{view === null ? texts.noEtcd : texts.loading}</p>
      ) : (
        <Browser {...props} view={view} store={store} scale={scale} texts={texts} />
      )}
    </div>
  );
});

interface BrowserProps extends EtcdPanelProps {
  readonly view: EtcdView;
  readonly store: StoreView;
  readonly scale: number;
  readonly texts: EtcdTexts;
}

function Browser(props: BrowserProps) {
  const { view, store, texts, onPlace, onSelect, tableView } = props;
  const { member, revision, watches } = view;
  const [chosen, setChosen] = useState<string | null>(null);
  const name = keyToShow(chosen, view.keys);
  // The same function for every answer, or nothing that hears it could stay as it is.
  const shown = useRef(store);
  shown.current = store;
  const onRevision = useCallback(
    (to: number) => onPlace(placeAt(to, shown.current.name, shown.current)),
    [onPlace],
  );
  const onMark = useCallback(
    (id: string | null) => {
      if (id?.startsWith('revision/')) onRevision(Number(id.slice('revision/'.length)));
      else if (id?.startsWith('watch/')) onSelect(whatOfWatch(id, watches));
    },
    [onRevision, onSelect, watches],
  );
  const axis = { view, store, texts, onRevision };
  return (
    <>
      <header className="etcd-head">
        <span className="label">{texts.title}</span>
        <MemberTabs
          stores={view.stores}
          member={member}
          onMember={(to) => onPlace({ ...props.place, member: to })}
          texts={texts}
        />
        <button
          type="button"
          className="etcd-tool"
          data-turns-table
          aria-pressed={tableView}
          onClick={() => props.onTableView(!tableView)}
        >
          {tableView ? texts.drawing : texts.table}
        </button>
      </header>
      {isUntouched(view) ? (
        <Empty texts={texts} onWrite={props.onWrite} />
      ) : (
        <>
          <Where {...props} />
          {tableView ? (
            <>
              <div className="etcd-axis bare">
                <Slider {...axis} />
              </div>
              <AxisTable view={view} onRevision={onRevision} onSelect={onMark} texts={texts} />
            </>
          ) : (
            <RevisionAxis
              {...axis}
              width={props.width}
              scale={props.scale}
              selection={props.selection}
              onSelect={onMark}
            />
          )}
          {view.error !== '' ? (
            <Refusal view={view} store={store} texts={texts} />
          ) : (
            <div className="etcd-keys">
              <div>
                <KeyTree view={view} chosen={name} onChoose={setChosen} texts={texts} />
              </div>
              {name === null ? (
                <p className="look">{texts.pickKey}</p>
              ) : (
                <KeyDetail
                  name={name}
                  member={member}
                  revision={revision}
                  moment={`${props.run} ${store.revision} ${store.compacted}`}
                  askKey={props.askKey}
                  toYaml={props.toYaml}
                  onRevision={onRevision}
                  texts={texts}
                />
              )}
            </div>
          )}
          <Transactions txns={view.txns} onSelect={onSelect} texts={texts} />
        </>
      )}
      <Leases
        leases={view.leases}
        now={props.now}
        onKey={setChosen}
        onSelect={onSelect}
        texts={texts}
      />
      <Quota store={store} texts={texts} />
    </>
  );
}

/** The event in which a watch last heard something, else its client. */
function whatOfWatch(id: string, watches: EtcdView['watches']): string | null {
  const watch = watches.find((one) => `watch/${one.id}` === id);
  if (watch === undefined) return null;
  return watch.event === null ? watch.client : `event/${watch.event}`;
}

/** Which revision of whose store this is, the way back to the newest, and to where it was written. */
function Where({ view, store, place, onPlace, onGoTo, texts }: BrowserProps) {
  const { member, revision } = view;
  const [missing, setMissing] = useState<string | null>(null);
  const here = `${member} ${revision}`;
  const isReached = revision > 1 && revision <= store.revision;
  return (
    <p className="etcd-where" data-revision={revision} data-member={member}>
      <b>{texts.look(member, printCount(revision))}</b>
      {place.revision !== null && (
        <button
          type="button"
          className="etcd-tool"
          onClick={() => onPlace({ ...NEWEST, member: place.member })}
        >
          {texts.follow}
        </button>
      )}
      {isReached && (
        <button
          type="button"
          className="etcd-tool"
          title={texts.goToTitle(member, printCount(revision))}
          onClick={() =>
            void onGoTo(member, revision).then((found) => setMissing(found ? null : here))
          }
        >
          {texts.goTo}
        </button>
      )}
      <span className="look" role="status">
        {missing === here ? texts.noEvent : ''}
      </span>
    </p>
  );
}

function Empty({ texts, onWrite }: { texts: EtcdTexts; onWrite: (() => void) | null }) {
  return (
    <div className="etcd-empty">
      <p>{texts.empty}</p>
      {onWrite !== null && (
        <button type="button" className="btn" onClick={onWrite}>
          {texts.write}
        </button>
      )}
      <p className="look">{texts.emptyHow}</p>
    </div>
  );
}
