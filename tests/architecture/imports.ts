import { dirname, join } from 'node:path';

/** Which module imports which, types included. Keys and values are paths as they are given. */
export type Graph = ReadonlyMap<string, readonly string[]>;

/** `import … from '…'`, `export … from '…'` and `import '…'`. */
const STATEMENT = /^(?:import|export)\s+(?:[\w\s{},*]*?\bfrom\s*)?'([^']+)'/gm;

function namedIn(text: string): readonly string[] {
  return [...text.matchAll(STATEMENT)].map(([, name = '']) => name);
}

/** Packages that a module imports. */
export function packagesOf(text: string): readonly string[] {
  return namedIn(text).filter((name) => !name.startsWith('.'));
}

/** `files`: text by path. What is fetched on demand is no import: it cannot close a circle. */
export function graphOf(files: ReadonlyMap<string, string>): Graph {
  return new Map(
    [...files].map(([file, text]) => {
      const found = namedIn(text).map((name) => {
        if (!name.startsWith('.')) return undefined;
        const base = join(dirname(file), name);
        return ['', '.ts', '.tsx', '/index.ts'].map((end) => base + end).find((p) => files.has(p));
      });
      return [file, [...new Set(found)].filter((path) => path !== undefined)];
    }),
  );
}

/** Groups of modules that reach each other (Tarjan 1972). */
export function circlesIn(graph: Graph): readonly (readonly string[])[] {
  const order = new Map<string, number>();
  const low = new Map<string, number>();
  const open: string[] = [];
  const found: string[][] = [];
  const visit = (file: string): number => {
    const own = order.size;
    order.set(file, own);
    low.set(file, own);
    open.push(file);
    for (const next of graph.get(file) ?? []) {
      const reached = order.has(next) ? (open.includes(next) ? order.get(next) : own) : visit(next);
      low.set(file, Math.min(low.get(file) ?? own, reached ?? own));
    }
    if (low.get(file) === own) {
      const group = open.splice(open.indexOf(file));
      if (group.length > 1) found.push(group.sort());
    }
    return low.get(file) ?? own;
  };
  for (const file of graph.keys()) if (!order.has(file)) visit(file);
  return found;
}
