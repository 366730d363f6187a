import { execFile } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { KINDS } from '../../../src/components/apiserver/kinds';
import { dated, laidOut } from '../../../src/components/kubectl/cli/describe/describeLayout';
import { pathOf } from '../../../src/kube/api';
import type { KubeObject } from '../../../src/kube/types';
import { typeLine } from '../../support/console';
import { KubeCluster } from '../../support/kubeCluster';
import { findKubectl } from '../../support/kubectl';

let furnished: KubeCluster;

beforeAll(() => {
  furnished = new KubeCluster({ cluster: { nodes: 2 }, ready: 10 });
  const objects: KubeObject[] = parse(
    readFileSync(join(import.meta.dirname, 'described.yaml'), 'utf8'),
  );
  for (const object of objects) {
    const { apiVersion, kind, metadata } = object;
    const known = KINDS.find((one) => one.apiVersion === apiVersion && one.kind === kind);
    const namespace = known?.isNamespaced === false ? undefined : (metadata.namespace ?? 'default');
    if (known === undefined || kind === 'Pod') furnished.for(1);
    furnished.create(pathOf(known ?? { apiVersion, resource: 'pods' }, { namespace }), object);
  }
  furnished.for(34);
  furnished.ask('DELETE', '/api/v1/namespaces/default/pods/full');
});

const said = (words: string) => typeLine(furnished.fork(), `kubectl describe ${words}`);
const names = (words: string) => said(words).stdout.match(/(?<=^Name: +)\S+/gm);

describe('kubectl describe', () => {
  it('aligns a column only within an unbroken run of lines', () => {
    expect(laidOut(['a\tb\tc', 'long\td', 'e\tlonger\tf', 'title', '𝑥\ty'])).toBe(
      'a     b  c\nlong  d\ne     longer  f\ntitle\n𝑥  y\n',
    );
    expect(dated('1969-12-31T23:59:58Z')).toBe('Wed, 31 Dec 1969 23:59:58 +0000');
  });

  it('takes a name that nothing has for the beginning of names', () => {
    expect(names('pod web')).toHaveLength(4);
    expect(names('deploy w')).toEqual(['web']);
    expect(said('deploy/w')).toEqual({
      stdout: '',
      stderr: 'Error from server (NotFound): deployments.apps "w" not found\n',
      exit: 1,
    });
  });

  it('goes on behind an object that is not there, and says when there is none', () => {
    expect(names('svc away gone headless')).toEqual(['away', 'headless']);
    expect(said('svc away gone headless').exit).toBe(1);
    expect(names('quota -A')).toEqual(['budget']);
    expect(said('quota').stderr).toBe('No resources found in default namespace.\n');
  });

  it('counts events that repeat, and leaves all out when asked to', () => {
    expect(said('pod crashing').stdout).toMatch(/Started +\d+s \(x\d over \d+s\) +kubelet/);
    expect(said('pod crashing --show-events=false').stdout).not.toContain('Events:');
  });

  it('shows the size of a secret and never its value', () => {
    expect(said('secret keys').stdout).toMatch(/====\npassword: {2}7 bytes\nuser: {6}2 bytes\n$/);
  });

  it('does not take a custom kind for the built-in one of its name', () => {
    expect(said('pods.example.com custom').stdout).toMatch(/^Spec:\n {2}Base URL: +x$/m);
  });
});

const kubectl = process.env.ORRERY_FULL === '1' ? findKubectl() : { missing: 'it takes long' };

describe.skipIf('missing' in kubectl)('beside a real kubectl', () => {
  let home = '';
  let asked: KubeCluster;
  const server = createServer(({ url = '', headers }, response) => {
    const as = headers['impersonate-user'] as string | undefined;
    const accept = headers.accept?.includes('apidiscovery') ? headers.accept : 'application/json';
    const {
      code,
      body,
      headers: told,
      warnings = [],
    } = asked.ask('GET', url, undefined, { Accept: accept }, as ? { as } : {});
    response.setHeader(
      'Warning',
      warnings.map((text) => `299 - ${JSON.stringify(text)}`),
    );
    response.writeHead(code, { 'Content-Type': 'application/json', ...told });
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

  function real(words: string) {
    if ('missing' in kubectl) throw new Error(kubectl.missing);
    asked = furnished.fork();
    const address = `--server=http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    const env = { HOME: home, TZ: 'UTC' };
    return new Promise<ReturnType<typeof said>>((done) =>
      execFile(
        kubectl.path,
        [address, 'describe', ...words.split(' ').filter(Boolean)],
        { env },
        (error, stdout, stderr) => done({ stdout, stderr, exit: Number(error?.code ?? 0) }),
      ),
    );
  }

  /** The real one counts ages by this machine's clock; they stand in the tables of events and of a node's pods. */
  const ageless = ({ stdout, ...rest }: ReturnType<typeof said>) => ({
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
  ])('says the same of `%s`', async (words) => {
    expect(ageless(said(words))).toEqual(ageless(await real(words)));
  });
});
