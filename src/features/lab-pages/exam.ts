/** Exam practice: a timed set of labs without hints. */

import * as v from 'valibot';
import { readValue, writeValue } from '../labs/labStorage';

const count = v.pipe(v.number(), v.integer(), v.minValue(0));

const examSchema = v.object({
  /** Every lab of the exam uses this seed. */
  seed: count,
  /** Wall-clock times, in milliseconds since the epoch. Finishing early moves `endsAt`. */
  startedAt: count,
  endsAt: count,
  /** The index of the lab on screen. */
  current: count,
  /** `met` and `total` count goals at the last check in time; both are 0 until the lab is opened. */
  labs: v.pipe(v.array(v.object({ id: v.string(), met: count, total: count })), v.minLength(1)),
});

export type Exam = v.InferOutput<typeof examSchema>;

export const MINUTES_PER_LAB = 8;
const STORAGE_KEY = 'exam';

interface Candidate {
  readonly id: string;
  readonly chapter: string;
}

/**
 * Draws `size` labs, from as many different chapters as possible. `random` returns a number from 0
 * up to 1.
 */
export function createExam(
  candidates: readonly Candidate[],
  size: number,
  now: number,
  random: () => number,
): Exam {
  const shuffled = candidates
    .map((lab) => ({ ...lab, order: random() }))
    .sort((a, b) => a.order - b.order);
  const countEarlier = (index: number) =>
    shuffled.slice(0, index).filter(({ chapter }) => chapter === shuffled[index]?.chapter).length;
  const labs = shuffled
    .map(({ id }, index) => ({ id, round: countEarlier(index) }))
    .sort((a, b) => a.round - b.round)
    .slice(0, size)
    .map(({ id }) => ({ id, met: 0, total: 0 }));
  const endsAt = now + labs.length * MINUTES_PER_LAB * 60_000;
  return { seed: drawSeed(random), startedAt: now, endsAt, current: 0, labs };
}

/** Six digits, so that a link stays short and the seed is unlikely to have saved work. */
function drawSeed(random: () => number): number {
  return 100_000 + Math.floor(random() * 900_000);
}

/** A check that arrives after the end changes nothing. */
export function recordGoals(exam: Exam, id: string, met: number, total: number, now: number): Exam {
  if (now >= exam.endsAt) return exam;
  return { ...exam, labs: exam.labs.map((lab) => (lab.id === id ? { id, met, total } : lab)) };
}

export function isExamLabSolved({ met, total }: Exam['labs'][number]): boolean {
  return total > 0 && met === total;
}

export function readExam(): Exam | null {
  const parsed = v.safeParse(examSchema, readValue(STORAGE_KEY));
  return parsed.success ? parsed.output : null;
}

export function writeExam(exam: Exam | null): void {
  writeValue(STORAGE_KEY, exam);
}
