/** Lays out what stands still on the map. It reads neither the store nor the clock. */

import type { Size } from '../../scenario/format/size';
import { area } from '../../viz/geometry';
import { createClientMark } from '../../viz/kit/component';
import { createLabelMark } from '../../viz/kit/label';
import { assignLayer, type Mark } from '../../viz/marks';
import { measureText } from '../../viz/text';
import { layoutCalls } from './calls/layoutCalls';
import { getPendingRow, PADDING } from './cardAreas';
import { layoutProvider } from './component-cards/cloudManager';
import { listHeldPods } from './component-cards/scheduler';
import { layoutCard } from './layoutCard';
import { layoutFlood } from './layoutFlood';
import { dropCoveringScissors, layoutComponentHandles, layoutDeleteHandles } from './layoutHandles';
import { layoutNodes } from './layoutNodes';
import type { NodesLayout } from './layoutNodeWires';
import { hasServiceProblem } from './layoutOtherServices';
import { layoutPendingPods } from './layoutPendingPods';
import { layoutReplicas } from './layoutReplicas';
import { layoutSteps } from './layoutSteps';
import { layoutUsers, listUserAreas, pickUsedServices, type UsersPlace } from './layoutUsers';
import { layoutWires } from './layoutWires';
import { getLayer, type MapContext, type MapOptions } from './mapContext';
import { computeMapGeometry, type MapGeometry, type MapParts, WIRES_SPACE } from './mapGeometry';
import { MAP_COMPONENTS, type MapModel } from './mapModel';
import { mapTexts } from './mapTexts';
import { addMapChanges } from './standing-changes/addMapChanges';

export interface MapLayout extends Size, MapGeometry, NodesLayout {
  readonly context: MapContext;
  /** The discs and words on the wires, which no message may cover. They are also in `marks`. */
  readonly stepMarks: readonly Mark[];
  /** The traveling pods at their destinations. They are not in `marks`. */
  readonly arrivals: readonly Mark[];
  readonly userPlaces: readonly UsersPlace[];
}

/** The size is for a font size of 12. */
export function layoutMap(model: MapModel, size: Size, options: MapOptions): MapLayout {
  const { layers, cardsShowingQueues, traveling = [] } = options;
  const context: MapContext = { ...options, model, texts: mapTexts[options.lang] };
  const mapParts = listMapParts(model, options);
  const calls = layoutCalls(context, size);
  const geometry = computeMapGeometry({ ...size, height: size.height - calls.height }, mapParts);
  const { cards, provider } = geometry;
  const nodes = layoutNodes(context, geometry);
  const cardMarks = MAP_COMPONENTS.filter(
    (component) => component !== 'cloud-controller-manager' || !mapParts.omitsCloud,
  ).flatMap((component) => layoutCard(context, component, cards[component]));
  const held = layers || cardsShowingQueues?.includes('scheduler') ? listHeldPods(context) : [];
  const elsewhere = [...traveling, ...held.map(({ id }) => id)];
  const users = layoutUsers(context, geometry, pickUsedServices(context, geometry), nodes.marks);
  const parts = [
    ...layoutTitles(context, geometry),
    ...assignLayer('kubectl', layoutKubectl(context, geometry)),
    ...(provider ? assignLayer(getLayer('provider'), layoutProvider(context, provider)) : []),
    ...cardMarks,
    ...layoutReplicas(context, cards.apiserver, cardMarks),
    // A lesson has these pods in etcd and in the scheduler's queue.
    ...(layers ? [] : layoutPendingPods(context, getPendingRow(context, cards.apiserver))),
    ...layoutComponentHandles(context, geometry, cardMarks),
    ...nodes.marks.filter(({ key }) => !elsewhere.includes(key) && !key.endsWith(' proxy')),
    ...layoutWires(context, geometry),
    ...users.marks,
    ...calls.marks,
    // The lanes pass under kube-proxy, which writes their rules.
    ...nodes.marks.filter(({ key }) => key.endsWith(' proxy')),
    ...layoutFlood(context, geometry, nodes),
  ];
  const stepMarks = layoutSteps(context, geometry, parts);
  const unmarked = [
    ...dropCoveringScissors(parts, stepMarks),
    ...layoutDeleteHandles(context, parts),
    ...stepMarks,
  ];
  const arrivals = nodes.marks.filter(({ key }) => traveling.includes(key));
  const reserved = [...arrivals, ...users.places.flatMap(listUserAreas)];
  const marks = addMapChanges(context, unmarked, size, reserved);
  return {
    ...size,
    ...geometry,
    ...nodes,
    marks: layers ? marks.filter(({ layer }) => layer === '' || layers.has(layer)) : marks,
    context,
    stepMarks,
    userPlaces: users.places,
    arrivals,
  };
}

export function listMapParts(
  model: MapModel,
  { layers, awaitedServices = [] }: Pick<MapOptions, 'layers' | 'awaitedServices'>,
): MapParts {
  const { services, usedServices = [] } = model;
  const hasServices = services.length > 0;
  const hasUsers =
    awaitedServices.length + usedServices.length > 0 ||
    services.some((service) => hasServiceProblem(model, service));
  if (layers === undefined) return { hasUsers, hasServices };
  const hasCloud = model['cloud-controller-manager'].active !== null;
  return {
    hasUsers,
    hasServices,
    hasKubectl: true,
    hasProvider: hasCloud && layers.has('cloud'),
    omitsCloud: !hasCloud,
  };
}

function layoutTitles({ texts }: MapContext, { hasTitles, cards, nodes }: MapGeometry): Mark[] {
  if (!hasTitles) return [];
  const createTitle = (id: string, text: string, x: number) =>
    createLabelMark({ id, text, style: 'strong' }, { x: x + PADDING, y: nodes.y - 13 }, 13);
  return [
    createTitle('plane title', texts.controlPlane, cards['controller-manager'].x),
    ...assignLayer('nodes', [createTitle('nodes title', texts.workerNodes, nodes.x + WIRES_SPACE)]),
  ];
}

/** kubectl's last line is under it, or the line's last word if that is all that fits. */
function layoutKubectl(
  { model, layers }: MapContext,
  { kubectl: box, provider }: MapGeometry,
): Mark[] {
  if (box === null) return [];
  const { id, command, output } = model.kubectl;
  const label = `kubectl ${command}`.trim();
  const client = { id, label, name: 'kubectl', command };
  const height = command === '' ? Math.min(34, box.height) : box.height;
  const marks = [
    createClientMark(client, { ...box, y: box.y + (box.height - height) / 2, height }),
  ];
  if (output === '') return marks;
  const slot = area(box.x + 2, box.y + box.height + 13, box.width, 0);
  if (layers?.has('cloud') && provider !== null && provider.y - slot.y < 11) return marks;
  // The verb is the last word, except in `pod "a" deleted from default namespace`.
  const verb =
    output
      .replace(/ from \S+ namespace$/, '')
      .split(' ')
      .at(-1) ?? '';
  const text = measureText(output, 12, 'mono') <= slot.width ? output : verb;
  return [
    ...marks,
    createLabelMark({ id: 'kubectl output', text, style: 'mono strong' }, slot, 12, slot.width),
  ];
}
