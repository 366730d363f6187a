/** The toolbar of Explore: actions on the cluster, and buttons for other views. */

import '../../styles/actions.css';
import { type MouseEvent, memo, useState } from 'react';
import { Menu } from '../../components/Menu';
import { lazyComponent } from '../../hooks/lazyModule';
import type { PageLayout } from '../../hooks/pageLayout';
import { RenderSlotContext, useOrrery, useOrreryState } from '../../hooks/useOrrery';
import type { Panel } from '../../scenario/panel';
import { PANELS, type PanelName } from '../../scenario/panels';
import { getListedPanels, getVisiblePanels, shareSlot } from '../../store/panelSelectors';
import { changeView } from '../../store/store';

// Loaded after the first frame, because viewing comes before acting.
const ActionBar = lazyComponent(() => import('../actions/ActionBar'));
const LabBar = lazyComponent(() => import('../../views/consistency/LabBar'));

/** The toolbar is throttled, although the panels around it redraw every frame. */
export const ExploreToolbar = memo(function ExploreToolbar({ layout }: { layout: PageLayout }) {
  const isLab = useOrreryState(({ run }) => run?.input.scenario.cluster.lab != null);
  return (
    <RenderSlotContext value="page">
      <div className="explore-toolbar">
        {isLab ? <LabBar layout={layout} /> : <ActionBar />}
        <ViewSwitcher />
      </div>
    </RenderSlotContext>
  );
});

const VIEWS_LABEL = { en: 'Views', ko: '다른 보기' } as const;

/**
 * A Kubernetes cluster has too many views for the toolbar, so they go in a menu. The lesson's
 * figure keeps its own button.
 */
function ViewSwitcher() {
  const lang = useOrreryState(({ view }) => view.lang);
  const hasManyViews = useOrreryState((state) =>
    getVisiblePanels(state).some(({ name }) => shareSlot(name, 'cluster')),
  );
  const [isOpen, setOpen] = useState(false);
  const lessonFigure = useOrreryState(({ run }) => run?.input.scenario.figure ?? null);
  const renderButtons = (isLessonFigure: boolean) =>
    PANELS.filter(({ figure }) => (figure === lessonFigure) === isLessonFigure).map((other) => (
      <SwapPanelButton key={other.name} other={other} />
    ));
  const otherButtons = (
    <>
      {renderButtons(false)}
      <NetworkButton />
    </>
  );
  function close({ detail, currentTarget }: MouseEvent): void {
    // For keyboard users, return focus to the button that opened the menu.
    if (detail === 0) currentTarget.closest('details')?.querySelector('summary')?.focus();
    setOpen(false);
  }
  return (
    <>
      {renderButtons(true)}
      {hasManyViews ? (
        <Menu label={VIEWS_LABEL[lang]} title={VIEWS_LABEL[lang]} isOpen={isOpen} onOpen={setOpen}>
          {/* biome-ignore lint/a11y: it only handles clicks that bubble from its buttons, which the keyboard triggers too */}
          <div className="menu-list" onClick={close}>
            {otherButtons}
          </div>
        </Menu>
      ) : (
        otherButtons
      )}
    </>
  );
}

/** Replaces a visible panel with another that shares its slot. */
function SwapPanelButton({ other }: { other: Panel<PanelName> }) {
  const { store } = useOrrery();
  const lang = useOrreryState(({ view }) => view.lang);
  const isAvailable = useOrreryState((state) => {
    const shownPanels = getVisiblePanels(state);
    if (
      other.figure !== undefined &&
      !other.paletteEntry &&
      other.figure !== state.run?.input.scenario.figure
    )
      return false;
    return (
      !shownPanels.includes(other) && shownPanels.some(({ name }) => shareSlot(name, other.name))
    );
  });
  if (!isAvailable) return null;
  const swapPanel = () =>
    store.setState((state) => {
      const { place } = state;
      const rest = getListedPanels(state).filter((name) => !shareSlot(name, other.name));
      return place.page === 'stage'
        ? { place: { ...place, panels: [other.name, ...rest] } }
        : state;
    });
  return (
    <button
      type="button"
      className="tool"
      aria-label={other.paletteEntry?.open[lang]}
      onClick={swapPanel}
    >
      {other.title[lang].toLowerCase()}
    </button>
  );
}

const NETWORK_LABEL = { en: 'network', ko: '네트워크' } as const;

/** Opens the network panel if it is not shown. */
function NetworkButton() {
  const { store } = useOrrery();
  const lang = useOrreryState(({ view }) => view.lang);
  const isShown = useOrreryState((state) =>
    getVisiblePanels(state).some(({ name }) => name === 'network'),
  );
  if (isShown) return null;
  return (
    <button type="button" className="tool" onClick={() => changeView(store, { networkOpen: true })}>
      {NETWORK_LABEL[lang]}
    </button>
  );
}
