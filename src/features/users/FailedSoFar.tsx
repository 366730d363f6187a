import './users.css';
import { useOrreryState } from '../../hooks/useOrrery';
import { chartTexts } from '../../views/metrics/chartTexts';
import { useUserTotals } from './useUserTotals';

/** The number of users' requests that have failed up to the cursor. */
export function FailedSoFar() {
  const texts = chartTexts[useOrreryState(({ view }) => view.lang)];
  const { services, failed } = useUserTotals();
  if (services.length === 0) return null;
  return (
    <p className="failed-so-far" data-failed={failed}>
      {texts.failedSoFar(failed)}
    </p>
  );
}
