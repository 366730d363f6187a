/**
 * Lays out the actual state of the etcd cluster in a level (a game) in which the student plays one
 * member. It shows the members in a ring with their network links, each member's log, and the
 * responses that clients received.
 */

import type {
  MemberBoard,
  PictureMember,
  PictureMessage,
  PictureRequest,
  RaftPicture,
} from '../../../scenario/levels/roles/member';
import type { MemberReason } from '../../../sim/etcd/raft/takenOver';
import { type Area, area, getCenter, getRoutePosition, type Point } from '../../../viz/geometry';
import { createLabelMark } from '../../../viz/kit/label';
import { createLinkMark } from '../../../viz/kit/link';
import { createLogEntryMark, createMemberMark } from '../../../viz/kit/member';
import { createMessageMark } from '../../../viz/kit/message';
import { pathData } from '../../../viz/kit/paths';
import { createStepMark } from '../../../viz/kit/step';
import { createTagMark } from '../../../viz/kit/tag';
import type { Mark } from '../../../viz/marks';
import type { PictureInput } from '../roleView';
import { type MemberLevelTexts, memberLevelTexts } from './memberTexts';

/** The number of log entries that are shown for each member. */
const MAX_CELLS = 6;
const NAME_WIDTH = 30;
const LOG_HEADER = 16;
const REQUESTS_HEIGHT = 24;
/**
 * On a wide canvas, the ring of members takes this fraction of the width, with the logs beside it.
 */
const WIDE_RING_SHARE = 0.47;
const MESSAGE_KINDS = {
  requestVote: 'request',
  append: 'request',
  reject: 'rejected',
  grant: 'response',
  confirm: 'response',
} as const satisfies Record<PictureMessage['kind'], string>;
const FAILED_LOOK = { tone: 'fail', icon: 'cross' } as const;
const RESULT_LOOKS = {
  ok: { tone: 'etcd', icon: 'check' },
  waiting: { tone: 'muted', icon: 'dashedRing' },
  unanswered: FAILED_LOOK,
  lost: FAILED_LOOK,
  stale: FAILED_LOOK,
} as const;
/** On a wide canvas, `REQUESTS_HEIGHT` is multiplied by this factor. */
const WIDE_REQUESTS_SCALE = 1.4;
const GAP = { aboveRequests: 6, aboveLogs: 4, besideRing: 16, belowRing: 8, small: 2 };
/**
 * One member's log. On a narrow canvas, all logs together take at most `narrowShare` of the height.
 */
const LOG_ROW = {
  wideHeight: 44,
  narrowMaxHeight: 28,
  narrowShare: 0.36,
  wideGap: 8,
  narrowGap: 3,
};
const MEMBER_SIZE = { wide: 60, narrowMax: 50, narrowShare: 0.27 };
/** The polygon on whose corners the members are placed. The ratios limit its aspect ratio. */
const RING = { marginX: 12, marginY: 6, maxWidthRatio: 2.2, maxHeightRatio: 1.05 };
/** Avoids a division by zero where all members are on one vertical line. */
const MIN_SINE = 0.01;
/** The "you" label, to the right of the student's member. */
const YOU_LABEL = { gap: 6, riseInFontSizes: 0.7 };
/** The numbered disc, left of the student's member, for the first move that differs from etcd's. */
const DISC = { offset: 14, fontSize: 10 };
/**
 * The size of the symbol on a cut network link. With more than `maxMembers` members, the links are
 * closer together, so `smallSize` is used.
 */
const CUT_SIGN = { size: 12, smallSize: 9, maxMembers: 3 };
const STRIKE_INSET = 3;
const MEMBER_FONT_SIZE = { narrow: 12, wide: 15 };
const SMALL_FONT_SIZE = { narrow: 11, wide: 12 };
const REQUEST_FONT_SIZE = { narrow: 12, wide: 16 };
const LOG_FONT_SIZE = { name: 13, header: 11 };

