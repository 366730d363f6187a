import { isAppColumn } from '../../../diagnosis/failures/appColumns';
import {
  type Cell,
  type Check,
  type Column,
  type ControlPlaneColumn,
  getColumnGroup,
  type MissingCheck,
} from '../../../diagnosis/failures/types';
import type { Lang } from '../../../i18n/text';
import { FAILURES_PAGE } from '../../../store/appLocation';
import type { FailureQuestion } from '../../session/saved-work/failureMiss';
import { appColumnTexts } from './appColumnTexts';

export const PROGRAM_NAMES: Readonly<Record<ControlPlaneColumn, string>> = {
  nothing: '',
  etcd: 'etcd',
  apiserver: 'kube-apiserver',
  scheduler: 'kube-scheduler',
  'controller-manager': 'kube-controller-manager',
  'cloud-controller-manager': 'cloud-controller-manager',
};

const en = {
  title: FAILURES_PAGE.title.en as string,
  invitation: 'What still works if a component is down? Press a cell, guess, and watch.',
  copyNote: 'Each cell runs on a copy of your cluster.',
  /** In full, and for a narrow table. */
  columns: {
    nothing: ['nothing', 'none'],
    etcd: ['etcd', 'etcd'],
    apiserver: ['API server', 'API'],
    scheduler: ['scheduler', 'sched.'],
    'controller-manager': ['controller manager', 'ctrl. mgr.'],
    'cloud-controller-manager': ['cloud manager', 'cloud'],
  } satisfies Record<ControlPlaneColumn, string[]>,
  app: appColumnTexts.en,
  rows: {
    users: 'Users are served',
    restart: 'A crashed container restarts',
    write: 'kubectl can write',
    'new-pod': 'A new pod starts',
    scale: 'Scaling adds a pod',
    'lost-node': 'A lost node’s pods are replaced',
    'public-ip': 'A Service gets a public IP',
  } satisfies Record<Check, string>,
  questions: {
    users: 'Are the app’s users still served?',
    restart: 'A container crashes. Does it restart?',
    write: 'You create a ConfigMap with kubectl. Is it stored?',
    'new-pod': 'You create a pod that has no controller. Does it start?',
    scale: 'You scale the app up by one. Does another pod start?',
    'lost-node': 'A node loses power. Are its pods replaced on other nodes?',
    'public-ip': 'You create a LoadBalancer Service. Does it get a public IP?',
  } satisfies Record<Check, string>,
  /** How a cell ends whose check has worked. */
  successes: {
    users: (time) => `Users are still served, also after ${time}.`,
    restart: (time) => `The kubelet restarted the container within ${time}.`,
    write: (time) => `The ConfigMap was stored within ${time}.`,
    'new-pod': (time) => `The pod started within ${time}.`,
    scale: (time) => `The added pod started within ${time}.`,
    'lost-node': (time) => `The node’s pods were replaced after ${time}.`,
    'public-ip': (time) => `The Service got its public IP within ${time}.`,
  } satisfies Record<Check, (time: string) => string>,
  missing: {
    service: 'No Service has a ready pod.',
    pod: 'No pod runs.',
    workload: 'There is no Deployment or StatefulSet.',
    deployment: 'No Deployment has a running pod.',
    secondNode: 'There is only one worker node.',
    cloud: 'The cluster has no cloud provider.',
    chance: 'That is chance: the scheduler may still pick a lost node until it is NotReady.',
    other: 'Nothing else is left to try this on.',
  } satisfies Record<MissingCheck['missing'], string>,
  down: (name: string, stopped: number, total: number) =>
    stopped === total
      ? `${total > 1 ? `Every instance of ${name}` : name} is down.`
      : `${stopped} of ${total} instances of ${name} ${stopped === 1 ? 'is' : 'are'} down.`,
  leaderDown: (name: string, total: number) =>
    `The leader among ${total} instances of ${name} is down.`,
  cell: (row: string, name: string) => `${row}, with ${name || 'nothing'} down`,
  columnQuestion: (name: string) => `What still works if ${name} is down?`,
  yes: 'Yes',
  no: 'No',
  yesAfter: (duration: string) => `Yes, after ${duration}`,
  seconds: (count: number) => `${count} s`,
  minutes: (count: number) => `${count} min`,
  notTried: 'Not tried yet',
  computing: 'Computing…',
  failsAnyway: 'This also fails with nothing down.',
  notRunning: 'This component does not run here.',
  notStopped: 'Its pods could not be stopped.',
  missed: 'You predicted otherwise.',
  right: 'Right.',
  wrong: 'Not quite.',
  answer: (description: string) => `Answer: ${description}.`,
  showMe: 'Show me',
  votes: 'Votes',
  voteSplit: (yes: number, no: number) => `Votes: ${yes} yes, ${no} no.`,
  next: 'Next',
  restart: 'Switch it on',
  back: 'Back to the table',
  shortBack: 'Table',
  instances: 'Instances of each',
  stopped: 'Instances that stop',
  showAll: 'Show all',
  hideAll: 'Hide all',
  whoIsDown: 'Who is down?',
  print: 'Print',
  progress: 'Cells computed',
  failed: 'The table could not be computed. Close this tab, and open it again.',
};

