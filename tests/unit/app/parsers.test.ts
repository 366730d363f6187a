/** Every parser gives a result or an error value. `npm run fuzz -- parsers` runs more cases. */

import { deflateRawSync } from 'node:zlib';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { parseLink } from '../../../src/protocols/link/link';
import { repairLink } from '../../../src/protocols/link/repair';
import { parseCronJobSchedule } from '../../../src/sim/control-plane/controller-manager/controllers/cronjob/schedule';
import { parseCronSchedule } from '../../../src/sim/kube/api/cron';
import { parseGoDuration } from '../../../src/sim/kube/config/flags';
import { type ParserTarget, runWithWatchdog } from '../../../tools/fuzz/parsers/check';
import { runLineAlone } from '../../../tools/fuzz/parsers/shellLine';
import { PARSER_TARGETS } from '../../../tools/fuzz/parsers/targets';
import { countRuns } from '../../support/seeds';

const RUNS = countRuns(60);
/** Ends a hang, which would otherwise block the whole test run. It does not measure speed. */
const WATCHDOG_MS = 30_000;

test.each(Object.entries(PARSER_TARGETS))(
  '%s accepts or rejects any input',
  async (_name, target) => {
    const outcomes = new Set<boolean>();
    const property = fc.asyncProperty(target.inputs, async (input) => {
      outcomes.add(await runWithWatchdog(target, input, WATCHDOG_MS));
    });
    await fc.assert(property, {
      numRuns: Math.max(40, Math.ceil(RUNS * (target.share ?? 1))),
      endOnFailure: true,
    });
    // With one outcome only, the generator would test little.
    expect(outcomes.size).toBe(2);
  },
  600_000,
);

test.each([
  ['shell', 'a file that doubles', `${'cat a a >> a && '.repeat(1_000)}ls`],
  ['shell', 'a substitution that is not closed', `echo "'\${'"`],
  ['shell', 'a pipe that grows', `cat a${'|base64'.repeat(2_000)}`],
  ['shell', 'alternatives that backtrack', `grep -E '${'(a|a)'.repeat(40)}x' a`],
  ['shell', 'repetitions that backtrack', "grep -E '(.*)*.*x' a"],
  ['jsonpath', 'output that multiplies', '{..}'.repeat(300)],
  [
    'jsonpath',
    'unions that multiply',
    `{.items[${'*,'.repeat(1_000)}*].spec.containers[${'*,'.repeat(20_000)}*]}`,
  ],
  ['jsonpath', 'deep ranges', '{range @}'.repeat(7_000)],
  ['jsonpath', 'open filters', `{${'[?(@[1]==@['.repeat(18_000)}`],
  ['template', 'a huge width', '{{printf "%999999999d" 1}}'],
  ['template', 'recursion', '{{define "t"}}{{template "t"}}{{end}}{{template "t"}}'],
  ['template', 'a text that doubles', `{{$x := "a"}}${'{{$x = print $x $x}}'.repeat(60)}`],
  ['template', 'many large arguments', `{{print${' $'.repeat(30_000)}}}`],
  ['template', 'open actions', '{'.repeat(65_000)],
  ['template', 'deep parentheses', `{{${'('.repeat(60_000)}}}`],
  ['etcdctl', 'a name from the prototype', 'txn\nconstructor("a") = "1"\n\n\n'],
  [
    'link',
    'a deeply nested document',
    `#/x/1.${deflateRawSync('['.repeat(1e5) + ']'.repeat(1e5)).toString('base64url')}`,
  ],
])('%s rejects %s', async (name, _description, input) => {
  expect(await runWithWatchdog(PARSER_TARGETS[name] as ParserTarget, input, WATCHDOG_MS)).toBe(
    false,
  );
});

test.each([')', '.', ' ', '을', 'https://', '25'])(
  'a link is found beside a long run of "%s"',
  (piece) => {
    const run = piece.repeat(200_000 / piece.length);
    expect(repairLink(`%${run}x (https://a.example/#/s/jobs${')'.repeat(20_000)}`)).toBe('/s/jobs');
  },
);

test('a link stops decompressing at its size limit', async () => {
  // Each block inflates to 1 MB, and none is marked as the last.
  const block = deflateRawSync(Buffer.alloc(1e6, ' '), { finishFlush: 2 });
  const payload = Buffer.concat(Array(2_000).fill(block)).toString('base64url');
  expect((await parseLink(`#/x/1.${payload}`)).problems).toMatchObject([{ kind: 'oversized' }]);
});

test.each(['0 0 31 2 *', ', * * * *', '* , * * *'])('the schedule "%s" never fires', (schedule) => {
  const getNextTime = parseCronJobSchedule({ schedule });
  expect(typeof getNextTime === 'function' && getNextTime(1_772_000_000)).toBe(Infinity);
});

test('numbers beyond 64 bits are errors in a schedule', () => {
  expect(parseCronSchedule(`*/${'9'.repeat(400)} * * * *`)).toMatch(/value out of range$/);
  expect(parseCronSchedule('@every 9999999h')).toMatch(/invalid duration "9999999h"$/);
});

test.each([
  ['1h30m', 5_400_000_000],
  ['-.5s', -500_000],
  ['1.s', 1_000_000],
  ['2000ns', 2],
  ['3µs', 3],
  ['0', 0],
  ['', new Error('time: invalid duration ""')],
  ['1h30', new Error('time: missing unit in duration "1h30"')],
  ['1h2d', new Error('time: unknown unit "d" in duration "1h2d"')],
  ['2562048h', new Error('time: invalid duration "2562048h"')],
])('the duration "%s" is read as Go reads it', (text, micros) => {
  expect(parseGoDuration(text)).toEqual(micros);
});

test.each([
  ["grep -E '^(web|db)+-[0-9]{2}$'", 'db-12\n'],
  ["grep -i 'WEB\\|cache'", 'web-1\ncache (a.b)\n'],
  ["grep -F '(a.b)'", 'cache (a.b)\n'],
  ['grep -B1 -A1 db', 'web-1\ndb-12\ncache (a.b)\n'],
  ['grep -v -c web', '3\n'],
])('%s selects its lines', (command, expected) => {
  expect(runLineAlone(command, {}, 'web-1\ndb-12\ncache (a.b)\nlast\n').output).toBe(expected);
});
