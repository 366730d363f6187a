type Names = Readonly<Record<string, string>>;

/**
 * Labels of the control plane map. Each thing has one name everywhere, the one that lessons use.
 */
export const clusterTexts = {
  en: {
    caption: (pods: number, nodes: number) =>
      `Control plane with ${nodes} ${nodes === 1 ? 'node' : 'nodes'} and ${pods} ${pods === 1 ? 'pod' : 'pods'}`,
    apiServer: 'API server',
    scheduler: 'scheduler',
    controllers: 'controllers',
    // Looked up by whichever resource a message names.
    kinds: { deployments: 'Deployment', replicasets: 'ReplicaSet', pods: 'pod' } as Names,
    container: 'container',
    watch: 'watch',
    noNode: 'no node',
    gone: 'gone',
    remove: (kind: string) => `delete ${kind}`,
    binding: 'node’s name',
    status: 'status',
    noPodYet: 'no pod yet',
  },
  ko: {
    caption: (pods: number, nodes: number) =>
      `노드 ${nodes}개와 파드 ${pods}개가 있는 컨트롤 플레인`,
    apiServer: 'API 서버',
    scheduler: '스케줄러',
    controllers: '컨트롤러',
    kinds: { deployments: '디플로이먼트', replicasets: '레플리카셋', pods: '파드' },
    container: '컨테이너',
    watch: '지켜봄',
    noNode: '노드 없음',
    gone: '사라짐',
    remove: (kind: string) => `${kind} 삭제`,
    binding: '노드 이름',
    status: '상태',
    noPodYet: '아직 파드 없음',
  },
};
export type ClusterTexts = (typeof clusterTexts)['en'];
