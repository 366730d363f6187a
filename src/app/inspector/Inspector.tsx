import './inspector.css';
import { type ReactNode, useState } from 'react';
import { kindOf } from '../../components/machines';
import { memberOf } from '../../store/selectors';
import { changeView } from '../../store/store';
import { useCardSay } from '../../ui/cardWords';
import { part } from '../../ui/later';
import { useOrrery, useOrreryState } from '../../ui/orrery';
import { CARDS } from '../../views/cardLoaders';

// Fetched with the first thing of its kind.
const cards = new Map(Object.entries(CARDS).map(([kind, load]) => [kind, part(load)]));
const EntryCard = part(() => import('../../components/etcd/page/EntryCard'));
const ObjectList = part(() => import('../../components/apiserver/page/ObjectList'));
const EventCard = part(() => import('./EventCard'));

/** What is selected, in full. A column where there is room, else a sheet over the stage. */
export function Inspector({
  form,
  isSeen,
  children,
}: {
  form: 'column' | 'sheet';
  isSeen: boolean;
  children?: ReactNode;
}) {
  const say = useCardSay();
  const { store } = useOrrery();
  const [isTall, setTall] = useState(false);
  return (
    <aside
      className={`inspector ${form} ${isTall ? 'tall' : ''}`}
      aria-label={say('inspector.label')}
      data-panel="inspector"
    >
      {form === 'sheet' && (
        <div className="sheet-buttons">
          <button
            type="button"
            className="quiet stretch"
            aria-label={say(isTall ? 'inspector.shorter' : 'inspector.taller')}
            aria-pressed={isTall}
            onClick={() => setTall(!isTall)}
          >
            {isTall ? '▾' : '▴'}
          </button>
          <button
            type="button"
            className="quiet"
            aria-label={say('inspector.close')}
            onClick={() => changeView(store, { inspectorOpen: null })}
          >
            ✕
          </button>
        </div>
      )}
      {children}
      {isSeen && <Selected />}
    </aside>
  );
}

function Selected() {
  const say = useCardSay();
  const selection = useOrreryState((state) => state.selection);
  const hasObjects = useOrreryState(({ run }) => run?.input.scenario.cluster.kube != null);
  if (selection === null)
    return (
      <>
        {hasObjects && <ObjectList />}
        <p className="hint">{say('inspector.empty')}</p>
      </>
    );
  if (selection.kind === 'event') return <EventCard id={selection.id} />;
  if (selection.kind === 'entry') return <SelectedEntry {...selection} />;
  return <SelectedEntity id={selection.id} />;
}

function SelectedEntry({ entity, index }: { entity: string; index: number }) {
  const say = useCardSay();
  const member = useOrreryState(({ instant }) => memberOf(instant.objects, entity));
  if (member === null) return <p className="hint">{say('inspector.gone')}</p>;
  return <EntryCard member={member} index={index} />;
}

function SelectedEntity({ id }: { id: string }) {
  const say = useCardSay();
  const Card = cards.get(kindOf(id));
  return Card === undefined ? <p className="hint">{say('inspector.gone')}</p> : <Card id={id} />;
}
