import * as v from 'valibot';
import type { Node } from '../../kube/types';
import { name } from '../values';
import { type Offer, verb } from '../verb';
import { type KubeletView, ZONE } from './types';

/** What happens to machines together because they stand in one building. */

interface Switched {
  readonly zone: string;
  readonly to: 'off' | 'on';
}

const words = {
  en: ({ zone, to }: Switched) => `turn zone ${zone} ${to}`,
  ko: ({ zone, to }: Switched) => `존 ${zone} ${to === 'on' ? '켜기' : '끄기'}`,
};

const power = verb('power', {
  on: 'kubernetes',
  about: 'All nodes with the label of a zone lose their power, or get it back.',
  example: { zone: 'a', to: 'off' },
  fields: { zone: name, to: v.picklist(['off', 'on'], 'write off or on') },
  direct: ({ zone, to }, around) => {
    const body = to === 'on' ? { type: 'START' } : { type: 'STOP', signal: 'KILL' };
    return around.entities(/^kubelet\//).flatMap((id) => {
      const stored = around.stored(id.replace('kubelet', '/registry/minions'));
      const { metadata }: Partial<Node> = JSON.parse(stored ?? '{}');
      return metadata?.labels?.[ZONE] === zone ? { to: id, body } : [];
    });
  },
  words,
  offers: ({ entities }) => {
    const offers = new Map<string, Offer>();
    const kubelets = entities.filter((one): one is KubeletView => one.kind === 'kubelet');
    for (const { zone, isOff } of kubelets.filter((one) => v.is(name, one.zone))) {
      const action = { do: 'power', zone, to: isOff ? 'on' : 'off' } as const;
      const id = `power/${zone}/${action.to}`;
      const line = { en: `Turn zone ${zone} ${action.to}`, ko: words.ko(action) };
      offers.set(id, { id, line, find: 'power outage', action });
    }
    return [...offers.values()];
  },
});

export const kubeletVerbs = [power] as const;
