import type { FileTree } from '../../../../../src/sim/kube/component-base/files';

/** Builds a machine's files from their texts, by path. */
export const toFiles = (texts: Readonly<Record<string, string>>): FileTree =>
  Object.fromEntries(Object.entries(texts).map(([path, text]) => [path, { kind: 'file', text }]));
