import { MenuButton, MenuGroup } from '../../components/Dropdown';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { FIND_DIALOG } from '../../store/appLocation';
import { changeView } from '../../store/store';
import { THEMES } from '../../store/view';
import { headerTexts } from './headerTexts';
import { useWorkspaceTexts } from './texts';

interface Props {
  /** The header renders this dialog, which outlasts the menu. */
  readonly licenses: { readonly title: string; readonly open: () => void };
}

/** The rarely needed commands in the header's menu of the home page, the lists and the tools. */
export function SiteEntries({ licenses }: Props) {
  const { store } = useOrrery();
  const { themes } = useWorkspaceTexts();
  const theme = useOrreryState(({ view }) => view.theme);
  const lang = useOrreryState(({ view }) => view.lang);
  const texts = headerTexts[lang];
  const dialogs: readonly (readonly [title: string, open: () => void])[] = [
    [texts.keys, () => changeView(store, { keysOpen: true })],
    [texts.open, () => changeView(store, { incoming: { name: '', text: '' } })],
    [texts.progress, () => changeView(store, { progressOpen: true })],
    [`${FIND_DIALOG.title[lang]}…`, () => changeView(store, { findOpen: true })],
    [texts.classroom, () => changeView(store, { offlineOpen: true })],
    [licenses.title, licenses.open],
  ];
  return (
    <>
      <MenuGroup title={texts.theme}>
        {THEMES.map((option) => (
          <button
            key={option}
            type="button"
            aria-pressed={option === theme}
            onClick={() => changeView(store, { theme: option })}
          >
            {themes[option]}
          </button>
        ))}
      </MenuGroup>
      <div className="menu-list">
        {dialogs.map(([title, open]) => (
          <MenuButton key={title} aria-haspopup="dialog" onClick={open}>
            {title}
          </MenuButton>
        ))}
      </div>
    </>
  );
}
