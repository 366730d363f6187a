/** Lists the files that an app's kustomizations name, and what each is used for. */

import { splitPair } from '../../sim/clients/kubectl/cli/kustomize/generators';
import { resolvePath } from '../../sim/clients/kubectl/cli/kustomize/loader';
import { isInlinePatch } from '../../sim/clients/kubectl/cli/kustomize/patches';
import type { ManifestFile } from '../read/manifestDocuments';
import { getAnyCase, isKustomization, splitSections, toList } from './kustomizationSections';
import { toSafeFileName } from './sortFiles';

export type FileUse =
  | { readonly role: 'resource' | 'config' | 'replacements' | 'secretEnv' | 'secretFile' }
  | { readonly role: 'patch'; readonly target: unknown };

export interface NamedPath {
  /** That of a file, or for a resource also of a folder. It may not exist. */
  readonly path: string;
  readonly use: FileUse;
}

type Name = readonly [name: unknown, use: FileUse];

/** An item of a list, or the value of `path` or `env`, that is one word. */
const LIKELY_PATH =
  /(?:^[ \t]*-|[[,]|\b(?:path|env):)[ \t]*["']?([\w./-]+)["']?(?=[ \t]*(?:[,\]}#]|$))/gm;

/** Returns the uses of each path. */
export function indexNamedPaths(files: readonly ManifestFile[]): Map<string, FileUse[]> {
  const uses = new Map<string, FileUse[]>();
  for (const { path, use } of files.filter(isKustomization).flatMap(listNamedPaths))
    uses.set(path, [...(uses.get(path) ?? []), use]);
  return uses;
}

export function listNamedPaths(kustomization: ManifestFile): NamedPath[] {
  return splitSections(kustomization.text)
    .flatMap(({ text, fields }) =>
      fields === null
        ? guessNames(text)
        : Object.entries(fields).flatMap(([field, value]) => listNames(field, toList(value))),
    )
    .flatMap(([name, use]) =>
      typeof name === 'string'
        ? { path: toSafeFileName(resolvePath(kustomization.name, name)), use }
        : [],
    );
}

/** The patterns also match misspelled fields, so that their files are there once that is corrected. */
function listNames(field: string, items: readonly unknown[]): Name[] {
  if (/^(?:secret|configmap)/i.test(field))
    return items.flatMap((generator) => listInputs(generator, /^secret/i.test(field)));
  if (/^patch/i.test(field))
    return items.map((item) => [
      typeof item === 'string' && !isInlinePatch(item) ? item : getAnyCase(item, 'path'),
      { role: 'patch', target: getAnyCase(item, 'target') },
    ]);
  if (/^replace/i.test(field))
    return items.map((item) => [getAnyCase(item, 'path'), { role: 'replacements' }]);
  return /^(?:res|base|comp)/i.test(field) ? items.map((item) => [item, { role: 'resource' }]) : [];
}

function listInputs(generator: unknown, isSecret: boolean): Name[] {
  const list = (field: string) => toList(getAnyCase(generator, field));
  return [
    ...[...list('envs'), ...list('env')].map(
      (name): Name => [name, { role: isSecret ? 'secretEnv' : 'config' }],
    ),
    ...list('files').map(
      (source): Name => [
        splitPair(String(source)).at(-1),
        { role: isSecret ? 'secretFile' : 'config' },
      ],
    ),
  ];
}

/** Finds the paths in a field with a syntax error. If it mentions a Secret, they all may feed one. */
function guessNames(text: string): Name[] {
  const mentionsSecret = /secret/i.test(text);
  function guessUse(name: string): FileUse {
    if (/^(?:res|base|comp)/i.test(text)) return { role: 'resource' };
    if (/^patch/i.test(text)) return { role: 'patch', target: mentionsSecret ? {} : undefined };
    if (/^configmap/i.test(text) && !mentionsSecret) return { role: 'config' };
    return { role: /env/i.test(name) ? 'secretEnv' : 'secretFile' };
  }
  return [...text.matchAll(LIKELY_PATH)].map(([, name = '']) => [name, guessUse(name)]);
}
