import { FLAG_NAMES } from '../components/apiserver/optionNames';

/**
 * A drawing that lessons are told on. It is the panel's own drawing with fewer layers: Explore shows them all, a
 * step of a lesson those that its words need.
 */
export interface Figure<Name extends string = string, Layer extends string = string> {
  /** As scenarios write it. */
  readonly name: Name;
  /** What steps can show of it. */
  readonly layers: readonly Layer[];
  /** What is drawn before a step says `show`; absent = the first layer. */
  readonly usual?: readonly NoInfer<Layer>[];
  /** Where the options of a question stand: right of the drawing, or in a row under it. A phone has them under it. */
  readonly asks: 'beside' | 'below';
  /** Its things move from each moment of a scene to the next, and are given the time for that. */
  readonly glides?: boolean;
}

/** Every drawing that a lesson can be told on; its code is fetched with the lesson. */
export const FIGURES = [
  /** The same ring as a lesson's picture. */
  figure({
    name: 'ring',
    layers: [
      'members',
      'leader',
      'timers',
      'votes',
      'terms',
      'values',
      'clients',
      'majority',
      'copies',
      'file',
      'disks',
      'voters',
      'newcomer',
      'supposed',
      'removed',
      'rivals',
      'logs',
      'entries',
      'latest',
      'empty',
      'distances',
      'ownTerms',
      'titled',
      'leases',
      'preVote',
      'ownTermCommit',
      'persistBeforeAnswer',
    ],
    usual: ['members', 'leader', 'clients', 'values'],
    asks: 'beside',
  }),
  /** The store's axis of revisions as a lesson's picture, with the members that have it and the clients that watch. */
  figure({
    name: 'revisions',
    layers: ['revisions', 'members', 'watches', 'apiserver'],
    asks: 'below',
  }),
  /** The same stores as a lesson's picture: a row of machines each, with who reads or writes at its ends. */
  figure({
    name: 'stores',
    layers: [
      'names',
      'strict',
      'local',
      'first',
      'second',
      'third',
      'places',
      'readers',
      'writers',
      'values',
      'owners',
      'aboard',
      'copies',
      'clocks',
      'answers',
      'times',
      'letters',
      'alone',
      'lost',
      'stale',
      'plane',
    ],
    usual: ['names', 'readers', 'answers'],
    asks: 'below',
  }),
  /** The same map as a lesson's picture. */
  figure({
    name: 'cluster',
    layers: ['kubectl', 'apiserver', 'etcd', 'place', 'controllers', 'scheduler', 'nodes'],
    usual: ['kubectl', 'apiserver', 'etcd', 'controllers', 'scheduler', 'nodes'],
    asks: 'below',
  }),
  /** How many pods are wanted, how many there are, and on which nodes. */
  figure({
    name: 'replicas',
    layers: ['wanted', 'nodes', 'pods', 'controller', 'labels', 'surplus'],
    usual: ['wanted', 'nodes', 'pods'],
    asks: 'below',
  }),
  /** An update of a Deployment: old and new pods between what it may have at most and at least. */
  figure({
    name: 'rollout',
    layers: ['pods', 'most', 'least', 'sets', 'spare', 'deadline', 'nodes'],
    usual: ['pods', 'most', 'least', 'sets', 'spare', 'deadline'],
    asks: 'beside',
  }),
  /** One of these lanes, from near by. Without `keys` the queue does not tell what is in it. */
  figure({
    name: 'queue',
    layers: ['changes', 'queue', 'keys', 'worker', 'counts', 'server', 'ladder'],
    usual: ['changes', 'queue', 'keys', 'worker'],
    asks: 'below',
    glides: true,
  }),
  /** The process around the lanes, a second copy of it, and their lease. */
  figure({
    name: 'managers',
    layers: ['process', 'second', 'lease', 'countdown', 'pods', 'turns', 'options'],
    asks: 'below',
    glides: true,
  }),
  /** Signs of life on a time axis, and what follows when they stop. `stateful` and `namesakes` are a StatefulSet's `pods` and `heirs`. */
  figure({
    name: 'heartbeats',
    layers: [
      'beats',
      'clock',
      'pods',
      'grace',
      'taints',
      'toleration',
      'heirs',
      'stateful',
      'namesakes',
      'zones',
    ],
    asks: 'below',
    glides: true,
  }),
  /**
   * The cluster's objects, who keeps them in step, and the provider behind its border: a band for each ware. `calls` are
   * the newest of every band, `call` is that of the lowest while it is news.
   */
  figure({
    name: 'cloud',
    layers: ['machines', 'routes', 'loadBalancers', 'volumes', 'call', 'calls', 'event'],
    asks: 'below',
    glides: true,
  }),
  /** A namespace with such a Service in it, and the APIs that are asked before it may go. */
  figure({
    name: 'namespace',
    layers: ['account', 'service', 'endpoints', 'held', 'apis', 'backend', 'conditions', 'retry'],
    asks: 'below',
    glides: true,
  }),
  /** Pods that look for a node, nodes that say why not, and the points of those that could. */
  figure({
    name: 'placement',
    layers: [
      'nodes',
      'waiting',
      'pods',
      'needs',
      'rules',
      'field',
      'labels',
      'taints',
      'soft',
      'tolerations',
      'priorities',
      'asked',
      'verdicts',
      'message',
      'totals',
      'rope',
      'room',
      'image',
      'pull',
      'weights',
      'sums',
      'nomination',
      'grace',
      'countdown',
      'later',
      'kubectl',
      'zones',
      'free',
      'talk',
      'spread',
      'counts',
      'reasons',
      'use',
      'seats',
      'schedulers',
      'events',
    ],
    usual: ['nodes', 'waiting', 'pods'],
    asks: 'below',
    glides: true,
  }),
  /** Pods, their claims, the volumes of these and where they are attached. `heir` has the ages only where a pod is younger than its disk; `doubt` hides what a deleted claim comes to. */
  figure({
    name: 'disks',
    layers: [
      'pods',
      'claims',
      'volumes',
      'nodes',
      'ages',
      'heir',
      'doubt',
      'holds',
      'guards',
      'troubles',
    ],
    asks: 'below',
    glides: true,
  }),
  /** From an owner down to its pods and their nodes, with what each has reported. */
  figure({
    name: 'owners',
    layers: ['owner', 'age', 'news', 'chain', 'pods', 'warning', 'retry', 'quota', 'needs'],
    asks: 'below',
    glides: true,
  }),
  /** A Job's tries on a time line, or the minutes of a CronJob. */
  figure({
    name: 'jobs',
    layers: ['deployment', 'tries', 'limit', 'schedule', 'minutes', 'warning'],
    asks: 'below',
    glides: true,
  }),
  /** A stored object between the copies that two people have of it. */
  figure({
    name: 'copies',
    layers: ['stored', 'copies', 'answers'],
    usual: ['stored', 'copies', 'answers'],
    asks: 'below',
    glides: true,
  }),
  /** The same in five stations. A layer that is called as a switch points at it. */
  figure({
    name: 'gate',
    layers: [
      'stations',
      'request',
      'rights',
      'quota',
      'names',
      'switches',
      'file',
      'filled',
      ...FLAG_NAMES,
    ],
    asks: 'below',
    glides: true,
  }),
  /**
   * Zones with their parts of the control plane and their nodes. `beliefs` = what the API server says of each pod, `count`
   * = how many it counts, `truth` = how many really run, `doubt` hides whether those behind a cut do,
   * `stateful` counts a StatefulSet's pods instead.
   */
  figure({
    name: 'zones',
    layers: [
      'parts',
      'pods',
      'changes',
      'clock',
      'beliefs',
      'doubt',
      'count',
      'truth',
      'stateful',
      'schedulers',
    ],
    usual: ['parts', 'pods'],
    asks: 'below',
    glides: true,
  }),
] as const;

export type FigureName = (typeof FIGURES)[number]['name'];

export function figureOf(name: string): Figure<FigureName> | null {
  return FIGURES.find((figure) => figure.name === name) ?? null;
}

/** Keeps names and layers as they are written. */
function figure<const Name extends string, const Layer extends string>(
  record: Figure<Name, Layer>,
): Figure<Name, Layer> {
  return record;
}
