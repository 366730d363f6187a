/**
 * The types through which the simulation carries out actions. The actions are defined in
 * `src/actions`.
 */

import type { Body, EntityId } from '../../base/kernel/types';

/** Turns an action into messages to entities. The caller of `createClusterSystem` supplies it. */
export type Dispatch = (action: AnyAction, context: ActionContext) => readonly AddressedMessage[];

export interface ActionValidationError {
  readonly message: string;
  readonly fix: string;
  /** The invalid field; absent if the combination of fields is invalid. */
  readonly field?: string;
}

/** A message body and the entity that receives it. */
export interface AddressedMessage {
  readonly to: EntityId;
  readonly body: Body;
}

/** The view of the world that an action gets when it is dispatched. */
export interface ActionContext {
  /** Resolves `leader` and `follower`; any other name is returned unchanged. */
  resolveName(name: string): string;
  /** Short names of all hosts. */
  getHosts(): readonly string[];
  getHostsInZone(zone: string): readonly string[];
  /** All processes with this name: a member, or the node of each store in a consistency cluster. */
  findProcesses(name: string): readonly EntityId[];
  /** Whether there is such an entity. */
  has(id: EntityId): boolean;
  /** All entities whose ids match the pattern. */
  findEntities(pattern: RegExp): readonly EntityId[];
  /**
   * The JSON under an etcd key at the member that has applied the most entries; empty if there is
   * none.
   */
  getStoredObject(key: string): object;
}

/**
 * An action of any kind, with untyped arguments. The session narrows it to the union of registered
 * actions.
 */
export type AnyAction = { readonly do: string } & Readonly<Record<string, unknown>>;
