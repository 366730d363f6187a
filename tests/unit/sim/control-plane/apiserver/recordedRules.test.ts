import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { loadAdmissionCel } from '../../../../../src/sim/control-plane/apiserver/cel';
import { findFormatCheck } from '../../../../../src/sim/kube/api/schemaFormats';
import type { Status } from '../../../../../src/sim/kube/api/types';
import { KubeCluster } from '../../../../support/kubeCluster';

interface RecordedRequest {
  readonly method: 'POST' | 'PATCH';
  readonly path: string;
  readonly body: object;
  readonly code: number;
  readonly message?: string;
}

await loadAdmissionCel();
const booted = new KubeCluster({ cluster: { nodes: 0, etcd: { members: 1 } }, ready: 4 });

/** Each file was sent in order to a real kube-apiserver 1.34.3. */
test.each(['crdRules', 'certificateRequests'])('%s get the responses of a real server', (file) => {
  const cluster = booted.fork();
  const recorded: RecordedRequest[] = JSON.parse(
    readFileSync(`tests/unit/sim/control-plane/apiserver/recorded/${file}.json`, 'utf8'),
  );
  for (const [i, { method, path, body, code, message }] of recorded.entries()) {
    // The real message names a type that is numbered by the clock.
    if (message?.includes('selfType')) continue;
    const headers = method === 'PATCH' ? { 'content-type': 'application/merge-patch+json' } : {};
    const response = cluster.request(method, path, body, headers);
    expect
      .soft([response.code, (response.body as Status).message], `request ${i + 1}`)
      .toEqual([code, message]);
    if (code < 300 && path.includes('definitions')) cluster.runFor(0.2);
  }
});

test('string formats accept what a real 1.34.3 accepted', () => {
  const recorded: Record<string, Record<string, boolean>> = JSON.parse(
    readFileSync('tests/unit/sim/control-plane/apiserver/recorded/formats.json', 'utf8'),
  );
  for (const [format, verdicts] of Object.entries(recorded))
    for (const [text, isValid] of Object.entries(verdicts))
      expect.soft(findFormatCheck(format)?.(text) ?? true, `${format} ${text}`).toBe(isValid);
});
