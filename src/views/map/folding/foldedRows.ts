/** The rows of the list that a group of pods or a count opens. */

import { getPowerAction } from '../../../actions/powerButtons';
import type { Lang } from '../../../i18n/text';
import type { AnyAction } from '../../../sim/kube/contract/dispatch';
import type { IconName } from '../../../viz/kit/icons';
import type { Tone } from '../../../viz/marks';
import { callTexts } from '../calls/callTexts';
import { hasPodProblem } from '../layoutNamedPods';
import { describeService, hasServiceProblem } from '../layoutOtherServices';
import { getDeleteAction } from '../mapActions';
import type { MapModel, MapNode } from '../mapModel';
import { mapTexts } from '../mapTexts';
import { describeNode, listNodeTags } from '../nodeFacts';
import { foldTexts } from './foldTexts';

export interface FoldedRow {
  readonly id: string;
  /** What a press selects, if that is not `id`. */
  readonly entity?: string;
  readonly text: string;
  readonly tone: Tone;
  /** True for a pod that is listed under its node. */
  readonly isNested?: boolean;
  /** The same delete or power button that the object has when it is drawn on the map. */
  readonly button?: { readonly icon: IconName; readonly label: string; readonly action: AnyAction };
}

export function listFoldedRows(model: MapModel, ids: readonly string[], lang: Lang): FoldedRow[] {
  const texts = mapTexts[lang];
  const nodes = [...model.nodes, ...(model.controlPlaneNodes ?? [])];
  const pods = [...nodes.flatMap((node) => node.pods), ...model.scheduler.pending];
  const isNested = nodes.some(({ id }) => id === ids[0]);
  const rows = [
    ...nodes.map((node) => toNodeRow(model, node, lang)),
    ...pods.map((pod): FoldedRow => {
      const { id, label = id } = pod;
      const name = id.replace(/^pod\/(default\/)?/, '');
      const button = {
        icon: 'cross',
        label: texts.handles.delete(name),
        action: getDeleteAction(id),
      } as const;
      const tone = hasPodProblem(pod) ? 'fail' : pod.tone;
      return { id, text: label, tone, isNested, ...(pod.state !== 'terminating' && { button }) };
    }),
    ...model.services.map(
      (service): FoldedRow => ({
        id: service.id,
        text: describeService({ texts }, service),
        tone: hasServiceProblem(model, service) ? 'fail' : 'muted',
      }),
    ),
    ...(model.calls ?? []).map(
      (call): FoldedRow => ({
        id: call.id,
        entity: call.service,
        text: callTexts[lang].describe(call),
        tone: call.isFailing ? 'fail' : 'muted',
      }),
    ),
  ];
  const byId = new Map(rows.map((row) => [row.id, row]));
  return ids.flatMap((id) => byId.get(id) ?? []);
}

function toNodeRow(model: MapModel, node: MapNode, lang: Lang): FoldedRow {
  const texts = mapTexts[lang];
  const { id, name, zone, kubelet } = node;
  const tags = listNodeTags(node, texts);
  const isInPlane = model.controlPlaneNodes?.some((other) => other.id === id);
  const facts = [
    describeNode(node, tags, texts),
    isInPlane && foldTexts[lang].controlPlane,
    zone && texts.zone(zone),
  ];
  const isOff = kubelet === 'off';
  const label = texts.handles[isOff ? 'switchOn' : 'switchOff'](name);
  const hasPower = id.startsWith('kubelet/') && kubelet !== 'notStarted' && !node.isDeleted;
  return {
    id,
    text: facts.filter(Boolean).join(', '),
    tone: tags[0]?.tone === 'fail' ? 'fail' : 'kubelet',
    ...(hasPower && { button: { icon: 'power', label, action: getPowerAction(name, isOff) } }),
  };
}
