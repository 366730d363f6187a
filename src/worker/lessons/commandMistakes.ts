/** Finds the commands of a lesson's timeline that fail because they are miswritten. */

import type { Lang } from '../../i18n/text';
import type { History } from '../../player/history';
import { createFinding, type Finding } from '../../scenario/format/findings';
import type { Scenario } from '../../scenario/format/types';
import { listFailedCommands } from '../../scenario/grading/failedCommands';
import type { KubectlState } from '../../sim/clients/kubectl/types';
import { collectPathTests } from './lessonResolver';

/** An error of usage, an unknown name or program, or an invalid value. */
const MISTAKE = /^error: |\(NotFound\)|command not found| is invalid| is not simulated/;
/** kubectl also starts with "error:" when the cluster refuses or is down, which lessons teach. */
const REFUSAL =
  /forbidden|unauthorized|logged in|denied|conflict|has been modified|timed out|timeout|deadline|connection|unavailable|etcdserver|unable to drain|x509/i;

export const commandMistakeTexts = {
  en: {
    message: (error: string) => `this command fails (${error})`,
    fix: 'correct it; if the error is the point, give the entry a name and show it in a step with real: [{ action: NAME }]',
  },
  ko: {
    message: (error: string) => `이 명령은 실패해요 (${error})`,
    fix: '명령을 고치세요. 의도한 오류라면 이 항목에 name을 붙이고, 단계에 real: [{ action: NAME }]을 적어 보여 주세요',
  },
} as const;

/** `history` must be complete. An error that the lesson shows or tests is intended. */
export function findCommandMistakes(history: History, lang: Lang): Finding[] {
  const { scenario } = history.input;
  const { timeline, lesson } = scenario;
  // The cast is safe: this entity always has a `KubectlState`.
  const state = history.lastWorld.entities.get('kubectl/kubectl')?.state as
    | KubectlState
    | undefined;
  if (state === undefined || testsCommandResults(scenario)) return [];
  const shownNames = new Set(lesson.flatMap(({ real = [] }) => real.map(({ action }) => action)));
  return timeline.flatMap(({ name, at, action }, i) => {
    if (action.do !== 'kubectl' || shownNames.has(name)) return [];
    // An entry with `when` has no time of its own.
    const start = at ?? state.commands.find(({ line }) => line === action.command)?.since;
    if (start === undefined) return [];
    const { message, fix } = commandMistakeTexts[lang];
    return listFailedCommands([{ at: start, action }], state.commands)
      .filter(({ error }) => MISTAKE.test(error) && !REFUSAL.test(error))
      .map(({ error }) => createFinding(['timeline', i, 'command'], message(error), fix));
  });
}

function testsCommandResults({ lesson, expect }: Scenario): boolean {
  const optionTests = lesson.flatMap(({ ask }) =>
    ask?.kind === 'choice' ? ask.options.flatMap((option) => collectPathTests(option.if)) : [],
  );
  return [...expect, ...optionTests].some(({ path }) => path.startsWith('kubectl.'));
}
