import type { Action } from '../../actions/registry';
import { verbOf } from '../../actions/registry';
import type { ClientView, OperationView } from '../../components/client/types';
import { HAND } from '../../components/client/types';
import type { EventView, TimelineView } from '../../components/contract';
import type { Command } from '../../components/kubectl/types';
import type { UserAction } from '../../scenario/types';
import { obstacleToActing } from '../../store/acting';
import { clientOf } from '../../store/selectors';
import { printDuration, printTime } from '../../ui/narration';
import { useOrrery, useOrreryState } from '../../ui/orrery';
import { goTo } from '../inspector/walking';
import { endsWithButton, tellDone } from './branchTexts';
import { texts } from './texts';

const SECOND = 1_000_000;

/** What became of what the viewer did last, or why nothing can be done now. */
export function LastLine() {
  const { session } = useOrrery();
  const words = texts[useOrreryState(({ view }) => view.lang)];
  const obstacle = useOrreryState(obstacleToActing);
  const now = useOrreryState(({ instant }) => instant.at);
  // A lesson's task is meant to be played to the end.
  const isTask = useOrreryState(endsWithButton);
  if (obstacle === 'none' || (obstacle === 'end' && isTask)) return <Newest now={now} />;
  return (
    <p className="last-line" data-obstacle={obstacle}>
      {words.obstacle[obstacle]}
      {obstacle === 'end' && (
        <button
          type="button"
          className="link"
          onClick={() => session.step({ at: Math.max(0, now - SECOND) })}
        >
          {words.goBack}
        </button>
      )}
    </p>
  );
}

function Newest({ now }: { now: number }) {
  const { store, session } = useOrrery();
  const lang = useOrreryState(({ view }) => view.lang);
  const run = useOrreryState((state) => state.run);
  const hand = useOrreryState(({ instant }) => clientOf(instant.objects, HAND_ID));
  const kubectl = useOrreryState(({ instant }) => instant.objects.get(KUBECTL_ID));
  const words = texts[lang];
  if (run === null || run.input.actions.length === 0) return null;
  const { timeline, input } = run;
  const commands = kubectl?.kind === 'kubectl' ? kubectl.commands : [];
  const last = lastWord({ timeline, actions: input.actions, hand, commands, now });
  if (last === null) return null;
  const { event } = last;
  const when = printTime(last.at);
  return (
    <p className="last-line" data-last={last.kind}>
      <b>{words.you}</b>
      {last.kind === 'deed' ? (
        <span>{tellDone([last.action], lang, input.scenario.closing?.deeds)}</span>
      ) : (
        <Heard last={last} now={now} lang={lang} />
      )}
      {event === null ? (
        <time>{when}</time>
      ) : (
        <button type="button" className="link" onClick={() => goTo(store, session, event)}>
          <time>{when}</time>
        </button>
      )}
    </p>
  );
}

/** Machine text stays as it is. */
function Heard({
  last,
  now,
  lang,
}: {
  last: Exclude<LastWord, { kind: 'deed' }>;
  now: number;
  lang: 'en' | 'ko';
}) {
  const words = texts[lang];
  if (last.kind === 'command') {
    const { line, output, failed, endedAt } = last.command;
    return (
      <>
        <span className="mono" lang="en">
          {line}
        </span>
        {output.length > 0 ? (
          <span className={failed ? 'mono fail' : 'mono ok'} lang="en">
            {/* A page of output is for the console. */}
            {last.command.said && output.length > 1 ? `${output[0]} …` : output.join(' ')}
          </span>
        ) : (
          endedAt === null && (
            <span className="wait">{words.waiting(printDuration(now - last.at))}</span>
          )
        )}
      </>
    );
  }
  if (last.kind === 'refusal') {
    return (
      <span className="mono fail" lang="en">
        {last.text}
      </span>
    );
  }
  const { label, member, outcome, text } = last.operation;
  const isRead = label.startsWith('get ');
  return (
    <>
      <span className="mono" lang="en">
        {label} → {member}
      </span>
      {last.kind === 'waiting' ? (
        <span className="wait">{words.waiting(printDuration(now - last.at))}</span>
      ) : isRead && outcome === 'ok' && text === '' ? (
        <span className="ok">{words.noValue}</span>
      ) : (
        <span className={outcome === 'ok' ? 'mono ok' : 'mono fail'} lang="en">
          {text}
        </span>
      )}
    </>
  );
}

