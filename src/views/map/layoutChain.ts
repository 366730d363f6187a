/** Draws a chain of causes over the map or the Machines view: discs, outlines and changed lines. */

import type { Link } from '../../explain/why/types';
import type { Lang } from '../../i18n/text';
import type { Size } from '../../scenario/panel';
import { stripBackticks } from '../../store/diagnosis';
import { type Area, areasOverlap, containsArea, getCenter } from '../../viz/geometry';
import { createLinkMark } from '../../viz/kit/link';
import { buildOutline } from '../../viz/kit/paths';
import { createStepMark, STEP_RADIUS } from '../../viz/kit/step';
import type { Mark, MarkPart } from '../../viz/marks';
import { layoutChange } from './layoutChange';
import type { MapComponent } from './mapModel';

const FADED_OPACITY = 0.35;
const DISC_PITCH = 2 * STEP_RADIUS + 4;
const MAX_LEADER_LENGTH = 90;
const WORKLOAD = /^(deployment|replicaset|statefulset|daemonset|job|cronjob)\//;

const COMPONENTS_BY_KIND: Readonly<Record<string, MapComponent>> = {
  controllers: 'controller-manager',
  scheduler: 'scheduler',
  apiserver: 'apiserver',
  cloud: 'cloud-controller-manager',
  etcd: 'etcd',
};

/** Returns the card that stands for an entity, such as `scheduler/kube-scheduler-cp-1`. */
function findComponent(entity: string): MapComponent | undefined {
  return COMPONENTS_BY_KIND[entity.split('/')[0] ?? ''];
}

const isWire = ({ className }: Mark) => className.includes('kit-link');
const isFrame = ({ key }: Mark) => key === 'control plane';

export function layoutChain(
  marks: readonly Mark[],
  links: readonly Link[],
  size: Size,
  lang: Lang,
): Mark[] {
  const find = (keys: readonly string[]) =>
    keys.flatMap(
      (id) =>
        marks.find(({ key }) => key === id) ?? marks.find((it) => it.target?.entity === id) ?? [],
    )[0];
  // What is not drawn, such as a ConfigMap, has its disc beside the one that it explains.
  const places: (Mark | undefined)[] = [];
  for (const link of links) {
    const own = find([...listWireKeys(link), ...listKeys(link.subject)]);
    const above = places[link.parent ?? -1];
    const hasParentsPlace = link.origin !== undefined || own === undefined || isFrame(own);
    places.push(hasParentsPlace ? (above ?? own) : own);
  }
  const findings = links.filter(({ origin }) => origin === undefined);
  const subjects = findings.flatMap(({ subject }) => find(listKeys(subject)) ?? []);
  const outlined = new Set([
    ...places.filter((mark) => mark !== undefined),
    ...subjects.filter((mark) => !isFrame(mark) && !mark.key.startsWith('kubectl/')),
  ]);
  const findAll = (ids: readonly (string | undefined)[]) =>
    ids.flatMap((id) => listKeys(id ?? '').flatMap((key) => find([key]) ?? []));
  const ends = findAll(findings.flatMap(({ subject, peer }) => [subject, peer]));
  const involved = [...outlined, ...ends].filter((mark) => !isFrame(mark));
  const obstacles = [...involved, ...findAll(links.map(({ subject }) => subject))].filter(
    (mark) => !isFrame(mark) && !isWire(mark),
  );
  const sheets: Mark[] = [];
  const leaders: Mark[] = [];
  for (const [i, { change, parent }] of links.entries()) {
    const changed = find(listKeys(links[parent ?? i]?.subject ?? ''));
    const sheet =
      change && layoutChange(change, i, changed, marks, [...obstacles, ...sheets], size);
    if (!sheet) continue;
    sheets.push(sheet);
    if (changed) leaders.push(...layoutLeader(sheet, changed));
    places[i] = sheet;
  }
  const covered = marks.filter((mark) => sheets.some((sheet) => containsArea(sheet, mark)));
  const looseWires = covered.map(({ key }) => key.replace(/^card /, 'wire '));
  const isInvolved = (mark: Mark) =>
    involved.some((it) => it === mark || (!isWire(it) && !isWire(mark) && containsArea(it, mark)));
  const base = marks
    .filter((mark) => !covered.includes(mark) && !looseWires.includes(mark.key))
    .map((mark) => {
      if (outlined.has(mark)) return emphasize(mark);
      return isInvolved(mark) || isFrame(mark) ? mark : { ...mark, opacity: FADED_OPACITY };
    });
  return [...base, ...leaders, ...sheets, ...layoutDiscs(links, places, size, lang)];
}

/** A line from a sheet to what it configures, if that is right above or below it. */
function layoutLeader(sheet: Mark, target: Area): Mark[] {
  const { x } = getCenter(sheet);
  const [upper, lower] = sheet.y < target.y ? [sheet, target] : [target, sheet];
  const [top, bottom] = [upper.y + upper.height, lower.y];
  const isInLine = target.x + 12 < x && x < target.x + target.width - 12;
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
  if (/^(node|machine|kubelet)$/.test(kind)) return [`kubelet/${name}`, 'control plane'];
  if (WORKLOAD.test(subject)) return [`listed ${subject}`, 'card controller-manager'];
  return [subject];
}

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
      part.stroke ? { ...part, stroke: 'fail', strokeWidth: 2.6 } : part;
    return { ...mark, parts: parts.map(paint) };
  }
  const path = buildOutline(mark.width, mark.height, mark.body?.radius ?? 4, 0);
  return { ...mark, parts: [...parts, { path, stroke: 'fail', strokeWidth: 2.6 }] };
}

/** Discs line up along a wire's middle, beside a small mark, or on a large mark's upper edge. */
function layoutDiscs(
  links: readonly Link[],
  places: readonly (Mark | undefined)[],
  size: Size,
  lang: Lang,
): Mark[] {
  const discs: Mark[] = [];
  const clamp = (value: number, max: number) =>
    Math.max(STEP_RADIUS, Math.min(max - STEP_RADIUS, value));
  for (const [i, { text, origin }] of links.entries()) {
    const place = places[i];
    if (place === undefined) continue;
    const center = getCenter(place);
    const right = place.x + place.width;
    const isSmall = place.height < 36;
    const start = isWire(place)
      ? center
      : isSmall
        ? { x: right + STEP_RADIUS + 1, y: center.y }
        : { x: right - 20, y: place.y - 1 };
    const count = places.slice(i + 1).filter((other) => other === place).length;
    const left = isWire(place) || isSmall ? start.x : start.x - count * DISC_PITCH;
    const isUpright = isWire(place) && place.width > place.height;
    const item = {
      id: `cause/${i}`,
      number: i + 1,
      label: `${i + 1}. ${stripBackticks(text[lang])}`,
      tone: 'fail',
      state: origin?.kind === 'unknown' ? 'ahead' : 'done',
    } as const;
    const candidates = [0, 1, 2].flatMap((row) =>
      [0, 1, 2, 3].map((column) => {
        const [dx, dy] = isUpright ? [row, column] : [column, row];
        return createStepMark(item, {
          x: clamp(left + dx * DISC_PITCH, size.width),
          y: clamp(start.y + dy * DISC_PITCH, size.height),
        });
      }),
    );
    const free = candidates.find((disc) => !discs.some((other) => areasOverlap(disc, other)));
    if (free) discs.push(free);
  }
  return discs;
}
