import { shortKey } from '../../../../explain/refusalWords';
import { type Area, fitted, type Mark, type Word, widthOf, wrapped } from '../../../../ui/marks';
import type { StagedPod } from '../../placement';
import { footOf } from './placementFoot';
import {
  type Frame,
  frameOf,
  isSpokenOf,
  isWaiting,
  type NodeBox,
  type PlacementInput,
  SEAM,
  type Stage,
  stageOf,
} from './placementFrame';
import { knotOf, ropeMarks } from './placementRope';
import { bySchedulers, byUse } from './placementUse';
import {
  cpuOf,
  namesOf,
  needsOf,
  notesOf,
  sayNode,
  sayPod,
  sayVerdict,
  texts,
} from './placementWords';
import { type Arrangement, inZones, spreadOut } from './placementZones';

/** One instant of the placement figure. A new layer is a function from the frame to marks, and a line here. */
export function layoutPlacement(input: PlacementInput): readonly Mark[] {
  const stage = stageOf(input);
  const foot = footOf(stage);
  const { marks: own, under } = arranged(stage, foot.height);
  const marks = [...own, ...foot.marks.map((mark) => ({ ...mark, y: mark.y + under }))];
  const lit = new Set([input.selection, ...foot.counted]);
  return marks
    .filter(({ layer }) => input.show.has(layer))
    .map((mark) =>
      mark.is && lit.has(mark.is.entity) ? { ...mark, look: `${mark.look} lit` } : mark,
    );
}

/** Some layers need nodes and pods to stand otherwise, all through their lesson. */
function arranged(stage: Stage, foot: number): Arrangement {
  const { ever } = stage;
  if (ever.has('spread')) return spreadOut(stage);
  if (ever.has('zones')) return inZones(stage);
  if (ever.has('use')) return byUse(stage);
  return ever.has('schedulers') ? bySchedulers(stage) : inFrame(frameOf(stage, foot));
}

function inFrame(frame: Frame): Arrangement {
  const lobby = lobbyOf(frame);
  const places = new Map([...lobby.places, ...frame.seats]);
  const under = frame.field.y + frame.field.height;
  const marks = [
    ...frame.boxes.flatMap((box) => [nodeMark(frame, box), ...tagMarks(frame, box)]),
    ...frame.boxes.flatMap((box) => verdictMarks(frame, box)),
    ...lobby.marks,
    ...ropeMarks(frame),
    ...frame.pods.flatMap((one) => {
      const place = places.get(one.id);
      return place === undefined
        ? []
        : [
            ...nominationMarks(frame, one, place),
            podMark(frame, one, place),
            ...countdownMarks(frame, one, place),
          ];
    }),
    ...probeMarks(frame, places),
    ...laterMarks(frame),
  ];
  return { marks, under };
}

function verdictOf({ review, show }: Frame, { name }: NodeBox) {
  return show.has('verdicts') ? review?.nodes.find((one) => one.name === name) : undefined;
}

/** A node speaks when the pod's outline reaches it. The scheduler asks them side by side, so any order is true. */
function turnOf({ boxes }: Frame, box: NodeBox): readonly [number, number] {
  const end = (boxes.indexOf(box) + 1) / boxes.length;
  return [end - 0.25 / boxes.length, end];
}

/** Sentences name the nodes that are drawn with their pods. */
function nameSizeOf({ form, head, big, small }: Frame, { width }: NodeBox): number {
  return form !== 'cards' && head >= 34 && width >= 400 ? big : small;
}

/** Where the line of name, tags and CPU ends: that of a small node runs on beside it. */
function headEndOf(frame: Frame, box: NodeBox): number {
  const { pad, small } = frame;
  const tag = tagMarks(frame, box).at(-1);
  const taken = tag
    ? tag.x + tag.width
    : box.x + pad + widthOf(box.name, nameSizeOf(frame, box), 'mono');
  const cpu = widthOf(cpuOf(box.allocatable.cpu), small, 'mono') + SEAM;
  const edge = box.x + box.width;
  return taken + cpu <= edge - pad ? edge - pad : Math.max(taken, edge) + SEAM + cpu;
}

