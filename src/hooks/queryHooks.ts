/** React hooks that query the player. */

import { useEffect, useRef, useState } from 'react';
import type { Queries, QueryName } from '../player/types';
import type { ChartView } from '../sim/cluster/contract';
import { useOrrery, useOrreryState } from './useOrrery';
import type { BranchSide } from './viewProps';

/** Queries wait this long, so that stepping through moments with a held key sends none. */
const QUERY_DEBOUNCE_MS = 50;

/**
 * Returns the player's response to a query; `undefined` while it is pending or `request` is null.
 * `key` identifies the query.
 */
export function usePlayerQuery<Q extends QueryName>(
  name: Q,
  request: Queries[Q]['request'] | null,
  key: string,
): Queries[Q]['response'] | undefined {
  const { session } = useOrrery();
  const [result, setResult] = useState<{ key: string; answer: Queries[Q]['response'] } | null>(
    null,
  );
  // biome-ignore lint/correctness/useExhaustiveDependencies: `key` identifies the request, which is a new object on every render.
  useEffect(() => {
    if (request === null) return;
    let isCurrent = true;
    const sendQuery = () =>
      session.query(name, request).then(
        (answer) => isCurrent && setResult({ key, answer }),
        // A failed query stays unanswered; a crashed run shows its own error.
        () => undefined,
      );
    const timer = setTimeout(sendQuery, result === null ? 0 : QUERY_DEBOUNCE_MS);
    return () => {
      isCurrent = false;
      clearTimeout(timer);
    };
  }, [session, name, key, request === null]);
  return result?.key === key ? result.answer : undefined;
}

/**
 * Whether the run is paused, which is when the inspector queries for details. A seek from a paused
 * state counts as paused, so old results stay until the new moment arrives.
 */
export function useIsPaused(): boolean {
  return useOrreryState(
    ({ playback }) =>
      playback.state === 'paused' ||
      playback.state === 'atEnd' ||
      (playback.state === 'seeking' && playback.resume.state === 'paused'),
  );
}

/** A key for the current instant. Moments with the same key have the same query results. */
export function useMomentKey(): string {
  const branch = useBranchKey();
  const eventCount = useOrreryState(({ instant }) => instant.eventCount);
  return `${branch} ${eventCount}`;
}

/** A key for the current run, including its actions. */
export function useBranchKey(): string {
  return useOrreryState(({ runId }) => String(runId));
}

/**
 * Returns the statechart of a member or a consistency cluster process. During playback it is
 * queried only when `state` changes, and the previous chart stays until the response arrives, to
 * avoid flicker.
 */
export function useChart(id: string, state: string): ChartView | null {
  const isPaused = useIsPaused();
  const momentKey = useMomentKey();
  const branch = useBranchKey();
  const key = isPaused ? `${momentKey} ${id}` : `${branch} ${id} ${state}`;
  const answer = usePlayerQuery('chart', { entity: id }, key);
  const lastChart = useRef<{ readonly id: string; readonly chart: ChartView | null } | null>(null);
  if (answer !== undefined) lastChart.current = { id, chart: answer };
  return lastChart.current?.id === id ? lastChart.current.chart : null;
}

/** Time between queries for an object during playback. */
const OBJECT_POLL_MS = 400;

/**
 * Returns a Kubernetes object's current state and events; `undefined` before the first response.
 */
export function useKubeObject(id: string): Queries['kubeObject']['response'] | undefined {
  const isPaused = useIsPaused();
  const momentKey = useMomentKey();
  const answer = useLatestQuery(
    'kubeObject',
    { id },
    `${momentKey} ${id}`,
    isPaused ? 0 : OBJECT_POLL_MS,
  );
  return answer === null || answer?.id === id ? answer : undefined;
}

/**
 * Returns the latest response to a query that changes during playback; `undefined` before the
 * first. At most one query is in flight, with `minIntervalMs` between two, and only the latest
 * request is sent.
 */
export function useLatestQuery<Q extends QueryName>(
  name: Q,
  request: Queries[Q]['request'],
  key: string,
  minIntervalMs: number,
): Queries[Q]['response'] | undefined {
  return useLatestAnswer(name, request, key, minIntervalMs).response;
}

/** `isStale` means that the response belongs to an earlier key. */
function useLatestAnswer<Q extends QueryName>(
  name: Q,
  request: Queries[Q]['request'],
  key: string,
  minIntervalMs: number,
): { readonly response: Queries[Q]['response'] | undefined; readonly isStale: boolean } {
  const { session } = useOrrery();
  const [answer, setAnswer] = useState<{ response: Queries[Q]['response']; key: string }>();
  const latest = useRef({ ask: request, key, minIntervalMs });
  latest.current = { ask: request, key, minIntervalMs };
  const status = useRef<{ isBusy: boolean; answeredKey: string | null; sentAt: number }>({
    isBusy: false,
    answeredKey: null,
    sentAt: Number.NEGATIVE_INFINITY,
  });
  const isUnmounted = useRef(false);
  useEffect(() => {
    isUnmounted.current = false;
    return () => {
      isUnmounted.current = true;
    };
  }, []);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new key means a new query.
  useEffect(() => {
    function scheduleQuery(): void {
      const { current } = status;
      if (current.isBusy || isUnmounted.current || current.answeredKey === latest.current.key)
        return;
      const wait = current.sentAt + latest.current.minIntervalMs - performance.now();
      current.isBusy = true;
      if (wait > 0) setTimeout(send, wait);
      else send();
    }
    function send(): void {
      const { key: sentKey, ask: sentRequest } = latest.current;
      status.current.sentAt = performance.now();
      session
        .query(name, sentRequest)
        .then(
          (response) => {
            if (!isUnmounted.current) setAnswer({ response, key: sentKey });
          },
          // A crashed run shows its own error.
          () => undefined,
        )
        .finally(() => {
          Object.assign(status.current, { isBusy: false, answeredKey: sentKey });
          scheduleQuery();
        });
    }
    scheduleQuery();
  }, [session, name, key]);
  return { response: answer?.response, isStale: answer?.key !== key };
}

/** Time between a panel's queries during playback. */
const PANEL_POLL_MS = 250;

export function useOtherBranch(side: BranchSide) {
  return useOrreryState(({ branches, comparedBranch }) =>
    side === 'own' ? undefined : branches.list.find(({ name }) => name === comparedBranch?.name),
  );
}

/**
 * Queries the branch that a panel shows. `isPast` means that the result is the same at every later
 * moment.
 */
export function usePanelQuery<Q extends QueryName>(
  name: Q,
  request: Queries[Q]['request'] & object,
  side: BranchSide,
  isPast = false,
) {
  return usePanelAnswer(name, request, side, isPast).response;
}

/** Like `usePanelQuery`, and also says whether the response is still that of an earlier request. */
export function usePanelAnswer<Q extends QueryName>(
  name: Q,
  request: Queries[Q]['request'] & object,
  side: BranchSide,
  isPast: boolean,
) {
  const other = useOtherBranch(side);
  const at = useOrreryState(({ comparedBranch }) =>
    other === undefined ? 0 : (comparedBranch?.at ?? 0),
  );
  const moment = useOrreryState(({ instant }) =>
    isPast ? 0 : other === undefined ? instant.eventCount : at,
  );
  const key = JSON.stringify([useBranchKey(), other?.name, other?.actions.length, moment, request]);
  const otherBranchParams = other && { beside: { actions: other.actions, at } };
  return useLatestAnswer(
    name,
    { ...request, ...otherBranchParams },
    key,
    useIsPaused() ? 0 : PANEL_POLL_MS,
  );
}
