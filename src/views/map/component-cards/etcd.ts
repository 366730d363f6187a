/** etcd: its members and the tails of their logs. In a lesson, also the stored objects. */

import { getControlPlaneNumber, isControlPlaneName } from '../../../sim/kube/config/topology';
import { type Area, area } from '../../../viz/geometry';
import { createLabelMark } from '../../../viz/kit/label';
import { createLogEntryMark, createMemberMark, measureLogEntry } from '../../../viz/kit/member';
import {
  createSheetMark,
  createStoredObjectMark,
  type StoredObjectItem,
} from '../../../viz/kit/storedObject';
import type { Mark } from '../../../viz/marks';
import { measureTracks, splitRow } from '../../../viz/stack';
import { measureText } from '../../../viz/text';
import { formatPodName } from '../buildMessages';
import type { MapContext, Miniature } from '../mapContext';
import type { MapMember } from '../mapModel';

const MAX_LOG_ENTRIES = 4;
const LOG_ROW_HEIGHT = 28;
const MIN_LOG_HEIGHT = 58;
const KEY_ROW_HEIGHT = 18;
const ROLE_WIDTH = 60;
/** With less room, a stored object is a low sheet. A sheet may reach into the card's padding. */
const MIN_FULL_SHEET_ROOM = 36;
const LOW_SHEET = { width: 74, height: 32, minRoom: 24 };
const SHEET_GAP = 6;
/** The least distance between members at which each has its name. */
const MIN_MEMBER_PITCH = 29;

export const etcdMiniature: Miniature = {
  describe({ model, texts, layers }) {
    const { instances, voterCount, uncommitted, storedKey } = model.etcd;
    const leader = instances.find(({ isLeading }) => isLeading);
    const up = instances.filter(({ status, role }) => status === 'running' && role !== 'learner');
    const quorum = Math.floor(voterCount / 2) + 1;
    if (up.length < quorum)
      return {
        candidates: [
          texts.noQuorum(up.length, voterCount),
          `${up.length}/${voterCount} ${texts.states.running}`,
        ],
        isFailure: true,
      };
    if (leader === undefined)
      return { candidates: [texts.electing, texts.noLeader], isFailure: true };
    if (storedKey !== undefined && uncommitted === null && layers === undefined)
      return { candidates: [texts.stored(storedKey), ...listKeyForms(storedKey)] };
    const name = leader.givenName ?? leader.name;
    return {
      candidates: [
        uncommitted === null
          ? texts.committed(name, leader.commitIndex)
          : texts.replicating(uncommitted.index, uncommitted.copies, voterCount, quorum),
        texts.leaderSummary(name, up.length, voterCount),
        `${texts.roles.leader} ${name}`,
      ],
    };
  },

  layout(context, bounds) {
    if (context.layoutStored && bounds.height >= LOW_SHEET.minRoom)
      return context.layoutStored(bounds);
    const { storedKey } = context.model.etcd;
    if (context.layers === undefined && storedKey !== undefined && bounds.height >= MIN_LOG_HEIGHT)
      return layoutWithKey(context, bounds, storedKey);
    if (context.layers === undefined) return layoutMembers(context, bounds);
    if (bounds.height < MIN_FULL_SHEET_ROOM) return layoutLowRow(context, bounds);
    const isCompact = hasOneObject(context);
    if (bounds.width < (isCompact ? 200 : 380)) return layoutObjects(context, bounds);
    const share = isCompact ? 0.48 : 0.26;
    const membersWidth = Math.min(bounds.width * share, 48 * context.model.etcd.instances.length);
    const x = bounds.x + membersWidth + 8;
    return [
      ...layoutMembers(context, { ...bounds, width: membersWidth }),
      ...layoutObjects(context, { ...bounds, x, width: bounds.x + bounds.width - x }),
    ];
  },
};

