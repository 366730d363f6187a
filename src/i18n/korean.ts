/**
 * Picks Korean particles after names and numbers in Latin script, based on how they are pronounced.
 * e1 is read 이일, so it takes 이, 을, 은, 으로 → 로.
 */

import { josa } from 'es-hangul';

const DIGIT_READINGS = ['영', '일', '이', '삼', '사', '오', '육', '칠', '팔', '구'];

/** Korean names of the Latin letters. Only the last syllable matters here. */
const LETTER_READINGS: Readonly<Record<string, string>> = {
  a: '에이',
  b: '비',
  c: '시',
  d: '디',
  e: '이',
  f: '에프',
  g: '지',
  h: '에이치',
  i: '아이',
  j: '제이',
  k: '케이',
  l: '엘',
  m: '엠',
  n: '엔',
  o: '오',
  p: '피',
  q: '큐',
  r: '알',
  s: '에스',
  t: '티',
  u: '유',
  v: '브이',
  w: '더블유',
  x: '엑스',
  y: '와이',
  z: '제트',
};

/** Maps particle pairs as narrations write them to the spelling that es-hangul expects. */
const PARTICLE_PAIRS = {
  '이/가': '이/가',
  '을/를': '을/를',
  '은/는': '은/는',
  '와/과': '와/과',
  '과/와': '와/과',
  '으로/로': '으로/로',
  '이나/나': '이나/나',
  '이랑/랑': '이랑/랑',
  '이에요/예요': '이에요/예요',
  '이라/라': '이라/라',
} as const;
export type Particle = keyof typeof PARTICLE_PAIRS;

export function isParticle(text: string): text is Particle {
  return Object.hasOwn(PARTICLE_PAIRS, text);
}

/** Returns only the particle that follows a given pronunciation. */
export function pickParticle(reading: string, particle: Particle): string {
  return josa.pick(reading, PARTICLE_PAIRS[particle]);
}

/**
 * Returns how the end of a word is pronounced. Hangul is read as written, digits and letters by
 * their names.
 */
export function getKoreanReading(word: string): string {
  const last = word.trimEnd().at(-1)?.toLowerCase() ?? '';
  if (last >= '0' && last <= '9') return DIGIT_READINGS[Number(last)] ?? '';
  return LETTER_READINGS[last] ?? word;
}

/** A word with its particle: `e1` and `이/가` give `e1이`. */
export function withParticle(word: string, particle: Particle): string {
  return `${word}${pickParticle(getKoreanReading(word), particle)}`;
}
