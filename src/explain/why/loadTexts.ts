/** Sentences of the "Why?" root cause analysis that explain an overloaded API server. */

import type { LocalizedText } from '../../i18n/text';

export const LOAD_TEXTS = {
  noCpu: (server: LocalizedText) => ({
    en: `${server.en} is overloaded: its CPU is full.`,
    ko: `${server.ko}의 CPU가 가득 차서 과부하 상태예요.`,
  }),
  noSeats: (server: LocalizedText, level: string) => ({
    en: `${server.en} has no free seat in the priority level \`${level}\`.`,
    ko: `${server.ko}의 \`${level}\` 우선순위 레벨에 빈 좌석이 없어요.`,
  }),
  noMemory: (server: LocalizedText) => ({
    en: `${server.en} has run out of memory.`,
    ko: `${server.ko}의 메모리가 바닥났어요.`,
  }),
  heavyPods: (owner: string, request: string) => ({
    en: `Most of its work is the request \`${request}\` from the pods of \`${owner}\`.`,
    ko: `작업의 대부분은 \`${owner}\`의 파드가 보내는 \`${request}\` 요청이에요.`,
  }),
  heavyUser: (user: string, request: string) => ({
    en: `Most of its work is the request \`${request}\` from the user \`${user}\`.`,
    ko: `작업의 대부분은 \`${user}\` 사용자가 보내는 \`${request}\` 요청이에요.`,
  }),
  largeCache: (mebibytes: number) => ({
    en: `Its watch cache alone needs ${mebibytes} MiB, and more while it is filled.`,
    ko: `감시 캐시에만 ${mebibytes}MiB가 필요하고, 캐시를 채우는 동안에는 더 필요해요.`,
  }),
  lacksAnswer: (pod: string) => ({
    en: `The pod \`${pod}\` does not respond without a recent answer from the API server.`,
    ko: `\`${pod}\` 파드는 API 서버의 최근 응답이 없으면 응답하지 않아요.`,
  }),
};
