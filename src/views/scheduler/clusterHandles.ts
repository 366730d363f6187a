/** The power button and the pod delete button that the scheduler's pictures share. */

import { getPowerAction } from '../../actions/powerButtons';
import type { Lang } from '../../i18n/text';
import type { Point } from '../../viz/geometry';
import { createRoundHandle } from '../../viz/kit/handle';
import type { Mark } from '../../viz/marks';

export function createPowerHandle(target: string, isOff: boolean, center: Point, lang: Lang): Mark {
  const labels = isOff
    ? { en: `Switch on ${target}`, ko: `${target} 켜기` }
    : { en: `Switch off ${target}`, ko: `${target} 끄기` };
  const action = getPowerAction(target, isOff);
  const item = { id: `power/${target}`, label: labels[lang], action };
  return createRoundHandle(isOff ? 'switchOn' : 'switchOff', item, center);
}

export function createDeleteHandle(
  { name, namespace = 'default' }: { readonly name: string; readonly namespace?: string },
  center: Point,
  lang: Lang,
): Mark {
  const labels = { en: `Delete ${name}`, ko: `${name} 삭제` };
  const object = `pod/${name}`;
  const action = { do: 'delete', object, namespace, selector: '', first: null, gracePeriod: null };
  const id = namespace === 'default' ? `delete/${name}` : `delete/${namespace}/${name}`;
  return createRoundHandle('delete', { id, label: labels[lang], action }, center);
}
