/** A member of the ring: its cylinder and its timers. */

import type { MemberAppearance, MemberView } from '../../../sim/control-plane/etcd/viewTypes';
import { memoizeByValue } from '../../../viz/equality';
import type { Point } from '../../../viz/geometry';
import type { MemberItem } from '../../../viz/kit/member';
import type { Mark, MarkPart } from '../../../viz/marks';
import { buildArcPath } from '../../../viz/svg';
import { centerArea } from '../../hosts/ringGeometry';
import { createCylinder } from '../cylinder';
import { getAppearanceLabel, getMemberAppearance } from '../memberDescription';
import type { RaftTexts } from '../raftTexts';
import { findStepDown } from '../raftWorld';
import type { PlacedMember, RingContext, RingGeometry } from './ringContext';

export function describeMember(member: MemberView, texts: RaftTexts): string {
  const role = getAppearanceLabel(getMemberAppearance(member), texts);
  return texts.memberName(
    member.givenName ?? member.name,
    role,
    member.term,
    member.last,
    member.commit,
  );
}

const layoutCylinder = memoizeByValue(createCylinder);

interface RingMemberItem extends Omit<MemberItem, 'role' | 'badge'> {
  readonly appearance: MemberAppearance;
}

export function layoutMember(context: RingContext, member: PlacedMember): Mark {
  const { texts, show } = context;
  const item = {
    id: member.id,
    name: member.givenName ?? member.name,
    label: describeMember(member, texts),
    appearance: getShownAppearance(member, show),
  } as const;
  return createRingMember(context, item, member, createTimerParts(context, member));
}

/** A cylinder on its `dial`. Its caption names the role, so it needs no badge. */
export function createRingMember(
  { size, fontSize }: RingGeometry,
  { appearance, ...item }: RingMemberItem,
  center: Point,
  dial: readonly MarkPart[],
): Mark {
  const mark = layoutCylinder(
    { ...item, badge: 'none' },
    appearance,
    centerArea(center, size),
    Math.max(fontSize, 0.31 * size),
  );
  return {
    ...mark,
    className: `${mark.className} ringed`,
    parts: [...dial, ...(mark.parts ?? [])],
  };
}

/** A lesson shows only the roles that it has introduced. */
export function getShownAppearance(
  member: MemberView,
  show: ReadonlySet<string>,
): MemberAppearance {
  const appearance = getMemberAppearance(member);
  if (show.has('details') || appearance === 'paused') return appearance;
  if (show.has('voters') && member.membership === 'learner' && member.isEmpty) return 'learner';
  if (appearance === 'stopped') return appearance;
  if (show.has('copies'))
    return show.has('leader') && appearance === 'leader' ? 'leader' : 'follower';
  return appearance === 'precandidate' && !show.has('votes') && !show.has('preVote')
    ? 'follower'
    : appearance;
}

/** The disc behind a cylinder. That of a sentence's subject has a halo. */
export function createDial(ring: RingGeometry, isSubject: boolean): MarkPart[] {
  const strokeWidth = getRimWidth(ring);
  const disc: MarkPart = { path: buildRim(ring, 1), fill: 'card', stroke: 'rule', strokeWidth };
  if (!isSubject) return [disc];
  const path = buildRim(ring, 1, ring.reach + strokeWidth / 2);
  return [{ path, stroke: 'tint', strokeWidth: 2 * strokeWidth }, disc];
}

function getRimWidth({ reach }: RingGeometry): number {
  return reach / 9;
}

function buildRim(
  ring: RingGeometry,
  share: number,
  radius = ring.reach - getRimWidth(ring),
): string {
  const center = { x: ring.size / 2, y: ring.size / 2 };
  return buildArcPath(center, radius, 0, 360 * Math.min(1, share));
}

/**
 * The dial's whole rim is the maximum election timeout, and the arc is the remaining time. On the
 * stage, a red arc counts down to a quorum check that would fail.
 */
function createTimerParts(context: RingContext, member: MemberView): MarkPart[] {
  const { reach, now, show, selection } = context;
  const strokeWidth = getRimWidth(context);
  const { timer } = member;
  const parts = createDial(context, context.subjects?.includes(member.id) === true);
  const stepDownAt = show.has('details') ? findStepDown(context.world, member) : null;
  if (stepDownAt !== null)
    parts.push({
      path: buildRim(context, (stepDownAt - now) / (2 * member.electionTimeout)),
      stroke: 'fail',
      strokeWidth,
    });
  // A lesson about copies has not introduced elections.
  if (timer !== null && (show.has('timers') || !show.has('copies')))
    parts.push({
      path: buildRim(context, (timer.dueAt - now) / timer.timeoutMax),
      stroke: 'tone',
      strokeWidth,
    });
  if (show.has('details') && selection === member.id)
    parts.push({ path: buildRim(context, 1, reach + strokeWidth), stroke: 'ink', strokeWidth: 2 });
  return parts;
}
