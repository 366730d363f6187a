/** Says at which call between pods the users' requests fail. */

import type { Status } from '../../diagnosis/clusterStatus';
import { getName } from '../../diagnosis/instances';
import { findCallFault } from '../../diagnosis/services/calls';
import { addClause, defineSentences } from '../wording/sentences';
import { fitsCaption } from '../wording/stopTexts';
import type { EndingLine } from './types';

const buildSentence = defineSentences('call', 'ink', {
  noReadyPod: {
    en: 'Users fail: {from} cannot reach {to}, which has no ready pod.',
    ko: '{to}에 준비된 파드가 없어서 {from}의 호출과 사용자 요청이 실패해요.',
  },
  noService: {
    en: 'Users fail: {from} cannot reach {to}, because that Service does not exist.',
    ko: '{to} 서비스가 없어서 {from}의 호출과 사용자 요청이 실패해요.',
  },
  noPort: {
    en: 'Users fail: {from} calls {to} on port {port}, which that Service lacks.',
    ko: '{from:이/가} {to} 서비스에 없는 {port}번 포트를 호출해서 사용자 요청이 실패해요.',
  },
  deadEndpoint: {
    en: 'Users fail: {from} calls {to}, which lists a pod that does not run.',
    ko: '{to} 목록에 멈춘 파드가 있어서 {from}의 호출과 사용자 요청이 실패해요.',
  },
  noAnswer: {
    en: 'Users fail: {from} gets no answer from a pod of {to}.',
    ko: '{to}의 파드가 응답하지 않아서 {from}의 호출과 사용자 요청이 실패해요.',
  },
  assumed: {
    en: 'It is assumed to need this call.',
    ko: '꼭 필요한 호출이라고 가정했어요.',
  },
  assumedBriefly: { en: '(Assumed.)', ko: '(가정)' },
});

export function describeCallFault(status: Status): EndingLine | null {
  const fault = findCallFault(status);
  if (fault === null) return null;
  const said = buildSentence(fault.reason, {
    port: fault.port,
    from: getName(fault.from),
    to: getName(fault.to),
  });
  const whole = addClause(said, buildSentence('assumed'));
  return {
    kind: 'rest',
    sentence: fitsCaption(whole) ? whole : addClause(said, buildSentence('assumedBriefly')),
    subjects: [],
  };
}
