import type { Orrery } from '../../hooks/useOrrery';
import type { Lab } from '../../scenario/labs/types';
import { movePresent } from '../../store/actions/commandSteps';

/** Performs actions that were not typed at the prompt. */
export function performActions(
  { store, session }: Pick<Orrery, 'store' | 'session'>,
  lab: Lab,
  actions: Parameters<Orrery['session']['act']>[0],
): Promise<void> {
  return session.enqueue(async (turn) => {
    await turn.act(actions);
    await turn.waitUntilSettled();
    const { run, instant, steps } = store.getState();
    if (run?.input.scenario.cluster.kube !== null || /^(etcdctl|send)$/.test(actions[0]?.do ?? ''))
      return;
    // A store's clients never rest, so its goals are read once they have used the new settings.
    const settledAt = (run.input.actions.at(-1)?.at ?? 0) + lab.settle;
    const present = Math.max(steps.present ?? 0, Math.min(settledAt, instant.end.at));
    movePresent(store, present);
    turn.playTo(present);
  });
}