interface PictureContext {
  readonly picture: RaftPicture;
  readonly texts: MemberLevelTexts;
  readonly isNarrow: boolean;
  /** True for the run in which the student decided, false for the run in which etcd decided. */
  readonly isStudents: boolean;
}

export function layoutRaftPicture(
  input: PictureInput<MemberBoard, MemberReason, RaftPicture>,
): Mark[] {
  const { picture, canvas, differingMove, isStudents } = input;
  const { width, height, isNarrow } = canvas;
  const context = { picture, isNarrow, isStudents, texts: memberLevelTexts[input.lang] };
  const requestsHeight = (isNarrow ? 1 : WIDE_REQUESTS_SCALE) * REQUESTS_HEIGHT;
  const heightAboveRequests = height - requestsHeight - GAP.aboveRequests;
  const rowHeight = isNarrow
    ? Math.min(
        LOG_ROW.narrowMaxHeight,
        (LOG_ROW.narrowShare * heightAboveRequests) / picture.members.length,
      )
    : LOG_ROW.wideHeight;
  const logsHeight = LOG_HEADER + picture.members.length * rowHeight;
  const ring = isNarrow
    ? area(0, 0, width, heightAboveRequests - logsHeight - GAP.aboveLogs)
    : area(0, 0, WIDE_RING_SHARE * width - GAP.besideRing, heightAboveRequests - GAP.belowRing);
  const logsX = isNarrow ? 0 : WIDE_RING_SHARE * width;
  const logs = area(
    logsX,
    (heightAboveRequests - logsHeight) / (isNarrow ? 1 : 2),
    width - logsX,
    logsHeight,
  );
  return [
    ...layoutRing(context, ring, differingMove),
    ...layoutLogs(context, logs),
    ...layoutRequests(context, area(0, height - requestsHeight, width, requestsHeight)),
  ];
}

/**
 * Returns each member's position: the student's at the bottom, and the others clockwise from it.
 */
function placeMembers({ members, you }: RaftPicture, bounds: Area): Map<string, Point> {
  const names = [you, ...members.flatMap(({ name }) => (name === you ? [] : name))];
  const angles = names.map((_, i) => (2 * Math.PI * i) / names.length);
  // The polygon is stretched until it touches all sides of `bounds`.
  const maxSine = Math.max(MIN_SINE, ...angles.map(Math.sin));
  const minCosine = Math.min(0, ...angles.map(Math.cos));
  const { x } = getCenter(bounds);
  return new Map(
    names.map((name, i) => {
      const angle = angles[i] ?? 0;
      const down = (Math.cos(angle) - minCosine) / (1 - minCosine);
      const across = Math.sin(angle) / maxSine;
      return [name, { x: x - (across * bounds.width) / 2, y: bounds.y + down * bounds.height }];
    }),
  );
}

