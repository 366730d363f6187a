import type { EventView } from '../../components/contract';
import type { Queries } from '../../player/types';
import { useAnswer } from '../../ui/asking';
import { CardHead, EntityLinks, EventLinks, Why } from '../../ui/card';
import { texts } from '../../ui/cardTexts';
import { useCardSay } from '../../ui/cardWords';
import { part } from '../../ui/later';
import { printTime } from '../../ui/narration';
import { useOrrery, useOrreryState } from '../../ui/orrery';
import { shownChain } from './walking';

// Fetched with the first event of a laboratory.
const OperationPart = part(() => import('../../components/laboratory/page/OperationPart'));

/** One event, verbatim, with the decisions it led to. */
export default function EventCard({ id }: { id: number }) {
  const say = useCardSay();
  const answer = useAnswer('event', { id }, String(id));
  if (answer === undefined) return <p aria-busy="true">{say('event.loading')}</p>;
  if (answer === null) return <p>{say('event.gone', { id })}</p>;
  return <EventBody {...answer} />;
}

function EventBody({ event, causes, body, notes }: NonNullable<Queries['event']['answer']>) {
  const say = useCardSay();
  const { session } = useOrrery();
  return (
    <article data-event={event.id}>
      <CardHead
        glyph={null}
        name={event.label}
        sentence={`${say('event.title', { id: event.id })}, ${say('event.at', { time: printTime(event.at) })}`}
      />
      <button type="button" className="btn" onClick={() => session.step({ step: event.id + 1 })}>
        {say('event.go')}
      </button>
      <section>
        <h3>{say('event.entities')}</h3>
        <EntityLinks ids={event.entities} />
      </section>
      {event.entities.some((entity) => entity.startsWith('lab/')) && (
        <OperationPart event={event.id} />
      )}
      <Why selection={`event/${event.id}`} />
      <EventChain event={event} causes={causes} />
      {notes.length > 0 && (
        <section>
          <h3>{say('event.notes')}</h3>
          <pre>{notes.map(printValue).join('\n')}</pre>
        </section>
      )}
      <section>
        <h3>{say('event.body')}</h3>
        <pre>{printValue(body)}</pre>
      </section>
    </article>
  );
}

function printValue(value: unknown): string {
  return typeof value === 'string' ? value : (JSON.stringify(value, null, 2) ?? String(value));
}

/** What led straight to an event, and what came straight of it; while a question is open nothing behind it. */
function EventChain(props: { readonly event: EventView; readonly causes: readonly EventView[] }) {
  const { event, causes } = props;
  const words = texts[useOrreryState(({ view }) => view.lang)];
  const chain = useOrreryState(shownChain);
  // The chain of what was selected before may still stand for a moment.
  const own = chain?.event === event.id ? chain : null;
  return (
    <>
      <section data-causes={event.id}>
        <h3>{words.causes}</h3>
        {causes.length === 0 ? <p>{words.noCauses}</p> : <EventLinks events={causes} />}
      </section>
      {own !== null && (
        <section data-effects={event.id}>
          <h3>{words.effects}</h3>
          {own.effects.length === 0 ? (
            <p>{words.noEffects}</p>
          ) : (
            <EventLinks events={own.effects} />
          )}
          {own.downstream.length > own.effects.length && (
            <p>{words.allEffects(own.downstream.length)}</p>
          )}
        </section>
      )}
    </>
  );
}
