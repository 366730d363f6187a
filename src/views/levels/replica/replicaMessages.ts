/**
 * In the levels in which the student plays a database replica, draws the read request (the
 * "question") that it sends to its peers, and each reply or timeout. A peer is `counted` once its
 * reply counts toward the `read.required` responses.
 */

import type { PicturePeer } from '../../../scenario/levels/roles/replica';
import { createMessageMark, type MessageItem, measureMessage } from '../../../viz/kit/message';
import type { Mark } from '../../../viz/marks';
import { type RunStage, STORE_TONE } from './runStage';

/** The length of a message's arrowhead. */
const TIP = 10;

/** A horizontal stretch on which messages travel. */
interface Track {
  readonly fromX: number;
  readonly toX: number;
  readonly y: number;
}

/** Puts a message at `progress` (0 to 1) of a track. It sets out from the track's start. */
export function createTravelingMessage(
  item: MessageItem,
  { fromX, toX, y }: Track,
  progress: number,
  fontSize: number,
): Mark {
  const sign = Math.sign(toX - fromX);
  const { width } = measureMessage(item, fontSize);
  const room = Math.max(0, Math.abs(toX - fromX) - width - TIP);
  const x = fromX + sign * (width / 2 + 1 + progress * room);
  const mark = createMessageMark(item, { x, y, direction: { x: sign, y: 0 } }, fontSize);
  return { ...mark, origin: { x: fromX, y } };
}

/** The wire from the nearest peer to the student's replica. */
function getCrossing({ run, own, geometry: { r }, getPlace }: RunStage): Track {
  return { fromX: getPlace(run.peers[0]?.name ?? '').x + r, toX: own.x - r, y: own.y };
}

export function layoutPeerMessages(stage: RunStage): Mark[] {
  const { run, read, own, geometry, awaited } = stage;
  if (read.required === null || read.required === 1) return [];
  const { r, arcHeight, gaps, slotWidth } = geometry;
  if (stage.isCounting)
    return run.peers
      .filter(({ name, state }) => state === 'counted' || awaited.includes(name))
      .map((peer) => {
        const { x } = stage.getPlace(peer.name);
        const [fromX, toX] = [x + slotWidth / 2, x - slotWidth / 2];
        return createExchange(stage, peer, { fromX, toX, y: own.y - r - arcHeight });
      });
  const peer = run.peers.find(({ state }) => state === 'counted') ?? run.peers[0];
  const { fromX: peerX, toX: ownX, y } = getCrossing(stage);
  const toX = stage.isCut ? (gaps[0] ?? peerX) : peerX;
  return peer ? [createExchange(stage, peer, { fromX: ownX, toX, y })] : [];
}

/** The question on its way out along `track`, or the reply that has come back. */
function createExchange(stage: RunStage, peer: PicturePeer, track: Track): Mark {
  const { run, read, texts, fontSize, isWide } = stage;
  const id = `${run.lane}/${read.key}/${peer.name}`;
  if (peer.state === 'counted') {
    const reply: MessageItem = {
      id: `${id}/reply`,
      label: texts.peerLabels.counted(peer.name),
      text: isWide ? `${read.key}=${peer.value}` : peer.value,
      kind: 'response',
      tone: STORE_TONE,
    };
    const back = { ...track, fromX: track.toX, toX: track.fromX };
    return createTravelingMessage(reply, back, 1, fontSize);
  }
  const isSilent = run.result === 'unanswered';
  const words = isSilent ? texts.silence : `${read.key}?`;
  const question: MessageItem = {
    id: `${id}/question`,
    label: isSilent ? texts.silenceLabel : texts.questionLabel,
    text: isWide ? words : '?',
    kind: isSilent ? 'rejected' : 'request',
    tone: STORE_TONE,
  };
  const oneWayMillis = Math.max(1, peer.roundTripMillis / 2);
  const progress = stage.hasOcean ? Math.min(1, run.millis / oneWayMillis) : 1;
  return { ...createTravelingMessage(question, track, progress, fontSize), origin: stage.own };
}
