import type { Body, EntityId } from '../kernel/types';

/** What the simulation knows of actions. Their definitions are in `src/actions`. */

/** Turns an action into messages to entities. The caller of `clusterSystem` supplies it. */
export type Dispatch = (action: Deed, around: Around) => readonly Addressed[];

export interface Refusal {
  readonly message: string;
  readonly remedy: string;
  /** The field that is at fault; absent = all of them together. */
  readonly field?: string;
}

/** Something that an entity is told. */
export interface Addressed {
  readonly to: EntityId;
  readonly body: Body;
}

/** The world as verbs look at it when they happen. */
export interface Around {
  /** A name for `leader` and `follower`; every other one stands for itself. */
  nameOf(name: string): string;
  /** Short names of all machines. */
  machines(): readonly string[];
  /** Those that stand in a zone. */
  machinesIn(zone: string): readonly string[];
  /** Everything that runs under a name: a member, or the node of each store of a laboratory. */
  processes(name: string): readonly EntityId[];
  /** Whether there is such an entity. */
  has(id: EntityId): boolean;
  /** All entities whose ids are of this form. */
  entities(form: RegExp): readonly EntityId[];
  /** The value of a key of etcd, at the member that has applied most; null = there is none. */
  stored(key: string): string | null;
}

/** An action whose verb is only known by its name; the session reads it as the list's own type. */
export type Deed = { readonly do: string } & Readonly<Record<string, unknown>>;
