import { isLessonFinished, type LessonProgress } from '../../store/lessonProgress';
import type { CatalogEntry } from '../../store/services/library';
import { type Chapter, getChapterLessons, LESSON_PATH, type PathLesson } from './lessonPath';

/**
 * Chapters as the home page shows them: joined with their catalog entries and numbered, skipping
 * empty ones.
 */
export interface HomeChapter extends Pick<Chapter, 'name' | 'promise'> {
  readonly id: number;
  readonly lessons: readonly HomeLesson[];
}
export type HomeLesson = PathLesson & CatalogEntry;

export function buildHomeChapters(entries: readonly CatalogEntry[]): readonly HomeChapter[] {
  const byId = new Map(entries.map((entry) => [entry.id, entry]));
  return LESSON_PATH.map((chapter) => ({
    ...chapter,
    lessons: getChapterLessons(chapter).flatMap((lesson) => {
      const entry = byId.get(lesson.id);
      return entry === undefined ? [] : [{ ...entry, ...lesson }];
    }),
  }))
    .filter(({ lessons }) => lessons.length > 0)
    .map((chapter, index) => ({ ...chapter, id: index + 1 }));
}

/** Optional lessons do not count toward progress. */
export function getChapterProgress({ lessons }: HomeChapter, done: LessonProgress) {
  const required = lessons.filter(({ isOptional }) => !isOptional);
  const remaining = required.filter(({ id }) => !isLessonFinished(done, id));
  const minutes = remaining.reduce((sum, lesson) => sum + lesson.minutes, 0);
  return { lessons: required, done: required.length - remaining.length, minutes };
}
