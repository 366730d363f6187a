import type { Action } from '../../actions/registry';
import { getActionDefinition } from '../../actions/registry';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { formatFactDuration, formatRunTime } from '../../player/narration';
import type { UserAction } from '../../scenario/types';
import type { ClientView, OperationView } from '../../sim/client/types';
import { VIEWER_CLIENT } from '../../sim/client/types';
import type { EventView, TimelineView } from '../../sim/contract';
import type { KubectlCommand } from '../../sim/kubectl/types';
import { getActionObstacle } from '../../store/actionSelectors';
import { findClient } from '../../store/selectors';
import { goToEvent } from '../inspector/chainNavigation';
import { describeUserActions, isLastActionFromChallenge } from './branchTexts';
import { actionBarTexts } from './texts';

const SECOND_MICROS = 1_000_000;

/** Shows the outcome of the user's last action, or why no action is possible now. */
export function LastActionStatus() {
  const { session } = useOrrery();
  const labels = actionBarTexts[useOrreryState(({ view }) => view.lang)];
  const obstacle = useOrreryState(getActionObstacle);
  const now = useOrreryState(({ instant }) => instant.at);
  // A lesson's challenge is meant to play to the end, so reaching it is not an obstacle.
  const isChallenge = useOrreryState(isLastActionFromChallenge);
  if (obstacle === 'none' || (obstacle === 'end' && isChallenge))
    return <LatestOutcome now={now} />;
  return (
    <p className="last-action" data-obstacle={obstacle}>
      {labels.obstacle[obstacle]}
      {obstacle === 'end' && (
        <button
          type="button"
          className="link"
          onClick={() => session.step({ at: Math.max(0, now - SECOND_MICROS) })}
        >
          {labels.goBack}
        </button>
      )}
    </p>
  );
}

function LatestOutcome({ now }: { now: number }) {
  const { store, session } = useOrrery();
  const lang = useOrreryState(({ view }) => view.lang);
  const run = useOrreryState((state) => state.run);
  const userClient = useOrreryState(({ instant }) => findClient(instant.objects, USER_CLIENT_ID));
  const kubectl = useOrreryState(({ instant }) => instant.objects.get(KUBECTL_ID));
  const labels = actionBarTexts[lang];
  if (run === null || run.input.actions.length === 0) return null;
  const { timeline, input } = run;
  const commands = kubectl?.kind === 'kubectl' ? kubectl.commands : [];
  const last = getLatestOutcome({ timeline, actions: input.actions, userClient, commands, now });
  if (last === null) return null;
  const { event } = last;
  const timeText = formatRunTime(last.at);
  return (
    <p className="last-action" data-last={last.kind}>
      <b>{labels.you}</b>
      {last.kind === 'action' ? (
        <span>{describeUserActions([last.action], lang, input.scenario.summary?.actions)}</span>
      ) : (
        <OutcomeDetails last={last} now={now} lang={lang} />
      )}
      {event === null ? (
        <time>{timeText}</time>
      ) : (
        <button type="button" className="link" onClick={() => goToEvent(store, session, event)}>
          <time>{timeText}</time>
        </button>
      )}
    </p>
  );
}

