import './offline.css';
import { useContext } from 'react';
import { changeView } from '../../store/store';
import { Reload } from '../../ui/later';
import { useOrrery, useOrreryState } from '../../ui/orrery';
import { takeNewVersion } from './keeping';
import { offlineTexts } from './offlineTexts';

/** One line, which takes no focus and waits until nobody else is looking. */
export default function NewVersion() {
  const { store } = useOrrery();
  const reload = useContext(Reload);
  const words = offlineTexts[useOrreryState(({ view }) => view.lang)];
  const isInTheWay = useOrreryState(
    ({ view }) =>
      window.top !== window ||
      view.presenting !== null ||
      view.classroom !== null ||
      view.theme === 'projector',
  );
  if (isInTheWay) return null;
  return (
    <p className="new-version" role="status">
      {words.newVersion}
      <button type="button" className="quiet" onClick={() => void takeNewVersion().then(reload)}>
        {words.reload}
      </button>
      <button
        type="button"
        className="quiet"
        onClick={() => changeView(store, { hasNewVersion: false })}
      >
        {words.later}
      </button>
    </p>
  );
}
