import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { request } from 'node:http';
import { connect } from 'node:http2';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, describe, expect, test } from 'vitest';
import type { LiveRun } from '../../src/cli/serve/liveRun';
import type { Pace } from '../../src/cli/serve/pace';
import { kubeconfigOf, openSession, type Session } from '../../src/cli/serve/session';
import { partsOf } from '../../src/components/list';
import { runUntil } from '../../src/kernel/run';
import { compile } from '../../src/scenario/compile';
import { withActions } from '../../src/scenario/savedFile';
import type { LiveNews } from '../../src/scenario/types';
import { parseScenario } from '../../src/scenario/yaml';
import { findKubectl } from '../support/kubectl';

const document = {
  apiVersion: 'orrery/v1',
  kind: 'Scenario',
  metadata: { name: 'served', title: 'Served' },
  cluster: { nodes: 1, apiserver: { tokens: 'tok-root,root,1,system:masters' } },
};
const PODS = '/api/v1/namespaces/default/pods';
const pod = {
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'web' },
  spec: { containers: [{ name: 'web', image: 'nginx:1.27' }] },
};

/** Time passes only while somebody waits for an answer, and then at once. */
function answering(live: LiveRun): Pace {
  const stir = () => {
    while (live.unanswered > 0) live.advance(live.now + 1_000_000, () => live.unanswered === 0);
  };
  return { catchUp: () => {}, stir, close: () => {} };
}

const opened: Session[] = [];
afterAll(() => Promise.all(opened.map((session) => session.close())));

async function open(port = 0, isStrict = false) {
  const session = await openSession({
    document,
    seed: 1,
    actions: [],
    site: '.',
    port,
    isStrict,
    pace: answering,
  });
  if ('live' in session) opened.push(session);
  return session;
}

async function opening(): Promise<Session> {
  const session = await open();
  if (!('live' in session)) throw new Error('any port will do');
  return session;
}

interface Asked {
  readonly method?: string;
  readonly headers?: Record<string, string>;
  readonly body?: string;
}

/** `fetch` lets nobody say another Host. */
function ask(
  { port, token }: Session,
  path: string,
  { headers = {}, body = '', method = 'GET' }: Asked = {},
): Promise<{ readonly code: number; readonly text: string }> {
  return new Promise((resolve, reject) => {
    const authorization = `Bearer ${token}`;
    const sent = request(
      { port, path, method, headers: { authorization, ...headers } },
      (answer) => {
        let text = '';
        answer.on('data', (part) => {
          text += part;
        });
        answer.on('end', () => resolve({ code: answer.statusCode ?? 0, text }));
      },
    );
    sent.on('error', reject);
    sent.end(body);
  });
}

