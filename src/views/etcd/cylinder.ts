import type { MemberAppearance } from '../../sim/control-plane/etcd/viewTypes';
import type { Area } from '../../viz/geometry';
import { createIcon } from '../../viz/kit/icons';
import { createMemberMark, type MemberItem, type MemberRole } from '../../viz/kit/member';
import type { Mark } from '../../viz/marks';

const KIT_ROLES: Readonly<Record<MemberAppearance, MemberRole>> = {
  leader: 'leader',
  follower: 'follower',
  precandidate: 'follower',
  candidate: 'candidate',
  learner: 'learner',
  stopped: 'down',
  paused: 'follower',
};

/** The kit's cylinder, with a badge for the two states that only etcd's views distinguish. */
export function createCylinder(
  item: Omit<MemberItem, 'role'>,
  appearance: MemberAppearance,
  bounds: Area,
  fontSize: number,
): Mark {
  const tone = item.tone ?? (appearance === 'paused' ? 'muted' : 'etcd');
  const mark = createMemberMark({ ...item, role: KIT_ROLES[appearance], tone }, bounds, fontSize);
  const radius = Math.min(0.24 * bounds.width, 0.7 * fontSize);
  const at = {
    x: bounds.width - radius / 4,
    y: item.badge === 'low' ? bounds.height - radius / 2 : radius / 2,
  };
  const icon = appearance === 'paused' ? 'pause' : appearance === 'precandidate' ? 'quarter' : null;
  const badge =
    icon && item.badge !== 'none'
      ? [
          ...createIcon('dot', at, radius, 'card'),
          ...createIcon('ring', at, radius),
          ...createIcon(icon, at, (icon === 'pause' ? 0.45 : 1) * radius),
        ]
      : [];
  return { ...mark, parts: [...(mark.parts ?? []), ...badge], data: { state: appearance } };
}
