import type { SimEvent } from '../../base/kernel/types';
import type { TakenTransition, TransitionRecorder } from '../../kube/contract/contract';
import { type ChartTransition, setTransitionSink } from './protocol';

/** Records the transitions that the statecharts of lab processes take. */
export class TransitionLog implements TransitionRecorder {
  private readonly pending: ChartTransition[] = [];

  constructor(private readonly byEntity: Map<string, TakenTransition[]> = new Map()) {}

  listen(): void {
    setTransitionSink(this.pending);
  }

  stopListening(): void {
    setTransitionSink(null);
    this.pending.length = 0;
  }

  record({ id, to, body, notes }: SimEvent): void {
    for (const { of, from, event } of this.pending)
      if (of === 'process')
        this.append(to, { event: id, transition: toTransitionId(from, event), because: '' });
    this.pending.length = 0;
    // Raft reports its own transitions in notes, including guards and reasons.
    for (const { reason, data } of notes)
      if (reason === 'transition') {
        const { taken, because } = data;
        this.append(to, { event: id, transition: String(taken), because: String(because) });
      }
    if (body.type === 'STOP') this.append(to, { event: id, transition: '', because: '' });
  }

  last(
    entity: string,
    eventCount: number,
    isKnown: (transition: string) => boolean,
  ): TakenTransition | null {
    const latest = this.byEntity
      .get(entity)
      ?.findLast(
        ({ event, transition }) => event < eventCount && (transition === '' || isKnown(transition)),
      );
    return latest === undefined || latest.transition === '' ? null : latest;
  }

  until(eventCount: number): TransitionLog {
    return new TransitionLog(
      new Map(
        [...this.byEntity].map(([entity, transitions]) => [
          entity,
          transitions.filter(({ event }) => event < eventCount),
        ]),
      ),
    );
  }

  private append(entity: string, taken: TakenTransition): void {
    const transitions = this.byEntity.get(entity);
    if (transitions === undefined) this.byEntity.set(entity, [taken]);
    else transitions.push(taken);
  }
}

/** The consistency cluster's own statecharts have one transition per state and event. */
function toTransitionId(from: string, event: string): string {
  return `${from}:${event}:0`;
}
