/**
 * What the gates know and find in the API server's access level: the tokens, the RBAC bindings and
 * Pod Security.
 */

import type { Gate } from '../../../actions/gateActions';
import type {
  AccessBoard,
  AdmissionBoard,
  AnsweredRequest,
} from '../../../scenario/levels/roles/apiserver';
import { type Area, area } from '../../../viz/geometry';
import { createBoxMark } from '../../../viz/kit/box';
import { createNoteMark } from '../../../viz/kit/note';
import { type Mark, markText } from '../../../viz/marks';
import { truncateEnd } from '../../../viz/text';
import type { ApiServerLevelTexts } from './apiServerTexts';

/** The gates at which the student decides, in the order of an answer's `stages`. */
export const PLAYED_GATES: readonly Gate[] = ['authentication', 'authorization', 'admission'];

const CARD = { height: 38, gap: 4, padding: 4, lineHeight: 16, roomyWidth: 130 };

/** What a rule applies to, and what it says. */
type Rule = readonly [string, string];

/** Returns what the gate's rules say about an answered request, or null if it was not asked. */
export function findCorrectResult(
  gate: Gate,
  answer: AnsweredRequest | undefined,
  texts: ApiServerLevelTexts,
): { readonly text: string; readonly isMishandled: boolean } | null {
  const index = PLAYED_GATES.indexOf(gate);
  // Authorization and admission do not apply to an unauthenticated sender.
  if (answer === undefined || (index > 0 && answer.user === '')) return null;
  const outcome = answer.stages[index] ?? 'unreached';
  if (outcome === 'unreached') return null;
  const rulesAllow = outcome === 'passed' || outcome === 'overruled';
  const findings = (rulesAllow ? texts.allowedFindings : texts.deniedFindings)(answer.user);
  const isMishandled = outcome === 'missed' || outcome === 'overruled';
  return { text: findings[index] ?? '', isMishandled };
}

export function listRules(
  gate: Gate,
  request: AccessBoard | AdmissionBoard,
  texts: ApiServerLevelTexts,
): Rule[] {
  if (gate === 'admission')
    return request.securityLevel === 'privileged' ? [] : [[texts.newPods, texts.notPrivileged]];
  if (request.type !== 'access') return [];
  if (gate === 'authentication')
    return request.tokens.map(({ token, user, groups }) => [
      token,
      texts.userInGroups(user, groups.join(', ')),
    ]);
  return gate === 'authorization'
    ? request.bindings.map(({ subjects, rights }) => [subjects, rights])
    : [];
}

/** Draws a card for each rule, or in a narrow picture a line. */
export function layoutRules(
  gate: Gate,
  rules: readonly Rule[],
  room: Area,
  isNarrow: boolean,
): Mark[] {
  if (isNarrow) {
    const paragraphs = rules.map((rule) => [rule.join(': ')] as const);
    return rules.length === 0 ? [] : [createNoteMark({ id: `rules/${gate}`, paragraphs }, room)];
  }
  const width = room.width - CARD.gap;
  const fontSize = width < CARD.roomyWidth ? 12 : 14;
  return rules.map((rule, i) => {
    const y = room.y + i * (CARD.height + CARD.gap);
    const bounds = area(room.x + CARD.gap / 2, y, width, CARD.height);
    const texts = rule.map((line, row) => {
      const style = row === 0 ? 'strong middle' : 'middle';
      const text = truncateEnd(line, fontSize, width - CARD.padding, style);
      const lineY = CARD.height / 2 + (row - 0.5) * CARD.lineHeight;
      return markText(text, width / 2, lineY, fontSize, style);
    });
    const item = { id: `rule/${gate}/${i}`, variant: 'tinted', tone: 'apiserver' } as const;
    return { ...createBoxMark(item, bounds), texts };
  });
}
