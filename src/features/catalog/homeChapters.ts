import { isLessonFinished, type LessonProgress } from '../../store/lessonProgress';
import type { CatalogEntry, ControlPlaneComponent } from '../../store/services/library';
import {
  type Chapter,
  getChapterLessons,
  getLessonToResume,
  LESSON_COMPONENTS,
  LESSON_PATH,
  type PathLesson,
} from './lessonPath';

/**
 * Chapters as the course page shows them: joined with their catalog entries and numbered, skipping
 * empty ones.
 */
export interface HomeChapter extends Pick<Chapter, 'slug' | 'name' | 'topics' | 'component'> {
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

const COMPONENT_PREFIX = 'about-';

/** The course page's topic that lists a component's lessons. A chapter's topic is its slug. */
export function getComponentTopic(component: ControlPlaneComponent): string {
  return COMPONENT_PREFIX + component;
}

/** Returns the chapters that teach a topic, each with only its lessons on that topic. */
export function selectChapters(chapters: readonly HomeChapter[], topic: string): HomeChapter[] {
  return chapters.flatMap((chapter) => {
    if (chapter.slug === topic) return chapter;
    const getComponent = ({ id }: HomeLesson) => LESSON_COMPONENTS[id] ?? chapter.component;
    const lessons = chapter.lessons.filter((lesson) => {
      const component = getComponent(lesson);
      return component !== null && getComponentTopic(component) === topic;
    });
    const [first] = lessons;
    return first === undefined ? [] : { ...chapter, component: getComponent(first), lessons };
  });
}

interface LessonToOpen {
  readonly lesson: HomeLesson;
  /** Whether the student has visited none of these chapters' lessons, some, or finished all. */
  readonly reason: 'first' | 'next' | 'again';
}

/** Returns undefined if the chapters have no lesson. */
export function findLessonToOpen(
  chapters: readonly HomeChapter[],
  visits: LessonProgress,
): LessonToOpen | undefined {
  const lessons = chapters.flatMap((chapter) => chapter.lessons);
  const nextId = getLessonToResume(visits, lessons);
  const next = lessons.find(({ id }) => id === nextId);
  if (next === undefined) return lessons[0] && { lesson: lessons[0], reason: 'again' };
  const hasVisited = visits.some(({ lesson }) => lessons.some(({ id }) => id === lesson));
  return { lesson: next, reason: hasVisited ? 'next' : 'first' };
}

export interface Progress {
  /** Optional lessons do not count toward progress. */
  readonly lessons: readonly { readonly id: string; readonly isDone: boolean }[];
  readonly count: number;
  readonly done: number;
  readonly minutes: number;
}

export function getProgress(chapters: readonly HomeChapter[], visits: LessonProgress): Progress {
  const required = chapters
    .flatMap(({ lessons }) => lessons)
    .filter(({ isOptional }) => !isOptional);
  const lessons = required.map(({ id }) => ({ id, isDone: isLessonFinished(visits, id) }));
  return {
    lessons,
    count: lessons.length,
    done: lessons.filter(({ isDone }) => isDone).length,
    minutes: required.reduce((sum, lesson) => sum + lesson.minutes, 0),
  };
}
