/** The tinted frame around everything that belongs to the cloud provider. */

import type { Area } from '../../../viz/geometry';
import { createFrameMark } from '../../../viz/kit/component';
import type { Mark } from '../../../viz/marks';

interface ProviderFrame {
  readonly title: string;
  readonly label?: string;
  readonly hasOutage?: boolean;
  /** The room that an arrow takes before the title. */
  readonly indent?: number;
}

export function createProviderFrame(
  { hasOutage, indent = 0, ...words }: ProviderFrame,
  bounds: Area,
): Mark {
  const frame = createFrameMark({ ...words, id: 'provider', kind: 'outside' }, bounds);
  const tone = hasOutage ? 'fail' : 'cloud-controller-manager';
  return {
    ...frame,
    texts: (frame.texts ?? []).map((text) => ({ ...text, x: text.x + indent })),
    className: frame.className.replace('tone-muted', `tone-${tone}`),
    body: { ...frame.body, radius: 14, fill: 'wash', stroke: 'tone' },
  };
}
