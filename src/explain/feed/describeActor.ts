/** The official name and the color of each actor in the activity feed. */

import { withParticle } from '../../i18n/korean';
import type { Lang } from '../../i18n/text';
import type { LaneSpec } from '../../sim/kube/config/consistencySpec';
import { findControlPlaneName } from '../../sim/kube/config/topology';
import { formatMemberNames } from './memberNames';
import type { FeedRow } from './types';

/** A component's color in the kit. Clients and everything outside Kubernetes are `ink`. */
export type ActorTone =
  | 'apiserver'
  | 'etcd'
  | 'scheduler'
  | 'controller-manager'
  | 'cloud-controller-manager'
  | 'kubelet'
  | 'ink';

export interface Actor {
  /** The subject of a sentence. */
  readonly name: string;
  /** For a milestone's label. */
  readonly shortName: string;
  readonly tone: ActorTone;
  /** The Korean subject particle. */
  readonly particle: string;
}

/** Components by entity kind. All of these names take the particle 가. */
const COMPONENTS: Readonly<Record<string, readonly [name: string, tone: ActorTone]>> = {
  apiserver: ['kube-apiserver', 'apiserver'],
  scheduler: ['kube-scheduler', 'scheduler'],
  controllers: ['kube-controller-manager', 'controller-manager'],
  cloud: ['cloud-controller-manager', 'cloud-controller-manager'],
  'kube-proxy': ['kube-proxy', 'kubelet'],
  coredns: ['CoreDNS', 'kubelet'],
  systemd: ['systemd', 'kubelet'],
  storage: ['CSI driver', 'ink'],
};

/** Controllers as the Kubernetes documentation calls them, by their names without `-controller`. */
const CONTROLLERS: Readonly<Record<string, readonly [en: string, ko: string]>> = {
  deployment: ['Deployment', '디플로이먼트'],
  replicaset: ['ReplicaSet', '레플리카셋'],
  replicationcontroller: ['replication', '레플리케이션'],
  statefulset: ['StatefulSet', '스테이트풀셋'],
  daemonset: ['DaemonSet', '데몬셋'],
  job: ['Job', '잡'],
  cronjob: ['CronJob', '크론잡'],
  endpointslice: ['EndpointSlice', '엔드포인트슬라이스'],
  namespace: ['namespace', '네임스페이스'],
  'node-lifecycle': ['node lifecycle', '노드 라이프사이클'],
  'taint-eviction': ['taint eviction', '테인트 축출'],
  'horizontal-pod-autoscaler': ['HorizontalPodAutoscaler', 'HorizontalPodAutoscaler'],
  'persistentvolume-attach-detach': ['attach/detach', '어태치/디태치'],
  attachdetach: ['attach/detach', '어태치/디태치'],
  persistentvolume: ['PersistentVolume', '퍼시스턴트볼륨'],
  'cloud-node': ['cloud node', '클라우드 노드'],
  'cloud-node-lifecycle': ['cloud node lifecycle', '클라우드 노드 라이프사이클'],
  'service-lb': ['service', '서비스'],
  service: ['service', '서비스'],
  'serviceaccount-token': ['token', '토큰'],
  'certificatesigningrequest-signing': ['certificate signing', '인증서 서명'],
  'certificatesigningrequest-approving': ['certificate approval', '인증서 승인'],
  'node-route': ['route', '라우트'],
  'persistentvolume-binder': ['PersistentVolume', '퍼시스턴트볼륨'],
  'persistentvolume-protection': ['PV protection', 'PV 보호'],
  'persistentvolumeclaim-protection': ['PVC protection', 'PVC 보호'],
  serviceaccount: ['ServiceAccount', '서비스어카운트'],
  resourcequota: ['ResourceQuota', '리소스 쿼터'],
  disruption: ['disruption', '디스럽션'],
  endpoints: ['Endpoints', '엔드포인트'],
  'root-ca-certificate-publisher': ['root CA', '루트 CA'],
  route: ['route', '라우트'],
  'ttl-after-finished': ['TTL-after-finished', 'TTL-after-finished'],
};

