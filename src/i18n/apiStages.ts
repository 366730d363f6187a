/** The names of the API server's stages. Every picture and sentence takes them from here. */

import type { RequestStage } from '../sim/control-plane/apiserver/types';
import type { Lang } from './text';

export const API_STAGE_NAMES: Readonly<Record<Lang, Readonly<Record<RequestStage, string>>>> = {
  en: {
    cors: 'CORS',
    authentication: 'Authentication',
    audit: 'Audit',
    impersonation: 'Impersonation',
    fairness: 'Priority and fairness',
    authorization: 'Authorization',
    routing: 'Routing',
    negotiation: 'Content negotiation',
    decoding: 'Decoding',
    naming: 'Name check',
    mutation: 'Mutating admission',
    validation: 'Validation',
    admission: 'Validating admission',
    storage: 'Storage',
    reading: 'Read',
    answered: 'Response',
  },
  ko: {
    cors: 'CORS',
    authentication: '인증',
    audit: '감사',
    impersonation: '사용자 가장',
    fairness: '우선순위와 공정성',
    authorization: '인가',
    routing: '라우팅',
    negotiation: '콘텐츠 협상',
    decoding: '디코딩',
    naming: '이름 확인',
    mutation: '변형 어드미션',
    validation: '요청 검증',
    admission: '검증 어드미션',
    storage: '저장',
    reading: '읽기',
    answered: '응답',
  },
};
