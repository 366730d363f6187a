import { type Action, tellActions } from '../../actions/registry';
import { withParticle } from '../../i18n/korean';
import type { Lang } from '../../i18n/text';
import { canonicalJson, isSameJson } from '../../kernel/json';
import type { RunInput, Scenario, UserAction } from '../../scenario/types';
import type { Branch, Deed } from '../../store/branches';
import type { State } from '../../store/store';

interface BranchTexts {
  readonly branches: string;
  readonly original: string;
  readonly yours: (deeds: string) => string;
  readonly missed: (actions: string) => string;
  readonly meanwhile: (actions: string) => string;
  readonly back: string;
  readonly rename: string;
  readonly renameTitle: (name: string) => string;
  readonly nameOf: (name: string) => string;
  readonly drop: string;
  readonly dropTitle: (name: string) => string;
  readonly undo: (words: string) => string;
  readonly redo: (words: string) => string;
  readonly dropped: (title: string) => string;
  readonly renamed: (name: string, label: string) => string;
  readonly compare: string;
  readonly compareWith: (title: string) => string;
  readonly alone: string;
  readonly gaveWay: (name: string) => string;
  readonly onlyOne: string;
  readonly split: string;
  readonly beside: string;
  readonly pod: string;
  readonly node: string;
  readonly absent: string;
  readonly statuses: Readonly<Record<string, string>>;
  readonly alike: string;
  readonly more: (count: number) => string;
  readonly changed: string;
  readonly same: string;
  readonly hidden: string;
  readonly partAt: (time: string) => string;
  readonly differs: (names: string) => string;
  readonly agree: string;
  readonly nothingMore: string;
}

const en: BranchTexts = {
  branches: 'Branches',
  original: 'original run',
  yours: (deeds) => `You changed the run: ${deeds}.`,
  missed: (actions) => `Planned, but no longer coming: ${actions}.`,
  meanwhile: (actions) => `The scenario goes on: ${actions}.`,
  back: 'Back to the original',
  rename: 'Rename',
  renameTitle: (name) => `Give branch ${name} a name of your own`,
  nameOf: (name) => `Name of branch ${name}`,
  drop: 'Drop',
  dropTitle: (name) => `Let branch ${name} go; undo brings it back`,
  undo: (words) => `Undo: ${words}`,
  redo: (words) => `Redo: ${words}`,
  dropped: (title) => `drop ${title}`,
  renamed: (name, label) =>
    label === '' ? `take the name of ${name} off` : `name ${name} “${label}”`,
  compare: 'Compare',
  compareWith: (title) => `Side by side with ${title}`,
  alone: 'One branch',
  gaveWay: (name) => `Four branches at most: the oldest, ${name}, gave way. Undo brings it back.`,
  onlyOne:
    'There is nothing to compare yet. Act on the cluster: the future that you leave stays here.',
  split: 'Two branches side by side',
  beside: 'Branch beside',
  pod: 'Pod',
  node: 'Node',
  absent: 'none',
  statuses: { running: 'running', stopped: 'stopped', paused: 'paused' },
  alike: 'At this moment as many pods and nodes are ready in both.',
  more: (count) => `And ${count} more.`,
  changed: 'What changed?',
  same: 'The same so far: up to the end of the run both branches go the same way.',
  hidden: 'The two part behind the open question.',
  partAt: (time) => `They go different ways from ${time} on.`,
  differs: (names) => `Now ≠ ${names}.`,
  agree: 'At this moment every member is the same.',
  nothingMore: 'nothing more happens',
};

const ko: BranchTexts = {
  branches: '갈래',
  original: '원래 실행',
  yours: (deeds) => `실행을 직접 바꿨어요: ${deeds}.`,
  missed: (actions) => `예정됐지만 이제 일어나지 않는 일: ${actions}.`,
  meanwhile: (actions) => `시나리오가 이어져요: ${actions}.`,
  back: '원래대로 돌아가기',
  rename: '이름 변경',
  renameTitle: (name) => `갈래 ${name}에 이름 붙이기`,
  nameOf: (name) => `갈래 ${name}의 이름`,
  drop: '버리기',
  dropTitle: (name) => `갈래 ${withParticle(name, '을/를')} 버려요. 실행 취소로 되살릴 수 있어요`,
  undo: (words) => `실행 취소: ${words}`,
  redo: (words) => `다시 실행: ${words}`,
  dropped: (title) => `${title} 버리기`,
  renamed: (name, label) => (label === '' ? `${name} 이름 지우기` : `${name} 이름 “${label}”`),
  compare: '비교',
  compareWith: (title) => `${title} 갈래와 나란히 보기`,
  alone: '하나만 보기',
  gaveWay: (name) =>
    `갈래는 넷까지예요. 가장 오래된 ${withParticle(name, '이/가')} 자리를 비켰고, 실행 취소로 되살릴 수 있어요.`,
  onlyOne: '아직 비교할 것이 없어요. 클러스터에 무언가 해 보면, 떠나온 미래가 여기 남아요.',
  split: '나란한 두 갈래',
  beside: '옆에 둘 갈래',
  pod: '파드',
  node: '노드',
  absent: '없음',
  statuses: { running: '실행 중', stopped: '중지', paused: '일시 정지' },
  alike: '이 순간에는 준비된 파드와 노드의 수가 양쪽에서 같아요.',
  more: (count) => `그 밖에 ${count}개.`,
  changed: '무엇이 달라졌나요?',
  same: '아직 같아요. 실행이 끝날 때까지 두 갈래가 같은 길을 가요.',
  hidden: '두 갈래는 열린 질문 뒤에서 갈라져요.',
  partAt: (time) => `${time}부터 서로 다른 길을 가요.`,
  differs: (names) => `지금 ≠ ${names}.`,
  agree: '이 순간에는 모든 멤버가 같아요.',
  nothingMore: '더 일어나는 일이 없어요',
};

