/** English and Korean texts of the dialog about an app's calls. */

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
};

export function useCallTexts(): typeof en {
  return { en, ko }[useOrreryState(({ view }) => view.lang)];
}
