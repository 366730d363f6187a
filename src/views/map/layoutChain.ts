/**
 * Draws the answer to the user's "Why?" about a problem over the cluster map or the Machines view.
 * The answer is a chain of causes. Each cause (a `Link`) has a `subject`, the component or object
 * that it is about, and is drawn as a numbered disc. A cause that changed a file or an object also
 * gets a small diff (a sheet), with a line (a leader) to what the change configures. A mark is a
 * drawn shape, and a wire is a mark that connects two components.
 */

import type { Link } from '../../explain/why/types';
import type { Lang } from '../../i18n/text';
import type { Size } from '../../scenario/panel';
import { stripBackticks } from '../../store/diagnosis';
import {
  type Area,
  area,
  areasOverlap,
  clamp,
  containsArea,
  getCenter,
  type Point,
} from '../../viz/geometry';
import { createLinkMark } from '../../viz/kit/link';
import { buildOutline } from '../../viz/kit/paths';
import { createStepMark, STEP_RADIUS } from '../../viz/kit/step';
import type { Mark, MarkPart } from '../../viz/marks';
import { measureText } from '../../viz/text';
import { layoutChange } from './layoutChange';
import type { MapComponent } from './mapModel';

const FADED_OPACITY = 0.35;
const DISC_PITCH = 2 * STEP_RADIUS + 4;
const MAX_LEADER_LENGTH = 90;
/** A leader line must be at least this far from the left and right edges of its target. */
const LEADER_MARGIN = 12;
const OUTLINE_WIDTH = 2.6;
/** For a mark shorter than this, the discs are placed beside it instead of on its top edge. */
const MIN_LARGE_HEIGHT = 36;
/**
 * The offsets, in units of `DISC_PITCH`, that are tried in order until a disc overlaps no other
 * disc: first along the row of discs, then in the next rows.
 */
const DISC_OFFSETS = [0, 1, 2].flatMap((across) =>
  [0, 1, 2, 3].map((along) => ({ along, across })),
);
const NODE_KINDS = ['node', 'machine', 'kubelet'];
const WORKLOAD_KINDS = ['deployment', 'replicaset', 'statefulset', 'daemonset', 'job', 'cronjob'];

const COMPONENTS_BY_KIND: Readonly<Record<string, MapComponent>> = {
  controllers: 'controller-manager',
  scheduler: 'scheduler',
  apiserver: 'apiserver',
  cloud: 'cloud-controller-manager',
  etcd: 'etcd',
};
const DEFAULT_CORNER_RADIUS = 4;
/** The distance from a large mark's right edge to the center of its last disc. */
const DISC_INSET = 20;
/** The row of a card's or node's name, whose right end has the buttons that open and power it. */
const HEADER = { top: 6, height: 18, buttonsWidth: 58 };

/** Returns the map's component for an entity ID, such as `scheduler/kube-scheduler-cp-1`. */
function findComponent(entity: string): MapComponent | undefined {
  return COMPONENTS_BY_KIND[entity.split('/')[0] ?? ''];
}

const isWire = ({ className }: Mark) => className.includes('kit-link');
const isControlPlaneFrame = ({ key }: Mark) => key === 'control plane';

/**
 * Returns `marks` with the chain of causes added. The subjects of the causes are outlined, each
 * cause gets a numbered disc, and each change gets a diff. Unrelated marks are faded.
 */
