/** The card section that explains why something happened or did not. */

import './why.css';
import { useState } from 'react';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { useRunQuery } from '../../hooks/useRunQuery';
import { formatRunTime } from '../../player/narration';
import { select } from '../../store/store';
import { getReasonSign } from './reasonSign';
import { whyTexts } from './whyTexts';

/** Further reasons are shown on request, because a pod can have hundreds of nodes. */
const MAX_COLLAPSED_REASONS = 8;

/**
 * Shows the decision in one sentence, and each reason with its event. `selection` is in link
 * format, or `leader`.
 */
export default function WhyCard({ selection, title }: { selection: string; title?: string }) {
  const { store } = useOrrery();
  const lang = useOrreryState(({ view }) => view.lang);
  const isPaused = useOrreryState(
    ({ playback }) => playback.state === 'paused' || playback.state === 'atEnd',
  );
  const [expandedSelection, setExpandedSelection] = useState('');
  const labels = whyTexts[lang];
  const { data: answer } = useRunQuery('explain', isPaused ? { selection } : null, {
    position: ({ instant }) => (selection.startsWith('event/') ? null : instant.eventCount),
  });
  if (answer === undefined || answer === null) return null;
  const heading =
    title ??
    (answer.code === 'noLeader'
      ? labels.noLeaderTitle
      : answer.code === 'leads'
        ? labels.whoLeads
        : answer.code === 'notCommitted' || answer.code === 'ownTermRule'
          ? labels.whyNotTitle(Number(answer.values.index))
          : labels.whyTitle);
  // When collapsed, the reasons that hold come first, so they are always visible.
  const isCollapsed =
    answer.reasons.length > MAX_COLLAPSED_REASONS && expandedSelection !== selection;
  const reasons = isCollapsed
    ? answer.reasons
        .toSorted((a, b) => Number(b.holds) - Number(a.holds))
        .slice(0, MAX_COLLAPSED_REASONS)
    : answer.reasons;
  const isConclusion = answer.code === 'notCommitted' || answer.code === 'ownTermRule';
  // The reasons list each vote, so the recorded tally would only repeat them.
  const because =
    reasons.length > 0 && /^\d+ of \d+ granted$/.test(answer.because) ? '' : answer.because;
  const sentence = (
    <p className={isConclusion ? 'sum' : ''}>
      {labels.sentence[answer.code](answer.values)}{' '}
      {because !== '' && <code lang="en">{because}</code>}
    </p>
  );
  return (
    <section className="why" data-why={answer.code}>
      <h3>{heading}</h3>
      {!isConclusion && sentence}
      <ul className="reasons">
        {reasons.map((reason) => (
          <li
            key={`${reason.code} ${JSON.stringify([reason.values, reason.refusal])}`}
            data-reason={reason.code}
          >
            <ReasonSign sign={getReasonSign(reason, answer.reasons)} />
            <b translate="no">{reason.values.member}</b>
            {reason.event === null ? (
              <span>{labels.reason[reason.code](reason.values, reason.refusal)}</span>
            ) : (
              <button
                type="button"
                className="row"
                onClick={() => select(store, { kind: 'event', id: reason.event ?? 0 })}
              >
                {labels.reason[reason.code](reason.values, reason.refusal)}
              </button>
            )}
            {reason.at !== null && <time>{formatRunTime(reason.at)}</time>}
          </li>
        ))}
      </ul>
      {isCollapsed && (
        <button type="button" className="row" onClick={() => setExpandedSelection(selection)}>
          {labels.more(answer.reasons.length - MAX_COLLAPSED_REASONS)}
        </button>
      )}
      {isConclusion && sentence}
    </section>
  );
}

function ReasonSign({ sign }: { readonly sign: string }) {
  return (
    <span className={{ '✓': 'yes', '✕': 'no' }[sign]} aria-hidden="true">
      {sign}
    </span>
  );
}
