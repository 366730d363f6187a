import { milliValueOf } from '../../../../kube/quantity';
import { type Area, fitted, type Mark, widthOf } from '../../../../ui/marks';
import type { StagedNode, StagedPod } from '../../placement';
import { isOver, isWaiting, SEAM, type Stage } from './placementFrame';
import { cpuOf, sayNode, texts } from './placementWords';
import {
  type Arrangement,
  centred,
  legOf,
  machinesOf,
  nodeAt,
  podAt,
  written,
} from './placementZones';

/** The placement figure where a pod waits for no reason that one sees: room that is only promised, and a scheduler that nobody runs. */

function podsOn({ pods }: Stage, { name }: StagedNode): StagedPod[] {
  return pods.filter((one) => one.pod.spec.nodeName === name && !isOver(one));
}

/** The first node from close by, its CPU twice on one scale: as it is used, and as it is promised. */
export function byUse(stage: Stage): Arrangement {
  const { room, isNarrow, lang, big, small, show } = stage;
  const [node] = stage.nodes;
  if (node === undefined) return { marks: [], under: room.y };
  const words = usageTexts[lang];
  const [pad, line, tall, waits, height] = isNarrow
    ? [6, 22, 64, 112, 204]
    : [12, 34, 88, 128, 276];
  const top = room.y + Math.max(8, (room.height - waits - height) / 2);
  const all = node.allocatable.cpu ?? 1;
  // A fifth is left for what sticks out.
  const unit = ((room.width - pad) * 0.8) / all;
  const box = { x: room.x, y: top + waits, width: all * unit + 2 * pad, height };
  const gauge = { x: box.x + pad, y: box.y + 2 * line + 4, width: all * unit, height: line * 0.8 };
  const row = { ...gauge, y: gauge.y + 2.2 * line, height: tall };
  const running = machinesOf(stage).find(({ name }) => name === node.name)?.pods ?? [];
  const seated: Mark[] = [];
  let [used, promised] = [0, 0];
  for (const one of podsOn(stage, node)) {
    const own = running.find(({ id }) => id === one.id)?.cpu.used ?? 0;
    const request = one.requests.cpu ?? 0;
    const seat = { ...row, x: row.x + promised * unit, width: Math.max(2, request * unit - 2) };
    const { name } = one.pod.metadata;
    const place = show.has('seats')
      ? { x: seat.x, y: seat.y + tall - gauge.height }
      : { x: gauge.x + used * unit, y: gauge.y };
    seated.push(seatMark(stage, one, seat, gauge.height), {
      ...place,
      width: Math.max(0, own * unit - 2),
      height: gauge.height,
      key: `use ${one.id}`,
      look: 'busy',
      layer: 'use',
      is: { entity: `use-${name}`, label: words.uses(name, cpuOf(own), cpuOf(request)) },
    });
    const empty = {
      ...place,
      x: seat.x + own * unit,
      width: seat.width - own * unit,
      height: gauge.height,
    };
    const middle = { x: empty.width / 2, y: empty.height / 2, look: 'quiet middle' };
    if (empty.width > 0)
      seated.push({
        ...empty,
        key: `empty ${one.id}`,
        look: 'machine',
        layer: 'seats',
        words: fitted([words.empty], [small], empty.width, middle),
      });
    used += own;
    promised += request;
  }
  const bar = (layer: 'use' | 'pods', area: Area, text: string): Mark[] => {
    const is = { entity: `all-${layer}`, label: words.means[layer] };
    return [
      written({ key: `sum ${layer}`, layer, x: area.x, y: area.y - line }, [[text, big]]),
      { ...area, key: `gauge ${layer}`, look: 'machine', layer, is },
    ];
  };
  const percent = words.busy(Math.floor((used * 100) / all));
  const next = { ...row, x: row.x + promised * unit };
  const marks = [
    nodeAt(stage, node, box),
    ...bar(
      'use',
      gauge,
      show.has('pods') ? `${words.used(used / 1_000, cpuOf(all))}, ${percent}` : percent,
    ),
    ...bar('pods', row, words.promised(promised / 1_000, cpuOf(all))),
    { ...gauge, width: used * unit, key: 'used', look: 'busy', layer: 'use' },
    ...stage.pods.filter(isWaiting).flatMap((one, i) => {
      const width = (one.requests.cpu ?? 0) * unit - 2;
      const place = { x: gauge.x, y: top + (i * waits) / 2, width, height: waits / 2 - 12 };
      const isOut = promised + (one.requests.cpu ?? 0) > all;
      const trial = { ...next, width, key: `trial ${one.id}`, look: 'trial over', layer: 'pods' };
      return [
        ...(isOut ? [{ ...trial, words: centred(stage, [one.pod.metadata.name], trial) }] : []),
        ...waitingMarks(stage, one, place, { node, unit }),
      ];
    }),
    ...namesApart(seated, row.x),
  ];
  return { marks, under: box.y + box.height };
}

