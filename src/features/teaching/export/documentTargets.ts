/** Exports that other programs read: statecharts, sequence diagrams, client histories and guides. */

import { lazyImport } from '../../../hooks/lazyModule';
import type { Orrery } from '../../../hooks/useOrrery';
import type { Lang } from '../../../i18n/text';
import { ENGINE } from '../../../protocols/link/link';
import type { State } from '../../../store/store';
import { captureSvgImage } from '../../../viz/capture/domToSvg';
import { findDiagramSubject, formatObjectId } from '../../tools/sequence-diagram/diagramSubject';
import { followTexts } from '../../tools/sequence-diagram/followTexts';
import type { ExportTarget } from './exportTargets';
import { createOffscreenRenderer, type ExportJob } from './offscreen';
import { exportTexts } from './texts';

const loadGuideRecorder = lazyImport(() => import('../../activities/guides/recordGuide'));
const loadSequenceFiles = lazyImport(() => import('../../tools/sequence-diagram/sequenceFiles'));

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

/** The sequence diagram of the selected pod or workload, or of the one that a command has changed. */
export function getSequenceTargets(orrery: Orrery, lang: Lang): ExportTarget[] {
  const id = findDiagramSubject(orrery.store.getState());
  if (id === undefined) return [];
  const title = followTexts[lang].title(formatObjectId(id));
  const build = async () => (await loadSequenceFiles()).buildSequenceFiles(orrery, id, lang);
  async function svg({ signal }: ExportJob): Promise<string> {
    const { drawing } = await build();
    const sheet = createOffscreenRenderer(signal, lang)(drawing);
    return (await captureSvgImage(sheet, title, title)).svg;
  }
  const mmd = async () => (await build()).mermaid;
  return [{ title, name: id.replaceAll('/', '-'), isTimeIndependent: true, files: { svg, mmd } }];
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
