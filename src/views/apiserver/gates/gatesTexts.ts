/** The words in the picture of the API server's gates, and on their cards. */

import { MAX_PODS } from '../../../actions/gateActions';

const en = {
  caption: 'A request on its way through the API server’s gates',
  questions: {
    authentication: 'Who are you?',
    authorization: 'May you?',
    mutation: 'Add anything?',
    validation: 'Is it valid?',
    admission: 'Within policy?',
  },
  rules: {
    authentication: 'Knows Bob’s token',
    authorization: 'Bob may create pods',
    mutation: 'Add a default CPU request',
    validation: 'Allow privileged',
    admission: `At most ${MAX_PODS} pods`,
  },
  senders: {
    bob: 'Bob',
    you: 'You',
    stranger: 'Wrong token',
    anonymous: 'Anonymous',
    page: 'Web page',
    controller: 'Controller',
  },
  asks: {
    pod: 'create a pod',
    privileged: 'create a privileged pod',
    invalid: 'create an invalid pod',
    list: 'list the pods',
  },
  subjects: { Pod: 'Pod', Scale: 'Scale', PodList: 'List pods', Delete: 'Delete pod' },
  defaults: 'defaults',
  who: 'Who asks',
  what: 'For what',
  asksTo: 'asks to',
  send: 'Send',
  waits: 'Waits…',
  entrance: 'Entrance',
  toWatchers: (names: string) => `to ${names}`,
  store: 'etcd keeps what has passed every gate. Only the API server talks to it.',
  jobs: {
    entrance:
      'Clients connect here over TLS. They must reach its address, and trust its certificate.',
    authentication: 'It finds out who asks, by a certificate or by a token from --token-auth-file.',
    authorization: 'It looks for a role that lets this user do this.',
    mutation: 'Defaults and admission plugins complete the object.',
    validation: 'It checks each field by the rules of its kind, and by --allow-privileged.',
    admission: 'Admission plugins apply this cluster’s own rules, the quota last.',
  },
  none: 'none',
  certificate: 'Certificate',
  signed: 'signed by the cluster’s CA',
  selfSigned: 'self-signed, in --cert-dir',
};

const ko: typeof en = {
  caption: 'API 서버의 관문을 지나는 요청',
  questions: {
    authentication: '누구인가요?',
    authorization: '권한이 있나요?',
    mutation: '채울 것은?',
    validation: '올바른가요?',
    admission: '정책에 맞나요?',
  },
  rules: {
    authentication: 'Bob의 토큰을 앎',
    authorization: 'Bob에게 파드 생성 허용',
    mutation: '기본 CPU 요청 추가',
    validation: '특권 파드 허용',
    admission: `파드 최대 ${MAX_PODS}개`,
  },
  senders: {
    bob: 'Bob',
    you: '나',
    stranger: '틀린 토큰',
    anonymous: '익명',
    page: '웹 페이지',
    controller: '컨트롤러',
  },
  asks: {
    pod: '파드 생성',
    privileged: '특권 파드 생성',
    invalid: '잘못된 파드 생성',
    list: '파드 목록 조회',
  },
  subjects: { Pod: '파드', Scale: '개수 조정', PodList: '파드 목록', Delete: '파드 삭제' },
  defaults: '기본값',
  who: '요청하는 쪽',
  what: '요청 내용',
  asksTo: '의 요청:',
  send: '보내기',
  waits: '대기 중…',
  entrance: '입구',
  toWatchers: (names) => `${names}에 알림`,
  store: '관문을 모두 지난 것만 etcd에 저장돼요. etcd와 통신하는 것은 API 서버뿐이에요.',
  jobs: {
    entrance: '클라이언트가 TLS로 접속하는 곳이에요. 주소에 닿고 인증서를 믿을 수 있어야 해요.',
    authentication: '인증서나 --token-auth-file의 토큰으로 누가 요청했는지 알아내요.',
    authorization: '이 사용자에게 이 일을 허용하는 역할을 찾아요.',
    mutation: '기본값과 어드미션 플러그인이 오브젝트를 채워요.',
    validation: '종류별 규칙과 --allow-privileged에 따라 필드를 하나씩 검사해요.',
    admission: '어드미션 플러그인이 이 클러스터만의 규칙을 적용해요. 쿼터가 마지막이에요.',
  },
  none: '없음',
  certificate: '인증서',
  signed: '클러스터 CA가 서명',
  selfSigned: '--cert-dir에서 자체 서명',
};

export const gatesTexts = { en, ko };
