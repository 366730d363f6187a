/**
 * Draws the users of the sample application in a level: person icons whose color and caption say
 * whether their requests succeed. The icons and texts are the same as on the cluster map.
 */

import type { Lang } from '../../i18n/text';
import type { UsersState } from '../../scenario/levels/roles/users';
import { area, type Point } from '../../viz/geometry';
import { createPersonMark } from '../../viz/kit/flow';
import { createNoteMark } from '../../viz/kit/note';
import type { Mark } from '../../viz/marks';
import { mapTexts } from '../map/mapTexts';

export const USERS_SIZE = { width: 78, height: 60 };

const TONES = { allServed: 'ok', someFail: 'fail', noneServed: 'fail', waiting: 'muted' } as const;
const PERSON = { pitch: 22, height: 26 };
const EXPLANATION = {
  en: 'The users send simulated requests. The real component does not see how they fare.',
  ko: '사용자는 시뮬레이션된 요청을 보내요. 실제 컴포넌트는 그 결과를 보지 못해요.',
};

/** Three people above their state. `top` is the middle of the figure's upper edge. */
export function layoutLevelUsers(state: UsersState, top: Point, lang: Lang): Mark[] {
  const texts = mapTexts[lang];
  const tone = TONES[state];
  const people = [-1, 0, 1].map((place) => {
    const center = { x: top.x + place * PERSON.pitch, y: top.y + PERSON.height / 2 };
    const isServed = state === 'someFail' && place >= 0;
    return createPersonMark({ id: `users/${place}` }, isServed ? 'ok' : tone, center);
  });
  const lines = [texts.users, texts.userStates[state]];
  const paragraphs = lines.map((line) => [line, 'strong middle tone'] as const);
  const label = `${lines.join(' ')}. ${EXPLANATION[lang]}`;
  const { width, height } = USERS_SIZE;
  const bounds = area(top.x - width / 2, top.y + PERSON.height, width, height - PERSON.height);
  return [...people, createNoteMark({ id: 'users', label, paragraphs, tone }, bounds)];
}
