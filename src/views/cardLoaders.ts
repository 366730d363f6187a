import type { ComponentType } from 'react';

const object = () => import('../components/apiserver/page/ObjectCard');

/** What the inspector shows of a selected entity, by the kind of its id (`etcd/e1`). */
export const CARDS: Readonly<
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
