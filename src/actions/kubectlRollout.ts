/** Actions that start a rollout, undo it, and expose its pods with a Service. */

import * as v from 'valibot';
import { formatCommandLine } from '../sim/clients/kubectl/formatCommand';
import { identitySchema } from '../sim/clients/kubectl/schema';
import type { ObjectSelector } from '../sim/clients/kubectl/types';
import type {
  ListedObjectView,
  WorkloadView,
} from '../sim/cluster/inspection/apiserver/objectViews';
import { PROVIDER_ID } from '../sim/control-plane/cloud-controller-manager/types';
import { integer } from '../sim/kube/config/valueSchemas';
import { type ActionScene, defineAction } from './definition';
import { createObjectAction, objectSelectorFields, runOperation, toObjectTarget } from './kubectl';

const workloadFields = {
  object: v.pipe(
    objectSelectorFields.object,
    v.regex(
      /^(deploy|sts|ds|(deployment|statefulset|daemonset)s?)(\.apps)?\//,
      'write deployment/NAME, statefulset/NAME or daemonset/NAME',
    ),
  ),
  namespace: objectSelectorFields.namespace,
  by: identitySchema,
};

function toObjectSelector({
  object,
  namespace,
}: {
  object: string;
  namespace: string;
}): ObjectSelector {
  const [type = '', name = ''] = object.split('/');
  return { type, name, namespace, selector: '', first: null };
}

function listRolloutTargets({ entities }: ActionScene) {
  return entities
    .filter((entity): entity is WorkloadView | ListedObjectView => 'rolls' in entity)
    .flatMap((view) => (view.rolls ? { ...toObjectTarget(view), ...view.rolls } : []));
}

/**
 * Turns `nginx:1.27-alpine` into `nginx:1.28-alpine`. A tag without a number counts as version 1.
 */
export function bumpImageTag(image: string): string {
  const [name, tag = ''] = image.replace(/@.*/, '').split(/:(?!.*\/)/);
  const next = tag.replace(/\d+(?![.\d])/, (number) => String(Number(number) + 1));
  return `${name}:${next === tag ? 2 : next}`;
}

const tokenSchema = (help: string) => v.pipe(v.string(help), v.regex(/^[!-~]{1,300}$/, help));

const setImage = defineAction('setImage', {
  requires: 'kubernetes',
  description:
    'Runs `kubectl set image`, which starts a rollout of a Deployment, StatefulSet or DaemonSet.',
  example: { object: 'deployment/web', image: 'nginx:1.28' },
  fields: {
    ...workloadFields,
    container: v.optional(tokenSchema('write the name of a container'), '*'),
    image: tokenSchema('write an image such as nginx:1.28'),
  },
  dispatch: ({ container, image, ...rest }) =>
    runOperation({ verb: 'setImage', object: toObjectSelector(rest), container, image }, rest.by),
  label: (action) =>
    formatCommandLine({ ...action, verb: 'setImage', object: toObjectSelector(action) }),
  phrases: {
    en: ({ object, image }) => `update ${object} to ${image}`,
    past: ({ object, image }) => `updated ${object} to ${image}`,
    ko: ({ object, image }) => `${object} 새 이미지 ${image}`,
  },
  getAvailable: (scene) =>
    listRolloutTargets(scene).map((workload) => {
      const { object, container, commandArgs, scope } = workload;
      const image = bumpImageTag(workload.image);
      const command = `kubectl set image ${commandArgs} ${container}=${image}`;
      return createObjectAction(workload, {
        name: 'update',
        label: { en: 'New image', ko: '새 이미지' },
        paletteLabel: {
          en: `Update ${commandArgs} to ${image} (set image, rollout)`,
          ko: `${commandArgs} 새 이미지 ${image} 롤아웃`,
        },
        tooltip: { en: command, ko: command },
        action: { do: 'setImage', object, ...scope, container, image },
      });
    }),
});

