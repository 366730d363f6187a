/** What is wrong in a cluster, and the chain of causes from a symptom to the action behind it. */

import type { LocalizedText } from '../../i18n/text';
import type { Micros } from '../../sim/kernel/types';

/**
 * The ID of a view: an entity (`apiserver/kube-apiserver-cp-1`, `etcd/e1`, `kubelet/node-a`,
 * `kubectl/kubectl`), a machine (`machine/cp-1`) or an object (`deployment/default/web`,
 * `node/node-a`). `etcd` is the members together, and `network` the links between machines.
 */
export type Subject = string;

export interface Symptom {
  /** Stays the same while the symptom lasts, and on other branches. */
  readonly id: string;
  readonly subject: Subject;
  /** One sentence. Code is in backticks, in this and all other texts. */
  readonly text: LocalizedText;
}

/** A root cause, with all that follows from it. Its own fields are those of the worst symptom. */
export interface Problem extends Symptom {
  /** Where the root cause is. */
  readonly root: Subject;
  /** Worst first. Each subject that the problem affects has at least one. */
  readonly symptoms: readonly Symptom[];
}

/** A real command that shows what a link says. */
export interface Evidence {
  readonly command: string;
  /** The machine on which to type it. Absent if it works wherever kubectl or etcdctl does. */
  readonly node?: string;
  /** A part of its output. */
  readonly shows: string;
}

/** The lines of a file, or the fields of an object or a setting, that an action has changed. */
export interface Change {
  /** A path, an object such as `deployment/web`, or the name of a process. */
  readonly place: string;
  /** The machine of a file. */
  readonly node?: string;
  readonly removed: readonly string[];
  readonly added: readonly string[];
}

/** A command or a fault. */
export interface ActionOrigin {
  readonly kind: 'action';
  /** The action's event, as the `steps` query takes it. */
  readonly event: number;
  readonly at: Micros;
  readonly actor: 'you' | 'scenario';
  readonly isLine: boolean;
  /** The line as typed, or a phrase for an action that is no line. */
  readonly command: LocalizedText;
}

/** Where a chain ends: at an action, at how the scenario began, or at what Orrery cannot tell. */
export type Origin = ActionOrigin | { readonly kind: 'start' } | { readonly kind: 'unknown' };

export interface Link {
  readonly text: LocalizedText;
  readonly subject: Subject;
  /** The other end, if the link is about a connection. */
  readonly peer?: Subject;
  /** The index of the link that this one explains; null for the first. */
  readonly parent: number | null;
  /** The system's own message. */
  readonly quote?: string;
  readonly evidence?: Evidence;
  readonly change?: Change;
  /** Only the last link of a branch has one. */
  readonly origin?: Origin;
}

export interface Chain {
  /**
   * `explained`: every branch ends at an action or a starting condition. `unknown`: at least one
   * does not. `changing`: something is starting, which is no problem. `healthy` and `notFound`
   * have no links.
   */
  readonly verdict: 'explained' | 'unknown' | 'changing' | 'healthy' | 'notFound';
  /** The ID of the symptom that the first link states; '' if there is none. */
  readonly symptom: string;
  /** Depth first: each link follows the one that it explains. */
  readonly links: readonly Link[];
  /** The actions at its ends, earliest first. */
  readonly actions: readonly ActionOrigin[];
  /** Other symptoms with the same root cause. */
  readonly sameCause: readonly Symptom[];
}

/** The result of replaying a run without some of its actions. */
export interface Proof {
  /** `absent` means that the symptom is gone because its subject never came to exist. */
  readonly result: 'gone' | 'absent' | 'remains';
  readonly text: LocalizedText;
  /** The moment at which the two runs were compared. */
  readonly at: Micros;
}
