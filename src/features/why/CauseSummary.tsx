/** At the top of a card: what is wrong with its subject, and where the chain of causes ends. */

import './why.css';
import { useMemo } from 'react';
import { useBranchKey, usePlayerQuery } from '../../hooks/queryHooks';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { COMPONENT_NAMES, getComponentId } from '../../sim/node/topology';
import { askWhy } from '../../store/actions/diagnosis';
import { CodeText } from '../labs/LabText';
import { useCauseTexts } from './causeTexts';

export default function CauseSummary({ id }: { readonly id: string }) {
  const { store, labRules } = useOrrery();
  const { lang, texts } = useCauseTexts();
  const problems = useOrreryState(({ diagnosis }) => diagnosis.problems);
  const subject = toSubject(id);
  // A chain may take a replay, so it is asked for again only when the problems have changed.
  const problemsKey = useMemo(() => JSON.stringify(problems), [problems]);
  const chain = usePlayerQuery(
    'why',
    { subject, reveals: labRules !== undefined },
    `${useBranchKey()} ${subject} ${problemsKey}`,
  );
  if (chain?.verdict !== 'explained' && chain?.verdict !== 'unknown') return null;
  const { links } = chain;
  // The summary skips from the symptom to the origins, each with the finding that it explains.
  const origins = links.filter(({ origin }) => origin !== undefined);
  const isExplainedByOrigin = (index: number) => origins.some(({ parent }) => parent === index);
  const shown = links.filter(
    (link, i) => i === 0 || origins.includes(link) || isExplainedByOrigin(i),
  );
  return (
    <section className="cause-summary">
      <div>
        {shown.map(({ text, origin }, i) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: the links never move
          <p key={i}>
            <CodeText text={text[lang]} />
            {origin?.kind === 'action' && (
              <code className="cause-command">{origin.command[lang]}</code>
            )}
          </p>
        ))}
      </div>
      <button type="button" className="btn primary" onClick={() => askWhy(store, subject)}>
        {texts.why}
      </button>
    </section>
  );
}

/** The Machines view selects a component's container, and a machine by its kubelet. */
function toSubject(id: string): string {
  const [kind, node = '', name] = id.split('/');
  if (kind === 'kubelet') return `machine/${node}`;
  if (kind !== 'container') return id;
  const component = COMPONENT_NAMES.find((candidate) => candidate === name);
  return component ? getComponentId(component, node) : `machine/${node}`;
}
