/** What is wrong with a Service's spec, as clauses that captions and a command's steps both include. */

import type { ServiceSpecFault } from '../../diagnosis/services/specFaults';
import type { LocalizedText } from '../../i18n/text';

export const SERVICE_FAULT_TEXTS = {
  selectsNothing: {
    en: 'the selector {name} matches no pod',
    ko: '{name} 셀렉터에 맞는 파드가 없어서',
  },
  portClosed: {
    en: 'the pods do not listen on port {name}',
    ko: '파드가 {name}번 포트에서 요청을 받지 않아서',
  },
  portUnnamed: {
    en: 'the pods declare no port named {name}',
    ko: '파드에 이름이 {name}인 포트가 없어서',
  },
  foreignBalancer: {
    en: 'the load balancer class {name} has no controller',
    ko: '{name} 로드밸런서 클래스를 맡은 컨트롤러가 없어서',
  },
  noProvider: {
    en: 'the cluster has no cloud provider',
    ko: '클러스터에 클라우드 공급자가 없어서',
  },
} as const satisfies Record<ServiceSpecFault['kind'], LocalizedText>;
