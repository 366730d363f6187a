import type { PodSpec } from '../../../../kube/types';
import { type Area, fitted, type Mark, type Word, widthOf, wrapped } from '../../../../ui/marks';
import { printDuration } from '../../../../ui/narration';
import { short } from '../../../explanation';
import { type KubeletView, ZONE } from '../../../kubelet/types';
import type { PlacementView, StagedNode, StagedPod } from '../../placement';
import { tolerates } from '../../sim/taints';
import { isWaiting, SEAM, type Stage } from './placementFrame';
import { cpuOf, namesOf, needsOf, sayNode, texts } from './placementWords';

/** The placement figure where it matters who stands beside whom: zones, the spread rule, and pods that ask each other. */

/** A picture that puts nodes and pods in places of its own; `under` = where machine text may begin. */
export interface Arrangement {
  readonly marks: readonly Mark[];
  readonly under: number;
}

function viewOf({ instant }: Stage): PlacementView | undefined {
  const view = instant.objects.get('placement');
  return view?.kind === 'placement' ? view : undefined;
}

/** Also those that have not joined yet. */
export function machinesOf({ instant }: Stage): KubeletView[] {
  return [...instant.objects.values()].filter((one) => one.kind === 'kubelet');
}

function isOff(stage: Stage, node: string | undefined): boolean {
  return machinesOf(stage).some((one) => one.name === node && one.isOff);
}

export function centred({ big, small }: Stage, names: readonly string[], area: Area): Word[] {
  const place = { x: area.width / 2, y: area.height / 2, look: 'mono middle' };
  return fitted(names, [big, small], area.width - SEAM, place);
}

export function podAt(stage: Stage, one: StagedPod, area: Area): Mark {
  const { metadata, spec } = one.pod;
  const isDark = isOff(stage, spec.nodeName);
  const said = texts[stage.lang].pod(metadata.name, cpuOf(one.requests.cpu), spec.nodeName ?? '');
  return {
    ...area,
    key: metadata.uid,
    look: `tenant${one.isNew ? ' fresh' : ''}${isDark || metadata.deletionTimestamp ? ' ending' : ''}`,
    layer: isWaiting(one) ? 'waiting' : 'pods',
    // Asked about the pod itself, the cluster would say that all is well.
    is: isDark
      ? { entity: `dark-${metadata.name}`, label: `${said} ${zoneTexts[stage.lang].unnoticed}` }
      : { entity: one.id, label: said },
    words: centred(stage, namesOf(one).slice(-1), area),
  };
}

export function nodeAt(stage: Stage, node: StagedNode, area: Area): Mark {
  const { small, lang, isNarrow } = stage;
  return {
    ...area,
    key: node.id,
    look: isOff(stage, node.name) ? 'machine refusing' : 'machine',
    layer: 'nodes',
    is: { entity: node.id, label: sayNode(node, undefined, lang) },
    words: [
      { text: node.name, x: isNarrow ? 6 : 12, y: isNarrow ? 13 : 22, size: small, look: 'mono' },
    ],
  };
}

type Line = readonly [text: string, size: number, look?: string];

/** Lines of text from a corner downwards, as large as they are. */
export function written(
  mark: Pick<Mark, 'key' | 'layer' | 'x' | 'y' | 'is' | 'span'>,
  lines: readonly Line[],
): Mark {
  let height = 0;
  const words = lines.map(([text, size, look = '']) => {
    height += size * 1.4;
    return { text, size, look, x: 0, y: height - size * 0.7 };
  });
  const width = Math.max(0, ...lines.map((line) => widthOf(...line)));
  return { ...mark, look: 'plain', width, height, words };
}

/** Who waits stands left of the nodes, or on a phone above them. `foot` is kept free under them. */
function groundOf({ room, isNarrow }: Stage, foot: number): { lobby: Area; field: Area } {
  const side = isNarrow ? 0 : Math.max(208, room.width * 0.26);
  const space = room.height - (isNarrow ? 96 : 64) - foot;
  const height = Math.min(360, space);
  const y = room.y + (isNarrow ? 96 : 52 + (space - height) / 3);
  return {
    field: { x: room.x + side, y, width: room.width - side, height },
    lobby: isNarrow
      ? { ...room, y: room.y + 6, height: 84 }
      : { x: room.x, y, width: side - 24, height },
  };
}

