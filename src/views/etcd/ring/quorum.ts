/** The layers that count: majorities, votes, voting members, and the rules that a lesson switches. */

import { getQuorumSize } from '../../../sim/base/network/quorumSize';
import { type Area, area, areasOverlap, type Point } from '../../../viz/geometry';
import { createStageMark } from '../../../viz/kit/component';
import { createLabelMark } from '../../../viz/kit/label';
import { createLinkMark } from '../../../viz/kit/link';
import { createMemberMark } from '../../../viz/kit/member';
import { createTagMark, measureTag, type TagItem } from '../../../viz/kit/tag';
import type { Mark } from '../../../viz/marks';
import { placeLabel } from '../../../viz/placeLabel';
import { centerArea, getPointBetween } from '../../hosts/ringGeometry';
import { getBestReach } from '../raftWorld';
import type { CaptionArea } from './captionLines';
import { createRegionMark, getRegionRadius } from './links';
import type { RingContext } from './ringContext';

function createCenteredTag(tag: TagItem, at: Point, fontSize: number): Mark {
  const { width, height } = measureTag(tag, fontSize);
  return createTagMark(tag, centerArea(at, width, height), fontSize);
}

/** The quorum in the center, or during a partition the running voters on each side. */
export function layoutMajority(
  context: RingContext,
  reserved: readonly Area[],
  terminals: readonly Area[],
): Mark[] {
  const { world, members, center, texts, fontSize, bounds } = context;
  const { total, needed } = world.quorum;
  const sides = world.network?.sides ?? [];
  if (sides.length < 2) {
    const reach = getBestReach(
      world,
      members.map(({ name }) => name),
    );
    const isLost = !reach.isMajority;
    const count = texts.countOfTotal(isLost ? reach.count : needed, total);
    return [isLost ? texts.noQuorum : texts.figure.quorum, count].map((text, i) =>
      createCenteredTag(
        { id: `quorum ${i}`, text, tone: isLost ? 'fail' : 'etcd' },
        { x: center.x, y: center.y + (i - 0.5) * 1.67 * fontSize },
        fontSize,
      ),
    );
  }
  return sides.flatMap(({ letter, members: names }) => {
    const { count } = getBestReach(world, names);
    const text = texts.countOfTotal(count, total);
    const tag: TagItem = { id: `count ${letter}`, text, tone: 'muted', isSolid: true };
    const [first, second] = members.filter(({ name }) => names.includes(name));
    if (first === undefined) return [];
    const tagSize = measureTag(tag, fontSize);
    const obstacles = [...reserved, ...terminals];
    // The tag goes on the side's first link, or else beside its first member.
    const middle =
      second && members.indexOf(second) === members.indexOf(first) + 1
        ? getPointBetween(first, second, 0.5)
        : null;
    const onLink = middle && centerArea(middle, tagSize.width, tagSize.height);
    const place =
      onLink && !obstacles.some((other) => areasOverlap(other, onLink))
        ? onLink
        : placeLabel(
            { ...tagSize, anchor: centerArea(first, 2 * context.reach), gap: 2 },
            obstacles,
            bounds,
          );
    return place === null ? [] : [createTagMark(tag, place, fontSize)];
  });
}

