/** Lays out what stands still on the map. It reads neither the store nor the clock. */

import type { Size } from '../../scenario/format/size';
import { area } from '../../viz/geometry';
import { createClientMark, createFrameMark } from '../../viz/kit/component';
import { createLabelMark } from '../../viz/kit/label';
import { assignLayer, type Mark } from '../../viz/marks';
import { measureText } from '../../viz/text';
import { layoutProvider } from './component-cards/cloudManager';
import { listHeldPods } from './component-cards/scheduler';
import { layoutCard, layoutCardOutline } from './layoutCards';
import { layoutFlood } from './layoutFlood';
import { dropCoveringScissors, layoutComponentHandles, layoutDeleteHandles } from './layoutHandles';
import { layoutNodes } from './layoutNodes';
import type { NodesLayout } from './layoutNodeWires';
import { layoutObjects } from './layoutObjects';
import { getPendingRow, layoutPendingPods } from './layoutPlainCard';
import { layoutReplicas } from './layoutReplicas';
import { layoutServices, measureServicesHeight } from './layoutServices';
import { layoutSteps } from './layoutSteps';
import { layoutUsers, listUserAreas, pickUsedServices, type UsersPlace } from './layoutUsers';
import { layoutWires } from './layoutWires';
import { getLayer, type MapContext, type MapOptions } from './mapContext';
import { computeMapGeometry, type MapGeometry } from './mapGeometry';
import { MAP_COMPONENTS, type MapModel } from './mapModel';
import { mapTexts } from './mapTexts';
import { computePlainGeometry } from './plainGeometry';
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
  const { layers, isPlain, traveling = [], awaitedServices = [] } = options;
  const texts = mapTexts[options.lang];
  const context: MapContext = { ...options, model, texts };
  const hasCloud = model['cloud-controller-manager'].active !== null;
  const hasUsers = awaitedServices.length > 0 || model.usedServices?.[0] !== undefined;
  const geometry = isPlain
    ? computePlainGeometry(size)
    : computeMapGeometry({ ...size, hasCloud, hasUsers, isLesson: layers !== undefined });
  const { frame, cards, provider, nodes: side } = geometry;
  const usedServices = pickUsedServices(context, geometry);
  const services = model.services.filter(({ id }) => !usedServices.some((used) => used.id === id));
  const listContext = { ...context, model: { ...model, services } };
  const servicesHeight = isPlain ? 0 : measureServicesHeight(listContext, geometry);
  const nodesArea = { ...side, height: side.height - (servicesHeight && servicesHeight + 6) };
  const servicesArea = area(
    side.x,
    side.y + side.height - servicesHeight,
    side.width,
    servicesHeight,
  );
  const nodes = layoutNodes(context, { ...geometry, nodes: nodesArea });
  const title = {
    id: 'control plane',
    title: texts.controlPlane,
    note: describeControlPlane(context),
  };
  const cardMarks = MAP_COMPONENTS.filter(
    (component) => component !== 'cloud-controller-manager' || hasCloud || !layers,
  ).flatMap((component) =>
    layers?.has(getLayer(component)) === false
      ? assignLayer('outline', layoutCardOutline(context, component, cards[component]))
      : layoutCard(context, component, cards[component]),
  );
  const held = isPlain ? [] : listHeldPods(context);
  const elsewhere = [...traveling, ...held.map(({ id }) => id)];
  const users = layoutUsers(context, geometry, usedServices, nodes.marks);
  const parts = [
    ...(frame ? [createFrameMark({ ...title, kind: 'group' }, frame)] : []),
    ...(isPlain ? [] : assignLayer('kubectl', layoutKubectl(context, geometry))),
    ...(provider ? assignLayer(getLayer('provider'), layoutProvider(context, provider)) : []),
    ...cardMarks,
    ...layoutReplicas(context, cards.apiserver, cardMarks),
    ...(isPlain
      ? layoutPendingPods(context, getPendingRow(context, cards.apiserver))
      : layoutObjects(context, geometry)),
    ...layoutComponentHandles(context, geometry, cardMarks),
    ...nodes.marks.filter(({ key }) => !elsewhere.includes(key)),
    ...(servicesHeight > 0 ? assignLayer('nodes', layoutServices(listContext, servicesArea)) : []),
    ...layoutWires(context, geometry),
    ...users.marks,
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

/** Where the control plane runs or, while it is being built, how much of it does. */
function describeControlPlane({ model, texts }: MapContext): string {
  const parts = MAP_COMPONENTS.map((name) => model[name]).filter(({ active }) => active !== null);
  if (parts.some(({ isOutline }) => isOutline)) {
    const running = parts.filter(({ active }) => active?.status === 'running');
    return texts.runningComponents(running.length, parts.length);
  }
  const names = (model.controlPlaneNodes ?? [])
    .filter((host) =>
      parts.some(({ instances }) => instances.some(({ name }) => name === host.name)),
    )
    .map(({ name, condition }) => (condition === 'notReady' ? `${name} (NotReady)` : name));
  return names.length > 0 ? texts.runsOn(names.join(', ')) : '';
}

/** In a lesson, kubectl's last line is under it, or the line's last word if that is all that fits. */
function layoutKubectl(
  { model, layers }: MapContext,
  { kubectl: box, provider }: MapGeometry,
): Mark[] {
  const { id, command, output } = model.kubectl;
  const label = `kubectl ${command}`.trim();
  const client = { id, label, name: 'kubectl', command };
  const height = command === '' ? Math.min(34, box.height) : box.height;
  const marks = [
    createClientMark(client, { ...box, y: box.y + (box.height - height) / 2, height }),
  ];
  if (layers === undefined || output === '') return marks;
  const slot = area(box.x + 2, box.y + box.height + 13, box.width, 0);
  if (layers.has('cloud') && provider !== null && provider.y - slot.y < 11) return marks;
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
