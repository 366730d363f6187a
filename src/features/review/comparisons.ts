/** The summaries' comparison tables. Each cell is the answer that a question's run gave. */

import type { LocalizedText } from '../../i18n/text';
import { COMPONENTS } from './questions/failures';
import { QUESTIONS, type Question } from './questions/questionBank';
import { MEMBER_COUNTS, STORES } from './questions/replication';
import { PLACEMENT_RULES } from './questions/scheduling';
import { text } from './questions/topic';
import { WORKLOAD_KINDS } from './questions/workloads';

interface Column {
  readonly name: LocalizedText;
  /** Words a cell as a clause, for search. `answer` is its label. */
  readonly describe: (answer: LocalizedText) => LocalizedText;
}

interface Row {
  readonly name: LocalizedText;
  /** Begins the sentence that the cells' clauses complete. */
  readonly lead: LocalizedText;
  /** Sums up the cells, in a last column. */
  readonly conclusion?: string;
  /** Undefined where the case cannot occur. */
  readonly cells: readonly (Question | undefined)[];
}

export interface Comparison {
  readonly title: LocalizedText;
  readonly chapters: readonly string[];
  readonly rowHeading: LocalizedText;
  readonly columns: readonly Column[];
  readonly conclusionHeading?: LocalizedText;
  readonly rows: readonly Row[];
  /** More words that search finds its rows by. */
  readonly subject: string;
}

function row(name: LocalizedText, lead: LocalizedText, ids: readonly string[]): Row {
  return { name, lead, cells: ids.map((id) => QUESTIONS.find((question) => question.id === id)) };
}

function yesNo(name: LocalizedText, yes: LocalizedText, no: LocalizedText): Column {
  return { name, describe: ({ en }) => (en === 'Yes' ? yes : no) };
}

// biome-ignore format: a table, one line for each case
const STAGES = [
  ['Authentication', '인증', 'an unknown token', '알 수 없는 토큰', 'status/stranger/80/5/shop'],
  ['Authorization', '인가', 'a missing permission', '권한 없음', 'status/reader/80/5/shop'],
  ['Mutating admission', '변형 어드미션', 'an unknown ServiceAccount', '없는 서비스어카운트', 'admission/robot/80'],
  ['Validation', '요청 검증', 'an invalid field', '잘못된 필드', 'status/writer/80000/5/shop'],
  ['Validating admission', '검증 어드미션', 'an exceeded quota', '쿼터 초과', 'status/writer/80/1/shop'],
  ['Storage', '저장', 'a name that is taken', '이미 있는 이름', 'status/writer/80/5/web'],
  ['Storage', '저장', 'a new, valid object', '올바른 새 오브젝트', 'status/writer/80/5/shop'],
] as const;

const KOREAN_NAMES: Readonly<Record<string, string>> = {
  'kube-apiserver': 'API 서버',
  'kube-controller-manager': '컨트롤러 매니저',
  'kube-scheduler': '스케줄러',
};

const FAILURE_COUNTS = [1, 2, 3, 4];

