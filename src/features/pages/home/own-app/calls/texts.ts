/** English and Korean texts about an app's calls. */

import { useOrreryState } from '../../../../../hooks/useOrrery';

const en = {
  open: (amount: number) => `Calls (${amount})`,
  title: 'Calls between your pods',
  about:
    'A workload is assumed to call each Service that it names, and to fail its users if that call fails. Manifests cannot say if that is so.',
  none: 'No workload names a Service in its commands, environment, ConfigMaps or Secrets.',
  describe: (from: string, to: string) => `${from} calls ${to}`,
  modes: { required: 'Required', optional: 'Optional', none: 'No call' },
  workload: 'Workload',
  service: 'Service',
  add: 'Add call',
  noSuchService: (from: string, name: string, namespace: string) =>
    `${from} calls ${name}, but the namespace ${namespace} has no such Service.`,
  meant: (host: string) => `Write ${host} if you mean that one, or remove the call under Calls.`,
  outside: (names: string) =>
    `No file has these Services that your pods name, so they are taken to run elsewhere and answer: ${names}`,
};

const ko: typeof en = {
  open: (amount) => `호출 ${amount}개`,
  title: '파드 사이의 호출',
  about:
    '워크로드가 이름을 적어 둔 서비스를 호출하고, 그 호출이 실패하면 사용자 요청도 실패한다고 가정해요. 매니페스트만으로는 정말 그런지 알 수 없어요.',
  none: '명령, 환경 변수, 컨피그맵, 시크릿에 서비스 이름을 적은 워크로드가 없어요.',
  describe: (from, to) => `${from}에서 ${to} 호출`,
  modes: { required: '꼭 필요함', optional: '없어도 됨', none: '호출 안 함' },
  workload: '워크로드',
  service: '서비스',
  add: '호출 추가',
  noSuchService: (from, name, namespace) =>
    `${from}에서 ${name} 서비스를 호출하지만, ${namespace} 네임스페이스에는 그런 서비스가 없어요.`,
  meant: (host) => `${host} 서비스를 뜻한다면 그렇게 적고, 아니면 ‘호출’에서 이 호출을 빼 주세요.`,
  outside: (names) =>
    `파드에 적힌 다음 서비스는 파일에 없어서, 다른 곳에서 실행 중이고 응답한다고 가정해요: ${names}`,
};

export const CALL_TEXTS = { en, ko } as const;

export function useCallTexts(): typeof en {
  return CALL_TEXTS[useOrreryState(({ view }) => view.lang)];
}
