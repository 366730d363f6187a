/** One statement about an object, whichever output it was copied from. */
export interface EventRow extends ObjectName {
  readonly line: number;
  /**
   * `status` is a pod's present state. `text` is anything without columns, so it may be prose, and
   * `log` is an informational log line: neither has to mean anything, but a log line is shown.
   */
  readonly format: 'event' | 'status' | 'log' | 'text';
  /** `Normal`, `Warning` or ''. */
  readonly type: string;
  readonly reason: string;
  /** The component that reported it. */
  readonly source: string;
  /** The age or timestamp as printed. */
  readonly age: string;
  /** Seconds, larger for newer rows. Comparable only within a batch; null if not given. */
  readonly time: number | null;
  /** The line at which the row's command output starts. A later output is taken to be newer. */
  readonly batch: number;
  /** Keeps the line breaks of wrapped text. */
  readonly message: string;
  /** What a pod's status lacks: a scheduler's verdict, the events for it, or a kubelet's report. */
  readonly absence?: 'unseen' | 'expired' | 'unreported' | undefined;
  readonly schedulerName?: string | undefined;
  /** The NODE column of a wide table. */
  readonly node?: string;
  /** The READY column starts with 0. */
  readonly isUnready?: boolean;
}

/** What is known about a row before its line is parsed. */
export type RowBase = Omit<EventRow, 'format' | 'message'>;

export interface ObjectName {
  /** Lowercase, such as `pod`. */
  readonly kind: string;
  readonly namespace: string;
  /** '' if the text does not name the object. */
  readonly name: string;
}

export const UNNAMED: ObjectName = { kind: 'pod', namespace: '', name: '' };

const KIND_BY_SHORT_NAME = new Map([
  ['po', 'pod'],
  ['pods', 'pod'],
  ['nodes', 'node'],
  ['pvc', 'persistentvolumeclaim'],
]);

export function toObjectName(kind: string, namespace: string, name: string): ObjectName {
  return { kind: KIND_BY_SHORT_NAME.get(kind) ?? kind.toLowerCase(), namespace, name };
}

/** Parses `namespace/name` or `name`. */
export function parsePodKey(key: string): ObjectName {
  const slash = key.indexOf('/');
  return toObjectName('pod', key.slice(0, Math.max(0, slash)), key.slice(slash + 1));
}
