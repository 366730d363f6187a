import * as v from 'valibot';
import type { ListedView, WorkloadView } from '../components/apiserver/objects';
import { speaker } from '../components/kubectl/schema';
import { lineOf } from '../components/kubectl/typedLine';
import type { Named } from '../components/kubectl/types';
import { integer } from '../components/values';
import { type Scene, verb } from './definition';
import { nameable, named, offer, run } from './kubectl';

/** How a rollout is begun and taken back, and how its pods get a Service. */

const rolled = {
  object: v.pipe(
    named.object,
    v.regex(
      /^(deploy|sts|ds|(deployment|statefulset|daemonset)s?)(\.apps)?\//,
      'write deployment/NAME, statefulset/NAME or daemonset/NAME',
    ),
  ),
  namespace: named.namespace,
  by: speaker,
};

function objectOf({ object, namespace }: { object: string; namespace: string }): Named {
  const [type = '', name = ''] = object.split('/');
  return { type, name, namespace, selector: '', first: null };
}

function rollersIn({ entities }: Scene) {
  return entities
    .filter((one): one is WorkloadView | ListedView => 'rolls' in one)
    .flatMap((view) => (view.rolls ? { ...nameable(view), ...view.rolls } : []));
}

/** `nginx:1.28-alpine` after `nginx:1.27-alpine`; a tag without a number counts as the first. */
export function nextImage(image: string): string {
  const [name, tag = ''] = image.replace(/@.*/, '').split(/:(?!.*\/)/);
  const next = tag.replace(/\d+(?![.\d])/, (number) => String(Number(number) + 1));
  return `${name}:${next === tag ? 2 : next}`;
}

const word = (help: string) => v.pipe(v.string(help), v.regex(/^[!-~]{1,300}$/, help));

const setImage = verb('setImage', {
  on: 'kubernetes',
  about:
    'kubectl set image: begins a rollout of a Deployment, StatefulSet or DaemonSet. Without `container` all of them get the image.',
  example: { object: 'deployment/web', image: 'nginx:1.28' },
  fields: {
    ...rolled,
    container: v.optional(word('write the name of a container'), '*'),
    image: word('write an image such as nginx:1.28'),
  },
  direct: ({ container, image, ...rest }) =>
    run({ verb: 'setImage', object: objectOf(rest), container, image }, rest.by),
  label: (action) => lineOf({ ...action, verb: 'setImage', object: objectOf(action) }),
  words: {
    en: ({ object, image }) => `update ${object} to ${image}`,
    ko: ({ object, image }) => `${object} 새 이미지 ${image}`,
  },
  offers: (scene) =>
    rollersIn(scene).map((one) => {
      const { object, container, words, place } = one;
      const image = nextImage(one.image);
      const typed = `kubectl set image ${words} ${container}=${image}`;
      return offer(one, {
        name: 'update',
        label: { en: 'New image', ko: '새 이미지' },
        line: {
          en: `Update ${words} to ${image} (set image, rollout)`,
          ko: `${words} 새 이미지 ${image} 롤아웃`,
        },
        does: { en: typed, ko: typed },
        action: { do: 'setImage', object, ...place, container, image },
      });
    }),
});

const rollBack = verb('rollBack', {
  on: 'kubernetes',
  about:
    'kubectl rollout undo: gives a Deployment, StatefulSet or DaemonSet the template of the revision before, or of `toRevision`.',
  example: { object: 'deployment/web', toRevision: 1 },
  fields: { ...rolled, toRevision: v.optional(integer(0, 10_000), 0) },
  direct: ({ toRevision, ...rest }) =>
    run({ verb: 'rollBack', object: objectOf(rest), toRevision }, rest.by),
  label: (action) => lineOf({ ...action, verb: 'rollBack', object: objectOf(action) }),
  words: { en: ({ object }) => `roll back ${object}`, ko: ({ object }) => `${object} 롤백` },
  offers: (scene) =>
    rollersIn(scene).map((one) => {
      const typed = `kubectl rollout undo ${one.words}`;
      return offer(one, {
        name: 'rollBack',
        label: { en: 'Roll back', ko: '롤백' },
        line: {
          en: `Roll back ${one.words} (rollout undo)`,
          ko: `${one.words} 롤백(rollout undo)`,
        },
        does: { en: typed, ko: typed },
        action: { do: 'rollBack', object: one.object, ...one.place, toRevision: 0 },
      });
    }),
});

const expose = verb('expose', {
  on: 'kubernetes',
  about:
    'kubectl expose: a Service for a Deployment, ReplicaSet or pod, of its name or called `service`. Without `port` it has those of the containers.',
  example: { object: 'deployment/web', port: 80, type: 'LoadBalancer', service: 'shop' },
  fields: {
    ...rolled,
    object: v.pipe(
      named.object,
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
    service: v.optional(word('write a name such as web')),
  },
  direct: ({ port, type, service, ...rest }) =>
    run(
      {
        verb: 'expose',
        object: objectOf(rest),
        ...(port && { port }),
        ...(type && { type }),
        ...(service && { service }),
      },
      rest.by,
    ),
  label: (action) => lineOf({ ...action, verb: 'expose', object: objectOf(action) }),
  words: { en: ({ object }) => `expose ${object}`, ko: ({ object }) => `${object} 서비스 만들기` },
});

export const rolloutVerbs = [setImage, rollBack, expose] as const;
