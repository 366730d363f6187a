/**
 * The alias table: the only place in the source that spells retired names. Links, files and scripts that users keep still
 * depend on them. This file imports nothing, so every layer can read it.
 */

interface RenamedFields {
  /**
   * Keys from the world down to the objects that have the fields. `*` matches every key or list item, and `lab/*` every key
   * with that prefix. A user's object is never at such a path, so its keys are left alone.
   */
  readonly path: readonly string[];
  /** Maps a field's current name to the name that state fingerprints hash. */
  readonly names: Readonly<Record<string, string>>;
}

const KUBECTL_COMMANDS = ['entities', 'kubectl/*', 'state', 'commands', '*'];
const ATTACH_DETACH_CONTROLLER = [
  'entities',
  'controllers/*',
  'state',
  'controllers',
  'persistentvolume-attach-detach-controller',
];
const FAILED_DISK_OPERATIONS = ['memory', '*', 'nodes', '*', 'failed'];

/** Renamed fields of the simulation's state. Entries apply in order, so a nested path comes before its parent. */
export const RENAMED_STATE_FIELDS: readonly RenamedFields[] = [
  { path: [...KUBECTL_COMMANDS, 'errors', '*'], names: { task: 'errand' } },
  { path: [...KUBECTL_COMMANDS, 'job'], names: { responses: 'heard' } },
  { path: KUBECTL_COMMANDS, names: { task: 'errand', responses: 'heard', errors: 'complaints' } },
  { path: ['entities', 'lab/*', 'state', 'inner'], names: { electionTimeout: 'patience' } },
  { path: [...ATTACH_DETACH_CONTROLLER, ...FAILED_DISK_OPERATIONS], names: { operation: 'deed' } },
  // A sync in progress keeps the memory that it started with.
  {
    path: [
      ...ATTACH_DETACH_CONTROLLER,
      'workers',
      '*',
      'syncing',
      'known',
      ...FAILED_DISK_OPERATIONS,
    ],
    names: { operation: 'deed' },
  },
];
