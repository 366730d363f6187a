/** The console answers any input with output or an exit code, never with an exception. */

import fc from 'fast-check';
import { expect, test } from 'vitest';
import { KubeCluster } from '../../support/kubeCluster';
import {
  CLUSTER_OBJECTS,
  junk,
  kubectlLine,
  mostly,
  OTHER_OBJECTS,
  oneOfWords,
} from '../../support/kubectlLines';
import { countRuns } from '../../support/seeds';

const RUNS = countRuns(450);

function listPaths(value: unknown): string[][] {
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, child]) => [
    [key],
    ...listPaths(child).map((path) => [key, ...path]),
  ]);
}

function withValue(target: unknown, [key, ...rest]: readonly string[], value: unknown): unknown {
  if (key === undefined) return value;
  const copy = Array.isArray(target) ? [...target] : { ...Object(target) };
  return Object.assign(copy, { [key]: withValue(copy[key], rest, value) });
}

const oddValue = fc.oneof(
  fc.constantFrom<unknown>(undefined, null, true, -1, 0, 1.5, 2 ** 40, [], {}, [null], [[]], [{}], {
    a: null,
  }),
  junk,
);
/**
 * A valid object, under its own or a new name, with one or two corrupted fields and sometimes
 * corrupted syntax.
 */
const manifest = fc.constantFrom(...CLUSTER_OBJECTS, ...OTHER_OBJECTS).chain((object) =>
  fc
    .tuple(
      fc.constantFrom(object.metadata.name, 'fresh'),
      fc.array(fc.tuple(fc.constantFrom(...listPaths(object)), oddValue), {
        minLength: 1,
        maxLength: 2,
      }),
      mostly<readonly [number, string] | null>(
        fc.constant(null),
        fc.tuple(fc.nat(300), oneOfWords('\t --- &a *a !!set : [ " <<:')),
      ),
    )
    .map(([name, changes, insertion]) => {
      const corrupted = changes.reduce(
        (all, [path, value]) => withValue(all, path, value),
        withValue(object, ['metadata', 'name'], name),
      );
      const text = JSON.stringify(corrupted, null, 1);
      return insertion === null
        ? text
        : `${text.slice(0, insertion[0])}${insertion[1]}${text.slice(insertion[0])}`;
    }),
);
const fileCommand = fc
  .tuple(
    fc.constantFrom(
      ...['apply', 'apply', 'apply --server-side', 'apply --dry-run=client -o yaml', 'create'],
      ...['replace', 'replace --force', 'diff', 'delete', 'expose', 'scale --replicas=2'],
      ...[
        'set resources --local --limits=cpu=1',
        'autoscale --max=2',
        'patch --local -p {} -o yaml',
      ],
      ...['label --local a=b -o yaml', 'set env --local A=2', 'set image --local web=x'],
    ),
    fc.constantFrom('describe', 'get -o wide', 'rollout history'),
  )
  .map((both) => both.map((words) => `kubectl ${words} -f m.json`).join('; '));

/** JavaScript artifacts in the output, which mean that a missing value was read. */
const LEAK =
  /\bundefined\b|\[object \w+\]|\bNaN\b|\[native code\]|is not a function|Cannot read prop/;

test(
  'every line and every manifest gets an answer',
  () => {
    const start = new KubeCluster({
      cluster: { nodes: 2, metrics: true },
      objects: CLUSTER_OBJECTS,
      ready: 12,
    });
    const exits: number[] = [];
    const expectAnswer = (typed: string, text: string) => {
      const cluster = start.fork();
      const own = () => cluster.commands[start.commands.length];
      cluster.runAction({ do: 'kubectl', command: typed, files: { 'm.json': text }, stdin: text });
      // Let the controllers read what the command wrote.
      for (let i = 0; i < 8 && own()?.exit === undefined; i += 1) cluster.runFor(0.25);
      if (own()?.exit === undefined) cluster.runAction({ do: 'interrupt' });
      cluster.runFor(0.25);
      const { exit = -1, output = [] } = own() ?? {};
      exits.push(exit);
      expect(exit).toBeGreaterThanOrEqual(0);
      expect(output.join('\n')).not.toMatch(LEAK);
      // These commands, and a negation, report failure through their exit code alone.
      if (exit !== 0 && exit !== 130 && !/--quiet|grep|>|^\s*!(\s|$)/.test(typed))
        expect(output).not.toEqual([]);
    };
    const nonEmpty = kubectlLine.filter((typed) => typed.trim() !== '');
    fc.assert(
      fc.property(
        fc.oneof({ arbitrary: nonEmpty, weight: 2 }, fileCommand),
        manifest,
        expectAnswer,
      ),
      {
        numRuns: RUNS,
      },
    );
    // The test would prove little if every line failed in the parser.
    expect(exits.filter((exit) => exit === 0).length).toBeGreaterThan(RUNS / 10);
  },
  RUNS * 200,
);
