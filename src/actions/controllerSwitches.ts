/** The controllers that the pictures show, and the action that leaves one out of its manager. */

import type { LocalizedText } from '../i18n/text';
import type { Action } from './registry';

export type Manager = 'controller-manager' | 'cloud-controller-manager';

interface PicturedController {
  readonly manager: Manager;
  /** Its names in `--controllers`. The first is the one whose statechart is shown. */
  readonly names: readonly [string, ...string[]];
  /** Before the word "controller". */
  readonly title: LocalizedText;
}

const kube = (name: string, title: LocalizedText): PicturedController => ({
  manager: 'controller-manager',
  names: [`${name}-controller`],
  title,
});
const cloud = (name: string, title: LocalizedText): PicturedController => ({
  ...kube(name, title),
  manager: 'cloud-controller-manager',
});

export const CONTROLLERS = {
  deployment: kube('deployment', { en: 'Deployment', ko: '디플로이먼트' }),
  replicaSet: kube('replicaset', { en: 'ReplicaSet', ko: '레플리카셋' }),
  garbageCollector: kube('garbage-collector', { en: 'garbage', ko: '가비지' }),
  endpointSlice: kube('endpointslice', { en: 'EndpointSlice', ko: '엔드포인트슬라이스' }),
  cronJob: kube('cronjob', { en: 'CronJob', ko: '크론잡' }),
  job: kube('job', { en: 'Job', ko: '잡' }),
  statefulSet: kube('statefulset', { en: 'StatefulSet', ko: '스테이트풀셋' }),
  replication: kube('replicationcontroller', { en: 'replication', ko: '레플리케이션' }),
  binder: kube('persistentvolume-binder', { en: 'PV binder', ko: 'PV 바인더' }),
  protection: kube('persistentvolume-protection', { en: 'PV protection', ko: 'PV 보호' }),
  namespace: kube('namespace', { en: 'Namespace', ko: '네임스페이스' }),
  serviceAccount: kube('serviceaccount', { en: 'ServiceAccount', ko: '서비스어카운트' }),
  node: kube('node-lifecycle', { en: 'node', ko: '노드' }),
  service: cloud('service-lb', { en: 'service', ko: '서비스' }),
  cloudNode: {
    ...cloud('cloud-node', { en: 'cloud node', ko: '클라우드 노드' }),
    names: ['cloud-node-controller', 'cloud-node-lifecycle-controller'],
  },
  route: cloud('node-route', { en: 'route', ko: '라우트' }),
} satisfies Record<string, PicturedController>;

export type ControllerId = keyof typeof CONTROLLERS;
export const CONTROLLER_IDS = Object.keys(CONTROLLERS) as readonly ControllerId[];

/** Such as "the ReplicaSet controller". */
export function nameController(id: ControllerId | 'daemonSet'): LocalizedText {
  if (id === 'daemonSet') return { en: 'the DaemonSet controller', ko: '데몬셋 컨트롤러' };
  if (id === 'garbageCollector') return { en: 'the garbage collector', ko: '가비지 수집기' };
  const { en, ko } = CONTROLLERS[id].title;
  return { en: `the ${en} controller`, ko: `${ko} 컨트롤러` };
}

/** `flag` is the value of the manager's `--controllers`. */
export function isLeftOut(id: ControllerId, flag: string | undefined): boolean {
  return flag?.split(',').includes(`-${CONTROLLERS[id].names[0]}`) === true;
}

/** Leaves a controller out, or takes it in again. Either restarts the whole manager. */
export function createControllerSwitch(id: ControllerId, flag = '*'): Action {
  const { manager, names } = CONTROLLERS[id];
  const own = names.map((name) => `-${name}`);
  const others = flag.split(',').filter((entry) => !own.includes(entry));
  const controllers = [...others, ...(isLeftOut(id, flag) ? [] : own)].join();
  return { do: 'flags', target: manager, set: { controllers } };
}