/** The newest thing about what the viewer did: the deed itself, an answer, or a refusal. */
type LastWord =
  | {
      readonly kind: 'deed';
      readonly at: number;
      readonly action: Action;
      readonly event: number | null;
    }
  | {
      readonly kind: 'waiting';
      readonly at: number;
      readonly operation: OperationView;
      readonly event: number | null;
    }
  | {
      readonly kind: 'answer';
      readonly at: number;
      readonly operation: OperationView;
      readonly event: number | null;
    }
  /** Of kubectl, which prints while it works. */
  | {
      readonly kind: 'command';
      readonly at: number;
      readonly command: Command;
      readonly event: number | null;
    }
  | {
      readonly kind: 'refusal';
      readonly at: number;
      readonly text: string;
      readonly event: number;
    };

interface Past {
  readonly timeline: TimelineView;
  /** What was done in the branch on the stage, ascending by time. */
  readonly actions: readonly UserAction[];
  /** The client that acts for the viewer, as it stands at the cursor. */
  readonly hand: ClientView | null;
  /** What kubectl was told until then. */
  readonly commands?: readonly Command[];
  readonly now: number;
}

const HAND_ID = `client/${HAND}`;
const KUBECTL_ID = 'kubectl/kubectl';

export function lastWord({ timeline, actions, hand, commands = [], now }: Past): LastWord | null {
  const done = actions.findLast(({ at }) => at <= now);
  if (done === undefined) return null;
  const { at, action } = done;
  const deed = deedEvent(timeline.events, done);
  const command = commands.findLast(({ since }) => since === at);
  if (command !== undefined) return { kind: 'command', at, command, event: deed?.id ?? null };
  const refused = deed === null ? null : refusalOf(timeline.events, deed, now);
  const answered = newestAnswer(hand);
  if (answered !== null && (answered.answeredAt ?? 0) >= at) {
    const answeredAt = answered.answeredAt ?? 0;
    const event = answerEvent(timeline.events, answered);
    return { kind: 'answer', at: answeredAt, operation: answered, event };
  }
  if (refused !== null)
    return { kind: 'refusal', at: refused.at, text: refused.label, event: refused.id };
  const waiting = isRequest(action)
    ? hand?.operations.findLast((one) => one.outcome === 'waiting')
    : undefined;
  if (waiting !== undefined)
    return { kind: 'waiting', at: waiting.sentAt, operation: waiting, event: deed?.id ?? null };
  return { kind: 'deed', at, action, event: deed?.id ?? null };
}

/** Something that the viewer's own client asks for, and is answered. */
function isRequest(action: Action): boolean {
  return verbOf(action).on === 'client' && 'client' in action && action.client === HAND;
}

/** Deeds of one instant stand in the trace in the order in which they were done. */
function deedEvent(events: readonly EventView[], { at }: UserAction): EventView | null {
  return (
    events.findLast((one) => one.at === at && one.lane === 'you' && one.shape === 'user') ?? null
  );
}

/** What the server objected, verbatim. */
function refusalOf(events: readonly EventView[], deed: EventView, now: number): EventView | null {
  const found = events.find(
    ({ at, lane, shape, causes }) =>
      at <= now && lane === 'you' && shape === 'error' && causes.includes(deed.id),
  );
  return found ?? null;
}

function newestAnswer(hand: ClientView | null): OperationView | null {
  let newest: OperationView | null = null;
  for (const one of hand?.operations ?? []) {
    if (one.answeredAt !== null && one.answeredAt >= (newest?.answeredAt ?? 0)) newest = one;
  }
  return newest;
}

function answerEvent(
  events: readonly EventView[],
  { answeredAt, label }: OperationView,
): number | null {
  const found = events.find(
    (one) =>
      one.at === answeredAt &&
      one.lane === 'client' &&
      one.entities.includes(HAND_ID) &&
      one.label.startsWith(`${label}:`),
  );
  return found?.id ?? null;
}