function nodeMark(frame: Frame, box: NodeBox): Mark {
  const { pad, head, small, form, lang } = frame;
  const { id, name, x, y, width, height } = box;
  const verdict = verdictOf(frame, box);
  const state =
    verdict === undefined ? '' : verdict.refusals.length === 0 ? 'feasible' : 'refusing';
  const line = { y: head / 2 + (form === 'cards' ? head / 10 : 0), size: small };
  const end = headEndOf(frame, box);
  const hasCpu =
    form !== 'cards' && end <= (form === 'rows' ? frame.room.x + frame.room.width : x + width);
  const cpu = { ...line, text: cpuOf(box.allocatable.cpu), x: end - x, look: 'quiet right' };
  return {
    key: id,
    look: `machine ${state}`,
    layer: 'nodes',
    is: { entity: id, label: sayNode(box, verdict, lang) },
    x,
    y,
    width,
    height,
    span: verdict === undefined ? [0, 1] : turnOf(frame, box),
    words: [
      {
        ...line,
        size: nameSizeOf(frame, box),
        text: name,
        x: pad,
        look: state === 'feasible' ? 'mono strong' : 'mono',
      },
      ...(hasCpu ? [cpu] : []),
    ],
  };
}

/** What people have put on a node; what Kubernetes writes on every one is no news. */
function tagMarks(frame: Frame, box: NodeBox): Mark[] {
  const { show, lang, pad, head, big, small, subject } = frame;
  const words = texts[lang];
  const { metadata, spec, status } = box.node;
  const image = subject?.pod.spec.containers[0]?.image ?? '';
  const tags = [
    ...Object.entries(metadata.labels ?? {})
      .filter(([key]) => shortKey(key) === key)
      .map((pair) => ({ layer: 'labels', text: pair.join('='), does: words.label })),
    ...(status.images ?? [])
      .filter(({ names }) => names.includes(image))
      .map(() => ({ layer: 'image', text: words.voices.image, does: words.hasImage(image) })),
    ...(spec.taints ?? []).map(({ key, value, effect }) => ({
      layer: effect === 'PreferNoSchedule' ? 'soft' : 'taints',
      text: `${shortKey(key)}${value ? `=${value}` : ''}:${effect}`,
      does: words.effects[effect],
    })),
  ].filter(({ layer }) => show.has(layer));
  let x = box.x + 2 * pad + widthOf(box.name, nameSizeOf(frame, box), 'mono');
  const room = box.x + box.width - x - 4 * small;
  const size =
    head >= 34 && widthOf(tags.map(({ text }) => `${text}  `).join(''), big, 'mono') <= room
      ? big
      : small;
  return tags.map(({ layer, text, does }, i) => {
    const [width, height] = [widthOf(`${text} `, size, 'mono') + 2, Math.round(size * 1.35)];
    x += width + SEAM;
    return {
      key: `${box.id} ${text}`,
      look: `badge of-${layer}`,
      layer,
      is: { entity: `tag-${box.name}-${i}`, label: `${text}: ${does}` },
      x: x - width - SEAM,
      y: box.y + (head - height) / 2,
      width,
      height,
      words: [{ text, x: width / 2, y: height / 2, size, look: 'mono middle' }],
    };
  });
}

/** The line in which a node speaks. */
function speechOf(frame: Frame, box: NodeBox): Area {
  const { form, isNarrow, pad, head, field, big } = frame;
  const inside = { x: box.x + pad, width: box.width - pad - 2 };
  if (form === 'cards') return { ...inside, y: box.y + head, height: isNarrow ? 14 : big * 1.4 };
  if (isNarrow)
    return {
      ...inside,
      width: Math.max(inside.width, field.width * (form === 'rows' ? 0.7 : 0)),
      y: box.y + box.height - 20,
      height: 20,
    };
  const x = Math.max(box.x + box.width, headEndOf(frame, box)) + 20;
  return { x, y: box.y, width: field.x + field.width - x, height: head };
}

