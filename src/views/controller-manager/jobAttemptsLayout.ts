/** Layout of a Job's attempts: a staircase of pods along a time axis. Each step is a backoff. */

import type { Size } from '../../scenario/format/size';
import type {
  JobsView,
  WorkloadTimeline,
} from '../../sim/cluster/inspection/controller-manager/jobsView';
import { type Area, area } from '../../viz/geometry';
import { createBoxMark } from '../../viz/kit/box';
import { createKitMark } from '../../viz/kit/kitMark';
import { createLabelMark } from '../../viz/kit/label';
import {
  createMomentLine,
  createSpanMark,
  createTimeAxis,
  createTimeScale,
  LATE_SPAN,
  placeSpan,
  TIME_UNITS,
} from '../../viz/kit/lanes';
import { createArrowMark, createLinkMark } from '../../viz/kit/link';
import { createNoteMark } from '../../viz/kit/note';
import { createPodMark } from '../../viz/kit/pod';
import { createStoredObjectMark } from '../../viz/kit/storedObject';
import { createTagMark } from '../../viz/kit/tag';
import type { Mark } from '../../viz/marks';
import type { SheetInput } from '../../viz/SheetFigure';
import { measureText } from '../../viz/text';
import type { texts } from './jobsTexts';
import { describePodSummaries } from './workloadViews';

export interface JobsContext extends SheetInput, Size {
  readonly view: JobsView;
  readonly labels: (typeof texts)['en'];
}

const POD_WIDTH = 100;

