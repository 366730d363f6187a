/**
 * The `rollout` figure: a stack of pods between two lines. Ready pods are at the bottom and must
 * reach the lower line; the whole stack must stay under the upper one.
 */

import type { FigureProps } from '../../hooks/viewProps';
import type { PodView } from '../../sim/cluster/inspection/apiserver/objectViews';
import { getRolloutLimits } from '../../sim/kube/api/fenceposts';
import { toMilliValue } from '../../sim/kube/api/quantity';
import { getColumn, getRow } from '../../viz/arrange';
import { chooseFitting } from '../../viz/chooseFitting';
import { EXPERIMENT_NARROW_HEIGHT, getFluidSize } from '../../viz/fluidCanvas';
import { type Area, area, getCenter } from '../../viz/geometry';
import { createBoxMark } from '../../viz/kit/box';
import { describePods } from '../../viz/kit/describePods';
import { createLabelMark } from '../../viz/kit/label';
import { createLinkMark } from '../../viz/kit/link';
import { createNodeMark } from '../../viz/kit/node';
import { createNoteMark } from '../../viz/kit/note';
import { createPodMark, measurePod } from '../../viz/kit/pod';
import { createSheetMark } from '../../viz/kit/storedObject';
import { createTagMark } from '../../viz/kit/tag';
import { assignLayer, type Mark, type Tone } from '../../viz/marks';
import { SheetFigure, type SheetInput } from '../../viz/SheetFigure';
import { getVersionTone } from '../map/versionTone';
import { layoutRolloutChart, ROLLOUT_CHART_HEIGHT } from './layoutRolloutChart';
import { CARD_HEIGHT } from './objects/managerColumn';
import { objectsTexts } from './objects/objectsTexts';
import { texts } from './workloadTexts';
import { readWorkloadViews } from './workloadViews';

export const sheets = { minNarrowHeight: EXPERIMENT_NARROW_HEIGHT, layout: layoutRollout } as const;

export default function RolloutFigure(props: FigureProps) {
  const { pods } = readWorkloadViews(props.instant.objects);
  const ready = pods.filter(({ isReady }) => isReady).length;
  const caption = texts[props.lang].rollout(ready, pods.length);
  return <SheetFigure {...props} sheets={{ ...sheets, caption: { en: caption, ko: caption } }} />;
}

interface LayoutContext extends SheetInput, ReturnType<typeof readWorkloadViews> {
  readonly labels: (typeof texts)['en'];
  /** The column left of the stack. */
  readonly side: Area;
  readonly getVersion: (image: string) => { readonly name: string; readonly tone: Tone };
}

/** A version with a longer image name is numbered instead. */
const MAX_IMAGE_CHARS = 7;
const MAX_SLOTS = 4;

