/** Edits to Kubernetes objects that can be displayed and applied. */

import { quoteForShell } from '../../sim/base/text/commandLine';
import { getObjectKey } from '../../sim/kube/api/api';
import type { KubeObject } from '../../sim/kube/api/types';
import { toYamlLines } from './dumpText';

/** A change to one field of one object. */
export interface FieldEdit {
  readonly kind: string;
  /** Object key, such as `default/web`. */
  readonly key: string;
  /** An empty path deletes the object. */
  readonly path: FieldPath;
  /** `from` is absent if the field did not exist, and `to` is absent if it is removed. */
  readonly from?: unknown;
  readonly to?: unknown;
}
export type FieldPath = readonly (string | number)[];

type Fields = Readonly<Record<string | number, unknown>> | undefined;

export function createEdit(object: KubeObject, path: FieldPath, to?: unknown): FieldEdit {
  const from = path.reduce<unknown>((value, step) => (value as Fields)?.[step], object);
  return {
    kind: object.kind,
    key: getObjectKey(object),
    path,
    ...(path.length > 0 && { from, to }),
  };
}

/** Ignores edits of other objects. Returns undefined if the object is deleted. */
export function applyEditsToObject<O extends KubeObject>(
  object: O,
  edits: readonly FieldEdit[],
): O | undefined {
  const ownEdits = edits.filter(
    ({ kind, key }) => kind === object.kind && key === getObjectKey(object),
  );
  if (ownEdits.some(({ path }) => path.length === 0)) return undefined;
  // Edits preserve the object's type.
  return ownEdits.reduce<unknown>((value, { path, to }) => setAtPath(value, path, to), object) as O;
}

/** A removal also removes any container that it leaves empty. */
function setAtPath(value: unknown, [step, ...rest]: FieldPath, to: unknown): unknown {
  if (step === undefined) return to;
  const inner = setAtPath((value as Fields)?.[step], rest, to);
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

/** Formats each edit as its path, followed by `-` and `+` lines of YAML. */
export function formatEditsAsDiff(edits: readonly FieldEdit[]): readonly string[] {
  return edits.flatMap(({ path, from, to }) => {
    const last = path.at(-1) ?? '';
    const toDiffLines = (sign: string, value: unknown) =>
      value === undefined
        ? []
        : toYamlLines(typeof last === 'number' ? [value] : { [last]: value }).map(
            (line) => `${sign} ${line}`,
          );
    const steps = path
      .slice(0, -1)
      .map((step) => (typeof step === 'number' ? `[${step}]` : `.${step}`));
    return [`# ${steps.join('').slice(1)}`, ...toDiffLines('-', from), ...toDiffLines('+', to)];
  });
}

/** Arguments are quoted because a dump is untrusted text and this line is pasted into a shell. */
export function formatKubectlCommand(...args: readonly string[]): string {
  const shellQuote = (arg: string) => (/^[\w./=:-]+$/.test(arg) ? arg : quoteForShell(arg));
  return ['kubectl', ...args.map(shellQuote)].join(' ');
}
