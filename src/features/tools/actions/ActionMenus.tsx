/** The Change and Break menus: first what to do, then to what. */

import './clusterMenu.css';
import { type KeyboardEvent, type ReactNode, useEffect, useRef, useState } from 'react';
import { Menu } from '../../../components/Menu';
import { useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import { getActionObstacle } from '../../../store/actionSelectors';
import { changeView } from '../../../store/store';
import { ContextMenu } from './ContextMenu';
import { type Choice, performChoice } from './choice';
import { listMenuChoices } from './choices';
import { ETCD_FORMS } from './EtcdForms';
import {
  type ClusterMenuName,
  MENU_ITEMS,
  MENU_SECTIONS,
  type MenuItem,
  type MenuItemName,
  menuTexts,
} from './menuItems';
import { SkipButtons } from './SkipButtons';
import { actionTexts } from './texts';
import { usePresentObjects } from './usePresentObjects';

/** A longer list of targets has a filter. */
const MAX_UNFILTERED_TARGETS = 12;
/** A repair with up to this many targets has a row for each. */
const MAX_REPAIR_ROWS = 4;
const MAX_SHOWN_TARGETS = 50;

type FormName = keyof typeof ETCD_FORMS;
type PageName = MenuItemName | FormName;

const isForm = (name: string): name is FormName => name in ETCD_FORMS;

export default function ActionMenus() {
  return (
    <>
      <ActionMenu menu="change" />
      <ActionMenu menu="break" />
      <ContextMenu />
    </>
  );
}

function ActionMenu({ menu }: { readonly menu: ClusterMenuName }) {
  const { store } = useOrrery();
  const label = menuTexts[useOrreryState(({ view }) => view.lang)][menu];
  const isOpen = useOrreryState(
    ({ view }) => (view.proposing ? 'change' : view.actionMenu) === menu,
  );
  function setOpen(opens: boolean): void {
    if (opens !== isOpen) changeView(store, { actionMenu: opens ? menu : null, proposing: false });
  }
  function onDone(): void {
    // The keyboard returns to the menu's button. After a click, Space must play instead.
    document.querySelector('.menu:has(:focus-visible)')?.querySelector('summary')?.focus();
    // The terminal shows the action's result.
    changeView(store, { actionMenu: null, proposing: false, dock: 'terminal' });
  }
  return (
    <Menu label={label} title={label} isOpen={isOpen} onOpen={setOpen}>
      <MenuSheet menu={menu} onDone={onDone} />
    </Menu>
  );
}

interface SheetProps {
  readonly menu: ClusterMenuName;
  readonly onDone: () => void;
}

function MenuSheet({ menu, onDone }: SheetProps) {
  const isWriting = useOrreryState(({ view }) => view.proposing);
  const lang = useOrreryState(({ view }) => view.lang);
  const objects = usePresentObjects();
  const obstacle = useOrreryState(getActionObstacle);
  const { session } = useOrrery();
  const [openItem, setOpenItem] = useState<PageName | null>(isWriting ? 'write' : null);
  const root = useRef<HTMLDivElement>(null);
  const lastItem = useRef<PageName | null>(null);
  const input = useOrreryState(({ run }) => run?.input);
  const choices = obstacle === 'none' && input ? listMenuChoices(objects, input) : [];
  const Form = openItem !== null && isForm(openItem) ? ETCD_FORMS[openItem] : null;

  useEffect(() => {
    const selector =
      openItem === null ? `[data-item="${lastItem.current}"]` : ':is(input, [data-action], .btn)';
    root.current?.querySelector<HTMLElement>(selector)?.focus();
    lastItem.current = openItem;
  }, [openItem]);

  function showItem(item: PageName | null): void {
    // The focused button is about to be removed, and the menu closes if it loses the focus.
    root.current?.focus();
    setOpenItem(item);
  }
  function choose(choice: Choice): void {
    onDone();
    performChoice(session, choice);
  }
  function onKeyDown(event: KeyboardEvent): void {
    const { key, target } = event;
    if (!(target instanceof HTMLElement)) return;
    const isInField = target.matches('input, select');
    if (isWriting || (key === 'ArrowDown' && Form !== null)) return;
    if (openItem !== null && (key === 'Escape' || (key === 'ArrowLeft' && !isInField)))
      showItem(null);
    else if (key === 'ArrowDown' && isInField)
      root.current?.querySelector<HTMLElement>('[data-action]')?.focus();
    else if (key === 'ArrowRight' && target.matches('[aria-haspopup="true"]')) target.click();
    // The page's shortcuts would step through the run behind the menu.
    else if (isInField || (key !== 'ArrowLeft' && key !== 'ArrowRight')) return;
    event.preventDefault();
    event.stopPropagation();
  }

  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: it only handles keys that bubble from its controls
    <div
      ref={root}
      className="cluster-menu"
      data-cluster-menu={menu}
      tabIndex={-1}
      onKeyDown={onKeyDown}
    >
      {obstacle !== 'none' && Form === null && (
        <p className="hint-text">{actionTexts[lang].obstacle[obstacle]}</p>
      )}
      {openItem === null ? (
        <ItemList
          menu={menu}
          choices={choices}
          onShow={showItem}
          onChoose={choose}
          onDone={onDone}
        />
      ) : (
        <>
          <button
            type="button"
            className="cluster-menu-back"
            title={menuTexts[lang].back}
            onClick={() => showItem(null)}
          >
            {isForm(openItem) ? actionTexts[lang][openItem] : MENU_ITEMS[openItem][lang]}
          </button>
          {Form && <Form onDone={onDone} />}
          {!isForm(openItem) && (
            <TargetList
              item={MENU_ITEMS[openItem]}
              choices={choices.filter(({ item }) => item === openItem)}
              onChoose={choose}
            />
          )}
        </>
      )}
    </div>
  );
}

