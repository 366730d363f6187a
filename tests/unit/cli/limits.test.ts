import { mkdtempSync, readFileSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import type { Io } from '../../../src/cli/io';
import { checkHeap, readBytes, SIZE_LIMITS } from '../../../src/cli/limits';
import { createProgress } from '../../../src/cli/progress';
import { runSimCommand } from '../../../src/cli/sim';
import { History } from '../../../src/player/history';
import { createHeadlessLimits, DEFAULT_RUN_LIMITS } from '../../../src/player/runLimits';
import { parseScenario } from '../../../src/scenario/read/yaml';
import { normalizeLineEnds } from '../../../src/sim/base/text/lineEnds';
import { createHistory } from '../../support/components';
import { NIGHTLY } from '../../support/nightly';
import { skipIf } from '../../support/skipping';

const MEGABYTE = 2 ** 20;
const folder = mkdtempSync(join(tmpdir(), 'orrery-'));
afterAll(() => rmSync(folder, { recursive: true }));

async function run(args: readonly string[], input = '', overrides: Partial<Io> = {}) {
  const [out, err]: [string[], string[]] = [[], []];
  const status = await runSimCommand(args, {
    out: (text) => out.push(text),
    err: (text) => err.push(text),
    readStdin: () => input,
    ...overrides,
  });
  return { status, stdout: out.join(''), stderr: err.join('') };
}

/** A clock that advances whenever it is read. */
function createClock(stepMs: number) {
  let time = 0;
  return () => {
    time += stepMs;
    return time;
  };
}

const createScenario = (fields: string) =>
  `{ apiVersion: orrery/v1, kind: Scenario, metadata: { name: x, title: x }, ${fields} }`;

describe('input that is too large', () => {
  /** A sparse file, which takes no space. */
  function createFile(megabytes: number): string {
    const path = join(folder, `${megabytes}.txt`);
    writeFileSync(path, '');
    truncateSync(path, megabytes * MEGABYTE);
    return path;
  }

  test.each([
    [[], 'a scenario may have at most 2 MB'],
    [['check'], 'a history may have at most 100 MB'],
    [['explain', 'web', '--cluster'], 'a dump may have at most 500 MB'],
  ])('is refused by its size, without the usage text: sim %j', async (args, limit) => {
    const { status, stderr } = await run([...args, createFile(3_000)]);
    expect([status, stderr]).toEqual([2, expect.stringContaining(`has 3000 MB, and ${limit}; `)]);
    expect(stderr).not.toContain('usage');
  });

  test('counts the files of a dump together', async () => {
    const files = ['--cluster', createFile(300), '--cluster', createFile(301)];
    expect((await run(['explain', 'web', ...files])).stderr).toContain('has 601 MB, and a dump');
  });

  test(
    'is not read to its end if it is a stream',
    skipIf(process.platform === 'win32', 'Windows has no /dev/zero'),
    () => {
      expect(() => readBytes('/dev/zero', SIZE_LIMITS.scenario)).toThrow('has more than 2 MB');
    },
  );

  test('for the heap names the option that enlarges it', () => {
    expect(() => checkHeap(() => 'reading', 2 ** 40)).toThrow(
      /^reading: stopped, .* NODE_OPTIONS=--max-old-space-size=\d+$/,
    );
  });
});

test('a text of several megabytes has all its line ends converted', () => {
  expect(normalizeLineEnds('a: b\r\r\n'.repeat(400_000)) === 'a: b\n'.repeat(400_000)).toBe(true);
});

test('a folder without a guide is refused', async () => {
  expect(await run([folder])).toMatchObject({
    status: 2,
    stderr: expect.stringContaining('there is no guide; open a Markdown file'),
  });
});

describe('a run', () => {
  test('that reaches a limit names it and the flag that raises it', async () => {
    const args = ['first-election', '--events', '20'];
    const message = /limit of 20 events in a run; .*; raise the limit with --events N/;
    expect(await run(args)).toMatchObject({ status: 1, stdout: expect.stringMatching(message) });
    expect(JSON.parse((await run([...args, '--json'])).stdout)).toMatchObject({
      failure: expect.stringMatching(message),
      limit: { name: 'eventsPerRun', value: 20 },
    });
  });

  test.each([false, true])(
    'on the command line discards old events, and can still return to them (readsOnlyEnd: %s)',
    (readsOnlyEnd) => {
      const parsed = parseScenario(createScenario('until: 1000s'));
      if (!('scenario' in parsed)) expect.fail('invalid scenario');
      const input = { scenario: parsed.scenario, seed: 1, actions: [] };
      const history = createHistory(input, {
        ...createHeadlessLimits(null),
        retainedBytes: 1,
        readsOnlyEnd,
      });
      history.extend(12_000);
      const event = history.event(11_500);
      history.extend(11_000);
      expect([history.isInMemory(11_500), history.event(11_500)]).toEqual([false, event]);
    },
  );

  test('that is asked why keeps its events, unless they are far too many', async () => {
    const timeline = [
      { at: '5s', do: 'kubectl', command: 'kubectl run web --image=nginx:broken' },
      { at: '100s', do: 'kubectl', command: 'orrery why 1' },
    ];
    const scenario = createScenario(
      `cluster: { nodes: 3 }, until: 101s, timeline: ${JSON.stringify(timeline)}`,
    );
    const retainedBytes = vi.spyOn(DEFAULT_RUN_LIMITS, 'retainedBytes', 'get');
    const recompute = vi.spyOn(History.prototype as never as { recompute(): void }, 'recompute');
    onTestFinished(() => void vi.restoreAllMocks());
    retainedBytes.mockReturnValue(3e6);
    const { stdout } = await run(['-'], scenario);
    expect(stdout).toContain('nginx:broken');
    expect(recompute).not.toHaveBeenCalled();
    retainedBytes.mockReturnValue(1);
    expect(await run(['-'], scenario)).toMatchObject({ stdout });
    expect(recompute).toHaveBeenCalled();
  });

  test('that is too large for the page finishes on the command line', NIGHTLY, async () => {
    const rollout = readFileSync('tests/unit/cli/limits/rollout-100-nodes.yaml', 'utf8');
    const { status, stderr } = await run(['-'], rollout);
    expect([status, stderr]).toEqual([0, expect.stringContaining("the page's memory limit")]);
  });
});

describe('progress', () => {
  test('in a log is a plain line after 5 seconds, and then every 30', () => {
    const lines: string[] = [];
    const io = {
      out: expect.unreachable,
      err: (text: string) => lines.push(text),
      readStdin: () => '',
    };
    const progress = createProgress({ ...io, now: createClock(1_000) });
    for (let i = 0; i < 70; i += 1) progress.update((elapsedMs) => `${elapsedMs}`);
    progress.clear();
    expect(lines).toEqual(['5000\n', '35000\n', '65000\n']);
  });

  test('on a terminal is one line that fits and is removed at the end', async () => {
    const terminal = { isTerminal: true, columns: 20, now: createClock(100) };
    const { stderr } = await run(['-'], createScenario('until: 10s'), terminal);
    const lines = stderr.split('\r\x1b[K');
    expect([lines[1]?.length, lines.at(-1), stderr.includes('\n')]).toEqual([19, '', false]);
  });

  test('of a run that cannot reach its end says so early, and leaves --json clean', async () => {
    const args = ['-', '--json', '--events', '9000'];
    const { stdout, stderr } = await run(args, createScenario('until: 1000h'), {
      now: createClock(3_000),
    });
    expect(stderr).toMatch(/^0%: .* of 1000 h simulated, [\d,]+ events, about .* to the limit$/m);
    expect(stderr).toMatch(/needs about [\d,]+ events, and stops near \d+ s .* --events N$/m);
    expect(JSON.parse(stdout).limit.name).toBe('eventsPerRun');
  });

  test.each([
    [
      ['check', '-'],
      '{:process 0 :type :invoke :f :write :value 1}',
      'checking history 1, key 1 of 1',
    ],
    [
      ['explain', 'web', '--cluster', '-'],
      'kind: Node\nmetadata: { name: a }',
      'reading the dump, 0%',
    ],
  ])('is shown by sim %j', async (args, input, line) => {
    expect((await run(args, input, { now: createClock(6_000) })).stderr).toContain(line);
  });
});

describe('sim check', () => {
  const writeEntries = (...calls: readonly (readonly [string, number])[]) =>
    calls
      .flatMap(([f, value]) =>
        ['invoke', 'ok'].map((type) => `:type :${type} :f :${f} :value ${value}`),
      )
      .map((fields, i) => `{:process 0 ${fields} :time ${i * 1_100_000}}`)
      .join('\n');

  test('gives staleness its unit', async () => {
    const { status, stdout } = await run(
      ['check', '-'],
      writeEntries(['write', 1], ['write', 2], ['read', 1]),
    );
    expect([status, stdout]).toEqual([1, expect.stringContaining('stale for at most 1.1 ms')]);
  });

  test('says which initial value it assumes, and takes another', async () => {
    const history = writeEntries(['read', 0]);
    expect(await run(['check', '-'], history)).toMatchObject({
      status: 0,
      stdout: expect.stringContaining('assumed to start at 0'),
    });
    expect((await run(['check', '-', '--initial', 'nil'], history)).status).toBe(1);
  });

  test('shows a number that is written as a string with its quotation marks', async () => {
    const op = {
      id: 0,
      client: 'c',
      key: 'x',
      f: 'write',
      value: 1,
      call: '20',
      ret: 30,
      outcome: 'ok',
    };
    expect((await run(['check', '-'], JSON.stringify([op]))).stderr).toContain(
      'ops[0].call: "20" is a string',
    );
  });
});
