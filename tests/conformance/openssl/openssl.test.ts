import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { openSession } from '../../unit/sim/machines/terminal/session';

interface Step {
  readonly command: string;
  readonly stdout: string;
  readonly stderr: string;
  readonly exit: number;
}
const steps: Step[] = JSON.parse(
  readFileSync('tests/conformance/openssl/session.json', 'utf8'),
).steps;

/** Dates, serial numbers, moduli and key identifiers differ from run to run. */
const mask = (text: string) =>
  text
    .replace(
      /^.*(Orrery: keys here|Orrery: the certificate of -CA|Orrery does not simulate the bytes).*\n/gm,
      '',
    )
    .replace(/(?<=Modulus:\n)( +[\da-f:]+\n)+/g, '')
    .replace(/\w{3} [ \d]\d [\d:]{8} \d{4} GMT/g, 'DATE')
    .replace(/([\da-f]{2}:){9,}[\da-f]{2}/gi, 'BYTES');

test('openssl prints what the real one printed', () => {
  const { run } = openSession();
  for (const { command, stdout, stderr, exit } of steps) {
    const result = run(command);
    expect
      .soft([mask(result.stdout), mask(result.stderr), result.exit], command)
      .toEqual([mask(stdout), mask(stderr), exit]);
  }
});