export function layoutChain(
  marks: readonly Mark[],
  links: readonly Link[],
  size: Size,
  lang: Lang,
): Mark[] {
  const anchors = findAnchors(marks, links);
  const ownedPods = links.flatMap(({ subject }) => findPods(marks, subject));
  // Each branch of the chain ends in a link with an `origin`, such as the command that started the
  // problem. `findings` are all other links, which describe the state of the cluster.
  const findings = links.filter(({ origin }) => origin === undefined);
  const subjectMarks = findings.flatMap(
    ({ subject }) => findMark(marks, listKeys(marks, subject)) ?? [],
  );
  const outlined = new Set([
    ...anchors.filter((mark) => mark !== undefined),
    ...subjectMarks.filter(
      (mark) => !isControlPlaneFrame(mark) && !mark.key.startsWith('kubectl/'),
    ),
  ]);
  const findAllMarks = (subject = '') =>
    listKeys(marks, subject).flatMap((key) => findMark(marks, [key]) ?? []);
  const participants = findings
    .flatMap(({ subject, peer }) => [subject, peer])
    .flatMap((id) => findAllMarks(id));
  const involved = [...outlined, ...participants, ...ownedPods].filter(
    (mark) => !isControlPlaneFrame(mark),
  );
  const mustStayVisible = [
    ...involved,
    ...links.flatMap(({ subject }) => findAllMarks(subject)),
  ].filter((mark) => !isControlPlaneFrame(mark) && !isWire(mark));

  const { sheetsByLink, leaders } = layoutChanges(marks, links, mustStayVisible, size);
  const sheets = [...sheetsByLink.values()];
  const isInvolved = (mark: Mark) => involved.some((other) => isSameOrInside(mark, other));
  const background = removeCovered(marks, sheets).map((mark) => {
    if (outlined.has(mark)) return emphasize(mark);
    return isInvolved(mark) || isControlPlaneFrame(mark) || mark.key.startsWith('flood')
      ? mark
      : { ...mark, opacity: FADED_OPACITY };
  });
  const discPlaces = anchors.map((anchor, i) => sheetsByLink.get(i) ?? anchor);
  return [
    ...background,
    ...leaders,
    ...sheets,
    ...layoutDiscs(links, discPlaces, background, size, lang),
  ];
}

/** Tries `keys` in order, and returns the first mark whose key or entity ID matches. */
function findMark(marks: readonly Mark[], keys: readonly string[]): Mark | undefined {
  for (const key of keys) {
    const found =
      marks.find((mark) => mark.key === key) ?? marks.find((mark) => mark.target?.entity === key);
    if (found) return found;
  }
  return undefined;
}

/**
 * Returns, for each link, the mark at which its disc is placed. A link uses the mark of its parent
 * (the link that it explains) if it is an origin, or if its subject has no mark of its own, as with
 * a ConfigMap.
 */
function findAnchors(marks: readonly Mark[], links: readonly Link[]): (Mark | undefined)[] {
  const anchors: (Mark | undefined)[] = [];
  for (const link of links) {
    const mark = findMark(marks, [...listWireKeys(link), ...listKeys(marks, link.subject)]);
    const parentAnchor = link.parent === null ? undefined : anchors[link.parent];
    const sharesAnchor =
      link.origin !== undefined || mark === undefined || isControlPlaneFrame(mark);
    anchors.push(sharesAnchor ? (parentAnchor ?? mark) : mark);
  }
  return anchors;
}

/**
 * Lays out a diff for each link that has a `change`, near the mark that the change configures.
 * Returns the diffs by the link's index, and their leader lines.
 */
function layoutChanges(
  marks: readonly Mark[],
  links: readonly Link[],
  obstacles: readonly Mark[],
  size: Size,
) {
  const sheetsByLink = new Map<number, Mark>();
  const leaders: Mark[] = [];
  for (const [i, { change, parent }] of links.entries()) {
    if (!change) continue;
    const configured = findMark(marks, listKeys(marks, links[parent ?? i]?.subject ?? ''));
    const taken = [...obstacles, ...sheetsByLink.values()];
    const sheet = layoutChange(change, i, configured, marks, taken, size);
    if (sheet === null) continue;
    sheetsByLink.set(i, sheet);
    if (configured) leaders.push(...layoutLeader(sheet, configured));
  }
  return { sheetsByLink, leaders };
}

function isSameOrInside(mark: Mark, outer: Mark): boolean {
  return mark === outer || (!isWire(outer) && !isWire(mark) && containsArea(outer, mark));
}