/** Nodes that have the same value of a label. */
interface Domain {
  readonly name: string;
  readonly nodes: readonly StagedNode[];
}

function domainsOf({ nodes }: Stage, key: string): Domain[] {
  const nameOf = ({ node }: StagedNode) => node.metadata.labels?.[key];
  return [...new Set(nodes.flatMap((one) => nameOf(one) ?? []))].map((name) => ({
    name,
    nodes: nodes.filter((one) => nameOf(one) === name),
  }));
}

function zoneAt(stage: Stage, { name, nodes }: Domain, area: Area): Mark {
  const { lang, big, isNarrow } = stage;
  const words = zoneTexts[lang];
  const isDark = nodes.every((one) => isOff(stage, one.name));
  const line = { x: isNarrow ? 6 : 12, y: isNarrow ? 13 : 22, size: big };
  const label = words.holds(name, nodes.map((one) => one.name).join(', '));
  return {
    ...area,
    key: `zone ${name}`,
    look: isDark ? 'site dark' : 'site',
    layer: 'zones',
    is: { entity: `zone/${name}`, label: isDark ? `${label} ${words.unnoticed}` : label },
    words: [
      { ...line, text: words.zone(name), look: 'strong' },
      ...(isDark
        ? [{ ...line, text: words.off, x: area.width - line.x, look: 'strong no right' }]
        : []),
    ],
  };
}

type Rule = NonNullable<PodSpec['topologySpreadConstraints']>[number];
interface Pile extends Domain {
  readonly area: Area;
  readonly pods: readonly StagedPod[];
  /** Counted from the floor, from 0. */
  readonly slot: (position: number) => Area;
}

/** The pods of a Deployment piled up in each domain of its spread rule: who is ahead is higher. */
export function spreadOut(stage: Stage): Arrangement {
  const { ever, isNarrow, lang } = stage;
  const hasFoot = ever.has('message') || ever.has('reasons');
  const { lobby, field } = groundOf(stage, hasFoot ? 80 : 0);
  const { replicas = 0, template } = viewOf(stage)?.deployments[0]?.spec ?? {};
  const rule = template?.spec.topologySpreadConstraints?.[0];
  const labels = Object.entries(rule?.labelSelector?.matchLabels ?? {});
  const pods = stage.pods.filter(({ pod }) =>
    labels.every(([key, value]) => pod.metadata.labels?.[key] === value),
  );
  const piles = pilesOf(stage, field, pods);
  const [height, columns] = isNarrow ? [26, 6] : [40, 2];
  const stride = (lobby.width + SEAM) / columns;
  // Copies that are wanted and not made yet wait, too. All go by their turn, so each glides to its place.
  const copies = Array.from({ length: Math.max(replicas, pods.length) }, (_, i): Mark => {
    const one = pods[i];
    const pile = piles.find((each) => one !== undefined && each.pods.includes(one));
    // The first to leave stands last, so that nobody has to move up.
    const turn = Math.max(replicas, pods.length) - 1 - i;
    const area = (one && pile?.slot(pile.pods.indexOf(one))) ?? {
      x: lobby.x + (turn % columns) * stride,
      y: lobby.y + (isNarrow ? 56 : 112) + Math.floor(turn / columns) * (height + SEAM),
      width: stride - SEAM,
      height,
    };
    const key = `copy ${i} ${JSON.stringify(rule)}`;
    if (one !== undefined) return { ...podAt(stage, one, area), key };
    const is = { entity: `wanted-${i}`, label: zoneTexts[lang].wanted };
    const words = centred(
      stage,
      labels.map(([, value]) => value),
      area,
    );
    return { ...area, key, look: 'tenant fresh', layer: 'waiting', is, words };
  });
  const marks = [
    ...piles.flatMap((pile) => [...pileMarks(stage, pile), ...verdictMarks(stage, pile)]),
    ...(rule === undefined
      ? []
      : [ruleMark(stage, lobby, rule), ...piles.flatMap((pile) => countMarks(stage, pile, rule))]),
    ...copies,
    ...reasonMarks(stage, piles),
  ];
  return { marks, under: field.y + field.height };
}