function layoutRing(context: PictureContext, bounds: Area, differingMove: number | null): Mark[] {
  const { picture, texts, isNarrow } = context;
  const { members, messages, rivals, you } = picture;
  const size = isNarrow
    ? Math.min(MEMBER_SIZE.narrowMax, MEMBER_SIZE.narrowShare * bounds.height)
    : MEMBER_SIZE.wide;
  const fontSize = isNarrow ? MEMBER_FONT_SIZE.narrow : MEMBER_FONT_SIZE.wide;
  const width = Math.min(bounds.width - size - RING.marginX, RING.maxWidthRatio * bounds.height);
  const height = Math.min(bounds.height - size - RING.marginY, RING.maxHeightRatio * width);
  const center = getCenter(bounds);
  const places = placeMembers(
    picture,
    area(center.x - width / 2, center.y - height / 2 + GAP.small, width, height),
  );
  const getPlace = (name: string) => places.get(name) ?? center;

  const links = layoutLinks(context, getPlace);
  const cylinders = members.map(({ name, role, term }) => {
    const { x, y } = getPlace(name);
    const label = texts.memberLabel(name, texts.roles[role], term);
    const tone = rivals.includes(name) ? 'fail' : 'etcd';
    const item = { id: `member/${name}`, label, name, role, note: `T${term}`, tone } as const;
    return createMemberMark(item, area(x - size / 2, y - size / 2, size, size), fontSize);
  });
  const messageMarks = messages.map(({ from, to, kind, term }) => {
    const text = texts.messages[kind](term);

    return createMessageMark(
      {
        id: `message/${from}/${to}/${kind}`,
        text,
        label: texts.messageLabel(from, to, text),
        kind: MESSAGE_KINDS[kind],
        tone: kind === 'grant' && rivals.includes(to) ? 'fail' : 'etcd',
      },
      getRoutePosition([getPlace(from), getPlace(to)], 0.5),
      isNarrow ? SMALL_FONT_SIZE.narrow : SMALL_FONT_SIZE.wide,
    );
  });

  const ownPlace = getPlace(you);
  const player = context.isStudents ? texts.youShort : 'etcd';
  const youLabel = { id: 'you', text: player, style: 'strong tone', tone: 'etcd' } as const;
  const labelY = ownPlace.y + size / 2 - YOU_LABEL.riseInFontSizes * fontSize;
  const marks = [
    ...links,
    ...cylinders,
    ...messageMarks,
    createLabelMark(youLabel, { x: ownPlace.x + size / 2 + YOU_LABEL.gap, y: labelY }, fontSize),
  ];
  if (differingMove === null) return marks;
  const disc = { id: 'differs', label: texts.differsHere, number: differingMove + 1 };
  const at = { x: ownPlace.x - size / 2 - DISC.offset, y: labelY };
  return [...marks, createStepMark({ ...disc, tone: 'etcd', state: 'done' }, at, DISC.fontSize)];
}

function layoutLinks(
  { picture, texts }: PictureContext,
  getPlace: (name: string) => Point,
): Mark[] {
  const { members, cuts } = picture;
  const cutSignSize = members.length > CUT_SIGN.maxMembers ? CUT_SIGN.smallSize : CUT_SIGN.size;
  const layoutLink = (a: PictureMember, b: PictureMember): Mark => {
    const link = { id: `link/${a.name}/${b.name}`, route: [getPlace(a.name), getPlace(b.name)] };
    if (a.role === 'down' || b.role === 'down')
      return { ...createLinkMark({ ...link, state: 'unused' }, cutSignSize), opacity: 0.5 };
    const isCut = cuts.some(([from, to]) => from === a.name && to === b.name);
    if (!isCut) return createLinkMark({ ...link, state: 'healthy' }, cutSignSize);
    return createLinkMark(
      { ...link, state: 'cut', label: texts.cutLabel(a.name, b.name) },
      cutSignSize,
    );
  };
  return members.flatMap((a, i) => members.slice(i + 1).map((b) => layoutLink(a, b)));
}

