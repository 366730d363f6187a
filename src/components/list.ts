import { assert } from '../kernel/assert';
import type { GateView } from './apiserver/gateScenery';
import { apiserverNames } from './apiserver/names';
import type { ObjectView } from './apiserver/objects';
import { apiserverSeen } from './apiserver/observe';
import type { ApiServerView } from './apiserver/types';
import { apiserverVerbs } from './apiserver/verbs';
import { clientNames } from './client/names';
import { clientSeen } from './client/observe';
import type { ClientView } from './client/types';
import { clientVerbs } from './client/verbs';
import type { BorderView } from './cloud/inquiries';
import { cloudNames } from './cloud/names';
import { cloudSeen } from './cloud/observe';
import type { CloudManagerView, ProviderView } from './cloud/types';
import { cloudVerbs } from './cloud/verbs';
import type { Answers, Found, Moment, Names, Parts, Seen, SimPart } from './contract';
import type { OwnersView } from './controllers/inquiries';
import { controllersNames } from './controllers/names';
import { controllersSeen, storageSeen } from './controllers/observe';
import type { ControllersView } from './controllers/types';
import type { JobsView } from './controllers/views/jobScenery';
import type { ManagersView, QueueView } from './controllers/views/laneViews';
import type { NamespaceView } from './controllers/views/serviceViews';
import type { VigilView } from './controllers/views/vigil';
import type { LeasesView, RevisionsView } from './etcd/browse';
import { etcdNames } from './etcd/names';
import { etcdSeen } from './etcd/observe';
import type { ElectionView, LampView, MemberView } from './etcd/types';
import { etcdVerbs } from './etcd/verbs';
import type { CopiesView } from './kubectl/inquiries';
import { kubectlNames } from './kubectl/names';
import { nodeVerbs } from './kubectl/nodeVerbs';
import { kubectlSeen } from './kubectl/observe';
import { rolloutVerbs } from './kubectl/rolloutVerbs';
import type { KubectlView } from './kubectl/types';
import { kubectlVerbs } from './kubectl/verbs';
import { kubeletNames } from './kubelet/names';
import { kubeletSeen } from './kubelet/observe';
import type { KubeletView } from './kubelet/types';
import { kubeletVerbs } from './kubelet/verbs';
import type { LaneView, LatencyView, ReaderView } from './laboratory/laneView';
import { laboratoryNames } from './laboratory/names';
import { laboratorySeen } from './laboratory/observe';
import { laboratoryVerbs } from './laboratory/verbs';
import { networkNames } from './network/names';
import { networkSeen } from './network/observe';
import type { FlightView, NetworkView } from './network/types';
import { networkVerbs } from './network/verbs';
import { fireOf, processVerbs } from './process';
import { schedulerNames } from './scheduler/names';
import { schedulerSeen } from './scheduler/observe';
import type { PlacementView } from './scheduler/placement';
import type { SchedulerView } from './scheduler/types';
import { schedulerVerbs } from './scheduler/verbs';
import type { ClusterSpec } from './spec';
import type { DisksView } from './storage/diskScenery';
import { storageNames } from './storage/names';
import type { StorageView } from './storage/types';
import type { Action as ActionOf, AnyVerb, Deed, Offer, Scene, Text, VerbRecord } from './verb';

/** What a cluster can be made of. One line for each component; its code is fetched for the runs that have it. */
const LINES = [
  {
    isIn: isCluster,
    seen: etcdSeen,
    part: async () => (await import('./etcd/part')).etcd,
    answers: async () => (await import('./etcd/inquiries')).answers,
  },
  {
    isIn: isCluster,
    seen: clientSeen,
    part: async () => (await import('./client/part')).client,
    answers: null,
  },
  {
    isIn: isKubernetes,
    seen: apiserverSeen,
    part: async () => (await import('./apiserver/part')).apiserver,
    answers: async () => (await import('./apiserver/inquiries')).answers,
  },
  {
    isIn: isKubernetes,
    seen: schedulerSeen,
    part: async () => (await import('./scheduler/part')).scheduler,
    answers: async () => (await import('./scheduler/inquiries')).answers,
  },
  {
    isIn: isKubernetes,
    seen: controllersSeen,
    part: async () => (await import('./controllers/part')).controllers,
    answers: async () => (await import('./controllers/inquiries')).answers,
  },
  {
    isIn: isKubernetes,
    seen: kubeletSeen,
    part: async () => (await import('./kubelet/part')).kubelet,
    answers: async () => (await import('./kubelet/inquiries')).answers,
  },
  {
    isIn: isKubernetes,
    seen: kubectlSeen,
    part: async () => (await import('./kubectl/part')).kubectl,
    answers: async () => (await import('./kubectl/inquiries')).answers,
  },
  {
    isIn: ({ kube }) => kube?.cloud !== undefined,
    seen: cloudSeen,
    part: async () => (await import('./cloud/part')).cloud,
    answers: async () => (await import('./cloud/inquiries')).answers,
  },
  {
    isIn: ({ kube }) => kube?.storage !== undefined,
    seen: storageSeen,
    part: async () => (await import('./storage/part')).storage,
    answers: null,
  },
  {
    isIn: ({ lab }) => lab !== null,
    seen: laboratorySeen,
    part: async () => (await import('./laboratory/part')).laboratory,
    answers: async () => (await import('./laboratory/inquiries')).answers,
  },
  {
    isIn: () => true,
    seen: networkSeen,
    part: async () => (await import('./network/part')).network,
    answers: null,
  },
] as const satisfies readonly ComponentLine[];
export const COMPONENTS: readonly ComponentLine[] = LINES;