const rollBack = defineAction('rollBack', {
  requires: 'kubernetes',
  description: 'Runs `kubectl rollout undo`: rolls a Deployment, StatefulSet or DaemonSet back.',
  example: { object: 'deployment/web', toRevision: 1 },
  fields: { ...workloadFields, toRevision: v.optional(integer(0, 10_000), 0) },
  dispatch: ({ toRevision, ...rest }) =>
    runOperation({ verb: 'rollBack', object: toObjectSelector(rest), toRevision }, rest.by),
  label: (action) =>
    formatCommandLine({ ...action, verb: 'rollBack', object: toObjectSelector(action) }),
  phrases: {
    en: ({ object }) => `roll back ${object}`,
    past: ({ object }) => `rolled back ${object}`,
    ko: ({ object }) => `${object} 롤백`,
  },
  getAvailable: (scene) =>
    listRolloutTargets(scene).map((workload) => {
      const command = `kubectl rollout undo ${workload.commandArgs}`;
      return createObjectAction(workload, {
        name: 'rollBack',
        label: { en: 'Roll back', ko: '롤백' },
        paletteLabel: {
          en: `Roll back ${workload.commandArgs} (rollout undo)`,
          ko: `${workload.commandArgs} 롤백(rollout undo)`,
        },
        tooltip: { en: command, ko: command },
        action: { do: 'rollBack', object: workload.object, ...workload.scope, toRevision: 0 },
      });
    }),
});

const expose = defineAction('expose', {
  requires: 'kubernetes',
  description: 'Runs `kubectl expose`: creates a Service for a Deployment, ReplicaSet or pod.',
  example: { object: 'deployment/web', port: 80, type: 'LoadBalancer', service: 'shop' },
  fields: {
    ...workloadFields,
    object: v.pipe(
      objectSelectorFields.object,
      v.regex(
        /^(deploy|rs|po|(deployment|replicaset|pod)s?)(\.apps)?\//,
        'write deployment/NAME, replicaset/NAME or pod/NAME',
      ),
    ),
    port: v.optional(integer(1, 65_535)),
    type: v.optional(
      v.picklist(
        ['ClusterIP', 'NodePort', 'LoadBalancer'],
        'write ClusterIP, NodePort or LoadBalancer',
      ),
    ),
    service: v.optional(tokenSchema('write a name such as web')),
  },
  dispatch: ({ port, type, service, ...rest }) =>
    runOperation(
      {
        verb: 'expose',
        object: toObjectSelector(rest),
        ...(port && { port }),
        ...(type && { type }),
        ...(service && { service }),
      },
      rest.by,
    ),
  label: (action) =>
    formatCommandLine({ ...action, verb: 'expose', object: toObjectSelector(action) }),
  phrases: {
    en: ({ object }) => `expose ${object}`,
    past: ({ object }) => `exposed ${object}`,
    ko: ({ object }) => `${object} 서비스 만들기`,
  },
  getAvailable: ({ entities }) => {
    const ids = new Set(entities.map(({ id }) => id));
    // Only a cloud provider can supply a load balancer.
    const type = ids.has(PROVIDER_ID) ? 'LoadBalancer' : 'ClusterIP';
    return entities
      .filter((entity): entity is WorkloadView => entity.id.startsWith('deployment/'))
      .filter(({ namespace, name }) => !ids.has(`service/${namespace}/${name}`))
      .map((view) => {
        const target = toObjectTarget(view);
        const command = `kubectl expose ${target.commandArgs} --port=80 --type=${type}`;
        return createObjectAction(target, {
          name: 'expose',
          label: { en: 'Expose', ko: '서비스 만들기' },
          paletteLabel: {
            en: `Expose ${target.commandArgs} with a Service`,
            ko: `${target.commandArgs} 서비스 만들기(expose)`,
          },
          tooltip: { en: command, ko: command },
          action: { do: 'expose', object: target.object, ...target.scope, port: 80, type },
        });
      });
  },
});

export const rolloutActions = [setImage, rollBack, expose] as const;
