/** The layers for votes, voting members, and the rules that a lesson switches. */

import { area } from '../../../viz/geometry';
import { createStageMark } from '../../../viz/kit/component';
import { createLabelMark } from '../../../viz/kit/label';
import { createLinkMark } from '../../../viz/kit/link';
import { createMemberMark } from '../../../viz/kit/member';
import { createTagMark } from '../../../viz/kit/tag';
import type { Mark } from '../../../viz/marks';
import { centerArea } from '../../hosts/ringGeometry';
import type { CaptionArea } from './captionLines';
import { createRegionMark, getRegionRadius } from './links';
import { getNewcomerName, type RingContext } from './ringContext';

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

/** An outline around the voting members, and the host that is about to join. */
export function layoutVoters(context: RingContext): Mark[] {
  const { members, slots, show, size, fontSize } = context;
  const radius = getRegionRadius(context);
  const voters = members.filter(({ membership }) => membership === 'voter');
  const name = getNewcomerName(context);
  const newcomer = slots.at(-1) ?? context.center;
  const isSupposed = show.has('supposed');
  const marks = [
    ...(isSupposed
      ? [createRegionMark({ id: 'supposed' }, [...voters, newcomer], radius, 'muted')]
      : []),
    ...(voters.length > 0 ? [createRegionMark({ id: 'voters' }, voters, radius, 'etcd')] : []),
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
