/** At the top of the inspector: what is wrong with the selected object, and its root causes. */

import './why.css';
import { useMemo } from 'react';
import { CodeText } from '../../components/LabText';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { useRunQuery } from '../../hooks/useRunQuery';
import { COMPONENT_NAMES, getComponentId } from '../../sim/node/topology';
import { askWhy } from '../../store/actions/diagnosis';
import { useCauseTexts } from './causeTexts';

export default function CauseSummary({ id }: { readonly id: string }) {
  const { store, labRules } = useOrrery();
  const { lang, texts } = useCauseTexts();
  const problems = useOrreryState(({ diagnosis }) => diagnosis.problems);
  const subject = toSubject(id);
  // Computing a chain of causes may simulate the run again, so the query is repeated only when the
  // problems have changed.
  const problemsKey = useMemo(() => JSON.stringify(problems), [problems]);
  // In a lab, the query returns null unless `reveals` is set.
  const { data: chain } = useRunQuery(
    'why',
    { subject, reveals: labRules !== undefined },
    { position: () => problemsKey },
  );
  if (chain?.verdict !== 'explained' && chain?.verdict !== 'unknown') return null;
  const { links } = chain;
  // The first link is the symptom, and a link with an `origin` is a root cause. The summary shows
  // those, and the link that each root cause explains (its `parent`).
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

/**
 * Maps a selected id to the one that problems are reported for: a kubelet to its machine, and a
 * container to the control plane component in it, or else to its machine.
 */
function toSubject(id: string): string {
  const [kind, node = '', name] = id.split('/');
  if (kind === 'kubelet') return `machine/${node}`;
  if (kind !== 'container') return id;
  const component = COMPONENT_NAMES.find((candidate) => candidate === name);
  return component ? getComponentId(component, node) : `machine/${node}`;
}
