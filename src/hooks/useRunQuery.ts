import { useEffect, useEffectEvent, useRef, useState } from 'react';
import { isSameJson } from '../sim/base/kernel/json';
import { isCanceled, logError, toError } from '../store/logError';
import type { State } from '../store/store';
import type { Queries, QueryName } from '../worker/protocol/types';
import type { AsyncResult } from './useAsync';
import { useOrrery, useOrreryState } from './useOrrery';
import { useThrottledState } from './useThrottledState';

export interface RunQueryOptions {
  /**
   * Selects what the answer depends on besides the run and the request. The default is the event at
   * the cursor. Null means that the answer is the same wherever the cursor is.
   */
  readonly position?: ((state: State) => string | number | boolean | null) | null;
  /** The answer depends only on the scenario and the seed, so it survives the user's actions. */
  readonly ignoresActions?: boolean;
  /**
   * Keeps the last answer until the next one arrives, to avoid flicker, and also while the request
   * is null. The answer is dropped when the user opens another link.
   */
  readonly keepsPrevious?: boolean;
  /**
   * Follows playback, with at least this much time between two queries. It implies `keepsPrevious`.
   * Without it, a repeated query waits until the question has stopped changing.
   */
  readonly intervalMs?: number;
}

export interface RunQueryResult<Q extends QueryName> extends AsyncResult<Queries[Q]['response']> {
  /** The request that `data` answers. It differs from the current one if `data` was kept. */
  readonly request: Queries[Q]['request'] | undefined;
}

/** Stepping through events with a held key is faster than this, so it sends no queries. */
const DEBOUNCE_MS = 50;

/** Everything that determines an answer. */
interface Question<Q extends QueryName> {
  readonly run: unknown;
  readonly name: Q;
  readonly request: Queries[Q]['request'];
  readonly position: unknown;
}

interface Answer<Q extends QueryName> {
  /** Null if the question changed while the query was in flight, so the answer may be outdated. */
  readonly question: Question<Q> | null;
  readonly runId: number;
  readonly linkCount: number;
  readonly request: Queries[Q]['request'];
  readonly data: Queries[Q]['response'] | undefined;
  readonly error: Error | null;
}

/**
 * Asks the worker about the open run, and asks again when the run, the request or the position
 * changes. Requests are compared by value, and null asks nothing. At most one query is in flight.
 */
export function useRunQuery<Q extends QueryName>(
  name: Q,
  request: Queries[Q]['request'] | null,
  options: RunQueryOptions = {},
): RunQueryResult<Q> {
  const { intervalMs, keepsPrevious = intervalMs !== undefined } = options;
  const { store, session } = useOrrery();
  const runId = useOrreryState((state) => state.runId);
  const linkCount = useOrreryState((state) => state.linkCount);
  const canAsk = useOrreryState(isRunInWorker);
  const question = useQuestion(name, request, options);
  const [answer, setAnswer] = useState<Answer<Q>>();
  const isAnswered = question !== null && isSameJson(answer?.question, question);
  const inFlight = useRef<{ readonly runId: number } | null>(null);
  const sentAt = useRef(Number.NEGATIVE_INFINITY);

  const receive = useEffectEvent((next: Answer<Q>) => {
    if (isAnswered) return;
    const keepsData = next.error !== null && keepsPrevious && answer?.runId === next.runId;
    setAnswer({
      ...next,
      ...(keepsData && { request: answer.request, data: answer.data }),
      ...(!isSameJson(next.question, question) && { question: null }),
    });
  });

  const ask = useEffectEvent(async (asked: Question<Q>) => {
    // The store may already hold a newer run. Another render then follows, and asks again.
    if (store.getState().runId !== runId || !isRunInWorker(store.getState())) return;
    const sent = { question: asked, request: asked.request, runId, linkCount };
    inFlight.current = sent;
    sentAt.current = performance.now();
    const result = await session.query(asked.name, asked.request).then(
      (data) => ({ data, error: null }),
      (thrown: unknown) => ({ data: undefined, error: toError(thrown) }),
    );
    if (inFlight.current !== sent) return;
    inFlight.current = null;
    // A newer run canceled the query. The question is asked again once that run has loaded.
    if (isCanceled(result.error)) return;
    // A crashed run shows its own error.
    if (result.error !== null && store.getState().playback.state !== 'broken')
      logError(result.error);
    receive({ ...sent, ...result });
  });

  const needsAnswer = question !== null && canAsk && !isAnswered;
  const timer = useRef<ReturnType<typeof setTimeout>>(undefined);
  const askLatest = useEffectEvent(() => {
    timer.current = undefined;
    if (needsAnswer) void ask(question);
  });

  // A new question restarts a debounce, but not an interval: during playback, the question changes
  // in every frame, so the interval would never end.
  const debouncedQuestion = intervalMs === undefined ? question : null;
  // biome-ignore lint/correctness/useExhaustiveDependencies: each of these ends the wait
  useEffect(
    () => () => {
      clearTimeout(timer.current);
      timer.current = undefined;
    },
    [debouncedQuestion, needsAnswer, runId, answer, intervalMs],
  );

  useEffect(() => {
    if (!needsAnswer || inFlight.current?.runId === runId || timer.current !== undefined) return;
    const debounceMs = answer === undefined ? 0 : DEBOUNCE_MS;
    const waitMs =
      intervalMs === undefined ? debounceMs : sentAt.current + intervalMs - performance.now();
    if (waitMs <= 0) void ask(question);
    else timer.current = setTimeout(() => askLatest(), waitMs);
  }, [question, needsAnswer, runId, answer, intervalMs]);

  const isSameLink = runId !== 0 && (answer?.runId === runId || answer?.linkCount === linkCount);
  const shown = isAnswered || (keepsPrevious && isSameLink) ? answer : undefined;
  const error = isAnswered ? (answer?.error ?? null) : null;
  return {
    data: shown?.data,
    request: shown?.request,
    error,
    isStale: !isAnswered || error !== null,
  };
}

/** Whether the worker and the store hold the same run. During loading, the store is behind. */
function isRunInWorker({ runId, playback }: State): boolean {
  return runId !== 0 && playback.state !== 'loading';
}

/** Returns the same object for as long as the question has the same value. */
function useQuestion<Q extends QueryName>(
  name: Q,
  request: Queries[Q]['request'] | null,
  { position: selectPosition = getEventCount, ignoresActions, intervalMs = 0 }: RunQueryOptions,
): Question<Q> | null {
  const scenario = useOrreryState(({ run }) => ignoresActions && run?.input.scenario);
  const id = useOrreryState(({ run, runId }) => (ignoresActions ? run?.input.seed : runId));
  const position = useThrottledState(
    (state) => (request === null ? null : selectPosition?.(state)),
    intervalMs,
  );
  const question = request === null ? null : { run: [scenario, id], name, request, position };
  const last = useRef(question);
  if (!isSameJson(last.current, question)) last.current = question;
  return last.current;
}

function getEventCount({ instant }: State): number {
  return instant.eventCount;
}
