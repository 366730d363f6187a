/** Actions on the files and units of a kubeadm cluster's machines. */

import * as v from 'valibot';
import { formatSuggestion } from '../sim/base/text/suggest';
import type { KubeSpec } from '../sim/kube/config/spec';
import { CONTROL_PLANE_NAME, getParkedPath, MANIFESTS_FOLDER } from '../sim/kube/config/topology';
import { name } from '../sim/kube/config/valueSchemas';
import type { ActionContext, ActionValidationError } from '../sim/kube/contract/dispatch';
import type { MachineChange, MachineView } from '../sim/nodes/host/machineTypes';
import {
  type ActionScene,
  type AvailableAction,
  defineAction,
  type EntityView,
} from './definition';

const ALL_CONTROL_PLANE = 'control-plane';
const PATH_HELP = 'write an absolute path such as /var/lib/kubelet/config.yaml';
const path = v.pipe(
  v.string(PATH_HELP),
  v.maxLength(1_024),
  v.regex(/^(\/(?!\.\.?(\/|$))[^/]+)+$/, PATH_HELP),
);
const text = v.pipe(v.string('write a string'), v.maxLength(1_000_000, 'write at most 1 MB'));
const flag = v.optional(v.literal(true, 'write true, or remove this field'));

function validateNode(node: string, kube: KubeSpec | null): ActionValidationError | null {
  if (kube?.controlPlane === undefined) return null;
  const names = [...kube.controlPlane.machines.map((machine) => machine.name), ALL_CONTROL_PLANE];
  if (names.includes(node)) return null;
  return {
    field: 'node',
    message: `there is no node "${node}"`,
    fix: formatSuggestion(node, names),
  };
}

function sendToMachines<B extends { type: string }>(node: string, context: ActionContext, body: B) {
  const pattern = new RegExp(`^kubelet/${node === ALL_CONTROL_PLANE ? CONTROL_PLANE_NAME : node}$`);
  // A worker may have such a name too, but no API server.
  const isMeant = (id: string) =>
    node !== ALL_CONTROL_PLANE || context.has(id.replace('kubelet/', 'apiserver/kube-apiserver-'));
  return context
    .findEntities(pattern)
    .filter(isMeant)
    .map((to) => ({ to, body }));
}

/** A spare machine whose kubelet has never run. */
export function isUnjoined(view: EntityView): boolean {
  const { role, staticPodPath, isOff } = view as Partial<MachineView>;
  return role === 'spare' && staticPodPath === '' && !isOff;
}

function listRunningMachines({ entities }: ActionScene): MachineView[] {
  return entities
    .filter((view): view is MachineView => view.kind === 'machine')
    .filter((view) => !view.isOff && !isUnjoined(view));
}

function getManifestActions({
  name: node,
  pods,
  parked = [],
  manifests,
}: MachineView): AvailableAction[] {
  const hasFile = (file: string) => manifests.some((manifest) => manifest.path === file);
  const away = pods.flatMap(({ component, file }) =>
    component === '' || !hasFile(file)
      ? []
      : {
          id: `move-manifest/${component}-${node}`,
          paletteLabel: {
            en: `Move the manifest of ${component} away on ${node}`,
            ko: `${node}의 ${component} 매니페스트 치우기`,
          },
          action: { do: 'editFile', node, path: file, moveTo: getParkedPath(component) },
        },
  );
  const back = parked.flatMap((component) => {
    const moveTo = `${MANIFESTS_FOLDER}/${component}.yaml`;
    if (hasFile(moveTo)) return [];
    return {
      id: `restore-manifest/${component}-${node}`,
      paletteLabel: {
        en: `Put the manifest of ${component} back on ${node}`,
        ko: `${node}의 ${component} 매니페스트 되돌리기`,
      },
      action: { do: 'editFile', node, path: getParkedPath(component), moveTo },
    };
  });
  return [...away, ...back].map((offer) => ({ ...offer, keywords: 'static pod file mv' }));
}

