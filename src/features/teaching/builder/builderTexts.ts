/** English and Korean texts for the scenario builder. */

import { useOrreryState } from '../../../hooks/useOrrery';
import { formatReleaseVersion, NEWEST_VERSION } from '../../../sim/kube/api/release';
import { LESSON_TEMPLATE } from './lessonTemplate';

const createBlankScenario = (title: string, comment: string) => `apiVersion: orrery/v1
kind: Scenario
metadata:
  name: my-cluster
  title: ${title}
seed: 1
until: 120s
kubeVersion: ${formatReleaseVersion(NEWEST_VERSION).slice(1)}
cluster:
  etcd: { members: 3 }
  nodes:
    - { name: node-a, cpu: 4, memory: 8Gi }
    - { name: node-b, cpu: 4, memory: 8Gi }
    - { name: node-c, cpu: 4, memory: 8Gi }
# ${comment}
# timeline:
#   - { at: 30s, do: crash, target: node-b }
`;

const en = {
  blankScenario: createBlankScenario('My cluster', 'What happens to it, and when:'),
  template: LESSON_TEMPLATE.en,
  draft: 'Draft',
  drafts: 'Drafts',
  draftsTitle: 'Your drafts in this browser',
  newDraft: 'New cluster',
  newLesson: 'New lesson',
  newLab: 'New lab',
  writeLab: 'Write a lab',
  labSeed: 'Seed',
  labAttempt: 'Play',
  labAttempts: {
    none: 'Nothing: try it yourself',
    solution: 'The solution',
    wrong: 'Wrong fix',
    alternative: 'Alternative',
  },
  labVariant: (name: string) => `Variant: ${name}`,
  duplicate: 'Duplicate',
  startFrom: 'From a scenario…',
  addManifests: 'Add manifests',
  manifestsTitle: 'Manifests are appended to the scenario, and applied when it starts',
  files: 'Files…',
  folder: 'A folder…',
  madeUpSecrets: 'The added Secrets have made-up values, because the draft’s link holds them.',
  skippedFiles: (names: string) =>
    `Not added: ${names}. Only manifests can be added; render Kustomize and Helm first.`,
  actionsInRun: (count: number) => `What you did in the run (${count}) is not in this draft.`,
  addActionsToDraft: 'Add it to the draft',
  openFile: 'Open a file…',
  remove: 'Delete this draft',
  deleted: (name: string) => `${name} was deleted.`,
  restore: 'Restore',
  saved: 'Saved in this browser',
  notYetSaved: 'Saved with the first change',
  unsaved: (names: string) => `Not saved: ${names}. Download the file before you leave.`,
  conflict: (name: string) =>
    `Another tab has changed this draft too. Its text is kept as the draft ${name}.`,
  unreadable: (name: string) =>
    `${name} was not opened: a scenario must be a text file of at most 2 MB.`,
  download: 'Download',
  copyLink: 'Copy link',
  copied: 'Copied',
  copyFailed: 'Could not copy: copy it from here',
  link: 'Link to this draft',
  longLink: 'Chat and mail may cut a link this long: the file is safer.',
  tooLong: 'Too long for a link: download the file.',
  run: 'Run',
  undo: 'Undo',
  redo: 'Redo',
  text: 'Scenario as YAML',
  noProblems: 'No problems.',
  problems: (count: number) => (count === 1 ? '1 problem' : `${count} problems`),
  line: (line: number) => `Line ${line}`,
  parseFailed: 'The text has an error. The form shows the last valid values.',
  cannotWrite: 'The form cannot edit this value without changing others. Edit it in the text.',
  warnings: (count: number) =>
    count === 1 ? 'Runs, with 1 warning' : `Runs, with ${count} warnings`,
  checking: 'Running the scenario…',
  answer: (text: string) => `The run’s answer: ${text}`,
  panes: 'Side panel',
  pane: { lesson: 'Lesson', lab: 'Lab', cluster: 'Cluster', guide: 'Guide' },
  noFigure:
    'This lesson has no figure, so it plays beside the panels of Explore: choose Run to see it. Add a line such as “figure: ring” to play it here.',
  tryExample: 'Open as a draft',
  example: 'Example',
  seeYaml: 'see the text',
  form: 'The cluster',
  runSection: 'The run',
  title: 'Title',
  duration: 'Length',
  seed: 'Seed',
  etcdAndNetwork: 'etcd and network',
  members: 'Members',
  preset: 'etcd release',
  defaultPreset: 'Default',
  raftPaperPreset: 'Raft paper',
  latency: 'Latency',
  loss: 'Loss, 0 to 1',
  labNotice:
    'A consistency lab has its own machines and network. Edit them in the text, under cluster.lab.',
  kubeVersion: 'Release',
  apiservers: 'API servers',
  nodes: 'Nodes',
  cloud: 'In a cloud',
  name: 'Name',
  cpu: 'CPU',
  memory: 'Memory',
  zone: 'Zone',
  labels: 'Labels',
  taints: 'Taints',
  addNode: 'Add a node',
  removeNode: (name: string) => `Remove ${name}`,
  moreNodes: (count: number) => `and ${count} more`,
  formatHint: (example: string) => `write it as ${example}`,
  lastValid: 'Last valid version',
  noPreview: 'Fix the problems to see a preview.',
};

