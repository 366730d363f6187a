import { keyOf } from '../../kube/api';
import type { KubeObject } from '../../kube/types';
import { yamlLines } from './dumpText';

/** A change to one field of one object, as data: it can be shown, and it can be applied. */
export interface Edit {
  readonly kind: string;
  /** `default/web`. */
  readonly key: string;
  /** Empty = the object is deleted. */
  readonly path: Path;
  /** Absent = there was no such field, or there is none afterwards. */
  readonly from?: unknown;
  readonly to?: unknown;
}
export type Path = readonly (string | number)[];

type Fields = Readonly<Record<string | number, unknown>> | undefined;

export function editOf(object: KubeObject, path: Path, to?: unknown): Edit {
  const from = path.reduce<unknown>((value, step) => (value as Fields)?.[step], object);
  return { kind: object.kind, key: keyOf(object), path, ...(path.length > 0 && { from, to }) };
}

/** The objects as they are after these edits, one after the other. */
export function applied(objects: readonly KubeObject[], edits: readonly Edit[]): KubeObject[] {
  return objects.flatMap((object) => edited<KubeObject>(object, edits) ?? []);
}

/** Edits of other objects are passed over; undefined = it is deleted. */
export function edited<O extends KubeObject>(object: O, edits: readonly Edit[]): O | undefined {
  const own = edits.filter(({ kind, key }) => kind === object.kind && key === keyOf(object));
  if (own.some(({ path }) => path.length === 0)) return undefined;
  // Whoever makes an edit keeps to the object's type.
  return own.reduce<unknown>((value, { path, to }) => put(value, path, to), object) as O;
}

/** What a removal leaves empty goes with it. */
function put(value: unknown, [step, ...rest]: Path, to: unknown): unknown {
  if (step === undefined) return to;
  const inner = put((value as Fields)?.[step], rest, to);
  if (typeof step === 'number') {
    const list = Array.isArray(value) ? value : [];
    const next = inner === undefined ? list.toSpliced(step, 1) : list.toSpliced(step, 1, inner);
    return next.length === 0 ? undefined : next;
  }
  const { [step]: _, ...others } = (value as Fields) ?? {};
  if (inner !== undefined) return { ...others, [step]: inner };
  if (step === 'spec') return { ...others, spec: {} };
  return Object.keys(others).length === 0 ? undefined : others;
}

/** Where, then `-` and `+` lines of YAML. */
export function diffOf(edits: readonly Edit[]): readonly string[] {
  return edits.flatMap(({ path, from, to }) => {
    const last = path.at(-1) ?? '';
    const lines = (sign: string, value: unknown) =>
      value === undefined
        ? []
        : yamlLines(typeof last === 'number' ? [value] : { [last]: value }).map(
            (line) => `${sign} ${line}`,
          );
    const steps = path
      .slice(0, -1)
      .map((step) => (typeof step === 'number' ? `[${step}]` : `.${step}`));
    return [`# ${steps.join('').slice(1)}`, ...lines('-', from), ...lines('+', to)];
  });
}

/** A dump is a stranger's text, and this line is pasted into a shell. */
export function kubectl(...words: readonly string[]): string {
  const quoted = (word: string) =>
    /^[\w./=:-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;
  return ['kubectl', ...words.map(quoted)].join(' ');
}
