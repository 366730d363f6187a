/**
 * The etcd browser: one member's keys, watches, transactions, leases and quota at a revision.
 *
 * The store's lists and values are cut to a fixed length, and it is queried ten times a second, so
 * it can lag. Users and roles have no view, and links omit the chosen revision.
 */

import '../../cards/dataTable.css';
import './store.css';
import { type CSSProperties, memo, useCallback, useRef, useState } from 'react';
import { TableHead } from '../../../components/TableHead';
import { lazyComponent } from '../../../hooks/lazyModule';
import type {
  EtcdView,
  KeyView,
  LeaseView,
  StoreView,
} from '../../../sim/cluster/inspection/etcd/storeViews';
import { formatByteSize, formatLeaseId, formatShare, formatThousands } from './formatStore';
import { KeyDetail, type QueryKey, type ToYaml } from './KeyDetail';
import { KeyTree } from './KeyTree';
import { RevisionAxis, RevisionSlider } from './RevisionAxis';
import { type Lang, type StoreTexts, storeTexts } from './storeTexts';
import { Transactions } from './Transactions';

/** Shows etcd's error for a revision that cannot be read, with an explanation. */
function ReadError({
  view,
  store,
  texts,
}: {
  view: Pick<EtcdView, 'error' | 'revision' | 'member'>;
  store: StoreView;
  texts: StoreTexts;
}) {
  const isCompacted = view.revision < store.compacted;
  return (
    <div className="etcd-refusal" data-refusal={isCompacted ? 'past' : 'future'}>
      <p translate="no" className="etcd-error">
        {view.error}
      </p>
      <p className="hint-text">
        {isCompacted
          ? texts.readError.past(formatThousands(store.compacted))
          : texts.readError.future(view.member, formatThousands(store.revision))}
      </p>
    </div>
  );
}

interface LeaseTableProps {
  readonly leases: readonly LeaseView[];
  /** Virtual microseconds. */
  readonly now: number;
  readonly onKey: (key: string) => void;
  readonly onSelect: (id: string | null) => void;
  readonly texts: StoreTexts;
}