interface ListProps {
  readonly choices: readonly Choice[];
  readonly onChoose: (choice: Choice) => void;
}

/** An item with a single target names it and acts at once. One without any is left out. */
function ItemList({
  menu,
  choices,
  onShow,
  onChoose,
  onDone,
}: ListProps & SheetProps & { readonly onShow: (item: PageName) => void }) {
  const { store } = useOrrery();
  const lang = useOrreryState(({ view }) => view.lang);
  const cluster = useOrreryState(({ run }) => run?.input.scenario.cluster);
  const renderItem = (name: MenuItemName) => {
    const item: MenuItem = MENU_ITEMS[name];
    const own = choices.filter((choice) => choice.item === name);
    const maxRows = item.isMixed
      ? Number(name === 'untaint')
      : item.section === 'repair'
        ? MAX_REPAIR_ROWS
        : 1;
    return (own.length <= maxRows ? own : [null]).map((only) => (
      <li key={only?.id ?? name}>
        <button
          type="button"
          data-item={name}
          aria-haspopup={only === null}
          title={only?.tooltip[lang]}
          onClick={() => (only === null ? onShow(name) : onChoose(only))}
        >
          {item[lang]} {only !== null && <small>{only.target}</small>}
        </button>
      </li>
    ));
  };
  const renderViewItem = (kind: 'apply' | 'draw') => (
    <li key={kind}>
      <button
        type="button"
        data-item={kind}
        onClick={() => {
          onDone();
          changeView(store, kind === 'draw' ? { cutting: { group: [] } } : { manifests: { kind } });
        }}
      >
        {menuTexts[lang][kind]}
      </button>
    </li>
  );
  const renderFormItem = (name: FormName) => (
    <li key={name}>
      <button type="button" data-item={name} aria-haspopup onClick={() => onShow(name)}>
        {actionTexts[lang][name]}
      </button>
    </li>
  );
  const fixedRows: Readonly<Record<string, readonly ReactNode[]>> = {
    etcd: cluster?.lab ? [] : Object.keys(ETCD_FORMS).filter(isForm).map(renderFormItem),
    more: cluster?.kube ? [renderViewItem('apply')] : [],
    network: [renderViewItem('draw')],
  };
  const names = Object.keys(MENU_ITEMS) as MenuItemName[];
  return (
    <div className="cluster-menu-sections">
      {Object.entries(MENU_SECTIONS).map(([section, title]) => {
        if (title.menu !== menu) return null;
        const rows = [
          ...(fixedRows[section] ?? []),
          ...names.filter((name) => MENU_ITEMS[name].section === section).flatMap(renderItem),
        ];
        return (
          rows.length > 0 && (
            <div key={section} data-section={section}>
              <p aria-hidden="true">{title[lang]}</p>
              <ul className="menu-list" aria-label={title[lang]}>
                {rows}
              </ul>
            </div>
          )
        );
      })}
      {menu === 'change' && cluster?.kube && (
        <div className="menu-list">
          <SkipButtons onSkip={onDone} />
        </div>
      )}
    </div>
  );
}

function TargetList({ item, choices, onChoose }: ListProps & { readonly item: MenuItem }) {
  const lang = useOrreryState(({ view }) => view.lang);
  const labels = menuTexts[lang];
  const [filter, setFilter] = useState('');
  const getText = ({ target, fullLabel }: Choice) => (item.isMixed ? fullLabel[lang] : target);
  const matches = choices.filter((choice) =>
    getText(choice).toLowerCase().includes(filter.trim().toLowerCase()),
  );
  return (
    <>
      {(choices.length > MAX_UNFILTERED_TARGETS || filter !== '') && (
        <input
          type="search"
          aria-label={labels.filter}
          placeholder={labels.filter}
          value={filter}
          onChange={({ target }) => setFilter(target.value)}
        />
      )}
      <ul className="menu-list" aria-label={item[lang]}>
        {matches.slice(0, MAX_SHOWN_TARGETS).map((choice) => (
          <li key={choice.id}>
            <button
              type="button"
              data-action={choice.name}
              title={choice.tooltip[lang]}
              onClick={() => onChoose(choice)}
            >
              {getText(choice)}
            </button>
          </li>
        ))}
      </ul>
      {matches.length === 0 && <p className="hint-text">{labels.noMatch}</p>}
      {matches.length > MAX_SHOWN_TARGETS && (
        <p className="hint-text">{labels.more(matches.length - MAX_SHOWN_TARGETS)}</p>
      )}
    </>
  );
}
