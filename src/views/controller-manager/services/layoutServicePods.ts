/** Lays out the pods that a Service selects, and those that it nearly selects. */

import type { ServiceBackend } from '../../../sim/cluster/inspection/controller-manager/serviceViews';
import { chooseFitting } from '../../../viz/chooseFitting';
import { getCenter, insetArea } from '../../../viz/geometry';
import { createBoxMark } from '../../../viz/kit/box';
import { createLabelMark } from '../../../viz/kit/label';
import { createArrowMark } from '../../../viz/kit/link';
import type { PodItem } from '../../../viz/kit/pod';
import type { Mark } from '../../../viz/marks';
import { findPodTones, listWorkloads } from '../../map/clusterPods';
import {
  FULL_NAME_STYLES,
  layoutPodRow,
  measurePodRow,
  SHORT_NAME_STYLES,
} from '../objects/layoutOwnedPods';
import { listUserPods } from '../objects/objectRows';
import { describePodSummaries } from '../workloadViews';
import { GAP, ROW_GAP, type ServiceContext } from './arrangeService';

/** A pod as the opened manager draws it, under the first of `notes` that fits. */
function layoutPod(
  { objects, lang, labels, rows, getCell }: ServiceContext,
  pod: PodItem,
  index: number,
  notes: readonly string[],
): Mark[] {
  const tone = findPodTones(listUserPods(objects), listWorkloads(objects)).get(
    pod.entity ?? pod.id,
  );
  const cell = insetArea(getCell(rows.pods, index), GAP / 2, 0);
  const group = { id: pod.id, pods: [{ ...pod, tone: tone ?? pod.tone }], lacksPods: false };
  const style = [...FULL_NAME_STYLES, ...SHORT_NAME_STYLES].find(
    (it) => measurePodRow(group, it, lang) <= cell.width,
  );
  const note = {
    id: `${pod.id} note`,
    label: labels.selectorHint,
    text: chooseFitting(notes, cell.width),
    style: 'middle quiet',
  };
  return [
    ...(style ? layoutPodRow(group, style, cell, lang).marks : []),
    createLabelMark(note, getCenter(getCell(rows.labels, index)), 12, cell.width),
  ];
}

/** The selector's arrows are dashed, because a Service does not own its pods. */
export function layoutSelectedPods(
  ctx: ServiceContext,
  backends: readonly ServiceBackend[],
): Mark[] {
  const { view, labels, rows, getCell } = ctx;
  const getPlace = (i: number) => insetArea(getCell(rows.pods, i), GAP / 2, 0);
  const gap = { variant: 'empty', isRound: true } as const;
  if (backends.length === 0) {
    const item = { ...gap, id: 'no pod', text: labels.noPod, label: labels.conclusion(view) };
    return view.selector.length > 0 ? [createBoxMark(item, getPlace(0))] : [];
  }
  const items = describePodSummaries(
    backends.map(({ id, name, pod }) => ({
      id,
      name,
      printedStatus: pod?.status ?? '',
      isReady: pod?.isReady ?? false,
    })),
  );
  return backends.flatMap(({ id, name, pod }, i) => {
    const item = items[i];
    if (name === '' || item === undefined) return [];
    if (pod === null)
      return createBoxMark(
        { ...gap, id, text: name, label: labels.podNoLongerSelected(name) },
        getPlace(i),
      );
    const notes = pod.status === 'Running' ? [view.selector.join(), labels.selected] : [pod.status];
    const [start, end] = [rows.service.y + rows.service.height, rows.labels.y];
    const { x } = getCenter(getPlace(i));
    const from = Math.max(x, rows.service.x + ROW_GAP.min);
    const bend = from === x ? [] : [from, x].map((it) => ({ x: it, y: start + GAP }));
    const route = [{ x: from, y: start }, ...bend, { x, y: end }];
    return [
      createArrowMark({ id: `selects ${Math.round(x)} ${start}`, route, isDashed: true }),
      ...layoutPod(ctx, { ...item, label: labels.podSelected(name) }, i, notes),
    ];
  });
}

/** `first` is the column of the first pod that the selector nearly matches. */
export function layoutNearMisses(ctx: ServiceContext, count: number, first: number): Mark[] {
  const { view, labels, rows, getCell } = ctx;
  const misses = view.misses.slice(0, count);
  const items = describePodSummaries(
    misses.map((miss) => ({ ...miss, printedStatus: miss.status })),
  );
  return misses.flatMap(({ id, name, wanted, has }, i) => {
    const item = items[i];
    if (item === undefined) return [];
    // A pod that just lost its label is also still in the list, so a near miss needs its own key.
    const own = { id: `miss ${id}`, entity: id, label: labels.labelMismatch(name, wanted, has) };
    // A different label is an error only if no pod matches.
    const style = view.total === 0 ? 'middle no' : 'middle quiet';
    const { x } = getCenter(getCell(rows.pods, first + i));
    return [
      ...layoutPod(ctx, { ...item, ...own }, first + i, [
        has || labels.missingLabel(wanted),
      ]).filter(({ handle }) => !handle),
      createLabelMark(
        { ...own, id: `${own.id} why`, text: labels.notSelected, style },
        { x, y: rows.pods.y + rows.pods.height + 10 },
      ),
    ];
  });
}