export function layoutJobAttempts(ctx: JobsContext, job: WorkloadTimeline): Mark[] {
  const { view, show, labels, width, height, isNarrow } = ctx;
  const deployment = show.has('deployment') ? view.deployment : null;
  const pods = job.pods.slice(-7);
  const since = pods[0]?.from ?? job.since;
  const until = job.end === '' ? view.now : (pods.at(-1)?.to ?? since);
  const deadline = show.has('deadline') ? job.deadline : null;
  const usualSpan = deployment ? 30 : pods.length <= 2 ? 40 : 110;
  const span = Math.max(deadline === null ? usualSpan : Math.max(90, deadline + 20), until - since);
  const podX = isNarrow ? 0 : 136;
  const left = podX + POD_WIDTH + 10;
  const scale = createTimeScale({ from: since, to: since + span, second: 1 }, left, width - 4);
  const { toX } = scale;
  const axisY = height - 24;
  const sheet = area(0, deployment ? axisY / 2 : 12, 120, 44);
  const outageEnd = job.failsUntil !== null && job.failsUntil > since ? job.failsUntil : null;
  const rowOffset = isNarrow ? (deadline === null && outageEnd === null ? 70 : 88) : 22;
  const pitch = (axisY - sheet.y - rowOffset + 12) / Math.max(deployment ? 1 : 4, pods.length);

  /** `y` is the middle of the first row. */
  function layoutRows(list: WorkloadTimeline['pods'], y: number): Mark[] {
    const items = describePodSummaries(
      list.map((pod) => ({ ...pod, printedStatus: pod.phase, isReady: pod.phase === 'Running' })),
    );
    return list.flatMap(({ id, name, phase, from, to, restartedAt, backoff }, i) => {
      const [item, rowY] = [items[i], y + i * pitch];
      if (item === undefined) return [];
      const hasFailed = phase === 'Failed';
      const outcome = hasFailed ? 'failed' : phase === 'Succeeded' ? 'succeeded' : 'runs';
      const label = `${name}: ${labels[outcome]}`;
      const bar = { id: `${id} bar`, entity: id, label, variant: 'tinted' } as const;
      const next = list[i + 1];
      // Of pods that ran side by side, only the last one leads to the replacement.
      const isAwaited = hasFailed && (next === undefined || next.from >= to);
      const isReplaced = isAwaited && next !== undefined;
      const wait = isReplaced
        ? layoutReplacement(id, to, next.from, rowY)
        : layoutBackoff(id, to, backoff, isAwaited, rowY);
      const pod = createPodMark(
        { ...item, label },
        { x: podX, y: rowY - 12 },
        { width: POD_WIDTH },
      );
      return [
        // A half-full pod still runs, and a Job's failed pod does not.
        hasFailed ? { ...pod, parts: pod.parts?.filter(({ fill }) => fill !== 'tint') ?? [] } : pod,
        ...wait,
        createSpanMark(
          {
            ...bar,
            tone: hasFailed ? 'fail' : item.tone,
            ...(outcome !== 'runs' && { icon: hasFailed ? 'cross' : 'check' }),
            // This moves the cross to the bar's start, which is what the outage has hit.
            ...(hasFailed && from < (job.failsUntil ?? 0) && { details: [] }),
          },
          placeSpan(scale, { y: rowY - 11, height: 22 }, from, to, outcome === 'runs' ? 2 : 9),
        ),
        ...(restartedAt === null ? [] : layoutRestart(id, restartedAt, rowY)),
      ];
    });
  }

  function layoutRestart(id: string, at: number, y: number): Mark[] {
    const x = toX(at);
    const item = { id: `restart of ${id}`, text: labels.restarted, label: labels.neverFinishes };
    return [
      createMomentLine({ id: `exit of ${id}` }, scale, at, [y - 11, y + 16]),
      createLabelMark({ ...item, style: 'middle strong' }, { x, y: y + 25 }),
    ].map((mark) => ({ ...mark, timeSpan: LATE_SPAN }));
  }

  /** The backoff as one failure sets it. Only the last of those that fail together is waited for. */
  function layoutBackoff(
    id: string,
    from: number,
    seconds: number,
    isAwaited: boolean,
    y: number,
  ): Mark[] {
    if (seconds === 0) return [];
    const [start, end] = [toX(from), toX(from + seconds)];
    const isOverdue = isAwaited && job.reason === 'DeadlineExceeded';
    const limit = Math.min(end, deadline === null ? end : toX(job.since + deadline));
    const style = isOverdue ? 'strong no' : 'quiet';
    const fits = (text: string) => measureText(text, 12, style) + 8 <= limit - start;
    const name = labels.backoff(seconds);
    const text = isOverdue && fits(name) ? name : labels.seconds(seconds);
    const item = { id: `backoff ${id}`, text, label: labels.backoffHint };
    const route = [start, end].map((x) => ({ x, y }));
    return [
      createLinkMark({
        id: `wait ${id}`,
        route,
        ...(isOverdue ? { tone: 'fail' } : { state: 'unused' }),
      }),
      fits(text) || isOverdue
        ? createLabelMark(
            { ...item, style: `middle ${style}` },
            { x: (start + limit) / 2, y: y - 9 },
          )
        : createLabelMark({ ...item, style }, { x: end + 4, y }),
    ].map((mark) => ({ ...mark, timeSpan: LATE_SPAN }));
  }

  function layoutReplacement(id: string, from: number, to: number, y: number): Mark[] {
    const [start, end] = [toX(from), toX(to)];
    const route = [start, end].map((x) => ({ x, y }));
    const text = labels.seconds(to - from);
    const fits = measureText(text, 12, 'strong') + 8 <= end - start;
    return [
      createArrowMark({
        id: `retry ${id}`,
        route: [...route, { x: end, y: y + pitch - 12 }],
        isDashed: true,
      }),
      createLabelMark(
        {
          id: `waited ${id}`,
          text,
          label: labels.waited(text),
          style: fits ? 'middle strong' : 'strong',
        },
        fits ? { x: (start + end) / 2, y: y - 9 } : { x: Math.max(end, start + 9) + 4, y },
      ),
    ].map((mark) => ({ ...mark, timeSpan: LATE_SPAN }));
  }

  /** The way ahead of a running pod: off the edge, or up to a finish line. */
  function layoutFuture(text: string, label: string, y: number, end: number): Mark[] {
    const x = Math.min(toX(view.now), end - 20);
    const route = [x, end].map((at) => ({ x: at, y }));
    return [
      createArrowMark({ id: `way ${text}`, route, isDashed: true }),
      createLabelMark({ id: text, text, label, style: 'right strong' }, { x: end - 8, y: y - 13 }),
    ];
  }

  /** `top` is the middle of the line's label. */
  function layoutDeadline(seconds: number, top: number): Mark[] {
    const x = toX(job.since + seconds);
    const isExceeded = job.reason === 'DeadlineExceeded';
    const text = isExceeded ? job.reason : labels.timeLimit(seconds);
    const style = `right strong ${isExceeded ? 'no' : ''}`;
    const right = Math.min(width, x + measureText(text, 13, style) / 2);
    const line = { id: 'deadline line', tone: isExceeded ? 'fail' : 'ink' } as const;
    return [
      createMomentLine(line, scale, job.since + seconds, [top + 10, axisY]),
      createLabelMark(
        { id: 'deadline', text, label: labels.timeLimitHint, style },
        { x: right, y: top },
        13,
      ),
    ];
  }

  /** The stretch of the axis in which a pod that starts will fail. */
  function layoutOutage(end: number, top: number): Mark[] {
    const item = { label: labels.outageHint, tone: 'fail' } as const;
    const stretch = placeSpan(scale, { y: top, height: axisY - top }, since, end);
    return [
      createKitMark('flow', { id: 'outage' }, 'fail', stretch, { body: { fill: 'wash' } }),
      createLabelMark(
        { ...item, id: 'outage name', text: labels.outage, style: 'no' },
        { x: left, y: top - 9 },
      ),
    ];
  }

  const createSheet = ({ id, name }: WorkloadTimeline, kind: string, label: string, at: Area) =>
    createStoredObjectMark({ id, name, kind, label }, at);
  const y = sheet.y + rowOffset;
  const axis = { id: `scale ${span}`, label: labels.scale, units: TIME_UNITS[ctx.lang] };
  const marks = [
    createTimeAxis({ ...axis, origin: since }, scale, axisY),
    createSheet(job, 'Job', labels.retries, sheet),
    ...(deadline === null ? [] : layoutDeadline(deadline, y - 24)),
    ...(outageEnd === null ? [] : layoutOutage(outageEnd, y - 15)),
    ...layoutRows(pods, y),
    createNoteMark(
      {
        id: 'limit',
        layer: 'limit',
        label: labels.limit(job.limit),
        paragraphs: [
          [job.completions > 1 ? labels.progress(job.succeeded, job.completions) : '', 'strong'],
          [labels.failures(job.failed), job.failed > 0 ? 'strong no' : 'quiet'],
          [
            `backoffLimit: ${job.limit}`,
            job.reason === 'BackoffLimitExceeded' ? 'mono strong no' : 'mono quiet',
          ],
        ],
      },
      isNarrow ? area(128, sheet.y - 2, 124, 48) : area(0, sheet.y + 52, 128, 48),
    ),
  ];
  if (deployment)
    marks.push(
      createSheet(deployment, 'Deployment', labels.neverFinishes, { ...sheet, y: 12 }),
      ...layoutFuture(labels.forever, labels.neverFinishes, 12 + rowOffset, width),
      ...layoutRows(deployment.pods.slice(0, 1), 12 + rowOffset),
    );
  if (deployment && job.end === '')
    marks.push(
      ...layoutFuture(labels.untilDone, labels.retries, y, width - 40),
      createBoxMark(
        { id: 'finish', variant: 'plain', icon: 'check', isRound: true, tone: 'ink' },
        area(width - 38, y - 11, 22, 22),
      ),
    );
  if (job.end !== '') {
    const end = { id: 'end', text: job.end, label: labels.finished, isSolid: true };
    marks.push(
      createTagMark(
        { ...end, tone: job.end === 'Failed' ? 'fail' : 'ok' },
        isNarrow
          ? { x: width - 74, y: sheet.y + 12 }
          : { x: 0, y: sheet.y + (show.has('limit') ? 108 : 52) },
      ),
    );
  }
  return marks;
}