/** Names under neighbouring slivers stand in a row, in their order. */
function namesApart(marks: readonly Mark[], left: number): Mark[] {
  let free = left;
  return marks.map((mark) => {
    const [word] = mark.words ?? [];
    if (word === undefined || word.y < mark.height) return mark;
    const end = Math.max(mark.x + word.x, free + widthOf(word.text, word.size, word.look));
    free = end + word.size;
    return { ...mark, words: [{ ...word, x: end - mark.x }] };
  });
}

/** Name and request, above what is kept free at its foot. A sliver has its name under it. */
function seatMark(stage: Stage, one: StagedPod, seat: Area, kept: number): Mark {
  const { big, small, lang } = stage;
  const { name } = one.pod.metadata;
  const [x, y] = [seat.width / 2, (seat.height - kept) / 2];
  const cpu = cpuOf(one.requests.cpu);
  const inside = [
    ...fitted([name], [big, small], seat.width, { x, y: y - small * 0.6, look: 'mono middle' }),
    ...fitted([usageTexts[lang].request(cpu), cpu], [small], seat.width, {
      x,
      y: y + big * 0.6,
      look: 'middle',
    }),
  ];
  const under = {
    text: name,
    x: seat.width,
    y: seat.height + small,
    size: small,
    look: 'mono quiet right',
  };
  return {
    ...podAt(stage, one, seat),
    words: inside[0]?.text === name || isWaiting(one) ? inside : [under],
  };
}

function waitingMarks(
  stage: Stage,
  one: StagedPod,
  place: Area,
  { node, unit }: { readonly node: StagedNode; readonly unit: number },
): Mark[] {
  const { room, lang, big } = stage;
  const words = usageTexts[lang];
  const {
    metadata: { name },
    spec,
  } = one.pod;
  const beside = {
    x: place.x + place.width + big * 0.6,
    y: place.y + place.height / 2 - big * 0.7,
  };
  const verdict = one.review?.nodes.find((each) => each.name === node.name);
  const reasons = verdict?.refusals[0]?.reasons;
  const limit = spec.containers.reduce(
    (sum, { resources }) => sum + milliValueOf(resources?.limits?.cpu),
    0,
  );
  const marks: Mark[] = [];
  if (reasons !== undefined) {
    const is = { entity: `verdict-${name}`, label: sayNode(node, verdict, lang) };
    marks.push(
      written({ ...beside, key: `refused ${name}`, layer: 'verdicts', is }, [
        [`✗ ${reasons.join(', ')}`, big, 'mono no'],
      ]),
    );
  } else if (limit > 0) {
    const width = Math.min(limit * unit, room.x + room.width - place.x);
    const line = { y: place.height / 2, size: big };
    marks.push({
      ...place,
      width,
      key: `limit ${name}`,
      look: 'trial',
      layer: 'use',
      is: { entity: `limit-${name}`, label: words.means.limit },
      words: [
        {
          ...line,
          text: `${name}: ${words.request(cpuOf(one.requests.cpu))}`,
          x: beside.x - place.x,
          look: '',
        },
        {
          ...line,
          text: `limit ${cpuOf(limit)}${width < limit * unit ? ' →' : ''}`,
          x: width - 8,
          look: 'own right',
        },
      ],
    });
  }
  return [...marks, seatMark(stage, one, place, 0)];
}

