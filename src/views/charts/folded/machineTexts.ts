/** The words of one simplified statechart. The controllers' differ mainly in what they do, and when. */

import { nameController } from '../../../actions/controllerSwitches';
import type { Lang } from '../../../i18n/text';
import type { FoldedChartId } from '../../../sim/kube/contract/foldedChart';
import { controllerJobTexts } from '../../cards/controllerJobTexts';
import { type FoldedTexts, foldedTexts } from './foldedTexts';

export interface MachineTexts extends Omit<FoldedTexts, 'titles'> {
  /** From the longest to the shortest. */
  readonly titles: readonly string[];
}

type Words = Pick<MachineTexts, 'states' | 'edges'>;
type Act = readonly [name: string, shortName: string, condition: string];

export const REQUEST_TEXTS: Readonly<Record<Lang, Words & Pick<MachineTexts, 'titles'>>> = {
  en: {
    titles: ['This request'],
    states: {
      authenticate: ['The server finds out who asks. It answers 401 if it cannot.', 'Authenticate'],
      authorize: [
        'It looks for a rule that allows the request. It answers 403 without one.',
        'Authorize',
      ],
      admit: [
        'It completes the object, validates it, and applies the cluster’s policies.',
        'Admit',
      ],
      store: [
        'It writes the object to etcd, or reads what was asked for.',
        'Store or read',
        'Store',
      ],
    },
    edges: {
      'authenticate>authorize': 'it has a name for the sender',
      'authorize>admit': 'a write is allowed',
      'authorize>store': 'a read is allowed',
      'admit>store': 'no rule rejects it',
      'store>admit': 'another write came first',
    },
  },
  ko: {
    titles: ['이 요청'],
    states: {
      authenticate: ['누가 요청했는지 알아내요. 알 수 없으면 401로 응답해요.', '인증'],
      authorize: ['요청을 허용하는 규칙을 찾아요. 없으면 403으로 응답해요.', '인가'],
      admit: ['오브젝트를 채우고 검증한 뒤 클러스터의 정책을 적용해요.', '어드미션'],
      store: ['오브젝트를 etcd에 쓰거나, 요청받은 것을 읽어요.', '저장 또는 읽기', '저장'],
    },
    edges: {
      'authenticate>authorize': '보낸 쪽의 이름을 정함',
      'authorize>admit': '쓰기 허용',
      'authorize>store': '읽기 허용',
      'admit>store': '거부 없음',
      'store>admit': '다른 쓰기가 먼저 옴',
    },
  },
};

export const RECONCILE_TEXTS: Readonly<Record<Lang, Words>> = {
  en: {
    states: {
      wait: [
        'It waits for a change to its objects, or for its next period.',
        'Wait for a change',
        'Wait',
      ],
      compare: ['It compares what it knows with what is asked for.', 'Compare'],
      status: ['It writes down what it has found.', 'Record the result', 'Record'],
    },
    edges: {
      'wait>compare': 'something changes',
      'compare>wait': 'nothing to do',
      'compare>status': 'nothing to change now',
    },
  },
  ko: {
    states: {
      wait: ['맡은 오브젝트의 변경이나 다음 주기를 기다려요.', '변경 기다리기', '대기'],
      compare: ['알고 있는 현재 상태를 의도한 상태와 비교해요.', '비교'],
      status: ['알아낸 것을 기록해요.', '결과 기록', '기록'],
    },
    edges: {
      'wait>compare': '변경 발생',
      'compare>wait': '할 일 없음',
      'compare>status': '지금은 바꿀 것 없음',
    },
  },
};

