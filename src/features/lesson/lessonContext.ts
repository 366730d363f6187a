import { createContext, useContext } from 'react';
import { useStore } from 'zustand';
import { createStore, type StoreApi } from 'zustand/vanilla';
import { useOrreryState } from '../../hooks/useOrrery';
import type { Facts } from '../../player/narration';
import type { Store } from '../../store/store';
import { type FigureQuestion, getFigureQuestion } from '../playback/trackSegments';
import type { LessonNavigation } from './lessonNavigation';
import type { LessonPlayback, LessonPlaybackState } from './lessonPlayback';

/** The context shared by the lesson page's components: playback and navigation. */
export interface LessonContextValue {
  readonly lessonPlayback: LessonPlayback;
  readonly lessonNavigation: LessonNavigation;
}

export const LessonContext = createContext<LessonContextValue | null>(null);

const contextStores = new WeakMap<Store, StoreApi<LessonContextValue | null>>();

/** The same context for code outside the lesson page. Its state is null while no lesson is open. */
export function getLessonContextStore(store: Store): StoreApi<LessonContextValue | null> {
  const contextStore =
    contextStores.get(store) ?? createStore<LessonContextValue | null>()(() => null);
  contextStores.set(store, contextStore);
  return contextStore;
}

export function useLessonContext(): LessonContextValue {
  const context = useContext(LessonContext);
  if (context === null) throw new Error('WatchingContext is provided by LessonPage');
  return context;
}

/** Rerenders only when the selected value changes; the state changes 60 times a second. */
export function useLessonPlaybackState<T>(selector: (state: LessonPlaybackState) => T): T {
  return useStore(useLessonContext().lessonPlayback.playbackStore, selector);
}

/** A question that is waiting for a guess, or whose answer the run is showing. */
export interface ActiveQuestion {
  readonly index: number;
  readonly question: FigureQuestion;
  readonly state: 'open' | 'answering' | 'answered';
}

/**
 * Returns this step's question once its scene has ended, otherwise the previous step's, which this
 * step answers.
 */
export function useActiveQuestion(): ActiveQuestion | null {
  const lesson = useOrreryState(({ run }) => run?.input.scenario.lesson);
  const steps = useOrreryState(({ run }) => run?.lesson.steps);
  const step = useLessonPlaybackState((state) => state.step);
  const isOver = useLessonPlaybackState((state) => state.state === 'over');
  const ownQuestion = getFigureQuestion(lesson?.[step]);
  const previousQuestion = getFigureQuestion(lesson?.[step - 1]);
  const reveal = steps?.[step - 1]?.reveal ?? Number.POSITIVE_INFINITY;
  const isRevealed = useLessonPlaybackState(
    ({ sceneFrame }) => sceneFrame !== null && (sceneFrame.isOver || sceneFrame.at >= reveal),
  );
  if (ownQuestion !== null && isOver) return { index: step, question: ownQuestion, state: 'open' };
  if (previousQuestion === null || lesson?.[step] === undefined) return null;
  return {
    index: step - 1,
    question: previousQuestion,
    state: isRevealed ? 'answered' : 'answering',
  };
}

const NO_FACTS: Facts = {};

export function useStepFacts(step: number): Facts {
  return useOrreryState(({ run }) => run?.lesson.steps[step]?.facts) ?? NO_FACTS;
}