/** Pods above the scheduler that they name, nodes below. A last column is for names that nobody has. */
export function bySchedulers(stage: Stage): Arrangement {
  const { room, isNarrow, nodes, pods, lang, big, small } = stage;
  const words = usageTexts[lang];
  const profiles = [...stage.instant.objects.values()].flatMap((one) =>
    one.kind === 'scheduler' ? Object.entries(one.strategies) : [],
  );
  const tastes = new Map(profiles);
  const names = [...tastes.keys()].sort();
  const [gap, pad, tall, head] = isNarrow ? [6, 6, 38, 26] : [32, 12, 52, 42];
  const height = Math.min(room.height - 84, isNarrow ? 252 : 420);
  const top = room.y + (isNarrow ? 10 : 44 + (room.height - 84 - height) / 3);
  const stride = (room.width + gap) / (names.length + (isNarrow ? 0.7 : 1));
  const deskOf = (name = ''): Area => {
    const x = room.x + (names.includes(name) ? names.indexOf(name) : names.length) * stride;
    return {
      x,
      y: top + height * 0.36,
      width: Math.min(stride - gap, room.x + room.width - x),
      height: tall,
    };
  };
  const marks = names.map(
    (name): Mark => ({
      ...deskOf(name),
      key: `desk ${name}`,
      look: 'desk',
      layer: 'schedulers',
      is: { entity: `desk-${name}`, label: words.takes(name) },
      words: [
        ...centred(stage, [name], { ...deskOf(name), height: tall * 0.64 }),
        {
          text: words.likes[tastes.get(name) ?? 'LeastAllocated'],
          x: deskOf(name).width / 2,
          y: tall * 0.74,
          size: small,
          look: 'quiet middle',
        },
      ],
    }),
  );
  const wide = (names.length * stride) / nodes.length - gap;
  const unit =
    (wide - 2 * pad + SEAM) / Math.max(1, ...nodes.map(({ allocatable }) => allocatable.cpu ?? 0));
  const sizeOf = ({ requests }: StagedPod) => ({
    width: Math.max(SEAM, (requests.cpu ?? 0) * unit - SEAM),
    height: tall,
  });
  const floor = top + height - head - tall - pad;
  const tenants: Mark[] = [];
  for (const [i, node] of nodes.entries()) {
    const box = { x: room.x + i * (wide + gap), y: floor, width: wide, height: head + tall + pad };
    const mark = nodeAt(stage, node, box);
    // Its name stands at its foot: lines come in from above.
    marks.push({
      ...mark,
      words: (mark.words ?? []).map((word) => ({ ...word, y: box.height - word.y })),
    });
    marks.push(...rejectedMarks(stage, node, box));
    let x = box.x + pad;
    for (const one of podsOn(stage, node)) {
      const seat = { x, y: floor + pad, ...sizeOf(one) };
      const desk = deskOf(one.pod.spec.schedulerName);
      const way = legOf(
        { x: desk.x + desk.width / 2, y: desk.y + tall },
        { x: x + seat.width / 2, y: seat.y },
      );
      if (one.isNew)
        tenants.push({ ...way, key: `by ${one.id}`, look: 'line', layer: 'schedulers' });
      tenants.push(podAt(stage, one, seat));
      x += seat.width + SEAM;
    }
  }
  for (const one of pods.filter(isWaiting)) {
    const { schedulerName: name = '' } = one.pod.spec;
    const desk = deskOf(name);
    const is = { entity: `names-${one.pod.metadata.name}`, label: words.names(name) };
    const size = widthOf(name, big, 'mono') < desk.width ? big : small;
    tenants.push(
      written(
        { key: `names ${one.id}`, layer: 'schedulers', x: desk.x, y: top + tall + SEAM, is },
        [
          ['schedulerName', small, 'quiet'],
          [name, size, 'mono own'],
        ],
      ),
      podAt(stage, one, { x: desk.x, y: top, ...sizeOf(one) }),
    );
    if (names.includes(name)) continue;
    const middle = { x: desk.width / 2, y: tall / 2, look: 'middle' };
    marks.push(
      {
        ...desk,
        key: `desk ${name}`,
        look: 'ending',
        layer: 'events',
        is: { entity: `desk-${name}`, label: words.unrun(name) },
        words: fitted(words.nobody, [big], desk.width, middle),
      },
      eventsMark(
        stage,
        one,
        isNarrow ? { x: room.x, y: top + height + 8 } : { x: desk.x, y: floor },
      ),
    );
  }
  return { marks: [...marks, ...tenants], under: top + height };
}

