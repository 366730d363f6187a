/** kubectl actions on nodes: cordon, uncordon, drain, label and taint. */

import * as v from 'valibot';
import type { LocalizedText } from '../i18n/text';
import { formatCommandLine } from '../sim/clients/kubectl/formatCommand';
import { identitySchema } from '../sim/clients/kubectl/schema';
import type { NodeView } from '../sim/cluster/inspection/apiserver/objectViews';
import { integer } from '../sim/kube/config/valueSchemas';
import { type ActionScene, type AvailableAction, defineAction } from './definition';
import { createObjectAction, runOperation, toObjectTarget } from './kubectl';

const nodeNameSchema = v.pipe(
  v.string('write the name of a node'),
  v.regex(/^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$/, 'write the name of a node such as node-a'),
  v.maxLength(253),
);

function listNodeTargets({ entities }: ActionScene, isCordoned?: boolean) {
  return entities
    .filter((entity): entity is NodeView => entity.kind === 'node')
    .filter((entity) => entity.isCordoned === (isCordoned ?? entity.isCordoned))
    .map(toObjectTarget);
}

const cordon = defineAction('cordon', {
  requires: 'kubernetes',
  description:
    'Runs `kubectl cordon`: no new pods are scheduled on the node, and existing pods stay.',
  example: { node: 'node-a' },
  fields: { node: nodeNameSchema, by: identitySchema },
  dispatch: (action) => runOperation({ verb: 'cordon', node: action.node }, action.by),
  label: (action) => `kubectl cordon ${action.node}`,
  phrases: {
    en: (action) => `cordon ${action.node}`,
    past: (action) => `cordoned ${action.node}`,
    ko: (action) => `${action.node} 스케줄링 막기`,
  },
  getAvailable: (scene) =>
    listNodeTargets(scene, false).map((nodeTarget) =>
      createObjectAction(nodeTarget, {
        name: 'cordon',
        label: { en: 'Cordon', ko: '스케줄링 막기' },
        paletteLabel: {
          en: `Cordon ${nodeTarget.view.name}`,
          ko: `${nodeTarget.view.name} 스케줄링 막기`,
        },
        tooltip: {
          en: `No new pods are scheduled on ${nodeTarget.view.name}; its current pods stay`,
          ko: `${nodeTarget.view.name}에 새 파드를 배치하지 않아요. 이미 있는 파드는 그대로예요`,
        },
        action: { do: 'cordon', node: nodeTarget.view.name },
      }),
    ),
});

const uncordon = defineAction('uncordon', {
  requires: 'kubernetes',
  description: 'Runs `kubectl uncordon`: pods can be scheduled on the node again.',
  example: { node: 'node-a' },
  fields: { node: nodeNameSchema, by: identitySchema },
  dispatch: (action) => runOperation({ verb: 'uncordon', node: action.node }, action.by),
  label: (action) => `kubectl uncordon ${action.node}`,
  phrases: {
    en: (action) => `uncordon ${action.node}`,
    past: (action) => `uncordoned ${action.node}`,
    ko: (action) => `${action.node} 스케줄링 풀기`,
  },
  getAvailable: (scene) =>
    listNodeTargets(scene, true).map((nodeTarget) =>
      createObjectAction(nodeTarget, {
        name: 'uncordon',
        label: { en: 'Uncordon', ko: '스케줄링 풀기' },
        paletteLabel: {
          en: `Uncordon ${nodeTarget.view.name}`,
          ko: `${nodeTarget.view.name} 스케줄링 풀기`,
        },
        tooltip: {
          en: `Pods can be scheduled on ${nodeTarget.view.name} again`,
          ko: `${nodeTarget.view.name}에 다시 파드를 배치할 수 있어요`,
        },
        replaces: 'cordon',
        action: { do: 'uncordon', node: nodeTarget.view.name },
      }),
    ),
});

const booleanFlag = v.optional(v.boolean('write true or false'), false);

