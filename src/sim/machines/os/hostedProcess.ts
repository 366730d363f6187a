/** Ties a component's entity to its container, so that only a kubelet starts it. */

import type { Component, CurrentEvent, Effect, Entities } from '../../base/kernel/types';
import type { ProcessState } from '../../kube/api/processLifecycle';
import { type ProgramOutputBody, reportOutput } from '../../kube/component-base/program';
import type { ComponentName } from '../../kube/config/machineSpec';
import { SIGKILL_EXIT_CODE } from '../../nodes/host/containerd';
import { PROGRAMS } from './programs';

export function asHostedProcess(
  process: Component<ProcessState>,
  { component, node }: { readonly component: ComponentName; readonly node: string },
): Component<ProcessState> {
  const machine = `kubelet/${node}`;
  const program = PROGRAMS[component];
  return {
    react(state, event, entities, network) {
      const { body, from, to: self } = event;
      if (body.type === 'START' && from !== machine) return [state, []];
      const dropping = entities && program.intercept?.(state, event, entities);
      if (dropping) return [state, dropping];
      const reaction =
        body.type === 'START' && state.status !== 'stopped'
          ? restart(process, state, event, entities)
          : process.react(state, event, entities, network);
      const [next, effects] = reaction;
      if (next.status === 'stopped') {
        const hasEnded = state.status !== 'stopped' || body.type === 'START';
        if (!hasEnded || (body.type === 'STOP' && from === machine)) return reaction;
        const kept = effects.filter(
          (effect) => effect.kind !== 'timer' || effect.key !== 'restart',
        );
        return [next, [...kept, ...reportExit(self, body, effects)]];
      }
      const isSame =
        next.status === state.status && program.getHealth?.(next) === program.getHealth?.(state);
      if (isSame) return reaction;
      return [next, [...effects, { kind: 'call', to: machine, body: { type: 'HEALTH_CHANGED' } }]];
    },
  };
}

/** A process that is still shutting down must not take the next one with it. */
function restart(
  process: Component<ProcessState>,
  state: ProcessState,
  event: CurrentEvent,
  entities: Entities | undefined,
): readonly [ProcessState, readonly Effect[]] {
  const body = { type: 'STOP', signal: 'KILL' };
  const [stopped, ending] = process.react(state, { ...event, body }, entities);
  const [started, starting] = process.react(stopped, event, entities);
  return [started, [...ending, ...starting]];
}

/** Reports the exit of a process that has not reported it itself. */
function reportExit(self: string, cause: object, effects: readonly Effect[]): Effect[] {
  if (effects.some((effect) => effect.kind === 'call' && (effect.body as ProgramOutputBody).exit))
    return [];
  const { signal } = cause as { readonly signal?: string };
  const log = effects.flatMap((effect) =>
    effect.kind === 'note' && effect.reason === 'exited' ? String(effect.data.why) : [],
  );
  const code = signal === undefined ? 1 : signal === 'TERM' ? 0 : SIGKILL_EXIT_CODE;
  return reportOutput(self, { exit: { code, log } });
}