export const COMPARISONS: readonly Comparison[] = [
  {
    title: text('What works when a component is down', '컴포넌트가 멈춰도 되는 일'),
    chapters: ['overview', 'kubeadm'],
    subject: '',
    rowHeading: text('Down', '멈춘 컴포넌트'),
    columns: [
      yesNo(
        text('kubectl writes', 'kubectl 쓰기'),
        text('kubectl works', 'kubectl은 동작해요'),
        text('kubectl cannot write', 'kubectl로 변경할 수 없어요'),
      ),
      yesNo(
        text('Replicas are created', '레플리카 생성'),
        text('replicas are created', '레플리카는 생성돼요'),
        text('no replicas are created', '레플리카가 생성되지 않아요'),
      ),
      yesNo(
        text('New pods get a node', '새 파드 배치'),
        text('new pods get a node', '새 파드는 배치돼요'),
        text('no new pod gets a node', '새 파드가 배치되지 않아요'),
      ),
      yesNo(
        text('Running pods answer', '기존 파드 응답'),
        text('running pods still answer', '실행 중인 파드는 계속 응답해요'),
        text('running pods do not answer', '실행 중인 파드가 응답하지 않아요'),
      ),
    ],
    rows: Object.keys(COMPONENTS).map((name) =>
      row(
        text(name),
        text(`If ${name} is down,`, `${KOREAN_NAMES[name] ?? name} 장애 중에는`),
        ['write', 'create', 'schedule', 'serve'].map((check) => `outage/${name}/${check}`),
      ),
    ),
  },
  {
    title: text(
      'When the only node breaks a placement rule',
      '하나뿐인 노드가 배치 규칙에 어긋날 때',
    ),
    chapters: ['filtering', 'scoring'],
    subject: '',
    rowHeading: text('Rule', '규칙'),
    columns: [
      yesNo(
        text('A new pod is scheduled', '새 파드 배치'),
        text('a new pod can still go there', '새 파드가 배치될 수 있어요'),
        text('no new pod goes there', '새 파드가 배치되지 않아요'),
      ),
      yesNo(
        text('A running pod stays', '기존 파드 유지'),
        text('running pods stay', '실행 중인 파드는 남아요'),
        text('running pods are evicted', '실행 중인 파드는 축출돼요'),
      ),
    ],
    rows: PLACEMENT_RULES.map(({ name }) =>
      row(name, text(`If a ${name.en} counts against a node,`, `${name.ko}에 걸리는 노드에는`), [
        `placement/${name.en}/new`,
        `placement/${name.en}/old`,
      ]),
    ),
  },
  {
    title: text('Workload kinds', '워크로드 종류'),
    chapters: ['controllers'],
    subject: '',
    rowHeading: text('Kind', '종류'),
    columns: [
      {
        name: text(
          'Pods on 4 nodes (replicas or parallelism: 2)',
          '노드 4개의 파드 수 (replicas 또는 parallelism: 2)',
        ),
        describe: ({ en }) =>
          en === '4'
            ? text('runs one pod on every node', '모든 노드에 파드를 하나씩 실행해요')
            : text('runs a set number of pods', '지정한 수만큼 파드를 실행해요'),
      },
      yesNo(
        text('Stable pod names', '고정된 파드 이름'),
        text('keeps their names', '파드 이름이 고정돼요'),
        text('gives replacements new names', '대체 파드는 이름이 달라요'),
      ),
      yesNo(
        text('Starts pods in order', '순서대로 시작'),
        text('starts them in order', '순서대로 시작해요'),
        text('starts them together', '동시에 시작해요'),
      ),
      yesNo(
        text('Restarts after exit 0', '정상 종료 후 재시작'),
        text('restarts finished containers', '끝난 컨테이너는 재시작돼요'),
        text('lets them finish', '끝난 파드는 완료로 남아요'),
      ),
    ],
    rows: WORKLOAD_KINDS.map((kind) =>
      row(text(kind), text(`A ${kind}`, `${kind}:`), [
        `pod-count/${kind}/4/0/2`,
        ...['name', 'order', 'exit'].map((trait) => `identity/${kind}/${trait}`),
      ]),
    ),
  },
  {
    title: text('The API server’s stages and status codes', 'API 서버의 단계와 상태 코드'),
    chapters: ['apiserver'],
    subject: 'HTTP status code error 상태 코드 오류',
    rowHeading: text('Stage, in order', '단계 (순서대로)'),
    columns: [
      {
        name: text('Response', '응답'),
        describe: ({ en }) => text(`with ${en}`, `${en} 응답을 보내요`),
      },
    ],
    rows: STAGES.map(([en, ko, caseEn, caseKo, id]) =>
      row(
        text(`${en}: ${caseEn}`, `${ko}: ${caseKo}`),
        text(`${en} answers ${caseEn}`, `${ko} 단계는 ${caseKo}에`),
        [id],
      ),
    ),
  },
  {
    title: text('Members and failures: does a write commit?', '멤버 수와 장애: 쓰기가 커밋될까요?'),
    chapters: ['etcd'],
    subject: 'how many tolerate 몇 허용',
    rowHeading: text('Members', '멤버 수'),
    columns: [
      {
        name: text('Quorum: ⌊n/2⌋ + 1', '쿼럼: ⌊n/2⌋ + 1'),
        describe: ({ en }) => text(`has a quorum of ${en}`, `쿼럼이 ${en}개예요`),
      },
      ...FAILURE_COUNTS.map((down) =>
        yesNo(
          text(`${down} down`, `${down}개 장애`),
          text(`commits with ${down} down`, `${down}개 장애를 견뎌요`),
          text(`has no quorum with ${down} down`, `${down}개 장애에는 쿼럼을 잃어요`),
        ),
      ),
    ],
    rows: MEMBER_COUNTS.map((members) =>
      row(
        text(`${members}`),
        text(`A ${members}-member etcd cluster`, `멤버가 ${members}개인 etcd는`),
        [`quorum-size/${members}`, ...FAILURE_COUNTS.map((down) => `commit/${members}/${down}`)],
      ),
    ),
  },
  {
    title: text('Stores under CAP and PACELC', 'CAP과 PACELC로 본 저장소'),
    chapters: ['cap'],
    subject: 'CP AP',
    rowHeading: text('Store', '저장소'),
    columns: [
      {
        name: text('Keeps in a partition', '분할 중에 지키는 것'),
        describe: ({ en, ko }) =>
          en === 'Neither'
            ? text(
                'is neither consistent nor available in a partition',
                '분할 중에 일관성도 가용성도 지키지 못해요',
              )
            : text(`keeps ${en.toLowerCase()} in a partition`, `분할 중에 ${ko} 쪽을 지켜요`),
      },
      {
        name: text('Reads otherwise', '평소의 읽기'),
        describe: ({ en, ko }) =>
          text(`otherwise its reads are ${en.toLowerCase()}`, `평소의 읽기: ${ko}`),
      },
    ],
    conclusionHeading: text('PACELC'),
    rows: Object.keys(STORES).map((name) => {
      const store = row(text(name), text(name, `${name}:`), [`cap/${name}`, `pacelc/${name}`]);
      const [partition, otherwise] = store.cells.map((cell) => cell?.answer);
      return { ...store, conclusion: `${partition === '-' ? '–' : `P${partition}`}/E${otherwise}` };
    }),
  },
];
