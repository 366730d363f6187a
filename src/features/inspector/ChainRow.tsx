/** Shows the selected event's causal chain as breadcrumbs. */

import '../../views/cards/why.css';
import { useState } from 'react';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { useRunQuery } from '../../hooks/useRunQuery';
import type { EventView } from '../../sim/cluster/contract';
import { changeView } from '../../store/store';
import { whyTexts } from '../../views/cards/whyTexts';
import {
  goToEvent,
  selectVisibleChain,
  walkToCause,
  walkToEffect,
} from '../playback/chainNavigation';

/** A longer chain shows its first and last events and a count of the rest. */
const MAX_CRUMBS = 6;

/** Events run left to right, with the run's own labels, untranslated. */
export default function ChainRow() {
  const { store, session } = useOrrery();
  const chain = useOrreryState(selectVisibleChain);
  const { lang, whyOpen } = useOrreryState(({ view }) => view);
  const [isExpanded, setExpanded] = useState(false);
  const labels = whyTexts[lang];
  if (chain === null || chain.path.length === 0) return null;
  const { path, effects, downstream } = chain;
  const isCollapsed = path.length > MAX_CRUMBS && !isExpanded;
  const head = isCollapsed ? path.slice(0, 2) : path.slice(0, -1);
  const tail = isCollapsed ? path.slice(3 - MAX_CRUMBS, -1) : [];
  const selectedEvent = path.at(-1);
  const renderCrumb = (event: EventView) => (
    <li key={event.id}>
      <button type="button" onClick={() => goToEvent(store, session, event.id)}>
        {event.label}
      </button>
    </li>
  );
  return (
    <section className="chain" aria-label={labels.chain} data-chain={chain.event}>
      <b className="chain-name">{labels.chain}</b>
      <ol className="crumbs mono">
        {head.map(renderCrumb)}
        {isCollapsed && (
          <li>
            <button type="button" className="sans" onClick={() => setExpanded(true)}>
              {labels.more(path.length - head.length - tail.length - 1)}
            </button>
          </li>
        )}
        {tail.map(renderCrumb)}
        {selectedEvent !== undefined && (
          <li
            className={selectedEvent.shape === 'error' ? 'chosen fail' : 'chosen'}
            aria-current="true"
          >
            {selectedEvent.label}
          </li>
        )}
        <li className="effects sans">
          {downstream.length === 0
            ? labels.noEffects
            : (effects[0]?.label ?? labels.effects(downstream.length))}
          {effects.length > 1 && `, ${labels.more(effects.length - 1)}`}
        </li>
      </ol>
      <span className="chain-keys">
        <button type="button" onClick={() => walkToCause(store, session)}>
          <kbd>[</kbd> {labels.cause}
        </button>
        <button type="button" onClick={() => walkToEffect(store, session)}>
          <kbd>]</kbd> {labels.effect}
        </button>
        <button
          type="button"
          aria-expanded={whyOpen}
          onClick={() => changeView(store, { whyOpen: !whyOpen })}
        >
          <kbd>Y</kbd> {labels.why}
        </button>
      </span>
      {whyOpen && <WhySentence event={chain.event} />}
    </section>
  );
}

function WhySentence({ event }: { event: number }) {
  const lang = useOrreryState(({ view }) => view.lang);
  const labels = whyTexts[lang];
  const answer = useRunQuery('explain', { selection: `event/${event}` }, { position: null }).data;
  if (answer === undefined) return <p className="why-sentence" aria-busy="true" />;
  return (
    <p className="why-sentence" role="status">
      {answer === null ? labels.noExplanation : labels.sentence[answer.code](answer.values)}{' '}
      {answer !== null && answer.because !== '' && <code lang="en">{answer.because}</code>}
    </p>
  );
}
