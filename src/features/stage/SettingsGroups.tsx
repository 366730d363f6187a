/** The settings in the header's menu of a run, a lesson or a lab. */

import { useContext } from 'react';
import { MenuButton, MenuGroup } from '../../components/Dropdown';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { useTranslate } from '../../hooks/useTexts';
import type { Theme } from '../../protocols/theme';
import { changeView } from '../../store/store';
import { THEMES, togglePresenting } from '../../store/view';
import { ViewButton } from './Header';
import { HeaderPartsContext } from './headerParts';
import { openSpeakerWindow } from './speakerWindow';
import { useWorkspaceTexts } from './texts';

export function SettingsGroups() {
  const hasRun = useOrreryState(({ place }) => 'route' in place);
  return (
    <>
      <DisplayGroup />
      {hasRun && <TeachGroup />}
    </>
  );
}

function DisplayGroup() {
  const { store } = useOrrery();
  const texts = useWorkspaceTexts();
  const translate = useTranslate();
  const view = useOrreryState((state) => state.view);
  return (
    <MenuGroup title={texts.display}>
      {(['bothLanguages', 'reducedMotion'] as const).map((setting) => (
        <label key={setting}>
          {texts[setting]}
          <input
            type="checkbox"
            checked={view[setting]}
            onChange={({ target }) => changeView(store, { [setting]: target.checked })}
          />
        </label>
      ))}
      <label>
        {texts.theme}
        <select
          value={view.theme}
          onChange={({ target }) => changeView(store, { theme: target.value as Theme })}
        >
          {THEMES.map((theme) => (
            <option key={theme} value={theme}>
              {texts.themes[theme]}
            </option>
          ))}
        </select>
      </label>
      <ViewButton changes={{ keysOpen: true }}>{translate('bar.keys')}</ViewButton>
    </MenuGroup>
  );
}

export function TeachGroup() {
  const { store } = useOrrery();
  const texts = useWorkspaceTexts();
  const view = useOrreryState((state) => state.view);
  const { AddToTalk, EditButton } = useContext(HeaderPartsContext);
  const isMoment = useOrreryState(
    ({ place }) => place.page === 'stage' && place.route.kind !== 'live',
  );
  return (
    <MenuGroup title={texts.teach}>
      <ViewButton changes={togglePresenting(view)}>
        {view.presenting === null ? texts.present : texts.stopPresenting}
      </ViewButton>
      {view.role === 'own' && (
        <>
          <MenuButton onClick={() => openSpeakerWindow(store)}>{texts.speaker}</MenuButton>
          <ViewButton changes={{ classroom: 'class' }}>{texts.class}</ViewButton>
        </>
      )}
      <ViewButton changes={{ qrOpen: true }}>{texts.qr}</ViewButton>
      <ViewButton changes={{ shareOpen: 'print' }}>{texts.handout}</ViewButton>
      {isMoment && AddToTalk && <AddToTalk />}
      {EditButton && <EditButton className="quiet" />}
    </MenuGroup>
  );
}
