import type { ComponentType } from 'react';
import { cluster, gate, map, pipeline, stations } from './apiserver/page/panels';
import { latency } from './client/page/panels';
import { cloud, cloudPanel } from './cloud/page/panels';
import {
  jobs,
  jobsPicture,
  lanes,
  managers,
  managersPicture,
  namespace,
  namespacePicture,
  owners,
  ownersPicture,
  queue,
  queuePicture,
  replicas,
  rollout,
  services,
  workload,
} from './controllers/page/panels';
import { raft, revisions, ring, store } from './etcd/page/panels';
import { copies, copiesPicture } from './kubectl/page/panels';
import { heartbeats, heartbeatsPanel } from './kubelet/page/panels';
import { laboratory, stores } from './laboratory/page/panels';
import { network, zones, zonesPanel } from './network/page/panels';
import type { Figure, Panel } from './panel';
import { board, picture, placement } from './scheduler/page/panels';
import { disks, disksPanel } from './storage/page/panels';

/**
 * Every panel there is. Scenarios, links, the palette and the stage read names, titles and order from here;
 * the code of a panel is fetched when it is shown.
 */
export const PANELS = [
  cluster,
  raft,
  network,
  laboratory,
  store,
  latency,
  workload,
  services,
  namespacePicture,
  board,
  picture,
  pipeline,
  disksPanel,
  lanes,
  heartbeatsPanel,
  cloudPanel,
  zonesPanel,
  queuePicture,
  managersPicture,
  stations,
  ownersPicture,
  jobsPicture,
  copiesPicture,
] as const;

export type PanelName = (typeof PANELS)[number]['name'];

/** Every drawing that a lesson can be told on; its code is fetched with the lesson. */
export const FIGURES = [
  ring,
  revisions,
  stores,
  map,
  replicas,
  rollout,
  queue,
  managers,
  heartbeats,
  cloud,
  namespace,
  placement,
  disks,
  owners,
  jobs,
  copies,
  gate,
  zones,
] as const;

export type FigureName = (typeof FIGURES)[number]['name'];

export function figureOf(name: string): Figure | null {
  return FIGURES.find((figure) => figure.name === name) ?? null;
}

/** The record of a name, in the list that ships or in another one. */
export function panelOf(name: string, panels: readonly Panel[] = PANELS): Panel | null {
  return panels.find((panel) => panel.name === name) ?? null;
}

const object = () => import('./apiserver/page/ObjectCard');

/** What the inspector shows of a selected entity, by the kind of its id (`etcd/e1`). */
export const CARDS: Readonly<
  Record<string, () => Promise<{ readonly default: ComponentType<{ readonly id: string }> }>>
> = {
  etcd: () => import('./etcd/page/MemberCard'),
  client: () => import('./client/page/ClientCard'),
  lab: () => import('./laboratory/page/LaboratoryCard'),
  link: () => import('./network/page/LinkCard'),
  apiserver: () => import('./apiserver/page/ApiServerCard'),
  scheduler: () => import('./scheduler/page/SchedulerCard'),
  controllers: () => import('./controllers/page/ControllersCard'),
  cloud: () => import('./cloud/page/CloudManagerCard'),
  provider: () => import('./cloud/page/ProviderCard'),
  storage: () => import('./storage/page/DriverCard'),
  kubelet: () => import('./kubelet/page/KubeletCard'),
  kubectl: () => import('./kubectl/page/KubectlCard'),
  pod: object,
  deployment: object,
  replicaset: object,
  daemonset: object,
  node: object,
  persistentvolumeclaim: object,
  persistentvolume: object,
  storageclass: object,
  csinode: object,
  csidriver: object,
  volumeattachment: object,
  poddisruptionbudget: object,
  priorityclass: object,
  statefulset: object,
  replicationcontroller: object,
  job: object,
  cronjob: object,
  horizontalpodautoscaler: object,
  service: object,
  namespace: object,
  ingress: object,
  ingressclass: object,
  networkpolicy: object,
  customresourcedefinition: object,
  custom: object,
};
