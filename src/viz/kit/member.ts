/** An etcd member, or a replica of another store: a cylinder and the tail of its log. */

import { type Area, area } from '../geometry';
import { type Mark, type MarkPart, markText, type Tone } from '../marks';
import { measureText, truncateText } from '../text';
import { createIcon } from './icons';
import { BASE_FONT_SIZE, createKitMark, type KitItem } from './kitMark';
import { buildCircle, buildHatch, pathData } from './paths';

export type MemberRole = 'leader' | 'follower' | 'candidate' | 'learner' | 'down';

export interface MemberItem extends KitItem {
  /** Empty for a cylinder that is too small for text. */
  readonly name: string;
  readonly role: MemberRole;
  /** A second line, such as the term. It needs a cylinder of about four font sizes. */
  readonly note?: string;
  /** The role's badge is `low` if a handle has the upper corner, and `none` beside a caption. */
  readonly badge?: 'low' | 'none';
  /** Defaults to etcd's. */
  readonly tone?: Tone;
}

/** The cylinder fills `bounds`, which should be about square: 38 by 40 on the map. */
export function createMemberMark(
  member: MemberItem,
  bounds: Area,
  fontSize = BASE_FONT_SIZE,
): Mark {
  const { role, note = '' } = member;
  const { width, height } = bounds;
  const [rx, ry] = [width / 2, 0.14 * height];
  const strokeWidth = Math.max(1.2, width / 28);
  const stroke = role === 'down' ? 'edge' : 'tone';
  const dash = { candidate: '4 3', learner: '1.5 2.5' }[role as string];
  const outline = { stroke, strokeWidth, ...(dash !== undefined && { dash }) } as const;
  const parts: MarkPart[] = [
    {
      ...outline,
      path: pathData`M0 ${ry}a${rx} ${ry} 0 0 1 ${width} 0V${height - ry}a${rx} ${ry} 0 0 1 ${-width} 0z`,
      fill: role === 'leader' ? 'tone' : role === 'down' ? 'panel' : 'card',
    },
    {
      ...outline,
      path: pathData`M0 ${ry}a${rx} ${ry} 0 0 0 ${width} 0`,
      stroke: role === 'leader' ? 'card' : stroke,
    },
  ];
  const color = role === 'leader' ? 'inverse' : role === 'down' ? 'quiet' : 'tone';
  const name = truncateText(member.name, fontSize, width - 4, 'strong');
  const texts =
    name === ''
      ? []
      : [
          markText(
            name,
            rx,
            (note === '' ? 0.62 : 0.46) * height,
            fontSize,
            `strong middle ${color}`,
          ),
        ];
  if (note !== '') texts.push(markText(note, rx, 0.75 * height, fontSize, `middle ${color}`));
  const badgeRadius = Math.min(0.21 * width, 0.7 * fontSize);
  const badge = {
    x: width - badgeRadius / 4,
    y: member.badge === 'low' ? height - badgeRadius / 2 : badgeRadius / 2,
  };
  if (role === 'down') {
    parts.splice(1, 0, {
      path: buildHatch(width, height, 2 * ry, 6),
      stroke: 'rule',
      strokeWidth: 1,
    });
    if (member.badge !== 'none')
      parts.push(
        ...createIcon('dot', badge, badgeRadius, 'fail'),
        ...createIcon('cross', badge, 0.6 * badgeRadius, 'on-solid'),
      );
  } else if (role === 'candidate' && name !== '' && member.badge !== 'none') {
    parts.push({ path: buildCircle(badge, badgeRadius), fill: 'card', stroke, strokeWidth: 1.2 });
    texts.push(markText('?', badge.x, badge.y, fontSize, 'strong middle tone'));
  }
  return createKitMark('member', member, member.tone ?? 'etcd', bounds, { parts, texts });
}

export interface LogEntryItem extends KitItem {
  /** Usually the index. Empty for an entry that is too small for text. */
  readonly text: string;
  /** `inactive`: on the disk of a member that is down. */
  readonly state: 'committed' | 'uncommitted' | 'inactive';
  readonly tone?: Tone;
}

export function measureLogEntry(text: string, fontSize = BASE_FONT_SIZE): Area {
  const width = Math.max(2.5 * fontSize, measureText(text, fontSize, 'mono') + 0.7 * fontSize);
  return area(0, 0, width, (5 / 3) * fontSize);
}

export function createLogEntryMark(
  entry: LogEntryItem,
  bounds: Area,
  fontSize = BASE_FONT_SIZE,
): Mark {
  const { text, state } = entry;
  return createKitMark(
    'entry',
    entry,
    state === 'inactive' ? 'muted' : (entry.tone ?? 'etcd'),
    bounds,
    {
      body: {
        radius: 2,
        fill: state === 'uncommitted' ? 'card' : 'tint',
        stroke: 'tone',
        strokeWidth: fontSize / BASE_FONT_SIZE,
        ...(state === 'uncommitted' && { dash: '3 2' }),
      },
      texts:
        text === ''
          ? []
          : [markText(text, bounds.width / 2, bounds.height / 2, fontSize, 'mono middle')],
    },
  );
}
