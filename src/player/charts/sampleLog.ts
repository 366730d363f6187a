/**
 * Records the moments of a run at which the charts have a sample. A world is the simulation's whole
 * state at one moment, from which a sample's numbers are read.
 */

import type { RunInput } from '../../scenario/types';
import type { ClusterWorld } from '../../sim/cluster/contract';
import { SECOND } from '../../sim/kernel/time';
import type { Micros, SimEvent } from '../../sim/kernel/types';
import type { Sample } from './sample';

/** Beyond this many, every second sample is dropped. Counters are totals, so no request is lost. */
export const MAX_SAMPLES = 360;

/** Branches share the slots of their common past, so each is read once. */
export interface SampleSlot {
  readonly at: Micros;
  readonly eventCount: number;
  /** Spares a replay, until the sample has been read from it. */
  world: ClusterWorld | null;
  sample: Sample | null;
}

/** The simulation's loop only notes worlds. They are read when a view asks for the samples. */
export class SampleLog {
  slots: SampleSlot[] = [];
  private interval: Micros = SECOND;
  private nextAt: Micros = 0;

  /** Without `keepsWorlds`, a slot is two numbers, and its world is replayed on demand. */
  constructor(public keepsWorlds: boolean) {}

  /** Adds the slots before `nextEventAt`, the time until which `world` stays as it is. */
  record(world: ClusterWorld, nextEventAt: Micros): void {
    this.addSlots(world.eventCount, this.keepsWorlds ? world : null, nextEventAt);
  }

  /** Notes the samples before an event that was not computed here, so that its world is not at hand. */
  recordStored({ id, at }: SimEvent): void {
    this.addSlots(id, null, at);
  }

  private addSlots(eventCount: number, world: ClusterWorld | null, nextEventAt: Micros): void {
    while (this.nextAt < nextEventAt) {
      const at = this.nextAt;
      this.slots.push({ at, eventCount, world, sample: null });
      if (this.slots.length > MAX_SAMPLES) {
        this.interval *= 2;
        this.slots = this.slots.filter((slot) => slot.at % this.interval === 0);
      }
      this.nextAt = (Math.floor(at / this.interval) + 1) * this.interval;
    }
  }

  /** Returns the log of a branch whose events differ from `at` on. */
  copyPrefix(at: Micros, keepsWorlds: boolean): SampleLog {
    const copy = new SampleLog(keepsWorlds || this.keepsWorlds);
    copy.slots = this.slots.filter((slot) => slot.at < at);
    copy.interval = this.interval;
    const lastSlot = copy.slots.at(-1);
    copy.nextAt = lastSlot === undefined ? 0 : lastSlot.at + this.interval;
    return copy;
  }
}

/** Whether the band or the charts are on the screen from the run's start. */
export function showsSamples(input: RunInput): boolean {
  const { figure, panels } = input.scenario;
  return figure === 'charts' || panels.includes('charts') || startsTraffic(input);
}

export function startsTraffic({ scenario, actions }: RunInput): boolean {
  return [...scenario.timeline, ...actions].some(({ action }) => action.do === 'traffic');
}
