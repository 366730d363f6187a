import type { KubectlView } from '../../sim/kubectl/types';
import { COMPONENT_NAMES } from '../../sim/node/topology';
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

/** Conceals each part of a machine until one of the student's commands has shown it. */
export function concealMachines(model: MapModel, commands: KubectlView['commands']): MapModel {
  const { nodes, controlPlaneNodes } = model;
  if (controlPlaneNodes === undefined) return model;
  const unchecked = [...controlPlaneNodes, ...nodes].flatMap(({ name }) => {
    const shown = commands.flatMap(({ showed = [] }) =>
      showed.flatMap(({ node, part }) => (node === name ? part : [])),
    );
    const isListed = (component: string) =>
      shown.includes('containers') ||
      commands.some(({ output }) => output.some((row) => row.includes(`${component}-${name}`)));
    return [
      ...COMPONENT_NAMES.filter((component) => !isListed(component)),
      ...(shown.includes('manifests') ? [] : ['files']),
      ...(shown.includes('kubelet') ? [] : ['kubelet']),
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