function pilesOf(stage: Stage, field: Area, pods: readonly StagedPod[]): Pile[] {
  const { ever, isNarrow, nodes } = stage;
  const domains = domainsOf(stage, ever.has('zones') ? ZONE : 'kubernetes.io/hostname').map(
    (domain) => ({
      ...domain,
      pods: pods.filter(({ pod }) => domain.nodes.some(({ name }) => name === pod.spec.nodeName)),
    }),
  );
  const [gap, pad, head] = isNarrow ? [4, 6, 56] : [16, 12, 96];
  const toCome = Math.max(0, machinesOf(stage).length - nodes.length);
  const width = (field.width + gap) / (domains.length + toCome) - gap;
  const most = Math.max(3, ...domains.map((one) => one.pods.length));
  const stride = Math.min(64, (field.height - head) / most);
  return domains.map((domain, i) => {
    const x = field.x + i * (width + gap);
    const slot = (position: number) => ({
      x: x + pad,
      y: field.y + field.height - pad - (position + 1) * stride + SEAM,
      width: width - 2 * pad,
      height: stride - SEAM,
    });
    return { ...domain, area: { ...field, x, width }, slot };
  });
}

function pileMarks(stage: Stage, pile: Pile): Mark[] {
  const { ever, lang, small, isNarrow } = stage;
  if (ever.has('zones')) return [zoneAt(stage, pile, pile.area)];
  return pile.nodes.flatMap((node) => [
    nodeAt(stage, node, pile.area),
    ...(node.node.spec.taints ?? []).map(({ key, value, effect }, i): Mark => {
      // Not on the floor, where it would be counted as a pod.
      const y = pile.area.y + (isNarrow ? 46 : 78) + i * (2 * small + SEAM);
      const area = { ...pile.slot(0), y, height: 2 * small };
      const text = `${key}${value ? `=${value}` : ''}:${effect}`;
      const place = { x: area.width / 2, y: area.height / 2, look: 'mono middle' };
      return {
        ...area,
        key: `${node.id} ${text}`,
        look: 'badge of-taints',
        layer: 'taints',
        is: { entity: `tag-${node.name}-${i}`, label: `${text}: ${texts[lang].effects[effect]}` },
        words: fitted([texts[lang].tainted(effect), effect], [small], area.width, place),
      };
    }),
  ]);
}

function ruleMark({ lang, big, small, isNarrow }: Stage, { x, y }: Area, rule: Rule): Mark {
  const words = zoneTexts[lang];
  const { maxSkew, nodeTaintsPolicy: policy, topologyKey } = rule;
  const is = { entity: 'rule', label: words.ruleDoes(topologyKey, maxSkew) };
  return written({ key: `rule ${maxSkew} ${policy}`, layer: 'spread', x, y, is }, [
    ...(isNarrow ? [] : [[words.rule, small, 'quiet'] as const]),
    [words.ahead(maxSkew), big],
    [`maxSkew: ${maxSkew}`, small, 'mono'],
    ...(policy ? [[`nodeTaintsPolicy: ${policy}`, small, 'mono strong own'] as const] : []),
  ]);
}

function countMarks(stage: Stage, { name, nodes, pods, area, slot }: Pile, rule: Rule): Mark[] {
  const { lang, big, isNarrow } = stage;
  const words = zoneTexts[lang];
  const template = viewOf(stage)?.deployments[0]?.spec.template;
  if (template === undefined) return [];
  const isClosed = ({ node }: StagedNode) =>
    node.spec.taints?.some((one) => one.effect !== 'PreferNoSchedule' && !tolerates(template, one));
  // As countPodsMatchSelector does, which passes over pods that are being deleted.
  const count = pods.filter(({ pod }) => pod.metadata.deletionTimestamp === undefined).length;
  const isLeftOut = rule.nodeTaintsPolicy === 'Honor' && nodes.every(isClosed);
  const is = {
    entity: `count-${name}`,
    label: isLeftOut ? words.honoured : words.counted(count),
  };
  const place = { x: slot(0).x, y: area.y + (isNarrow ? 22 : 40) };
  return [
    written({ ...place, key: `count ${name}`, layer: 'counts', is }, [
      isLeftOut ? [words.leftOut, big, 'strong own'] : [words.pods(count), big],
    ]),
  ];
}