/** Actors with a name of their own. */
const NAMES: Readonly<Record<string, readonly [en: string, ko: string]>> = {
  you: ['You', '사용자'],
  shell: ['The command', '명령'],
  network: ['The network', '네트워크'],
  scenario: ['The scenario', '시나리오'],
  'garbage-collector': ['The garbage collector', '가비지 수집기'],
  'pod-garbage-collector': ['The pod garbage collector', '파드 가비지 수집기'],
  'csi-provisioner': ['The CSI provisioner', 'CSI 프로비저너'],
  'csi-resizer': ['The CSI resizer', 'CSI 리사이저'],
  'csi-attacher': ['The CSI attacher', 'CSI 어태처'],
};

export function describeActor(
  {
    actor,
    controller = '',
    kind: feedItem,
    memberNames,
  }: Pick<FeedRow, 'actor' | 'controller'> & Partial<FeedRow>,
  lang: Lang,
  lanes: readonly Pick<LaneSpec, 'name' | 'title'>[],
): Actor {
  const [kind = '', instance = '', node = ''] = actor.split('/');
  const pick = (names: readonly [string, string]) => names[lang === 'en' ? 0 : 1];
  const create = (name: string, tone: ActorTone, shortName = name, particle?: string): Actor => ({
    name,
    shortName,
    tone,
    particle: particle ?? withParticle(name, '이/가').slice(name.length),
  });
  if (kind === 'lab') {
    const title = lanes.find(({ name }) => name === instance)?.title[lang] ?? instance;
    const tone = title.startsWith('etcd') ? 'etcd' : 'ink';
    if (node === '') return create(pick([`The store “${title}”`, `‘${title}’ 저장소`]), tone);
    return create(pick([`${node} in “${title}”`, `‘${title}’의 ${node}`]), tone, node);
  }
  if (kind === 'etcd') {
    if (instance === '') return create('etcd', 'etcd');
    const members = formatMemberNames(instance, memberNames);
    const noun = pick([instance.includes(',') ? 'etcd members' : 'etcd member', 'etcd 멤버']);
    return create(`${noun} ${members}`, 'etcd', members);
  }
  if (actor === 'client/you') return create('etcdctl', 'ink');
  if (kind === 'client')
    return instance === 'client'
      ? create(pick(['The client', '클라이언트']), 'ink')
      : create(pick([`Client “${instance}”`, `${instance} 클라이언트`]), 'ink', instance);
  if (kind === 'kubelet') return create('kubelet', 'kubelet', instance || kind, '이');
  if (kind === 'program') {
    const tone = Object.values(COMPONENTS).find(([name]) => name === instance)?.[1];
    if (instance === 'kubelet') return create(instance, instance, instance, '이');
    return create(instance, instance === 'etcd' ? instance : (tone ?? 'ink'), instance, '가');
  }
  if (kind === 'machine') return create(instance, 'kubelet');
  if (kind === 'kubectl') return create(instance || kind, 'ink');

  const [component = actor, tone = 'ink'] = COMPONENTS[kind] ?? [];
  const key = controller.replace(/[-_]controller$/, '');
  const [ownName, controllerName] = [
    NAMES[kind === 'storage' ? `csi-${instance}` : key || kind],
    CONTROLLERS[key],
  ];
  if (ownName !== undefined) return create(pick(ownName), tone);
  if (controllerName !== undefined) {
    const [en, ko] = controllerName;
    return create(pick([`The ${en} controller`, `${ko} 컨트롤러`]), tone);
  }
  const isOnlyInstance = instance === '' || component.endsWith(instance);
  const host = findControlPlaneName(instance);
  // Which node's instance acts matters only in an election.
  const name =
    isOnlyInstance || (host && !feedItem?.startsWith('lease'))
      ? component
      : host && lang === 'ko'
        ? `${host}의 ${component}`
        : `${component} (${host ?? instance})`;
  return create(name, tone, instance || component, '가');
}