/** One slot for each vote, in an upper corner. Rival candidates get a corner each. */
export function layoutVotes(context: RingContext, firstCaption: CaptionArea | undefined): Mark[] {
  const {
    world: { election },
    members,
    show,
    bounds,
    fontSize,
    reach,
    texts,
  } = context;
  if (election === null) return [];
  const { voterCount, needed } = election;
  const hasRivals = show.has('rivals');
  const rows = election.candidates.slice(hasRivals ? -2 : -1);
  const taken = firstCaption?.isAbove ? firstCaption.width / 2 : reach + fontSize / 2;
  const pitch = Math.min(2.6 * fontSize, (bounds.width / 2 - taken) / voterCount);
  return rows.flatMap(({ name, votes, isWon }, row) => {
    const x = row < rows.length - 1 ? bounds.x : bounds.x + bounds.width - voterCount * pitch;
    const y = bounds.y + 0.03 * bounds.height + 1.7 * fontSize;
    const member = members.find((other) => other.name === name);
    const isOpen = !isWon && (!hasRivals || member?.role === 'candidate');
    const title = { id: `votes ${row}`, text: texts.figure.votesFor(name), style: 'strong' };
    const slots = Array.from({ length: voterCount }, (_, i): Mark => {
      const vote = votes[i];
      const item = {
        id: `vote ${row} ${i}`,
        name: '',
        tone: 'etcd',
        state: vote ? 'active' : 'ahead',
      } as const;
      const box = area(x + i * pitch, y, pitch - 0.25 * fontSize, 1.9 * fontSize);
      const slot = createStageMark(item, box, fontSize);
      const text = {
        text: vote ?? '',
        x: box.width / 2,
        y: box.height / 2,
        size: fontSize,
        className: 'middle strong inverse',
      };
      const isNext = isOpen && i === votes.length;
      return {
        ...slot,
        texts: [text],
        ...(isNext && { body: { ...slot.body, stroke: 'tone', dash: '4 3' } }),
      };
    });
    // The quorum would give away the answer, so it appears once it is reached or contested.
    const bracket = [
      [0, 2.1],
      [0, 2.4],
      [1, 2.4],
      [1, 2.1],
    ].map(([end = 0, down = 0]) => ({
      x: x + end * (needed * pitch - 0.25 * fontSize),
      y: y + down * fontSize,
    }));
    const quorum = [
      createLinkMark({ id: `bracket ${row}`, route: bracket }, fontSize),
      createLabelMark(
        { id: `needed ${row}`, text: texts.figure.quorum, style: 'middle quiet' },
        { x: x + (needed * pitch) / 2, y: y + 3.1 * fontSize },
        fontSize,
      ),
    ];
    return [
      createLabelMark(title, { x, y: y - fontSize }, fontSize),
      ...slots,
      ...(isWon || hasRivals ? quorum : []),
    ];
  });
}

/** An outline around the voting members, their quorum, and the host that is about to join. */
export function layoutVoters(context: RingContext): Mark[] {
  const { members, slots, show, texts, size, fontSize, bounds } = context;
  const radius = getRegionRadius(context);
  const voters = members.filter(({ membership }) => membership === 'voter');
  const name = `e${slots.length}`;
  const newcomer = slots.at(-1) ?? context.center;
  const isSupposed = show.has('supposed');
  const total = voters.length + Number(isSupposed);
  const count = texts.countOfTotal(getQuorumSize(total), total);
  const lines = [isSupposed ? texts.figure.quorumWith(name) : texts.figure.quorum, count];
  const marks = [
    ...(isSupposed
      ? [createRegionMark({ id: 'supposed' }, [...voters, newcomer], radius, 'muted')]
      : []),
    ...(voters.length > 0 ? [createRegionMark({ id: 'voters' }, voters, radius, 'etcd')] : []),
    ...lines.map((text, i) =>
      createLabelMark(
        {
          id: `voters ${i}`,
          text,
          style: i === 0 ? 'right tone' : 'right tone strong',
          tone: 'etcd',
        },
        {
          x: bounds.x + bounds.width,
          y: bounds.y + 0.97 * bounds.height - (2.1 - 1.4 * i) * fontSize,
        },
        fontSize,
      ),
    ),
  ];
  if (!show.has('newcomer') || members.length >= slots.length) return marks;
  const item = { id: 'newcomer', name, role: 'learner', tone: 'muted' } as const;
  return [...marks, createMemberMark(item, centerArea(newcomer, size), fontSize)];
}

/** Whether each rule that the lesson switches is on, in the upper left corner. */
export function layoutRules({ world, show, bounds, texts, fontSize }: RingContext): Mark[] {
  return (['preVote', 'ownTermCommit', 'persistBeforeAnswer'] as const)
    .filter((rule) => show.has(rule))
    .map((rule, i) => {
      const isOn = world.invariantStatus?.rules[rule] === true;
      const tag = {
        id: rule,
        text: texts.figure.rule(rule, isOn),
        icon: isOn ? 'check' : 'slash',
        tone: isOn ? 'etcd' : 'fail',
      } as const;
      return createTagMark(
        tag,
        { x: bounds.x, y: bounds.y + 0.03 * bounds.height + 2 * i * fontSize },
        fontSize,
      );
    });
}
