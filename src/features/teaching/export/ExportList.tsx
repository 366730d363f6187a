/**
 * The export section of the Share dialog.
 *
 * A lab has no rows, because the list reads the page's store.
 */

import { Checkbox } from '../../../components/Checkbox';
import { Select } from '../../../components/Select';
import { isPlaying } from '../../../store/playback';
import './exportList.css';
import { Fragment, useEffect, useMemo, useRef, useState } from 'react';
import { useAsync } from '../../../hooks/useAsync';
import { useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import { changeView, getQuestionHorizon } from '../../../store/store';
import { formatRunTime } from '../../../worker/lessons/narration';
import { getStepPosition } from '../../session/playback/trackSegments';
import { hasStory } from '../../tools/story/useWholeStory';
import {
  getGuideTargets,
  getHistoryTargets,
  getSequenceTargets,
  getStatechartTargets,
} from './documentTargets';
import {
  type ExportTarget,
  getClusterTargets,
  getLessonTargets,
  getPanelTargets,
  getRunTargets,
} from './exportTargets';
import { buildLessonScript, createLessonVideo, type LessonScript } from './lessonSlides';
import { GIF, type VideoSource } from './offscreen';
import { exportTexts } from './texts';
import { ExportProgress, formatExtension, useExportJob } from './useExportJob';
import { useManifestExport } from './useManifestExport';
import { loadRunVideo, useVideoFiles } from './videoFiles';

/** Lists the files that can be exported from the current view, its lesson and its run. */
export default function ExportList({ isVideoOnly = false }: { readonly isVideoOnly?: boolean }) {
  const orrery = useOrrery();
  const { store } = orrery;
  const { lang, tab, tableView, shareOpen } = useOrreryState(({ view }) => view);
  const input = useOrreryState(({ run }) => run?.input);
  const at = useOrreryState(({ instant }) => instant.at);
  // A lesson plays an animation, during which the run's cursor is elsewhere.
  const step = useOrreryState(({ place }) => (place.page === 'lesson' ? place.step : null));
  const labels = exportTexts[lang];
  // biome-ignore lint/correctness/useExhaustiveDependencies: `input` identifies the run that is queried.
  const getScript = useMemo(
    () => memoizeAsync(() => buildLessonScript(orrery, lang)),
    [orrery, lang, input],
  );
  const { parts, hasTableViews, hasNumbers } = useExportablePanels();
  const video = useVideoExport(getScript, step);
  const manifests = useManifestExport();
  const [pixelRatio, setPixelRatio] = useState(2);
  const job = useExportJob(pixelRatio);
  const { progress, startExport } = job;
  const list = useRef<HTMLUListElement>(null);
  // Focus the file type that the user chose in the palette.
  useEffect(() => {
    list.current?.querySelector<HTMLElement>(`[data-file="${shareOpen}"]`)?.focus();
  }, [shareOpen]);
  if (input === undefined) return null;

  const { id, title, cluster } = input.scenario;
  const moment =
    step === null ? [tab, `${at / 1e6}s`] : [`step${getStepPosition(input.scenario, step).number}`];
  const heading = `${title[lang]} · ${formatRunTime(at)}`;
  const listStageTargets = (): ExportTarget[] => [
    ...parts.flatMap((part) =>
      getPanelTargets(part, lang, heading, isPlaying(store.getState().playback)),
    ),
    ...getSequenceTargets(orrery, lang),
    ...getHistoryTargets(orrery, lang),
    ...(cluster.kube === null ? [] : [manifests, ...getClusterTargets(orrery, lang)]),
    ...getGuideTargets(orrery, lang),
  ];
  const targets: readonly ExportTarget[] = isVideoOnly
    ? [video]
    : [
        ...(step === null
          ? listStageTargets()
          : getLessonTargets(orrery, { script: getScript, lang, step, hasNumbers })),
        // A story's videos have a page of their own.
        ...(hasStory(store.getState()) ? [] : [video]),
        ...getStatechartTargets(orrery, lang),
        ...getRunTargets(orrery, lang),
      ];
  const getFormatLabel = (extension: string) =>
    extension === 'print' ? labels.print : formatExtension(extension);
  return (
    <>
      <ul className="export-list" ref={list} aria-busy={progress !== null}>
        {targets.map((target) => (
          <Fragment key={target.name}>
            <li className={target.isSubItem && 'part'}>
              <span>
                {target.title} {target.choice}
              </span>
              {Object.entries(target.files).map(([extension, exporter]) => {
                const name = [id, target.name, ...(target.isTimeIndependent ? [] : moment)]
                  .filter(Boolean)
                  .join('-');
                return (
                  <button
                    key={extension}
                    type="button"
                    className="btn"
                    data-file={extension}
                    aria-label={`${target.title}: ${getFormatLabel(extension)}`}
                    onClick={() =>
                      void startExport(
                        extension === 'print' ? name : `${name}.${extension}`,
                        extension,
                        exporter,
                      )
                    }
                  >
                    {getFormatLabel(extension)}
                  </button>
                );
              })}
            </li>
            {target.note && <li className="note">{target.note}</li>}
          </Fragment>
        ))}
      </ul>
      <div className="share-include export-list" hidden={isVideoOnly}>
        <label>
          {labels.pngSize}
          <Select
            value={pixelRatio}
            options={[1, 2, 3].map((ratio) => [ratio, `${ratio}×`])}
            onChange={setPixelRatio}
          />
        </label>
        {hasTableViews && (
          <Checkbox
            checked={tableView}
            onChange={() => changeView(store, { tableView: !tableView })}
          >
            {labels.showAsTables}
          </Checkbox>
        )}
      </div>
      <ExportProgress job={job} />
    </>
  );
}

/** Caches the result; a failed call is retried next time. */
function memoizeAsync<T>(compute: () => Promise<T>): () => Promise<T> {
  let cached: Promise<T> | null = null;
  return () => {
    cached ??= compute().catch((error: unknown) => {
      cached = null;
      throw error;
    });
    return cached;
  };
}

/** The video lengths offered in Explore. */
const VIDEO_DURATIONS_SECONDS = [5, 10, 30, 60];

/** The video row: the choice of content, and notes on this browser's limits. */
function useVideoExport(getScript: () => Promise<LessonScript>, step: number | null): ExportTarget {
  const orrery = useOrrery();
  const labels = exportTexts[useOrreryState(({ view }) => view.lang)];
  // The video stops at an open question, like playback. At the end of the run it starts from the
  // beginning.
  const until = useOrreryState((state) => getQuestionHorizon(state) ?? Number.POSITIVE_INFINITY);
  const from = useOrreryState(({ instant: { at, end } }) =>
    at < Math.min(until, end.at) ? at : 0,
  );
  const [choiceIndex, setChoiceIndex] = useState(0);
  // An error is shown when the user requests a file.
  const { data: loadedScript = null } = useAsync(
    () => (step === null ? null : getScript()),
    [getScript, step],
    { showsError: true },
  );
  const comparedFrom = useOrreryState(({ comparison }) => comparison?.start ?? null);
  const compared = comparedFrom !== null && {
    label: labels.comparison,
    seconds: GIF.seconds,
    reel: async () => (await loadRunVideo()).createComparisonVideo(orrery, comparedFrom),
  };
  const choices = compared
    ? [compared]
    : step === null
      ? VIDEO_DURATIONS_SECONDS.map((seconds) => ({
          label: labels.from(formatRunTime(from)),
          seconds,
          reel: async (): Promise<VideoSource> =>
            (await loadRunVideo()).createRunVideo(orrery, from, seconds),
        }))
      : [step, null].map((onlyStep) => ({
          label: onlyStep === null ? labels.wholeLesson : labels.thisStep,
          seconds: loadedScript === null ? 0 : createLessonVideo(loadedScript, onlyStep).seconds,
          reel: async () => createLessonVideo(await getScript(), onlyStep),
        }));
  const { seconds = 0, reel } = choices[choiceIndex] ?? {};
  const { files, note } = useVideoFiles(reel);
  const notes = [note, seconds > GIF.seconds && labels.gifTruncated(GIF.seconds)];
  return {
    title: labels.video,
    name: 'video',
    ...(step !== null && choiceIndex === 1 && { isTimeIndependent: true }),
    files,
    note: notes.filter(Boolean).join(' '),
    choice: (
      <Select
        aria-label={labels.videoRange}
        data-file="film"
        value={choiceIndex}
        options={choices.map(({ label, seconds: duration }, i) => [
          i,
          duration === 0
            ? label
            : `${label}, ${(step === null ? labels.atMost : labels.seconds)(duration)}`,
        ])}
        onChange={setChoiceIndex}
      />
    ),
  };
}

/** Panels and their tables appear as their code loads, even behind the dialog. */
function useExportablePanels() {
  const [, setChanges] = useState(0);
  useEffect(() => {
    const observer = new MutationObserver(() => setChanges((count) => count + 1));
    const stage = document.getElementById('stage');
    if (stage !== null) observer.observe(stage, { childList: true, subtree: true });
    return () => observer.disconnect();
  }, []);
  return {
    // Two compared pictures are exported as one.
    parts: [
      ...document.querySelectorAll<HTMLElement>(
        '#root :is(.compare, .panel-space:not(.compare *))',
      ),
    ],
    hasTableViews: document.querySelector('#root .panel-space [data-turns-table]') !== null,
    // Only the lesson knows whether its numbers would reveal an answer.
    hasNumbers: document.querySelector('.lesson-figure > .numbers') !== null,
  };
}
