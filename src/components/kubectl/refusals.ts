import { canonicalJson } from '../../kernel/json';
import type { Refused } from '../contract';
import type { Deed } from '../dispatch';
import { isOfConnection } from './sim/complaints';
import { OBJECTS } from './sim/kubectl';
import type { Complaint, KubectlState, Manifest } from './types';

type Field = readonly (string | number)[];

/** What became of a document's objects that nobody took, with the place in the document where each is at fault. */
export function refusedObjects(
  { commands }: KubectlState,
  timeline: readonly Deed[],
): readonly Refused[] {
  return commands.flatMap(({ order, errors }) => {
    if (order.verb !== 'apply' || errors.length === 0) return [];
    const place = order.file === OBJECTS ? ['objects'] : placeOf(order.objects, timeline);
    if (place === null) return [];
    return errors.filter(isOfObject).flatMap((complaint) =>
      faultsOf(complaint).map(({ field, message }) => ({
        path: [...place, complaint.task, ...field],
        message,
        remedy: remedyOf(message),
      })),
    );
  });
}

/** Where a document applies these objects; null = somebody else has. */
function placeOf(objects: readonly Manifest[], timeline: readonly Deed[]): Field | null {
  const text = canonicalJson(objects);
  const found = timeline.findIndex(
    (deed) => deed.do === 'apply' && canonicalJson(deed.objects) === text,
  );
  return found < 0 ? null : ['timeline', found, 'objects'];
}

/** Whether the object is at fault, and not the cluster of that moment. */
function isOfObject({ status, text }: Complaint): boolean {
  const { code = 0 } = status ?? {};
  return status === null ? !isOfConnection(text) : code >= 400 && code < 500;
}

interface Fault {
  readonly field: Field;
  readonly message: string;
}

/** Every field that an error names, with the server's own words for it, or kubectl's; one without any is about the whole. */
function faultsOf({ status, text }: Complaint): readonly Fault[] {
  const message = status === null ? ownWordsOf(text) : (status.message ?? '');
  const { causes = [] } = status?.details ?? {};
  // In front of all of them stands what is invalid.
  const what = message.slice(0, message.indexOf(' is invalid: ') + ' is invalid: '.length);
  if (causes.length > 0)
    return causes.map((cause) => ({
      field: pathOfField(cause.field ?? ''),
      message: `${what}${cause.field}: ${cause.message}`,
    }));
  const unknown = [...message.matchAll(/unknown field "([^"]+)"/g)];
  // A Go struct's name stands before the way from the object's own top.
  const typed = [...message.matchAll(/Go struct field \w+\.(\S+) of type/g)];
  const found = [...unknown, ...typed].map(([, field = '']) => pathOfField(field));
  return (found.length === 0 ? [[]] : found).map((field) => ({ field, message }));
}

/** What is wrong, in one line: without the object that it is about, and without where the file is. */
function ownWordsOf(text: string): string {
  const nameless = /: (resource name may not be empty)$/.exec(text);
  if (nameless !== null) return nameless[1] ?? '';
  const [line = ''] = text.split('\n');
  return line;
}

/** `spec.containers[0].image` as keys and positions; `data[a.b]` names a key of a map. */
function pathOfField(field: string): Field {
  return [...field.matchAll(/\[([^\]]*)\]|[^.[\]]+/g)].map(([whole, inside]) =>
    inside === undefined ? whole : /^\d+$/.test(inside) ? Number(inside) : inside,
  );
}

function remedyOf(message: string): string {
  if (/no matches for kind/.test(message))
    return 'leave it out, or apply it in the timeline, later than its CustomResourceDefinition';
  return /unknown field/.test(message)
    ? 'correct the name, or leave it out'
    : 'correct it; the other objects are there all the same';
}