const ACTS = {
  deployment: {
    en: ['Scale ReplicaSets', 'Scale', 'a count or the version differs'],
    ko: ['레플리카셋 조정', '조정', '개수나 버전이 다름'],
  },
  garbageCollector: {
    en: ['Delete it', 'Delete', 'its owner is gone'],
    ko: ['삭제', '삭제', '소유자가 사라짐'],
  },
  endpointSlice: {
    en: ['Write the list', 'Write', 'the pods differ from the list'],
    ko: ['목록 고치기', '수정', '파드가 목록과 다름'],
  },
  cronJob: {
    en: ['Create a Job', 'Create', 'a run is due'],
    ko: ['잡 생성', '생성', '실행할 때가 됨'],
  },
  job: {
    en: ['Create or delete pods', 'Adjust', 'too few or too many run'],
    ko: ['파드 생성 또는 삭제', '조정', '파드가 모자라거나 남음'],
  },
  statefulSet: {
    en: ['Create or delete a pod', 'Adjust', 'the next pod is not as it should be'],
    ko: ['파드 하나 생성 또는 삭제', '조정', '다음 파드가 의도와 다름'],
  },
  binder: {
    en: ['Bind or provision', 'Bind', 'the claim can get a volume'],
    ko: ['바인딩 또는 프로비저닝', '바인딩', '클레임에 줄 볼륨이 있음'],
  },
  protection: {
    en: ['Change the finalizer', 'Change', 'it is new, or deleted and free'],
    ko: ['파이널라이저 변경', '변경', '새 볼륨이거나 삭제해도 됨'],
  },
  namespace: {
    en: ['Delete its contents', 'Delete', 'it is being deleted'],
    ko: ['안의 오브젝트 삭제', '삭제', '삭제 중임'],
  },
  serviceAccount: {
    en: ['Create the account', 'Create', 'it is missing'],
    ko: ['어카운트 생성', '생성', '어카운트가 없음'],
  },
  node: {
    en: ['Mark or taint', 'Mark', 'a node needs attention'],
    ko: ['표시 또는 테인트', '표시', '살펴야 할 노드가 있음'],
  },
  service: {
    en: ['Call the provider', 'Call', 'a load balancer is due or left over'],
    ko: ['공급자 호출', '호출', '로드밸런서가 필요하거나 남음'],
  },
  cloudNode: {
    en: ['Ask the provider', 'Ask', 'the Node lacks facts'],
    ko: ['공급자에 묻기', '조회', '노드에 정보가 필요함'],
  },
  cloudNodeLifecycle: {
    en: ['Ask the provider', 'Ask', 'a node is not Ready'],
    ko: ['공급자에 묻기', '조회', 'Ready가 아닌 노드가 있음'],
  },
  route: {
    en: ['Call the provider', 'Call', 'a route is missing or left over'],
    ko: ['공급자 호출', '호출', '라우트가 없거나 남음'],
  },
} satisfies Partial<Record<FoldedChartId, Record<Lang, Act>>>;

export function getFoldedTexts(machine: FoldedChartId, lang: Lang): MachineTexts {
  const common = foldedTexts[lang];
  const addWords = (titles: readonly string[], { states, edges }: Words): MachineTexts => ({
    ...common,
    titles,
    states: { ...common.states, ...states },
    edges: { ...common.edges, ...edges },
  });
  if (machine === 'raft' || machine === 'replicaSet' || machine === 'scheduling')
    return { ...common, titles: common.titles[machine] };
  if (machine === 'request') return addWords(REQUEST_TEXTS[lang].titles, REQUEST_TEXTS[lang]);
  const controller = machine === 'cloudNodeLifecycle' ? 'cloudNode' : machine;
  const title = nameController(controller)[lang].replace(/^t/, 'T');
  const titles = [
    title,
    title.replace(/^The /, ''),
    title.replace(/^The | (controller|컨트롤러)$/g, ''),
  ];
  if (machine === 'replication') return { ...common, titles };
  const [name, shortName, condition] = ACTS[machine][lang];
  const { states, edges } = RECONCILE_TEXTS[lang];
  return addWords(titles, {
    states: {
      ...states,
      act: [controllerJobTexts[lang][controller], name ?? '', shortName ?? ''],
    },
    edges: { ...edges, 'compare>act': condition ?? '' },
  });
}
