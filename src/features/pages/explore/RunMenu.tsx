/** A run's entries in the More menu. */

import { MenuButton, MenuGroup } from '../../../components/Dropdown';
import { useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import { useTranslate } from '../../../hooks/useTexts';
import { LAB_PICTURES } from '../../../scenario/format/panel';
import { PANELS } from '../../../scenario/format/panels';
import { FIND_DIALOG } from '../../../store/appLocation';
import { getStagePanel, showMainPanel } from '../../../store/panelSelectors';
import { changeView, select } from '../../../store/store';
import { ViewButton } from '../../stage/Header';
import { parseSeed } from '../../stage/parseSeed';
import { useWorkspaceTexts } from '../../stage/texts';

export function RunMenu() {
  const { store } = useOrrery();
  const texts = useWorkspaceTexts();
  const translate = useTranslate();
  const view = useOrreryState((state) => state.view);
  const input = useOrreryState(({ run }) => run?.input);
  const shown = useOrreryState(getStagePanel);
  if (input === undefined) return null;
  const { cluster, figure, lesson } = input.scenario;
  // The map opens the panels of its components.
  const panels = PANELS.filter(
    (panel) =>
      panel.isAvailable(cluster) &&
      !LAB_PICTURES.some((name) => name === panel.name) &&
      (panel.figure === figure ||
        panel.name === 'placement' ||
        !(panel.figure || (cluster.kube && panel.inside))),
  );
  function showObjects(): void {
    select(store, null);
    changeView(store, { dock: 'inspect', maximized: false });
  }
  return (
    <>
      <MenuGroup title={texts.views}>
        {panels.map((panel) => (
          <MenuButton
            key={panel.name}
            aria-pressed={panel === shown}
            onClick={() => showMainPanel(store, panel.name, panel.figure === figure)}
          >
            {panel.figure === figure ? texts.picture : panel.title[view.lang]}
          </MenuButton>
        ))}
        {cluster.kube && <MenuButton onClick={showObjects}>{texts.objects}</MenuButton>}
        {(['tableView', 'maximized'] as const).map((name) => (
          <ViewButton key={name} aria-pressed={view[name]} changes={{ [name]: !view[name] }}>
            {texts[name]}
          </ViewButton>
        ))}
      </MenuGroup>
      <MenuGroup title={texts.run}>
        <SeedField key={input.seed} seed={input.seed} />
        {lesson.length > 0 && (
          <ViewButton aria-pressed={!view.free} changes={{ free: !view.free }}>
            {texts.guided}
          </ViewButton>
        )}
        <ViewButton changes={{ findOpen: true }}>{FIND_DIALOG.title[view.lang]}</ViewButton>
        <ViewButton changes={{ marksOpen: true }}>{translate('keys.marks')}</ViewButton>
        <ViewButton changes={{ shareOpen: 'svg' }}>{texts.export}</ViewButton>
      </MenuGroup>
    </>
  );
}

/** Another seed opens another run, with its own link. */
function SeedField({ seed }: { readonly seed: number }) {
  const texts = useWorkspaceTexts();
  const { address } = useOrrery();
  function commit(field: HTMLInputElement): void {
    const typed = parseSeed(field.value);
    if (typed === null) field.value = String(seed);
    else if (typed !== seed) address.reseed(typed);
  }
  return (
    <label title={texts.seedHint}>
      {texts.seed}
      <input
        inputMode="numeric"
        autoComplete="off"
        maxLength={10}
        defaultValue={seed}
        onKeyDown={({ key, currentTarget }) =>
          key === 'Enter' && currentTarget.closest('details')?.querySelector('summary')?.focus()
        }
        onBlur={({ target }) => commit(target)}
      />
    </label>
  );
}