const ko: typeof en = {
  blankScenario: createBlankScenario('내 클러스터', '언제 무슨 일이 일어나는지 적어요.'),
  template: LESSON_TEMPLATE.ko,
  draft: '초안',
  drafts: '초안 목록',
  draftsTitle: '이 브라우저에 있는 초안',
  newDraft: '새 클러스터',
  newLesson: '새 레슨',
  newLab: '새 실습',
  writeLab: '실습 만들기',
  labSeed: '시드',
  labAttempt: '재생',
  labAttempts: {
    none: '없음: 직접 풀어 보기',
    solution: '모범 풀이',
    wrong: '틀린 풀이',
    alternative: '다른 풀이',
  },
  labVariant: (name) => `변형: ${name}`,
  duplicate: '복제',
  startFrom: '시나리오에서 시작…',
  addManifests: '매니페스트 추가',
  manifestsTitle: '시나리오 뒤에 붙고, 실행을 시작할 때 적용돼요',
  files: '파일…',
  folder: '폴더…',
  madeUpSecrets: '초안의 링크에 담기므로, 추가한 시크릿의 값은 지어낸 값으로 바꿨어요.',
  skippedFiles: (names) =>
    `추가하지 않았어요: ${names}. 매니페스트만 추가돼요. Kustomize와 Helm은 먼저 렌더링하세요.`,
  actionsInRun: (count) => `실행 중에 한 일 ${count}건은 이 초안에 없어요.`,
  addActionsToDraft: '초안에 써 넣기',
  openFile: '파일 열기…',
  remove: '이 초안 삭제',
  deleted: (name) => `${name} 초안을 삭제했어요.`,
  restore: '되살리기',
  saved: '이 브라우저에 저장했어요',
  notYetSaved: '고치면 바로 저장해요',
  unsaved: (names) => `저장하지 못했어요: ${names}. 나가기 전에 파일로 내려받으세요.`,
  conflict: (name) => `다른 탭에서도 이 초안을 고쳤어요. 그 내용은 ${name} 초안으로 보관했어요.`,
  unreadable: (name) => `${name} 파일은 열지 못했어요. 시나리오는 2 MB 이하의 텍스트예요.`,
  download: '내려받기',
  copyLink: '링크 복사',
  copied: '복사했어요',
  copyFailed: '복사하지 못했어요. 여기서 직접 복사하세요',
  link: '이 초안의 링크',
  longLink: '링크가 길어서 메신저와 메일에서 잘릴 수 있어요. 파일이 더 안전해요.',
  tooLong: '링크로는 너무 길어요. 파일로 내려받으세요.',
  run: '실행',
  undo: '실행 취소',
  redo: '다시 실행',
  text: '시나리오 YAML',
  noProblems: '문제가 없어요.',
  problems: (count) => `문제 ${count}개`,
  line: (line) => `${line}행`,
  parseFailed: '지금은 텍스트를 읽을 수 없어요. 양식에는 마지막으로 읽은 내용이 남아 있어요.',
  cannotWrite: '양식에서 고치면 다른 곳까지 바뀌는 값이에요. 텍스트에서 고쳐 주세요.',
  warnings: (count) => `실행할 수 있지만 경고가 ${count}개 있어요`,
  checking: '끝까지 실행해 보고 있어요…',
  answer: (text) => `실행이 낸 정답: ${text}`,
  panes: '텍스트 옆에 보기',
  pane: { lesson: '레슨', lab: '실습', cluster: '클러스터', guide: '안내' },
  noFigure:
    '이 레슨에는 그림이 없어서 탐색 화면의 패널 옆에서 진행돼요. 실행을 누르면 볼 수 있어요. “figure: ring” 같은 줄을 넣으면 여기서 그림 하나로 재생돼요.',
  tryExample: '초안으로 열기',
  example: '예제',
  seeYaml: '텍스트 참고',
  form: '클러스터',
  runSection: '실행',
  title: '제목',
  duration: '길이',
  seed: '시드',
  etcdAndNetwork: 'etcd와 네트워크',
  members: '멤버',
  preset: 'etcd 버전',
  defaultPreset: '기본값',
  raftPaperPreset: 'Raft 논문',
  latency: '지연',
  loss: '유실률(0~1)',
  labNotice: '실험실은 머신과 네트워크를 따로 정해요. 텍스트의 cluster.lab에서 고칠 수 있어요.',
  kubeVersion: '버전',
  apiservers: 'API 서버',
  nodes: '노드',
  cloud: '클라우드에서 실행',
  name: '이름',
  cpu: 'CPU',
  memory: '메모리',
  zone: '영역',
  labels: '레이블',
  taints: '테인트',
  addNode: '노드 추가',
  removeNode: (name) => `${name} 삭제`,
  moreNodes: (count) => `외 ${count}개`,
  formatHint: (example) => `${example} 형식으로 써 주세요`,
  lastValid: '문제가 생기기 전의 모습',
  noPreview: '문제를 고치면 여기에 보여요.',
};

export function useBuilderTexts(): typeof en {
  return { en, ko }[useOrreryState(({ view }) => view.lang)];
}