function verdictMarks(frame: Frame, box: NodeBox): Mark[] {
  const { subject, review, show, lang, big, small, form, isNarrow } = frame;
  if (subject === null || review === null) return [];
  const area = speechOf(frame, box);
  const said = { ...area, look: 'plain', span: turnOf(frame, box) };
  const line = { x: 0, y: area.height / 2, size: big };
  const verdict = verdictOf(frame, box);
  if (verdict === undefined)
    return [
      {
        ...said,
        key: `asked ${box.id}`,
        layer: 'asked',
        words: [{ ...line, text: '?', look: 'quiet' }],
      },
    ];
  const [refusal] = verdict.refusals;
  const total = show.has('totals') ? verdict.score?.total : undefined;
  const text = total === undefined ? sayVerdict(refusal, frame, lang) : texts[lang].points(total);
  const isStrong = refusal === undefined && (total === undefined || review.node === box.name);
  const indent = isNarrow ? 14 : 26;
  const isTight = form === 'cards' && area.width < 200;
  const size = !isTight && widthOf(text, big) <= area.width - indent ? big : small;
  const words: Word[] = [
    { ...line, text: refusal ? '✗' : '✓', look: refusal ? 'no' : 'yes' },
    ...wrapped(text, size, area.width - indent).map((part, i) => ({
      text: part,
      x: indent,
      y: line.y + i * size * 1.15,
      size,
      look: isStrong ? 'strong' : '',
    })),
  ];
  const marks: Mark[] = [{ ...said, key: `${box.id} says ${text}`, layer: 'verdicts', words }];
  const sticksOut = form === 'rows' && refusal?.operands.some(({ resource }) => resource === 'cpu');
  if (isWaiting(subject) && (refusal === undefined || sticksOut))
    marks.push({
      ...said,
      ...trialOf(frame, box, subject),
      key: `trial ${box.id}`,
      look: sticksOut ? 'trial over' : 'trial',
      layer: 'verdicts',
    });
  return marks;
}

/** Where a pod would stand on a node. */
function trialOf({ sizeOf, room }: Frame, { free }: NodeBox, pod: StagedPod): Area {
  const { width, height } = sizeOf(pod);
  return { ...free, width: Math.min(width, room.x + room.width - free.x), height };
}

/** The pod's outline tries node after node, once for each search. */
function probeMarks(frame: Frame, places: ReadonlyMap<string, Area>): Mark[] {
  const { subject, review, show, boxes } = frame;
  const start = places.get(subject?.id ?? '');
  if (subject === null || review === null || start === undefined || !isWaiting(subject)) return [];
  const layer = show.has('verdicts') ? 'verdicts' : 'asked';
  const via = boxes.map((box) => trialOf(frame, box, subject));
  return [{ ...start, key: `${layer} ${subject.decided}`, look: 'trial probe', layer, via }];
}

