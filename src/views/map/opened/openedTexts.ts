/** The words around an opened component. */

const en = {
  back: 'Whole cluster',
  shortBack: 'Cluster',
  details: 'Details',
  keys: 'Keys',
  allKeys: 'All keys',
  smallMap: 'The rest of the cluster',
  shortNames: {
    'controller-manager': 'controllers',
    scheduler: 'scheduler',
    apiserver: 'API server',
    'cloud-controller-manager': 'cloud',
    etcd: 'etcd',
  },
  cannotCommit: 'No leader with a majority',
  changeWaits: 'Your change waits',
  withoutNode: 'No node:',
  nodeCount: (nodes: number) => `${nodes} nodes`,
  stores: 'What etcd stores',
  wants: (count: number) => `wants ${count}`,
  noNode: 'no node',
  deleting: 'deleting',
  ready: 'Ready',
  notReady: 'NotReady',
  moreKeys: (count: number) => `and ${count} more`,
};

const ko: typeof en = {
  back: '클러스터 전체',
  shortBack: '전체',
  details: '자세히',
  keys: '키',
  allKeys: '모든 키',
  smallMap: '클러스터의 나머지 부분',
  shortNames: {
    'controller-manager': '컨트롤러',
    scheduler: '스케줄러',
    apiserver: 'API 서버',
    'cloud-controller-manager': '클라우드',
    etcd: 'etcd',
  },
  cannotCommit: '과반수를 얻은 리더 없음',
  changeWaits: '변경이 대기 중이에요',
  withoutNode: '노드 없음:',
  nodeCount: (nodes) => `노드 ${nodes}개`,
  stores: 'etcd에 저장된 키',
  wants: (count) => `의도 ${count}개`,
  noNode: '노드 없음',
  deleting: '삭제 중',
  ready: 'Ready',
  notReady: 'NotReady',
  moreKeys: (count) => `외 ${count}개`,
};

export const openedTexts = { en, ko };
