/** For a lab's debrief: the chains of causes as they were when the student's work began. */

import { usePlayerQuery } from '../../hooks/queryHooks';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { askWhy } from '../../store/actions/diagnosis';
import { ChainList } from './ChainList';
import { useCauseTexts } from './causeTexts';

export default function StartingCauses({ at }: { readonly at: number }) {
  const { texts } = useCauseTexts();
  // A student can give up while the lab's setup is still being computed.
  const hasStarted = useOrreryState(({ run, instant }) => run !== null && instant.at >= at);
  const problems = usePlayerQuery('problems', hasStarted ? { at, reveals: true } : null, `${at}`);
  // A lab that asks for something new starts with a healthy cluster.
  if (!problems?.length) return null;
  return (
    <>
      <h2>{texts.atStart}</h2>
      {problems.map(({ id }) => (
        <StartingChain key={id} subject={`task/${id}`} at={at} />
      ))}
    </>
  );
}

function StartingChain({ subject, at }: { readonly subject: string; readonly at: number }) {
  const { store } = useOrrery();
  const { texts } = useCauseTexts();
  const chain = usePlayerQuery('why', { subject, at, reveals: true }, `${at} ${subject}`);
  const isInWhyTab = useOrreryState(
    ({ view, diagnosis }) => view.dock === 'why' && diagnosis.question?.subject === subject,
  );
  if (!chain) return null;
  if (isInWhyTab) return <p className="starting-chain">{texts.inWhyTab}</p>;
  return (
    <div className="starting-chain">
      <ChainList links={chain.links} />
      <button
        type="button"
        className="btn"
        onClick={() => askWhy(store, subject, { at, isPinned: true })}
      >
        {texts.showOnMap}
      </button>
    </div>
  );
}
