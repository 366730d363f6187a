/** The life of an object, the writes behind its fields, and what has changed, as data without words. */

import type { Micros } from '../../sim/base/kernel/types';
import type { FactGroup } from '../facts/types';

export interface ObjectName {
  /** For example `ReplicaSet`. */
  readonly kind: string;
  readonly name: string;
}

/** One write to etcd, with the messages that led to it. */
export interface WriteStep extends ObjectName {
  readonly type: 'write';
  readonly event: number;
  readonly at: Micros;
  readonly revision: number;
  readonly change: 'created' | 'updated' | 'status' | 'removed';
  /** Null if the write did not come through an API server. */
  readonly request: {
    readonly actor: string;
    readonly controller: string;
    readonly method: string;
    /** The resource and subresource, such as `pods/binding`. */
    readonly resource: string;
  } | null;
  /** The watch event that the actor reacted to. */
  readonly watch: (ObjectName & { readonly type: string }) | null;
  /** Lines of YAML that start with `+`, `-` or a space. */
  readonly diff: readonly string[];
  /** The write as a fact, for its sentence. */
  readonly row: FactGroup;
}

/** A sentence of the feed that explains the writes around it. */
export interface NoteStep {
  readonly type: 'note';
  readonly event: number;
  readonly at: Micros;
  readonly row: FactGroup;
}

export type LifeStep = WriteStep | NoteStep;

export interface ObjectLife {
  readonly id: string;
  /** Oldest first. */
  readonly steps: readonly LifeStep[];
  readonly podCount: number;
  readonly shownPodCount: number;
  /** The number of writes that were left out of the middle of a long life. */
  readonly omittedWriteCount: number;
}

/** A field of an object's YAML. A long text takes several lines. */
export interface FieldLine {
  readonly path: string;
  readonly text: string;
  /** A parent's write is the latest one that changed anything inside it. */
  readonly isParent: boolean;
  /** The revision of the write that last changed the field; null if that is before `since`. */
  readonly revision: number | null;
  /** The value that this write replaced, as YAML; null if there was none, and for a parent. */
  readonly replaced: string | null;
  /** The owners in `managedFields`, such as `kubectl (Apply)`. */
  readonly managers: readonly string[];
}

export interface FieldWrite extends Pick<WriteStep, 'event' | 'at' | 'revision'> {
  readonly isCreation: boolean;
  /** The entity that sent the request, or `etcd` if that is unknown. */
  readonly actor: string;
  readonly controller: string;
  /** Such as `PATCH /api/v1/nodes/a`; null if no client has asked an API server for the write. */
  readonly request: string | null;
  /** The command or action behind the write; null if none is known. */
  readonly action: FactGroup | null;
}

export interface FieldWrites {
  readonly lines: readonly FieldLine[];
  readonly writes: readonly FieldWrite[];
  /** How far back the writes are known. `limit` means that the object has too many. */
  readonly since: 'start' | 'lab' | 'limit';
}

/** How an object or a file differs between two moments. */
export interface Change {
  /** An object's card, such as `pod/default/web`; '' for a file. */
  readonly id: string;
  /** An object's kind; '' for a file. */
  readonly kind: string;
  /** An object's name, or a file's path. */
  readonly name: string;
  /** An object's namespace, or a file's machine; '' for the cluster and for the workstation. */
  readonly place: string;
  /** `recreated` means that another object has the same name now. */
  readonly change: 'added' | 'removed' | 'changed' | 'recreated';
  /** Lines that start with `+`, `-` or a space. */
  readonly diff: readonly string[];
}

export interface Changes {
  /** The moments that were compared, the earlier one first. */
  readonly from: Micros;
  readonly to: Micros;
  /** The earliest moment that can be compared. */
  readonly start: Micros;
  /** The commands and actions up to the cursor, oldest first. */
  readonly actions: readonly FactGroup[];
  /** Files first. */
  readonly changes: readonly Change[];
  /** The number of changes that are only routine, whether shown or not. */
  readonly routineCount: number;
  /** The number of changes that a long list leaves out. */
  readonly omittedCount: number;
}

export interface ObjectLifeRequest {
  readonly id: string;
  readonly until: number;
}

/** By default, `from` is just before the latest action, and `to` is the cursor. */
export interface ChangesRequest {
  readonly from?: number;
  readonly to?: number;
  readonly hasRoutine: boolean;
}
