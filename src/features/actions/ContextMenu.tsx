import { useEffect, useRef, useState } from 'react';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { getCssZoom } from '../../hooks/useSize';
import { getActionObstacle } from '../../store/actionSelectors';
import { parseSelection } from '../../store/selection';
import { select } from '../../store/store';
import { actionBarTexts } from './texts';
import { getEntityActions, getToolbarActions } from './useTarget';

interface MenuAnchor {
  readonly id: string;
  readonly x: number;
  readonly y: number;
}

/**
 * Right-clicking an entity in a panel selects it and shows the toolbar's actions for it at the
 * pointer.
 */
export function ContextMenu() {
  const { store, session } = useOrrery();
  const lang = useOrreryState(({ view }) => view.lang);
  const objects = useOrreryState(({ instant }) => instant.objects);
  const isDisabled = useOrreryState((state) => getActionObstacle(state) !== 'none');
  const [anchor, setAnchor] = useState<MenuAnchor | null>(null);
  const menu = useRef<HTMLUListElement>(null);

  useEffect(() => {
    const stage = document.getElementById('stage');
    function onContextMenu(event: MouseEvent): void {
      const { target, clientX, clientY } = event;
      const mark = target instanceof Element ? target.closest('[data-entity]') : null;
      const id = mark?.getAttribute('data-entity') ?? '';
      const state = store.getState();
      if (mark === null || getActionObstacle(state) !== 'none') return;
      if (getEntityActions(getToolbarActions(state.instant.objects), id).length === 0) return;
      event.preventDefault();
      select(store, parseSelection(id));
      // The keyboard's menu key reports no pointer position.
      const { left, bottom } = mark.getBoundingClientRect();
      const isFromKeyboard = clientX === 0 && clientY === 0;
      setAnchor({ id, x: isFromKeyboard ? left : clientX, y: isFromKeyboard ? bottom : clientY });
    }
    stage?.addEventListener('contextmenu', onContextMenu);
    return () => stage?.removeEventListener('contextmenu', onContextMenu);
  }, [store]);

  useEffect(() => {
    const list = menu.current;
    if (anchor === null || list === null) return;
    list.showPopover();
    const { width, height } = list.getBoundingClientRect();
    list.style.left = `${Math.min(anchor.x, window.innerWidth - width - 8) / getCssZoom(list)}px`;
    list.style.top = `${Math.min(anchor.y, window.innerHeight - height - 8) / getCssZoom(list)}px`;
    list.querySelector('button')?.focus();
  }, [anchor]);

  if (anchor === null) return null;
  const tools = getEntityActions(getToolbarActions(objects), anchor.id);
  return (
    <ul
      ref={menu}
      popover="auto"
      className="menu-list pointer-menu"
      aria-label={actionBarTexts[lang].chooseTarget}
      data-menu={anchor.id}
      onToggle={({ newState }) => newState === 'closed' && setAnchor(null)}
    >
      {tools
        .filter(({ toolbarButton }) => toolbarButton.disabledReason === null)
        .map(({ id, toolbarButton, action }) => (
          <li key={id}>
            <button
              type="button"
              title={toolbarButton.tooltip[lang]}
              disabled={isDisabled}
              onClick={() => {
                menu.current?.hidePopover();
                void session.act([action]);
              }}
            >
              {toolbarButton.label[lang]}
            </button>
          </li>
        ))}
    </ul>
  );
}
