/**
 * Tells a cluster's run from inside one opened component. That component's subject has the first
 * word. The cluster's subject tells the rest, such as a node's loss and what the users notice.
 */

import { SECOND } from '../../sim/base/kernel/time';
import { createNarrator, type Touch } from './createNarrator';
import type { ClusterMemory } from './map/memory';
import { clusterSubject } from './map/narrator';
import type { Status } from './map/status';
import type { TypedNote } from './notes';
import type { Sentence } from './sentences';
import type { Ending, Line, Wait } from './story';
import type { Narration, Teller } from './teller';
import type { Narrator } from './types';

export interface InsideSubject<Memory> {
  readonly initialMemory: Memory;
  /** What is said of a healthy cluster. */
  readonly opening: Sentence;
  /** Null leaves the touch to the cluster's subject. */
  readTouch(teller: Teller<Memory, Status>, touch: Touch<Status>): Line | null;
  /** Returns whether the note is told here, so that the cluster's subject must not get it. */
  readNote(teller: Teller<Memory, Status>, note: TypedNote): boolean;
  readEvent(teller: Teller<Memory, Status>): void;
  /** Asked when the cluster's subject waits for nothing. */
  findWait(teller: Teller<Memory, Status>): Wait | null;
  /** The last answer is the ending. Without any, the cluster's ending stays. */
  listAnswers(teller: Teller<Memory, Status>): readonly Ending[];
}

type Both<Cluster, Own> = { readonly cluster: Cluster; readonly own: Own };
type InsideTeller<Memory> = Teller<Both<ClusterMemory, Memory>, Both<Status, Status>>;

const cluster = { key: 'cluster', ...clusterSubject } as const;
const own = { key: 'own', pace: cluster.pace } as const;

/** Longer than a CronJob's minute and a disk's detachment. */
const MAX_WAIT_MICROS = 90 * SECOND;
const WAIT_SPEED = 10;
const COUNTDOWN_SCREEN_SECONDS = 2.8;
/** An answer of the component replaces these endings of the cluster, unless users fail. */
const PLAIN_ENDINGS =
  /"cluster\.(ready|podsReady|replaced|partlyReady|noPods|uncorrected|staysEmpty)"/;

export function createInsideNarrator<Memory>(
  subject: InsideSubject<Memory>,
): Narrator<Narration<Both<ClusterMemory, Memory>>> {
  function findWait(teller: InsideTeller<Memory>): Wait | null {
    const awaited = teller.delegate(cluster, cluster.findWait);
    if (awaited !== null || teller.status.cluster.outage !== null) return awaited;
    if (teller.now - teller.story.toldAt > MAX_WAIT_MICROS) return null;
    const wait = teller.delegate(own, subject.findWait);
    return wait && { speed: WAIT_SPEED, countdownSeconds: COUNTDOWN_SCREEN_SECONDS, ...wait };
  }

  function conclude(teller: InsideTeller<Memory>): Ending {
    const ending = teller.delegate(cluster, cluster.conclude);
    const answers = teller.delegate(own, subject.listAnswers);
    const outcomes = [ending, ...answers].flatMap((line) => line.outcomes ?? []);
    const { claim } = ending.sentence;
    const isPlain = !claim.key.endsWith('Fail') && PLAIN_ENDINGS.test(JSON.stringify(claim));
    const all =
      teller.status.cluster.outage !== null || answers.length === 0
        ? [...answers, ending]
        : [...(isPlain ? [] : [ending]), ...answers];
    if (teller.story.phase === 'telling')
      for (const line of all.slice(0, -1))
        teller.tell({ ...line, kind: 'answer', outcomes: [], holdSeconds: 0 });
    return { ...(all.at(-1) ?? ending), outcomes };
  }

  return createNarrator<Both<ClusterMemory, Memory>, Both<Status, Status>>({
    pace: cluster.pace,
    initialMemory: { cluster: cluster.initialMemory, own: subject.initialMemory },
    readStatus(...moment) {
      const status = cluster.readStatus(...moment);
      return { cluster: status, own: status };
    },
    getOpeningTime: cluster.getOpeningTime,
    open(teller) {
      const opening = teller.delegate(cluster, cluster.open);
      const isHealthy = opening.sentence.claim.key === 'cluster.opening';
      return isHealthy ? { ...opening, sentence: subject.opening } : opening;
    },
    readTouch(teller, { before, ...rest }) {
      const touch = { ...rest, before: before.cluster };
      const line = teller.delegate(cluster, (inner) => cluster.readTouch(inner, touch));
      return teller.delegate(own, (inner) => subject.readTouch(inner, touch)) ?? line;
    },
    readNote(teller, note) {
      if (!teller.delegate(own, (inner) => subject.readNote(inner, note)))
        teller.delegate(cluster, (inner) => cluster.readNote(inner, note));
    },
    readEvent(teller) {
      teller.delegate(own, subject.readEvent);
      teller.delegate(cluster, cluster.readEvent);
    },
    tellBurst: (teller, topic, items) =>
      teller.delegate(cluster, (inner) => cluster.tellBurst(inner, topic, items)),
    review: (teller) => teller.delegate(cluster, cluster.review),
    findWait,
    conclude,
    mayOutdate: (event, memory) => cluster.mayOutdate(event, memory.cluster),
    resumesStory: cluster.resumesStory,
  });
}
