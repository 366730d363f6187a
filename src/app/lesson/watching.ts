import { createContext, useContext } from 'react';
import { useStore } from 'zustand';
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Store } from '../../store/store';
import type { Facts } from '../../ui/narration';
import { useOrreryState } from '../../ui/orrery';
import type { Moves } from './moves';
import type { Screen, Screening } from './screening';
import { type Answerable, questionOf } from './segments';

/** What the parts of the lesson's page share: the film, and what can be done to it. */
export interface Watching {
  readonly screening: Screening;
  readonly moves: Moves;
}

export const WatchingContext = createContext<Watching | null>(null);

const watched = new WeakMap<Store, StoreApi<Watching | null>>();

/** The same for whoever stands outside the page and shows it elsewhere; null = no lesson is watched. */
export function watchingIn(store: Store): StoreApi<Watching | null> {
  const known = watched.get(store) ?? createStore<Watching | null>()(() => null);
  watched.set(store, known);
  return known;
}

export function useWatching(): Watching {
  const watching = useContext(WatchingContext);
  if (watching === null) throw new Error('WatchingContext is provided by LessonPage');
  return watching;
}

/** Re-renders only when the selected value changes: a film changes sixty times a second. */
export function useScreen<T>(selector: (screen: Screen) => T): T {
  return useStore(useWatching().screening.screen, selector);
}

/** A question on the picture: it waits, or the run is showing what is right. */
export interface Asked {
  readonly index: number;
  readonly ask: Answerable;
  readonly state: 'open' | 'answering' | 'answered';
}

/** The question of this step once its scene is over, else that of the step before, which this one answers. */
export function useAsked(): Asked | null {
  const lesson = useOrreryState(({ run }) => run?.input.scenario.lesson);
  const steps = useOrreryState(({ run }) => run?.lesson.steps);
  const step = useScreen((screen) => screen.step);
  const isOver = useScreen((screen) => screen.state === 'over');
  const own = questionOf(lesson?.[step]);
  const before = questionOf(lesson?.[step - 1]);
  const reveal = steps?.[step - 1]?.reveal ?? Number.POSITIVE_INFINITY;
  const isShown = useScreen(({ shot }) => shot !== null && (shot.isOver || shot.at >= reveal));
  if (own !== null && isOver) return { index: step, ask: own, state: 'open' };
  if (before === null || lesson?.[step] === undefined) return null;
  return { index: step - 1, ask: before, state: isShown ? 'answered' : 'answering' };
}

const NO_FACTS: Facts = {};

export function useFacts(step: number): Facts {
  return useOrreryState(({ run }) => run?.lesson.steps[step]?.facts) ?? NO_FACTS;
}