/** Draws each member's log as a row. Entries with the same index are aligned in a column. */
function layoutLogs({ picture, texts, isNarrow }: PictureContext, bounds: Area): Mark[] {
  const { members, requests, you } = picture;
  const lastIndex = Math.max(1, ...members.map(({ log }) => log.at(-1)?.index ?? 0));
  const firstIndex = Math.max(1, lastIndex - MAX_CELLS + 1);
  const pitch = (bounds.width - NAME_WIDTH) / MAX_CELLS;
  const rowHeight = (bounds.height - LOG_HEADER) / members.length;
  const getX = (index: number) => bounds.x + NAME_WIDTH + (index - firstIndex) * pitch;
  const lostWrites = requests.flatMap(({ result, pair }) => (result === 'lost' ? pair : []));
  const headerY = bounds.y + LOG_HEADER / 2;

  function layoutRow({ name, role, commit, log }: PictureMember, row: number): Mark[] {
    const y = bounds.y + LOG_HEADER + row * rowHeight;
    const height = rowHeight - (isNarrow ? LOG_ROW.narrowGap : LOG_ROW.wideGap);
    const cells = log
      .filter(({ index }) => index >= firstIndex)
      .map(({ index, term, write }): Mark => {
        const isLost = lostWrites.includes(write);
        const isCommitted = index <= commit;
        const isInactive = role === 'down' && !isLost;
        const activeState = isCommitted ? 'committed' : 'uncommitted';
        const cell = area(getX(index), y, pitch - GAP.small, height);
        const mark = createLogEntryMark(
          {
            id: `entry/${name}/${index}/${term}`,
            label: `${name}: ${texts.entryLabel(index, term, isCommitted)} ${write}`.trim(),
            text: `${write} T${term}`.trim(),
            state: isInactive ? 'inactive' : activeState,
            tone: isLost ? 'fail' : 'etcd',
          },
          cell,
          isNarrow ? SMALL_FONT_SIZE.narrow : SMALL_FONT_SIZE.wide,
        );
        // A lost write is struck through.
        const path = pathData`M${STRIKE_INSET} ${height / 2}H${cell.width - STRIKE_INSET}`;
        return isLost ? { ...mark, parts: [{ path, stroke: 'fail', strokeWidth: 1.5 }] } : mark;
      });
    const peerStyle = role === 'down' ? 'quiet' : '';
    const style = name === you ? 'strong tone' : peerStyle;
    const label = { id: `row/${name}`, text: name, style, tone: 'etcd' } as const;
    return [
      createLabelMark(label, { x: bounds.x + GAP.small, y: y + height / 2 }, LOG_FONT_SIZE.name),
      ...cells,
    ];
  }

  const numbers = Array.from({ length: lastIndex - firstIndex + 1 }, (_, i) => {
    const index = firstIndex + i;
    const number = { id: `index/${index}`, text: String(index), style: 'middle quiet' };
    return createLabelMark(
      number,
      { x: getX(index) + pitch / 2, y: headerY },
      LOG_FONT_SIZE.header,
    );
  });
  const title = { id: 'logs', text: texts.logs, style: 'quiet' };
  return [
    createLabelMark(title, { x: bounds.x + GAP.small, y: headerY }, LOG_FONT_SIZE.header),
    ...numbers,
    ...members.flatMap(layoutRow),
  ];
}

/** Whether the request is an acknowledged write that was lost, or a read of a stale value. */
function isHarmed({ result }: PictureRequest): boolean {
  return result === 'lost' || result === 'stale';
}

/**
 * Selects the client requests to show: the first lost write or stale read, or else the latest
 * request. If that is a read, the last write before it is included, as the value to expect.
 */
function pickRequests(requests: readonly PictureRequest[]): PictureRequest[] {
  const harmedIndex = requests.findIndex(isHarmed);
  const candidates = harmedIndex < 0 ? requests : requests.slice(0, harmedIndex + 1);
  const last = candidates.at(-1);
  const write = last?.op === 'get' ? candidates.findLast(({ op }) => op === 'put') : undefined;
  return [write, last].filter((request) => request !== undefined);
}

function layoutRequests({ picture, texts, isNarrow }: PictureContext, bounds: Area): Mark[] {
  const fontSize = isNarrow ? REQUEST_FONT_SIZE.narrow : REQUEST_FONT_SIZE.wide;
  let x = bounds.x;
  return pickRequests(picture.requests).flatMap((request) => {
    const { op, command, member, pair, result } = request;
    const label = `${texts.sentTo(command, member)} ${texts.results[result]}`;
    const commandTag = createTagMark(
      { id: `request/${op}`, label, text: command, isCode: true, isSolid: true },
      { x, y: bounds.y + GAP.small },
      fontSize,
    );
    const value = op === 'get' ? pair : '';
    const text = result === 'ok' && value !== '' ? value : `${value} ${texts.results[result]}`;
    const resultTag = createTagMark(
      {
        id: `result/${op}`,
        text: text.trim(),
        ...RESULT_LOOKS[result],
        isSolid: isHarmed(request),
      },
      { x: x + commandTag.width + GAP.small, y: commandTag.y },
      fontSize,
    );
    x = resultTag.x + resultTag.width + fontSize;
    return [commandTag, resultTag];
  });
}
