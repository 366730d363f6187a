/**
 * Shown after a lab: the chain of causes of the lab's fault, at the time the student's work began.
 */

import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { useRunQuery } from '../../hooks/useRunQuery';
import { askWhy } from '../../store/actions/diagnosis';
import { ChainList } from './ChainList';
import { useCauseTexts } from './causeTexts';

/** The special subject for which the `why` query explains the fault that the lab asks to fix. */
const SUBJECT = 'task';

export default function StartingCauses({ at }: { readonly at: number }) {
  const { store } = useOrrery();
  const { texts } = useCauseTexts();
  // A student can give up while the lab's setup is still being computed.
  const hasStarted = useOrreryState(({ run, instant }) => run !== null && instant.at >= at);
  const request = hasStarted ? { subject: SUBJECT, at, reveals: true } : null;
  const chain = useRunQuery('why', request, { position: null, ignoresActions: true }).data;
  const isInWhyTab = useOrreryState(
    ({ view, diagnosis }) => view.dock === 'why' && diagnosis.question?.subject === SUBJECT,
  );
  // There are no causes in a lab that starts healthy and asks the student to build something.
  if (!chain?.links.length) return null;
  return (
    <>
      <h2>{texts.atStart}</h2>
      {isInWhyTab ? (
        <p className="starting-chain">{texts.inWhyTab}</p>
      ) : (
        <div className="starting-chain">
          <ChainList links={chain.links} />
          <button
            type="button"
            className="btn"
            onClick={() => askWhy(store, SUBJECT, { at, isPinned: true })}
          >
            {texts.showOnMap}
          </button>
        </div>
      )}
    </>
  );
}