const ko: typeof en = {
  title: FAILURES_PAGE.title.ko,
  invitation: '컴포넌트가 멈춰도 동작하는 것은 무엇일까요? 칸을 누르고 예측한 뒤 지켜보세요.',
  copyNote: '각 칸은 내 클러스터의 사본에서 실행돼요.',
  columns: {
    nothing: ['없음', '없음'],
    etcd: ['etcd', 'etcd'],
    apiserver: ['API 서버', 'API'],
    scheduler: ['스케줄러', '스케\u200b줄러'],
    'controller-manager': ['컨트롤러 매니저', '컨트\u200b롤러'],
    'cloud-controller-manager': ['클라우드 매니저', '클라\u200b우드'],
  },
  app: appColumnTexts.ko,
  rows: {
    users: '사용자 요청 처리',
    restart: '죽은 컨테이너 재시작',
    write: 'kubectl로 쓰기',
    'new-pod': '새 파드 시작',
    scale: '스케일링으로 파드 추가',
    'lost-node': '꺼진 노드의 파드 교체',
    'public-ip': '서비스에 공인 IP 할당',
  },
  questions: {
    users: '사용자의 요청은 계속 처리될까요?',
    restart: '컨테이너 하나가 죽으면 다시 시작될까요?',
    write: 'kubectl로 컨피그맵을 만들면 저장될까요?',
    'new-pod': '컨트롤러 없는 파드를 만들면 시작될까요?',
    scale: '앱의 레플리카를 하나 늘리면 새 파드가 시작될까요?',
    'lost-node': '노드 하나가 꺼지면 그 파드가 다른 노드에서 교체될까요?',
    'public-ip': 'LoadBalancer 서비스를 만들면 공인 IP를 받을까요?',
  },
  successes: {
    users: (time) => `${time} 뒤에도 사용자는 계속 응답을 받아요.`,
    restart: (time) => `kubelet이 ${time} 안에 컨테이너를 다시 시작했어요.`,
    write: (time) => `컨피그맵이 ${time} 안에 저장됐어요.`,
    'new-pod': (time) => `파드가 ${time} 안에 시작됐어요.`,
    scale: (time) => `늘린 파드가 ${time} 안에 시작됐어요.`,
    'lost-node': (time) => `노드의 파드가 ${time} 뒤에 교체됐어요.`,
    'public-ip': (time) => `서비스가 ${time} 안에 공인 IP를 받았어요.`,
  },
  missing: {
    service: 'Ready 파드가 있는 서비스가 없어요.',
    pod: '실행 중인 파드가 없어요.',
    workload: '디플로이먼트나 스테이트풀셋이 없어요.',
    deployment: '파드가 실행 중인 디플로이먼트가 없어요.',
    secondNode: '워커 노드가 하나뿐이에요.',
    cloud: '클라우드 제공자가 없는 클러스터예요.',
    chance:
      '운에 달렸어요. 꺼진 노드가 NotReady가 될 때까지는 스케줄러가 그 노드를 고를 수 있어요.',
    other: '시도해 볼 다른 대상이 없어요.',
  },
  down: (name, stopped, total) =>
    stopped === total
      ? `${name} ${total > 1 ? '인스턴스가 모두' : '프로세스가'} 멈췄어요.`
      : `${name} 인스턴스 ${total}개 중 ${stopped}개가 멈췄어요.`,
  leaderDown: (name, total) => `${name} 인스턴스 ${total}개 중 리더가 멈췄어요.`,
  cell: (row, name) => `${row}, ${name ? `${name} 장애` : '장애 없음'}`,
  columnQuestion: (name) => `${name} 장애 중에도 되는 일은 무엇일까요?`,
  yes: '예',
  no: '아니요',
  yesAfter: (duration) => `예, ${duration} 뒤`,
  seconds: (count) => `${count}초`,
  minutes: (count) => `${count}분`,
  notTried: '아직 해 보지 않음',
  computing: '계산 중…',
  failsAnyway: '아무것도 멈추지 않아도 실패해요.',
  notRunning: '이 클러스터에서는 실행되지 않는 컴포넌트예요.',
  notStopped: '파드를 멈추지 못했어요.',
  missed: '예측과 달라요.',
  right: '맞았어요.',
  wrong: '예측과 달라요.',
  answer: (description) => `답: ${description}.`,
  showMe: '바로 보기',
  votes: '투표 결과',
  voteSplit: (yes, no) => `투표: 예 ${yes}, 아니요 ${no}.`,
  next: '다음',
  restart: '다시 켜기',
  back: '표로 돌아가기',
  shortBack: '표',
  instances: '인스턴스 수',
  stopped: '멈출 인스턴스 수',
  showAll: '모두 보기',
  hideAll: '모두 가리기',
  whoIsDown: '누가 멈췄을까요?',
  print: '인쇄',
  progress: '계산한 칸',
  failed: '표를 계산하지 못했어요. 이 탭을 닫았다가 다시 열어 보세요.',
};

