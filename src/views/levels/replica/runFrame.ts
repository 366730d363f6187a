/** One run of a read: the other replicas and their copies above the student's own. */

import type { PicturePeer, PictureRead, PictureRun } from '../../../scenario/levels/roles/replica';
import { type Area, area, getRoutePosition, type Point } from '../../../viz/geometry';
import { createFrameMark } from '../../../viz/kit/component';
import { createLabelMark } from '../../../viz/kit/label';
import { createLinkMark } from '../../../viz/kit/link';
import { createLogEntryMark, createMemberMark, measureLogEntry } from '../../../viz/kit/member';
import { createMessageMark } from '../../../viz/kit/message';
import type { Mark } from '../../../viz/marks';
import type { ReplicaLevelTexts } from './replicaTexts';

/** A shorter round trip is not worth a label. */
const MIN_SHOWN_MILLIS = 5;

interface RunFrame {
  readonly run: PictureRun;
  readonly read: PictureRead;
  readonly title: string;
  readonly texts: ReplicaLevelTexts;
  /** `hidden` leaves out the other replicas' copies. Only `decided` shows what the read did. */
  readonly view: 'hidden' | 'undecided' | 'decided';
  readonly isNarrow: boolean;
  readonly isStudents: boolean;
}

export function layoutRun(frame: RunFrame, bounds: Area): Mark[] {
  const { run, read, title, texts, view, isNarrow, isStudents } = frame;
  const { lane, own, peers, latest } = run;
  const fontSize = isNarrow ? 11 : 14;
  const titleHeight = isNarrow ? 24 : 30;
  const cellHeight = measureLogEntry('', fontSize).height;
  const size = Math.max(28, Math.min(60, 0.23 * bounds.height));
  const pitch = bounds.width / peers.length;
  const copyY = bounds.y + titleHeight + cellHeight / 2;
  const peerY = copyY + cellHeight / 2 + 3 + size / 2;
  const center = { x: bounds.x + bounds.width / 2, y: bounds.y + bounds.height - size / 2 - 6 };
  const around = ({ x, y }: Point) => area(x - size / 2, y - size / 2, size, size);
  const format = (value: string) => `${read.key}=${value}`;
  // Where a long key would not fit, every copy shows its value alone.
  const room = Math.min(pitch - 4, (bounds.width - size) / 2 - 8);
  const showsKey = measureLogEntry(format(latest), fontSize).width <= room;

  function layoutCopy(name: string, value: string, place: (width: number) => Point): Mark {
    const isOwn = name === own.name;
    const isHidden = view === 'hidden' && !isOwn;
    const text = isHidden ? '?' : showsKey ? format(value) : value;
    const { width, height } = measureLogEntry(text, fontSize);
    const { x, y } = place(width);
    const known = isOwn ? texts.ownCopyIs(format(value)) : texts.unknownCopy(name);
    const isOld = view !== 'hidden' && value !== latest;
    return createLogEntryMark(
      {
        id: `${lane}/copy/${name}`,
        label: view === 'hidden' ? known : texts.copyIs(name, format(value), !isOld),
        text,
        state: isHidden ? 'inactive' : 'committed',
        tone: isOld ? 'stale' : 'etcd',
      },
      area(x - width / 2, y - height / 2, width, height),
      fontSize,
    );
  }

  function layoutPeer({ name, value, state, roundTripMillis }: PicturePeer, i: number) {
    const at = { x: bounds.x + (i + 0.5) * pitch, y: peerY };
    const route = [
      { x: at.x, y: at.y + size / 2 },
      { x: center.x, y: center.y - size / 2 + 3 },
    ];
    const label =
      view === 'decided' || state === 'cut'
        ? texts.peerIs[state](name)
        : texts.roundTrip(name, roundTripMillis);
    const link = createLinkMark({
      ...{ id: `${lane}/link/${name}`, label, route },
      state: state === 'cut' ? 'cut' : state === 'down' ? 'unused' : 'healthy',
      tone: state === 'counted' ? 'etcd' : undefined,
    });
    const isUnused = view === 'decided' && state === 'reachable';
    const member = createMemberMark(
      {
        ...{ id: `${lane}/node/${name}`, label, name },
        role: state === 'down' ? 'down' : 'follower',
        tone: view === 'hidden' || isUnused ? 'muted' : 'etcd',
      },
      around(at),
      fontSize,
    );
    const marks = [member, layoutCopy(name, value, () => ({ x: at.x, y: copyY }))];
    if (state === 'counted') {
      const response = { id: `${lane}/response/${name}`, label, text: value };
      const tone = value === latest ? 'etcd' : 'stale';
      const place = getRoutePosition(route, 0.35);
      marks.push(createMessageMark({ ...response, kind: 'response', tone }, place, fontSize));
    }
    if (peers.length <= 2 && roundTripMillis >= MIN_SHOWN_MILLIS) {
      const { x, y } = getRoutePosition(route, 0.62);
      const isLeft = at.x < center.x;
      const distance = { id: `${lane}/distance/${name}`, text: texts.distance(roundTripMillis) };
      const place = { x: x + (isLeft ? -14 : 14), y: y + 12 };
      marks.push(createLabelMark({ ...distance, style: isLeft ? 'right' : '' }, place, fontSize));
    }
    return { link, marks };
  }

  const others = peers.map(layoutPeer);
  const heading = { id: `${lane}/title`, text: title, style: 'strong' };
  const you = { id: `${lane}/you`, text: texts.youShort, style: 'right strong tone' };
  const besideOwn = { x: center.x - size / 2 - 6, y: center.y + 2 };
  return [
    createFrameMark({ id: `${lane}/frame`, title: '', kind: 'group' }, bounds),
    createLabelMark(
      heading,
      { x: bounds.x + 8, y: bounds.y + titleHeight / 2 },
      fontSize,
      bounds.width - 12,
    ),
    ...others.map(({ link }) => link),
    ...others.flatMap(({ marks }) => marks),
    createMemberMark(
      { id: `${lane}/node/${own.name}`, name: own.name, role: 'follower' },
      around(center),
      fontSize,
    ),
    ...(isStudents ? [createLabelMark({ ...you, tone: 'etcd' }, besideOwn, fontSize)] : []),
    layoutCopy(own.name, own.value, (width) => ({
      x: center.x + (size + width) / 2 + 5,
      y: center.y + 2,
    })),
  ];
}
