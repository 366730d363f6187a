import { type CSSProperties, useEffect, useId, useState } from 'react';
import type { EventView } from '../../components/contract';
import type { Lang } from '../../i18n/text';
import type { Queries } from '../../player/types';
import { formatTime } from '../../ui/axis';
import type { Layout } from './layout';
import { nameOfSign, type Sign } from './signs';
import { branchOf, eventOf, signOf, type Target } from './targets';
import { texts } from './texts';

interface Props {
  readonly target: Target;
  readonly drawn: Layout;
  readonly signs: readonly Sign[];
  readonly lang: Lang;
  readonly onDescribe: ((id: number) => Promise<EventAnswer | null>) | undefined;
  onEnter(): void;
  onLeave(): void;
}

const WIDTH = 380;

/** Floats above the timeline, inside the window: it takes no room and covers no other mark. */
export function HoverCard(props: Props) {
  const { target, drawn, signs, lang, onEnter, onLeave } = props;
  const id = useId();
  useDescription(id);
  const mark = drawn.marks[drawn.holders.get(eventOf(target) ?? -1) ?? -1];
  const sign = signOf(target, signs);
  const ghost = drawn.ghosts.find(({ name }) => name === branchOf(target));
  const x = mark === undefined ? (sign?.x ?? ghost?.left) : mark.x + mark.width / 2;
  if (x === undefined) return null;
  const width = Math.min(WIDTH, drawn.width);
  const place: CSSProperties = {
    left: Math.max(0, Math.min(drawn.width - width, x - width / 2)),
    bottom: drawn.frame.height + 4,
    width,
  };
  return (
    <div className="tl-card" style={place}>
      <div id={id} role="tooltip" onPointerEnter={onEnter} onPointerLeave={onLeave}>
        {mark !== undefined && (
          <EventLines event={mark.event} count={mark.count} {...props} key={mark.event.id} />
        )}
        {sign !== null && <span>{nameOfSign(sign, lang)}</span>}
        {ghost !== undefined && <span>{texts[lang].ghost(ghost.name, ghost.label)}</span>}
      </div>
    </div>
  );
}

interface EventProps extends Props {
  readonly event: EventView;
  readonly count: number;
}

function EventLines({ event, count, lang, onDescribe }: EventProps) {
  const [message, setMessage] = useState<EventMessage | null>(null);
  useEffect(() => {
    let isCurrent = true;
    onDescribe?.(event.id).then(
      (heard) => isCurrent && setMessage(heard === null ? null : messageOf(heard)),
      // Without an answer the label has to do; a broken run says so itself.
      () => undefined,
    );
    return () => {
      isCurrent = false;
    };
  }, [event.id, onDescribe]);
  const words = texts[lang];
  return (
    <>
      <code lang="en">{event.label}</code>
      <span>
        {formatTime(event.at)}
        {' · '}
        {words.event(event.id)}
        {count > 1 && ` · ${words.more(count - 1)}`}
      </span>
      {message !== null && (
        <div className="tl-message" lang="en" data-message={event.id}>
          <p>{message.head}</p>
          <code>{message.body}</code>
          {message.reasons.length > 0 && (
            <code className="tl-reasons">{message.reasons.join('\n')}</code>
          )}
        </div>
      )}
    </>
  );
}

/** What has the focus is described by the card. */
function useDescription(id: string): void {
  useEffect(() => {
    const focused = document.activeElement?.closest('[data-layer] [role="button"]');
    focused?.setAttribute('aria-describedby', id);
    return () => focused?.removeAttribute('aria-describedby');
  }, [id]);
}

/** What the player says of an event. */
export type EventAnswer = Pick<NonNullable<Queries['event']['answer']>, 'event' | 'body' | 'notes'>;

/** Fields worth naming before the body, in this order; ends of the way come first. */
const NAMED = ['term', 'index', 'logTerm', 'commit', 'reason'] as const;

interface EventMessage {
  /** `AppResp  e5 → e1  term 4  index 104` */
  readonly head: string;
  readonly body: string;
  /** What was decided in it, one line each. */
  readonly reasons: readonly string[];
}

/** An event in its own words: nothing is translated, nothing rounded. */
export function messageOf({ event, body, notes }: EventAnswer): EventMessage {
  const outer = isRecord(body) ? body : {};
  // What was dropped is a message in an envelope.
  const inner = isRecord(outer.message) ? outer.message : outer;
  const type = [outer.type, inner === outer ? undefined : inner.type].filter(isPlain).join(' ');
  const [to, from] = event.entities;
  // Where the body does not name both ends, the event does: the receiver first.
  const ends = isPlain(inner.from) && isPlain(inner.to) ? [inner.from, inner.to] : [from, to];
  const way = ends.filter(isPlain).join(' → ');
  const fields = NAMED.flatMap((name) => {
    const value = inner[name] ?? outer[name];
    return isPlain(value) ? [`${name} ${value}`] : [];
  });
  return {
    head: [type, way, ...fields].filter((part) => part !== '').join(' · '),
    body: typeof body === 'string' ? body : (JSON.stringify(body) ?? String(body)),
    reasons: notes.map(reasonOf),
  };
}

function reasonOf(note: unknown): string {
  if (!isRecord(note) || !isPlain(note.reason)) return JSON.stringify(note) ?? String(note);
  const about = isPlain(note.about) ? ` ${note.about}` : '';
  return `${note.reason}${about} ${JSON.stringify(note.data) ?? ''}`.trim();
}

function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

function isPlain(value: unknown): value is string | number {
  return typeof value === 'string' || typeof value === 'number';
}