describe('npm run serve', () => {
  test('answers whoever has its token, under its own name, and takes 3 MB', async () => {
    const session = await opening();
    expect((await ask(session, '/version')).text).toContain('"gitVersion":"v1.34.9"');
    const strangers = { headers: { authorization: 'Bearer guess' } };
    expect((await ask(session, PODS, strangers)).code).toBe(401);
    expect((await ask(session, '/orrery/run', strangers)).code).toBe(401);
    expect((await ask(session, '/livez', strangers)).text).toContain('Orrery: serve opens only');
    // As a page from elsewhere would, whose name has been pointed here.
    expect((await ask(session, PODS, { headers: { host: 'example.com' } })).code).toBe(403);
    const large = { method: 'POST', body: `"${'x'.repeat(3 * 1024 * 1024)}"` };
    expect(await ask(session, PODS, large)).toMatchObject({
      code: 413,
      text: expect.stringContaining('Request entity too large: limit is 3145728'),
    });
    expect(session.live.deeds).toHaveLength(1);
    for (const path of [
      '/.well-known/openid-configuration',
      '/debug/api_priority_and_fairness/dump_queues',
    ])
      expect((await ask(session, path)).text).toContain(`Orrery: a real server answers at ${path}`);
  });

  test('takes no token that another run of the document would give', async () => {
    const [session, twin] = [await opening(), await opening()];
    const post = async (to: Session, path: string, spec: object) =>
      JSON.parse((await ask(to, path, { method: 'POST', body: JSON.stringify({ spec }) })).text)
        .status;
    const codeFor = async (token: string, path = '/api') =>
      (await ask(session, path, { headers: { authorization: `Bearer ${token}` } })).code;
    const issuing = '/api/v1/namespaces/default/serviceaccounts/default/token';
    const { token } = await post(session, issuing, {});
    expect(await codeFor(token)).toBe(200);
    expect(await codeFor(token, PODS)).toBe(403);
    expect(await codeFor(token, '/orrery/run')).toBe(401);
    expect(await codeFor(`${session.token}:tok-root`, PODS)).toBe(200);
    const review = await post(session, '/apis/authentication.k8s.io/v1/tokenreviews', { token });
    expect(review.authenticated).toBe(true);
    const saved = JSON.stringify(session.live.deeds);
    expect(saved).not.toContain(session.token);
    const [bare] = /eyJ[\w.-]+/.exec(saved) ?? expect.fail('no token in the run');
    for (const guess of ['tok-root', bare, (await post(twin, issuing, {})).token])
      expect(await codeFor(guess)).toBe(401);
    expect(JSON.stringify(session.live.deeds)).toBe(saved);
  });

  test('passes the bookmarks of a watch for pods on', async () => {
    const session = await opening();
    const watched = ask(session, `${PODS}?watch=1&allowWatchBookmarks=true&timeoutSeconds=65`);
    const { live } = session;
    await expect.poll(() => live.deeds, { timeout: 15_000 }).toHaveLength(1);
    const end = live.now + 70_000_000;
    while (!live.advance(end));
    expect((await watched).text).toContain('"type":"BOOKMARK"');
  });

  test('speaks HTTP/2, under its own name only, and hears that a watch is given up', async () => {
    const { address, certificate, token, live } = await opening();
    const client = connect(`https://${address}`, { ca: certificate });
    for (const [name, code] of [
      ['example.com', 403],
      [address, 200],
    ] as const) {
      const stream = client.request({
        ':authority': name,
        ':path': `${PODS}?watch=1`,
        authorization: `Bearer ${token}`,
      });
      expect((await once(stream, 'response'))[0][':status']).toBe(code);
      stream.close();
    }
    await expect.poll(() => live.deeds.at(-1)?.action.do, { timeout: 15_000 }).toBe('hangup');
    client.destroy();
  });

  test('names the next free port when its own is taken', async () => {
    const { port } = await opening();
    const other = await open(port, true);
    expect(other).toMatchObject({ taken: port, free: expect.any(Number) });
  });

  test('saves what was asked as a scenario that is the same run', async () => {
    const { live, document: played } = await opening().then(async (session) => {
      await ask(session, PODS, { method: 'POST', body: JSON.stringify(pod) });
      const end = session.live.now + 5_000_000;
      while (!session.live.advance(end));
      await ask(session, `${PODS}/web`, { method: 'DELETE' });
      await ask(session, PODS, {
        headers: { accept: 'application/json;as=Table;g=meta.k8s.io;v=v1' },
      });
      return session;
    });
    const text = withActions(document, {
      seed: 1,
      actions: live.deeds,
      comment: '',
      fields: { start: played.start, until: '90s' },
    });
    const read = parseScenario(text);
    if (!('scenario' in read)) throw new Error(JSON.stringify(read.problems));
    const { scenario } = read;
    const { system, world } = compile(
      { scenario, seed: 1, actions: [] },
      await partsOf(scenario.cluster),
    );
    const again = runUntil(system, world, { at: live.now });
    const { step, posted, at } = live.present;
    expect([again.step, again.posted, again.at]).toEqual([step, posted, at]);
    expect(again.entities.get('apiserver/apiserver')).toEqual(
      live.present.entities.get('apiserver/apiserver'),
    );
  });

  test('tells a page what has been done, and then what is done', async () => {
    const session = await opening();
    await ask(session, '/version');
    const headers = { authorization: `Bearer ${session.token}` };
    const { body } = await fetch(`http://${session.address}/orrery/run`, { headers });
    const reader = (body as ReadableStream<Uint8Array<ArrayBuffer>>)
      .pipeThrough(new TextDecoderStream())
      .getReader();
    // A stream's pieces are not its messages.
    let heard = '';
    const told = async () => {
      while (!heard.includes('\n\n'))
        heard += (await reader.read()).value ?? expect.fail('it has ended');
      const [first = '', ...rest] = heard.split('\n\n');
      heard = rest.join('\n\n');
      return JSON.parse(first.slice('data: '.length)) as LiveNews;
    };
    expect(await told()).toMatchObject({ type: 'run', deeds: [{ action: { path: '/version' } }] });
    await ask(session, PODS);
    let news = await told();
    while (news.type === 'now') news = await told();
    expect(news).toMatchObject({ type: 'deed', deed: { action: { path: PODS } } });
    await reader.cancel();
  });
});

const kubectl = findKubectl();

describe.skipIf('missing' in kubectl)('a real kubectl', () => {
  const folder = mkdtempSync(join(tmpdir(), 'orrery-serve-'));

  async function run(session: Session, ...args: string[]) {
    if ('missing' in kubectl) throw new Error(kubectl.missing);
    writeFileSync(join(folder, 'config'), kubeconfigOf(session));
    writeFileSync(join(folder, 'pod.json'), JSON.stringify(pod));
    const env = { HOME: folder, KUBECONFIG: join(folder, 'config') };
    return promisify(execFile)(kubectl.path, args, { cwd: folder, env }).catch(
      (failed: { readonly stderr: string }) => failed,
    );
  }

  test('is told by Orrery itself what is not modelled', async () => {
    const session = await opening();
    const devices = {
      apiVersion: 'resource.k8s.io/v1',
      kind: 'DeviceClass',
      metadata: { name: 'j' },
    };
    writeFileSync(join(folder, 'devices.json'), JSON.stringify(devices));
    for (const [command, words] of [
      [
        'run x --image ngnix --overrides {"spec":{"nodeName":"node-a"}}',
        /^Warning: Orrery: .*"ngnix" is taken to exist/,
      ],
      ['logs x', /Orrery: the resource "pods.log" is not modelled yet/],
      ['create ingress i --rule a/=b:80', /Orrery: This Ingress is stored, without effect/],
      ['apply -f devices.json', /not modelled yet.*no matches for kind "DeviceClass"/s],
    ] as const)
      expect((await run(session, ...command.split(' '))).stderr).toMatch(words);
    for (const path of [`${PODS}/nobody`, '/api/v1/nonsense'])
      expect((await ask(session, path)).text).not.toContain('Orrery');
  }, 30_000);

  test('lists what is served', async () => {
    expect(await run(await opening(), 'api-resources')).toMatchObject({
      stdout: expect.stringMatching(/^deployments +deploy +apps\/v1 +true +Deployment$/m),
    });
  });

  test('applies an object, on its own side and on the server’s', async () => {
    const session = await opening();
    expect(await run(session, 'apply', '-f', 'pod.json')).toMatchObject({
      stdout: 'pod/web created\n',
    });
    expect(await run(session, 'apply', '--server-side', '-f', 'pod.json')).toMatchObject({
      stdout: 'pod/web serverside-applied\n',
      stderr: '',
    });
  });
});
