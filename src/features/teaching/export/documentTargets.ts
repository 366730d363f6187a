/** Exports that other programs read: statecharts, sequence diagrams, client histories and guides. */

import { lazyImport } from '../../../hooks/lazyModule';
import type { Orrery } from '../../../hooks/useOrrery';
import type { Lang } from '../../../i18n/text';
import { ENGINE } from '../../../protocols/link/link';
import { getQuestionHorizon, type State } from '../../../store/store';
import { captureSvgImage } from '../../../viz/capture/domToSvg';
import { formatObjectId } from '../../tools/sequence-diagram/followObject';
import { followTexts } from '../../tools/sequence-diagram/followTexts';
import type { ExportTarget } from './exportTargets';
import { exportTexts } from './texts';

const loadGuideRecorder = lazyImport(() => import('../../activities/guides/recordGuide'));
const loadMermaid = lazyImport(() => import('../../tools/sequence-diagram/formatMermaid'));
const loadSequenceRows = lazyImport(() => import('../../tools/sequence-diagram/sequenceRows'));

/**
 * The state machines that the page draws, as JSON for XState. Two machines can have one id, so a
 * drawing may also list its states.
 */
export function getStatechartTargets({ session }: Orrery, lang: Lang): ExportTarget[] {
  const labels = exportTexts[lang];
  const drawings = document.querySelectorAll<HTMLElement>(
    '#root :is([data-statechart], [data-machine])',
  );
  const statesById = new Map(
    [...drawings].map(({ dataset }) => [
      dataset.statechart ?? dataset.machine ?? '',
      dataset.states?.split(' ') ?? [],
    ]),
  );
  return [...statesById].map(([id, states]) => ({
    title: labels.statechart(id),
    name: `statechart-${id}`,
    isTimeIndependent: true,
    files: {
      async json() {
        const file = await session.query('statechart', { id, states });
        if (file === null) throw new Error(labels.runChanged);
        return file.json;
      },
    },
  }));
}

/** The sequence diagram of the followed object, with the writes that the page shows. */
export function getSequenceTargets({ store, session }: Orrery, lang: Lang): ExportTarget[] {
  const id = store.getState().view.followed;
  const sheet = document.querySelector<HTMLElement>('#root .follow-sheet');
  if (!sheet?.querySelector('svg')) return [];
  const title = followTexts[lang].title(formatObjectId(id));
  const exportSvg = async (): Promise<string> => {
    // The header sticks to the top of the window, and must be captured in its own place.
    sheet.classList.add('is-captured');
    try {
      return (await captureSvgImage(sheet, title, title)).svg;
    } finally {
      sheet.classList.remove('is-captured');
    }
  };
  const exportMermaid = async (): Promise<string> => {
    const [{ formatMermaid }, { buildSequenceRows }] = await Promise.all([
      loadMermaid(),
      loadSequenceRows(),
      session.waitUntilComputed(),
    ]);
    const state = store.getState();
    const life = await session.query('objectLife', {
      id,
      until: getQuestionHorizon(state) ?? state.instant.end.at,
      hasStatusWrites: document.querySelector('#root .follow header input:checked') !== null,
    });
    const pods = [...state.instant.objects.values()].flatMap((object) =>
      object.kind === 'pod' ? object.name : [],
    );
    const remarks = [...sheet.querySelectorAll(':scope > p')].map((line) => line.textContent);
    return formatMermaid(title, buildSequenceRows(life.steps, lang, pods), remarks);
  };
  const name = id.replaceAll('/', '-');
  return [{ title, name, isTimeIndependent: true, files: { svg: exportSvg, mmd: exportMermaid } }];
}

/** What each database's clients have sent and received up to the cursor, for `orrery check`. */
export function getHistoryTargets({ store, session }: Orrery, lang: Lang): ExportTarget[] {
  const labels = exportTexts[lang];
  const lanes = store.getState().run?.input.scenario.cluster.lab?.lanes ?? [];
  return lanes.map(({ name, title }) => ({
    title: labels.history(title[lang]),
    name: `history-${name}`,
    files: {
      async json() {
        const recorded = await session.query('recorded', { lane: name, engine: ENGINE });
        if (recorded === null) throw new Error(labels.runChanged);
        return recorded.text;
      },
    },
  }));
}

export function getGuideTargets(orrery: Orrery, lang: Lang): ExportTarget[] {
  if (!canRecordGuide(orrery.store.getState())) return [];
  const md = async () => (await loadGuideRecorder()).recordGuide(orrery);
  return [
    { title: exportTexts[lang].guide, name: 'guide', isTimeIndependent: true, files: { md } },
  ];
}

/** A guide can name an example or describe a cluster, but has no timeline of its own. */
function canRecordGuide({ place, run }: State): boolean {
  if (run === null || !('route' in place)) return false;
  const { cluster, lesson, timeline } = run.input.scenario;
  if (cluster.kube === null || !run.input.actions.some(({ at }) => at > 0)) return false;
  const { kind } = place.route;
  return kind === 'scenario' ? lesson.length === 0 : kind === 'custom' && timeline.length === 0;
}