const drain = defineAction('drain', {
  requires: 'kubernetes',
  description: 'Runs `kubectl drain`: cordons a node and evicts its pods.',
  example: { node: 'node-a', ignoreDaemonSets: true, deleteEmptyDirData: true, timeout: 60 },
  fields: {
    node: nodeNameSchema,
    ignoreDaemonSets: booleanFlag,
    deleteEmptyDirData: booleanFlag,
    force: booleanFlag,
    timeout: v.optional(integer(0, 86_400), 0),
    by: identitySchema,
  },
  dispatch: ({ node: name, ignoreDaemonSets, deleteEmptyDirData, force, timeout, by }) =>
    runOperation(
      { verb: 'drain', node: name, ignoreDaemonSets, deleteEmptyDirData, force, timeout },
      by,
    ),
  label: (action) => formatCommandLine({ ...action, verb: 'drain' }),
  phrases: {
    en: (action) => `drain ${action.node}`,
    past: (action) => `drained ${action.node}`,
    ko: (action) => `${action.node} 비우기`,
  },
  getAvailable: (scene) =>
    listNodeTargets(scene).map((nodeTarget) => {
      const { name } = nodeTarget.view;
      return createObjectAction(nodeTarget, {
        name: 'drain',
        label: { en: 'Drain', ko: '비우기' },
        paletteLabel: { en: `Drain ${name}`, ko: `${name} 비우기(drain)` },
        tooltip: {
          en: `Cordons ${name} and evicts its pods, as far as their disruption budgets allow`,
          ko: `${name}의 스케줄링을 막고, PodDisruptionBudget이 허용하는 만큼 파드를 축출해요`,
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

/** Defines `label` or `taint`, which change a node in the same way. */
function defineNodeMarkAction<const N extends 'label' | 'taint'>(
  name: N,
  pattern: RegExp,
  [addExample, removeExample]: readonly [string, string],
  getAvailable: (scene: ActionScene) => readonly AvailableAction[] = () => [],
) {
  const help = `write [${addExample}], or [${removeExample}] to remove it`;
  const change = v.pipe(v.string(help), v.maxLength(400), v.regex(pattern, help));
  return defineAction(name, {
    requires: 'kubernetes',
    description: `Runs \`kubectl ${name} node\`: adds or removes ${name}s.`,
    example: { node: 'node-a', changes: [addExample] },
    fields: {
      node: nodeNameSchema,
      changes: v.pipe(v.array(change, help), v.minLength(1, help), v.maxLength(20)),
      by: identitySchema,
    },
    dispatch: (action) =>
      runOperation({ verb: name, node: action.node, changes: action.changes }, action.by),
    label: (action) => formatCommandLine({ ...action, verb: name }),
    phrases: {
      en: (action) => `${name} ${action.node} ${action.changes.join(' ')}`,
      past: (action) =>
        `${name === 'label' ? 'labeled' : 'tainted'} ${action.node} ${action.changes.join(' ')}`,
      ko: (action) =>
        `${action.node} ${name === 'label' ? '레이블' : '테인트'} ${action.changes.join(' ')}`,
    },
    getAvailable,
  });
}

const SAMPLE_TAINT = 'repair:NoSchedule';
/** Controllers manage these taints, and would put them back at once. */
const MANAGED_TAINT = /^node\.(cloudprovider\.)?kubernetes\.io\//;

/** Returns actions that add the sample taint to a node, or remove one of its own taints. */
function getTaintActions(scene: ActionScene): AvailableAction[] {
  return listNodeTargets(scene).flatMap((nodeTarget) => {
    const { name: node, taints } = nodeTarget.view;
    const create = (name: string, change: string, { en, ko }: LocalizedText) => {
      const command = `kubectl taint node ${node} ${change}`;
      const available = createObjectAction(nodeTarget, {
        name,
        label:
          name === 'taint'
            ? { en, ko }
            : { en: `${en} ${change.split(/[=:]/)[0]}`, ko: `${change.split(/[=:]/)[0]} ${ko}` },
        paletteLabel: { en: `${en} ${node} (${change})`, ko: `${node} ${ko}(${change})` },
        tooltip: { en: command, ko: command },
        action: { do: 'taint', node, changes: [change] },
      });
      return { ...available, id: `${available.id}/${change}` };
    };
    return [
      ...(taints.includes(SAMPLE_TAINT)
        ? []
        : [create('taint', SAMPLE_TAINT, { en: 'Taint', ko: '테인트 추가' })]),
      ...taints
        .filter((taint) => !MANAGED_TAINT.test(taint))
        .map((taint) => create('untaint', `${taint}-`, { en: 'Untaint', ko: '테인트 제거' })),
    ];
  });
}

const label = defineNodeMarkAction('label', /^[\w./-]+(=([\w.-]*\w)?|-)$/, ['disk=ssd', 'disk-']);
const taint = defineNodeMarkAction(
  'taint',
  /^[\w./-]+((=[\w.-]*)?:(NoSchedule|PreferNoSchedule|NoExecute)-?|-)$/,
  ['repair:NoSchedule', 'repair-'],
  getTaintActions,
);

export const nodeActions = [cordon, uncordon, drain, label, taint] as const;
