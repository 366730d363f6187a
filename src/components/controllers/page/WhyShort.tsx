import './course.css';
import { select } from '../../../store/store';
import { useAsked } from '../../../ui/asking';
import { EntityLink } from '../../../ui/card';
import { part } from '../../../ui/later';
import { printTime } from '../../../ui/narration';
import { useOrrery, useOrreryState } from '../../../ui/orrery';
import { sentenceOf, texts } from './courseTexts';

const AddVolume = part(async () => ({
  default: (await import('../../storage/page/DisksPanel')).AddVolume,
}));

/** "Why 0/3?" on a workload's card: one sentence, then each object on the way in its own words. */
export default function WhyShort({ id }: { readonly id: string }) {
  const { store, session } = useOrrery();
  const say = texts[useOrreryState(({ view }) => view.lang)];
  const why = useAsked('whyShort', { id }, 'own');
  if (why?.id !== id) return null;
  const { troubles = [] } = why;
  function goTo(event: number): void {
    select(store, { kind: 'event', id: event });
    session.step({ step: event + 1 });
  }
  return (
    <section className="why-short" data-why={why.cause}>
      <h3>{say.why(why)}</h3>
      <p className="verdict">{sentenceOf(why, say)}</p>
      {why.cause === 'claimUnbound' && <AddVolume id={why.links.at(-1)?.id ?? ''} />}
      <ol>
        {why.links.map(({ id: to, type, name, gist, lines, since }) => (
          <li key={to}>
            <div>
              <span>
                {type} <b>{gist}</b>
              </span>
              {since !== null && (
                <button
                  type="button"
                  className="link mono"
                  aria-label={say.goTo(printTime(since.at), name)}
                  onClick={() => goTo(since.event)}
                >
                  {printTime(since.at)}
                </button>
              )}
            </div>
            <EntityLink id={to}>{name}</EntityLink>
            {lines.map((line) => (
              <code key={line} lang="en">
                {line}
              </code>
            ))}
          </li>
        ))}
      </ol>
      {troubles.map((one, i) => {
        const alike = one.count > 1 ? say.alike(one.count - 1) : '';
        return (
          <p key={one.cause}>
            {i > 0 && (
              <button
                type="button"
                className="link"
                onClick={() => select(store, { kind: 'entity', id: one.id })}
              >
                {sentenceOf(one, say)}
              </button>
            )}{' '}
            {alike}
          </p>
        );
      })}
    </section>
  );
}
