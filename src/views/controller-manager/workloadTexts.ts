/** Texts of the replicas and rollout figures. */
export const texts = {
  en: {
    replicas: (desired: number, actual: number) =>
      `${desired} pods are wanted, ${actual} are there`,
    wanted: (count: number, label: string) =>
      label === '' ? `pods wanted: ${count}` : `pods wanted: ${count} with ${label}`,
    controller: 'controller',
    counts: (count: number) => `counts ${count}`,
    missing: 'a pod is missing here',
    surplus: 'one too many',
    rollout: (ready: number, total: number) => `${total} pods, ${ready} of them ready`,
    atMost: (count: number) => `at most ${count} ${count === 1 ? 'pod' : 'pods'}`,
    atLeast: (count: number) => `at least ${count} ready`,
    wants: (count: number) => `wants ${count}`,
    newSet: 'new ReplicaSet',
    oldSet: 'old ReplicaSet',
    podCount: (count: number) => (count === 1 ? '1 pod' : count === 0 ? 'empty' : `${count} pods`),
    node: { closed: 'closed', full: 'full', free: 'has room' },
    ready: 'ready',
    mustStay: 'must stay',
    mayGo: 'may go',
    version: (number: string) => `v${number}`,
    pod: (name: string, version: string, state: string) => `${name}, version ${version}, ${state}`,
    states: { starting: 'not ready', ready: 'ready', ending: 'ends', waiting: 'without a node' },
  },
  ko: {
    replicas: (desired: number, actual: number) =>
      `파드 ${desired}개를 원하고 ${actual}개가 있어요`,
    wanted: (count: number, label: string) =>
      label === '' ? `파드 ${count}개를 원함` : `${label} 파드 ${count}개를 원함`,
    controller: '컨트롤러',
    counts: (count: number) => `세어 보니 ${count}개`,
    missing: '파드가 모자란 자리',
    surplus: '하나 많음',
    rollout: (ready: number, total: number) => `파드 ${total}개 중 ${ready}개가 준비됨`,
    atMost: (count: number) => `많아도 ${count}개`,
    atLeast: (count: number) => `준비된 것 ${count}개 이상`,
    wants: (count: number) => `${count}개를 원함`,
    newSet: '새 레플리카셋',
    oldSet: '옛 레플리카셋',
    podCount: (count: number) => (count === 0 ? '비어 있음' : `파드 ${count}개`),
    node: { closed: '닫힘', full: '가득 참', free: '자리 있음' },
    ready: '준비됨',
    mustStay: '남아야 함',
    mayGo: '빼도 됨',
    version: (number: string) => `v${number}`,
    pod: (name: string, version: string, state: string) => `${name}, 버전 ${version}, ${state}`,
    states: {
      starting: '준비되지 않음',
      ready: '준비됨',
      ending: '끝나는 중',
      waiting: '노드 없음',
    },
  },
};
export type WorkloadTexts = (typeof texts)['en'];