function layoutRollout(input: SheetInput): Mark[] {
  const views = readWorkloadViews(input.instant.objects);
  const { deployment, sets, pods } = views;
  const { width, height: fullHeight } = getFluidSize(input);
  const rounds = input.show.has('deadline') ? input.instant.objects.get('rounds') : undefined;
  const hasRounds = rounds?.kind === 'rounds';
  const height = fullHeight - (hasRounds ? ROLLOUT_CHART_HEIGHT : 0);
  const labels = texts[input.lang];
  const desired = deployment?.wanted ?? 0;
  const { surge, unavailable } = deployment?.update ?? { surge: 0, unavailable: 0 };
  const { most, least } = getRolloutLimits(
    { maxSurge: surge, maxUnavailable: unavailable },
    desired,
  );
  const images = [...new Set(sets.map(({ image }) => image))];
  const getVersion = (image: string) => {
    const index = Math.max(0, images.indexOf(image));
    return {
      name: image.length <= MAX_IMAGE_CHARS ? image : `v${index + 1}`,
      tone: getVersionTone(deployment?.name ?? '', index),
    };
  };
  const isUnplaced = (pod: PodView) => input.show.has('unplaced') && pod.node === '';
  // Terminating pods are neither counted nor drawn. Sorting by node keeps the wires apart.
  const rank = (pod: PodView) =>
    (pod.isReady ? 0 : isUnplaced(pod) ? 4 : 2) + Number(pod.image === deployment?.image);
  const byNode = (a: PodView, b: PodView) =>
    input.show.has('nodes') ? Number(a.node > b.node) - Number(a.node < b.node) : 0;
  const stack = pods
    .filter(({ isEnding }) => !isEnding)
    .sort((a, b) => rank(a) - rank(b) || byNode(a, b));
  const rows = Math.max(1, most, stack.length);
  const pitch = Math.min(68, (height - (hasRounds ? 16 : 40)) / rows);
  const ground = (height + (hasRounds ? 6 : -16) + rows * pitch) / 2;
  const column = area(0.36 * width, 0, Math.min(150, 0.31 * width), 0);
  const sideHeight = hasRounds ? height - 4 : rows * pitch;
  const side = area(0, hasRounds ? 0 : ground - sideHeight, column.x - 0.04 * width, sideHeight);
  const ctx = { ...input, ...views, labels, side, getVersion };

  const items = describePods(pods);
  const podMarks = stack.flatMap((pod, i) => {
    const item = items.get(pod.id);
    if (item === undefined) return [];
    const { name, tone } = getVersion(pod.image);
    const size = pitch >= 52 ? 'large' : pitch >= 28 ? 'medium' : pitch >= 22 ? 'small' : 'cell';
    const options = { size, width: size === 'cell' ? pitch : column.width } as const;
    const state = pod.isReady ? labels.ready : pod.node === '' ? pod.phase : labels.notReady;
    const label = `${item.label}, ${name}, ${state}`;
    const shown = { ...item, tone, label, suffix: name, status: state, layer: 'pods' };
    const y = ground - (i + 0.5) * pitch - measurePod(shown, options).height / 2;
    const mark = createPodMark(shown, { x: column.x, y }, options);
    if (!isUnplaced(pod)) return mark;
    const look = { variant: 'solid', tone: 'fail', isRound: true, layer: 'pods' } as const;
    return createBoxMark({ ...look, id: pod.id, text: labels.noNode, label }, mark);
  });

  const right = column.x + column.width + 12;
  const layoutLimit = (id: string, count: number, text: string, field: string): Mark[] => {
    const sum = `${desired} ${id === 'most' ? '+' : '−'} ${field}`;
    const y = ground - count * pitch;
    const limit = { layer: id, label: `${text}: ${sum}` };
    const paragraphs = [
      [text, 'strong', width < 400 ? 1 : 1.15],
      [width < 480 ? field : sum, 'quiet'],
    ] as const;
    return [
      createBoxMark(
        { id: `${id} line`, layer: id, variant: 'solid', tone: 'ink' },
        area(column.x - 6, y - 0.5, column.width + 12, 1),
      ),
      createNoteMark({ ...limit, id, paragraphs }, area(right, y - 9, width - right, 50)),
    ];
  };
  const ready = stack.filter(({ isReady }) => isReady).length;
  const sumTop = Math.min(height - 84, ground - least * pitch + 56);
  return [
    ...layoutReplicaSets(ctx),
    ...(input.show.has('unplaced') ? layoutNodeSlots(ctx) : layoutNodes(ctx, podMarks)),
    ...podMarks,
    ...(deployment === null
      ? []
      : [
          ...layoutLimit('most', most, labels.atMost(most), `maxSurge ${surge}`),
          ...layoutLimit('least', least, labels.atLeast(least), `maxUnavailable ${unavailable}`),
        ]),
    ...layoutSubtraction(ctx, ready, least, area(right, sumTop, Math.min(130, width - right), 0)),
    ...(hasRounds
      ? layoutRolloutChart(
          {
            view: rounds,
            now: input.instant.at,
            desired,
            labels,
            sets: sets.map(({ name, image }) => ({ name, tone: getVersion(image).tone })),
          },
          area(0, height, width, ROLLOUT_CHART_HEIGHT),
        )
      : []),
    // Other reasons mean normal progress.
    ...(deployment?.progressing === 'ProgressDeadlineExceeded'
      ? [
          createTagMark(
            {
              id: 'deadline',
              layer: 'deadline',
              text: deployment.progressing,
              label: labels.deadlineHint,
              tone: 'fail',
              icon: 'warning',
              isSolid: true,
            },
            { x: 0, y: Math.min(height - 20, ground + 8) },
          ),
        ]
      : []),
  ];
}

/** The Deployment and its two newest ReplicaSets, the newer one first. */
function layoutReplicaSets(ctx: LayoutContext): Mark[] {
  const { deployment, sets, pods, side, labels, lang, isNarrow, getVersion } = ctx;
  if (deployment === null) return [];
  const { wish, counts } = objectsTexts[lang];
  // On a phone, a ReplicaSet's version needs a line of its own.
  const height = CARD_HEIGHT + (isNarrow ? 15 : 0);
  const getPlace = (i: number) => {
    const row = getRow(side, i, 3, 4);
    const indent = i === 0 ? 0 : 11;
    return area(indent, getCenter(row).y - height / 2, row.width - indent, height);
  };
  const choose = (wordings: readonly string[], { width }: Area, style = '') =>
    chooseFitting(wordings, width - 12, style);
  const look = { tone: 'muted', isAligned: true } as const;
  const { id, name, wanted, image } = deployment;
  const top = getPlace(0);
  const lines = [
    choose([`Deployment ${name}`, name], top, 'strong'),
    choose(wish(wanted, image), top),
  ];
  return assignLayer('sets', [
    createSheetMark({ ...look, id, label: labels.deploymentHint(name, wanted), lines }, top),
    ...sets
      .slice(-2)
      .toReversed()
      .flatMap((set, i) => {
        const place = getPlace(i + 1);
        const { y } = getCenter(place);
        const version = getVersion(set.image);
        const age = set.image === image ? labels.newSet : labels.oldSet;
        const has = pods.filter(({ owner, isEnding }) => owner === set.id && !isEnding).length;
        const sheet = {
          id: set.id,
          label: `${set.name}, ${age}, ${labels.podCount(set.wanted)}`,
          lines: [
            ...(isNarrow ? ['ReplicaSet', version.name] : [`ReplicaSet ${version.name}`]),
            choose(counts(set.wanted, has), place),
          ],
          podTone: version.tone,
        };
        const route = [
          { x: 4, y: top.y + top.height },
          { x: 4, y },
          { x: place.x, y },
        ];
        return [
          createLinkMark({ id: `owns ${i}`, route }),
          createSheetMark({ ...look, ...sheet }, place),
        ];
      }),
  ]);
}

