import { useEffect, useRef, useState } from 'react';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { placePopover, useLightDismiss } from '../../hooks/usePopover';
import { getActionObstacle } from '../../store/actionSelectors';
import { parseSelection } from '../../store/selection';
import { select } from '../../store/store';
import { FollowButton } from '../follow/FollowButton';
import { canFollow } from '../follow/followObject';
import { listEntityChoices, resolveTargetIds } from './choices';
import { listenForLongPress } from './longPress';
import { actionTexts } from './texts';
import { usePresentObjects } from './usePresentObjects';

interface MenuAnchor {
  readonly id: string;
  readonly x: number;
  readonly y: number;
}

/**
 * A right click or a long press on an entity in a panel selects it and shows its actions at the
 * pointer.
 */
export function ContextMenu() {
  const { session, store } = useOrrery();
  const lang = useOrreryState(({ view }) => view.lang);
  const isDisabled = useOrreryState((state) => getActionObstacle(state) !== 'none');
  const [anchor, setAnchor] = useState<MenuAnchor | null>(null);
  const objects = usePresentObjects(anchor !== null);
  const menu = useRef<HTMLUListElement>(null);

  useEffect(() => {
    const stage = document.getElementById('stage');
    if (stage === null) return;
    /** Returns whether the target has a menu. */
    function openMenu({ target, clientX, clientY }: MouseEvent): boolean {
      const mark = target instanceof Element ? target.closest('[data-entity]') : null;
      const id = mark?.getAttribute('data-entity') ?? '';
      const state = store.getState();
      if (mark === null || getActionObstacle(state) !== 'none') return false;
      if (listEntityChoices(state.instant.objects, id).length === 0 && !canFollow(id)) return false;
      select(store, parseSelection(resolveTargetIds(state.instant.objects, id)[0] ?? id));
      // The keyboard's menu key reports no pointer position.
      const { left, bottom } = mark.getBoundingClientRect();
      const isFromKeyboard = clientX === 0 && clientY === 0;
      setAnchor({ id, x: isFromKeyboard ? left : clientX, y: isFromKeyboard ? bottom : clientY });
      return true;
    }
    const listeners = new AbortController();
    const { signal } = listeners;
    stage.addEventListener('contextmenu', (event) => openMenu(event) && event.preventDefault(), {
      signal,
    });
    // WebKit also sends a click for the press that opened the menu. Any later press outside the
    // menu closes it before its click.
    const ignoreOpeningClick = (event: MouseEvent) => {
      const list = menu.current;
      if (list?.matches(':popover-open') && !event.composedPath().includes(list))
        event.stopPropagation();
    };
    stage.addEventListener('click', ignoreOpeningClick, { capture: true, signal });
    listenForLongPress(stage, openMenu, signal);
    return () => listeners.abort();
  }, [store]);

  useEffect(() => {
    const list = menu.current;
    if (anchor === null || list === null) return;
    if (!list.matches(':popover-open')) list.showPopover();
    placePopover(list, anchor, 8);
    list.querySelector('button')?.focus();
  }, [anchor]);
  useLightDismiss(menu, anchor !== null);

  if (anchor === null) return null;
  const choices = listEntityChoices(objects, anchor.id);
  // A component's card stands for all of its instances.
  const hasManyTargets = resolveTargetIds(objects, anchor.id).length > 1;
  return (
    <ul
      ref={menu}
      // An automatic popover would close when the press that opened it ends.
      popover="manual"
      className="menu-list pointer-menu"
      aria-label={actionTexts[lang].chooseTarget}
      data-menu={anchor.id}
      onToggle={({ newState }) => newState === 'closed' && setAnchor(null)}
    >
      {choices.map((choice) => (
        <li key={choice.id}>
          <button
            type="button"
            title={choice.tooltip[lang]}
            disabled={isDisabled}
            onClick={() => {
              menu.current?.hidePopover();
              void session.act(choice.actions);
            }}
          >
            {choice.label[lang]}
            {hasManyTargets && <small> {choice.target}</small>}
          </button>
        </li>
      ))}
      {canFollow(anchor.id) && (
        <li>
          <FollowButton id={anchor.id} />
        </li>
      )}
    </ul>
  );
}
