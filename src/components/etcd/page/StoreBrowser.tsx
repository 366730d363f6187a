import { useCallback, useEffect, useRef, useState } from 'react';
import type { Queries } from '../../../player/types';
import { isPlaying } from '../../../store/playback';
import { changeView } from '../../../store/store';
import { useBranch, useLatest, useMoment } from '../../../ui/asking';
import { later } from '../../../ui/later';
import { useOrrery, useOrreryState } from '../../../ui/orrery';
import { usePicking } from '../../../ui/usePicking';
import type { PanelProps } from '../../../ui/viewProps';
import { EtcdPanel, NEWEST, type StorePlace } from './StorePanel';

/** The store of a member; another run is looked at from its newest revision again. */
export default function StoreBrowser(props: PanelProps) {
  const run = useOrreryState(({ run }) => `${run?.input.scenario.id} ${run?.input.seed}`);
  return <Browser key={run} {...props} />;
}

/** Fetched with the first object that is looked at. */
const fetchWriter = later(() => import('./toYaml'));
const toYaml = (value: object) => fetchWriter().then((writer) => writer.toYaml(value));

/** While the run plays the store is looked at ten times a second. */
const PLAYING = 100;
/** Remaining times are printed in seconds; this is how finely the panel hears of the clock. */
const TICK = 100_000;

function Browser({ instant, size, variant, side }: PanelProps) {
  const { store, session } = useOrrery();
  const [place, setPlace] = useState<StorePlace>(NEWEST);
  const moment = useMoment();
  const branch = useBranch();
  const other = useOrreryState(({ branches, beside }) =>
    side === 'own' ? undefined : branches.list.find(({ name }) => name === beside?.name),
  );
  const beside = other && { actions: other.actions, at: instant.at };
  // Names the run and its moment: what was asked of another one has another answer.
  const run = other ? `${branch} beside ${other.name} ${other.actions.length}` : branch;
  const isMoving = useOrreryState(({ playback }) => isPlaying(playback));
  const end = useOrreryState(({ instant }) => instant.step);
  const key = `${other ? `${run} ${instant.at}` : moment} ${place.member} ${place.revision}`;
  const view = useLatest(
    'etcd',
    { ...place, ...(beside && { beside }) },
    key,
    isMoving ? PLAYING : 0,
  );
  const { selection, onSelect } = usePicking(side);
  useSelectedMember(selection, setPlace);
  const { lang, tableView } = useOrreryState((state) => state.view);
  const onWrite = useCallback(() => changeView(store, { proposing: true }), [store]);
  const onTableView = useCallback((on: boolean) => changeView(store, { tableView: on }), [store]);
  const asked = useRef(beside);
  asked.current = beside;
  const askKey = useCallback(
    (ask: Queries['etcdKey']['ask']) =>
      session.query('etcdKey', { ...ask, ...(asked.current && { beside: asked.current }) }),
    [session],
  );
  const name = other?.name;
  const onGoTo = useCallback(
    async (member: string, to: number) => {
      // Whoever wants to see how it came about looks at that branch.
      if (name !== undefined) await session.switchBranch(name);
      const reached = await session.query('etcdReached', { member, revision: to });
      if (reached === null) return false;
      session.step({ step: reached.event + 1 });
      setPlace({ member, revision: null });
      onSelect(`event/${reached.event}`);
      return true;
    },
    [session, onSelect, name],
  );
  return (
    <div data-busy={side === 'own' && view !== null && view?.step !== end}>
      <EtcdPanel
        view={view}
        place={place}
        onPlace={setPlace}
        run={run}
        askKey={askKey}
        toYaml={toYaml}
        onGoTo={onGoTo}
        onWrite={side === 'own' ? onWrite : null}
        now={Math.floor(instant.at / TICK) * TICK}
        selection={selection}
        onSelect={onSelect}
        lang={lang}
        variant={variant}
        tableView={tableView}
        onTableView={onTableView}
        width={size.width}
      />
    </div>
  );
}

/** A member that is picked anywhere is the one whose store is shown. */
function useSelectedMember(
  selection: string | null,
  setPlace: (change: (place: StorePlace) => StorePlace) => void,
): void {
  const before = useRef<string | null>(null);
  useEffect(() => {
    if (selection === before.current) return;
    before.current = selection;
    const picked = /^etcd\/([^/]+)$/.exec(selection ?? '')?.[1];
    if (picked !== undefined) setPlace((place) => ({ ...place, member: picked }));
  }, [selection, setPlace]);
}
