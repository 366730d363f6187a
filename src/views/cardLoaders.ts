/** Lazy imports of the inspector's cards. */

import type { ComponentType } from 'react';

const loadMachineCards = () => import('./machines/MachineCards');
const loadObjectCard = () => import('./objects/ObjectCard');

/** The inspector card for a selected entity, by the kind in its id (`etcd` in `etcd/e1`). */
export const INSPECTOR_CARDS: Readonly<
  Record<string, () => Promise<{ readonly default: ComponentType<{ readonly id: string }> }>>
> = {
  etcd: () => import('./etcd/MemberCard'),
  client: () => import('./etcd-client/ClientCard'),
  lab: () => import('./databases/ConsistencyCard'),
  link: () => import('./network/LinkCard'),
  apiserver: () => import('./apiserver/ApiServerCard'),
  scheduler: () => import('./scheduler/SchedulerCard'),
  controllers: () => import('./controller-manager/ControllersCard'),
  cloud: () => import('./cloud-controller-manager/CloudManagerCard'),
  provider: () => import('./cloud-controller-manager/ProviderCard'),
  storage: () => import('./storage/DriverCard'),
  kubelet: () => import('./kubelet/KubeletCard'),
  kubectl: () => import('./kubectl/KubectlCard'),
  container: async () => ({ default: (await loadMachineCards()).ContainerCard }),
  file: async () => ({ default: (await loadMachineCards()).FileCard }),
  about: async () => ({ default: (await loadMachineCards()).AboutCard }),
  pod: loadObjectCard,
  deployment: loadObjectCard,
  replicaset: loadObjectCard,
  daemonset: loadObjectCard,
  node: loadObjectCard,
  persistentvolumeclaim: loadObjectCard,
  persistentvolume: loadObjectCard,
  storageclass: loadObjectCard,
  csinode: loadObjectCard,
  csidriver: loadObjectCard,
  volumeattachment: loadObjectCard,
  poddisruptionbudget: loadObjectCard,
  priorityclass: loadObjectCard,
  statefulset: loadObjectCard,
  replicationcontroller: loadObjectCard,
  job: loadObjectCard,
  cronjob: loadObjectCard,
  horizontalpodautoscaler: loadObjectCard,
  service: loadObjectCard,
  namespace: loadObjectCard,
  ingress: loadObjectCard,
  ingressclass: loadObjectCard,
  networkpolicy: loadObjectCard,
  customresourcedefinition: loadObjectCard,
  certificatesigningrequest: loadObjectCard,
  csistoragecapacity: loadObjectCard,
  deviceclass: loadObjectCard,
  ipaddress: loadObjectCard,
  resourceclaim: loadObjectCard,
  resourceclaimtemplate: loadObjectCard,
  resourceslice: loadObjectCard,
  servicecidr: loadObjectCard,
  volumeattributesclass: loadObjectCard,
  custom: loadObjectCard,
};
