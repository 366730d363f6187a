/** The inspector, which shows the details of the selection. */

import './inspector.css';
import { type ReactNode, useState } from 'react';
import { lazyComponent } from '../../hooks/lazyModule';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { getEntityKind } from '../../sim/hosts';
import { findMember } from '../../store/selectors';
import { changeView } from '../../store/store';
import { INSPECTOR_CARDS } from '../../views/cardLoaders';
import { CardActionsContext } from '../../views/cards/cardActions';
import { useCardTranslate } from '../../views/cards/cardLabels';

// Each card is loaded when the first entity of its kind is selected.
const CARDS_BY_KIND = new Map(
  Object.entries(INSPECTOR_CARDS).map(([kind, load]) => [kind, lazyComponent(load)]),
);
const EntryCard = lazyComponent(() => import('../../views/etcd/EntryCard'));
const ObjectList = lazyComponent(() => import('../../views/apiserver/ObjectList'));
const EntityActions = lazyComponent(() => import('../actions/EntityActions'));
const EventCard = lazyComponent(() => import('./EventCard'));

/** Rendered as a column if there is space, otherwise as a sheet over the panels. */
export function Inspector({
  form,
  isVisible,
  children,
}: {
  form: 'column' | 'sheet';
  isVisible: boolean;
  children?: ReactNode;
}) {
  const translate = useCardTranslate();
  const { store } = useOrrery();
  const [isTall, setTall] = useState(false);
  return (
    <aside
      className={`inspector ${form} ${isTall ? 'tall' : ''}`}
      aria-label={translate('inspector.label')}
      data-panel="inspector"
    >
      {form === 'sheet' && (
        <div className="sheet-buttons">
          <button
            type="button"
            className="quiet stretch"
            aria-label={translate(isTall ? 'inspector.shorter' : 'inspector.taller')}
            aria-pressed={isTall}
            onClick={() => setTall(!isTall)}
          >
            {isTall ? '▾' : '▴'}
          </button>
          <button
            type="button"
            className="quiet"
            aria-label={translate('inspector.close')}
            onClick={() => changeView(store, { dock: null })}
          >
            ✕
          </button>
        </div>
      )}
      {children}
      {isVisible && <SelectionCard />}
    </aside>
  );
}

function SelectionCard() {
  const translate = useCardTranslate();
  const selection = useOrreryState((state) => state.selection);
  const hasObjects = useOrreryState(({ run }) => run?.input.scenario.cluster.kube != null);
  if (selection === null)
    return (
      <>
        {hasObjects && <ObjectList />}
        <p className="hint">{translate('inspector.empty')}</p>
      </>
    );
  if (selection.kind === 'event') return <EventCard id={selection.id} />;
  if (selection.kind === 'entry') return <SelectedEntry {...selection} />;
  return <SelectedEntity id={selection.id} />;
}

function SelectedEntry({ entity, index }: { entity: string; index: number }) {
  const translate = useCardTranslate();
  const member = useOrreryState(({ instant }) => findMember(instant.objects, entity));
  if (member === null) return <p className="hint">{translate('inspector.gone')}</p>;
  return <EntryCard member={member} index={index} />;
}

function SelectedEntity({ id }: { id: string }) {
  const translate = useCardTranslate();
  // Without nodes, the toolbar already shows the actions of the selection.
  const hasNodes = useOrreryState(({ run }) => run?.input.scenario.cluster.kube != null);
  const Card = CARDS_BY_KIND.get(getEntityKind(id));
  return Card === undefined ? (
    <p className="hint">{translate('inspector.gone')}</p>
  ) : (
    <CardActionsContext value={hasNodes && <EntityActions id={id} />}>
      <Card id={id} />
    </CardActionsContext>
  );
}
