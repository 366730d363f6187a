/** One handout for a whole talk. Its lessons are computed in a player of their own. */

import '../export/exportList.css';
import type { Orrery } from '../../../hooks/useOrrery';
import { parseLink } from '../../../protocols/link/link';
import type { Talk, TalkPart } from '../../../protocols/talk';
import { createOrreryStore } from '../../../store/store';
import { createPlayer } from '../../../worker/client/workerPlayer';
import { type CellAnswer, computeAnswers } from '../../activities/failures/computeAnswers';
import { findLinkedAddress } from '../../activities/failures/tableAddress';
import { getStepRange } from '../../activities/lesson/stepRange';
import { resolveLink } from '../../session/links/resolveLink';
import { fitToQrCode } from '../../session/links/sharedLink';
import { browserClock } from '../../session/playback/drawingLoop';
import { createSession } from '../../session/playback/session';
import { describeUserActions } from '../../tools/actions/branchTexts';
import {
  buildAnswerKey,
  buildHandout,
  buildListHandout,
  toStandaloneHtml,
} from '../export/handout';
import type { Handout } from '../export/handoutPaper';
import { buildLessonScript } from '../export/lessonSlides';
import type { ExportJob } from '../export/offscreen';
import { listHandoutEntries } from './handoutEntries';
import { getPartLink } from './talkNavigation';

/**
 * Returns an HTML file. Every part must have its title, and `url` is the talk's link. Without
 * `hasKey`, the pages with answers are left out.
 */
export async function buildTalkHandout(
  orrery: Orrery,
  talk: Talk,
  url: string,
  job: ExportJob,
  hasKey: boolean,
): Promise<string> {
  const { lang } = orrery.store.getState().view;
  let startedCount = 0;
  function reportStart(): void {
    startedCount += 1;
    job.reportProgress(startedCount, talk.parts.length);
  }
  const cellsByPart = await computeTableParts(orrery, talk, job.signal, reportStart);
  const { byPart, answerKey } = listHandoutEntries(talk, lang, cellsByPart);
  const store = createOrreryStore();
  const session = createSession({ store, createPlayer, clock: browserClock, onLessonStop() {} });
  job.signal.addEventListener('abort', () => session.close());

  async function buildPart(part: TalkPart, index: number): Promise<Handout> {
    const hash = getPartLink(part);
    const partUrl = fitToQrCode(url.replace(/#.*/, '') + hash);
    const entries = byPart[index];
    if (entries) return buildListHandout(part.title ?? '', entries, partUrl, lang);
    const { place, openOptions } = await resolveLink(await parseLink(hash), hash, orrery.library);
    job.signal.throwIfAborted();
    if (place.page !== 'lesson' || openOptions === null) {
      const lines = (openOptions?.input.actions ?? []).map((entry) =>
        'command' in entry.action
          ? `$ ${entry.action.command}`
          : describeUserActions([entry.action], lang, undefined),
      );
      return buildListHandout(part.title ?? '', lines, partUrl, lang);
    }
    await session.open({ ...openOptions, moment: 'start' });
    const script = await buildLessonScript({ ...orrery, store, session }, lang);
    const [first, last] = getStepRange(script.scenario, part);
    const steps = script.steps.map((step) =>
      step.index < first || step.index > last ? { ...step, film: null, real: [] } : step,
    );
    return buildHandout(
      { ...script, steps },
      partUrl,
      { ...job, reportProgress() {} },
      { prefix: `t${index}`, hasKey },
    );
  }

  const agenda = talk.parts.map(({ title }, i) => `${i + 1}. ${title}`);
  const cover = buildListHandout(talk.title, agenda, url, lang);
  const handouts = [cover];
  for (const [index, part] of talk.parts.entries()) {
    if (!cellsByPart.has(index)) reportStart();
    handouts.push(await buildPart(part, index));
  }
  if (hasKey && answerKey.length > 0) handouts.push(buildAnswerKey(answerKey, lang));
  const charsByFont = new Map<string, string>();
  for (const [family, chars] of handouts.flatMap((handout) => [...handout.charsByFont]))
    charsByFont.set(family, (charsByFont.get(family) ?? '') + chars);
  return toStandaloneHtml({
    ...cover,
    charsByFont,
    markup: handouts.map(({ markup }) => markup).join('\n'),
    styles: handouts.map(({ styles }) => styles).join('\n'),
  });
}

/** Returns the cells of each part that is the failure table, by the part's index. */
async function computeTableParts(
  orrery: Orrery,
  { parts }: Talk,
  signal: AbortSignal,
  onStart: () => void,
): Promise<Map<number, CellAnswer[]>> {
  const cellsByPart = new Map<number, CellAnswer[]>();
  for (const [index, { target }] of parts.entries()) {
    if (findLinkedAddress(target) === null) continue;
    onStart();
    cellsByPart.set(index, await computeAnswers(orrery, target, signal));
  }
  return cellsByPart;
}
