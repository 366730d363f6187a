/** The `owners` figure: the chain from a workload down to its pods, with each owner's latest Event. */

import type { ReactElement } from 'react';
import type { ControllerId } from '../../../actions/controllerSwitches';
import type { FigureProps, PanelProps } from '../../../hooks/viewProps';
import { SECOND } from '../../../sim/base/kernel/time';
import type { OwnerView } from '../../../sim/cluster/inspection/controller-manager/ownerChain';
import type { OwnersView } from '../../../sim/cluster/inspection/controller-manager/queries';
import type { NoteItem } from '../../../viz/kit/note';
import type { SheetItem } from '../../../viz/kit/storedObject';
import type { Mark } from '../../../viz/marks';
import type { Omissions } from '../../../viz/omissions';
import { SheetFigure, type SheetInput, SheetPanel, type SheetSpec } from '../../../viz/SheetFigure';
import { findPodTones, listWorkloads } from '../../map/clusterPods';
import { getReplicaSetTone } from '../../map/versionTone';
import { describePodSummaries } from '../workloadViews';
import type { Chain, ChainLevel } from './chain';
import { layoutChain } from './layoutChain';
import { listUserPods } from './objectRows';
import { objectsTexts } from './objectsTexts';
import { ownersTexts } from './ownersTexts';

export const sheets: SheetSpec = {
  name: 'owners',
  caption: { en: 'From an owner down to its pods', ko: '소유자에서 파드까지' },
  empty: {
    en: ['There is no workload.', 'Apply a Deployment, and its chain is drawn here.'],
    ko: ['워크로드가 없어요.', '디플로이먼트를 적용하면 여기에 그려져요.'],
  },
  panelLayers: ['owner', 'chain', 'pods', 'warning', 'retry', 'quota', 'needs'],

  layout: layoutOwners,
};

export default function OwnersFigure(props: FigureProps): ReactElement {
  return <SheetFigure {...props} sheets={sheets} />;
}

export function OwnersPanel(props: PanelProps): ReactElement {
  return <SheetPanel {...props} sheets={sheets} />;
}

interface Context extends SheetInput {
  readonly view: OwnersView;
}

const KIND_CONTROLLERS: Readonly<Record<string, ControllerId>> = {
  Deployment: 'deployment',
  ReplicaSet: 'replicaSet',
  ReplicationController: 'replication',
  StatefulSet: 'statefulSet',
  CronJob: 'cronJob',
  Job: 'job',
};

/** Further missing pods are counted on their owner, but have no place. */
const MAX_GAPS = 3;

function layoutOwners(input: SheetInput): Mark[] {
  const view = input.instant.objects.get('owners');
  if (view?.kind !== 'owners') return [];
  const { show } = input;
  const context = { ...input, view };
  // A longer chain is reduced to the top owner and the one that creates the pods.
  const owners = view.owners.filter(
    (_, i, all) => i === 0 || (show.has('chain') && i === all.length - 1),
  );
  const levels = owners.map((owner, depth): ChainLevel => {
    const previous = depth > 0 && show.has('images') ? view.previous : undefined;
    return {
      controller: KIND_CONTROLLERS[owner.type] ?? null,
      sheets: [...(previous ? [previous] : []), owner].map((it) => toSheet(context, it, depth)),
      note: describeEvent(context, owner),
    };
  });
  const pods = show.has('pods') ? describeOwnedPods(context) : describeUnknownPods(context);
  const omissions = listOmissions(context);
  return layoutChain({ levels, ...pods, quota: describeQuota(context), omissions }, input);
}

function listOmissions({ view, show, isNarrow }: Context): Omissions {
  const { owners, previous, quotas } = view;
  // An earlier owner matters while some of the pods are its own.
  const earlier = previous?.ready && !show.has('images') ? [previous] : [];
  const limits = quotas.flatMap(({ name, hard }, i) =>
    Object.keys(hard)
      .slice(i === 0 ? getMaxLimits(isNarrow) : 0)
      .map((resource) => `${name} ${resource}`),
  );
  return {
    owners: show.has('chain') ? [...owners.slice(1, -1), ...earlier].map(({ name }) => name) : [],
    limits: show.has('quota') ? limits : [],
  };
}

function getMaxLimits(isNarrow: boolean): number {
  return isNarrow ? 2 : 4;
}

