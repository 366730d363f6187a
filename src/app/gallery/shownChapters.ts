import { type Done, isFinished } from '../../store/done';
import type { CatalogueEntry } from '../../store/services/library';
import { type Chapter, type Lesson, lessonsOf, PATH } from './lessonPath';

/** A chapter as home shows it: with what its lessons say of themselves, numbered among those that have some. */
export interface ShownChapter extends Pick<Chapter, 'name' | 'promise'> {
  readonly id: number;
  readonly lessons: readonly ShownLesson[];
}
export type ShownLesson = Lesson & CatalogueEntry;

export function shownChapters(entries: readonly CatalogueEntry[]): readonly ShownChapter[] {
  const byId = new Map(entries.map((entry) => [entry.id, entry]));
  return PATH.map((chapter) => ({
    ...chapter,
    lessons: lessonsOf(chapter).flatMap((lesson) => {
      const entry = byId.get(lesson.id);
      return entry === undefined ? [] : [{ ...entry, ...lesson }];
    }),
  }))
    .filter(({ lessons }) => lessons.length > 0)
    .map((chapter, index) => ({ ...chapter, id: index + 1 }));
}

/** How far one is in a chapter. What stands beside the path is nobody's duty. */
export function progressOf({ lessons }: ShownChapter, done: Done) {
  const own = lessons.filter(({ isBeside }) => !isBeside);
  const left = own.filter(({ id }) => !isFinished(done, id));
  const minutes = left.reduce((sum, lesson) => sum + lesson.minutes, 0);
  return { lessons: own, done: own.length - left.length, minutes };
}