interface ComponentLine {
  /** Whether a run has it. */
  readonly isIn: (cluster: ClusterSpec) => boolean;
  readonly seen: Seen;
  readonly part: () => Promise<SimPart>;
  /** What it answers when somebody looks closer; null = nothing, or another component does it. */
  readonly answers: (() => Promise<Answers>) | null;
}

/** The questions of all components by their names, each with what is asked and what is answered. */
export type Questions = {
  readonly [Q in Question['name']]: Extract<Question, { readonly name: Q }>;
};
type Question = QuestionsIn<Answering['questions']>;
type Answering = Awaited<ReturnType<NonNullable<(typeof LINES)[number]['answers']>>>;
type QuestionsIn<T> = T extends unknown
  ? {
      [Q in keyof T]: T[Q] extends (moment: Moment, ask: infer A) => infer R
        ? { readonly name: Q; readonly ask: A; readonly answer: Awaited<R> }
        : never;
    }[keyof T]
  : never;

/** What components say when they are asked why. */
export type Explained = NonNullable<Said<Answering>>;
type Said<T> = T extends { explain: unknown } | { explainEvent: unknown }
  ? T[keyof T & ('explain' | 'explainEvent')] extends (...asked: never[]) => infer E
    ? E
    : never
  : never;

/** A laboratory's machines run its stores and nothing else. */
function isCluster({ lab }: ClusterSpec): boolean {
  return lab === null;
}

function isKubernetes({ kube }: ClusterSpec): boolean {
  return kube !== null;
}

const fetched = new Map<() => Promise<unknown>, unknown>();

/** Each question asks for these modules, and `import()` takes its time even for one that is there. */
async function once<T>(load: () => Promise<T>): Promise<T> {
  if (!fetched.has(load)) fetched.set(load, await load());
  return fetched.get(load) as T; // it was put there under its loader
}

/** Fetches the components of a run; `written` = all that may be done in it, its settings included. */
export async function partsOf(cluster: ClusterSpec, written: object = cluster): Promise<Parts> {
  const parts = await Promise.all(
    COMPONENTS.filter(({ isIn }) => isIn(cluster)).map(({ part }) => once(part)),
  );
  await Promise.all(parts.map((part) => part.prepare?.(written)));
  return Object.fromEntries(parts.flatMap((part) => part.kinds.map((kind) => [kind, part])));
}

/** Fetches what components answer when somebody looks closer: those of a cluster, or all. */
export async function fetchAnswers(cluster?: ClusterSpec): Promise<readonly Answers[]> {
  const lines = COMPONENTS.filter(({ isIn }) => cluster === undefined || isIn(cluster));
  return Promise.all(lines.flatMap(({ answers }) => (answers === null ? [] : once(answers))));
}

/**
 * What can be named, in the order in which the palette offers it. Not among the lines above: with them the page
 * would fetch how events are told, which only the run needs.
 */
const NAMES: readonly Names[] = [
  etcdNames,
  clientNames,
  apiserverNames,
  schedulerNames,
  controllersNames,
  kubeletNames,
  kubectlNames,
  storageNames,
  cloudNames,
  laboratoryNames,
  networkNames,
];

/** Kinds of entities that are known before anything runs. */
export function namedKinds(): string[] {
  return NAMES.flatMap(({ entities = {} }) => Object.keys(entities));
}

/** Ids of all entities of these kinds; `done` = what happens in the run. */
export function namedEntities(cluster: ClusterSpec, done: readonly Deed[]): string[] {
  return NAMES.flatMap(({ entities = {} }) =>
    Object.entries(entities).flatMap(([kind, namesIn]) =>
      namesIn(cluster, done).map((name) => `${kind}/${name}`),
    ),
  );
}

/** Short names of everything that can be stopped and started. */
export function namedProcesses(cluster: ClusterSpec, done: readonly Deed[]): string[] {
  const named = NAMES.flatMap(({ processes = {} }) => Object.values(processes));
  return [...new Set(named.flatMap((namesIn) => namesIn(cluster, done)))];
}

/** Short names of the machines that all of that stands on. */
export function namedMachines(cluster: ClusterSpec, done: readonly Deed[]): string[] {
  return [...new Set(NAMES.flatMap(({ machines }) => machines?.(cluster, done) ?? []))];
}

