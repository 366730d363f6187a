import { useEffect, useRef, useState } from 'react';
import type { ChartView } from '../components/contract';
import type { Queries, QueryName } from '../player/types';
import { useOrrery, useOrreryState } from './orrery';
import type { Side } from './viewProps';

/**
 * Milliseconds that a place stays on screen before more than its frame is asked for: whoever runs through moments
 * with a key held down asks nothing on the way.
 */
const PASSING = 50;

/**
 * The player's answer to a question that some place on the page asks; `undefined` while it is on its
 * way or `ask` is null. A question is identified by `key`: the same key is the same question.
 */
export function useAnswer<Q extends QueryName>(
  name: Q,
  ask: Queries[Q]['ask'] | null,
  key: string,
): Queries[Q]['answer'] | undefined {
  const { session } = useOrrery();
  const [heard, setHeard] = useState<{ key: string; answer: Queries[Q]['answer'] } | null>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: `key` stands for `ask`, which is new on every render.
  useEffect(() => {
    if (ask === null) return;
    let isCurrent = true;
    const inquire = () =>
      session.query(name, ask).then(
        (answer) => isCurrent && setHeard({ key, answer }),
        // A question that fails stays unanswered; a broken run says so itself.
        () => undefined,
      );
    const waiting = setTimeout(inquire, heard === null ? 0 : PASSING);
    return () => {
      isCurrent = false;
      clearTimeout(waiting);
    };
  }, [session, name, key, ask === null]);
  return heard?.key === key ? heard.answer : undefined;
}

/**
 * Whether the run stands still: only then the inspector asks the run for more than a frame carries. A jump from
 * one moment to another changes nothing in that: what was asked of the old moment stands until the new one is there.
 */
export function useIsStill(): boolean {
  return useOrreryState(
    ({ playback }) =>
      playback.state === 'paused' ||
      playback.state === 'atEnd' ||
      (playback.state === 'seeking' && playback.resume.state === 'paused'),
  );
}

/** Names the instant on screen: two moments with the same name have the same answers. */
export function useMoment(): string {
  const branch = useBranch();
  const step = useOrreryState(({ instant }) => instant.step);
  return `${branch} ${step}`;
}

/** Names the run on the stage with everything that was done in it. */
export function useBranch(): string {
  return useOrreryState(
    ({ branches, run }) =>
      `${run?.input.scenario.id} ${run?.input.seed} ${branches.current} ${run?.input.actions.length}`,
  );
}

/**
 * The statechart of a member, or of what runs in a laboratory. While the run plays it is asked for only when
 * `state`, the frame's word for where it is, changes, not with every frame; until the answer comes the one before stands, so that nothing blinks.
 */
export function useChart(id: string, state: string): ChartView | null {
  const isStill = useIsStill();
  const moment = useMoment();
  const branch = useBranch();
  const key = isStill ? `${moment} ${id}` : `${branch} ${id} ${state}`;
  const answer = useAnswer('chart', { entity: id }, key);
  const kept = useRef<{ readonly id: string; readonly chart: ChartView | null } | null>(null);
  if (answer !== undefined) kept.current = { id, chart: answer };
  return kept.current?.id === id ? kept.current.chart : null;
}

/** Milliseconds between two looks at an object while the run plays. */
const LOOK = 400;

/** A Kubernetes object as it stands now, with what was said about it; `undefined` before the first answer. */
export function useObject(id: string): Queries['kubeObject']['answer'] | undefined {
  const isStill = useIsStill();
  const moment = useMoment();
  const answer = useLatest('kubeObject', { id }, `${moment} ${id}`, isStill ? 0 : LOOK);
  return answer === null || answer?.id === id ? answer : undefined;
}

/**
 * The player's newest answer to a question that changes while the run plays; `undefined` before the first. One
 * question is on its way at a time, and `pause` milliseconds lie between two: what was asked meanwhile is asked
 * when its turn comes, if it is still wanted.
 */
export function useLatest<Q extends QueryName>(
  name: Q,
  ask: Queries[Q]['ask'],
  key: string,
  pause: number,
): Queries[Q]['answer'] | undefined {
  const { session } = useOrrery();
  const [answer, setAnswer] = useState<Queries[Q]['answer']>();
  const wanted = useRef({ ask, key, pause });
  wanted.current = { ask, key, pause };
  const asker = useRef<{ isBusy: boolean; heard: string | null; askedAt: number }>({
    isBusy: false,
    heard: null,
    askedAt: Number.NEGATIVE_INFINITY,
  });
  const isGone = useRef(false);
  useEffect(() => {
    isGone.current = false;
    return () => {
      isGone.current = true;
    };
  }, []);
  // biome-ignore lint/correctness/useExhaustiveDependencies: another key is another question.
  useEffect(() => {
    function inquire(): void {
      const { current } = asker;
      if (current.isBusy || isGone.current || current.heard === wanted.current.key) return;
      const wait = current.askedAt + wanted.current.pause - performance.now();
      current.isBusy = true;
      if (wait > 0) setTimeout(send, wait);
      else send();
    }
    function send(): void {
      const { key: asked, ask: question } = wanted.current;
      asker.current.askedAt = performance.now();
      session
        .query(name, question)
        .then(
          (heard) => {
            if (!isGone.current) setAnswer(() => heard);
          },
          // A broken run says so itself.
          () => undefined,
        )
        .finally(() => {
          Object.assign(asker.current, { isBusy: false, heard: asked });
          inquire();
        });
    }
    inquire();
  }, [session, name, key]);
  return answer;
}

/** Milliseconds between two questions while the run plays. */
const PLAYING = 250;

export function useOtherBranch(side: Side) {
  return useOrreryState(({ branches, beside }) =>
    side === 'own' ? undefined : branches.list.find(({ name }) => name === beside?.name),
  );
}

/** What a panel asks of its own branch. `isPast`: it has the same answer at every later moment. */
export function useAsked<Q extends QueryName>(
  name: Q,
  ask: Queries[Q]['ask'] & object,
  side: Side,
  isPast = false,
) {
  const other = useOtherBranch(side);
  const at = useOrreryState(({ beside }) => (other === undefined ? 0 : (beside?.at ?? 0)));
  const moment = useOrreryState(({ instant }) =>
    isPast ? 0 : other === undefined ? instant.step : at,
  );
  const key = JSON.stringify([useBranch(), other?.name, other?.actions.length, moment, ask]);
  const where = other && { beside: { actions: other.actions, at } };
  return useLatest(name, { ...ask, ...where }, key, useIsStill() ? 0 : PLAYING);
}
