/**
 * Resolves a parsed link to the page and run to show. An invalid link still resolves to a page,
 * with a notice.
 */

import { lazyImport } from '../../../hooks/lazyModule';
import { isNewerEngine } from '../../../migrations/engines';
import {
  getAttemptFingerprint,
  type LinkProblem,
  type LinkViewState,
  type ParsedLink,
} from '../../../protocols/link/link';
import { isLabDocument } from '../../../scenario/labs/seeds';
import type { LabSource, LinkNoticeData, LinkNoticeProblem } from '../../../store/appLocation';
import type { Library } from '../../../store/services/library';
import { COURSE_SLUG, findChapter } from '../catalog/lessonPath';
import { lookForUpdate } from '../offline/lookForUpdate';
import { REVIEW_SLUG } from '../saved-work/testHistory';
import {
  createBrokenNotice,
  createMissingNotice,
  getRequestedView,
  type LinkResolution,
  resolveHome,
  withVersionNote,
} from './linkResolution';

const loadLabOpener = lazyImport(() => import('../saved-work/openLab'));
const loadRunLinks = lazyImport(() => import('./resolveRunLink'));

export async function resolveLink(
  parsed: ParsedLink,
  raw: string,
  library: Library,
): Promise<LinkResolution> {
  const isNewer = mayBeFromNewerRelease(parsed);
  if (isNewer) await lookForUpdate(raw);
  const resolution = await resolveRoute(parsed, raw, library);
  if (!isNewer && reportsUnknownPart(resolution.place.notice)) await lookForUpdate(raw);
  return resolution;
}

/** A hand-in is read only once its page is open, when a reload could lose the instructor's files. */
function mayBeFromNewerRelease({ link: { route, view, others } }: ParsedLink): boolean {
  return others !== undefined || route.kind === 'hand-in' || isNewerEngine(view.engine);
}

function reportsUnknownPart(notice: LinkNoticeData | null): boolean {
  if (notice?.kind !== 'version') return notice !== null;
  const { reason } = notice.note;
  const isUnknown = reason === 'unknownRevision' || reason === 'unknownEdition';
  return isUnknown || reportsUnknownPart(notice.also);
}

async function resolveRoute(
  parsed: ParsedLink,
  raw: string,
  library: Library,
): Promise<LinkResolution> {
  const { route, view } = parsed.link;
  const problems = parsed.problems.map(toNoticeProblem);
  const notice = createBrokenNotice(problems, raw);
  switch (route.kind) {
    case 'home':
      return { ...resolveHome(notice, view), view: { ...getRequestedView(view), talk: null } };
    case 'lab':
      return resolveLab(route, view, notice);
    case 'course':
      return {
        place: { page: 'course', topic: route.topic, notice },
        view: getRequestedView(view),
        openOptions: null,
      };
    case 'notes':
      return {
        place: { page: 'notes', section: route.section, setting: view.trial, notice },
        view: getRequestedView(view),
        openOptions: null,
      };
    case 'labs':
    case 'levels':
    case 'exam':
    case 'hard-way':
    case 'instructors':
    case 'stories':
    case 'pending':
      return {
        place: { page: route.kind, notice },
        view: getRequestedView(view),
        openOptions: null,
      };
    case 'own-app':
      if (route.storedAs)
        return (await loadRunLinks()).resolveStoredApp(route.storedAs, view, problems, raw);
      return { ...resolveHome(notice, view), place: { page: 'own-app', notice } };
    case 'talk':
      return {
        place: { page: 'talk', payload: route.payload, notice },
        // A slide is a part of the running talk.
        view: { ...getRequestedView(view), ...(!/^slide\//.test(route.payload) && { talk: null }) },
        openOptions: null,
      };
    case 'assign':
    case 'assignment':
    case 'hand-in':
    case 'grade':
      return {
        place: { page: 'assignment', address: route, notice },
        view: getRequestedView(view),
        openOptions: null,
      };
    case 'build': {
      const text = route.isNewLesson || route.isNewLab ? '' : route.text;
      const handed = text !== undefined && { handed: { name: route.isNewLab ? 'lab' : '', text } };
      return {
        place: { page: 'build', notice },
        view: { ...getRequestedView(view), ...handed },
        openOptions: null,
      };
    }
    case 'review':
    case 'self-test':
      if (
        findChapter(route.chapter) === null &&
        (route.kind === 'review' || ![COURSE_SLUG, REVIEW_SLUG].includes(route.chapter))
      )
        return resolveHome(createMissingNotice(route.chapter, await library.list()), view);
      // These pages open their own runs.
      return {
        place: { page: route.kind, chapter: route.chapter, notice },
        view: getRequestedView(view),
        openOptions: null,
      };
    case 'unknown':
      return resolveHome(notice ?? createMissingNotice(route.path, await library.list()), view);
    case 'live':
      return (await loadRunLinks()).resolveLive(route, view, problems, raw);
    case 'custom':
      if (isLabDocument(route.document)) return resolveLab(route, view, notice);
      return (await loadRunLinks()).resolveCustom(route, view, problems, raw);
    case 'scenario':
      return (await loadRunLinks()).resolveBundled(route, view, problems, raw, library);
  }
}

async function resolveLab(
  route: LabSource,
  view: LinkViewState,
  notice: LinkNoticeData | null,
): Promise<LinkResolution> {
  const { note, ...linked } =
    (view.actions ?? view.revision) === undefined
      ? { source: route, attempt: undefined, note: null }
      : await (await loadLabOpener()).readLabLink(route, view);
  const fingerprint = getAttemptFingerprint(view);
  const work = { ...linked, at: view.t, ...(fingerprint && { fingerprint }) };
  const resolution: LinkResolution = {
    place: { page: 'lab', seed: view.seed, ...work, notice },
    view: getRequestedView(view),
    openOptions: null,
  };
  return withVersionNote(resolution, note);
}

function toNoticeProblem({ kind, part, message }: LinkProblem): LinkNoticeProblem {
  return { kind, part, detail: message };
}
