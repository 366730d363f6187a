import { useEffect, useRef, useState } from 'react';
import { obstacleToActing } from '../../store/acting';
import { selectionOfName } from '../../store/selection';
import { select } from '../../store/store';
import { useOrrery, useOrreryState } from '../../ui/orrery';
import { zoomAt } from '../../ui/size';
import { texts } from './texts';
import { toolOffers, toolsFor } from './useTarget';

interface Place {
  readonly id: string;
  readonly x: number;
  readonly y: number;
}

/** A right click on something in a panel selects it, and offers at the pointer what the toolbar offers for it. */
export function PointerMenu() {
  const { store, session } = useOrrery();
  const lang = useOrreryState(({ view }) => view.lang);
  const objects = useOrreryState(({ instant }) => instant.objects);
  const isOff = useOrreryState((state) => obstacleToActing(state) !== 'none');
  const [place, setPlace] = useState<Place | null>(null);
  const menu = useRef<HTMLUListElement>(null);

  useEffect(() => {
    const stage = document.getElementById('stage');
    function onContextMenu(event: MouseEvent): void {
      const { target, clientX, clientY } = event;
      const mark = target instanceof Element ? target.closest('[data-entity]') : null;
      const id = mark?.getAttribute('data-entity') ?? '';
      const state = store.getState();
      if (mark === null || obstacleToActing(state) !== 'none') return;
      if (toolsFor(toolOffers(state.instant.objects), id).length === 0) return;
      event.preventDefault();
      select(store, selectionOfName(id));
      // The keyboard's own key for it knows no pointer.
      const { left, bottom } = mark.getBoundingClientRect();
      const isByKey = clientX === 0 && clientY === 0;
      setPlace({ id, x: isByKey ? left : clientX, y: isByKey ? bottom : clientY });
    }
    stage?.addEventListener('contextmenu', onContextMenu);
    return () => stage?.removeEventListener('contextmenu', onContextMenu);
  }, [store]);

  useEffect(() => {
    const list = menu.current;
    if (place === null || list === null) return;
    list.showPopover();
    const { width, height } = list.getBoundingClientRect();
    list.style.left = `${Math.min(place.x, window.innerWidth - width - 8) / zoomAt(list)}px`;
    list.style.top = `${Math.min(place.y, window.innerHeight - height - 8) / zoomAt(list)}px`;
    list.querySelector('button')?.focus();
  }, [place]);

  if (place === null) return null;
  const tools = toolsFor(toolOffers(objects), place.id);
  return (
    <ul
      ref={menu}
      popover="auto"
      className="menu-list pointer-menu"
      aria-label={texts[lang].choose}
      data-menu={place.id}
      onToggle={({ newState }) => newState === 'closed' && setPlace(null)}
    >
      {tools
        .filter(({ tool }) => tool.because === null)
        .map(({ id, tool, action }) => (
          <li key={id}>
            <button
              type="button"
              title={tool.does[lang]}
              disabled={isOff}
              onClick={() => {
                menu.current?.hidePopover();
                void session.act([action]);
              }}
            >
              {tool.label[lang]}
            </button>
          </li>
        ))}
    </ul>
  );
}