/** A domain is open if one of its nodes is. The numbers are those that the filter has compared. */
function verdictMarks(stage: Stage, { name, nodes, pods, slot }: Pile): Mark[] {
  const { subject, review, lang, big, small } = stage;
  const words = zoneTexts[lang];
  const verdict = review?.nodes
    .filter((one) => nodes.some((node) => node.name === one.name))
    .sort((a, b) => a.refusals.length - b.refusals.length)[0];
  const node = nodes.find((one) => one.name === verdict?.name);
  if (verdict === undefined || node === undefined) return [];
  const [refusal] = verdict.refusals;
  const { count, least } = (refusal?.plugin === 'PodTopologySpread' && refusal.operands[0]) || {};
  const is = { entity: `verdict-${name}`, label: sayNode(node, verdict, lang) };
  const isSkewed = typeof count === 'number';
  // A place is offered only while somebody looks for one.
  if (!isSkewed && !(subject !== null && isWaiting(subject))) return [];
  const place = slot(isSkewed ? count - 1 : pods.length);
  const wordings = isSkewed
    ? words.against(count, Number(least))
    : [refusal ? words.closed : texts[lang].fits];
  const [sign, tone] = refusal === undefined ? ['✓', 'yes'] : ['✗', 'no'];
  const middle = { x: place.width / 2, y: place.height / 2, look: `middle ${tone}` };
  const said = wordings.map((text) => `${sign} ${text}`);
  return [
    {
      ...place,
      key: `verdict ${name}`,
      look: refusal === undefined ? 'trial' : 'trial over',
      layer: 'verdicts',
      is,
      words: fitted([...said, sign], [big, small], place.width - SEAM, middle),
    },
  ];
}

/** The lesson's first refusal, each of its parts under the nodes that it counts. */
function reasonMarks(stage: Stage, piles: readonly Pile[]): Mark[] {
  const { lang, small, room } = stage;
  return (viewOf(stage)?.firstRefusal?.wording ?? []).flatMap((part, i): Mark[] => {
    if (typeof part === 'string' || part.of !== 'filter') return [];
    const own = piles.filter(({ nodes }) => nodes.some(({ name }) => part.nodes.includes(name)));
    const [first, last] = [own[0]?.area, own.at(-1)?.area];
    if (first === undefined || last === undefined) return [];
    const [x, y] = [first.x, first.y + first.height + 8];
    const width = last.x + last.width - x;
    const size = room.width < 900 ? small : 16;
    const is = {
      entity: `reason-${i}`,
      label: texts[lang].counts(part.nodes.toSorted().join(', ')),
    };
    // Machine text is a fifth wider.
    const lines = wrapped(part.text, size * 1.2, width).map((text): Line => [text, size, 'mono']);
    return [
      { key: `brace ${i}`, look: 'fuse', layer: 'reasons', x, y, width, height: 3 },
      written({ key: `reason ${i}`, layer: 'reasons', x, y: y + 6, is }, [
        ...(stage.isNarrow ? [] : [[zoneTexts[lang].oldEvent, small, 'quiet'] as const]),
        ...lines,
      ]),
    ];
  });
}

/** Zones around their nodes, and under the nodes the ways of questions. */
export function inZones(stage: Stage): Arrangement {
  const { isNarrow, nodes, pods, lang, big, small } = stage;
  const { lobby, field } = groundOf(stage, stage.ever.has('message') ? 80 : 0);
  const zones = domainsOf(stage, ZONE);
  const [pad, head, tall] = isNarrow ? [6, 26, 34] : [12, 44, 56];
  const apart = field.width * (isNarrow ? 0.05 : 0.09);
  const stride = (field.width + apart - zones.length * (apart + pad)) / nodes.length;
  const height = Math.min(field.height * 0.46, 3 * tall);
  const seats = new Map<string, Area>();
  const marks: Mark[] = [];
  let { x } = field;
  for (const zone of zones) {
    marks.push(zoneAt(stage, zone, { ...field, x, width: zone.nodes.length * stride + pad }));
    for (const node of zone.nodes) {
      const area = { x: x + pad, y: field.y + head, width: stride - pad, height };
      const free = texts[lang].free(cpuOf((node.allocatable.cpu ?? 0) - (node.requested.cpu ?? 0)));
      marks.push(nodeAt(stage, node, area));
      if (!isOff(stage, node.name))
        marks.push(
          written(
            { key: `free ${node.id}`, layer: 'free', x: area.x + pad, y: area.y + head * 0.85 },
            [[free, stride < 160 ? small : big]],
          ),
        );
      const own = pods.filter(({ pod }) => pod.spec.nodeName === node.name);
      const each = (area.width - 2 * pad + SEAM) / own.length;
      for (const [i, { id }] of own.entries())
        seats.set(id, {
          x: area.x + pad + i * each,
          y: area.y + height - pad - tall,
          width: each - SEAM,
          height: tall,
        });
      x += stride;
    }
    x += pad + apart;
  }
  for (const [i, { id }] of pods.filter(isWaiting).entries())
    seats.set(id, {
      x: lobby.x + i * SEAM,
      y: lobby.y + (isNarrow ? 46 : 80),
      width: stride - 3 * pad,
      height: tall,
    });
  marks.push(
    ...wishMarks(stage, lobby),
    ...talkMarks(stage, seats, field),
    ...pods.flatMap((one) => {
      const seat = seats.get(one.id);
      return seat === undefined ? [] : podAt(stage, one, seat);
    }),
  );
  return { marks, under: field.y + field.height };
}

