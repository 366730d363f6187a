import { posix } from 'node:path';

/** Maps each module's path to the paths that it imports. */
export type ImportGraph = ReadonlyMap<string, readonly string[]>;

/** Matches `import … from '…'`, `export … from '…'`, `import '…'` and `import('…')`. */
const IMPORT = /(?:^(?:import|export)\s+(?:[\w\s{},*$]*?\bfrom\s*)?|\bimport\(\s*)'([^']+)'/gm;

function listSpecifiers(text: string, includeDynamic = true): readonly string[] {
  return [...text.matchAll(IMPORT)]
    .filter(([statement]) => includeDynamic || !statement.startsWith('import('))
    .map(([, specifier = '']) => specifier);
}

export function listImportedPackages(text: string): readonly string[] {
  return listSpecifiers(text).filter((specifier) => !specifier.startsWith('.'));
}

/**
 * Builds the graph of static, type-only and dynamic imports. A target that is not among `modules`,
 * such as a style sheet or a file outside `src`, keeps the path that the import spells.
 */
export function buildImportGraph(
  modules: ReadonlyMap<string, string>,
  { includeDynamic = true } = {},
): ImportGraph {
  return new Map(
    [...modules].map(([file, text]) => {
      const targets = listSpecifiers(text, includeDynamic)
        .filter((specifier) => specifier.startsWith('.'))
        .map((specifier) => posix.join(posix.dirname(file), specifier))
        .map(
          (base) =>
            ['.ts', '.tsx', '/index.ts'].map((end) => base + end).find((p) => modules.has(p)) ??
            base,
        );
      return [file, [...new Set(targets)]];
    }),
  );
}

/** Returns the groups of modules that import each other (Tarjan's strongly connected components). */
export function findCycles(graph: ImportGraph): readonly (readonly string[])[] {
  const indexes = new Map<string, number>();
  const stack: string[] = [];
  const cycles: string[][] = [];
  const visit = (file: string): number => {
    const index = indexes.size;
    let lowLink = index;
    indexes.set(file, index);
    stack.push(file);
    for (const next of graph.get(file) ?? []) {
      const nextIndex = indexes.get(next);
      if (nextIndex === undefined) lowLink = Math.min(lowLink, visit(next));
      else if (stack.includes(next)) lowLink = Math.min(lowLink, nextIndex);
    }
    if (lowLink === index) {
      const component = stack.splice(stack.indexOf(file));
      if (component.length > 1) cycles.push(component.sort());
    }
    return lowLink;
  };
  for (const file of graph.keys()) if (!indexes.has(file)) visit(file);
  return cycles;
}
