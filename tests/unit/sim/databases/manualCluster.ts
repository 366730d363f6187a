/**
 * Sends single requests at chosen times to chosen nodes, to build histories that the random
 * workload would not produce.
 */

import { deliverNextEvent } from '../../../../src/sim/base/kernel/deliver';
import type { Body, Micros } from '../../../../src/sim/base/kernel/types';
import type { LifecycleBody } from '../../../../src/sim/databases/runtime/lifecycle';
import type {
  LaneOperation,
  LaneRequest,
  LaneResponse,
} from '../../../../src/sim/databases/runtime/protocol';
import type { ClusterSystem, ClusterWorld } from '../../../../src/sim/kube/contract/contract';
import { type ConsistencyOptions, S, startConsistency } from './cluster';

/** A workload that starts so late that its clients never send anything. */
const IDLE_WORKLOAD = { start: 1_000_000 * S };

/** A consistency cluster whose requests are sent by the test. */
export class ManualCluster {
  readonly #lane: string;
  readonly #system: ClusterSystem;
  #world: ClusterWorld;
  #number = 0;

  constructor(options: ConsistencyOptions) {
    this.#lane = Object.keys(options.protocols)[0] ?? '';
    [this.#system, this.#world] = startConsistency({ ...options, workload: IDLE_WORKLOAD });
  }

  get world(): ClusterWorld {
    return this.#world;
  }

  /** Schedules a request to a node. Pass the returned ID to `waitForResponse`. */
  send(at: Micros, node: string, operation: LaneOperation): string {
    this.#number += 1;
    const client = `lab/${this.#lane}/c${node.slice(1)}`;
    const id = `${client}#${this.#number}`;
    const body: LaneRequest = { type: 'Request', id, client, operation, seen: 0 };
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
  waitForResponse(id: string): LaneResponse & { readonly at: Micros } {
    for (;;) {
      const next = deliverNextEvent(this.#system, this.#world);
      if (next === null) throw new Error(`no answer to ${id}`);
      const [world, { body, at }] = next;
      this.#world = world;
      if (body.type !== 'Response') continue;
      const answer = body as LaneResponse;
      if (answer.id === id) return { ...answer, at };
    }
  }
}
