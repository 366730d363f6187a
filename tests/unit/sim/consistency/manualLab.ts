/**
 * Sends single requests at chosen times to chosen nodes, to build histories that the random
 * workload would not produce.
 */

import type { ClusterSystem, ClusterWorld } from '../../../../src/sim/cluster/contract';
import type { LifecycleBody } from '../../../../src/sim/consistency/runtime/lifecycle';
import type {
  LabOperation,
  LabRequest,
  LabResponse,
} from '../../../../src/sim/consistency/runtime/protocol';
import { step } from '../../../../src/sim/kernel/step';
import type { Body, Micros } from '../../../../src/sim/kernel/types';
import { type LabOptions, S, startLab } from './lab';

/** A workload that starts so late that its clients never send anything. */
const IDLE_WORKLOAD = { start: 1_000_000 * S };

/** A consistency lab whose requests are sent by the test. */
export class ManualLab {
  readonly #lane: string;
  readonly #system: ClusterSystem;
  #world: ClusterWorld;
  #number = 0;

  constructor(options: LabOptions) {
    this.#lane = Object.keys(options.protocols)[0] ?? '';
    [this.#system, this.#world] = startLab({ ...options, workload: IDLE_WORKLOAD });
  }

  get world(): ClusterWorld {
    return this.#world;
  }

  /** Schedules a request to a node. Pass the returned ID to `waitForResponse`. */
  send(at: Micros, node: string, operation: LabOperation): string {
    this.#number += 1;
    const client = `lab/${this.#lane}/c${node.slice(1)}`;
    const id = `${client}#${this.#number}`;
    const body: LabRequest = { type: 'Request', id, client, operation, seen: 0 };
    this.#post(at, client, node, body);
    return id;
  }

  /** Stops, starts, pauses or resumes a node's process. */
  signal(at: Micros, node: string, body: LifecycleBody): void {
    this.#post(at, 'you', node, body);
  }

  #post(at: Micros, from: string, node: string, body: Body): void {
    const { queue, posted } = this.#world;
    const to = `lab/${this.#lane}/${node}`;
    this.#world = {
      ...this.#world,
      posted: posted + 1,
      queue: queue.push({
        at,
        seq: posted,
        kind: 'message',
        sentAt: at,
        from,
        to,
        body,
        causes: [],
        key: '',
      }),
    };
  }

  /** Runs until the response arrives, and returns it with its arrival time. */
  waitForResponse(id: string): LabResponse & { readonly at: Micros } {
    for (;;) {
      const next = step(this.#system, this.#world);
      if (next === null) throw new Error(`no answer to ${id}`);
      const [world, { body, at }] = next;
      this.#world = world;
      if (body.type !== 'Response') continue;
      const answer = body as LabResponse;
      if (answer.id === id) return { ...answer, at };
    }
  }
}
