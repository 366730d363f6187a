/** An instructor's guides as files of the site: `course/index.json`, and a document for each. */

import { type Course, formatGuideProblem, listMainGuides } from '../scenario/guides/types';
import { loadCourse } from './course';
import { RefusalError } from './errors';
import type { Io } from './io';
import { LABS_DIR, listBundledIds, listShippedGuides, SCENARIOS_DIR } from './packageFiles';
import type { RequestListener } from './site';

/** Refuses a course in which a guide is broken, because its links would lead nowhere. */
export async function buildCourseFiles(path: string, io: Io): Promise<Map<string, string>> {
  const course = await loadCourse(path);
  if (course.problems.length > 0)
    throw new RefusalError(course.problems.map(formatGuideProblem).join('\n'));
  for (const warning of course.guides.flatMap(({ warnings }) => warnings))
    io.err(`${formatGuideProblem(warning)}\n`);
  return toSiteFiles(course);
}

/** Returns a listener that serves the guides beside the site, and the address at which they open. */
export async function serveCourse(
  path: string,
  serveSite: RequestListener,
  io: Io,
): Promise<{ readonly listener: RequestListener; readonly fragment: string }> {
  const first = await loadCourse(path);
  const problems = [...first.problems, ...first.guides.flatMap(({ warnings }) => warnings)];
  const report = problems.map(formatGuideProblem).join('\n');
  if (first.guides.length === 0) throw new RefusalError(report);
  if (report !== '') io.err(`${report}\n`);
  // A class asks all at once, so requests share a reading for a second.
  let latest = { course: Promise.resolve<Course>(first), at: performance.now() };
  async function answer(file: string): Promise<[number, string]> {
    if (performance.now() - latest.at > 1_000)
      latest = { course: loadCourse(path), at: performance.now() };
    const course = await latest.course;
    const text = course.guides.length > 0 ? toSiteFiles(course).get(file) : undefined;
    if (text !== undefined) return [200, text];
    return [course.problems.length > 0 ? 422 : 404, JSON.stringify({ problems: course.problems })];
  }
  const listener: RequestListener = (request, response) => {
    const [, file] = /^\/(course\/[\w-]+\.json)(\?|$)/.exec(request.url ?? '') ?? [];
    if (file === undefined) return serveSite(request, response);
    const headers = { 'Content-Type': 'application/json', 'Cache-Control': 'no-store' };
    answer(file).then(
      ([status, body]) => response.writeHead(status, headers).end(body),
      () => response.writeHead(404, headers).end('{"problems":[]}'),
    );
  };
  const [only, second] = listMainGuides(first);
  return { listener, fragment: only && !second ? `#/lab/${toSiteId(only.id)}` : '#/labs' };
}

/** A guide opens as `#/lab/ID`, like a shipped lab or a lesson's task. */
function toSiteId(id: string): string {
  const shipped = [
    ...listBundledIds(LABS_DIR),
    ...listBundledIds(SCENARIOS_DIR),
    ...listShippedGuides(),
  ];
  return id === 'index' || shipped.includes(id) ? `${id}-guide` : id;
}

function toSiteFiles({ title, guides, problems }: Course): Map<string, string> {
  const toText = (text: unknown) => (typeof text === 'string' ? { en: text, ko: text } : text);
  const entries = guides.map(({ id, title, document, courseId }) => ({
    id: toSiteId(id),
    title,
    ...(courseId !== undefined && { courseId: toSiteId(courseId) }),
    summary: toText(Object(document).metadata.summary ?? ''),
  }));
  return new Map([
    [
      'course/index.json',
      JSON.stringify({ title, guides: entries, ...(problems[0] && { problems }) }),
    ],
    ...guides.map(({ id, document }) => {
      const metadata = { ...Object(document).metadata, name: toSiteId(id) };
      return [`course/${metadata.name}.json`, JSON.stringify({ ...document, metadata })] as const;
    }),
  ]);
}
