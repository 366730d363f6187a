/** cloud-controller-manager: its three controllers, and the cloud provider that they call. */

import { type Area, area } from '../../../viz/geometry';
import { createFrameMark, createStageMark } from '../../../viz/kit/component';
import { createLabelMark } from '../../../viz/kit/label';
import { createNoteMark } from '../../../viz/kit/note';
import type { Mark } from '../../../viz/marks';
import { measureText } from '../../../viz/text';
import type { MapContext, Miniature } from '../mapContext';
import { layoutStepRows } from './controllerManager';

const CONTROLLER_PREFIXES = ['cloud-node', 'node-route', 'service-lb'];
const ROW_HEIGHT = { min: 20, max: 32 };

export const cloudManagerMiniature: Miniature = {
  describe({ model, texts }) {
    const { provider, controllers } = model['cloud-controller-manager'];
    const keyCount = controllers.reduce((sum, controller) => sum + controller.keyCount, 0);
    if (provider?.link.isCut)
      return { candidates: [texts.cutFromCloud, texts.cutOff], isFailure: true };
    if (!provider?.call) {
      const ips = provider?.loadBalancerIps ?? [];
      const idle = ips.length > 0 ? texts.balancersReady(ips) : texts.cloudIdle;
      return { candidates: keyCount ? [texts.syncing(keyCount)] : idle };
    }
    const { name, error } = provider.call;
    return {
      candidates: [error === '' ? texts.calling(name) : texts.callFailed(name, error)],
      isFailure: error !== '',
      entity: provider.id,
    };
  },

  layout(context, bounds) {
    const { model, texts } = context;
    const stepRows = layoutStepRows(context, 'cloud-controller-manager', bounds);
    if (stepRows.length > 0) return stepRows;
    const { provider, controllers } = model['cloud-controller-manager'];
    if (provider === null) return [];
    const facts = [
      texts.machines(provider.machineCount),
      texts.routes(provider.routeCount),
      texts.loadBalancers(provider.loadBalancerIps),
    ];
    const rows = Math.max(1, Math.min(3, Math.floor(bounds.height / ROW_HEIGHT.min)));
    const pitch = Math.min(ROW_HEIGHT.max, bounds.height / rows);
    const top = bounds.y + (bounds.height - rows * pitch) / 2;
    const hasFacts = facts.every((fact) => measureText(fact, 12) <= bounds.width - 128);
    // A low card keeps the service controller's row while there is a load balancer.
    const first = provider.loadBalancerIps.length > 0 ? CONTROLLER_PREFIXES.length - rows : 0;
    return CONTROLLER_PREFIXES.slice(first, first + rows).flatMap((prefix, row) => {
      const [i, y] = [first + row, top + (row + 0.5) * pitch];
      const own = controllers.filter(({ name }) => name.startsWith(prefix));
      const isBusy = own.some(({ keyCount }) => keyCount > 0);
      const title = createLabelMark(
        {
          id: `${prefix} controller`,
          text: texts.cloudControllers[i] ?? '',
          icon: 'loop',
          tone: own.length > 0 ? 'cloud-controller-manager' : 'muted',
          style: isBusy ? 'strong' : own.length > 0 ? '' : 'quiet',
        },
        { x: bounds.x, y },
        12,
        bounds.width,
      );
      const text = hasFacts ? (facts[i] ?? '') : isBusy ? texts.busy : texts.idle;
      const fact = { id: `${prefix} fact`, paragraphs: [[text, 'quiet right']] } as const;
      return own.length > 0
        ? [title, createNoteMark(fact, { ...bounds, y: y - 8, height: 16 })]
        : [title];
    });
  },
};

export function layoutProvider({ model, texts }: MapContext, bounds: Area): Mark[] {
  const { provider } = model['cloud-controller-manager'];
  if (provider === null) return [];
  const title = bounds.width >= 110 ? texts.provider : '';
  const label = `${texts.provider}, ${texts.outside}`;
  const marks = [createFrameMark({ id: provider.id, title, label, kind: 'outside' }, bounds)];
  if (title === '') {
    const paragraphs = texts.provider
      .split(' ')
      .map((word) => [word, 'middle strong quiet'] as const);
    return [
      ...marks,
      createNoteMark({ id: 'provider', paragraphs }, { ...bounds, y: bounds.y + 12 }),
    ];
  }
  const x = bounds.x + 10;
  if (bounds.height >= 48)
    marks.push(
      createLabelMark(
        { id: 'outside', text: texts.outside, style: 'quiet' },
        { x, y: bounds.y + 32 },
        12,
        bounds.width - 12,
      ),
    );
  // A low frame keeps the last resources, which are the ones that a user asks for.
  const count = Math.min(texts.resources.length, Math.floor((bounds.height - 52) / 22));
  if (count < 1) return marks;
  const pitch = Math.min(32, (bounds.height - 52) / count);
  return marks.concat(
    texts.resources
      .slice(-count)
      .map((name, i) =>
        createStageMark(
          { id: `cloud resource ${i}`, name, tone: 'muted', state: 'ahead' },
          area(x - 2, bounds.y + 50 + i * pitch, bounds.width - 16, Math.min(22, pitch - 4)),
        ),
      ),
  );
}