export const texts: Readonly<Record<Lang, BranchTexts>> = { en, ko };

type Buttons = NonNullable<Scenario['closing']>['deeds'] | undefined;

/** Those of the lesson's challenge. */
export function buttonsOf({ run }: State): Buttons {
  return run?.input.scenario.closing?.deeds;
}

/** Whether the last thing done in this run is what one of them does. */
export function endsWithButton(state: State): boolean {
  const last = state.run?.input.actions.at(-1)?.action;
  return buttonsOf(state)?.some(({ actions }) => isSameJson(actions.at(-1), last)) === true;
}

/** The rule behind the button that was pressed last, once its result can be seen. */
export function ruleAt({ scenario: { closing, until }, actions }: RunInput, now: number) {
  const last = actions.at(-1);
  const button = closing?.deeds.find((one) => isSameJson(one.actions.at(-1), last?.action));
  if (!last || !button || now < Math.min(until, last.at + (button.after ?? 0))) return null;
  return button.because ?? closing?.because ?? null;
}

/** What a button did goes by the button's words: whoever let a node join has not heard of `restart`. */
export function tellDone(actions: readonly Action[], lang: Lang, buttons: Buttons): string {
  for (const i of actions.keys())
    for (const { label, actions: own } of buttons ?? []) {
      const end = i + own.length;
      if (end === i || canonicalJson(actions.slice(i, end)) !== canonicalJson(own)) continue;
      const tell = (some: readonly Action[]) =>
        some.length > 0 ? tellDone(some, lang, buttons) : [];
      return [tell(actions.slice(0, i)), `“${label[lang]}”`, tell(actions.slice(end))]
        .flat()
        .join(', ');
    }
  return tellActions(actions, lang);
}

/** Its name if it was given one, else what was done in it since it left its parent. */
export function wordsOf(
  branch: Branch,
  list: readonly Branch[],
  lang: Lang,
  buttons?: Buttons,
): string {
  if (branch.label !== '') return branch.label;
  if (branch.parent === null) return texts[lang].original;
  return tellDone(ownActions(branch, list), lang, buttons);
}

/** `B stop e4`: for places where a branch is named in one word. */
export function titleOf(
  branch: Branch,
  list: readonly Branch[],
  lang: Lang,
  buttons?: Buttons,
): string {
  return `${branch.name} ${wordsOf(branch, list, lang, buttons)}`;
}

function ownActions(branch: Branch, list: readonly Branch[]) {
  const parent = list.find(({ name }) => name === branch.parent)?.actions ?? [];
  const shared = branch.actions.findIndex((one, i) => !isSame(one, parent[i]));
  const own = branch.actions.slice(Math.max(0, shared));
  return own.map(({ action }) => action);
}

function isSame(one: UserAction, other: UserAction | undefined): boolean {
  return one === other || JSON.stringify(one) === JSON.stringify(other);
}

/** What a deed was, behind "Undo:" and "Redo:". */
export function deedWords(
  deed: Deed,
  list: readonly Branch[],
  lang: Lang,
  buttons?: Buttons,
): string {
  const words = texts[lang];
  switch (deed.kind) {
    case 'act':
      return tellDone(
        deed.actions.map(({ action }) => action),
        lang,
        buttons,
      );
    case 'drop':
      return words.dropped(titleOf(deed.branch, list, lang, buttons));
    case 'rename':
      return words.renamed(deed.name, deed.label);
  }
}

/** The order of their letters: a branch stays where it was when another one goes. */
export function byLetter(list: readonly Branch[]): readonly Branch[] {
  return list.toSorted((a, b) => (a.name < b.name ? -1 : 1));
}
