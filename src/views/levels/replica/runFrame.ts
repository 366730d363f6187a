/**
 * Draws how a read went in one simulated run of a level (a game) in which the student plays a
 * replica. The other replicas (peers) and their copies of the value are above the student's.
 */

import type { PicturePeer, PictureRead, PictureRun } from '../../../scenario/levels/roles/replica';
import { type Area, area, getRoutePosition, type Point } from '../../../viz/geometry';
import { createFrameMark } from '../../../viz/kit/component';
import { createLabelMark } from '../../../viz/kit/label';
import { createLinkMark } from '../../../viz/kit/link';
import { createLogEntryMark, createMemberMark, measureLogEntry } from '../../../viz/kit/member';
import { createMessageMark } from '../../../viz/kit/message';
import type { Mark } from '../../../viz/marks';
import type { ReplicaLevelTexts } from './replicaTexts';

/** A round-trip time below this is not labeled. */
const MIN_SHOWN_MILLIS = 5;
/** With more peers than this, there is no room to label the round-trip times. */
const MAX_PEERS_WITH_DISTANCE = 2;
const LINK_STATES = {
  cut: 'cut',
  down: 'unused',
  counted: 'healthy',
  reachable: 'healthy',
} as const;
const FONT_SIZE = { narrow: 11, wide: 14 };
const TITLE = { narrowHeight: 24, wideHeight: 30, left: 8, margins: 12 };
const NODE_SIZE = { min: 28, max: 60, heightShare: 0.23 };
/** The gaps around the box that shows a replica's copy of the value. */
const COPY_GAP = { abovePeer: 3, betweenPeers: 4, besideOwn: 5, ownMargins: 8 };
/**
 * Spacing around the student's replica. The texts beside it are `textDrop` pixels below its center,
 * and the links from its peers overlap its top by `linkOverlap` pixels.
 */
const OWN_NODE = { bottomMargin: 6, labelGap: 6, textDrop: 2, linkOverlap: 3 };
/**
 * The positions of the response and of the round-trip label (`distance`), as fractions of the way
 * from a peer to the student's replica.
 */
const PLACE_ON_LINK = { response: 0.35, distance: 0.62 };
const DISTANCE_OFFSET = { x: 14, y: 12 };

interface RunFrame {
  readonly run: PictureRun;
  readonly read: PictureRead;
  readonly title: string;
  readonly texts: ReplicaLevelTexts;
  /**
   * How much is shown. `hidden` replaces the peers' values with "?". `undecided` shows the values
   * before the student's decision. `decided` also shows which peers the read used.
   */
  readonly view: 'hidden' | 'undecided' | 'decided';
  readonly isNarrow: boolean;
  /**
   * True for the run in which the student decided, false for the run in which the store decided.
   */
  readonly isStudents: boolean;
}

