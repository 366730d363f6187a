/**
 * Loads the guides that are not built in: those that the site's owner has published as a course,
 * and those from files that the user has dropped or chosen.
 */

import { createStore } from 'zustand/vanilla';
import type { LocalizedText } from '../../i18n/text';
import { formatLink } from '../../protocols/link/link';
import type { Course, Guide, GuideProblem } from '../../scenario/guides/types';
import type { LabSource } from '../../store/appLocation';

/** What `orrery start PATH` and `orrery export --guides` add to the site as `course/index.json`. */
export interface SiteCourse {
  readonly title: string;
  readonly guides: readonly {
    readonly id: string;
    readonly title: LocalizedText;
    readonly summary?: LocalizedText;
    /** The id of the guide that has this page as one of its chapters. */
    readonly courseId?: string;
  }[];
  readonly problems?: readonly GuideProblem[];
}

/** The server could not read the course's files. */
export class CourseError extends Error {
  constructor(readonly problems: readonly GuideProblem[]) {
    super('the course has errors');
  }
}

/** The files that were dropped or chosen last. They last as long as the tab. */
export const ownCourse = createStore<Course | null>()(() => null);

/** Starts the id of a guide that is too large for a link. */
const UNLINKED_PREFIX = 'dropped-';
/** Firefox refuses a URL of a million characters, and the student's work needs room too. */
const MAX_LINK_CHARS = 500_000;

const NOT_FOUND = 404;
const UNPROCESSABLE_CONTENT = 422;

export async function openOwnGuide({ id, document }: Guide): Promise<void> {
  const link = await formatLink({ route: { kind: 'custom', document }, view: {} });
  location.hash = link.length > MAX_LINK_CHARS ? `#/lab/${UNLINKED_PREFIX}${id}` : link;
}

/** Returns undefined if neither course has the guide. Rejects if it cannot be fetched or read. */
export async function loadCourseGuide(id: string): Promise<object | undefined> {
  const dropped = ownCourse.getState()?.guides.find((guide) => UNLINKED_PREFIX + guide.id === id);
  if (dropped !== undefined) return dropped.document;
  const course = await loadSiteCourse();
  if (course?.guides.some((guide) => guide.id === id)) return Object(await fetchJson(id));
  if (course?.problems?.length) throw new CourseError(course.problems);
  return undefined;
}

/** Every site has the list, which is usually empty. A page opened from a file has no site. */
export async function loadSiteCourse(): Promise<SiteCourse | null> {
  if (!globalThis.location?.protocol.startsWith('http')) return null;
  const course = Object(await fetchJson('index'));
  return Array.isArray(course.guides) ? course : null;
}

/** The server is asked first, because files may change. Without a network, the browser's copy does. */
async function fetchJson(name: string): Promise<unknown> {
  const request = (cache: RequestCache) => fetch(`course/${name}.json`, { cache });
  const response = await request('no-cache').catch(() => request('force-cache'));
  // `orrery start` answers so while the author's files have errors.
  if (response.status === UNPROCESSABLE_CONTENT)
    throw new CourseError((await response.json()).problems);
  if (!response.ok && response.status !== NOT_FOUND) throw new Error(response.statusText);
  // A static host without the folder may answer with an HTML page.
  return response.json().catch(() => null);
}

/** Whether the guide is too large for a link, and so exists only in this tab. */
export function isUnlinked(source: LabSource): boolean {
  return source.kind === 'lab' && source.id.startsWith(UNLINKED_PREFIX);
}