/** Those who wait, and what they ask for. That stays when they have gone, beside the places that they have left. */
function lobbyOf(frame: Frame): { places: Map<string, Area>; marks: Mark[] } {
  const { lobby, parties, form, isNarrow, big, small, lang, sizeOf } = frame;
  const places = new Map<string, Area>();
  const marks: Mark[] = [];
  if (form === 'rope') {
    for (const one of parties.flat()) places.set(one.id, knotOf(frame, one));
    return { places, marks };
  }
  const width = isNarrow ? lobby.width / parties.length : lobby.width;
  let { x, y } = lobby;
  for (const party of parties) {
    const [first] = party;
    const needs = needsOf(first, frame);
    const own = sizeOf(first);
    const size = {
      width: Math.min(width, own.width),
      height: Math.min(own.height, isNarrow ? 34 : 68),
    };
    const columns = isNarrow ? party.length : Math.floor((width + SEAM) / (size.width + SEAM));
    const stride = Math.min(size.width + SEAM, (width - size.width) / Math.max(1, columns - 1));
    party.forEach((one, i) => {
      const place = {
        ...size,
        x: x + (i % columns) * stride,
        y: y + Math.floor(i / columns) * (size.height + SEAM),
      };
      places.set(one.id, place);
      if (needs.length === 0 || isWaiting(one)) return;
      const words = form === 'cards' || party.length > 1 ? [] : podWords(frame, one, place, []);
      marks.push({
        ...place,
        key: `left ${one.pod.metadata.uid}`,
        look: 'vacated',
        layer: 'waiting',
        words,
      });
    });
    const name = namesOf(first).at(-1) ?? '';
    if (form === 'cards') {
      const at = Math.min(columns, party.length) * stride + big / 2;
      const words = [{ text: name, x: at, y: size.height / 2, size: big, look: 'strong' }];
      marks.push({ x, y, ...size, key: `name ${name}`, look: 'plain', layer: 'waiting', words });
    }
    const top =
      y +
      Math.ceil(party.length / columns) * (size.height + SEAM) +
      (form === 'cards' && !isNarrow ? 12 : 0);
    const lines = needs.flatMap(({ title, items }) =>
      isNarrow
        ? wrapped(`${title}: ${items.join(', ')}`, small, width).map((text) => ({
            text,
            size: small,
            look: '',
          }))
        : [
            { text: title, size: small, look: 'quiet' },
            ...items
              .flatMap((item) => wrapped(item, big, width))
              .map((text) => ({ text, size: big, look: '' })),
          ],
    );
    const step = isNarrow ? 15 : form === 'cards' ? 30 : 23;
    // Between two pods a rule could be taken for that of either.
    const indent = size.width + 12;
    const isBeside =
      form === 'rows' &&
      party.length === 1 &&
      lines.every((line) => indent + widthOf(line.text, line.size) <= width);
    const height = lines.length * step;
    const label = `${name}: ${needs.map(({ title, items, does }) => `${title} ${items.join(', ')}. ${texts[lang].does[does]}`).join(' ')}`;
    if (lines.length > 0)
      marks.push({
        ...(isBeside
          ? { x: x + indent, y: y + Math.max(0, size.height - height) / 2, width: width - indent }
          : { x, y: top, width }),
        height,
        key: label,
        look: 'plain',
        layer: frame.show.has('needs') ? 'needs' : 'rules',
        is: { entity: `needs-${name}`, label },
        words: lines.map((line, i) => ({ ...line, x: 0, y: (i + 0.5) * step })),
      });
    if (isNarrow) x += width;
    else y = top + Math.max(height, 2 * step) + 20;
  }
  return { places, marks };
}

function podWords(
  { big, small }: Frame,
  one: StagedPod,
  area: Area,
  notes: readonly string[],
): Word[] {
  const { width, height } = area;
  const [x, y] = [width / 2, height / 2];
  const size = height >= 42 ? big : small;
  const note =
    height < 2 * small + 2
      ? []
      : fitted(notes, [small, 12], width - 2, { x, y: y + size * 0.58, look: 'middle' });
  const line = { x, y: y - note.length * small * 0.6, look: 'mono middle' };
  const names = [size, small].flatMap((own) =>
    fitted(namesOf(one), [own], width - (own > 14 ? 16 : 4), line),
  );
  return [...names.slice(0, 1), ...note];
}

