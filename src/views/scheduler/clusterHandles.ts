/** The nodes' power buttons and the pods' delete buttons in the scheduler's picture. */

import { getPowerAction } from '../../actions/powerButtons';
import type { Lang } from '../../i18n/text';
import { type Area, area, areasOverlap, containsArea, type Point } from '../../viz/geometry';
import { createRoundHandle, HANDLE_RADIUS } from '../../viz/kit/handle';
import type { Mark } from '../../viz/marks';
import { measureText } from '../../viz/text';
import { findDeleteCenter } from './node-columns/podBlock';

interface Machine {
  readonly name: string;
  readonly isOff?: boolean;
}

interface DeletablePod {
  /** The key of its mark. */
  readonly id: string;
  readonly name: string;
  readonly namespace?: string;
}

/** Adds a button to each of these machines and pods that is drawn, and has room for one. */
export function layoutClusterHandles(
  marks: readonly Mark[],
  machines: readonly Machine[],
  pods: readonly DeletablePod[],
  lang: Lang,
): Mark[] {
  const obstacles = [
    ...marks.flatMap(listTextAreas),
    ...marks.filter(({ handle, className }) => handle || className.includes('kit-pod')),
  ];
  const podsByKey = new Map(pods.map((pod) => [pod.id, pod]));
  return marks.flatMap((mark) => {
    const machine = machines.find(({ name }) => mark.key === `node/${name}`);
    const pod = podsByKey.get(mark.key);
    const center = pod && findDeleteCenter(mark);
    const handle = machine
      ? placePowerHandle(machine, mark, obstacles, lang)
      : pod && center && createDeleteHandle(pod, center, lang);
    return handle ? [{ ...handle, layer: mark.layer }] : [];
  });
}

function listTextAreas(mark: Mark): Area[] {
  return (mark.texts ?? []).map(({ text, x, y, size, className }) => {
    const width = measureText(text, size, className);
    const shareBefore = className.includes('middle') ? 0.5 : Number(className.includes('right'));
    return area(mark.x + x - shareBefore * width, mark.y + y - size / 2, width, size);
  });
}

/** The power button takes the first place where it covers nothing, or is left out. */
function placePowerHandle(
  { name, isOff = false }: Machine,
  node: Area,
  obstacles: readonly Area[],
  lang: Lang,
): Mark | undefined {
  const { x, y, width, height } = node;
  const inset = HANDLE_RADIUS + 3;
  const margin = Math.min(inset, height / 2);
  const right = x + width;
  return [
    { x: right - inset, y: y + margin },
    { x: right - HANDLE_RADIUS - 1, y: y + margin },
    { x: right - inset, y: y + height - margin },
    { x: right - inset, y: y + margin + 2 * HANDLE_RADIUS },
  ]
    .map((center) => createPowerHandle(name, isOff, center, lang))
    .find(
      (handle) =>
        containsArea(node, handle) && !obstacles.some((other) => areasOverlap(other, handle)),
    );
}

export function createPowerHandle(target: string, isOff: boolean, center: Point, lang: Lang): Mark {
  const labels = isOff
    ? { en: `Switch on ${target}`, ko: `${target} 켜기` }
    : { en: `Switch off ${target}`, ko: `${target} 끄기` };
  const action = getPowerAction(target, isOff);
  const item = { id: `power/${target}`, label: labels[lang], action };
  return createRoundHandle(isOff ? 'switchOn' : 'switchOff', item, center);
}

function createDeleteHandle(
  { name, namespace = 'default' }: DeletablePod,
  center: Point,
  lang: Lang,
): Mark {
  const labels = { en: `Delete ${name}`, ko: `${name} 삭제` };
  const object = `pod/${name}`;
  const action = { do: 'delete', object, namespace, selector: '', first: null, gracePeriod: null };
  const id = namespace === 'default' ? `delete/${name}` : `delete/${namespace}/${name}`;
  return createRoundHandle('delete', { id, label: labels[lang], action }, center);
}
