/**
 * Kubernetes the Hard Way describes three steps only in its prose: writing `machines.txt`, returning
 * to the jumpbox, and setting up the second worker. This file inserts each as a note with a block to
 * run. Only the parts' texts change, so the course keeps its revision, and with it its saved work.
 */

import type { Lang, LocalizedText } from '../../i18n/text';
import type { Draft, DraftPart } from './draft';
import { isShellBlock } from './guideLines';
import { MACHINES_FILE } from './hardWay';
import { type LineRange, readOutline } from './outline';
import { formatWidgetTags } from './widgets';

const NOTE_TITLE: LocalizedText = { en: 'Added by Orrery', ko: 'Orrery가 추가한 단계' };
const REASONS = {
  machinesFile: {
    en: 'Write the file first. These are the addresses of your simulated machines.',
    ko: '먼저 파일을 만드세요. 시뮬레이션하는 머신의 주소예요.',
  },
  folder: {
    en: '`su -` starts in the home folder. Return to the folder of the course.',
    ko: '`su -` 명령은 홈 폴더에서 시작해요. 강좌 폴더로 돌아가세요.',
  },
  jumpbox: {
    en: 'Log out until the prompt says `root@jumpbox`.',
    ko: '프롬프트가 `root@jumpbox`로 바뀔 때까지 로그아웃하세요.',
  },
  secondWorker: {
    en: 'That was `node-0`. This block logs in to `node-1` and runs the same commands there.',
    ko: '`node-0` 설정이 끝났어요. 이 블록은 `node-1`에 접속해 같은 명령을 실행해요.',
  },
} satisfies Record<string, LocalizedText>;

/** A block that only logs in to a machine of the cluster. The group is the machine's name. */
const LOGIN = /^ssh root@(server|node-\d)$/;
const WRITES_MACHINES_FILE = /(>|\btee) *\S*machines\.txt/;

interface ShellBlock extends LineRange {
  readonly part: DraftPart;
  readonly script: string;
  /** The block is the first of its chapter, or the prose before it names the jumpbox. */
  readonly isForJumpbox: boolean;
}

interface AddedStep {
  readonly part: DraftPart;
  /** The index of the part's line before which the step goes. */
  readonly line: number;
  readonly reason: LocalizedText;
  readonly script: string;
}

/** A step that this copy of the course already has as a command or a file is not added again. */
export function addHardWaySteps(course: Draft, lang: Lang): Draft {
  const blocks = listShellBlocks(course.parts);
  const hasMachinesFile =
    course.files.some(({ path }) => path.endsWith('/machines.txt')) ||
    blocks.some(({ script }) => WRITES_MACHINES_FILE.test(script));
  const logsOutItself = blocks.some(({ script }) => /\b(exit|logout)\b/.test(script));
  const steps = [
    ...(hasMachinesFile ? [] : listMachinesFileSteps(blocks)),
    ...listFolderSteps(blocks),
    ...(logsOutItself ? [] : listLoginSteps(blocks)),
  ];
  return { ...course, parts: course.parts.map((part) => insertSteps(part, steps, lang)) };
}

function listShellBlocks(parts: readonly DraftPart[]): ShellBlock[] {
  const blocks: ShellBlock[] = [];
  for (const part of parts) {
    const lines = part.text.split('\n');
    let proseStart = 0;
    for (const { from, to, text } of readOutline(part.text).blocks.filter(isShellBlock)) {
      const startsChapter = blocks.at(-1)?.part.source.file !== part.source.file;
      const namesJumpbox = lines.slice(proseStart, from).some((line) => line.includes('jumpbox'));
      const isForJumpbox = startsChapter || namesJumpbox;
      blocks.push({ part, from, to, script: text.trim(), isForJumpbox });
      proseStart = to;
    }
  }
  return blocks;
}

function listMachinesFileSteps(blocks: readonly ShellBlock[]): AddedStep[] {
  const firstUse = blocks.find(({ script }) => script.includes('machines.txt'));
  if (firstUse === undefined) return [];
  const script = `cat > machines.txt <<EOF\n${MACHINES_FILE}\nEOF`;
  return [{ part: firstUse.part, line: firstUse.from, reason: REASONS.machinesFile, script }];
}

function listFolderSteps(blocks: readonly ShellBlock[]): AddedStep[] {
  const script = 'cd ~/kubernetes-the-hard-way';
  return blocks
    .filter((block) => block.script === 'su - root')
    .map(({ part, to }) => ({ part, line: to, reason: REASONS.folder, script }));
}

/** Follows the course's logins, and ends them before each block that is meant for the jumpbox. */
function listLoginSteps(blocks: readonly ShellBlock[]): AddedStep[] {
  const steps: AddedStep[] = [];
  let openLogins: string[] = [];
  let remoteBlocks: ShellBlock[] = [];
  for (const block of blocks) {
    if (block.isForJumpbox && openLogins.length > 0) {
      if (openLogins.at(-1) === 'node-0') steps.push(...repeatOnSecondWorker(remoteBlocks));
      const script = openLogins.map(() => 'exit').join('\n');
      steps.push({ part: block.part, line: block.from, reason: REASONS.jumpbox, script });
      openLogins = [];
      remoteBlocks = [];
    }
    const machine = LOGIN.exec(block.script)?.[1];
    if (machine !== undefined) openLogins.push(machine);
    else if (openLogins.length > 0) remoteBlocks.push(block);
  }
  return steps;
}

function repeatOnSecondWorker(workerBlocks: readonly ShellBlock[]): AddedStep[] {
  const part = workerBlocks.at(-1)?.part;
  if (part === undefined) return [];
  const scripts = ['exit', 'ssh root@node-1', ...workerBlocks.map(({ script }) => script)];
  const line = part.text.split('\n').length;
  return [{ part, line, reason: REASONS.secondWorker, script: scripts.join('\n') }];
}

/** Also sets `fileLines`, so that a report still names the right lines of the author's file. */
function insertSteps(part: DraftPart, steps: readonly AddedStep[], lang: Lang): DraftPart {
  const lastFirst = steps.filter((step) => step.part === part).sort((a, b) => b.line - a.line);
  if (lastFirst.length === 0) return part;
  const lines = part.text.split('\n');
  const fileLines = lines.map((_, i) => part.fileLines?.[i] ?? part.source.line + i);
  const [open, close] = formatWidgetTags({ type: 'alert', kind: 'note', title: NOTE_TITLE[lang] });
  for (const { line, reason, script } of lastFirst) {
    const block = ['```bash', ...script.split('\n'), '```'];
    const note = ['', open, '', reason[lang], '', ...block, '', close, ''];
    const precedingFileLine = fileLines[line - 1] ?? part.source.line;
    lines.splice(line, 0, ...note);
    fileLines.splice(line, 0, ...note.map(() => precedingFileLine));
  }
  return { ...part, text: lines.join('\n'), fileLines };
}
