/**
 * Draws one request check (a "gate") in the API server's access level: authentication,
 * authorization or admission. The box lists its rules: tokens, RBAC bindings or Pod Security.
 */

import type {
  AccessBoard,
  AdmissionBoard,
  AnsweredRequest,
} from '../../../scenario/levels/roles/apiserver';
import { type Area, area } from '../../../viz/geometry';
import { createBoxMark } from '../../../viz/kit/box';
import { createStageMark } from '../../../viz/kit/component';
import { createNoteMark, type Paragraph } from '../../../viz/kit/note';
import { type Mark, markText } from '../../../viz/marks';
import { truncateEnd } from '../../../viz/text';
import type { ApiServerLevelTexts } from './apiServerTexts';

const PADDING = 6;
const NARROW_HANDLE_WIDTH = 50;
const RULE = { top: 50, height: 44, gap: 6, roomyWidth: 140 };

export interface Gate {
  /** 0 is authentication, 1 authorization, and 2 admission. */
  readonly index: number;
  readonly bounds: Area;
  readonly request: AccessBoard | AdmissionBoard | undefined;
  readonly answer: AnsweredRequest | undefined;
}

/** What a rule applies to, and what it says. */
type Rule = readonly [string, string];

/**
 * Returns the gate's outline, then its contents. The title is the question that the gate checks,
 * and changes to the correct result once the request is answered.
 */
export function layoutGate(
  gate: Gate,
  isNarrow: boolean,
  texts: ApiServerLevelTexts,
): [Mark, ...Mark[]] {
  const { index, bounds, answer } = gate;
  // Authorization and admission do not apply to an unauthenticated sender.
  const isAsked = answer !== undefined && (index === 0 || answer.user !== '');
  const outcome = isAsked ? answer.stages[index] : 'unreached';
  const isWrong = outcome === 'missed' || outcome === 'overruled';
  const rulesAllow = outcome === 'passed' || outcome === 'overruled';
  const listFindings = rulesAllow ? texts.allowedFindings : texts.deniedFindings;
  const titles = outcome === 'unreached' ? texts.stageQuestions : listFindings(answer?.user ?? '');
  const title: Paragraph = [
    titles[index] ?? '',
    isWrong ? 'strong no' : 'strong',
    isNarrow ? 1.1 : 1.2,
  ];
  const name = texts.stages[index] ?? '';
  const rules = listRules(gate, texts);
  const lines = rules.map((rule) => rule.join(': '));

  const item = { id: `gate/${index}`, name: '', label: `${name}. ${lines.join('. ')}` };
  const outline = isWrong
    ? createBoxMark({ ...item, id: `harm/gate/${index}`, variant: 'tinted', tone: 'fail' }, bounds)
    : createStageMark(
        { ...item, tone: 'apiserver', state: outcome === 'passed' ? 'done' : 'ahead' },
        bounds,
      );
  const width = bounds.width - PADDING - (isNarrow ? NARROW_HANDLE_WIDTH : PADDING);
  const inside = area(bounds.x + PADDING, bounds.y + 4, width, bounds.height - 4);
  const paragraphs: Paragraph[] = isNarrow
    ? [title, ...lines.map((line): Paragraph => [line])]
    : [[name, 'quiet'], title];
  const note = createNoteMark({ id: `title/${index}`, paragraphs }, inside);
  if (isNarrow) return [outline, note];
  const cards = rules.map((rule, i) => {
    const y = bounds.y + RULE.top + i * (RULE.height + RULE.gap);
    return createRuleCard(`rule/${index}/${i}`, rule, area(inside.x, y, width, RULE.height));
  });
  return [outline, note, ...cards];
}

function listRules({ index, request }: Gate, texts: ApiServerLevelTexts): Rule[] {
  if (request === undefined) return [];
  const { securityLevel } = request;
  const { tokens, bindings } = request.type === 'access' ? request : { tokens: [], bindings: [] };
  const rulesByGate: Rule[][] = [
    tokens.map(({ token, user, groups }) => [token, texts.userInGroups(user, groups.join(', '))]),
    bindings.map(({ subjects, rights }) => [subjects, rights]),
    securityLevel === 'privileged' ? [] : [[texts.newPods, texts.notPrivileged]],
  ];
  return rulesByGate[index] ?? [];
}

function createRuleCard(id: string, rule: Rule, bounds: Area): Mark {
  const fontSize = bounds.width < RULE.roomyWidth ? 13 : 14;
  const texts = rule.map((line, i) => {
    const style = i === 0 ? 'strong' : '';
    const text = truncateEnd(line, fontSize, bounds.width - 2 * PADDING, style);
    return markText(text, PADDING, 13 + 18 * i, fontSize, style);
  });
  return { ...createBoxMark({ id, variant: 'tinted', tone: 'apiserver' }, bounds), texts };
}