/** Commands and their output are shown verbatim, untranslated. */
function OutcomeDetails({
  last,
  now,
  lang,
}: {
  last: Exclude<ActionOutcome, { kind: 'action' }>;
  now: number;
  lang: 'en' | 'ko';
}) {
  const labels = actionBarTexts[lang];
  if (last.kind === 'command') {
    const { line, output, failed, endedAt } = last.command;
    return (
      <>
        <span className="mono" lang="en">
          {line}
        </span>
        {output.length > 0 ? (
          <span className={failed ? 'mono fail' : 'mono ok'} lang="en">
            {/* Long output belongs in the console. */}
            {last.command.said && output.length > 1 ? `${output[0]} …` : output.join(' ')}
          </span>
        ) : (
          endedAt === null && (
            <span className="wait">{labels.waiting(formatFactDuration(now - last.at))}</span>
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
        <span className="wait">{labels.waiting(formatFactDuration(now - last.at))}</span>
      ) : isRead && outcome === 'ok' && text === '' ? (
        <span className="ok">{labels.keyNotFound}</span>
      ) : (
        <span className={outcome === 'ok' ? 'mono ok' : 'mono fail'} lang="en">
          {text}
        </span>
      )}
    </>
  );
}

/** The latest outcome of the user's last action: the action itself, a response, or a rejection. */
type ActionOutcome =
  | {
      readonly kind: 'action';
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
  /** A kubectl command, which prints output while it runs. */
  | {
      readonly kind: 'command';
      readonly at: number;
      readonly command: KubectlCommand;
      readonly event: number | null;
    }
  | {
      readonly kind: 'refusal';
      readonly at: number;
      readonly text: string;
      readonly event: number;
    };

interface OutcomeInput {
  readonly timeline: TimelineView;
  /** The user's actions in the current branch, sorted by time. */
  readonly actions: readonly UserAction[];
  /** The client that sends the user's requests, as of the cursor. */
  readonly userClient: ClientView | null;
  /** The kubectl commands entered up to the cursor. */
  readonly commands?: readonly KubectlCommand[];
  readonly now: number;
}

const USER_CLIENT_ID = `client/${VIEWER_CLIENT}`;
const KUBECTL_ID = 'kubectl/kubectl';

export function getLatestOutcome({
  timeline,
  actions,
  userClient,
  commands = [],
  now,
}: OutcomeInput): ActionOutcome | null {
  const lastAction = actions.findLast(({ at }) => at <= now);
  if (lastAction === undefined) return null;
  const { at, action } = lastAction;
  const actionEvent = findActionEvent(timeline.events, lastAction);
  const command = commands.findLast(({ since }) => since === at);
  if (command !== undefined)
    return { kind: 'command', at, command, event: actionEvent?.id ?? null };
  const rejection = actionEvent === null ? null : findRejection(timeline.events, actionEvent, now);
  const answeredOperation = findLatestAnsweredOperation(userClient);
  if (answeredOperation !== null && (answeredOperation.answeredAt ?? 0) >= at) {
    const answeredAt = answeredOperation.answeredAt ?? 0;
    const event = findAnswerEventId(timeline.events, answeredOperation);
    return { kind: 'answer', at: answeredAt, operation: answeredOperation, event };
  }
  if (rejection !== null)
    return { kind: 'refusal', at: rejection.at, text: rejection.label, event: rejection.id };
  const pendingOperation = isRequest(action)
    ? userClient?.operations.findLast((candidate) => candidate.outcome === 'waiting')
    : undefined;
  if (pendingOperation !== undefined)
    return {
      kind: 'waiting',
      at: pendingOperation.sentAt,
      operation: pendingOperation,
      event: actionEvent?.id ?? null,
    };
  return { kind: 'action', at, action, event: actionEvent?.id ?? null };
}

/** Whether the action is a request from the user's own client, which gets a response. */
function isRequest(action: Action): boolean {
  return (
    getActionDefinition(action).requires === 'client' &&
    'client' in action &&
    action.client === VIEWER_CLIENT
  );
}

/** Actions at the same instant appear in the trace in the order they were performed. */
function findActionEvent(events: readonly EventView[], { at }: UserAction): EventView | null {
  return (
    events.findLast(
      (candidate) => candidate.at === at && candidate.lane === 'you' && candidate.shape === 'user',
    ) ?? null
  );
}

/** Finds the error event with which the server rejected the action. */
function findRejection(
  events: readonly EventView[],
  actionEvent: EventView,
  now: number,
): EventView | null {
  const match = events.find(
    ({ at, lane, shape, causes }) =>
      at <= now && lane === 'you' && shape === 'error' && causes.includes(actionEvent.id),
  );
  return match ?? null;
}

function findLatestAnsweredOperation(userClient: ClientView | null): OperationView | null {
  let newest: OperationView | null = null;
  for (const candidate of userClient?.operations ?? []) {
    if (candidate.answeredAt !== null && candidate.answeredAt >= (newest?.answeredAt ?? 0))
      newest = candidate;
  }
  return newest;
}

function findAnswerEventId(
  events: readonly EventView[],
  { answeredAt, label }: OperationView,
): number | null {
  const match = events.find(
    (candidate) =>
      candidate.at === answeredAt &&
      candidate.lane === 'client' &&
      candidate.entities.includes(USER_CLIENT_ID) &&
      candidate.label.startsWith(`${label}:`),
  );
  return match?.id ?? null;
}
