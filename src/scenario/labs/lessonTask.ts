/** A lesson's task is a small guided lab on the lesson's cluster. */

import { type Fields, omitKeys } from '../../sim/base/kernel/json';
import { serializeDuration } from '../../sim/kube/config/valueSchemas';
import type { DocumentPath } from '../format/findings';
import type { RawTask } from '../format/labSchema';
import type { RawDocument } from '../format/schema';

/** The top-level fields that belong to the lesson's own run. */
const LESSON_FIELDS = ['lesson', 'summary', 'figure', 'moments', 'poster', 'expect', 'branches'];
/** The page extends the run if the student needs more time. */
const WORK_MICROS = 60e6;
const TASK_PATH = ['summary', 'task'];

/** Returns the task as a lab's document. `parsed` and `task` are what the schema made of `written`. */
export function buildTaskDocument(written: Fields, parsed: RawDocument, task: RawTask) {
  const writtenTask = (written.summary as { readonly task: Fields }).task;
  const { text, keepUntil: _, timeline = [], cluster, objects, ...lab } = writtenTask;
  const kept = ((written.timeline ?? []) as Fields[]).filter(
    (_entry, i) => (parsed.timeline[i]?.at ?? Infinity) < (task.keepUntil ?? task.start),
  );
  const { name, title, topic } = parsed.metadata;
  const dropped = [...LESSON_FIELDS, 'focus', ...(cluster ? ['objects', 'lanes', 'panels'] : [])];
  const document = {
    ...omitKeys(written, dropped),
    metadata: { name, title, topic },
    until: serializeDuration(task.start + WORK_MICROS),
    ...(cluster !== undefined && { cluster }),
    ...(objects !== undefined && { objects }),
    timeline: [...kept, ...(timeline as Fields[])],
    lab: { ...lab, task: text, guided: true },
  };
  /** Maps a path in `document` to its place in the lesson's file. */
  function toWrittenPath([key = '', ...rest]: DocumentPath): DocumentPath {
    if (key === 'lab') return [...TASK_PATH, ...(rest[0] === 'task' ? ['text'] : rest)];
    if (key !== 'timeline') return key in writtenTask ? [...TASK_PATH, key, ...rest] : TASK_PATH;
    const index = Number(rest[0]) - kept.length;
    return index >= 0 ? [...TASK_PATH, key, index, ...rest.slice(1)] : TASK_PATH;
  }
  return { document, toWrittenPath };
}
