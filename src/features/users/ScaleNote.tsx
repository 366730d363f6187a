import './users.css';
import { describeStandsFor } from '../../explain/standsFor';
import { useOrreryState } from '../../hooks/useOrrery';

/** Says that a worker or an object stands for many, if the scenario multiplies any. */
export function ScaleNote() {
  const lang = useOrreryState(({ view }) => view.lang);
  const standsFor = useOrreryState(({ run }) => run?.input.scenario.cluster.kube?.standsFor);
  const phrases = standsFor ? describeStandsFor(standsFor).map((text) => text[lang]) : [];
  if (phrases.length === 0) return null;
  const text = phrases.join(' · ');
  return (
    <p className="scale-note" title={text}>
      {text}
    </p>
  );
}
