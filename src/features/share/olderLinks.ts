/**
 * Interprets links that were made for an earlier version. It is loaded only for links that may be,
 * because it holds the tables of step numbers.
 */

import { migrateInWorker } from '../../player/workerJobs';
import {
  ENGINE_2,
  findOlderPlayground,
  formatLink,
  type LinkViewState,
} from '../../protocols/link/link';
import {
  findLinkedStepId,
  followRedirects,
  STEP_REDIRECTS,
  type StepRedirects,
} from '../../protocols/link/stepIds';
import {
  findArchivedLesson,
  hasAmbiguousStep,
  isAmbiguousPlayground,
} from '../../scenario/archive';
import { mayPickOtherPod } from '../../scenario/migration/drawnValues';
import { migrateOlderDocument } from '../../scenario/olderDocuments';
import { listStepIds } from '../../scenario/stepIds';
import type { Scenario } from '../../scenario/types';
import type { RunRoute, VersionNote } from '../../store/appLocation';
import type { Library } from '../../store/services/library';

/** The run and position that a link means, and what the user must be told about that choice. */
export interface LinkTarget {
  readonly route: RunRoute;
  readonly scenario: Scenario;
  readonly view: LinkViewState;
  readonly note: VersionNote | null;
}

/** `current` is today's scenario of that id, if any. Returns null if there is nothing to open. */
export async function findLinkTarget(
  id: string,
  view: LinkViewState,
  current: Scenario | null,
  library: Library,
  redirects: StepRedirects = STEP_REDIRECTS,
): Promise<LinkTarget | null> {
  const playground = findOlderPlayground(id, view);
  if (playground !== null) {
    const { scenario, document } = await loadArchived(playground, library, Object);
    return { route: { kind: 'custom', document }, scenario, view, note: null };
  }
  if (current !== null && isAmbiguousPlayground(id, view)) {
    const route = { kind: 'scenario', id } as const;
    const otherLink = await formatLink({ route, view: { ...view, engine: '12' } });
    return { route, scenario: current, view, note: { reason: 'newPlayground', otherLink } };
  }
  const archived = await findArchivedLesson(id, view, current, () =>
    loadArchived(id, library, migrateOlderDocument),
  );
  if (archived !== null) {
    const { scenario, document } = archived;
    const otherLink = await formatLink({
      route: { kind: 'scenario', id },
      view: pickLangAndTheme(view),
    });
    const note = { reason: 'archivedLesson', otherLink } as const;
    return { route: { kind: 'custom', document }, scenario, view, note };
  }
  const target = await findStep(id, view, current, library, redirects);
  if (target === null || !hasAmbiguousStep(id, view)) return target;
  const otherLink = await formatLink({
    route: { kind: 'scenario', id },
    view: { ...view, engine: ENGINE_2 },
  });
  return { ...target, note: { reason: 'ambiguousStep', otherLink } };
}

/** Translates generated names. Rejects if the link has actions and the archive cannot be fetched. */
export async function translateTarget(
  route: RunRoute,
  scenario: Scenario,
  view: LinkViewState,
): Promise<LinkTarget> {
  const saved = { source: 'id' in route ? route.id : Object(route.document), scenario, view };
  const run = await migrateInWorker(saved).catch((error: unknown) => {
    // The address bar would save untranslated actions as current ones.
    if (view.actions !== undefined) throw error;
    return null;
  });
  if (run === null) {
    const marked = { ...route, untranslated: { engine: view.engine } };
    return { route: marked, scenario, view, note: { reason: 'noArchive' } };
  }
  const isChanged =
    run !== saved &&
    JSON.stringify([run.source, run.view]) !== JSON.stringify([saved.source, view]);
  const reason = mayPickOtherPod(saved) ? 'otherPod' : isChanged && 'olderLink';
  return {
    route: route.kind === 'custom' ? { kind: 'custom', document: run.source } : route,
    scenario: run.scenario,
    view: run.view,
    // A fingerprint leads to a notice of its own.
    note: reason && view.fingerprint === undefined ? { reason } : null,
  };
}

async function findStep(
  lesson: string,
  view: LinkViewState,
  current: Scenario | null,
  library: Library,
  redirects: StepRedirects,
): Promise<LinkTarget | null> {
  const route = { kind: 'scenario', id: lesson } as const;
  const stepId = findLinkedStepId(lesson, view);
  if (stepId === null) return current && { route, scenario: current, view, note: null };
  const isPresent = current !== null && listStepIds(current).includes(stepId);
  const moved = isPresent ? null : followRedirects({ lesson, id: stepId }, redirects);
  const scenario = moved && (await library.find(moved.lesson));
  if (moved === null || scenario === null)
    return current && { route, scenario: current, view: { ...view, stepId }, note: null };
  return {
    route: { kind: 'scenario', id: moved.lesson },
    scenario,
    view: { ...view, stepId: moved.id },
    note: { reason: 'replacedStep' },
  };
}

async function loadArchived(id: string, library: Library, migrate: (document: unknown) => object) {
  const [text, { parseScenario }, { readDocument }] = await Promise.all([
    library.loadArchivedText(id),
    import('../../scenario/yaml'),
    import('../../scenario/read'),
  ]);
  const parsed = parseScenario(text ?? '');
  const document = migrate('document' in parsed ? parsed.document : null);
  const result = readDocument(document);
  if (!('scenario' in result)) throw new Error(`the archive has no valid lesson ${id}`);
  return { scenario: result.scenario, document };
}

function pickLangAndTheme({ lang, theme }: LinkViewState): LinkViewState {
  return { ...(lang !== undefined && { lang }), ...(theme !== undefined && { theme }) };
}
