/**
 * Draws tokens: the name badges that show which etcd member, ReplicaSet or pod is in a state of a
 * statechart.
 */

import { type Area, area } from '../geometry';
import { createKitMark } from '../kit/kitMark';
import { type Mark, markText, type Tone } from '../marks';
import { measureText } from '../text';

export interface Token {
  readonly id: string;
  readonly name: string;
  /** Its process is stopped or paused. */
  readonly isInactive?: boolean;
}

const GAP = 2;

/**
 * Right-aligns the tokens in `row`. Tokens that do not fit become a count, such as "+2". If there
 * is only one token, or the count does not fit either, a dot is drawn.
 */
export function layoutTokens(
  tokens: readonly Token[],
  state: string,
  row: Area,
  tone: Tone,
  fontSize: number,
): Mark[] {
  const dotSize = Math.min(
    row.height,
    Math.max(0.7 * fontSize, Math.min(row.width, 1.3 * fontSize)),
  );
  const getWidth = ({ name }: Token) => {
    if (name === '') return dotSize;
    const padding = name.length > 2 ? fontSize : 0.3 * fontSize;
    return Math.max(row.height, measureText(name, fontSize, 'strong') + padding);
  };
  const getRowWidth = (items: readonly Token[]) =>
    items.reduce((sum, token) => sum + getWidth(token) + GAP, -GAP);

  let shown = tokens;
  let kept = Math.min(tokens.length, Math.max(1, Math.ceil(row.width / row.height)));
  while (kept > 0 && getRowWidth(shown) > row.width) {
    kept -= 1;
    const count = { id: `more/${state}`, name: `${kept > 0 ? '+' : '×'}${tokens.length - kept}` };
    shown = [...tokens.slice(0, kept), count];
  }
  if (kept === 0 && (tokens.length === 1 || getRowWidth(shown) > row.width))
    shown = tokens.slice(0, 1).map((token) => ({ ...token, name: '' }));

  let x = row.x + Math.max(0, row.width - getRowWidth(shown));
  return shown.map((token) => {
    const { id, name, isInactive } = token;
    const width = getWidth(token);
    const height = name === '' ? dotSize : row.height;
    const box = area(x, row.y + (row.height - height) / 2, width, height);
    x += width + GAP;
    const style = isInactive ? 'middle quiet' : 'middle inverse strong';
    const mark = createKitMark('token', { id: `token/${id}` }, isInactive ? 'muted' : tone, box, {
      body: {
        radius: height / 2,
        ...(isInactive ? { fill: 'card', stroke: 'tone', dash: '3 2' } : { fill: 'tone' }),
      },
      texts: name === '' ? [] : [markText(name, width / 2, height / 2, fontSize, style)],
    });
    // In another state it is another mark, so that it never glides across the states between.
    return { ...mark, key: `${mark.key} ${state}`, data: { token: id, 'token-state': state } };
  });
}
