import { apiserverSeen } from './apiserver/observe';
import { clientSeen } from './client/observe';
import { cloudSeen } from './cloud/observe';
import type { Answers, Moment, Parts, Seen, SimPart } from './contract';
import { controllersSeen, storageSeen } from './controllers/observe';
import { etcdSeen } from './etcd/observe';
import { kubectlSeen } from './kubectl/observe';
import { kubeletSeen } from './kubelet/observe';
import { laboratorySeen } from './laboratory/observe';
import { networkSeen } from './network/observe';
import { schedulerSeen } from './scheduler/observe';
import type { ClusterSpec } from './spec';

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
