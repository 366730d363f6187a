/**
 * Draws the answer to "Why?" over the map or the Machines view. The answer is a chain of causes,
 * and each of its links gets a numbered disc. A link that changed a file or an object also gets a
 * small diff (a sheet), with a line (a leader) to what the change configures.
 */

import type { Link } from '../../explain/why/types';
import type { Lang } from '../../i18n/text';
import type { Size } from '../../scenario/panel';
import { stripBackticks } from '../../store/diagnosis';
import {
  type Area,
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
import { layoutChange } from './layoutChange';
import type { MapComponent } from './mapModel';

const FADED_OPACITY = 0.35;
const DISC_PITCH = 2 * STEP_RADIUS + 4;
const MAX_LEADER_LENGTH = 90;
/** A leader line keeps this distance from the ends of its target. */
const LEADER_MARGIN = 12;
const OUTLINE_WIDTH = 2.6;
/** A mark that is lower than this has its discs beside it. */
const MIN_LARGE_HEIGHT = 36;
/** Where a disc may go if its place is taken: along the row of discs first, then across it. */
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
/** From a large mark's right edge to the center of its last disc. */
const DISC_INSET = 20;

/** Returns the card that stands for an entity, such as `scheduler/kube-scheduler-cp-1`. */
function findComponent(entity: string): MapComponent | undefined {
  return COMPONENTS_BY_KIND[entity.split('/')[0] ?? ''];
}

const isWire = ({ className }: Mark) => className.includes('kit-link');
const isControlPlaneFrame = ({ key }: Mark) => key === 'control plane';

/**
 * Returns `marks` with the chain drawn in. What it is about gets an outline, each cause a numbered
 * disc, and each change a sheet with its lines. Everything else fades.
 */
export function layoutChain(
  marks: readonly Mark[],
  links: readonly Link[],
  size: Size,
  lang: Lang,
): Mark[] {
  const anchors = findAnchors(marks, links);
  // The last link of a branch names an origin, such as a command. The others are findings.
  const findings = links.filter(({ origin }) => origin === undefined);
  const subjectMarks = findings.flatMap(({ subject }) => findMark(marks, listKeys(subject)) ?? []);
  const outlined = new Set([
    ...anchors.filter((mark) => mark !== undefined),
    ...subjectMarks.filter(
      (mark) => !isControlPlaneFrame(mark) && !mark.key.startsWith('kubectl/'),
    ),
  ]);
  const findAllMarks = (subject = '') =>
    listKeys(subject).flatMap((key) => findMark(marks, [key]) ?? []);
  const participants = findings
    .flatMap(({ subject, peer }) => [subject, peer])
    .flatMap((id) => findAllMarks(id));
  const involved = [...outlined, ...participants].filter((mark) => !isControlPlaneFrame(mark));
  const mustStayVisible = [
    ...involved,
    ...links.flatMap(({ subject }) => findAllMarks(subject)),
  ].filter((mark) => !isControlPlaneFrame(mark) && !isWire(mark));

  const { sheetsByLink, leaders } = layoutChanges(marks, links, mustStayVisible, size);
  const sheets = [...sheetsByLink.values()];
  const isInvolved = (mark: Mark) => involved.some((other) => isSameOrInside(mark, other));
  const background = removeCovered(marks, sheets).map((mark) => {
    if (outlined.has(mark)) return emphasize(mark);
    return isInvolved(mark) || isControlPlaneFrame(mark)
      ? mark
      : { ...mark, opacity: FADED_OPACITY };
  });
  const discPlaces = anchors.map((anchor, i) => sheetsByLink.get(i) ?? anchor);
  return [...background, ...leaders, ...sheets, ...layoutDiscs(links, discPlaces, size, lang)];
}

/** The mark for the first of `keys` that is drawn, as a mark's key or as its entity. */
function findMark(marks: readonly Mark[], keys: readonly string[]): Mark | undefined {
  for (const key of keys) {
    const found =
      marks.find((mark) => mark.key === key) ?? marks.find((mark) => mark.target?.entity === key);
    if (found) return found;
  }
  return undefined;
}

/**
 * The mark at which each link has its disc. An origin, or what is not drawn, such as a ConfigMap,
 * shares the mark of the link that it explains.
 */
function findAnchors(marks: readonly Mark[], links: readonly Link[]): (Mark | undefined)[] {
  const anchors: (Mark | undefined)[] = [];
  for (const link of links) {
    const mark = findMark(marks, [...listWireKeys(link), ...listKeys(link.subject)]);
    const parentAnchor = link.parent === null ? undefined : anchors[link.parent];
    const sharesAnchor =
      link.origin !== undefined || mark === undefined || isControlPlaneFrame(mark);
    anchors.push(sharesAnchor ? (parentAnchor ?? mark) : mark);
  }
  return anchors;
}

/**
 * A sheet for each link with changed lines, by the link's index, near what those lines configure.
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
    const configured = findMark(marks, listKeys(links[parent ?? i]?.subject ?? ''));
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

/** Removes what lies under a sheet, and the wire of each card that does. */
function removeCovered(marks: readonly Mark[], sheets: readonly Mark[]): Mark[] {
  const covered = marks.filter((mark) => sheets.some((sheet) => containsArea(sheet, mark)));
  const wireKeys = covered.map(({ key }) => key.replace(/^card /, 'wire '));
  return marks.filter((mark) => !covered.includes(mark) && !wireKeys.includes(mark.key));
}

/** A line from a sheet to what it configures, if that is right above or below it. */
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

/** The keys of the marks that can stand for a subject, best first. */
function listKeys(subject: string): string[] {
  const [kind = '', name] = subject.split('/');
  const component = findComponent(subject);
  if (component === 'etcd') return [subject, 'card etcd', 'control plane'];
  if (component) return [`card ${component}`, subject, 'control plane'];
  // The map does not draw a control plane node by itself.
  if (NODE_KINDS.includes(kind)) return [`kubelet/${name}`, 'control plane'];
  if (name !== undefined && WORKLOAD_KINDS.includes(kind))
    return [`listed ${subject}`, 'card controller-manager'];
  return [subject];
}

/** The key of the wire between a link's subject and its peer, if the map draws one. */
function listWireKeys({ subject, peer }: Link): string[] {
  if (subject.startsWith('kubectl/')) return ['wire kubectl'];
  if (peer === undefined) return [];
  const component = findComponent(subject);
  if (component === 'apiserver') return ['wire etcd'];
  return component && component !== 'etcd' ? [`wire ${component}`] : [];
}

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
 * A disc goes on a wire's middle, beside a small mark, or on a large mark's upper edge. There it
 * leaves room on its right for the `laterCount` discs that follow on the same mark.
 */
function getPreferredCenter(place: Mark, laterCount: number): Point {
  const center = getCenter(place);
  const right = place.x + place.width;
  if (isWire(place)) return center;
  if (place.height < MIN_LARGE_HEIGHT) return { x: right + STEP_RADIUS + 1, y: center.y };
  return { x: right - DISC_INSET - laterCount * DISC_PITCH, y: place.y - 1 };
}

/** A numbered disc for each link, at the first spot near its place that no other disc has. */
function layoutDiscs(
  links: readonly Link[],
  places: readonly (Mark | undefined)[],
  size: Size,
  lang: Lang,
): Mark[] {
  const discs: Mark[] = [];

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
    const free = candidates.find((disc) => !discs.some((other) => areasOverlap(disc, other)));
    if (free) discs.push(free);
  }
  return discs;
}
