/** Defines what can be exported from a lesson, a panel, the cluster and the run. */

import type { ReactNode } from 'react';
import { lazyImport } from '../../../hooks/lazyModule';
import type { Orrery } from '../../../hooks/useOrrery';
import type { Lang } from '../../../i18n/text';
import { nextTask } from '../../../player/nextTask';
import { findPanel } from '../../../scenario/format/panels';
import { toCsv } from '../../../sim/base/text/csv';
import { NUMBERS_LOADERS } from '../../../views/figureLoaders';
import { captureSvgImage, type SvgImage, toPng } from '../../../viz/capture/domToSvg';
import { getOpenLesson } from '../../activities/lesson/lessonContext';
import { buildSharedLink } from '../../session/links/sharedLink';
import { buildHandout, toStandaloneHtml } from './handout';
import { printHandout } from './handoutPaper';
import { type LessonScript, LessonSlide, withExperimentFilms } from './lessonSlides';
import { createOffscreenRenderer, type ExportJob } from './offscreen';
import {
  type Rows,
  readMarkRows,
  readTableRows,
  TABLE_SELECTOR,
  toJson,
  waitForFrames,
} from './tableRows';
import { exportTexts } from './texts';

/** One row of the export list, with an exporter for each file extension. */
export interface ExportTarget {
  readonly title: string;
  /** Used in the file names. */
  readonly name: string;
  /** The row belongs to the row above. */
  readonly isSubItem?: true;
  /** The content does not depend on the current time. */
  readonly isTimeIndependent?: true;
  /** A control beside the title. */
  readonly choice?: ReactNode;
  /** Stands below the row. */
  readonly note?: ReactNode;
  readonly files: Readonly<Record<string, FileExporter>>;
}

/**
 * Resolves to null if the result was printed. `pixelRatio` applies to PNGs. `listSignal` is aborted
 * when the list closes or starts another export.
 */
export type FileExporter = (
  job: ExportJob & { readonly pixelRatio: number; readonly listSignal: AbortSignal },
) => Promise<string | Blob | null>;

// Loaded on demand, because it imports Explore, which a lesson page has not loaded.
export const loadExploreSlides = lazyImport(() => import('./exploreSlides'));

function createImageExporters(
  getImage: (job: ExportJob) => Promise<SvgImage>,
): ExportTarget['files'] {
  return {
    svg: async (job) => (await getImage(job)).svg,
    png: async (job) => toPng(await getImage(job), job.pixelRatio),
  };
}

function createTableExporters(getRows: (job: ExportJob) => Promise<Rows>): ExportTarget['files'] {
  return {
    csv: async (job) => toCsv(await getRows(job)),
    json: async (job) => toJson(await getRows(job)),
  };
}

interface LessonExportOptions {
  readonly script: () => Promise<LessonScript>;
  readonly lang: Lang;
  /** 0-based. */
  readonly step: number;
  /** The figure has numbers, and they would not reveal the answer to an open question. */
  readonly hasNumbers: boolean;
}

/** The handout, and the step as a slide: at its paused position, otherwise at its end. */
export function getLessonTargets(
  { store, address }: Orrery,
  { script, lang, step, hasNumbers }: LessonExportOptions,
): ExportTarget[] {
  const labels = exportTexts[lang];
  function getMillis(): number {
    const playbackState = getOpenLesson(store.getState())?.lessonPlayback.playbackStore.getState();
    return playbackState?.state === 'paused' ? playbackState.millis : Number.POSITIVE_INFINITY;
  }
  async function renderSlide({ signal }: ExportJob): Promise<HTMLElement> {
    const element = (
      <LessonSlide
        script={withExperimentFilms(await script(), 'shown')}
        index={step}
        millis={getMillis()}
        isSingleStep={true}
      />
    );
    return createOffscreenRenderer(signal, lang)(element);
  }
  async function createHandout(job: ExportJob) {
    const linkOptions = { scope: 'run', includesChanges: false, lang, theme: null } as const;
    const url = await address.toUrl(buildSharedLink(await address.getMomentLink(), linkOptions));
    return buildHandout(await script(), url, job);
  }
  async function getNumberRows(): Promise<Rows> {
    const { figure, steps, scenario } = await script();
    const instant = steps[step]?.film?.getFrame(getMillis());
    const show = new Set(scenario.lesson[step]?.scene?.show);
    const table = instant && (await NUMBERS_LOADERS[figure.name]?.())?.({ instant, show, lang });
    return table ? [table.columns, ...table.rows] : [];
  }
  return [
    {
      title: labels.handout,
      name: 'handout',
      isTimeIndependent: true,
      files: {
        print: async (job) =>
          printHandout(await createHandout(job), job.listSignal).then(() => null),
        html: async (job) => toStandaloneHtml(await createHandout(job)),
      },
    },
    {
      title: labels.step,
      name: 'picture',
      files: {
        ...createImageExporters(async (job) =>
          captureSvgImage(await renderSlide(job), (await script()).scenario.title[lang]),
        ),
        ...createTableExporters(async (job) => readMarkRows(await renderSlide(job))),
      },
    },
    ...(hasNumbers
      ? [
          {
            title: labels.numbers,
            name: 'numbers',
            isSubItem: true,
            files: createTableExporters(getNumberRows),
          } as const,
        ]
      : []),
  ];
}