function podMark(frame: Frame, one: StagedPod, area: Area): Mark {
  const { metadata } = one.pod;
  const notes = notesOf(one, frame);
  const words = frame.form === 'cards' ? [] : podWords(frame, one, area, notes);
  if (frame.form === 'rope' && isWaiting(one) && words.length === 0)
    words.push({
      text: metadata.name,
      x: area.width / 2,
      y: area.height + 10,
      size: frame.small,
      look: 'mono middle quiet',
    });
  const label = sayPod(one, frame.lang);
  return {
    ...area,
    key: metadata.uid,
    look: `tenant${isSpokenOf(frame, one) ? ' fresh' : ''}${metadata.deletionTimestamp ? ' ending' : ''}`,
    layer: isWaiting(one) || !frame.show.has('pods') ? 'waiting' : 'pods',
    is: { entity: one.id, label },
    words,
  };
}

function nominationMarks(
  { boxes, lang, small, isNarrow }: Frame,
  one: StagedPod,
  place: Area,
): Mark[] {
  const box = boxes.find(({ name }) => name === one.pod.status.nominatedNodeName);
  if (box === undefined || !isWaiting(one)) return [];
  const { x, y, width, height } = box;
  const text = `nominatedNodeName: ${box.name}`;
  const layer = 'nomination';
  return [
    { x, y, width, height, key: `eyed ${box.id}`, look: 'trial', layer },
    {
      x: place.x,
      y: place.y + place.height + SEAM,
      width: widthOf(text, small, 'mono'),
      height: isNarrow ? 18 : 32,
      key: `nominated ${one.id}`,
      look: 'plain',
      layer,
      is: { entity: `nominated-${box.name}`, label: texts[lang].nominated(box.name) },
      words: [{ text, x: 0, y: isNarrow ? 9 : 16, size: small, look: 'mono own' }],
    },
  ];
}

/** A fuse along the pod's lower edge, and its seconds where the node speaks. */
function countdownMarks(frame: Frame, one: StagedPod, place: Area): Mark[] {
  const { countdown, pod } = one;
  const box = frame.boxes.find(({ name }) => name === pod.spec.nodeName);
  if (countdown === null || countdown.seconds === 0 || box === undefined) return [];
  const left = Math.min(
    countdown.seconds,
    Math.max(0, countdown.until - frame.instant.at) / 1_000_000,
  );
  const layer = countdown.of === 'grace' ? 'grace' : 'countdown';
  const words = texts[frame.lang];
  const area = {
    ...speechOf(frame, box),
    ...(!frame.isNarrow && { y: place.y, height: place.height }),
  };
  const text = words.left(namesOf(one).at(-1) ?? '', Math.ceil(left));
  const width = (place.width * left) / countdown.seconds;
  return [
    {
      x: place.x,
      y: place.y + place.height - 4,
      width,
      height: 4,
      key: `${layer} fuse ${one.id}`,
      look: 'fuse',
      layer,
    },
    {
      ...area,
      key: `${layer} ${one.id}`,
      look: 'plain',
      layer,
      is: { entity: `left-${pod.metadata.name}`, label: words[countdown.of](countdown.seconds) },
      words: [{ text, x: 0, y: area.height / 2, size: frame.big, look: 'strong' }],
    },
  ];
}

/** Where the point is that nothing happens, one sees for how long. */
function laterMarks({ instant, field, room, isNarrow, big, lang }: Frame): Mark[] {
  const kubectl = instant.objects.get('kubectl/kubectl');
  const command = kubectl?.kind === 'kubectl' ? kubectl.commands.at(-1) : undefined;
  if (command === undefined) return [];
  const text = texts[lang].later(Math.floor((instant.at - command.since) / 1_000_000));
  const width = widthOf(text, big);
  return [
    {
      x: isNarrow ? room.x + room.width - width : field.x,
      y: field.y - 1.8 * big,
      width,
      height: 1.4 * big,
      key: 'later',
      look: 'plain',
      layer: 'later',
      is: { entity: 'later', label: `${command.line}: ${text}` },
      words: [{ text, x: 0, y: 0.7 * big, size: big, look: 'quiet' }],
    },
  ];
}
