/** Work from before OpenSSL 3.5 keeps the certificates and the output that it relied on. */

import { expect, test } from 'vitest';
import { parseScenario, runScenario } from '../../src';

const LINE = `openssl genrsa -out k; openssl genrsa -out u; openssl x509 -new -key k -subj /CN=ca -out ca
  openssl req -new -key u -subj /CN=jane | openssl x509 -req -CA ca -CAkey k | openssl verify -CAfile ca`;

test.each([
  [19, 'subject=CN = jane', false],
  [20, 'subject=CN=jane', true],
])('openssl in a command of engine %i prints %s', async (engine, subject, failed) => {
  const document = {
    ...{ apiVersion: 'orrery/v1', kind: 'Scenario', engine, until: '3s' },
    metadata: { name: 'a', title: 'A' },
    cluster: { nodes: 1 },
    timeline: [{ at: '1s', do: 'kubectl', command: LINE }],
  };
  const run = await runScenario(await parseScenario(JSON.stringify(document)));
  expect(run.getValue('kubectl.last.output')).toContain(subject);
  expect(run.getValue('kubectl.commands')).toMatchObject([{ failed }]);
});
