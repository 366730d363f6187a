import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { loadAdmissionCel } from '../../../../../src/sim/control-plane/apiserver/cel';
import { runConsoleCommand } from '../../../../support/console';
import { KubeCluster } from '../../../../support/kubeCluster';

await loadAdmissionCel();

/** Types a document's commands into a console. `edit` changes their manifests. */
function play(name: string, cluster = new KubeCluster(), edit = (text: string) => text) {
  const timeline: { command: string; stdin?: string }[] = parse(
    readFileSync(`tests/unit/sim/control-plane/apiserver/situations/${name}.yaml`, 'utf8'),
  ).timeline;
  return timeline.map(({ command, stdin = '' }) => {
    cluster.runFor(1);
    return runConsoleCommand(cluster, command.replace('-f -', '-f in.yaml'), {
      'in.yaml': edit(stdin),
    });
  });
}

const refusal = (text: string) => ({ exit: 1, stderr: expect.stringContaining(text) });

test('an invalid label selector is refused, and deletes nothing', () => {
  const cluster = new KubeCluster();
  expect(play('selector-in-request', cluster).slice(1)).toMatchObject(
    [
      'values[0][app]: Invalid value: "web*"',
      '<nil>: Invalid value: "app:web"',
      "found 'b', expected: ',' or ')'",
      `values[0]: Invalid value: "web": for 'Gt', 'Lt' operators`,
      'values[0][app]: Invalid value: "web*"',
    ].map((text) => refusal(`unable to parse requirement: ${text}`)),
  );
  for (const command of ['logs', 'scale deployment --replicas=1'])
    expect(runConsoleCommand(cluster, `kubectl ${command} -l 'app=web*'`).stderr).toMatch(
      /Unable to find .*: unable to parse requirement/,
    );
  expect(runConsoleCommand(cluster, 'kubectl get pods').stdout).toMatch(/web .* Running/);
});

test("an object must fit its definition's formats", () => {
  expect(play('crd-format').slice(1)).toMatchObject(
    [
      'spec.at in body must be of type date-time: "tomorrow"',
      'spec.ip in body must be of type ipv4: "10.0.0.300"',
      'spec.id in body must be of type uuid: "abc"',
      'spec.net in body must be of type cidr: "10.0.0.0"',
      'spec.blob in body must be of type byte: "not base64!"',
    ].map(refusal),
  );
});

test('a format of a later release gives a warning there', () => {
  const getWarnings = (kubeVersion: string) =>
    play('crd-format', new KubeCluster({ cluster: { nodes: 0 }, kubeVersion }), (text) =>
      text.replace('uuid', 'k8s-short-name'),
    )[0]?.stderr;
  expect(getWarnings('1.37')).toContain('validated as in 1.34');
  expect(getWarnings('1.34')).not.toContain('validated as in 1.34');
});

test('a rule over unbounded values is too costly, until the schema bounds them', () => {
  const tooCostly = refusal('estimated rule cost exceeds budget by factor of more than 100x');
  expect(play('crd-rule-cost')).toMatchObject([tooCostly, tooCostly]);
  const bound = (text: string) => text.replace('items: {', 'maxItems: 20, items: {maxLength: 63, ');
  expect(play('crd-rule-cost', new KubeCluster(), bound)).toMatchObject([{ exit: 0 }, { exit: 0 }]);
});
