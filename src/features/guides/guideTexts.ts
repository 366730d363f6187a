/** English and Korean texts of guides: their pane, their report, their list and their files. */

import { useOrreryState } from '../../hooks/useOrrery';

const en = {
  guide: 'Guide',
  position: (part: number, count: number) => `Part ${part} of ${count}`,
  goToPart: 'Go to a part',
  back: 'Back',
  next: 'Next',
  run: 'Run',
  runAgain: 'Run again',
  save: 'Save file',
  fillIn: 'Fill in',
  fillInIs: 'Puts the command in the terminal, where you replace the words in angle brackets.',
  copy: { idle: 'Copy', copied: 'Copied', failed: 'Not copied' },
  solution: 'Solution',
  wait: (seconds: number) => `wait ${seconds} s`,
  checks: 'Checks',
  checkCount: (met: number, count: number) => `${met} of ${count} passed`,
  allPassed: 'Every check has passed.',
  stillOpen: 'Checks that have not passed yet:',
  nextGuide: 'Next guide',
  finish: 'Finish',

  thisGuide: 'This guide',
  test: 'Test every command',
  homework: 'Set as homework',
  copyLink: {
    idle: 'Copy link to the guide',
    copied: 'Copied',
    failed: 'Not copied. Use the address bar',
  },
  opened: 'Your guide is open. Its files have not left this computer.',
  tooLarge: 'It is too large for a link. To share it, publish it with orrery export.',
  openAgain: 'This guide is too large for a link. Drop its files again, and your work continues.',
  warnings: (count: number) => (count === 1 ? '1 warning' : `${count} warnings`),
  close: 'Close',
  testing: 'Running the whole guide on a copy of the cluster…',
  testFailed: 'The test could not be completed:',
  allRan: (count: number) => `All ${count} commands and checks ran.`,
  someFailed: (failed: number, count: number) =>
    `${failed} of ${count} commands and checks failed or are not simulated.`,
  skipped: (count: number) => `Left to the student: ${count}.`,
  showAll: 'Show every command',
  status: { ok: 'Ran', failed: 'Failed', unsimulated: 'Not simulated', skipped: 'Skipped' },
  kinds: { setup: 'Setup', check: 'Check', block: 'Block' },

  guides: 'Guides',
  guidesAre: 'A text with commands to run, beside a cluster that shows what they do.',
  course: 'Course',
  openOwn: 'Open your own',
  openOwnIs: 'Markdown or a Killercoda scenario: a file, a folder or a zip.',
  notOpened: 'Not opened:',
  reading: 'Reading the guide…',
  cannotOpen: 'This guide cannot be opened yet. What you had open is still there.',
  unfetched: 'The reader of guides could not be loaded. Check your connection.',
  whichUse: 'This has both a guide and manifests.',
  asGuide: 'Open the guide',
  asManifests: 'Apply the manifests',
  needsCheck: (file: string) =>
    `${file} has no check, so it cannot be graded. Add a block that starts with \`\`\`bash check, and whose command succeeds once the work is done.`,

  savedComment: 'Write your explanations between the blocks. Each ## heading starts a part.',
};

const ko: typeof en = {
  guide: '가이드',
  position: (part, count) => `파트 ${part}/${count}`,
  goToPart: '다른 파트로 이동',
  back: '이전',
  next: '다음',
  run: '실행',
  runAgain: '다시 실행',
  save: '파일 저장',
  fillIn: '채워 넣기',
  fillInIs: '명령을 터미널에 넣어요. 꺾쇠괄호 안의 말을 바꾼 뒤 실행하세요.',
  copy: { idle: '복사', copied: '복사됨', failed: '복사 실패' },
  solution: '풀이',
  wait: (seconds) => `${seconds}초 대기`,
  checks: '검사',
  checkCount: (met, count) => `검사 ${count}개 중 ${met}개 통과`,
  allPassed: '모든 검사를 통과했어요.',
  stillOpen: '아직 통과하지 못한 검사가 있어요:',
  nextGuide: '다음 가이드',
  finish: '마치기',

  thisGuide: '이 가이드',
  test: '모든 명령 테스트',
  homework: '과제로 내기',
  copyLink: {
    idle: '가이드 링크 복사',
    copied: '복사됨',
    failed: '복사 실패. 주소창에서 복사하세요',
  },
  opened: '가이드를 열었어요. 파일은 이 컴퓨터 밖으로 나가지 않아요.',
  tooLarge: '링크에 담기에는 너무 커요. 공유하려면 orrery export 명령으로 게시하세요.',
  openAgain: '링크에 담기에는 너무 큰 가이드예요. 파일을 다시 끌어다 놓으면 이어서 할 수 있어요.',
  warnings: (count) => `경고 ${count}개`,
  close: '닫기',
  testing: '클러스터의 사본에서 가이드 전체를 실행하고 있어요…',
  testFailed: '테스트를 마치지 못했어요:',
  allRan: (count) => `명령과 검사 ${count}개를 모두 실행했어요.`,
  someFailed: (failed, count) =>
    `명령과 검사 ${count}개 중 ${failed}개는 실패했거나 시뮬레이션하지 않아요.`,
  skipped: (count) => `학생이 직접 해야 하는 명령은 ${count}개예요.`,
  showAll: '모든 명령 보기',
  status: { ok: '실행됨', failed: '실패', unsimulated: '시뮬레이션하지 않음', skipped: '건너뜀' },
  kinds: { setup: '준비', check: '검사', block: '코드 블록' },

  guides: '가이드',
  guidesAre: '설명을 읽고 명령을 실행하면, 옆의 클러스터가 무슨 일이 일어나는지 보여 줘요.',
  course: '강좌',
  openOwn: '내 가이드 열기',
  openOwnIs: '마크다운이나 Killercoda 시나리오를 파일, 폴더, zip으로 열어요.',
  notOpened: '열지 못한 가이드:',
  reading: '가이드를 읽고 있어요…',
  cannotOpen: '이 가이드는 아직 열 수 없어요. 보고 있던 것은 그대로 있어요.',
  unfetched: '가이드를 읽는 코드를 가져오지 못했어요. 연결을 확인해 주세요.',
  whichUse: '가이드와 매니페스트가 모두 들어 있어요.',
  asGuide: '가이드 열기',
  asManifests: '매니페스트 적용',
  needsCheck: (file) =>
    `${file} 가이드에는 검사가 없어서 채점할 수 없어요. \`\`\`bash check로 시작하는 블록을 추가하고, 과제를 마쳤을 때 성공하는 명령을 적어 주세요.`,

  savedComment: '블록 사이에 설명을 적으세요. ## 제목마다 새 파트가 시작돼요.',
};

export const guideTexts = { en, ko };

export function useGuideTexts() {
  return guideTexts[useOrreryState(({ view }) => view.lang)];
}
