/** The sequence diagram of an object's writes, as Mermaid text and as a drawing to capture. */

import type { ReactElement } from 'react';
import type { Orrery } from '../../../hooks/useOrrery';
import type { Lang } from '../../../i18n/text';
import { getQuestionHorizon } from '../../../store/store';
import { Drawing } from '../../../viz/Drawing';
import { drawMarks } from '../../../viz/drawMarks';
import { formatObjectId } from './diagramSubject';
import { followTexts } from './followTexts';
import { formatMermaid } from './formatMermaid';
import { layoutSequence } from './layoutSequence';
import { buildSequenceRows } from './sequenceRows';

const WIDTH = 1280;

interface SequenceFiles {
  readonly mermaid: string;
  readonly drawing: ReactElement;
}

/** The diagram covers the whole run, or ends at an open question. */
export async function buildSequenceFiles(
  { store, session }: Pick<Orrery, 'store' | 'session'>,
  id: string,
  lang: Lang,
): Promise<SequenceFiles> {
  const texts = followTexts[lang];
  await session.waitUntilComputed();
  const state = store.getState();
  const until = getQuestionHorizon(state) ?? state.instant.end.at;
  const life = await session.query('objectLife', { id, until });
  const pods = [...state.instant.objects.values()].flatMap((object) =>
    object.kind === 'pod' ? object.name : [],
  );
  const rows = buildSequenceRows(life.steps, lang, pods);
  const title = texts.title(formatObjectId(id));
  const remarks = [
    ...(rows.length === 0 ? [texts.empty] : []),
    ...(life.shownPodCount < life.podCount
      ? [texts.somePods(life.shownPodCount, life.podCount)]
      : []),
    ...(life.omittedWriteCount > 0 ? [texts.omitted(life.omittedWriteCount)] : []),
  ];
  const { header, ...body } = layoutSequence(rows, { width: WIDTH, lang });
  const shared = { className: '', caption: title, draw: drawMarks, scale: 1, onSelect() {} };
  const drawing = (
    <div style={{ display: 'grid', width: WIDTH }}>
      {remarks.length > 0 && <p>{remarks.join(' ')}</p>}
      <Drawing {...shared} marks={header} />
      <Drawing {...shared} marks={{ ...body, marks: body.rows.flat() }} />
    </div>
  );
  return { mermaid: formatMermaid(title, rows, remarks), drawing };
}