function wishMarks(stage: Stage, { x, y }: Area): Mark[] {
  const { subject, lang, big, small } = stage;
  const [need] = subject === null ? [] : needsOf(subject, stage);
  if (need === undefined) return [];
  const is = { entity: 'wish', label: `${need.items.join(', ')}: ${texts[lang].does[need.does]}` };
  return [
    written({ key: is.label, layer: 'rules', x, y, is }, [
      [`${subject?.pod.metadata.name}: ${need.title}`, small, 'quiet'],
      ...need.items.map((item): Line => [item, big]),
    ]),
  ];
}

type Point = Pick<Area, 'x' | 'y'>;

/** Down from whoever asks, across, and up to whoever answers. The time is that of the newest answer. */
function talkMarks(stage: Stage, seats: ReadonlyMap<string, Area>, field: Area): Mark[] {
  const { instant, pods, lang, big } = stage;
  const words = zoneTexts[lang];
  const flights = [...instant.objects.values()].filter((one) => one.kind === 'flight');
  const running = machinesOf(stage).flatMap((one) => one.pods);
  return pods.flatMap(({ id, pod }): Mark[] => {
    const { name } = pod.metadata;
    const answer = running.find((one) => one.id === id)?.answer;
    const flight = flights.find(
      ({ type, label }) => label.split('→')[type === 'PodAnswer' ? 1 : 0] === name,
    );
    const called =
      flight?.label.split('→').find((end) => end !== name) ?? short(answer?.peer ?? '');
    const peer = pods.find((one) => one.pod.metadata.name === called);
    const [from, to] = [seats.get(id), seats.get(peer?.id ?? '')];
    if (from === undefined || to === undefined || isOff(stage, pod.spec.nodeName)) return [];
    // A longer way lies deeper and ends further out, so that none crosses another.
    const reach = Math.abs(to.x - from.x) / field.width;
    const top = from.y + from.height;
    const y = top + (field.y + field.height - top) * Math.min(0.8, 0.15 + reach);
    const [start, end] = [from.x + from.width / 2, to.x + to.width * reach];
    const way = [
      { x: start, y: top },
      { x: start, y },
      { x: end, y },
      { x: end, y: top },
    ];
    const legs = way.slice(1).map((point, i) => legOf(way[i] ?? point, point));
    const isLost = isOff(stage, peer?.pod.spec.nodeName);
    const marks = legs.map(
      (leg, i): Mark => ({
        ...leg,
        key: `way ${id} ${i}`,
        look: isLost ? 'line even' : 'line',
        layer: 'talk',
      }),
    );
    if (answer != null) {
      const took = printDuration(answer.took);
      const is = {
        entity: `way-${name}`,
        label: isLost ? words.lost(called) : words.took(name, called, took),
      };
      const line: Line = isLost ? [words.silence, big, 'strong no'] : [took, big, 'strong'];
      marks.push({ ...tagOn(pointOn(legs, 0.5), line), key: `took ${id}`, is, span: [0.9, 1] });
    }
    if (flight === undefined) return marks;
    const isBack = flight.type === 'PodAnswer';
    const share = Math.min(
      1,
      Math.max(0, (instant.at - flight.sentAt) / (flight.dueAt - flight.sentAt || 1)),
    );
    const at = pointOn(legs, isBack ? 1 - share : share);
    const text = isBack ? words.answer : words.question;
    return [...marks, { ...tagOn(at, [text, big]), key: flight.id, look: 'fresh' }];
  });
}

