import './offline.css';
import { useStore } from 'zustand';
import { changeView } from '../../store/store';
import { useOrrery, useOrreryState } from '../../ui/orrery';
import { keeping } from './keeping';
import { offlineTexts } from './offlineTexts';

/** Whether this browser opens the page without a network, in a few words. `isDoor` = it opens the dialog that says more. */
export default function Readiness({ isDoor = false }: { readonly isDoor?: boolean }) {
  const { store } = useOrrery();
  const words = offlineTexts[useOrreryState(({ view }) => view.lang)].readiness;
  const state = useStore(keeping);
  // The classroom file needs no network anyway.
  if (document.documentElement.dataset.site !== undefined) return null;
  const said = state === 'ready' || state === 'fetching' ? words[state] : words.not;
  return isDoor ? (
    <button
      type="button"
      className="quiet readiness"
      data-readiness={state}
      aria-haspopup="dialog"
      onClick={() => changeView(store, { offlineOpen: true })}
    >
      {said}
    </button>
  ) : (
    <span className="readiness" data-readiness={state}>
      {said}
    </span>
  );
}
