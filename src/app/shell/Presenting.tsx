import './presenting.css';
import { useCallback, useEffect } from 'react';
import { changeView } from '../../store/store';
import { togglePresenting } from '../../store/view';
import { type Finder, lessonCommandFor, useKeyboard } from '../../ui/keymap';
import { useOrrery, useOrreryState } from '../../ui/orrery';
import { kept } from '../classroom/tabMemory';

/** Milliseconds that the pointer rests before it and the buttons go. */
const IDLE = 2_000;
/** A browser gives the full screen only in answer to one of these. */
const TOUCHES = ['click', 'keyup'];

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
      // The speaker view takes the full screen away as it opens; the next click or key on the wall brings it back.
      if (view.classroom === null) changeView(store, togglePresenting(view));
      else awaitTouch();
    }
    kept('presenting', store.getState().view.presenting);
    document.addEventListener('fullscreenchange', onScreen);
    // A frame may not be allowed to, and an iPhone cannot: there it is presented in the window.
    function awaitTouch(): void {
      for (const name of TOUCHES) window.addEventListener(name, fill);
    }
    function forget(): void {
      for (const name of TOUCHES) window.removeEventListener(name, fill);
    }
    function fill(): void {
      forget();
      document.documentElement
        .requestFullscreen?.()
        .then(() => keyboard?.lock(['Escape']))
        .catch(() => undefined);
    }
    // After a reload nobody has touched the page yet.
    if (navigator.userActivation?.isActive === false) awaitTouch();
    else fill();
    return () => {
      document.removeEventListener('fullscreenchange', onScreen);
      forget();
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
