/**
 * Layout of the home page's cluster map, for newcomers: each component is labeled with its purpose.
 * It is drawn at build time.
 */

import type { Size } from '../../scenario/panel';
import {
  type Area,
  type ClusterMarks,
  type ClusterViews,
  getCenter,
  LARGE_TYPOGRAPHY,
  layoutApiServer,
  layoutEtcdMembers,
  layoutLabelLines,
  layoutProcessBox,
  type MapShape,
  routeToApiServer,
  SMALL_TYPOGRAPHY,
  toPolylinePath,
} from './clusterMarks';
import { clusterTexts } from './clusterTexts';

export const overviewTexts = {
  en: {
    apiServer: 'checks every request',
    controllers: 'keep the number of pods right',
    scheduler: 'chooses a node for each pod',
    etcd: 'remembers what you asked for',
    nodes: 'nodes',
    nodesPurpose: 'run the pods',
  },
  ko: {
    apiServer: '모든 요청을 검사해요',
    controllers: '파드 수를 맞춰요',
    scheduler: '파드마다 노드를 골라요',
    etcd: '요청한 것을 기억해요',
    nodes: '노드',
    nodesPurpose: '파드를 실행해요',
  },
};

/** The wire from the typed command enters at half height, or from above on phones. */
const WIDE_GEOMETRY = {
  type: LARGE_TYPOGRAPHY,
  gate: { x: 80, y: 60, width: 96, height: 224 },
  box: (i: number) => ({ x: 264, y: 60 + i * 88, width: 248, height: 72 }),
  node: (i: number) => ({ x: 600, y: 60 + i * 80, width: 255, height: 64 }),
  etcd: { x: 38, y: 312, width: 180, height: 44 },
  lines: 'M0 180H80M176 252H556V92',
  bus: 556,
};
const NARROW_GEOMETRY = {
  type: SMALL_TYPOGRAPHY,
  gate: { x: 52, y: 52, width: 48, height: 208 },
  box: (i: number) => ({ x: 148, y: 52 + i * 52, width: 209, height: 46 }),
  node: (i: number) => ({ x: 148, y: 158 + i * 36, width: 209, height: 30 }),
  etcd: { x: 26, y: 276, width: 100, height: 30 },
  lines: 'M3 0V100H52',
  bus: 100,
};

/** Highlights the pod that `command` names. At most three nodes are shown. */
export function layoutOverview(
  world: ClusterViews,
  size: Size,
  lang: 'en' | 'ko',
  command: string,
): ClusterMarks {
  const [names, descriptions] = [clusterTexts[lang], overviewTexts[lang]];
  const { type, gate, box, node, etcd, lines, bus } =
    size.width < 640 ? NARROW_GEOMETRY : WIDE_GEOMETRY;
  const boxes = (['controllers', 'scheduler'] as const).flatMap((kind, i) =>
    world[kind]
      .slice(0, 1)
      .map((view) => layoutProcessBox(view, box(i), [names[kind], descriptions[kind]], type)),
  );
  const smallTypography = { ...type, name: type.detail };
  const layoutPods = (area: Area, name: string) =>
    world.pods
      .filter((pod) => pod.node === name)
      .map((pod, i, { length }): MapShape => {
        const pitch = Math.min(112, (area.width - 88) / length);
        const x = area.x + area.width - (i + 1) * pitch;
        const podArea = {
          x,
          y: area.y + area.height * 0.18,
          width: pitch - 10,
          height: area.height * 0.64,
        };
        const className = command.includes(pod.name) ? 'pod ready' : 'pod unrelated';
        const markTexts = layoutLabelLines(
          getCenter(podArea),
          [pitch < 100 ? '' : pod.name],
          smallTypography,
        );
        return {
          ...podArea,
          id: pod.id,
          className,
          radius: 4,
          textLabels: markTexts.map((label) => ({ ...label, tone: 'output-text' })),
        };
      });
  const kubelets = world.kubelets.slice(0, 3);
  return {
    ...size,
    shapes: [
      layoutApiServer(world, gate, [names.apiServer, descriptions.apiServer], type),
      ...layoutEtcdMembers(world, etcd),
      ...boxes,
      ...kubelets.flatMap((view, i) => [
        layoutProcessBox(view, node(i), [view.name], smallTypography),
        ...layoutPods(node(i), view.name),
      ]),
    ],
    wires: [
      lines,
      ...[...boxes, etcd].map((view) => toPolylinePath(routeToApiServer(gate, view))),
      ...kubelets.map((_, i) => `M${bus} ${getCenter(node(i)).y}H${node(i).x}`),
    ].map((path) => ({ className: '', path })),
    textLabels: [
      ...layoutLabelLines(
        { x: etcd.x + etcd.width + 22, y: getCenter(etcd).y },
        ['etcd', descriptions.etcd],
        type,
      ),
      ...(type === LARGE_TYPOGRAPHY
        ? layoutLabelLines(
            { x: node(0).x, y: 28 },
            [descriptions.nodes, descriptions.nodesPurpose],
            type,
          )
        : []),
    ],
    capsules: [],
  };
}
