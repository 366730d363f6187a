import { type RefObject, useEffect, useLayoutEffect, useState } from 'react';
import type { Values } from '../../components/explanation';
import { sayRefusal } from '../../explain/refusalWords';
import type { Queries } from '../../player/types';
import type { Size } from '../../scenario/panel';
import { obstacleToActing } from '../../store/acting';
import { askedOf, clientOf, membersOf } from '../../store/selectors';
import { select } from '../../store/store';
import { useAnswer } from '../../ui/asking';
import { termOfKind } from '../../ui/glossary';
import { useOrrery, useOrreryState } from '../../ui/orrery';
import { texts as whyTexts } from '../../ui/whyTexts';
import type { Rect } from './hanging';
import { texts } from './lessonTexts';
import { thingAt } from './Options';
import { useAsked, useScreen, useWatching } from './watching';

interface Props {
  readonly selection: string;
  readonly stage: RefObject<HTMLElement | null>;
  readonly size: Size;
}

/** Why a thing is as it is: one reason, and the way to everything else that is known of it. */
export default function LessonCard({ selection, stage, size }: Props) {
  const { store, session, box } = useOrrery();
  const { screening, moves } = useWatching();
  const lang = useOrreryState(({ view }) => view.lang);
  const titles = useOrreryState(({ run }) => run?.input.scenario.titles);
  const topic = useOrreryState(({ run }) => run?.input.scenario.topic);
  const at = useScreen(({ shot }) => shot?.at ?? 0);
  const step = useScreen(({ shot }) => shot?.step ?? 0);
  // How it once got its node is not what one asks of a pod that ends.
  const isLeaving = useScreen(({ shot }) => {
    const one = shot?.objects.get(selection);
    return one?.kind === 'pod' && one.isEnding;
  });
  // The run is asked where the film stands, and the film waits meanwhile.
  useEffect(() => {
    screening.pause();
    session.step({ at, step });
  }, [screening, session, at, step]);
  const isThere = useOrreryState(
    ({ instant, playback }) =>
      instant.at === at && (playback.state === 'paused' || playback.state === 'atEnd'),
  );
  const about = useOrreryState(({ instant, run }) => {
    const client = clientOf(instant.objects, selection);
    return client === null || run === null
      ? selection
      : (askedOf(client, membersOf(instant.objects), run.timeline, instant.event) ?? selection);
  });
  const answer = useAnswer(
    'explain',
    isThere ? { selection: about } : null,
    `${about} ${at} ${step}`,
  );
  const [place, setPlace] = useState<{ card: Pick<Rect, 'x' | 'y'>; line: string } | null>(null);
  useLayoutEffect(() => {
    const { current } = stage;
    if (current === null) return;
    // Back from Explore, the card is there before the figure is.
    const drawing = new MutationObserver(look);
    function look(): void {
      const thing = thingAt(current, selection);
      if (thing !== null) drawing.disconnect();
      setPlace(thing === null ? null : besides(thing, size));
    }
    drawing.observe(current, { childList: true, subtree: true });
    look();
    return () => drawing.disconnect();
  }, [stage, selection, size]);
  // What nobody decided has no reason; then the card says in words what the picture shows.
  const label = stage.current
    ?.querySelector(`[data-entity="${selection}"]`)
    ?.getAttribute('aria-label');
  const canAct = useOrreryState((state) => obstacleToActing(state) === 'none');
  const running = useOrreryState(
    ({ instant }) =>
      membersOf(instant.objects).find(({ id, status }) => id === selection && status === 'running')
        ?.name,
  );
  // While the run shows the answer to a question, a what-if would tell it first.
  const isAnswering = useAsked()?.state === 'answering';
  // A draft's lesson in its box has no Explore to go to.
  const stoppable = canAct && !isAnswering && box === undefined ? (running ?? null) : null;
  function whatIf(supposed: string): void {
    select(store, null);
    screening.screen.setState({ supposed });
  }
  if (answer === undefined) return null;
  const words = texts[lang];
  const why = whyTexts[lang];
  // kubectl leaves this namespace out as well.
  const own = selection.slice(selection.indexOf('/') + 1).replace(/^default\//, '');
  // Whatever the picture calls a client, the card does as well.
  const called = (value: string) => titles?.[`client/${value}`]?.[lang] ?? value;
  const named = (values: Values): Values =>
    Object.fromEntries(
      Object.entries(values).map(([key, value]) => [
        key,
        typeof value === 'string' ? called(value) : value,
      ]),
    );
  const name = called(own);
  // Why a pod is on its node takes scores, which are lessons of their own.
  const isOpen = topic === 'scheduler' || !selection.startsWith('pod/');
  const found = isOpen && !isLeaving ? answer : null;
  const said =
    found === null ? (label ?? why.nothing) : why.sentence[found.code](named(found.values));
  const reason = found === null ? null : reasonOf(found.reasons, own);
  const term = found === null ? termOfKind(selection) : null;
  return (
    <>
      {place !== null && place.line !== '' && (
        <svg className="lines" width={size.width} height={size.height} aria-hidden="true">
          <path d={place.line} className="to-card" />
        </svg>
      )}
      <section
        className="why-card"
        aria-label={name}
        aria-live="polite"
        style={place === null ? undefined : { left: place.card.x, top: place.card.y }}
      >
        {said !== term?.name[lang] && (
          <p>
            {said.startsWith(name) ? (
              <>
                <b>{name}</b>
                {said.slice(name.length)}
              </>
            ) : (
              said
            )}
          </p>
        )}
        {reason !== null && (
          <p>
            {reason.who} {why.reason[reason.code](reason.values, reason.refusal)}
          </p>
        )}
        {term !== null && (
          <p>
            {term.name[lang]}: {term.does[lang]}
          </p>
        )}
        <p className="ways">
          {stoppable !== null && (
            <button type="button" className="link" onClick={() => whatIf(stoppable)}>
              {words.whatIf}
            </button>
          )}
          {/* A line, a zone or an empty place has no inside. */}
          {selection.includes('/') && !selection.startsWith('zone/') && (
            <button type="button" className="link" onClick={() => moves.explore(selection)}>
              {words.inside(selection.startsWith('event/') ? '' : name)}
            </button>
          )}
          <button type="button" className="link" onClick={() => select(store, null)}>
            {words.closeCard}
          </button>
        </p>
      </section>
    </>
  );
}

type Reasons = NonNullable<Queries['explain']['answer']>['reasons'];

/** One is enough here: the thing's own, if there is one, with everybody of whom the same is true. */
function reasonOf(reasons: Reasons, name: string) {
  const main = reasons.find(({ values }) => values.member === name) ?? reasons[0];
  if (main === undefined) return null;
  const same = reasons.filter(({ code }) => code === main.code);
  const isAlike = new Set(
    same.map(({ values: { member: _, ...rest }, refusal }) =>
      JSON.stringify([rest, refusal && sayRefusal(refusal, 'en')]),
    ),
  );
  const who =
    isAlike.size === 1
      ? same
          .map(({ values }) => values.member)
          .sort()
          .join(', ')
      : String(main.values.member ?? name);
  return { who, code: main.code, values: main.values, refusal: main.refusal };
}

const CARD = { width: 320, height: 144, away: 44, edge: 32 };

/** Right of the thing, or left of it where there is no room; on a phone the style sheet has a place for it. */
function besides(
  thing: Rect,
  { width, height }: Size,
): { card: { x: number; y: number }; line: string } | null {
  if (width < 640) return null;
  const right = thing.x + thing.width + CARD.away;
  const isRight = right + CARD.width + 16 <= width;
  const x = isRight ? right : Math.max(16, thing.x - CARD.away - CARD.width);
  const y = Math.min(
    Math.max(CARD.edge, thing.y - CARD.height + thing.height / 4),
    height - CARD.height - CARD.edge,
  );
  const from = isRight ? x : x + CARD.width;
  const edge = isRight ? thing.x + thing.width : thing.x;
  const middle = { x: thing.x + thing.width / 2, y: thing.y + thing.height / 2 };
  // To the rim of a round thing, and close enough to that of any other.
  const to = { x: middle.x + (edge - middle.x) * 0.7, y: middle.y - (thing.height / 2) * 0.7 };
  return { card: { x, y }, line: `M${from} ${y + CARD.height * 0.8}L${to.x} ${to.y}` };
}
