/** The keys beside the opened etcd: one row for each of the user's objects, with what it says. */

import { formatPodName, isSystemId, shortenPodNames } from '../../../explain/podNames';
import type { Lang } from '../../../i18n/text';
import type { ObjectSource } from '../../../scenario/format/panel';
import type { Size } from '../../../scenario/format/size';
import { getColumn } from '../../../viz/arrange';
import { chooseFitting } from '../../../viz/chooseFitting';
import { area } from '../../../viz/geometry';
import { createLabelMark } from '../../../viz/kit/label';
import { createStoredKeyMark, measureStoredKeySpace } from '../../../viz/kit/storedObject';
import type { Mark } from '../../../viz/marks';
import { truncateEnd } from '../../../viz/text';
import { openedTexts } from './openedTexts';

export interface KeyRow {
  /** The object's view. */
  readonly id: string;
  readonly key: string;
  readonly shortKey: string;
  readonly value: string;
}

/** Lengths are for a font size of 12. */
const PADDING = 8;
const TITLE_HEIGHT = 22;
const FOOTER_HEIGHT = 28;
const ROW = { minPitch: 25, maxPitch: 33, gap: 4, minWidth: 195 };

/** The views of objects are read from the member whose store is the newest. */
export function listKeyRows(objects: ObjectSource, lang: Lang): KeyRow[] {
  const texts = openedTexts[lang];
  const views = [...objects.values()];
  const pods = views.filter((view) => view.kind === 'pod');
  const shortNames = shortenPodNames(pods.map(({ name }) => name));
  const toRow = (
    { id, namespace, name }: { id: string; namespace: string; name: string },
    folder: string,
    value: string,
  ): KeyRow => ({
    id,
    key: `/registry/${folder}/${namespace}/${name}`,
    shortKey: `${folder.split('/')[0]}/…/${formatPodName(name, shortNames)}`,
    value,
  });
  const rows = [
    ...views.flatMap((view) =>
      view.kind === 'workload' && view.type === 'Deployment'
        ? toRow(view, 'deployments', texts.wants(view.wanted))
        : [],
    ),
    ...pods
      .toSorted((a, b) => (a.createdAt + a.name < b.createdAt + b.name ? -1 : 1))
      .map((pod) => toRow(pod, 'pods', pod.isEnding ? texts.deleting : pod.node || texts.noNode)),
    ...views.flatMap((view) =>
      view.kind === 'listed' && view.type === 'Service' && view.id !== 'service/default/kubernetes'
        ? toRow(view, 'services/specs', '')
        : [],
    ),
  ].filter(({ id }) => !isSystemId(id));
  // A cluster without workloads still has its nodes to show.
  if (rows.length > 0) return rows;
  return views
    .filter((view) => view.kind === 'node')
    .map(({ id, name, isReady }) => ({
      id,
      key: `/registry/minions/${name}`,
      shortKey: `minions/${name}`,
      value: isReady ? texts.ready : texts.notReady,
    }));
}

/** The folder is shortened before the name, which alone tells one row from the next. */
function fitKey({ shortKey, value }: KeyRow, rowWidth: number): string {
  const width = measureStoredKeySpace(value, rowWidth);
  const [, folder, name] = /^(\w+)\/…\/(.+)$/.exec(shortKey) ?? [];
  if (folder === undefined) return shortKey;
  const shortest = `${folder.length > 4 ? `${folder.slice(0, 3)}…` : folder}/${name}`;
  return truncateEnd(chooseFitting([shortKey, shortest], width, 'mono'), 12, width, 'mono');
}

/** The rows in `subjects` are emphasized, and stay in view if not all fit. */
export function layoutKeys(
  rows: readonly KeyRow[],
  subjects: readonly string[],
  { width, height }: Size,
  lang: Lang,
): Mark[] {
  const texts = openedTexts[lang];
  const list = area(
    PADDING,
    TITLE_HEIGHT,
    width - 2 * PADDING,
    height - TITLE_HEIGHT - FOOTER_HEIGHT,
  );
  const columns = list.width >= 2 * ROW.minWidth + PADDING ? 2 : 1;
  const capacity = columns * Math.max(1, Math.floor(list.height / ROW.minPitch));
  const isSubject = ({ id }: KeyRow) => subjects.includes(id);
  const kept = rows
    .toSorted((a, b) => Number(isSubject(b)) - Number(isSubject(a)))
    .slice(0, capacity);
  const shown = rows.filter((row) => kept.includes(row));
  const perColumn = Math.ceil(shown.length / columns);
  const pitch = Math.min(ROW.maxPitch, list.height / perColumn);
  const title = createLabelMark(
    { id: 'title', text: texts.stores, style: 'strong' },
    { x: PADDING, y: 10 },
  );
  const prefix = { id: 'prefix', text: '/registry/', style: 'mono quiet right' };
  const hidden = {
    id: 'more',
    text: texts.moreKeys(rows.length - shown.length),
    style: 'quiet right',
  };
  const right = width - PADDING;
  return [
    title,
    createLabelMark(prefix, { x: right, y: 10 }),
    ...shown.map((row, i) => {
      const column = getColumn(list, Math.floor(i / perColumn), columns, PADDING);
      const box = { ...column, y: list.y + (i % perColumn) * pitch, height: pitch - ROW.gap };
      const item = {
        ...row,
        name: fitKey(row, box.width),
        label: `${row.key} ${row.value}`.trim(),
      };
      return createStoredKeyMark({ ...item, ...(isSubject(row) && { tone: 'etcd' }) }, box);
    }),
    ...(shown.length < rows.length
      ? [createLabelMark(hidden, { x: right, y: height - FOOTER_HEIGHT / 2 })]
      : []),
  ];
}
