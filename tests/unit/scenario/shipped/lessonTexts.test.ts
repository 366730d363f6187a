import { expect, test } from 'vitest';
import { findAvoidedWords, findParticleErrors, findTextProblems } from './lessonRules';
import { SHIPPED } from './shipped';

test.each(SHIPPED.map((scenario) => [scenario.id, scenario] as const))(
  'the text of %s is short, complete in both languages, and has the right particles',
  (_id, scenario) => {
    expect(findTextProblems(scenario)).toEqual([]);
  },
);

test.each([
  ['x=1가 커밋돼요.', 1],
  ['`x=1`를 써요.', 1],
  ['e3로 가요.', 1],
  ['n2과 n1와', 2],
  ['{id}가 리더예요.', 1],
  ['{id}로는 못 가요.', 1],
  ['{id:이/를} 리더예요.', 1],
  ['x=1이 e1로, x=2가 e3으로 가요. 3가지예요. {id:이/가} {count}개예요.', 0],
])('"%s" has %i particle errors', (text, count) => {
  expect(findParticleErrors(text)).toHaveLength(count);
});

test.each([
  ['Nobody hears it.', 2],
  ['cordon된 노드에서 상점의 request를 워치해요.', 4],
  ['통제(cordon)된 노드를 uncordon하고 요청량(request)을 감시(watch)해요.', 0],
  ['controller-manager가 5 s 동안 요청한 상태를 상태 차트에 그려요.', 4],
  ['목표 3, 현재 2. 쇼핑몰 서버는 422 대 409점이에요.', 3],
  ['kube-controller-manager가 5초 동안 의도한 상태를 봐요. 422점 대 409점, 5 ms 뒤.', 0],
  ['존마다 라벨이 있어요.', 2],
  ['The error is `connection refused`, and CP stands for consistency.', 0],
  ['기존 파드가 존재하는지 확인해 보세요.', 0],
])('"%s" has %i words to avoid', (text, count) => {
  expect(findAvoidedWords(text)).toHaveLength(count);
});
