import { Document, isMap, isSeq } from 'yaml';
import { writtenFields } from '../actions/definition';
import { verbOf } from '../actions/registry';
import { writtenDuration } from '../components/values';
import type { UserAction } from './types';
import { fileOf } from './yaml';

interface Saved {
  readonly seed: number;
  readonly actions: readonly UserAction[];
  /** Lines at the head of the file. */
  readonly comment: string;
  /** Fields that the run had otherwise than the document says: `{ until: '90s' }`. */
  readonly fields?: Readonly<Record<string, string>>;
}

/**
 * A scenario's file with what a viewer did in it, so that the file alone gives the same run.
 * `source` = the text of a file, whose comments stay, or a document that travelled in a link. Actions become
 * entries of the timeline, behind those that are there: of what happens at one time, the timeline comes first.
 */
export function withActions(
  source: string | object,
  { seed, actions, comment, fields = {} }: Saved,
): string {
  const { scenario: document, manifests } =
    typeof source === 'string'
      ? fileOf(source)
      : { scenario: new Document(inOrder(source)), manifests: [] };
  if (document.get('seed') !== seed) document.set('seed', seed);
  for (const [name, value] of Object.entries(fields)) document.set(name, value);
  if (actions.length > 0) {
    // What is expected of the run that nobody touched need not hold for this one.
    document.delete('expect');
    if (!isSeq(document.get('timeline'))) document.set('timeline', document.createNode([]));
    for (const action of actions) document.addIn(['timeline'], entryOf(document, action));
  }
  document.commentBefore = [comment, document.commentBefore]
    .filter((text) => text !== null && text !== undefined && text !== '')
    .join('\n');
  const behind = manifests.map((manifest) => `---\n${textOf(manifest)}`);
  return [document.toString({ lineWidth: 100 }), ...behind].join('');
}

/** Its own mark at the beginning is written by whoever joins it. */
function textOf(manifest: Document): string {
  return manifest.toString({ lineWidth: 0 }).replace(/^(%YAML.*\n)?---\n/, '');
}

/** Keys of a document in an older link are sorted by letter; people expect what it is before what happens in it. */
const HEAD = [
  'apiVersion',
  'kind',
  'metadata',
  'seed',
  'until',
  'rate',
  'cluster',
  'objects',
  'timeline',
];

function inOrder(source: object): Record<string, unknown> {
  const given = Object.entries(source);
  const place = (key: string) => (HEAD.includes(key) ? HEAD.indexOf(key) : HEAD.length);
  return Object.fromEntries(given.sort(([a], [b]) => place(a) - place(b)));
}

function entryOf(document: Document, { at, action }: UserAction) {
  const entry = {
    at: writtenDuration(at),
    do: action.do,
    ...writtenFields(verbOf(action), action),
  };
  const node = document.createNode(entry, { keepUndefined: false, aliasDuplicateObjects: false });
  // Whole files are readable only as blocks.
  if (isMap(node)) node.flow = !('files' in entry || 'stdin' in entry);
  return node;
}
