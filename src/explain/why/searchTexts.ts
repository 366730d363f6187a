/**
 * The sentences of "Why?" that say how certain a root cause is. To prove a cause, a search replays
 * the run without the suspected user actions, and checks that the symptom is gone.
 */

import type { LocalizedText } from '../../i18n/text';
import { SECOND } from '../../sim/base/kernel/time';
import type { Micros } from '../../sim/base/kernel/types';

function describeUntried(times: readonly Micros[]): LocalizedText {
  if (times.length === 0)
    return { en: 'several actions together', ko: '여러 동작을 함께 빼는 경우' };
  const first = Math.floor(Math.min(...times) / SECOND);
  const last = Math.floor(Math.max(...times) / SECOND);
  if (times.length === 1) return { en: `the action at ${first} s`, ko: `${first}초의 동작` };
  return {
    en: `${times.length} actions from ${first} s to ${last} s`,
    ko: `${first}초부터 ${last}초까지의 동작 ${times.length}개`,
  };
}

export const SEARCH_TEXTS = {
  suspect: (seconds: number) => ({
    en: `The action at ${seconds} s is a suspect, which no replay has confirmed.`,
    ko: `${seconds}초의 동작이 의심되지만, 다시 실행해서 확인하지는 못했어요.`,
  }),
  trigger: (seconds: number) => ({
    en: `A harmless action at ${seconds} s only brought the fault to light.`,
    ko: `${seconds}초의 동작은 잘못이 아니고, 숨어 있던 문제를 드러냈을 뿐이에요.`,
  }),
  restorer: (seconds: number) => ({
    en: `That value was overwritten, but the action at ${seconds} s brought it back.`,
    ko: `그 값은 다른 값으로 바뀌었지만, ${seconds}초의 동작이 되살렸어요.`,
  }),
  needed: (seconds: number) => ({
    en: `The symptom needs the action at ${seconds} s.`,
    ko: `${seconds}초의 동작이 없으면 증상도 없어요.`,
  }),
  side: (seconds: number) => ({
    en: `The action at ${seconds} s is one side of a mismatch.`,
    ko: `${seconds}초의 동작은 서로 맞지 않는 두 쪽 중 하나예요.`,
  }),
  proved: (count: number) => ({
    en: `Replayed without ${count === 1 ? 'this action' : 'these actions'}, the symptom is gone.`,
    ko: `이 ${count === 1 ? '동작을' : '동작들을'} 빼고 다시 실행하면 증상이 사라져요.`,
  }),
  /** For a chain of causes that also lists unproved actions. `numbers` are its proved entries. */
  provedLinks(numbers: readonly number[], isAllProved: boolean) {
    const list = numbers.join(', ');
    const actions = numbers.length === 1 ? 'action in link' : 'actions in links';
    const result = isAllProved
      ? { en: 'the symptom is gone.', ko: '증상이 사라져요.' }
      : {
          en: 'one symptom is gone. No replay proves the rest.',
          ko: '증상 일부가 사라져요. 나머지는 증명하지 못했어요.',
        };
    return {
      en: `Replayed without the ${actions} ${list}, ${result.en}`,
      ko: `${list}번의 동작을 빼고 다시 실행하면 ${result.ko}`,
    };
  },
  /** `numbers` are the links without any one of which the success comes. */
  necessary(numbers: readonly number[]) {
    const list = numbers.join(', ');
    const which =
      numbers.length === 1
        ? { en: `the action in link ${list}`, ko: '동작을' }
        : { en: `any one of the actions in links ${list}`, ko: '동작 중 하나만' };
    return {
      en: `Replayed without ${which.en}, the symptom is gone. But a replay cannot tell which action was the mistake, and which was meant.`,
      ko: `${list}번의 ${which.ko} 빼고 다시 실행하면 증상이 사라져요. 하지만 어느 동작이 실수이고 어느 동작이 의도한 것인지는 다시 실행해도 알 수 없어요.`,
    };
  },
  mismatch: (numbers: readonly number[]) => ({
    en: `Links ${numbers.join(' and ')} do not match. No replay can tell which of them is the mistake.`,
    ko: `${numbers.join(', ')}번이 서로 맞지 않아요. 어느 쪽이 실수인지는 다시 실행해도 알 수 없어요.`,
  }),
  withDeletion: (result: LocalizedText) => ({
    en: `${result.en} The replay also kept what was deleted or stopped before it.`,
    ko: `${result.ko} 그 전에 삭제하거나 멈춘 것도 그대로 둔 채 실행했어요.`,
  }),
  observed: (count: number) =>
    count === 1
      ? {
          en: 'This is observed, not proved: leaving it out does not make things work, and the search found no other mistake.',
          ko: '관찰한 결과일 뿐 증명하지는 못했어요. 이 동작을 빼도 정상이 되지 않고, 다른 실수도 찾지 못했어요.',
        }
      : {
          en: 'This is observed, not proved: no replay made things work, so some of these actions may be right.',
          ko: '관찰한 결과일 뿐 증명하지는 못했어요. 다시 실행해서 정상이 된 경우가 없어서, 이 중에는 올바른 동작도 있을 수 있어요.',
        },
  recovering: () => ({
    en: 'The fault has been repaired. Simulated further, it recovers by itself.',
    ko: '원인은 이미 고쳐졌어요. 더 실행해 보면 저절로 회복돼요.',
  }),
  nothingHelps: () => ({
    en: 'Replays found no action without which it works.',
    ko: '동작을 빼 가며 다시 실행해 봤지만 정상이 되는 경우가 없었어요.',
  }),
  /** `maxEvents` is null if the user has stopped the search. */
  unfinished(maxEvents: number | null, untriedTimes: readonly Micros[]) {
    const limit = maxEvents?.toLocaleString('en-US');
    const reason = limit
      ? {
          en: `The search reached its limit of ${limit} events.`,
          ko: `탐색이 한도인 이벤트 ${limit}개에 도달했어요.`,
        }
      : { en: 'The search was stopped.', ko: '탐색을 중단했어요.' };
    const untried = describeUntried(untriedTimes);
    return {
      en: `${reason.en} Not tried: ${untried.en}.`,
      ko: `${reason.ko} 시도하지 못한 것: ${untried.ko}.`,
    };
  },
};