/** Removes the marks that a diff covers completely, and the wires of the covered cards. */
function removeCovered(marks: readonly Mark[], sheets: readonly Mark[]): Mark[] {
  const covered = marks.filter((mark) => sheets.some((sheet) => containsArea(sheet, mark)));
  const wireKeys = covered.map(({ key }) => key.replace(/^card /, 'wire '));
  return marks.filter((mark) => !covered.includes(mark) && !wireKeys.includes(mark.key));
}

/**
 * Draws a line from a diff to `target`, but only if `target` is close and directly above or below.
 */
function layoutLeader(sheet: Mark, target: Area): Mark[] {
  const { x } = getCenter(sheet);
  const [upper, lower] = sheet.y < target.y ? [sheet, target] : [target, sheet];
  const top = upper.y + upper.height;
  const bottom = lower.y;
  const isInLine = target.x + LEADER_MARGIN < x && x < target.x + target.width - LEADER_MARGIN;
  if (!isInLine || bottom <= top || bottom - top > MAX_LEADER_LENGTH) return [];
  const route = [top, bottom].map((y) => ({ x, y }));
  return [emphasize(createLinkMark({ id: `${sheet.key} leader`, route }))];
}

/** Returns the keys of the marks that can represent `subject`, in order of preference. */
function listKeys(marks: readonly Mark[], subject: string): string[] {
  const [kind = '', name] = subject.split('/');
  const component = findComponent(subject);
  if (component === 'etcd') return [subject, 'card etcd', 'control plane'];
  if (component) return [`card ${component}`, subject, 'control plane'];
  // The map has no separate mark for a control plane node, so fall back to the control plane frame.
  if (NODE_KINDS.includes(kind)) return [`kubelet/${name}`, 'control plane'];
  if (name === undefined || !WORKLOAD_KINDS.includes(kind)) return [subject];
  // Only a workload without any pod on the map is left to the controller that should create one.
  const [pod] = findPods(marks, subject);
  return [`listed ${subject}`, pod?.key ?? 'card controller-manager'];
}

/** What follows a workload's name in its pods': a template's hash, and random letters or an ordinal. */
const POD_NAME_ENDING = /^([^aeiou-]{6,10}-)?([^aeiou-]{5}|\d+)$/;

function findPods(marks: readonly Mark[], workload: string): Mark[] {
  const [kind = '', namespace, name] = workload.split('/');
  if (!WORKLOAD_KINDS.includes(kind)) return [];
  const prefix = `pod/${namespace}/${name}-`;
  return marks.filter(
    ({ key }) => key.startsWith(prefix) && POD_NAME_ENDING.test(key.slice(prefix.length)),
  );
}

/** Returns the key of the wire between a link's subject and its peer, or [] if the map has none. */
function listWireKeys({ subject, peer }: Link): string[] {
  if (subject.startsWith('kubectl/')) return ['wire kubectl'];
  if (peer === undefined) return [];
  const component = findComponent(subject);
  if (component === 'apiserver') return ['wire etcd'];
  return component && component !== 'etcd' ? [`wire ${component}`] : [];
}

/** Returns `mark` with a thick red outline, or, for a wire, with a thick red stroke. */
function emphasize(mark: Mark): Mark {
  const { parts = [] } = mark;
  if (isWire(mark)) {
    const paint = (part: MarkPart): MarkPart =>
      part.stroke ? { ...part, stroke: 'fail', strokeWidth: OUTLINE_WIDTH } : part;
    return { ...mark, parts: parts.map(paint) };
  }
  const path = buildOutline(mark.width, mark.height, mark.body?.radius ?? DEFAULT_CORNER_RADIUS, 0);
  return { ...mark, parts: [...parts, { path, stroke: 'fail', strokeWidth: OUTLINE_WIDTH }] };
}

/**
 * Returns the preferred center of a disc: the middle of a wire, beside a small mark, or on the top
 * edge of a large mark. On a large mark, the disc is shifted left to leave room for the
 * `laterCount` later discs of the same mark.
 */