/** A visible panel and the tables in it. `heading` names the run and the time. */
export function getPanelTargets(
  panelElement: HTMLElement,
  lang: Lang,
  heading: string,
  isPlaying: boolean,
): ExportTarget[] {
  const labels = exportTexts[lang];
  const { panel } = panelElement.dataset;
  const definition = findPanel(panel ?? '');
  const title = definition?.title[lang] ?? (panel ? labels.picture : labels.comparison);
  const name = panel ?? 'comparison';
  const visibleTables = [...panelElement.querySelectorAll(TABLE_SELECTOR)].filter(
    (table) => table.getClientRects().length > 0 && table.closest('details:not([open])') === null,
  );
  const isSlide = definition !== null && !definition.isScrollable;
  const files = {
    ...createImageExporters(() =>
      withExportLayout(panelElement, { isSlide, isPlaying }, () =>
        captureSvgImage(panelElement, title, heading),
      ),
    ),
    ...(visibleTables.length === 0 && createTableExporters(async () => readMarkRows(panelElement))),
  };
  return [
    { title, name, files },
    ...visibleTables.map(
      (table, i): ExportTarget => ({
        title: getTableName(table) || labels.table(i + 1),
        name: `${name}-${i + 1}`,
        isSubItem: true,
        files: createTableExporters(() => readTableRows(table)),
      }),
    ),
  ];
}

/** The current Kubernetes state, regardless of which panel is open. */
export function getClusterTargets(orrery: Orrery, lang: Lang): ExportTarget[] {
  const labels = exportTexts[lang];
  async function getFilterResultRows(job: ExportJob): Promise<Rows> {
    const rows = await (await loadExploreSlides()).readFilterResults(orrery, job);
    if (rows === null) throw new Error(labels.noFilterResults);
    return rows;
  }
  return [
    ...(['pods', 'nodes', 'events'] as const).map((name) => ({
      title: labels[name],
      name,
      files: createTableExporters(
        async () => (await orrery.session.query('schedulingSheets', {}))[name],
      ),
    })),
    {
      title: labels.filterResults,
      name: 'verdicts',
      files: createTableExporters(getFilterResultRows),
    },
  ];
}

/** The targets that every run has. */
export function getRunTargets({ store, session }: Orrery, lang: Lang): ExportTarget[] {
  const labels = exportTexts[lang];
  async function getTimelineRows(): Promise<Rows> {
    await session.waitUntilComputed();
    const rows = (store.getState().run?.timeline.events ?? [])
      .filter(({ visible }) => visible)
      .map(({ at, lane, entities: [object], label }) => [
        String(at / 1e6),
        lane ?? '',
        object ?? '',
        label,
      ]);
    return [['seconds', 'lane', 'object', 'what'], ...rows];
  }
  /** Fetched in chunks, so that the export shows its progress and can be canceled. */
  async function exportTrace({ signal, reportProgress }: ExportJob): Promise<Blob> {
    const input = store.getState().run?.input;
    const chunks: Blob[] = [];
    for (let from = 0; ; ) {
      const { lines, next, events } = await session.query('trace', { from });
      signal.throwIfAborted();
      if (store.getState().run?.input !== input) throw new Error(labels.runChanged);
      chunks.push(new Blob([lines]));
      if (next >= events) return new Blob(chunks);
      reportProgress(next, events);
      from = next;
    }
  }
  return [
    {
      title: labels.timeline,
      name: 'timeline',
      isTimeIndependent: true,
      files: createTableExporters(getTimelineRows),
    },
    { title: labels.trace, name: 'trace', isTimeIndependent: true, files: { jsonl: exportTrace } },
  ];
}

/**
 * Captures a panel without its controls. A panel that fills its area is redrawn at 1280×720,
 * regardless of the window size.
 */
async function withExportLayout<T>(
  panelElement: HTMLElement,
  { isSlide, isPlaying }: { readonly isSlide: boolean; readonly isPlaying: boolean },
  capture: () => Promise<T>,
): Promise<T> {
  panelElement.dataset.posed = isSlide ? 'slide' : '';
  try {
    // A panel reports the width that it was drawn for.
    const isDrawn = () =>
      !isSlide || Number(panelElement.dataset.width) === panelElement.clientWidth;
    for (let waitedFrames = 0; !isDrawn() && waitedFrames < 300; waitedFrames += 1)
      await waitForFrames(1);
    await waitUntilLaidOut(panelElement, MAX_LAYOUT_FRAMES[isPlaying ? 'playing' : 'paused']);
    await Promise.allSettled(
      panelElement
        .getAnimations({ subtree: true })
        .flatMap((animation) => (animation instanceof CSSTransition ? animation.finished : [])),
    );
    return await capture();
  } finally {
    delete panelElement.dataset.posed;
  }
}

/**
 * Ends the wait for a panel that keeps changing. A paused one comes to rest, but a request may first
 * have to pass all gates of the API server.
 */
const MAX_LAYOUT_FRAMES = { playing: 30, paused: 300 };

/**
 * Waits until an element is unchanged for two frames. A panel inside the map learns its new size
 * only in the frame after the map is redrawn, and React renders it in a task after that frame.
 */
async function waitUntilLaidOut(element: HTMLElement, maxFrames: number): Promise<void> {
  let quietFrames = 0;
  const observer = new MutationObserver(() => {
    quietFrames = -1;
  });
  observer.observe(element, { subtree: true, childList: true, attributes: true });
  for (let frame = 0; quietFrames < 2 && frame < maxFrames; frame += 1) {
    await waitForFrames(1);
    await nextTask();
    quietFrames += 1;
  }
  observer.disconnect();
}

function getTableName(table: Element): string {
  return table.getAttribute('aria-label') ?? table.querySelector('caption')?.textContent ?? '';
}
