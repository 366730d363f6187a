import './presenting.css';
import { useCallback, useEffect } from 'react';
import { changeView } from '../../store/store';
import { togglePresenting } from '../../store/view';
import { useOrrery, useOrreryState } from '../../ui/orrery';
import { kept } from '../classroom/role';
import { type Finder, lessonCommandFor, useKeyboard } from './keymap';

/** Milliseconds that the pointer rests before it and the buttons go. */
const IDLE = 2_000;

/** Where a browser has it, Escape closes what is open before it leaves the full screen. */
interface KeyboardLock {
  readonly keyboard?: { lock(keys: readonly string[]): Promise<void>; unlock(): void };
}

const blackFor: Finder<'black'> = (typed, characters) =>
  !typed.shiftKey && lessonCommandFor(typed, characters) === 'black' ? 'black' : null;

/** While it is there the page has the whole screen, and shows its buttons only to a pointer that moves or to the focus. */
export default function Presenting() {
  const { store, session } = useOrrery();
  useEffect(() => {
    const { keyboard } = navigator as KeyboardLock;
    function onScreen(): void {
      const { view } = store.getState();
      if (document.fullscreenElement !== null || view.presenting === null) return;
      // The speaker view takes the full screen away as it opens; the next click on the wall brings it back.
      if (view.classroom === null) changeView(store, togglePresenting(view));
      else window.addEventListener('click', fill, { once: true });
    }
    kept('presenting', store.getState().view.presenting);
    document.addEventListener('fullscreenchange', onScreen);
    // A frame may not be allowed to, and an iPhone cannot: there it is presented in the window.
    function fill(): void {
      document.documentElement
        .requestFullscreen?.()
        .then(() => keyboard?.lock(['Escape']))
        .catch(() => undefined);
    }
    fill();
    return () => {
      document.removeEventListener('fullscreenchange', onScreen);
      window.removeEventListener('click', fill);
      kept('presenting', null);
      keyboard?.unlock();
      if (document.fullscreenElement) document.exitFullscreen().catch(() => undefined);
    };
  }, [store]);
  useIdle();

  // A clicker's button for a black screen sends B, which in Explore is a bookmark otherwise.
  const isExploring = useOrreryState(({ place, view }) => place.page === 'stage' && !view.isBlack);
  const black = useCallback(() => {
    session.pause();
    changeView(store, { isBlack: true });
  }, [store, session]);
  const letterKeys = useOrreryState(({ view }) => view.letterKeys);
  useKeyboard(blackFor, black, isExploring && letterKeys, 'first');
  return null;
}

function useIdle(): void {
  useEffect(() => {
    const root = document.documentElement;
    let timer: ReturnType<typeof setTimeout> | undefined;
    function wake(): void {
      root.removeAttribute('data-idle');
      clearTimeout(timer);
      timer = setTimeout(() => root.setAttribute('data-idle', ''), IDLE);
    }
    wake();
    const stirrings = ['pointermove', 'pointerdown'];
    for (const name of stirrings) window.addEventListener(name, wake);
    return () => {
      for (const name of stirrings) window.removeEventListener(name, wake);
      clearTimeout(timer);
      root.removeAttribute('data-idle');
    };
  }, []);
}
