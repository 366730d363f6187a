import type { MapModel } from './mapModel';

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