const editFile = defineAction('editFile', {
  requires: 'machine',
  description:
    'Writes, changes, moves or removes a file on a node, or lets its certificate expire. It needs `cluster.controlPlane`.',
  example: { node: 'cp-1', path: `${MANIFESTS_FOLDER}/etcd.yaml`, moveTo: '/root/etcd.yaml' },
  fields: {
    node: name,
    path,
    text: v.optional(text),
    replace: v.optional(v.pipe(text, v.minLength(1, 'write the text to replace'))),
    with: v.optional(v.pipe(text, v.maxLength(4_000, 'write at most 4,000 characters'))),
    moveTo: v.optional(path),
    remove: flag,
    expire: flag,
  },
  validate(action, _consistency, kube) {
    const edits = [action.text, action.replace, action.moveTo, action.remove, action.expire];
    const isClear =
      edits.filter((edit) => edit !== undefined).length === 1 &&
      (action.with === undefined) === (action.replace === undefined);
    if (isClear) return validateNode(action.node, kube);
    return {
      message: 'this action needs exactly one edit',
      fix: 'write text, replace and with, moveTo, remove or expire',
    };
  },
  dispatch: ({ do: _, node, ...edit }, context) =>
    sendToMachines(node, context, { type: 'EDIT_FILE', ...edit }),
  phrases: {
    en: ({ node, path, moveTo, remove }) =>
      `${moveTo ? 'move' : remove ? 'remove' : 'edit'} ${path.replace(/.*\//, '')} on ${node}`,
    past: ({ node, path, moveTo, remove }) =>
      `${moveTo ? 'moved' : remove ? 'removed' : 'edited'} ${path.replace(/.*\//, '')} on ${node}`,
    ko: ({ node, path, moveTo, remove }) =>
      `${node}의 ${path.replace(/.*\//, '')} ${moveTo ? '이동' : remove ? '삭제' : '수정'}`,
  },
  getAvailable: (scene) => listRunningMachines(scene).flatMap(getManifestActions),
});

const VERBS = ['start', 'stop', 'restart', 'enable', 'disable', 'daemon-reload'] as const;
const UNITS = ['kubelet', 'containerd'] as const;

function formatSystemctlCommand({ verb, unit }: { verb: string; unit: string }): string {
  return `systemctl ${verb === 'daemon-reload' ? verb : `${verb} ${unit}`}`;
}

function formatSystemctl(action: { node: string; verb: string; unit: string }): string {
  return `${action.node}: ${formatSystemctlCommand(action)}`;
}

const systemctl = defineAction('systemctl', {
  requires: 'machine',
  description: 'Runs systemctl on a node. It needs `cluster.controlPlane`.',
  example: { node: 'node-a', verb: 'stop' },
  fields: {
    node: name,
    verb: v.picklist(VERBS, `write one of ${VERBS.join(', ')}`),
    unit: v.optional(v.picklist(UNITS, 'write kubelet or containerd'), 'kubelet'),
  },
  validate: ({ node }, _consistency, kube) => validateNode(node, kube),
  dispatch({ node, verb, unit }, context) {
    const change: MachineChange =
      verb === 'daemon-reload' ? { kind: 'daemonReload' } : { kind: 'unit', unit, verb };
    return sendToMachines(node, context, { type: 'MACHINE_CHANGE', changes: [change] });
  },
  phrases: {
    en: formatSystemctl,
    past: (action) => `ran ${formatSystemctlCommand(action)} on ${action.node}`,
    ko: (action) => `${formatSystemctl(action)} 실행`,
  },
  getAvailable: (scene) =>
    listRunningMachines(scene).flatMap(({ name: node, units }) =>
      UNITS.map((unit) => {
        const { verb, en, ko } =
          units[unit] === 'inactive'
            ? { verb: 'start', en: 'Start', ko: '시작' }
            : { verb: 'stop', en: 'Stop', ko: '정지' };
        return {
          id: `${verb}-${unit}/${node}`,
          paletteLabel: { en: `${en} ${unit} on ${node}`, ko: `${node}의 ${unit} ${ko}` },
          keywords: 'systemctl unit service',
          action: { do: 'systemctl', node, verb, unit },
        };
      }),
    ),
});

export const machineActions = [editFile, systemctl] as const;