/** Under a node, the pods that were sent there and that its kubelet did not let in. */
function rejectedMarks({ pods, big }: Stage, { name }: StagedNode, box: Area): Mark[] {
  return pods
    .filter(({ pod }) => pod.spec.nodeName === name && pod.status.phase === 'Failed')
    .map(({ id, pod: { metadata, status } }, i) => {
      const text = `✗ ${metadata.name}: ${status.reason ?? status.phase}`;
      const is = { entity: id, label: status.message ?? text };
      const y = box.y + box.height + SEAM + i * big * 1.4;
      return written({ key: `rejected ${id}`, layer: 'pods', x: box.x, y, is }, [
        [text, big, 'mono strong no'],
      ]);
    });
}

/** The end of `kubectl describe pod`. */
function eventsMark(
  { instant, lang, big, small }: Stage,
  { pod, events, createdAt }: StagedPod,
  place: Pick<Area, 'x' | 'y'>,
): Mark {
  const seconds = Math.floor((instant.at - createdAt) / 1_000_000);
  const is = { entity: `events-${pod.metadata.name}`, label: usageTexts[lang].means.events };
  return written({ ...place, key: is.entity, layer: 'events', is }, [
    [`${pod.metadata.name}, ${texts[lang].later(seconds)}`, small, 'quiet'],
    [`Status: ${pod.status.phase}`, big, 'mono'],
    [`Events: ${events.join(', ') || '<none>'}`, big, 'mono strong'],
  ]);
}

export const usageTexts = {
  en: {
    busy: (percent: number) => `${percent} % busy`,
    empty: 'empty',
    likes: {
      LeastAllocated: 'likes empty nodes',
      MostAllocated: 'likes full nodes',
      RequestedToCapacityRatio: 'has its own curve',
    },
    used: (used: number, all: string) => `used: ${used} of ${all}`,
    promised: (sum: number, all: string) => `promised: ${sum} of ${all}`,
    request: (cpu: string) => `request ${cpu}`,
    uses: (pod: string, used: string, request: string) =>
      `${pod} uses ${used} and has reserved ${request}.`,
    means: {
      use: 'What the programs on this node really take. The scheduler never hears of it.',
      pods: 'The requests of its pods, added up. The scheduler compares nothing else.',
      limit: 'The most that it may use once it runs. It reserves nothing.',
      events:
        'FailedScheduling is written by a scheduler that has tried. Without a try there is none.',
    },
    takes: (name: string) => `It places the pods that say schedulerName: ${name}, and no others.`,
    names: (name: string) =>
      `Only a scheduler called ${name} will place it. A pod that names none gets default-scheduler.`,
    nobody: ['nobody has this name', 'nobody'],
    unrun: (name: string) => `No scheduler is called ${name}, and nobody checks that.`,
  },
  ko: {
    busy: (percent: number) => `사용률 ${percent}%`,
    empty: '비어 있음',
    likes: {
      LeastAllocated: '빈 노드를 좋아함',
      MostAllocated: '찬 노드를 좋아함',
      RequestedToCapacityRatio: '자기 곡선을 따름',
    },
    used: (used: number, all: string) => `사용: ${all} 중 ${used}`,
    promised: (sum: number, all: string) => `약속: ${all} 중 ${sum}`,
    request: (cpu: string) => `request ${cpu}`,
    uses: (pod: string, used: string, request: string) =>
      `${pod}: ${request}를 예약하고 ${used}를 써요.`,
    means: {
      use: '이 노드의 프로그램들이 실제로 쓰는 양이에요. 스케줄러는 이 값을 몰라요.',
      pods: '파드들의 request를 더한 값이에요. 스케줄러는 이 값만 비교해요.',
      limit: '돌기 시작한 뒤에 쓸 수 있는 최대량이에요. 아무것도 예약하지 않아요.',
      events: 'FailedScheduling은 시도해 본 스케줄러가 적어요. 시도가 없으면 이벤트도 없어요.',
    },
    takes: (name: string) => `schedulerName: ${name}인 파드만 배치해요.`,
    names: (name: string) =>
      `이름이 ${name}인 스케줄러만 이 파드를 배치해요. 적지 않으면 default-scheduler가 들어가요.`,
    nobody: ['그런 스케줄러는 없음', '없음'],
    unrun: (name: string) => `이름이 ${name}인 스케줄러는 없고, 아무도 그것을 검사하지 않아요.`,
  },
};
