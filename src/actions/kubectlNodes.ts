import * as v from 'valibot';
import type { NodeView } from '../components/apiserver/objects';
import { speaker } from '../components/kubectl/schema';
import { lineOf } from '../components/kubectl/typedLine';
import { integer } from '../components/values';
import { type Scene, verb } from './definition';
import { nameable, offer, run } from './kubectl';

/** What kubectl does to a node. */

const node = v.pipe(
  v.string('write the name of a node'),
  v.regex(/^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$/, 'write the name of a node such as node-a'),
  v.maxLength(253),
);

function nodesIn({ entities }: Scene, isCordoned?: boolean) {
  return entities
    .filter((one): one is NodeView => one.kind === 'node')
    .filter((one) => one.isCordoned === (isCordoned ?? one.isCordoned))
    .map(nameable);
}

const cordon = verb('cordon', {
  on: 'kubernetes',
  about: 'kubectl cordon: no further pod is placed on a node; those that are there stay.',
  example: { node: 'node-a' },
  fields: { node, by: speaker },
  direct: (action) => run({ verb: 'cordon', node: action.node }, action.by),
  label: (action) => `kubectl cordon ${action.node}`,
  words: {
    en: (action) => `cordon ${action.node}`,
    ko: (action) => `${action.node} 스케줄링 막기`,
  },
  offers: (scene) =>
    nodesIn(scene, false).map((one) =>
      offer(one, {
        name: 'cordon',
        label: { en: 'Cordon', ko: '스케줄링 막기' },
        line: { en: `Cordon ${one.view.name}`, ko: `${one.view.name} 스케줄링 막기` },
        does: {
          en: `No further pod is placed on ${one.view.name}; those that are there stay`,
          ko: `${one.view.name}에 새 파드를 두지 않아요. 이미 있는 파드는 그대로예요`,
        },
        action: { do: 'cordon', node: one.view.name },
      }),
    ),
});

const uncordon = verb('uncordon', {
  on: 'kubernetes',
  about: 'kubectl uncordon: pods can be placed on a node again.',
  example: { node: 'node-a' },
  fields: { node, by: speaker },
  direct: (action) => run({ verb: 'uncordon', node: action.node }, action.by),
  label: (action) => `kubectl uncordon ${action.node}`,
  words: {
    en: (action) => `uncordon ${action.node}`,
    ko: (action) => `${action.node} 스케줄링 풀기`,
  },
  offers: (scene) =>
    nodesIn(scene, true).map((one) =>
      offer(one, {
        name: 'uncordon',
        label: { en: 'Uncordon', ko: '스케줄링 풀기' },
        line: { en: `Uncordon ${one.view.name}`, ko: `${one.view.name} 스케줄링 풀기` },
        does: {
          en: `Pods can be placed on ${one.view.name} again`,
          ko: `${one.view.name}에 다시 파드를 둘 수 있어요`,
        },
        instead: 'cordon',
        action: { do: 'uncordon', node: one.view.name },
      }),
    ),
});

const flag = v.optional(v.boolean('write true or false'), false);

const drain = verb('drain', {
  on: 'kubernetes',
  about:
    'kubectl drain: cordons a node and evicts its pods; what a budget refuses is tried again every 5 s, for `timeout` seconds or (0) without end. Pods without a controller need `force`.',
  example: { node: 'node-a', ignoreDaemonSets: true, deleteEmptyDirData: true, timeout: 60 },
  fields: {
    node,
    ignoreDaemonSets: flag,
    deleteEmptyDirData: flag,
    force: flag,
    timeout: v.optional(integer(0, 86_400), 0),
    by: speaker,
  },
  direct: ({ node: name, ignoreDaemonSets, deleteEmptyDirData, force, timeout, by }) =>
    run({ verb: 'drain', node: name, ignoreDaemonSets, deleteEmptyDirData, force, timeout }, by),
  label: (action) => lineOf({ ...action, verb: 'drain' }),
  words: { en: (action) => `drain ${action.node}`, ko: (action) => `${action.node} 비우기` },
  offers: (scene) =>
    nodesIn(scene).map((one) => {
      const { name } = one.view;
      return offer(one, {
        name: 'drain',
        label: { en: 'Drain', ko: '비우기' },
        line: { en: `Drain ${name}`, ko: `${name} 비우기(drain)` },
        does: {
          en: `Cordons ${name} and evicts its pods, as far as their disruption budgets allow`,
          ko: `${name} 스케줄링을 막고, 중단 예산이 허락하는 만큼 파드를 내보내요`,
        },
        action: {
          do: 'drain',
          node: name,
          ignoreDaemonSets: true,
          deleteEmptyDirData: true,
          force: false,
          timeout: 0,
        },
      });
    }),
});

/** `label` and `taint` write on a node in the same way. */
function marking<const N extends 'label' | 'taint'>(
  name: N,
  ko: string,
  form: RegExp,
  [on, off]: readonly [string, string],
) {
  const help = `write [${on}], or [${off}] to take it off`;
  const change = v.pipe(v.string(help), v.maxLength(400), v.regex(form, help));
  return verb(name, {
    on: 'kubernetes',
    about: `kubectl ${name} node: puts ${name}s on a node; \`${off}\` takes one off.`,
    example: { node: 'node-a', changes: [on] },
    fields: {
      node,
      changes: v.pipe(v.array(change, help), v.minLength(1, help), v.maxLength(20)),
      by: speaker,
    },
    direct: (action) => run({ verb: name, node: action.node, changes: action.changes }, action.by),
    label: (action) => lineOf({ ...action, verb: name }),
    words: {
      en: (action) => `${name} ${action.node} ${action.changes.join(' ')}`,
      ko: (action) => `${action.node} ${ko} ${action.changes.join(' ')}`,
    },
  });
}

const label = marking('label', '라벨', /^[\w./-]+(=([\w.-]*\w)?|-)$/, ['disk=ssd', 'disk-']);
const taint = marking(
  'taint',
  '테인트',
  /^[\w./-]+((=[\w.-]*)?:(NoSchedule|PreferNoSchedule|NoExecute)-?|-)$/,
  ['repair:NoSchedule', 'repair-'],
);

export const nodeVerbs = [cordon, uncordon, drain, label, taint] as const;