function getPreferredCenter(place: Mark, laterCount: number): Point {
  const center = getCenter(place);
  const right = place.x + place.width;
  if (isWire(place)) return center;
  if (place.height < MIN_LARGE_HEIGHT) return { x: right + STEP_RADIUS + 1, y: center.y };
  return { x: right - DISC_INSET - laterCount * DISC_PITCH, y: place.y - 1 };
}

/** The places of discs that touch a mark, and then of those one disc further out. */
function listCentersAround({ x, y, width, height }: Area): Point[] {
  const isLarge = height >= MIN_LARGE_HEIGHT;
  const count = Math.max(1, Math.floor(width / DISC_PITCH));
  const xs = Array.from({ length: count }, (_, i) => x + width - STEP_RADIUS - i * DISC_PITCH);
  const touching = isLarge ? 1 : STEP_RADIUS + 1;
  return [touching, touching + DISC_PITCH].flatMap((gap) => [
    ...[y - gap, y + height + gap].flatMap((row) => xs.map((column) => ({ x: column, y: row }))),
    ...[x + width + gap, x - gap].map((column) => ({ x: column, y: y + height / 2 })),
  ]);
}

/** What no disc should cover of a mark: all of a small one, and a box's name and buttons. */
function listReadAreas(mark: Mark): Area[] {
  const { className, x, y, width, texts: [name] = [] } = mark;
  if (/kit-(pod|tag|handle|label|member)/.test(className)) return [mark];
  if (!/kit-(component|node)/.test(className) || name === undefined) return [];
  const nameWidth = name.x + measureText(name.text, name.size, name.className);
  return [
    area(x, y + HEADER.top, nameWidth, HEADER.height),
    area(x + width - HEADER.buttonsWidth, y + HEADER.top, HEADER.buttonsWidth, HEADER.height),
  ];
}

/**
 * Draws a numbered disc for each link, at the first free position near the link's mark in `places`.
 * The disc is omitted if the link has no mark, or if every position is taken.
 */
function layoutDiscs(
  links: readonly Link[],
  places: readonly (Mark | undefined)[],
  marks: readonly Mark[],
  size: Size,
  lang: Lang,
): Mark[] {
  const discs: Mark[] = [];
  const obstacles = marks.flatMap(listReadAreas);

  for (const [i, { text, origin }] of links.entries()) {
    const place = places[i];
    if (place === undefined) continue;
    const laterCount = places.slice(i + 1).filter((other) => other === place).length;
    const start = getPreferredCenter(place, laterCount);
    // On a horizontal wire, the discs form a column.
    const isColumn = isWire(place) && place.width > place.height;
    const item = {
      id: `cause/${i}`,
      number: i + 1,
      label: `${i + 1}. ${stripBackticks(text[lang])}`,
      tone: 'fail',
      state: origin?.kind === 'unknown' ? 'ahead' : 'done',
    } as const;
    const candidates = DISC_OFFSETS.map(({ along, across }) => {
      const [dx, dy] = isColumn ? [across, along] : [along, across];
      return createStepMark(item, {
        x: clamp(start.x + dx * DISC_PITCH, STEP_RADIUS, size.width - STEP_RADIUS),
        y: clamp(start.y + dy * DISC_PITCH, STEP_RADIUS, size.height - STEP_RADIUS),
      });
    });
    const around = listCentersAround(place)
      .map((center) => createStepMark(item, center))
      .filter((disc) => containsArea({ x: 0, y: 0, ...size }, disc));
    const avoids = (areas: readonly Area[]) => (disc: Mark) =>
      !areas.some((other) => areasOverlap(disc, other));
    const near = isWire(place) ? candidates : [...candidates.slice(0, 1), ...around];
    const free = near.find(avoids([...discs, ...obstacles])) ?? candidates.find(avoids(discs));
    if (free) discs.push(free);
  }
  return discs;
}