/** The nodes take the place of the ReplicaSets, the first one at the bottom. */
function layoutNodes(
  { nodes, pods, side, show, labels }: LayoutContext,
  podMarks: readonly Mark[],
) {
  if (show.has('sets')) return [];
  const podMilliCpu = pods.at(-1)?.milliCpu ?? 0;
  const marks = nodes.flatMap(({ id, name, isCordoned, allocatable }, i) => {
    const own = pods.filter(({ node }) => node === name);
    const requested = own.reduce((sum, pod) => sum + pod.milliCpu, 0);
    const isFull = requested + podMilliCpu > toMilliValue(allocatable.cpu);
    const text = labels.node[isCordoned ? 'cordoned' : isFull ? 'full' : 'free'];
    const label = `${name}: ${text}`;
    const bounds = getRow(side, nodes.length - 1 - i, nodes.length, 6);
    const port = { x: bounds.width, y: getCenter(bounds).y };
    const state = { id: `${id} state`, entity: id, text, label };
    const left = isCordoned ? 14 : 10;
    return [
      ...podMarks
        .filter(({ key }) => own.some((pod) => pod.id === key))
        .map((pod) =>
          createLinkMark({ id: `${pod.key} wire`, route: [port, { ...getCenter(pod), x: pod.x }] }),
        ),
      createNodeMark({ id, name, label, isClosed: isCordoned }, bounds),
      ...(bounds.height < 46
        ? []
        : [
            createTagMark(
              { ...state, isSolid: isCordoned },
              { x: left, y: bounds.y + Math.min(30, bounds.height - 22) },
            ),
          ]),
    ];
  });
  return assignLayer('nodes', marks);
}

/** Each node has a slot for every pod that its CPU can hold. A terminating pod keeps its slot. */
function layoutNodeSlots(ctx: LayoutContext): Mark[] {
  const { nodes, pods, side, show, labels, isNarrow, getVersion } = ctx;
  if (show.has('sets')) return [];
  const podMilliCpu = pods.at(-1)?.milliCpu || 1;
  const marks = nodes.flatMap(({ id, name, allocatable }, i) => {
    const own = pods.filter(({ node }) => node === name);
    const capacity = Math.floor(toMilliValue(allocatable.cpu) / podMilliCpu);
    const label = `${name}: ${labels.node[own.length < capacity ? 'free' : 'full']}`;
    const bounds = getRow(side, i, nodes.length, 6);
    const height = Math.min(isNarrow ? 52 : 24, bounds.height - 33);
    const inside = area(8, bounds.y + 28, bounds.width - 16, height);
    const length = Math.min(MAX_SLOTS, capacity);
    const slots = Array.from({ length }, (_, slot) => {
      const pod = own[slot];
      const version = pod && getVersion(pod.image);
      const look = version
        ? ({ variant: 'tinted', tone: version.tone, text: labels.usedSlot } as const)
        : ({ variant: 'empty', text: labels.freeSlot } as const);
      return createBoxMark(
        { ...look, id: `${id} slot ${slot}`, entity: id, label },
        (isNarrow ? getRow : getColumn)(inside, slot, length, 4),
      );
    });
    return [createNodeMark({ id, name, label }, bounds), ...slots];
  });
  return assignLayer('nodes', marks);
}

/** Ready pods minus those that must stay, as in written arithmetic. */
function layoutSubtraction({ labels }: LayoutContext, ready: number, least: number, at: Area) {
  const rows = [
    [labels.ready, `${ready}`, ''],
    [labels.mustStay, `− ${least}`, ''],
    [labels.mayGo, `${Math.max(0, ready - least)}`, 'strong'],
  ] as const;
  const right = at.x + at.width;
  return assignLayer('spare', [
    createLinkMark({ id: 'rule', route: [at.x, right].map((x) => ({ x, y: at.y + 41 })) }),
    ...rows.flatMap(([text, number, style], i) => {
      const [item, y] = [{ entity: 'spare', label: labels.spareHint }, at.y + 10 + 21 * i];
      return [
        createLabelMark({ ...item, id: `term ${i}`, text, style }, { x: at.x, y }),
        createLabelMark(
          { ...item, id: `sum ${i}`, text: number, style: `right ${style}` },
          { x: right, y },
        ),
      ];
    }),
  ]);
}
