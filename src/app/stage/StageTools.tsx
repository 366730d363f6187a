import '../../ui/styles/acting.css';
import { type MouseEvent, memo, useState } from 'react';
import type { Panel } from '../../scenario/panel';
import { PANELS, type PanelName } from '../../scenario/panels';
import { namedPanels, sharePlace, stagedPanels } from '../../store/shownPanels';
import { changeView } from '../../store/store';
import { part } from '../../ui/later';
import { Menu } from '../../ui/Menu';
import { InTurn, useOrrery, useOrreryState } from '../../ui/orrery';
import type { Layout } from '../../ui/pageLayout';

// Fetched after the first frame: looking comes before acting.
const ActingBar = part(() => import('../acting/ActingBar'));
const LabBar = part(() => import('../../components/laboratory/page/LaboratoryBar'));

/** What can be done to the cluster, whichever panels show it. It waits for its turn, though they are drawn in every frame. */
export const StageTools = memo(function StageTools({ layout }: { layout: Layout }) {
  const isLab = useOrreryState(({ run }) => run?.input.scenario.cluster.lab != null);
  return (
    <InTurn value="page">
      <div className="stage-tools">
        {isLab ? <LabBar layout={layout} /> : <ActingBar />}
        <Views />
      </div>
    </InTurn>
  );
});

const VIEWS = { en: 'Views', ko: '다른 보기' } as const;

/** A Kubernetes cluster has more views than fit beside its deeds. The way back to a lesson's picture stays in sight. */
function Views() {
  const lang = useOrreryState(({ view }) => view.lang);
  const hasMany = useOrreryState((state) =>
    stagedPanels(state).some(({ name }) => sharePlace(name, 'cluster')),
  );
  const [isOpen, setOpen] = useState(false);
  const told = useOrreryState(({ run }) => run?.input.scenario.figure ?? null);
  const words = (ofLesson: boolean) =>
    PANELS.filter(({ figure }) => (figure === told) === ofLesson).map((other) => (
      <CounterpartWord key={other.name} other={other} />
    ));
  const others = (
    <>
      {words(false)}
      <NetworkWord />
    </>
  );
  function close({ detail, currentTarget }: MouseEvent): void {
    // By keyboard one goes on from the word that unfolded the list.
    if (detail === 0) currentTarget.closest('details')?.querySelector('summary')?.focus();
    setOpen(false);
  }
  return (
    <>
      {words(true)}
      {hasMany ? (
        <Menu label={VIEWS[lang]} title={VIEWS[lang]} isOpen={isOpen} onOpen={setOpen}>
          {/* biome-ignore lint/a11y: it only hears the clicks of its buttons, which keys make too */}
          <div className="menu-list" onClick={close}>
            {others}
          </div>
        </Menu>
      ) : (
        others
      )}
    </>
  );
}

/** Puts in a panel's place the one that it takes turns with. */
function CounterpartWord({ other }: { other: Panel<PanelName> }) {
  const { store } = useOrrery();
  const lang = useOrreryState(({ view }) => view.lang);
  const isOffered = useOrreryState((state) => {
    const staged = stagedPanels(state);
    if (
      other.figure !== undefined &&
      !other.asked &&
      other.figure !== state.run?.input.scenario.figure
    )
      return false;
    return !staged.includes(other) && staged.some(({ name }) => sharePlace(name, other.name));
  });
  if (!isOffered) return null;
  const turn = () =>
    store.setState((state) => {
      const { place } = state;
      const rest = namedPanels(state).filter((name) => !sharePlace(name, other.name));
      return place.page === 'stage'
        ? { place: { ...place, panels: [other.name, ...rest] } }
        : state;
    });
  return (
    <button type="button" className="tool" aria-label={other.asked?.open[lang]} onClick={turn}>
      {other.title[lang].toLowerCase()}
    </button>
  );
}

const WORD = { en: 'network', ko: '네트워크' } as const;

/** Opens the network panel where it does not stand yet. */
function NetworkWord() {
  const { store } = useOrrery();
  const lang = useOrreryState(({ view }) => view.lang);
  const isShown = useOrreryState((state) =>
    stagedPanels(state).some(({ name }) => name === 'network'),
  );
  if (isShown) return null;
  return (
    <button type="button" className="tool" onClick={() => changeView(store, { networkOpen: true })}>
      {WORD[lang]}
    </button>
  );
}
