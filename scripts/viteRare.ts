import { existsSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { normalizePath, type Plugin, parseSync, transformWithOxc } from 'vite';
import { PIECES } from './rarePieces.ts';

/**
 * Cuts the modules that `rarePieces.ts` names in two while the worker is built. A bundler divides only between files,
 * and ours are divided by what they are about, not by how often they run.
 */

const pathOf = (path: string) => normalizePath(resolve('src', path));
const RUNTIME = pathOf('kernel/rare.ts');

/** Documents are checked and verbs are offered by the page: a run only directs and labels them. */
const OF_THE_PAGE = 'about example fields offers refuses processes machines members clients'.split(
  ' ',
);

export const LISTED = Object.entries(PIECES).flatMap(([piece, lines]) =>
  lines.map((line, index) => {
    const [path, ...names] = line.split(/:? /);
    return { piece, index, names, file: pathOf(`components/${piece.split('.')[0]}/${path}.ts`) };
  }),
);

export function rarePieces(): Plugin {
  /** The other threads have no player that would wait for a piece. */
  let isPlayer = false;
  return {
    name: 'rare-pieces',
    enforce: 'pre',
    buildStart({ input }) {
      isPlayer = Object.values(input).some((entry) => entry.endsWith('player/worker.ts'));
    },
    resolveId: { filter: { id: /^rare:|\?rare$/ }, handler: (id) => id },
    load: {
      filter: { id: /^rare:|\/src\/(?:components|kube)\/.*\.ts(?:\?rare)?$/ },
      async handler(id) {
        if (!isPlayer) return null;
        if (id.startsWith('rare:')) return pieceOf(id.slice('rare:'.length));
        const [file = '', half] = id.split('?');
        const listed = LISTED.find((one) => one.file === file);
        const isChanged = listed || /\bcatch [({]|\bverb\(/.test(readFileSync(file, 'utf8'));
        if (!isChanged) return null;
        const line = listed ?? { file, piece: '', index: 0, names: null };
        const { common, rare, unknown } = cut(await scriptOf(file), line);
        if (unknown.length > 0) this.warn(`${file} has no ${unknown.join(', ')}`);
        return { code: half === undefined ? common : rare, moduleType: 'js' };
      },
    },
  };
}

export async function scriptOf(file: string): Promise<string> {
  return (await transformWithOxc(readFileSync(file, 'utf8'), file)).code;
}

function pieceOf(name: string): string {
  const halves = LISTED.filter(({ piece }) => piece === name).map(({ file, index }) =>
    existsSync(file) ? `import m${index} from '${file}?rare';` : `const m${index} = [];`,
  );
  return `${halves.join('\n')} export default [${halves.map((_, i) => `m${i}`)}];`;
}

/** What is read of ESTree here. */
interface Node {
  readonly type: string;
  readonly start: number;
  readonly end: number;
  readonly name?: string;
  readonly kind?: string;
  readonly computed?: boolean;
  readonly method?: boolean;
  readonly id?: Node;
  readonly key?: Node;
  readonly value?: Node;
  readonly param?: Node;
  readonly body?: Node;
  readonly local?: Node;
  readonly callee?: Node;
  readonly object?: Node;
  readonly declaration?: Node;
  readonly declarations?: readonly Node[];
  readonly specifiers?: readonly Node[];
}
type Edit = readonly [start: number, end: number, text: string];

function statementsOf(code: string): readonly Node[] {
  return parseSync('module.js', code).program.body as unknown as Node[];
}

/** `see` gets a node with those around it, the nearest first; false = not into this one. */
function walk(node: Node, see: (node: Node, around: Node[]) => unknown, around: Node[] = []): void {
  if (see(node, around) === false) return;
  for (const [field, held] of Object.entries(node)) {
    if ((field === 'key' || field === 'property') && !node.computed) continue;
    for (const child of [held].flat()) if (child?.type) walk(child, see, [node, ...around]);
  }
}

function edited(code: string, edits: readonly Edit[]): string {
  return edits
    .toSorted(([one], [other]) => other - one)
    .reduce((text, [start, end, put]) => text.slice(0, start) + put + text.slice(end), code);
}

/** Scopes are not told apart: a local name that is also the module's keeps too much, never too little. */
function namesIn(nodes: readonly Node[]): string[] {
  const names: string[] = [];
  for (const node of nodes) walk(node, ({ name }) => void (name && names.push(name)));
  return names;
}

function declaredBy(statement: Node): string[] {
  const { id, declarations = [], specifiers = [] } = statement.declaration ?? statement;
  if (isImport(statement)) return namesIn(specifiers.flatMap(({ local }) => local ?? []));
  return namesIn(id ? [id] : declarations.flatMap((one) => one.id ?? []));
}

const isImport = ({ type }: Node) => type === 'ImportDeclaration';
const isFunction = ({ type }: Node) => type.includes('Function');
const isRoot = (one: Node) => one.type.startsWith('Export') || declaredBy(one).length === 0;

/** These statements and those of `all` that they need, in the order of the text. */
function reached(all: readonly Node[], from: readonly Node[]): Node[] {
  const byName = new Map(all.flatMap((one) => declaredBy(one).map((name) => [name, one])));
  const found = new Set(from);
  for (const one of found) for (const name of namesIn([one])) found.add(byName.get(name) ?? one);
  return all.filter((one) => found.has(one));
}

/** Without what no export needs: declarations of the simulation do nothing but declare. */
function pruned(code: string): string {
  const all = statementsOf(code);
  return reached(all, all.filter(isRoot))
    .map(({ start, end }) => code.slice(start, end))
    .join('\n');
}

/** No `catch` takes missing code for a failure, and verbs leave behind what is the page's. */
function forWorker(code: string): string {
  const edits: Edit[] = [];
  for (const statement of statementsOf(code))
    walk(statement, ({ type, start, end, key, param, body }, [, call]) => {
      const name = param?.name ?? '$caught';
      if (type === 'CatchClause' && body)
        edits.push([start, body.start + 1, `catch (${name}) { $passOn(${name});`]);
      const isLeft = call?.callee?.name === 'verb' && OF_THE_PAGE.includes(key?.name ?? '');
      if (isLeft) edits.push([start, end, `${key?.name}: undefined`]);
      return !isLeft;
    });
  return `import { passOn as $passOn, standIns as $standIns } from '${RUNTIME}';\n${edited(code, edits)}`;
}

/** What a module calls while it is loaded, when nothing can be waited for. */
function calledAtOnce(all: readonly Node[]): Set<Node> {
  const called = new Set<Node>();
  const enter = (from: Node, isCalled: boolean): void =>
    walk(from, (node, around) => {
      const callee = around[0]?.callee;
      // Whatever is handed to a method, such as `map`, is taken to be called by it.
      const isRun = callee === node || callee?.object !== undefined;
      if (isFunction(node)) {
        const isEntered = isRun || (isCalled && !around.some(isFunction));
        if (isEntered) called.add(node);
        return isEntered;
      }
      const declared = isRun && all.find((one) => declaredBy(one).includes(node.name ?? ''));
      if (declared && !called.has(declared)) {
        called.add(declared);
        enter(declared, true);
      }
      return true;
    });
  for (const statement of all) enter(statement, false);
  return called;
}

interface Line {
  readonly file: string;
  readonly piece: string;
  readonly index: number;
  /** null = none of its functions is rare. */
  readonly names: readonly string[] | null;
}

/** The outermost functions that a line means, each with the property that it is the method of. */
function meantBy(all: readonly Node[], names: readonly string[]) {
  const atOnce = calledAtOnce(all);
  const unknown = new Set(names.map((name) => name.replace('-', '')));
  const isAll = names.every((name) => name.startsWith('-'));
  const meant: Node[] = [];
  for (const statement of all)
    walk(statement, (node, around) => {
      if (!isFunction(node)) return node.type !== 'ClassBody' && !/^[gs]et$/.test(node.kind ?? '');
      const within = [node, ...around].flatMap(({ id, key }) => (id ?? key)?.name ?? []);
      for (const name of within) unknown.delete(name);
      const has = (sign: string) => within.some((name) => names.includes(sign + name));
      if ((isAll || has('')) && !has('-') && !atOnce.has(node))
        meant.push(around[0]?.method || around[0]?.declaration ? around[0] : node);
      return false;
    });
  return { meant, unknown: [...unknown] };
}

/**
 * `common` has a stand-in for each function that is meant. `rare` has these functions and all that only they need; the
 * rest it takes from `common`, so nothing exists twice. `unknown` = names of the line that the module does not have.
 */
export function cut(script: string, { file, piece, index, names }: Line) {
  const code = forWorker(script);
  if (names === null) return { common: pruned(code), rare: '', unknown: [] };
  const all = statementsOf(code);
  const textOf = ({ start, end }: Node) => code.slice(start, end);
  const { meant, unknown } = meantBy(all, names);

  let head = `const $rare = $standIns('${piece}', ${index}, () => import('rare:${piece}'));\n`;
  const edits = meant.map((node, at): Edit => {
    const standIn = `/* @__PURE__ */ $rare(${at})`;
    if (!all.includes(node))
      return [node.start, node.end, node.key ? `${textOf(node.key)}: ${standIn}` : standIn];
    // A declared function is there from the first line on.
    head += `${node.declaration ? 'export ' : ''}const ${declaredBy(node)} = ${standIn};\n`;
    return [node.start, node.end, ''];
  });
  const common = pruned(head + edited(code, edits));

  const kept = new Set(statementsOf(common).flatMap(declaredBy));
  const stays = (one: Node) =>
    !isImport(one) && !meant.includes(one) && (isRoot(one) || kept.has(declaredBy(one)[0] ?? ''));
  const functions = meant.map((node, at) => {
    if (!common.includes(`$rare(${at})`)) return '';
    if (all.includes(node)) return declaredBy(node);
    return node.method ? `Object.values({ ${textOf(node)} })[0]` : textOf(node);
  });
  const moved = all.filter((one) => !stays(one)).map((one) => textOf(one.declaration ?? one));
  const rare = pruned(`${moved.join('\n')}\nexport default [${functions.join(',\n')}];`);

  const used = new Set(namesIn(statementsOf(rare)));
  const shared = all
    .filter(stays)
    .flatMap(declaredBy)
    .filter((name) => used.has(name));
  return {
    common: `${common}\nexport { ${shared.map((name) => `${name} as $$${name}`)} };`,
    rare: `import { ${shared.map((name) => `$$${name} as ${name}`)} } from '${file}';\n${rare}`,
    unknown,
  };
}