/** In a low card of a lesson, the members' roles give way to the stored objects. */
function layoutLowRow(context: MapContext, bounds: Area): Mark[] {
  const { instances, workloads } = context.model.etcd;
  const sheetsWidth = (hasOneObject(context) ? 1 : 3) * (LOW_SHEET.width + SHEET_GAP) - SHEET_GAP;
  const tracks = [MIN_MEMBER_PITCH * instances.length, { min: sheetsWidth }] as const;
  const fits = bounds.height >= LOW_SHEET.minRoom && measureTracks(tracks) <= bounds.width;
  if (workloads.length === 0 || !fits) return layoutMembers(context, bounds);
  const [members, sheets] = splitRow(bounds, tracks);
  return [
    ...layoutMembers(context, { ...members, width: members.width - 4 }),
    ...layoutObjects(context, { ...sheets, y: sheets.y - 2 }),
  ];
}

/** The key is below the logs, or in their place if the card is too low for both. */
function layoutWithKey(context: MapContext, bounds: Area, key: string): Mark[] {
  const { model, texts } = context;
  const height = bounds.height - KEY_ROW_HEIGHT;
  const style = 'mono tone';
  const forms = listKeyForms(key);
  const text = forms.find((form) => measureText(form, 12, style) <= bounds.width) ?? forms.at(-1);
  const target = model.etcd.active && { entity: model.etcd.active.id, label: texts.stored(key) };
  return [
    ...layoutMembers(context, { ...bounds, height }),
    createLabelMark(
      { id: 'stored key', text: text ?? key, style, tone: 'etcd', ...target },
      { x: bounds.x, y: bounds.y + height + KEY_ROW_HEIGHT / 2 + 1 },
      12,
      bounds.width,
    ),
  ];
}

/** The key, and then shorter forms of it that keep its kind and its name. */
function listKeyForms(key: string): string[] {
  const [, kind, name] = /^\/registry\/([^/]+)\/.+\/([^/]+)$/.exec(key) ?? [];
  return kind === undefined ? [key] : [key, `/registry/${kind}/…/${name}`, `…/${kind}/…/${name}`];
}

/** Beside cloud-controller-manager, the card has room for only one stored object. */
function hasOneObject({ model }: MapContext): boolean {
  return model['cloud-controller-manager'].active !== null;
}

function layoutMembers(context: MapContext, bounds: Area): Mark[] {
  const { texts, model, layers } = context;
  const { instances } = model.etcd;
  const pitch = Math.min(150, (bounds.width + 4) / instances.length);
  const hasLog = layers === undefined && bounds.height >= MIN_LOG_HEIGHT && pitch >= 36;
  const logHeight = hasLog ? LOG_ROW_HEIGHT : 0;
  const height = Math.min(40, bounds.height - logHeight - 2, pitch - 4);
  const natural = Math.min(pitch - 5, Math.max(height * 0.95, height >= 24 ? 28 : 0));
  // A slightly thinner cylinder makes room for the role.
  const width = pitch - ROLE_WIDTH >= 28 ? Math.min(natural, pitch - ROLE_WIDTH) : natural;
  const y = bounds.y + (bounds.height - height - logHeight) / 2;
  return instances.flatMap((member, i) => {
    const { id, status, isCutOff } = member;
    const name = member.givenName ?? member.name;
    const role = model.isBeforeStart ? 'follower' : member.role;
    const x = bounds.x + i * pitch;
    const title = status === 'paused' ? texts.states.paused : texts.roles[role];
    const detail = isCutOff ? texts.cutOff : texts.term(member.term);
    const label = `etcd ${name}: ${title}, ${detail}`;
    const shortName = width < 7 * name.length + 3 ? abbreviateName(member) : name;
    const item = { id, name: width >= 24 ? shortName : '', role, label };
    const marks = [createMemberMark(item, area(x, y, width, height))];
    const addLine = (key: string, text: string, style: string, offset: number) =>
      marks.push(
        createLabelMark(
          { id: `${id} ${key}`, text, style, tone: 'etcd' },
          { x: x + width + 5, y: y + height / 2 + offset },
        ),
      );
    if (pitch - width >= ROLE_WIDTH && !model.isBeforeStart) {
      const titleStyle = role === 'leader' ? 'strong tone' : status === 'running' ? '' : 'no';
      if (height >= 28) {
        addLine('role', title, titleStyle, -7);
        addLine('term', detail, isCutOff ? 'no' : 'quiet', 8);
      } else addLine('role', isCutOff ? detail : title, isCutOff ? 'no' : titleStyle, 0);
    } else if (isCutOff)
      marks.push(
        createLabelMark(
          { id: `${id} cut`, text: '', icon: 'slash', tone: 'fail' },
          { x: x + width - 4, y: y + height - 3 },
        ),
      );
    return hasLog
      ? [...marks, ...layoutLog(context, member, area(x, y + height + 8, pitch - 8, 20))]
      : marks;
  });
}

