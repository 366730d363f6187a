/**
 * Tells a cluster's run from inside one opened component. That component's subject has the first
 * word. The map's subject tells the rest, such as a node's loss and what the users notice.
 */

import { SECOND } from '../../sim/base/kernel/time';
import { findWorkStops } from '../work-stops/findWorkStops';
import type { WorkStop } from '../work-stops/types';
import { createNarrator, type Touch } from './createNarrator';
import type { MapMemory } from './map/memory';
import { mapSubject } from './map/narrator';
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
  /** Null leaves the touch to the map's subject. */
  readTouch(teller: Teller<Memory, Status>, touch: Touch<Status>): Line | null;
  /** Returns whether the note is told here, so that the map's subject must not get it. */
  readNote(teller: Teller<Memory, Status>, note: TypedNote): boolean;
  readEvent(teller: Teller<Memory, Status>): void;
  /** Asked when the map's subject waits for nothing. */
  findWait?(teller: Teller<Memory, Status>): Wait | null;
  /** What has come of the touches. The last answer is the ending, unless work has stopped. */
  listAnswers(teller: Teller<Memory, Status>): readonly Ending[];
  /** The tries that a stop checks off. */
  listOutcomes?(stop: WorkStop, memory: Memory): readonly string[];
}

type Both<OfMap, Own> = { readonly map: OfMap; readonly own: Own };
type InsideTeller<Memory> = Teller<Both<MapMemory, Memory>, Both<Status, Status>>;

const map = { key: 'map', ...mapSubject } as const;
const own = { key: 'own', pace: map.pace } as const;

/** Longer than a CronJob's minute and a disk's detachment. */
const MAX_WAIT_MICROS = 90 * SECOND;
const WAIT_SPEED = 10;
const COUNTDOWN_SCREEN_SECONDS = 2.8;

export function createInsideNarrator<Memory>(
  subject: InsideSubject<Memory>,
): Narrator<Narration<Both<MapMemory, Memory>>> {
  function findWait(teller: InsideTeller<Memory>): Wait | null {
    const awaited = teller.delegate(map, map.findWait);
    if (awaited !== null || teller.status.map.outage !== null) return awaited;
    if (teller.now - teller.story.toldAt > MAX_WAIT_MICROS) return null;
    const wait = teller.delegate(own, (inner) => subject.findWait?.(inner) ?? null);
    return wait && { speed: WAIT_SPEED, countdownSeconds: COUNTDOWN_SCREEN_SECONDS, ...wait };
  }

  function conclude(teller: InsideTeller<Memory>): Ending {
    const answers = teller.delegate(own, subject.listAnswers);
    const ending = teller.delegate(map, (inner) => map.conclude(inner, answers));
    const reached = findWorkStops(teller.status.map).flatMap(
      (stop) => subject.listOutcomes?.(stop, teller.memory.own) ?? [],
    );
    return { ...ending, outcomes: [...(ending.outcomes ?? []), ...reached] };
  }

  return createNarrator<Both<MapMemory, Memory>, Both<Status, Status>>({
    pace: map.pace,
    initialMemory: { map: map.initialMemory, own: subject.initialMemory },
    readStatus(...moment) {
      const status = map.readStatus(...moment);
      return { map: status, own: status };
    },
    getOpeningTime: map.getOpeningTime,
    open(teller) {
      const opening = teller.delegate(map, map.open);
      const isHealthy = opening.sentence.claim.key === 'map.opening';
      return isHealthy ? { ...opening, sentence: subject.opening } : opening;
    },
    readTouch(teller, { before, ...rest }) {
      const touch = { ...rest, before: before.map };
      const line = teller.delegate(map, (inner) => map.readTouch(inner, touch));
      return teller.delegate(own, (inner) => subject.readTouch(inner, touch)) ?? line;
    },
    readNote(teller, note) {
      if (!teller.delegate(own, (inner) => subject.readNote(inner, note)))
        teller.delegate(map, (inner) => map.readNote(inner, note));
    },
    readEvent(teller) {
      teller.delegate(own, subject.readEvent);
      teller.delegate(map, map.readEvent);
    },
    tellBurst: (teller, topic, items) =>
      teller.delegate(map, (inner) => map.tellBurst(inner, topic, items)),
    review: (teller) => teller.delegate(map, map.review),
    findWait,
    conclude,
    mayOutdate: (event, memory) => map.mayOutdate(event, memory.map),
    resumesStory: map.resumesStory,
  });
}
