/** The descriptions of the fields of one object, which are one table of the reference. */
export interface FieldGroup {
  /** The heading of the table. */
  readonly title: string;
  /**
   * Where the object is in a document, such as `cluster.nodes.eviction`. A path passes through
   * lists and maps, and a schema that is used in several places needs only one of them.
   * `timeline[crash]` means the entries with this action.
   */
  readonly paths: readonly string[];
  /** One or two sentences for each field. A key such as `uses.cpu` is a field of a field. */
  readonly fields: Readonly<Record<string, string>>;
}

/** Each list of actions has schemas of its own, because their timing differs. */
export function getActionPaths(action?: string): string[] {
  const lists = ['timeline', 'branches.actions', 'summary.actions.actions'];
  return action === undefined ? lists : lists.map((list) => `${list}[${action}]`);
}
