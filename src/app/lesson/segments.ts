import type { LessonStep, Question, Scenario } from '../../scenario/types';
import { hasScenes } from '../../store/steps';

/** The track under a lesson: a question and what the run answers to it are one piece of the way. */
export interface Segment {
  /** The step that it begins with, counted from 0. */
  readonly step: number;
  readonly asks: boolean;
}

/** One for each numbered step, and one for the end. */
export function segmentsOf(lesson: readonly LessonStep[], hasEnd: boolean): readonly Segment[] {
  const segments: Segment[] = [];
  lesson.forEach(({ scene }, step) => {
    if (step > 0 && scene?.isAnswer === true) return;
    const next = lesson.findIndex((one, i) => i > step && one.scene?.isAnswer !== true);
    const own = lesson.slice(step, next < 0 ? undefined : next);
    segments.push({ step, asks: own.some((one) => questionOf(one) !== null) });
  });
  return hasEnd ? [...segments, { step: lesson.length, asks: false }] : segments;
}

/** The index of the segment in which a step lies. */
export function segmentAt(segments: readonly Segment[], step: number): number {
  return segments.findLastIndex((segment) => segment.step <= step);
}

export function trackOf(scenario: Scenario): readonly Segment[] {
  return segmentsOf(scenario.lesson, scenario.closing !== null && hasScenes(scenario));
}

/** "5 of 8": what a step is called wherever it is shown. Only documents count every step. */
export function placeOf(scenario: Scenario, step: number): { number: number; total: number } {
  const track = trackOf(scenario);
  return { number: segmentAt(track, step) + 1, total: track.length };
}

/** What links call each step of the document, and the end: `3`, `3a` for the answer to its question, `4`. */
export function numbersOf(scenario: Scenario): readonly string[] {
  const track = trackOf(scenario);
  const length = scenario.lesson.length + (scenario.closing === null ? 0 : 1);
  return Array.from({ length }, (_, step) => {
    const index = segmentAt(track, step);
    const behind = step - (track[index]?.step ?? 0);
    return `${index + 1}${behind === 0 ? '' : String.fromCharCode(96 + behind)}`;
  });
}

export type Answerable = Extract<Question, { kind: 'choice' | 'entity' }>;

/** Numbers and orders are asked beside the panels only. */
export function questionOf(step: LessonStep | undefined): Answerable | null {
  const ask = step?.ask ?? null;
  return ask !== null && (ask.kind === 'choice' || ask.kind === 'entity') ? ask : null;
}