/** Lists the leases, with their remaining time if a leader tracks it. */
function LeaseTable({ leases, now, onKey, onSelect, texts }: LeaseTableProps) {
  if (leases.length === 0) return null;
  const hasExpiry = leases.some(({ expiries }) => expiries.length > 0);
  return (
    <section className="etcd-section etcd-leases">
      <h3>
        <span className="label">{texts.leases}</span>
        <span className="hint-text">{hasExpiry ? texts.leaderTracksTtl : texts.noLeader}</span>
      </h3>
      <table className="data-table etcd-table">
        <TableHead columns={texts.columns.lease} />
        <tbody>
          {leases.map(({ id, ttl, keys, expiries }) => (
            <tr key={id} data-lease={formatLeaseId(id)}>
              <th scope="row" className="mono">
                {formatLeaseId(id)}
              </th>
              <td>{formatThousands(ttl)} s</td>
              <td>
                {expiries.length === 0 && texts.ttlNotTracked}
                {expiries.map(({ member, endsAt }) => (
                  <button key={member} type="button" onClick={() => onSelect(`etcd/${member}`)}>
                    {texts.remainingTtl(formatThousands(getRemainingSeconds(endsAt, now)), member)}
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
function getRemainingSeconds(endsAt: number, now: number): number {
  return Math.max(0, Math.floor((endsAt - now) / 1_000_000));
}

interface MemberTabsProps {
  readonly stores: readonly StoreView[];
  readonly member: string;
  readonly onMember: (name: string) => void;
  readonly texts: StoreTexts;
}

/** Tabs that select a member's store and show each one's revision. */
function MemberTabs({ stores, member, onMember, texts }: MemberTabsProps) {
  return (
    // biome-ignore lint/a11y/useSemanticElements: a fieldset cannot be laid out as a row
    <div className="etcd-members" role="group" aria-label={texts.members}>
      {stores.map((store) => {
        const { name, revision, revisionsBehind } = store;
        return (
          <button
            key={name}
            type="button"
            data-member={name}
            aria-pressed={name === member}
            onClick={() => onMember(name)}
          >
            <b>{name}</b>
            <span className="sr-only">{texts.slider}</span> <span>{formatThousands(revision)}</span>
            {getRoleLabel(store, texts) !== '' && <i>{getRoleLabel(store, texts)}</i>}
            {revisionsBehind > 0 && <em>{texts.behind(revisionsBehind)}</em>}
          </button>
        );
      })}
    </div>
  );
}

function getRoleLabel({ status, isLeader }: StoreView, texts: StoreTexts): string {
  if (status !== 'running') return texts.status[status];
  return isLeader ? texts.leader : '';
}

/**
 * etcd's error for a write while the alarm is active (api/v3rpc/rpctypes/error.go, ErrGRPCNoSpace).
 */
const NO_SPACE = 'etcdserver: mvcc: database space exceeded';

/** Shows the database size against its quota, and any alarm. */
function Quota({ store, texts }: { store: StoreView; texts: StoreTexts }) {
  const { size, inUse, quota, alarms, defragmentsUntil } = store;
  const share = Math.min(1, size / quota);
  const used = Math.min(share, inUse / quota);
  const isAlarmed = alarms.length > 0;
  return (
    <section className="etcd-section etcd-quota" data-alarm={isAlarmed}>
      <h3>
        <span className="label">{texts.quota}</span>
        <span>
          {texts.quotaUse(formatByteSize(size), formatByteSize(quota), formatShare(size, quota))}
        </span>
        <span className="hint-text">{texts.inUse(formatByteSize(inUse))}</span>
      </h3>
      <div className={isAlarmed ? 'etcd-bar alarmed' : 'etcd-bar'} aria-hidden="true">
        <span className="file" style={{ width: `${share * 100}%` }} />
        <span className="used" style={{ width: `${used * 100}%` }} />
      </div>
      {isAlarmed && (
        <p className="etcd-alarm">
          <b>{texts.alarm(alarms.join(', '))}</b> {texts.alarmExplanation} <code>{NO_SPACE}</code>
        </p>
      )}
      {defragmentsUntil !== null && <p className="etcd-alarm">{texts.defragmenting}</p>}
    </section>
  );
}

/**
 * The member and revision being viewed. Null selects the leader, or the member's latest revision.
 */
export interface StorePosition {
  readonly member: string | null;
  readonly revision: number | null;
}

export const LATEST_POSITION: StorePosition = { member: null, revision: null };

/**
 * Returns the position after the slider moves. At the store's latest revision, it follows new
 * writes.
 */
export function getPositionAt(
  revision: number,
  member: string,
  { revision: latestRevision }: Pick<StoreView, 'revision'>,
): StorePosition {
  return { member, revision: revision === latestRevision ? null : revision };
}

function findShownStore({ stores, member }: Pick<EtcdView, 'stores' | 'member'>): StoreView | null {
  return stores.find(({ name }) => name === member) ?? null;
}

/** Returns the key whose value is shown: the selected one, else the one written last. */
export function pickKeyToShow(selectedKey: string | null, keys: readonly KeyView[]): string | null {
  if (selectedKey !== null) return selectedKey;
  const newest = keys.reduce<KeyView | null>(
    (best, key) => (best === null || key.mod > best.mod ? key : best),
    null,
  );
  return newest?.key ?? null;
}

/** Whether there is nothing to show yet. */
export function isStoreUnused({ newest, watches, txns, leases }: EtcdView): boolean {
  return newest <= 1 && watches.length === 0 && txns.length === 0 && leases.length === 0;
}

export interface StorePanelProps {
  /** Null if the run has no etcd; undefined while loading. */
  readonly view: EtcdView | null | undefined;
  /** The requested position. `view` may still belong to an earlier one. */
  readonly position: StorePosition;
  readonly onPositionChange: (position: StorePosition) => void;
  /** Identifies the run and the branch that `view` comes from. */
  readonly run: string;
  readonly queryKey: QueryKey;
  readonly toYaml: ToYaml;
  /**
   * Moves the cursor to the event in which a member reached a revision. Resolves to false if there
   * is none.
   */
  readonly onGoTo: (member: string, revision: number) => Promise<boolean>;
  /** Opens the write form; null if writing is not possible. */
  readonly onWrite: (() => void) | null;
  /** Virtual microseconds. */
  readonly now: number;
  /** `etcd/e1`, `client/c1`, `event/118`. */
  readonly selection: string | null;
  readonly onSelect: (id: string | null) => void;
  readonly lang: Lang;
  readonly variant: 'study' | 'projector' | 'article';
  readonly scale: number;
  readonly tableView: boolean;
  /** Available width in CSS pixels. The panel chooses its own height. */
  readonly width: number;
}

// Loaded when the table view is first opened.
const AxisTable = lazyComponent(() => import('./AxisTable'));

/** Below this width in reference pixels, the tree and the value are stacked. */
const STACKED_LAYOUT_MAX_WIDTH = 520;

/** Shows one member's store at any revision that it still has. */
export const StorePanel = memo(function StorePanel(props: StorePanelProps) {
  const { view, lang, variant, width, scale } = props;
  const texts = storeTexts[lang];
  const store = view == null ? null : findShownStore(view);
  return (
    <div
      className={`etcd ${variant}${width / scale < STACKED_LAYOUT_MAX_WIDTH ? ' slim' : ''}`}
      lang={lang}
      // React's types do not know custom properties.
      style={{ '--etcd-scale': scale } as CSSProperties}
    >
      {view == null || store === null ? (
        <p className="hint-text">{view === null ? texts.noEtcd : texts.loading}</p>
      ) : (
        <StoreContents {...props} view={view} store={store} texts={texts} />
      )}
    </div>
  );
});

interface StoreContentsProps extends StorePanelProps {
  readonly view: EtcdView;
  readonly store: StoreView;
  readonly texts: StoreTexts;
}

function StoreContents(props: StoreContentsProps) {
  const { view, store, texts, onPositionChange, onSelect, tableView } = props;
  const { member, revision, watches } = view;
  const [selectedKey, setSelectedKey] = useState<string | null>(null);
  const name = pickKeyToShow(selectedKey, view.keys);
  // The ref keeps `onRevision` stable across query results, so that memoized children do not
  // rerender.
  const storeRef = useRef(store);
  storeRef.current = store;
  const onRevision = useCallback(
    (to: number) => onPositionChange(getPositionAt(to, storeRef.current.name, storeRef.current)),
    [onPositionChange],
  );
  const onMarkSelect = useCallback(
    (id: string | null) => {
      if (id?.startsWith('revision/')) onRevision(Number(id.slice('revision/'.length)));
      else if (id?.startsWith('watch/')) onSelect(getWatchSelection(id, watches));
    },
    [onRevision, onSelect, watches],
  );
  const axis = { view, store, texts, onRevision };
  return (
    <>
      <MemberTabs
        stores={view.stores}
        member={member}
        onMember={(to) => onPositionChange({ ...props.position, member: to })}
        texts={texts}
      />
      {isStoreUnused(view) ? (
        <EmptyStore texts={texts} onWrite={props.onWrite} />
      ) : (
        <>
          <PositionBar {...props} />
          {tableView ? (
            <>
              <div className="etcd-axis bare">
                <RevisionSlider {...axis} />
              </div>
              <AxisTable
                view={view}
                onRevision={onRevision}
                onSelect={onMarkSelect}
                texts={texts}
              />
            </>
          ) : (
            <RevisionAxis
              {...axis}
              width={props.width}
              scale={props.scale}
              selection={props.selection}
              onSelect={onMarkSelect}
            />
          )}
          {view.error !== '' ? (
            <ReadError view={view} store={store} texts={texts} />
          ) : (
            <div className="etcd-keys">
              <div>
                <KeyTree
                  view={view}
                  selectedKey={name}
                  onSelectKey={setSelectedKey}
                  texts={texts}
                />
              </div>
              {name === null ? (
                <p className="hint-text">{texts.pickKey}</p>
              ) : (
                <KeyDetail
                  name={name}
                  member={member}
                  revision={revision}
                  cacheKey={`${props.run} ${store.revision} ${store.compacted}`}
                  queryKey={props.queryKey}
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
      <LeaseTable
        leases={view.leases}
        now={props.now}
        onKey={setSelectedKey}
        onSelect={onSelect}
        texts={texts}
      />
      <Quota store={store} texts={texts} />
    </>
  );
}

/** Selects the event of the watch's latest delivery, or else its client. */
function getWatchSelection(id: string, watches: EtcdView['watches']): string | null {
  const watch = watches.find((candidate) => `watch/${candidate.id}` === id);
  if (watch === undefined) return null;
  return watch.event === null ? watch.client : `event/${watch.event}`;
}

/**
 * Shows the current member and revision, with buttons to return to the latest revision and to go to
 * the event that wrote this one.
 */
function PositionBar({
  view,
  store,
  position,
  onPositionChange,
  onGoTo,
  texts,
}: StoreContentsProps) {
  const { member, revision } = view;
  const [keyWithoutEvent, setKeyWithoutEvent] = useState<string | null>(null);
  const positionKey = `${member} ${revision}`;
  const isReached = revision > 1 && revision <= store.revision;
  return (
    <p className="etcd-position" data-revision={revision} data-member={member}>
      <b>{texts.position(member, formatThousands(revision))}</b>
      {position.revision !== null && (
        <button
          type="button"
          className="etcd-tool"
          onClick={() => onPositionChange({ ...LATEST_POSITION, member: position.member })}
        >
          {texts.followLatest}
        </button>
      )}
      {isReached && (
        <button
          type="button"
          className="etcd-tool"
          title={texts.goToTitle(member, formatThousands(revision))}
          onClick={() =>
            void onGoTo(member, revision).then((found) =>
              setKeyWithoutEvent(found ? null : positionKey),
            )
          }
        >
          {texts.goTo}
        </button>
      )}
      <span className="hint-text" role="status">
        {keyWithoutEvent === positionKey ? texts.noEvent : ''}
      </span>
    </p>
  );
}

function EmptyStore({ texts, onWrite }: { texts: StoreTexts; onWrite: (() => void) | null }) {
  return (
    <div className="etcd-empty">
      <p>{texts.empty}</p>
      {onWrite !== null && (
        <button type="button" className="btn" onClick={onWrite}>
          {texts.write}
        </button>
      )}
      <p className="hint-text">{texts.emptyHint}</p>
    </div>
  );
}
