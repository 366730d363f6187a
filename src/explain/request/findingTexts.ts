/** English and Korean sentences that describe the result of each API server stage for a request. */

import { formatCount } from '../../sim/base/text/plural';
import type { RequestTrace } from '../../sim/cluster/inspection/apiserver/traceBuilder';

const en = {
  handler: 'Resource handler',
  idle: 'Nothing to do.',
  passed: 'Passed.',
  rejected: 'The request was rejected here.',
  answered: 'This path has its own handler.',
  relayed: 'Passed on to the pod’s kubelet.',
  waitsFor: (name: string) => (name ? `Waiting for ${name}.` : 'The request waits here.'),
  identified: (user: string) => `The user is ${user}.`,
  unidentified: 'The user is unknown.',
  impersonates: (user: string) => `The request continues as ${user}.`,
  permission: (user: string, { verb, resource, namespace }: RequestTrace, isAllowed: boolean) =>
    `${user ? `${user} may` : 'May'} ${isAllowed ? '' : 'not '}${verb} ${resource}${namespace && ` in ${namespace}`}.`,
  ownBindings: (count: number): string =>
    count > 0 ? 'What this user may do here:' : 'Only the built-in group bindings apply here.',
  rejectedBy: (plugin: string) => `${plugin} rejected the request.`,
  mutated: (count: number) =>
    `${count === 0 ? 'No plugin' : formatCount(count, 'plugin')} changed the object.`,
  valid: 'All fields are valid.',
  invalid: (count: number) => `The object breaks ${formatCount(count, 'rule')}.`,
  admitted: 'No plugin objected.',
  read: 'Read from the watch cache or etcd.',
  dryRun: 'A dry run stores nothing.',
  deleted: 'The deletion was accepted.',
  handled: 'The request was carried out.',
  unchanged: 'Nothing changed, so nothing was written.',
  stored: 'etcd stored the object.',
  storageErrors: {
    AlreadyExists: 'The name is taken.',
    NotFound: 'There is no such object.',
    Conflict: 'It conflicts with the stored object.',
  } as Readonly<Record<string, string>>,
  asSent: 'The request as sent',
  atStage: (kind: string) => `The ${kind} at this stage`,
  whyRejected: 'Why it was rejected',
  changedBy: 'set by',
  omitted: 'Some added fields are left out.',
  authors: {
    request: ['this request', 'The client asked for this change.'],
    defaults: ['default', 'The API server fills in this default when it decodes the object.'],
    strategy: ['API server', 'The API server sets this field itself, just before validation.'],
  } as Readonly<Record<string, readonly [name: string, why: string]>>,
  setByPlugin: (plugin: string) => `${plugin} set this field in mutating admission.`,
};

const ko: typeof en = {
  handler: '리소스 핸들러',
  idle: '할 일이 없어요.',
  passed: '통과했어요.',
  rejected: '여기서 요청을 거부했어요.',
  answered: '이 경로의 전용 핸들러가 처리했어요.',
  relayed: '파드의 kubelet에 전달했어요.',
  waitsFor: (name) => (name ? `${name} 응답을 기다려요.` : '요청이 여기서 기다려요.'),
  identified: (user) => `${user} 사용자예요.`,
  unidentified: '사용자를 확인하지 못했어요.',
  impersonates: (user) => `이제 ${user} 사용자의 요청이에요.`,
  permission: (user, { verb, resource, namespace }, isAllowed) =>
    `${user && `${user}에게 `}${namespace && `${namespace}의 `}${resource} ${verb} 권한이 ${isAllowed ? '있어요' : '없어요'}.`,
  ownBindings: (count) =>
    count > 0 ? '이 사용자가 여기서 가진 권한:' : '여기에는 기본 그룹 바인딩만 적용돼요.',
  rejectedBy: (plugin) => `${plugin} 플러그인이 거부했어요.`,
  mutated: (count) =>
    count > 0 ? `플러그인 ${count}개가 오브젝트를 바꿨어요.` : '오브젝트를 바꾼 플러그인이 없어요.',
  valid: '모든 필드가 유효해요.',
  invalid: (count) => `규칙 ${count}개에 어긋나요.`,
  admitted: '거부한 플러그인이 없어요.',
  read: '감시 캐시나 etcd에서 읽었어요.',
  dryRun: 'dry run이라서 저장하지 않아요.',
  deleted: '삭제 요청을 받아들였어요.',
  handled: '요청을 처리했어요.',
  unchanged: '바뀐 내용이 없어서 쓰지 않았어요.',
  stored: 'etcd가 오브젝트를 저장했어요.',
  storageErrors: {
    AlreadyExists: '같은 이름이 이미 있어요.',
    NotFound: '그런 오브젝트가 없어요.',
    Conflict: '저장된 오브젝트와 충돌해요.',
  },
  asSent: '보낸 요청',
  atStage: (kind) => `이 단계의 ${kind}`,
  whyRejected: '거부된 이유',
  changedBy: '설정한 주체',
  omitted: '추가된 필드 일부는 생략했어요.',
  authors: {
    request: ['이 요청', '클라이언트가 요청한 변경이에요.'],
    defaults: ['기본값', 'API 서버가 오브젝트를 디코딩할 때 채우는 기본값이에요.'],
    strategy: ['API 서버', 'API 서버가 요청 검증 직전에 직접 설정하는 필드예요.'],
  },
  setByPlugin: (plugin) => `변형 어드미션에서 ${plugin} 플러그인이 설정한 필드예요.`,
};

export const findingTexts = { en, ko };
export type FindingTexts = typeof en;
