/**
 * The labels in the lesson figure that shows which pods a ReplicaSet's selector matches. A key that
 * ends in `Why` is the explanation that a click shows.
 */

const en = {
  setWhy: 'The desired number of pods, and the labels by which they are found.',
  controllerWhy: 'The controller compares only the number of matching pods with replicas.',
  equal: (count: number) => `${count} = ${count}: nothing to do`,
  question: 'What will it do?',
  counting: 'counting…',
  created: (has: number, wants: number) => `counted ${has}, so created ${wants - has}`,
  deleted: (has: number, wants: number) => `counted ${has}, so deleted ${has - wants}`,
  counted: (count: number, selector: string) => `Counted: ${count} with ${selector}`,
  ready: (count: number) => `${count} ready`,
  countedWhy: 'Every pod that has the selector’s labels counts, ready or not.',
  notCounted: 'Not counted',
  removed: 'Deleted',
  notCountedWhy: 'These pods lack a label of the selector, or are being deleted.',
  matches: 'The selector asks for this label.',
  ignored: 'The selector does not ask for this label.',
  crashing: 'crashing',
  starting: 'starting',
  isReady: 'ready',
  surplus: 'deleted: one too many',
  gone: 'deleted with its logs',
  pods: (count: number) => (count === 1 ? '1 pod' : `${count} pods`),
  empty: 'empty',
  nodeWhy: 'A node only runs pods. The ReplicaSet controller neither counts nor creates nodes.',
};

export type CountTexts = typeof en;

const ko: CountTexts = {
  setWhy: '의도한 파드 수와, 파드를 찾을 때 쓰는 레이블이 적혀 있어요.',
  controllerWhy: '컨트롤러는 레이블이 맞는 파드의 개수만 replicas와 비교해요.',
  equal: (count) => `${count} = ${count}: 할 일 없음`,
  question: '어떻게 할까요?',
  counting: '세는 중…',
  created: (has, wants) => `${has}개뿐이라 ${wants - has}개 생성`,
  deleted: (has, wants) => `${has}개라서 ${has - wants}개 삭제`,
  counted: (count, selector) => `집계 대상: ${selector} ${count}개`,
  ready: (count) => `${count}개 준비됨`,
  countedWhy: '셀렉터의 레이블만 있으면 준비되지 않은 파드도 세어요.',
  notCounted: '집계 제외',
  removed: '삭제된 파드',
  notCountedWhy: '셀렉터의 레이블이 없거나 삭제 중인 파드예요.',
  matches: '셀렉터가 찾는 레이블이에요.',
  ignored: '셀렉터가 찾지 않는 레이블이에요.',
  crashing: '고장',
  starting: '시작 중',
  isReady: '준비됨',
  surplus: '개수가 넘쳐 삭제됨',
  gone: '로그와 함께 삭제됨',
  pods: (count) => `파드 ${count}개`,
  empty: '비어 있음',
  nodeWhy: '노드는 파드를 실행할 뿐이에요. 레플리카셋 컨트롤러는 노드를 세지도 만들지도 않아요.',
};

export const countTexts = { en, ko };
