/** A Node as the record in etcd that stands for a machine: a sheet with its name and condition. */

import type { Area } from '../../../viz/geometry';
import type { KitItem } from '../../../viz/kit/kitMark';
import { createStoredObjectMark } from '../../../viz/kit/storedObject';
import { type Mark, markText } from '../../../viz/marks';
import { truncateText } from '../../../viz/text';

interface NodeObject extends KitItem {
  readonly name: string;
  readonly isReady: boolean;
  /** The condition is under the name, instead of beside it. */
  readonly isStacked?: boolean;
}

const LEFT = 5;
/** The room that the condition takes beside the name. */
const CONDITION_WIDTH = 60;

/** The sheet is empty below its name and condition. */
export function createNodeObjectMark(
  { name, isReady, isStacked, ...item }: NodeObject,
  box: Area,
): Mark {
  const [condition, style] = isReady ? ['Ready', 'quiet'] : ['NotReady', 'strong no'];
  // The longer word passes under the folded corner.
  const end = isReady ? { x: box.width - 14, y: 14 } : { x: box.width - 3, y: 17 };
  const nameWidth = box.width - (isStacked ? 3 * LEFT : CONDITION_WIDTH);
  const texts = [
    markText(truncateText(name, 12, nameWidth, 'strong'), LEFT, 14, 12, 'strong'),
    isStacked
      ? markText(condition, LEFT, 28, 12, style)
      : markText(condition, end.x, end.y, 12, `right ${style}`),
  ];
  return { ...createStoredObjectMark({ ...item, kind: '', name: '' }, box), texts };
}