function tagOn({ x, y }: Point, [text, size, look = '']: Line): Omit<Mark, 'key'> {
  const [width, height] = [widthOf(text, size) + size, size * 1.5];
  const words = [{ text, x: width / 2, y: height / 2, size, look: `${look} middle` }];
  return {
    x: x - width / 2,
    y: y - height / 2,
    width,
    height,
    look: 'badge',
    layer: 'talk',
    words,
  };
}

export function legOf({ x, y }: Point, to: Point): Area {
  return { x, y, width: to.x - x, height: to.y - y };
}

function pointOn(legs: readonly Area[], share: number): Point {
  const lengthOf = ({ width, height }: Area) => Math.abs(width) + Math.abs(height);
  let left = share * legs.reduce((sum, leg) => sum + lengthOf(leg), 0);
  let point = { x: 0, y: 0 };
  for (const leg of legs) {
    const part = Math.min(1, left / (lengthOf(leg) || 1));
    if (part >= 0) point = { x: leg.x + leg.width * part, y: leg.y + leg.height * part };
    left -= lengthOf(leg);
  }
  return point;
}

export const zoneTexts = {
  en: {
    zone: (name: string) => `zone ${name}`,
    holds: (name: string, nodes: string) => `Zone ${name} has ${nodes}.`,
    off: 'off',
    unnoticed: 'The power is gone. It takes the control plane most of a minute to notice.',
    wanted: 'The Deployment wants this pod. It is about to be created.',
    rule: 'spread rule',
    ahead: (skew: number) => `at most ${skew} ahead`,
    ruleDoes: (key: string, skew: number) =>
      `Pods are counted by ${key}. With the new one, a count may exceed the lowest by ${skew}.`,
    pods: (count: number) => `${count} ${count === 1 ? 'pod' : 'pods'}`,
    counted: (count: number) => `The rule counts ${count} here, whether or not a pod can go here.`,
    leftOut: 'not counted',
    honoured: 'With nodeTaintsPolicy: Honor, a node whose taint keeps the pod away is left out.',
    against: (count: number, least: number) => [
      `${count} against ${least}`,
      `${count} to ${least}`,
    ],
    closed: 'closed',
    oldEvent: 'it said',
    question: 'question',
    answer: 'answer',
    took: (pod: string, peer: string, took: string) =>
      `${pod} asked ${peer} and had the answer ${took} later.`,
    silence: 'no answer',
    lost: (peer: string) => `The machine of ${peer} is off: nobody is there to answer.`,
  },
  ko: {
    zone: (name: string) => `존 ${name}`,
    holds: (name: string, nodes: string) => `존 ${name}의 노드: ${nodes}.`,
    off: '꺼짐',
    unnoticed: '전원이 나갔어요. 컨트롤 플레인이 알아채는 데는 1분 가까이 걸려요.',
    wanted: '디플로이먼트가 원하는 파드예요. 곧 만들어져요.',
    rule: '분산 규칙',
    ahead: (skew: number) => `차이는 ${skew}개까지`,
    ruleDoes: (key: string, skew: number) =>
      `${key}별로 파드를 세요. 새 파드를 더해도 가장 적은 곳보다 ${skew}개까지만 많을 수 있어요.`,
    pods: (count: number) => `파드 ${count}개`,
    counted: (count: number) => `파드가 올 수 있든 없든 규칙은 여기를 ${count}개로 세요.`,
    leftOut: '세지 않음',
    honoured: 'nodeTaintsPolicy: Honor에서는 테인트로 파드를 막는 노드를 세지 않아요.',
    against: (count: number, least: number) => [
      `두면 ${count} 대 ${least}`,
      `${count} 대 ${least}`,
    ],
    closed: '닫힘',
    oldEvent: '그때의 이유',
    question: '질문',
    answer: '답',
    took: (pod: string, peer: string, took: string) =>
      `${pod}에서 ${peer}에 묻고 ${took} 뒤에 답을 받았어요.`,
    silence: '답 없음',
    lost: (peer: string) => `${peer}의 머신이 꺼져서 답할 쪽이 없어요.`,
  },
};
