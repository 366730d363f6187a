/** The texts of the sequence diagram. */

export const followTexts = {
  en: {
    title: (name: string) => `Sequence diagram: ${name}`,
    caption: (name: string) => `Sequence diagram of ${name}. Choose a row to go to its time.`,
    back: 'Back',
    showStatus: (count: number) => `Show workload status updates (${count})`,
    somePods: (shown: number, total: number) =>
      `Showing the first and the latest pods: ${shown} of ${total}. Follow a pod to see another one.`,
    omitted: (count: number) => `Writes left out of the middle: ${count}.`,
    empty: 'This run has no write to this object. Check its kind, namespace and name.',
    diff: 'Change in etcd',
    moreLines: (count: number) => `… ${count} more (choose the row to show all)`,
    keyRemoved: 'The key is deleted.',
    revision: (revision: number) => `revision ${revision}`,
    describeWatch: (event: string) => `Watch event: ${event}.`,
    describeRequest: (request: string) => `Request: ${request}.`,
  },
  ko: {
    title: (name: string) => `시퀀스 다이어그램: ${name}`,
    caption: (name: string) => `${name}의 시퀀스 다이어그램. 행을 고르면 그 시각으로 이동해요.`,
    back: '뒤로',
    showStatus: (count: number) => `워크로드 상태 갱신 보기(${count}개)`,
    somePods: (shown: number, total: number) =>
      `파드 ${total}개 중 처음과 최근의 ${shown}개만 보여요. 다른 파드는 따로 따라가 보세요.`,
    omitted: (count: number) => `중간의 쓰기 ${count}개는 생략했어요.`,
    empty:
      '이 실행에는 이 오브젝트에 대한 쓰기가 없어요. 종류, 네임스페이스, 이름을 확인해 주세요.',
    diff: 'etcd에서 바뀐 내용',
    moreLines: (count: number) => `… ${count}줄 더 있음(행을 고르면 모두 표시)`,
    keyRemoved: '키가 삭제돼요.',
    revision: (revision: number) => `리비전 ${revision}`,
    describeWatch: (event: string) => `감시 이벤트: ${event}.`,
    describeRequest: (request: string) => `요청: ${request}.`,
  },
};