/** Names of members usually differ at their end: `infra2` becomes `i2`, and `cp-2` becomes `2`. */
export function abbreviateName({ name, givenName }: MapMember): string {
  if (givenName !== undefined) return `${givenName[0]}${givenName.at(-1)}`;
  return isControlPlaneName(name) ? String(getControlPlaneNumber(name)) : name;
}

function layoutLog({ texts }: MapContext, member: MapMember, row: Area): Mark[] {
  const { id, name, firstIndex, lastIndex, commitIndex, role } = member;
  const { width } = measureLogEntry(String(lastIndex));
  const count = Math.min(
    MAX_LOG_ENTRIES,
    Math.floor((row.width + 1) / (width + 1)),
    lastIndex - firstIndex + 1,
  );
  return Array.from({ length: Math.max(0, count) }, (_, i) => {
    const index = lastIndex - count + 1 + i;
    const isCommitted = index <= commitIndex;
    return createLogEntryMark(
      {
        // Keyed by place, so that a growing log only changes the numbers.
        id: `${id} entry ${i}`,
        entity: `${id}/${index}`,
        text: String(index),
        label: texts.entry(index, name, isCommitted),
        state: role === 'down' ? 'inactive' : isCommitted ? 'committed' : 'uncommitted',
      },
      { ...row, x: row.x + i * (width + 1), width },
    );
  });
}

/** A Deployment, its ReplicaSet and its pod. The pod's place is marked before the pod exists. */
function layoutObjects(context: MapContext, bounds: Area): Mark[] {
  const { model, texts, layers } = context;
  const { workloads, pod } = model.etcd;
  const isCompact = hasOneObject(context);
  const pitch = Math.min(190, (bounds.width + SHEET_GAP) / (isCompact ? 1 : 3));
  const fullHeight = bounds.height >= 66 ? 66 : 44;
  const height = bounds.height < MIN_FULL_SHEET_ROOM ? LOW_SHEET.height : fullHeight;
  const getSlot = (i: number) =>
    area(bounds.x + i * pitch, bounds.y + (bounds.height - height) / 2, pitch - SHEET_GAP, height);
  const marks = workloads
    // The ReplicaSet would give away who creates the pod.
    .filter(({ kind }) => kind === 'Deployment' || layers?.has('controllers'))
    .map(({ id, kind, name, wanted }, i) =>
      createSheet(
        { id, kind, name, lines: [`replicas: ${wanted}`], label: `${kind} ${name}` },
        getSlot(i),
      ),
    );
  const podSheet =
    pod === null
      ? { kind: 'Pod', name: texts.noPodYet, state: 'missing' as const }
      : {
          kind: `Pod ${formatPodName(pod.item)}`,
          name: pod.node || texts.noNode,
          lines: [pod.item.status ?? ''],
          entity: pod.item.id,
          label: pod.item.label ?? '',
        };
  // Until the scheduler is drawn, a new pod has no other place.
  if (isCompact)
    return pod && !layers?.has('scheduler')
      ? [createSheet({ id: 'stored pod', ...podSheet }, getSlot(0))]
      : marks.slice(0, 1);
  return [...marks, createSheet({ id: 'stored pod', layer: 'place', ...podSheet }, getSlot(2))];
}

function createSheet(item: StoredObjectItem, box: Area): Mark {
  if (box.height > LOW_SHEET.height) return createStoredObjectMark(item, box);
  const sheet = createSheetMark({ ...item, tone: 'muted', lines: [item.kind, item.name] }, box);
  if (item.state !== 'missing') return sheet;
  return { ...sheet, parts: (sheet.parts ?? []).map((part) => ({ ...part, dash: '4 3' })) };
}