function toSheet(context: Context, owner: OwnerView, depth: number): SheetItem {
  const { show, view, instant, lang } = context;
  const texts = ownersTexts[lang];
  const { id, type, name, ready, wanted } = owner;
  const isTop = depth === 0;
  const isKnown = isTop || show.has('pods');
  const age =
    isTop && show.has('age') && texts.age(Math.floor((instant.at - view.createdAt) / SECOND));
  const requests = Object.entries(owner.requests).map((pair) => pair.join(' '));
  const count = isKnown ? texts.count(ready, wanted) : '?';
  const lines = [
    `${type} ${name}`,
    [count, age, show.has('images') && owner.image].filter(Boolean).join(' · '),
    // A lower owner repeats the selector and the template of the top one.
    isTop && show.has('selector') ? `selector: ${owner.selector}` : '',
    isTop && show.has('needs') ? requests.join(', ') || texts.noRequests : '',
  ];
  const isFailing = show.has('warning') && owner.latestEvent?.type === 'Warning';
  const label = isKnown ? texts.owner(name, ready, wanted) : `${type} ${name}`;
  const versions = listWorkloads(instant.objects).filter((it) => it.type === 'ReplicaSet');
  const version = versions.find((it) => it.id === id && it.owner !== '');
  const podTone = version && getReplicaSetTone(version, versions);
  return { id, label, lines, podTone, tone: isFailing ? 'fail' : 'muted', isAligned: true };
}

function describeEvent(
  { show, view, lang, instant }: Context,
  owner: OwnerView,
): NoteItem | undefined {
  const texts = ownersTexts[lang];
  const { latestEvent: event, type, name } = owner;
  const isWarning = event?.type === 'Warning';
  if (event === null || !show.has(isWarning ? 'warning' : 'news')) return undefined;
  const wait =
    isWarning && show.has('retry') && view.retryAt !== null
      ? ` · ${texts.retry(Math.max(0, Math.ceil((view.retryAt - instant.at) / SECOND)))}`
      : '';
  return {
    id: `event-of-${type}`,
    label: texts.eventHint(`kubectl describe ${type.toLowerCase()} ${name}`, event.count),
    paragraphs: [
      [`${texts.event} ${event.reason}${wait}`, isWarning ? 'strong no' : 'strong'],
      [event.message, isWarning ? '' : 'quiet'],
    ],
  };
}

type Pods = Pick<Chain, 'pods' | 'gaps' | 'nodes' | 'unknownNodes'>;

function describeOwnedPods({ view, show, lang, instant: { objects } }: Context): Pods {
  const tones = findPodTones(listUserPods(objects), listWorkloads(objects));
  const pods = describePodSummaries(view.pods).map((item, i) => {
    const { node = '', image = '' } = view.pods[i] ?? {};
    return {
      ...item,
      node,
      tone: tones.get(item.id) ?? item.tone,
      status: show.has('images') ? image : '',
    };
  });
  const missing = Math.min(MAX_GAPS, (view.owners[0]?.wanted ?? 0) - pods.length);
  const gaps = Array.from({ length: Math.max(0, missing) }, (_, i) => ({
    ...({ id: `gap-${i}`, variant: 'empty', isRound: true } as const),
    text: objectsTexts[lang].missing,
    label: ownersTexts[lang].neverStored,
  }));
  const names = [...new Set(pods.map(({ node }) => node))].filter((name) => name !== '');
  const nodes = names.map((name) => ({ id: `node/${name}`, name, label: name }));
  return { pods, gaps, nodes };
}

/** The places of pods and nodes, before the lesson reveals whether any exist. */
function describeUnknownPods({ show, lang }: Context): Pods {
  const texts = ownersTexts[lang];
  const toUnknown = (id: 'pods' | 'nodes') =>
    ({ id, variant: 'empty', text: `${texts[id]} ?`, label: texts[`${id}Hint`] }) as const;
  if (!show.has('chain')) return { pods: [], gaps: [], nodes: [] };
  return { pods: [], gaps: [toUnknown('pods')], nodes: [], unknownNodes: toUnknown('nodes') };
}

function describeQuota({ view, show, lang, isNarrow }: Context): SheetItem | undefined {
  const texts = ownersTexts[lang];
  const [quota] = view.quotas;
  if (quota === undefined || !show.has('quota')) return undefined;
  const usage = Object.entries(quota.hard)
    .slice(0, getMaxLimits(isNarrow))
    .flatMap(([name, hard]) => {
      const amount = texts.usage(quota.used[name] ?? '?', hard);
      return isNarrow ? [`${name}:`, amount] : `${name}: ${amount}`;
    });
  const title = isNarrow ? 'ResourceQuota' : `ResourceQuota ${quota.name}`;
  const item = { id: 'quota', label: texts.limits(quota.name), isAligned: true };
  return { ...item, lines: [title, ...usage], tone: 'apiserver' };
}
