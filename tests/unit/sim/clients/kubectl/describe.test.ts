import { execFile } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import {
  formatTimestamp,
  renderLines,
} from '../../../../../src/sim/clients/kubectl/cli/describe/describeLayout';
import { KINDS } from '../../../../../src/sim/control-plane/apiserver/kinds';
import { buildApiPath } from '../../../../../src/sim/kube/api/api';
import type { KubeObject } from '../../../../../src/sim/kube/api/types';
import { runConsoleCommand } from '../../../../support/console';
import { KubeCluster } from '../../../../support/kubeCluster';
import { findKubectl } from '../../../../support/kubectl';
import { NIGHTLY } from '../../../../support/nightly';
import { skipIfMissing } from '../../../../support/skipping';

let populatedCluster: KubeCluster;

beforeAll(() => {
  populatedCluster = new KubeCluster({ cluster: { nodes: 2 }, ready: 10 });
  const objects: KubeObject[] = parse(
    readFileSync(join(import.meta.dirname, 'described.yaml'), 'utf8'),
  );
  for (const object of objects) {
    const { apiVersion, kind, metadata } = object;
    const known = KINDS.find(
      (candidate) => candidate.apiVersion === apiVersion && candidate.kind === kind,
    );
    const namespace = known?.isNamespaced === false ? undefined : (metadata.namespace ?? 'default');
    if (known === undefined || kind === 'Pod') populatedCluster.runFor(1);
    populatedCluster.create(
      buildApiPath(known ?? { apiVersion, resource: 'pods' }, { namespace }),
      object,
    );
  }
  populatedCluster.runFor(34);
  populatedCluster.request('DELETE', '/api/v1/namespaces/default/pods/full');
});

const runDescribe = (args: string) =>
  runConsoleCommand(populatedCluster.fork(), `kubectl describe ${args}`);
const getDescribedNames = (args: string) => runDescribe(args).stdout.match(/(?<=^Name: +)\S+/gm);

describe('kubectl describe', () => {
  it('aligns a column only within an unbroken run of lines', () => {
    expect(renderLines(['a\tb\tc', 'long\td', 'e\tlonger\tf', 'title', '𝑥\ty'])).toBe(
      'a     b  c\nlong  d\ne     longer  f\ntitle\n𝑥  y\n',
    );
    expect(formatTimestamp('1969-12-31T23:59:58Z')).toBe('Wed, 31 Dec 1969 23:59:58 +0000');
  });

  it('treats a name without an exact match as a prefix', () => {
    expect(getDescribedNames('pod web')).toHaveLength(4);
    expect(getDescribedNames('deploy w')).toEqual(['web']);
    expect(runDescribe('deploy/w')).toEqual({
      stdout: '',
      stderr: 'Error from server (NotFound): deployments.apps "w" not found\n',
      exit: 1,
    });
  });

  it('continues after a missing object, and reports when there are no resources', () => {
    expect(getDescribedNames('svc away gone headless')).toEqual(['away', 'headless']);
    expect(runDescribe('svc away gone headless').exit).toBe(1);
    expect(getDescribedNames('quota -A')).toEqual(['budget']);
    expect(runDescribe('quota').stderr).toBe('No resources found in default namespace.\n');
  });

  it('shows counts for repeated events, and omits events with --show-events=false', () => {
    expect(runDescribe('pod crashing').stdout).toMatch(/Started +\d+s \(x\d over \d+s\) +kubelet/);
    expect(runDescribe('pod crashing --show-events=false').stdout).not.toContain('Events:');
  });

  it('shows the size of a secret and never its value', () => {
    expect(runDescribe('secret keys').stdout).toMatch(
      /====\npassword: {2}7 bytes\nuser: {6}2 bytes\n$/,
    );
  });

  it('describes all CRDs without a warning about unknown kinds', () => {
    expect(getDescribedNames('crd')).toContain('pods.example.com');
    expect(runDescribe('crd').stderr).toBe('');
  });

  it('does not confuse a custom kind with the built-in kind of the same name', () => {
    expect(runDescribe('pods.example.com custom').stdout).toMatch(/^Spec:\n {2}Base URL: +x$/m);
  });
});

const kubectl = findKubectl();

describe('compared with a real kubectl', { ...skipIfMissing(kubectl), ...NIGHTLY }, () => {
  let home = '';
  let servedCluster: KubeCluster;
  const server = createServer(({ url = '', headers }, response) => {
    const as = headers['impersonate-user'] as string | undefined;
    const accept = headers.accept?.includes('apidiscovery') ? headers.accept : 'application/json';
    const {
      code,
      body,
      headers: responseHeaders,
      warnings = [],
    } = servedCluster.request('GET', url, undefined, { Accept: accept }, as ? { as } : {});
    response.setHeader(
      'Warning',
      warnings.map((text) => `299 - ${JSON.stringify(text)}`),
    );
    response.writeHead(code, { 'Content-Type': 'application/json', ...responseHeaders });
    response.end(JSON.stringify(body));
  });
  beforeAll(async () => {
    home = mkdtempSync(join(tmpdir(), 'orrery-describe-'));
    await new Promise<void>((done) => server.listen(0, '127.0.0.1', done));
  });
  afterAll(() => {
    server.close();
    rmSync(home, { recursive: true });
  });

  function runRealDescribe(args: string) {
    if ('missing' in kubectl) throw new Error(kubectl.missing);
    servedCluster = populatedCluster.fork();
    const address = `--server=http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    const env = { HOME: home, TZ: 'UTC' };
    return new Promise<ReturnType<typeof runDescribe>>((done) =>
      execFile(
        kubectl.path,
        [address, 'describe', ...args.split(' ').filter(Boolean)],
        { env },
        (error, stdout, stderr) => done({ stdout, stderr, exit: Number(error?.code ?? 0) }),
      ),
    );
  }

  /**
   * The real kubectl computes ages from the wall clock. They appear in the tables of events and of
   * a node's pods.
   */
  const withoutAges = ({ stdout, ...rest }: ReturnType<typeof runDescribe>) => ({
    ...rest,
    stdout: stdout
      .replace(/^Events:\n( {2}.*\n)+/gm, (table) =>
        table.replace(/<invalid>|\b(\d+[smhdy])+\b/g, 'AGE').replace(/ {2,}/g, '  '),
      )
      .replace(/(?<=%\) +)(<invalid>|(\d+[smhdy])+)$/gm, 'AGE')
      .replace(/\(lasts .*\)/g, '(lasts AGE)'),
  });

  it.each([
    ...'pods nodes deploy rs rc sts ds jobs cj svc ep endpointslices ing ingressclass netpol ns cm secrets sa pv pvc sc csinodes hpa pdb pc roles rolebindings clusterrolebindings crd pods.example.com controllerrevisions'.split(
      ' ',
    ),
    'clusterroles admin system:discovery cluster-admin system:node',
    'quota,limits -A',
    'all -n team',
    'nodes --as ann',
    'flowschemas',
    'pod/gone pod/lost',
    'pod web',
    'pod zz',
    'pod/full svc/gone deploy/web',
    'pods -l app=none -A',
    'pods full -A',
    'pods full -n nowhere',
    'pods --as ann',
    'svc web --as ann',
    'pods full crashing --show-events=false',
    'pv -l a=b',
    'nothing',
    '',
  ])('prints the same output for `%s`', async (args) => {
    expect(withoutAges(runDescribe(args))).toEqual(withoutAges(await runRealDescribe(args)));
  });
});
