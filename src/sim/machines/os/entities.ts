/**
 * An entity is the simulation's actor for one program, such as a scheduler. All entities are
 * created before the run starts. These functions assign an idle entity to a process that a pod, a
 * shell or systemd starts.
 */

import type { EntityId } from '../../base/kernel/types';
import { listExtraSchedulers } from '../../kube/config/extraSchedulers';
import type { ComponentName } from '../../kube/config/machineSpec';
import { getComponentId } from '../../kube/config/topology';
import type { KubeletState } from '../../nodes/host/kubeletTypes';
import type { Daemon, Starter, WatchedContainer } from '../../nodes/host/machineTypes';
import { getSystem, type MachineContext, updateSystem } from './context';

type AssignableProgram = ComponentName | 'kube-proxy';

const getOwnEntity = (program: AssignableProgram, node: string): EntityId =>
  program === 'kube-proxy' ? `${program}/${node}` : getComponentId(program, node);

/** Returns the running daemon or container to which the entity `id` is assigned. */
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

/**
 * Returns an idle entity for the component on this host, or '' if there is none. A scheduler in an
 * ordinary pod (`isInPod`) may use only the extra entities, so that the host's main scheduler
 * entity stays free.
 */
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

/**
 * Returns an entity of the component's kind, preferably on this host. If no entity is free for a
 * process, this one's state is used to validate the process's flags.
 */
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

/**
 * Records how the entity's program was last started: by systemd, a shell, a static pod or a pod.
 */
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