/** Kinds of the entities that are such processes. */
export function processKinds(): string[] {
  return NAMES.flatMap(({ processes = {} }) => Object.keys(processes));
}

/** Short names of everybody that a condition may name: entities, and others who talk to each other. */
export function namedParties(cluster: ClusterSpec, done: readonly Deed[]): string[] {
  return [
    ...namedEntities(cluster, done).map((id) => id.slice(id.indexOf('/') + 1)),
    ...NAMES.flatMap(({ parties }) => parties?.(cluster) ?? []),
  ];
}

/** Types of messages and kinds of notes that a condition may wait for. */
export function happenings(): string[] {
  return NAMES.flatMap(({ happenings = [] }) => happenings);
}

/** Whether that happens only where there is more than etcd, or a laboratory. */
export function needsKubernetes(happening: string): boolean {
  const owners = NAMES.filter(({ happenings = [] }) => happenings.includes(happening));
  const others = [etcdNames, clientNames, networkNames, laboratoryNames];
  return owners.length > 0 && !owners.some((owner) => others.includes(owner));
}

/** The timeline's lanes with their words, from above. */
export function lanes(): Readonly<Record<string, Text>> {
  return Object.assign({}, ...NAMES.map(({ lanes = {} }) => lanes));
}

/** The lanes of such a document, where they are not all that there are. */
export function ownLanes(cluster: ClusterSpec): string[] {
  return NAMES.flatMap(({ ownLanes }) => ownLanes?.(cluster) ?? []);
}

/** Everything in view that one can look for. */
export function findable(objects: readonly ViewObject[], scene: Scene): Found[] {
  return NAMES.flatMap(({ found = {} }) =>
    Object.entries(found).flatMap(([kind, find]) =>
      // A component says it for its own kinds of objects.
      objects
        .filter((object) => object.kind === kind)
        .map((object) => find(object as never, scene)),
    ),
  );
}

/** Everything that can be done, in the order in which toolbar and palette offer it. */
export const VERBS = [
  ...processVerbs,
  ...networkVerbs,
  fireOf(NAMES),
  ...etcdVerbs,
  ...clientVerbs,
  ...laboratoryVerbs,
  ...kubeletVerbs,
  ...kubectlVerbs,
  ...nodeVerbs,
  ...rolloutVerbs,
  ...schedulerVerbs,
  ...apiserverVerbs,
  ...cloudVerbs,
] as const;

/** A verb with its arguments, e.g. { do: 'partition', groups: [['e1','e2'],['e3']] }. */
export type Action = (typeof VERBS)[number] extends infer V
  ? V extends VerbRecord<infer N, infer F>
    ? ActionOf<N, F>
    : never
  : never;
export type Verb = Action['do'];

/**
 * The bystander's view: what panels draw. Plain data, one object per key of a frame; every object is
 * replaced, never changed, so identity tells what moved. Times are absolute virtual microseconds.
 * Keys: `etcd/e1` MemberView · `client/c1` ClientView · `flight/<n>` FlightView · `network` NetworkView
 * · `lamp` LampView; of a laboratory `lab/<lane>` LaneView and `network`; in a lesson's scenes also
 * `revisions` RevisionsView, `placement` PlacementView and `lab/<lane>/<client>` ReaderView.
 */
export type ViewObject =
  | MemberView
  | ClientView
  | FlightView
  | NetworkView
  | LampView
  | LaneView
  | ElectionView
  | LeasesView
  | RevisionsView
  | ReaderView
  | LatencyView
  | ObjectView
  | ApiServerView
  | ProviderView
  | CloudManagerView
  | BorderView
  | GateView
  | SchedulerView
  | PlacementView
  | DisksView
  | ControllersView
  | VigilView
  | NamespaceView
  | JobsView
  | QueueView
  | ManagersView
  | OwnersView
  | CopiesView
  | KubeletView
  | StorageView
  | KubectlView;

/** The record of an action's verb. */
export function verbOf(action: { readonly do: string }): AnyVerb {
  const found = (VERBS as readonly AnyVerb[]).find(({ verb }) => verb === action.do);
  assert(found !== undefined, `${action.do} is a known verb`);
  return found;
}

/** Everything that can be done at an instant. */
export function offersOf(scene: Scene): Offer[] {
  return (VERBS as readonly AnyVerb[]).flatMap((verb) => verb.offers(scene));
}

/** What a viewer did, in a few words of the page's language. */
export function tellAction(action: Action, lang: 'en' | 'ko'): string {
  return verbOf(action).words[lang](action);
}

/** Several deeds: the first two in words, the rest as a number. */
export function tellActions(actions: readonly Action[], lang: 'en' | 'ko'): string {
  const told = actions.slice(0, 2).map((action) => tellAction(action, lang));
  const more = actions.length - told.length;
  if (more > 0) told.push(lang === 'ko' ? `외 ${more}건` : `${more} more`);
  return told.join(', ');
}
