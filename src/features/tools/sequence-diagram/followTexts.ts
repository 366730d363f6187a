/** The texts of the sequence diagram. */

export const followTexts = {
  en: {
    title: (name: string) => `Sequence diagram: ${name}`,
    somePods: (shown: number, total: number) =>
      `Showing the first and the latest pods: ${shown} of ${total}.`,
    omitted: (count: number) => `Writes left out of the middle: ${count}.`,
    empty: 'This run has no write to this object.',
    diff: 'Change in etcd',
    moreLines: (count: number) => `… ${count} more lines`,
    keyRemoved: 'The key is deleted.',
    revision: (revision: number) => `revision ${revision}`,
  },
  ko: {
    title: (name: string) => `시퀀스 다이어그램: ${name}`,
    somePods: (shown: number, total: number) =>
      `파드 ${total}개 중 처음과 최근의 ${shown}개만 보여요.`,
    omitted: (count: number) => `중간의 쓰기 ${count}개는 생략했어요.`,
    empty: '이 실행에는 이 오브젝트에 대한 쓰기가 없어요.',
    diff: 'etcd에서 바뀐 내용',
    moreLines: (count: number) => `… ${count}줄 더 있음`,
    keyRemoved: '키가 삭제돼요.',
    revision: (revision: number) => `리비전 ${revision}`,
  },
};
