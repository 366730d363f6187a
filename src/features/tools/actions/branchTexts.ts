/** Texts for the branch chip, and functions that describe branches and edits. */

import { type Action, describeActions } from '../../../actions/registry';
import { withParticle } from '../../../i18n/korean';
import type { Lang } from '../../../i18n/text';
import type { RunInput, Scenario, UserAction } from '../../../scenario/format/types';
import { isAttempt, isAttemptPlayed, type SummaryButton } from '../../../scenario/run/attempts';
import { canonicalJson, isSameJson } from '../../../sim/base/kernel/json';
import type { Branch, BranchEdit } from '../../../store/branches';
import type { State } from '../../../store/store';

const en = {
  branches: 'Branches',
  branch: 'Branch',
  original: 'original run',
  yourRun: 'Your run',
  replayedRun: 'Replay',
  youChanged: (actions: string) => `You changed the run: ${actions}.`,
  skippedActions: (actions: string) => `No longer scheduled: ${actions}.`,
  back: 'Back to the original',
  nameLabel: (name: string) => `Name of branch ${name}`,
  drop: 'Delete branch',
  dropTitle: (name: string) => `Delete branch ${name}; you can undo this`,
  undo: (description: string) => `Undo: ${description}`,
  redo: (description: string) => `Redo: ${description}`,
  dropped: (title: string) => `delete ${title}`,
  renamed: (name: string, label: string) =>
    label === '' ? `remove the name of ${name}` : `name ${name} “${label}”`,
  compareWith: (name: string) => `Compare with branch ${name}`,
  evicted: (name: string) =>
    `There can be four branches, so the oldest, ${name}, was deleted. Undo restores it.`,
};

const ko: typeof en = {
  branches: '분기',
  branch: '분기',
  original: '원래 실행',
  yourRun: '내 실행',
  replayedRun: '재실행',
  youChanged: (actions) => `실행을 직접 바꿨어요: ${actions}.`,
  skippedActions: (actions) => `예정됐지만 이제 일어나지 않는 일: ${actions}.`,
  back: '원래대로 돌아가기',
  nameLabel: (name) => `분기 ${name}의 이름`,
  drop: '분기 삭제',
  dropTitle: (name) => `분기 ${withParticle(name, '을/를')} 삭제해요. 실행 취소로 되살릴 수 있어요`,
  undo: (description) => `실행 취소: ${description}`,
  redo: (description) => `다시 실행: ${description}`,
  dropped: (title) => `${title} 삭제`,
  renamed: (name, label) => (label === '' ? `${name} 이름 지우기` : `${name} 이름 “${label}”`),
  compareWith: (name) => `${name} 분기와 비교`,
  evicted: (name) =>
    `분기는 4개까지라서 가장 오래된 ${name} 분기를 삭제했어요. 실행 취소로 되살릴 수 있어요.`,
};

export const branchTexts: Readonly<Record<Lang, typeof en>> = { en, ko };

type ChallengeButtons = NonNullable<Scenario['summary']>['actions'] | undefined;

export function selectChallengeButtons({ run }: State): ChallengeButtons {
  return run?.input.scenario.summary?.actions;
}

/** Whether the run's last action came from one of the lesson's challenge buttons. */
export function isLastActionFromChallenge(state: State): boolean {
  const last = state.run?.input.actions.at(-1)?.action;
  return (
    selectChallengeButtons(state)?.some(({ actions }) => isSameJson(actions.at(-1), last)) === true
  );
}

/** Returns the challenge button pressed last, once its result is visible. */
export function findFinishedButton(
  { scenario: { summary, until }, actions }: RunInput,
  now: number,
): SummaryButton | null {
  const last = actions.at(-1);
  if (last === undefined) return null;
  // Several buttons may end with the same action.
  const candidates = (summary?.actions ?? []).filter((button) =>
    isAttempt(button)
      ? isAttemptPlayed(button, actions)
      : isSameJson(button.actions.at(-1), last.action),
  );
  const button = candidates.find(isAttempt) ?? candidates[0];
  if (button === undefined) return null;
  const end = last.at + (button.after ?? 0);
  return now < (isAttempt(button) ? end : Math.min(until, end)) ? null : button;
}

/**
 * Describes actions, using a challenge button's label where they match it: a user who pressed "let
 * a node join" has never seen `restart`.
 */
export function describeUserActions(
  actions: readonly Action[],
  lang: Lang,
  buttons: ChallengeButtons,
): string {
  for (const i of actions.keys())
    for (const { label, actions: buttonActions } of buttons ?? []) {
      const end = i + buttonActions.length;
      if (end === i || canonicalJson(actions.slice(i, end)) !== canonicalJson(buttonActions))
        continue;
      const describePart = (slice: readonly Action[]) =>
        slice.length > 0 ? describeUserActions(slice, lang, buttons) : [];
      return [
        describePart(actions.slice(0, i)),
        `“${label[lang]}”`,
        describePart(actions.slice(end)),
      ]
        .flat()
        .join(', ');
    }
  return describeActions(actions, lang);
}

/** Returns the branch's label if it has one, otherwise its actions since the fork. */
export function describeBranch(
  branch: Branch,
  branches: readonly Branch[],
  lang: Lang,
  buttons?: ChallengeButtons,
): string {
  if (branch.label !== '') return branch.label;
  if (branch.parent === null) return branchTexts[lang].original;
  return describeUserActions(getActionsSinceFork(branch, branches), lang, buttons);
}

/** The letter plus the description, such as `B stop e4`. */
export function formatBranchTitle(
  branch: Branch,
  branches: readonly Branch[],
  lang: Lang,
  buttons?: ChallengeButtons,
): string {
  return `${branch.name} ${describeBranch(branch, branches, lang, buttons)}`;
}

function getActionsSinceFork(branch: Branch, branches: readonly Branch[]) {
  const parentActions = branches.find(({ name }) => name === branch.parent)?.actions ?? [];
  const sharedCount = branch.actions.findIndex(
    (action, i) => !isSameAction(action, parentActions[i]),
  );
  const sinceFork = branch.actions.slice(Math.max(0, sharedCount));
  return sinceFork.map(({ action }) => action);
}

function isSameAction(a: UserAction, b: UserAction | undefined): boolean {
  return a === b || JSON.stringify(a) === JSON.stringify(b);
}

/** Describes an edit for the "Undo:" and "Redo:" buttons. */
export function describeBranchEdit(
  edit: BranchEdit,
  branches: readonly Branch[],
  lang: Lang,
  buttons?: ChallengeButtons,
): string {
  const labels = branchTexts[lang];
  switch (edit.kind) {
    case 'act':
      return describeUserActions(
        edit.actions.map(({ action }) => action),
        lang,
        buttons,
      );
    case 'replay':
      return edit.label;
    case 'drop':
      return labels.dropped(formatBranchTitle(edit.branch, branches, lang, buttons));
    case 'rename':
      return labels.renamed(edit.name, edit.label);
  }
}

/** Sorting by letter keeps each branch in place when another is dropped. */
export function sortByLetter(branches: readonly Branch[]): readonly Branch[] {
  return branches.toSorted((a, b) => (a.name < b.name ? -1 : 1));
}

/** A branch's letter, or a name in words for the two runs of "Replay without it". */
export function getBranchName({ diagnosis: { replay }, view }: State, letter: string): string {
  const { yourRun, replayedRun } = branchTexts[view.lang];
  if (letter === replay?.parent) return yourRun;
  return letter === replay?.branch ? replayedRun : letter;
}
