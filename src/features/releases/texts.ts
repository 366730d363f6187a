/** English and Korean texts of the cluster chip and the release dialog. */

const en = {
  cluster: 'Cluster settings',
  stores: (count: number) => (count === 1 ? '1 store' : `${count} stores`),
  nodes: 'Worker nodes',
  controlPlane: 'Control plane nodes',
  managed: 'Managed',
  members: 'etcd members',
  cloud: 'Cloud provider',
  apply: 'Apply',
  startsOver: 'This starts a new run. The browser’s Back button returns to this one.',
  rejected: 'This scenario cannot run on that cluster:',
  compare: 'Compare releases…',
  title: 'Releases',
  programs: { kubernetes: 'Kubernetes', etcd: 'etcd' },
  evidenceOf: {
    kubernetes:
      'Orrery was compared with real binaries of 1.34. Other releases were read from source.',
    etcd: 'Orrery was compared with real binaries of 3.4 and recordings of 3.5. Release 3.6 was read from source.',
  },
  selectionOf: {
    kubernetes: 'Orrery lists selected differences; everything else behaves as in 1.34.',
    etcd: 'Orrery lists selected differences; everything else behaves as in 3.5.',
  },
  keepsEtcd: "Picking a Kubernetes release does not change etcd's.",
  current: 'this run',
  onlyIn: (version: string, other: string) => `In ${version}, but not in ${other}`,
  noDifference: 'Orrery knows no difference between these two releases.',
  pickAnother: 'Pick another release to see what differs.',
  evidence: { binary: 'compared with a binary', source: 'read from source' },
  comparedByGate: 'compared with 1.34 with its gate on',
  notSimulated: (count: number) => `Not simulated (${count})`,
  isLive: 'A live cluster keeps its release. Set it in the scenario.',
  run: (version: string) => `Run ${version} as a branch`,
  close: 'Close',
};

const ko: typeof en = {
  cluster: '클러스터 설정',
  stores: (count) => `저장소 ${count}개`,
  nodes: '워커 노드',
  controlPlane: '컨트롤 플레인 노드',
  managed: '관리형',
  members: 'etcd 멤버',
  cloud: '클라우드 공급자',
  apply: '적용',
  startsOver: '새 실행을 시작해요. 브라우저의 뒤로 가기를 누르면 지금 실행으로 돌아와요.',
  rejected: '이 설정으로는 시나리오를 실행할 수 없어요:',
  compare: '버전 비교…',
  title: '버전',
  programs: { kubernetes: '쿠버네티스', etcd: 'etcd' },
  evidenceOf: {
    kubernetes: '1.34 버전은 실제 바이너리와 비교했어요. 다른 버전은 소스 코드를 읽고 반영했어요.',
    etcd: '3.4 버전은 실제 바이너리와, 3.5 버전은 실제 기록과 비교했어요. 3.6 버전은 소스 코드를 읽고 반영했어요.',
  },
  selectionOf: {
    kubernetes: 'Orrery는 일부 차이만 다루고, 나머지는 1.34와 똑같이 동작해요.',
    etcd: 'Orrery는 일부 차이만 다루고, 나머지는 3.5와 똑같이 동작해요.',
  },
  keepsEtcd: '쿠버네티스 버전을 골라도 etcd 버전은 바뀌지 않아요.',
  current: '현재 실행',
  onlyIn: (version, other) => `${other}에는 없고 ${version}에 있는 동작`,
  noDifference: 'Orrery가 아는 한 두 버전은 차이가 없어요.',
  pickAnother: '다른 버전을 고르면 차이를 볼 수 있어요.',
  evidence: { binary: '바이너리와 비교함', source: '소스에서 확인함' },
  comparedByGate: '게이트를 켠 1.34와 비교함',
  notSimulated: (count) => `시뮬레이션하지 않는 차이 (${count})`,
  isLive: '실행 중인 클러스터의 버전은 바꿀 수 없어요. 시나리오에서 지정해 주세요.',
  run: (version) => `${version} 분기 실행`,
  close: '닫기',
};

export const releaseTexts = { en, ko };
