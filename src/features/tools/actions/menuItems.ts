/** The sections and items of the Change and Break menus. */

import type { LocalizedText } from '../../../i18n/text';

export type ClusterMenuName = 'change' | 'break';

export const MENU_SECTIONS = {
  workloads: { menu: 'change', en: 'Workloads', ko: '워크로드' },
  clients: { menu: 'change', en: 'Clients', ko: '클라이언트' },
  etcd: { menu: 'change', en: 'etcd', ko: 'etcd' },
  more: { menu: 'change', en: 'More', ko: '그 밖에' },
  nodes: { menu: 'break', en: 'Nodes', ko: '노드' },
  components: { menu: 'break', en: 'Components', ko: '컴포넌트' },
  network: { menu: 'break', en: 'Network', ko: '네트워크' },
  // Last, so that the other items keep their places when these appear.
  pods: { menu: 'break', en: 'Pods', ko: '파드' },
  repair: { menu: 'break', en: 'Repair', ko: '복구' },
} as const satisfies Record<string, LocalizedText & { menu: ClusterMenuName }>;

export type MenuSectionName = keyof typeof MENU_SECTIONS;

export interface MenuItem extends LocalizedText {
  readonly section: MenuSectionName;
  /** The item's choices are different actions, so each is listed with its full label. */
  readonly isMixed?: true;
}

/** Most keys are the `name` of an action definition's button; `choices.ts` assigns the rest. */
export const MENU_ITEMS = {
  deploy: { section: 'workloads', en: 'Deploy an app', ko: '앱 배포' },
  grow: { section: 'workloads', en: 'Scale up', ko: '레플리카 늘리기' },
  shrink: { section: 'workloads', en: 'Scale down', ko: '레플리카 줄이기' },
  update: { section: 'workloads', en: 'Roll out a new image', ko: '새 이미지 롤아웃' },
  rollBack: { section: 'workloads', en: 'Roll back', ko: '롤백' },
  expose: { section: 'workloads', en: 'Expose with a Service', ko: '서비스로 노출' },
  traffic: { section: 'workloads', en: 'Send requests to a Service', ko: '서비스에 요청 보내기' },
  exposeToTraffic: {
    section: 'workloads',
    en: 'Send requests through a new Service',
    ko: '새 서비스로 요청 보내기',
  },
  deployToTraffic: {
    section: 'workloads',
    en: 'Send requests to a new app',
    ko: '새 앱에 요청 보내기',
  },
  stopTraffic: { section: 'workloads', en: 'Stop the requests', ko: '요청 멈추기' },
  load: { section: 'workloads', en: 'Raise the load', ko: '부하 늘리기' },
  unload: { section: 'workloads', en: 'Lower the load', ko: '부하 줄이기' },
  delete: { section: 'workloads', en: 'Delete an object', ko: '오브젝트 삭제' },
  followWrite: { section: 'clients', en: 'Follow the next write', ko: '다음 쓰기 따라가기' },
  followRead: { section: 'clients', en: 'Follow the next read', ko: '다음 읽기 따라가기' },
  etcd: { section: 'etcd', en: 'Operate etcd', ko: 'etcd 조작', isMixed: true },
  distance: { section: 'more', en: 'Set the distances', ko: '거리 설정', isMixed: true },
  other: { section: 'more', en: 'Other actions', ko: '다른 동작', isMixed: true },

  killNode: { section: 'nodes', en: 'Stop a node', ko: '노드 정지' },
  stopUnit: {
    section: 'nodes',
    en: 'Stop kubelet or containerd',
    ko: 'kubelet·containerd 정지',
    isMixed: true,
  },
  taint: { section: 'nodes', en: 'Taint a node', ko: '노드에 테인트 추가' },
  cordon: { section: 'nodes', en: 'Cordon a node', ko: '노드 스케줄링 막기' },
  drain: { section: 'nodes', en: 'Drain a node', ko: '노드 비우기' },
  deleteNode: { section: 'nodes', en: 'Delete a Node', ko: 'Node 삭제' },
  powerOff: { section: 'nodes', en: 'Turn a zone off', ko: '영역 끄기' },
  deletePod: { section: 'pods', en: 'Delete a pod', ko: '파드 삭제' },
  crashProgram: { section: 'pods', en: 'Crash a program', ko: '프로그램 비정상 종료' },
  killContainers: { section: 'pods', en: 'Kill containers once', ko: '컨테이너 한 번 종료' },
  stop: { section: 'components', en: 'Stop a component', ko: '컴포넌트 정지' },
  moveManifest: { section: 'components', en: 'Move a manifest away', ko: '매니페스트 치우기' },
  pause: { section: 'components', en: 'Pause a process', ko: '프로세스 일시 정지' },
  breakCloud: {
    section: 'components',
    en: 'Disrupt the cloud',
    ko: '클라우드 장애',
    isMixed: true,
  },
  partition: { section: 'network', en: 'Partition the network', ko: '네트워크 분할' },
  degrade: {
    section: 'network',
    en: 'Degrade the network',
    ko: '네트워크 품질 낮추기',
    isMixed: true,
  },
  cutWire: { section: 'network', en: 'Cut a link', ko: '링크 끊기' },
  isolate: { section: 'network', en: 'Isolate a machine', ko: '머신 고립' },
  cutZones: { section: 'network', en: 'Cut a zone off', ko: '영역 끊기' },

  restart: { section: 'repair', en: 'Start', ko: '시작' },
  restoreManifest: { section: 'repair', en: 'Put a manifest back', ko: '매니페스트 되돌리기' },
  startUnit: {
    section: 'repair',
    en: 'Start kubelet or containerd',
    ko: 'kubelet·containerd 시작',
    isMixed: true,
  },
  resume: { section: 'repair', en: 'Resume', ko: '재개' },
  powerOn: { section: 'repair', en: 'Turn a zone on', ko: '영역 켜기' },
  heal: { section: 'repair', en: 'Heal the network', ko: '네트워크 복구' },
  reconnectWire: { section: 'repair', en: 'Reconnect a link', ko: '링크 다시 연결' },
  reconnect: { section: 'repair', en: 'Reconnect a machine', ko: '머신 다시 연결' },
  untaint: { section: 'repair', en: 'Untaint', ko: '테인트 제거', isMixed: true },
  uncordon: { section: 'repair', en: 'Uncordon', ko: '스케줄링 풀기' },
  recoverProgram: { section: 'repair', en: 'Fix a program', ko: '프로그램 고치기' },
  repairCloud: { section: 'repair', en: 'Restore the cloud', ko: '클라우드 복구', isMixed: true },
} as const satisfies Record<string, MenuItem>;

export type MenuItemName = keyof typeof MENU_ITEMS;

export const menuTexts = {
  en: {
    change: 'Change',
    break: 'Break',
    apply: 'Apply a manifest…',
    draw: 'Draw a partition',
    openNode: 'Look inside',
    back: 'Back',
    filter: 'Filter by name',
    noMatch: 'Nothing matches.',
    more: (count: number) => `${count} more. Type a name to find them.`,
    actions: 'Actions',
    moreActions: 'More actions',
  },
  ko: {
    change: '바꾸기',
    break: '고장 내기',
    apply: '매니페스트 적용…',
    draw: '선을 그어 분할',
    openNode: '내부 보기',
    back: '뒤로',
    filter: '이름으로 찾기',
    noMatch: '맞는 것이 없어요.',
    more: (count: number) => `${count}개가 더 있어요. 이름을 입력해 찾으세요.`,
    moreActions: '다른 동작',
    actions: '할 수 있는 일',
  },
};
