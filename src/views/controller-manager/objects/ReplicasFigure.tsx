/** The `replicas` figure: a ReplicaSet beside its controller, with the pods that it counts. */

import type { ReactElement } from 'react';
import type { FigureProps } from '../../../hooks/viewProps';
import type { PodView } from '../../../sim/cluster/inspection/apiserver/objectViews';
import type { PodItem } from '../../../viz/kit/pod';
import type { Mark } from '../../../viz/marks';
import { SheetFigure, type SheetInput } from '../../../viz/SheetFigure';
import { describeClusterPods, listWorkloads } from '../../map/clusterPods';
import { getReplicaSetTone } from '../../map/versionTone';
import { texts } from '../workloadTexts';
import { readWorkloadViews } from '../workloadViews';
import type { Chain } from './chain';
import { layoutChain } from './layoutChain';
import { layoutCount } from './layoutCount';
import { objectsTexts } from './objectsTexts';

export const sheets = { minNarrowHeight: 290, layout: layoutReplicas } as const;

export default function ReplicasFigure(props: FigureProps): ReactElement {
  const { sets, pods } = readWorkloadViews(props.instant.objects);
  const caption = texts[props.lang].replicas(sets.at(-1)?.wanted ?? 0, pods.length);
  const spec = props.show.has('counted')
    ? { minNarrowHeight: 270, layout: (input: SheetInput) => layoutCount(input, props.isAsking) }
    : sheets;
  return <SheetFigure {...props} sheets={{ ...spec, caption: { en: caption, ko: caption } }} />;
}

type Labels = PodView['labels'];

/** More places than this would say nothing that the count does not. */
const MAX_GAPS = 3;
/** The ReplicaSet's name already ends in this label's value. */
const TEMPLATE_HASH = 'pod-template-hash';

function layoutReplicas(input: SheetInput): Mark[] {
  const { show, lang } = input;
  const labels = texts[lang];
  const { sets, pods, kubelets } = readWorkloadViews(input.instant.objects);
  const machines = kubelets.filter(({ addition }) => addition !== 'possible');
  const set = sets.at(-1);
  const selector = Object.entries(set?.selector ?? {});
  const has = pods.filter(
    (pod) => !pod.isEnding && selector.every(([key, value]) => pod.labels[key] === value),
  ).length;
  const wants = set?.wanted ?? 0;
  const firstKey = selector.find(([key]) => key !== TEMPLATE_HASH)?.[0];
  const listLabels = (own: Labels) => (show.has('labels') ? formatLabels(own, firstKey) : []);
  const sheet = set && {
    id: set.id,
    label: `${labels.desiredHint(set.name, wants)} ${labels.tallyHint(has)}`,
    lines: [
      `ReplicaSet ${set.name}`,
      objectsTexts[lang].counts(wants, has)[0] ?? '',
      show.has('labels') ? `selector: ${listLabels(set.selector)[0] ?? ''}` : '',
    ],
    tone:
      has < wants || (has > wants && show.has('surplus')) ? ('fail' as const) : ('muted' as const),
    isAligned: true,
    podTone: set.owner === '' ? undefined : getReplicaSetTone(set, sets),
  };
  const items = describeClusterPods(pods, listWorkloads(input.instant.objects));
  const shownPods = show.has('pods') ? pods : [];
  const gapCount = show.has('pods') ? Math.min(MAX_GAPS, wants - has) : 0;
  const gap = { entity: 'gap', variant: 'empty', isRound: true, label: labels.missing } as const;
  const others = sets.filter((other) => other !== set && other.wanted > 0);
  const furtherLabels = [
    ...(set && show.has('wanted') ? [set.selector] : []),
    ...shownPods.map((pod) => pod.labels),
  ].flatMap((own) => listLabels(own).slice(1));
  const chain: Chain = {
    // A narrow row has no room for a replacement, whose arrival would rearrange everything.
    isGrid: input.isNarrow,
    omissions: {
      owners: show.has('wanted') ? others.map(({ name }) => name) : [],
      labels: [...new Set(furtherLabels)],
    },
    levels:
      sheet && show.has('wanted')
        ? [{ controller: show.has('controller') ? 'replicaSet' : null, sheets: [sheet] }]
        : [],
    pods: shownPods.flatMap((pod) => {
      const item = items.get(pod.id);
      return item ? { ...addStatus(item, pod, listLabels(pod.labels)[0]), node: pod.node } : [];
    }),
    gaps: Array.from({ length: Math.max(0, gapCount) }, (_, i) => ({
      ...gap,
      id: `gap ${i}`,
      text: objectsTexts[lang].missing,
    })),
    nodes: (show.has('nodes') ? machines : []).map(({ id, name, status }) => ({
      id,
      name,
      label: `${name}: ${labels.podCount(pods.filter(({ node }) => node === name).length)}`,
      isNotReady: status === 'stopped',
    })),
  };
  return layoutChain(chain, input);
}

/** Shows the phase, as `kubectl describe pod` does, or the label where the lesson is about it. */
function addStatus(item: PodItem, pod: PodView, label: string | undefined): PodItem {
  if (item.state === 'failing' || pod.isEnding) return item;
  return { ...item, status: label ?? pod.phase };
}

/** `firstKey` leads, so that a pod's label can be compared with the selector's. */
function formatLabels(labels: Labels, firstKey: string | undefined): string[] {
  return Object.entries(labels)
    .filter(([key]) => key !== TEMPLATE_HASH)
    .sort(([a], [b]) => Number(b === firstKey) - Number(a === firstKey))
    .map((pair) => pair.join('='));
}
