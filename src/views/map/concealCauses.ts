import type { KubectlView } from '../../sim/clients/kubectl/types';
import { COMPONENT_NAMES } from '../../sim/kube/config/topology';
import type { MapModel, MapNode } from './mapModel';

/**
 * The model for a lab, without the causes that the student has to find. A cause appears once it
 * is in `transcript`: the student's commands and their output.
 */
export function concealCauses(model: MapModel, transcript: string): MapModel {
  const { scheduler, 'cloud-controller-manager': cloud } = model;
  const isKnown = (text: string) => transcript.includes(text);
  const message = scheduler.unschedulable?.message ?? '';
  const provider =
    cloud.provider?.call && !isKnown(cloud.provider.call.error)
      ? { ...cloud.provider, call: null }
      : cloud.provider;
  return {
    ...model,
    scheduler: isKnown(message) ? scheduler : { ...scheduler, unschedulable: null },
    'cloud-controller-manager': { ...cloud, provider },
    nodes: model.nodes.map((node) => ({
      ...node,
      taint: node.taint.split(/[=:]/).every(isKnown) ? node.taint : '',
      isCordoned:
        node.isCordoned && /SchedulingDisabled|cordoned|nschedulable: +true/.test(transcript),
    })),
  };
}

/** Who floods the API server is for the student to find, until the lab shows its solution. */
export function concealFloodSenders(model: MapModel): MapModel {
  const { apiserver } = model;
  if (apiserver.flood === undefined) return model;
  return { ...model, apiserver: { ...apiserver, flood: { ...apiserver.flood, senders: [] } } };
}

/** A command that stops, moves or edits what it names. */
const CHANGING_COMMAND = /(^|[\s;&|'"])(mv|rm|cp|sed|tee|vim?|nano|p?kill|stop|disable|mask)\s/;

/**
 * Conceals each part of a machine until one of the student's commands has shown it. A guide has
 * its students break things themselves, so `showsOwnChanges` also shows what they have changed.
 */
export function concealMachines(
  model: MapModel,
  commands: KubectlView['commands'],
  showsOwnChanges = false,
): MapModel {
  const { nodes, controlPlaneNodes } = model;
  if (controlPlaneNodes === undefined) return model;
  const isChanged = (name: string) =>
    showsOwnChanges &&
    commands.some(({ line }) => line.includes(name) && CHANGING_COMMAND.test(line));
  const unchecked = [...controlPlaneNodes, ...nodes].flatMap(({ name }) => {
    const shown = commands.flatMap(({ showed = [] }) =>
      showed.flatMap(({ node, part }) => (node === name ? part : [])),
    );
    const isListed = (component: string) =>
      shown.includes('containers') ||
      commands.some(({ output }) => output.some((row) => row.includes(`${component}-${name}`)));
    return [
      ...COMPONENT_NAMES.filter((component) => !isListed(component) && !isChanged(component)),
      ...(shown.includes('manifests') || isChanged('manifests') ? [] : ['files']),
      ...(shown.includes('kubelet') || isChanged('kubelet') ? [] : ['kubelet']),
    ].map((part) => `${name} ${part}`);
  });
  const conceal = (node: MapNode): MapNode =>
    node.kubelet === 'stopped' && unchecked.includes(`${node.name} kubelet`)
      ? { ...node, kubelet: 'running' }
      : node;
  return {
    ...model,
    unchecked,
    nodes: nodes.map(conceal),
    controlPlaneNodes: controlPlaneNodes.map(conceal),
  };
}
