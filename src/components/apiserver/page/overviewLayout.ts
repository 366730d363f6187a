import type { Size } from '../../../scenario/panel';
import {
  type Area,
  boxOf,
  type ClusterMarks,
  type ClusterWorld,
  cylindersOf,
  gateOf,
  LARGE,
  linesOf,
  middleOf,
  pathOf,
  SMALL,
  type Thing,
  wayTo,
} from './clusterMarks';
import { texts as allNames } from './clusterTexts';

/** The map on home, for whoever has never seen a cluster: everything says what it is for. Drawn while the page is built. */

export const overviewTexts = {
  en: {
    gate: 'checks every request',
    controllers: 'keep the number of pods right',
    scheduler: 'chooses a node for each pod',
    etcd: 'remembers what you asked for',
    nodes: 'nodes',
    run: 'run the pods',
  },
  ko: {
    gate: '모든 요청을 검사해요',
    controllers: '파드 수를 맞춰요',
    scheduler: '파드마다 노드를 골라요',
    etcd: '요청한 것을 기억해요',
    nodes: '노드',
    run: '파드를 실행해요',
  },
};

/** The line from the typed command comes in at half the height, on a phone from above. */
const WIDE = {
  type: LARGE,
  gate: { x: 80, y: 60, width: 96, height: 224 },
  box: (i: number) => ({ x: 264, y: 60 + i * 88, width: 248, height: 72 }),
  node: (i: number) => ({ x: 600, y: 60 + i * 80, width: 255, height: 64 }),
  etcd: { x: 38, y: 312, width: 180, height: 44 },
  lines: 'M0 180H80M176 252H556V92',
  bus: 556,
};
const NARROW = {
  type: SMALL,
  gate: { x: 52, y: 52, width: 48, height: 208 },
  box: (i: number) => ({ x: 148, y: 52 + i * 52, width: 209, height: 46 }),
  node: (i: number) => ({ x: 148, y: 158 + i * 36, width: 209, height: 30 }),
  etcd: { x: 26, y: 276, width: 100, height: 30 },
  lines: 'M3 0V100H52',
  bus: 100,
};

/** The pod that `command` names is inked. There is room for three nodes. */
export function layoutOverview(
  world: ClusterWorld,
  size: Size,
  lang: 'en' | 'ko',
  command: string,
): ClusterMarks {
  const [names, said] = [allNames[lang], overviewTexts[lang]];
  const { type, gate, box, node, etcd, lines, bus } = size.width < 640 ? NARROW : WIDE;
  const boxes = (['controllers', 'scheduler'] as const).flatMap((kind, i) =>
    world[kind].slice(0, 1).map((one) => boxOf(one, box(i), [names[kind], said[kind]], type)),
  );
  const small = { ...type, name: type.detail };
  const podsIn = (area: Area, name: string) =>
    world.pods
      .filter((pod) => pod.node === name)
      .map((pod, i, { length }): Thing => {
        const pitch = Math.min(112, (area.width - 88) / length);
        const x = area.x + area.width - (i + 1) * pitch;
        const place = {
          x,
          y: area.y + area.height * 0.18,
          width: pitch - 10,
          height: area.height * 0.64,
        };
        const look = command.includes(pod.name) ? 'pod ready' : 'pod bystander';
        const words = linesOf(middleOf(place), [pitch < 100 ? '' : pod.name], small);
        return {
          ...place,
          id: pod.id,
          look,
          radius: 4,
          words: words.map((word) => ({ ...word, tone: 'said' })),
        };
      });
  const kubelets = world.kubelets.slice(0, 3);
  return {
    ...size,
    things: [
      gateOf(world, gate, [names.gate, said.gate], type),
      ...cylindersOf(world, etcd),
      ...boxes,
      ...kubelets.flatMap((one, i) => [
        boxOf(one, node(i), [one.name], small),
        ...podsIn(node(i), one.name),
      ]),
    ],
    wires: [
      lines,
      ...[...boxes, etcd].map((one) => pathOf(wayTo(gate, one))),
      ...kubelets.map((_, i) => `M${bus} ${middleOf(node(i)).y}H${node(i).x}`),
    ].map((path) => ({ look: '', path })),
    words: [
      ...linesOf({ x: etcd.x + etcd.width + 22, y: middleOf(etcd).y }, ['etcd', said.etcd], type),
      ...(type === LARGE ? linesOf({ x: node(0).x, y: 28 }, [said.nodes, said.run], type) : []),
    ],
    capsules: [],
  };
}