export function layoutRun(frame: RunFrame, bounds: Area): Mark[] {
  const { run, read, title, texts, view, isNarrow, isStudents } = frame;
  const { lane, own, peers, latest } = run;
  const fontSize = isNarrow ? FONT_SIZE.narrow : FONT_SIZE.wide;
  const titleHeight = isNarrow ? TITLE.narrowHeight : TITLE.wideHeight;
  const cellHeight = measureLogEntry('', fontSize).height;
  const nodeSize = Math.max(
    NODE_SIZE.min,
    Math.min(NODE_SIZE.max, NODE_SIZE.heightShare * bounds.height),
  );
  const pitch = bounds.width / peers.length;
  const copyY = bounds.y + titleHeight + cellHeight / 2;
  const peerY = copyY + cellHeight / 2 + COPY_GAP.abovePeer + nodeSize / 2;
  const ownCenter = {
    x: bounds.x + bounds.width / 2,
    y: bounds.y + bounds.height - nodeSize / 2 - OWN_NODE.bottomMargin,
  };
  const getNodeArea = ({ x, y }: Point) =>
    area(x - nodeSize / 2, y - nodeSize / 2, nodeSize, nodeSize);
  const formatPair = (value: string) => `${read.key}=${value}`;
  // If `key=value` would not fit, every copy shows only its value.
  const widthForCopy = Math.min(
    pitch - COPY_GAP.betweenPeers,
    (bounds.width - nodeSize) / 2 - COPY_GAP.ownMargins,
  );
  const showsKey = measureLogEntry(formatPair(latest), fontSize).width <= widthForCopy;

  /**
   * Draws a replica's copy of the value. `getCenterForWidth` positions the box, given its width.
   */
  function layoutCopy(
    name: string,
    value: string,
    getCenterForWidth: (width: number) => Point,
  ): Mark {
    const isOwn = name === own.name;
    const isHidden = view === 'hidden' && !isOwn;
    const shownValue = showsKey ? formatPair(value) : value;
    const text = isHidden ? '?' : shownValue;
    const { width, height } = measureLogEntry(text, fontSize);
    const { x, y } = getCenterForWidth(width);
    const labelWhileHidden = isOwn
      ? texts.ownCopyLabel(formatPair(value))
      : texts.unknownCopy(name);
    const isStale = view !== 'hidden' && value !== latest;
    return createLogEntryMark(
      {
        id: `${lane}/copy/${name}`,
        label:
          view === 'hidden' ? labelWhileHidden : texts.copyLabel(name, formatPair(value), !isStale),
        text,
        state: isHidden ? 'inactive' : 'committed',
        tone: isStale ? 'stale' : 'etcd',
      },
      area(x - width / 2, y - height / 2, width, height),
      fontSize,
    );
  }

  function layoutPeer({ name, value, state, roundTripMillis }: PicturePeer, i: number) {
    const at = { x: bounds.x + (i + 0.5) * pitch, y: peerY };
    const route = [
      { x: at.x, y: at.y + nodeSize / 2 },
      { x: ownCenter.x, y: ownCenter.y - nodeSize / 2 + OWN_NODE.linkOverlap },
    ];
    const label =
      view === 'decided' || state === 'cut'
        ? texts.peerLabels[state](name)
        : texts.roundTrip(name, roundTripMillis);
    const link = createLinkMark({
      id: `${lane}/link/${name}`,
      label,
      route,
      state: LINK_STATES[state],
      tone: state === 'counted' ? 'etcd' : undefined,
    });
    const isUnused = view === 'decided' && state === 'reachable';
    const member = createMemberMark(
      {
        id: `${lane}/node/${name}`,
        label,
        name,
        role: state === 'down' ? 'down' : 'follower',
        tone: view === 'hidden' || isUnused ? 'muted' : 'etcd',
      },
      getNodeArea(at),
      fontSize,
    );
    const marks = [member, layoutCopy(name, value, () => ({ x: at.x, y: copyY }))];
    if (state === 'counted') {
      const response = { id: `${lane}/response/${name}`, label, text: value };
      const tone = value === latest ? 'etcd' : 'stale';
      const place = getRoutePosition(route, PLACE_ON_LINK.response);
      marks.push(createMessageMark({ ...response, kind: 'response', tone }, place, fontSize));
    }
    if (peers.length <= MAX_PEERS_WITH_DISTANCE && roundTripMillis >= MIN_SHOWN_MILLIS) {
      const { x, y } = getRoutePosition(route, PLACE_ON_LINK.distance);
      const isLeft = at.x < ownCenter.x;
      const distance = { id: `${lane}/distance/${name}`, text: texts.distance(roundTripMillis) };
      const place = {
        x: x + (isLeft ? -DISTANCE_OFFSET.x : DISTANCE_OFFSET.x),
        y: y + DISTANCE_OFFSET.y,
      };
      marks.push(createLabelMark({ ...distance, style: isLeft ? 'right' : '' }, place, fontSize));
    }
    return { link, marks };
  }

  const peerLayouts = peers.map(layoutPeer);
  const heading = { id: `${lane}/title`, text: title, style: 'strong' };
  const you = { id: `${lane}/you`, text: texts.youShort, style: 'right strong tone' };
  const besideOwn = {
    x: ownCenter.x - nodeSize / 2 - OWN_NODE.labelGap,
    y: ownCenter.y + OWN_NODE.textDrop,
  };
  return [
    createFrameMark({ id: `${lane}/frame`, title: '', kind: 'group' }, bounds),
    createLabelMark(
      heading,
      { x: bounds.x + TITLE.left, y: bounds.y + titleHeight / 2 },
      fontSize,
      bounds.width - TITLE.margins,
    ),
    ...peerLayouts.map(({ link }) => link),
    ...peerLayouts.flatMap(({ marks }) => marks),
    createMemberMark(
      { id: `${lane}/node/${own.name}`, name: own.name, role: 'follower' },
      getNodeArea(ownCenter),
      fontSize,
    ),
    ...(isStudents ? [createLabelMark({ ...you, tone: 'etcd' }, besideOwn, fontSize)] : []),
    layoutCopy(own.name, own.value, (width) => ({
      x: ownCenter.x + (nodeSize + width) / 2 + COPY_GAP.besideOwn,
      y: ownCenter.y + OWN_NODE.textDrop,
    })),
  ];
}
