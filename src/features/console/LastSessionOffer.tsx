import { useMemo } from 'react';
import { useOrreryState } from '../../hooks/useOrrery';
import { getSessionCluster, hasOwnBranch, readLastSession } from '../share/lastSession';
import { consoleTexts } from './consoleTexts';

/** Leads from an untouched playground to the work that was last done in it, in any tab. */
export function LastSessionOffer() {
  const lang = useOrreryState(({ view }) => view.lang);
  const cluster = useOrreryState((state) =>
    hasOwnBranch(state) ? null : getSessionCluster(state),
  );
  const saved = useMemo(() => (cluster === null ? null : readLastSession(cluster)), [cluster]);
  if (saved === null) return null;
  const labels = consoleTexts[lang];
  const date = new Date(saved.savedAt).toLocaleString(lang, {
    dateStyle: 'medium',
    timeStyle: 'short',
  });
  return (
    <a className="tty-continue" href={saved.link}>
      <b>{labels.continueSession}</b> {labels.sessionSummary(saved.commands, date)}
    </a>
  );
}
