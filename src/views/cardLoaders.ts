import type { ComponentType } from 'react';

const loadObjectCard = () => import('../components/apiserver/page/ObjectCard');

/** The inspector card for a selected entity, by the kind in its id (`etcd` in `etcd/e1`). */
export const INSPECTOR_CARDS: Readonly<
  Record<string, () => Promise<{ readonly default: ComponentType<{ readonly id: string }> }>>
> = {
  etcd: () => import('../components/etcd/page/MemberCard'),
  client: () => import('../components/client/page/ClientCard'),
  lab: () => import('../components/laboratory/page/LaboratoryCard'),
  link: () => import('../components/network/page/LinkCard'),
  apiserver: () => import('../components/apiserver/page/ApiServerCard'),
  scheduler: () => import('../components/scheduler/page/SchedulerCard'),
  controllers: () => import('../components/controllers/page/ControllersCard'),
  cloud: () => import('../components/cloud/page/CloudManagerCard'),
  provider: () => import('../components/cloud/page/ProviderCard'),
  storage: () => import('../components/storage/page/DriverCard'),
  kubelet: () => import('../components/kubelet/page/KubeletCard'),
  kubectl: () => import('../components/kubectl/page/KubectlCard'),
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
  custom: loadObjectCard,
};
