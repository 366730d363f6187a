/**
 * An entity is the simulation's actor for one program, such as a scheduler, and all exist from time 0.
 * These functions assign an idle one to a process that a pod, a shell or systemd starts.
 */

import type { EntityId } from '../kernel/types';
import type { KubeletState } from '../kubelet/types';
import { getSystem, type MachineContext, updateSystem } from './context';
import { listExtraSchedulers } from './extraSchedulers';
import { getComponentId } from './topology';
import type { ComponentName, Daemon, Starter, WatchedContainer } from './types';

type AssignableProgram = ComponentName | 'kube-proxy';

const getOwnEntity = (program: AssignableProgram, node: string): EntityId =>
  program === 'kube-proxy' ? `${program}/${node}` : getComponentId(program, node);

/** The process whose program an entity runs now. */
export function findRunner(
  machine: { readonly state: KubeletState },
  id: EntityId,
): WatchedContainer | Daemon | undefined {
  const { containers, daemons } = getSystem(machine);
  return (
    daemons.find(({ entity, hasEnded }) => entity === id && !hasEnded) ??
    containers.findLast(
      ({ entity, hasEnded, isStopping }) => entity === id && !hasEnded && !isStopping,
    )
  );
}

/** Returns '' if all are in use. A scheduler in an ordinary pod leaves the machine's own entity free. */
export function findFreeEntity(
  ctx: MachineContext,
  component: AssignableProgram,
  isInPod = false,
): EntityId {
  const { name } = getSystem(ctx);
  const isScheduler = component === 'kube-scheduler';
  const candidates = [
    ...(isScheduler && isInPod ? [] : [getOwnEntity(component, name)]),
    ...(isScheduler ? listExtraSchedulers(name) : []),
  ];
  return candidates.find((id) => ctx.entities.get(id) && !findRunner(ctx, id)) ?? '';
}

/** An entity of the same kind, whose state lets a program without its own one check its flags. */
export function getTemplateEntity(ctx: MachineContext, component: AssignableProgram): EntityId {
  const local = getOwnEntity(component, getSystem(ctx).name);
  if (ctx.entities.get(local)) return local;
  const kindPrefix = local.slice(0, local.indexOf('/') + 1);
  return [...ctx.entities.keys()].find((id) => id.startsWith(kindPrefix)) ?? '';
}

function getStarter(runner: Daemon | WatchedContainer): Starter {
  if ('owner' in runner) return runner.owner.kind === 'unit' ? 'systemd' : 'shell';
  return runner.file === '' ? 'pod' : 'staticPod';
}

/** Remembers what has last started an entity's program. */
export function recordStarter(
  ctx: MachineContext,
  id: EntityId,
  runner: Daemon | WatchedContainer,
): void {
  const { starters } = getSystem(ctx);
  const starter = getStarter(runner);
  if (id !== '' && starters[id] !== starter)
    updateSystem(ctx, { starters: { ...starters, [id]: starter } });
}
