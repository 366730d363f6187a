/**
 * Finds which components are acting in the current caption or command step, and what their cards on
 * the map should show, such as the scheduler's scores.
 */

import type { Caption } from '../../explain/captions/types';
import { getDetails } from './mapCaption';
import {
  API_STAGES,
  type MapComponent,
  type MapModel,
  type MapPlacement,
  type MapStep,
} from './mapModel';

export interface CardWork extends Pick<MapStep, 'placement' | 'request' | 'comparison'> {
  readonly components: readonly MapComponent[];
  readonly step?: MapStep;
}

export function findStepWork(steps: readonly MapStep[]): CardWork | null {
  const step = steps.find(({ state }) => state === 'current');
  if (step === undefined || step.bypassesApiServer || step.place === 'nodes') return null;
  if (step.place === 'kubectl' && step.request === undefined) return null;
  return { ...step, step, components: [step.place === 'kubectl' ? 'apiserver' : step.place] };
}

/**
 * Returns what the cards show during a caption. `placement` is the result of the scheduling
 * decision that the caption describes, if any.
 */
export function findCaptionWork(caption: Caption, placement?: MapPlacement): CardWork | null {
  if (caption.speed === 'rest') return null;
  const { comparison } = getDetails(caption);
  if (placement) return { components: ['scheduler'], placement };
  if (comparison) return { components: ['controller-manager'], comparison };
  if (caption.kind === 'store')
    return { components: ['apiserver', 'etcd'], request: { stages: API_STAGES, isRefused: false } };
  return caption.actor === 'cloud-controller-manager' ? { components: [caption.actor] } : null;
}

/** The controllers and the scheduler that are in the middle of something at this instant. */
export function listBusyComponents(model: MapModel): MapComponent[] {
  const { cycle, bindings } = model.scheduler;
  const managers = (['controller-manager', 'cloud-controller-manager'] as const).filter((name) =>
    model[name].controllers.some(({ keyCount }) => keyCount > 0),
  );
  return cycle !== null || bindings.length > 0 ? [...managers, 'scheduler'] : managers;
}

/** Without a caption or step, only the API server shows work: the stages of a write in progress. */
export function findWorkInProgress({ apiserver }: MapModel): CardWork | null {
  return apiserver.writes.length > 0 ? { components: ['apiserver'] } : null;
}

/**
 * Leaves out what changes with every request. At full speed, only a card's accessible name has it,
 * which is no reason to lay out the map again.
 */
export function omitPassingWork(model: MapModel): MapModel {
  const { apiserver, etcd, scheduler } = model;
  const members = etcd.instances.map((member) => ({ ...member, commitIndex: 0 }));
  return {
    ...model,
    apiserver: { ...apiserver, writes: [], revision: 0 },
    etcd: {
      ...etcd,
      instances: members,
      active: members.find(({ id }) => id === etcd.active?.id) ?? null,
      uncommitted: null,
    },
    scheduler: { ...scheduler, cycle: null, bindings: [], boundAt: {} },
    'controller-manager': { ...model['controller-manager'], controllers: [] },
  };
}
