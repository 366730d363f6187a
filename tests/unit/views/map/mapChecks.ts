import type { MapLayout } from '../../../../src/views/map/layoutMap';
import { type Drawn, findMarkProblems } from '../../../support/geometry';

export const LANGS = ['en', 'ko'] as const;

/** The texts of each mark whose key or class contains `part`. */
export function readTexts({ marks }: Pick<Drawn, 'marks'>, part: string): string[] {
  return marks
    .filter(({ key, className }) => `${key} ${className}`.includes(part))
    .map(({ texts = [] }) => texts.map(({ text }) => text).join(' | '));
}

/** The geometry checker's findings in the control plane, apart from the nodes and the users. */
export function findPlaneProblems(map: MapLayout): string[] {
  const { x, y, width, height } = map.cards.etcd;
  const marks = map.marks.filter((mark) => mark.x < x + width && mark.y < y + height);
  return findMarkProblems({ ...map, marks });
}