export const failureTexts = { en, ko };

export type FailureTexts = typeof en;

/** Returns a column's heading. */
export function getColumnName(column: Column, texts: FailureTexts): string {
  return isAppColumn(column) ? texts.app.name(column) : (texts.columns[column][0] ?? column);
}

/** Names what a column stops, for a sentence. It is '' if nothing is down. */
export function nameOutage(column: Column, texts: FailureTexts): string {
  return isAppColumn(column) ? texts.app.name(column) : PROGRAM_NAMES[column];
}

export function askColumnQuestion(column: Column, texts: FailureTexts): string {
  return texts.columnQuestion(nameOutage(column, texts));
}

/** Asks a cell's question without its outage. */
export function askCheck({ column, check }: Cell, texts: FailureTexts): string {
  const questions = texts.app.questions[getColumnGroup(column)];
  return questions[check] ?? texts.questions[check];
}

export function askFailureQuestion(question: FailureQuestion, lang: Lang): string {
  const { column, stoppedCount, instanceCount } = question;
  const texts = failureTexts[lang];
  const wasLeader = stoppedCount === 1 && instanceCount > 1 && column !== 'apiserver';
  const outage = wasLeader
    ? texts.leaderDown(nameOutage(column, texts), instanceCount)
    : describeOutage(question, lang);
  return `${outage} ${askCheck(question, texts)}`;
}

export function describeOutage(question: FailureQuestion, lang: Lang): string {
  const { column, stoppedCount, instanceCount } = question;
  if (isAppColumn(column)) return failureTexts[lang].app.down(column);
  return failureTexts[lang].down(PROGRAM_NAMES[column], stoppedCount, instanceCount);
}
