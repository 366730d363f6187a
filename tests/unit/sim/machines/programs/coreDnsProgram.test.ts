/** The start, the reloads and the probes of CoreDNS, as the pages of its plugins describe them. */

import { describe, expect, test } from 'vitest';
import type { CurrentEvent } from '../../../../../src/sim/base/kernel/types';
import { createConnection } from '../../../../../src/sim/kube/client/apiClient';
import type {
  ProbeRequest,
  ProgramContext,
  ProgramLaunch,
} from '../../../../../src/sim/kube/component-base/program';
import { coreDnsProgram } from '../../../../../src/sim/machines/programs/coreDnsProgram';
import { parseCorefile } from '../../../../../src/sim/nodes/dial/coredns/corefile';
import { coreDnsComponent, type DnsState } from '../../../../../src/sim/nodes/dial/coredns/server';

const toCorefile = (...plugins: string[]) => `.:53 {\n${plugins.join('\n')}\n}`;

function createLaunch(corefile: string, fields: object = {}): ProgramLaunch<DnsState> {
  const files = {
    '/etc/Corefile': { kind: 'file', text: corefile },
    '/etc/resolv.conf': { kind: 'file', text: 'nameserver 127.0.0.53' },
  };
  const launch = {
    argv: ['coredns', '-conf', '/etc/Corefile'],
    instance: 'c',
    tag: 'v1.12.1',
    takenSockets: [],
    files,
  };
  return { ...launch, ...fields } as unknown as ProgramLaunch<DnsState>;
}

function createState(corefile: string, informers = new Map()): DnsState {
  const server = { corefile, zones: parseCorefile(corefile, '') };
  return { servers: { c: server }, connection: { informers } } as unknown as DnsState;
}

test('it listens for DNS and for each HTTP plugin, and names the plugins without an effect', () => {
  const start = coreDnsProgram.start(createLaunch(toCorefile('health :9000', 'ready', 'autopath')));
  expect(start.sockets?.map(({ port }) => port)).toEqual([53, 9000, 8181]);
  expect(start.ignored).toEqual(['the plugin autopath']);
});

test.each([
  [['loop', 'forward . /etc/resolv.conf'], 1],
  [['loop', 'forward . 10.96.0.10:53'], 1],
  [['loop', 'forward . 10.0.0.2'], undefined],
  [['forward . /etc/resolv.conf'], undefined],
])('with the plugins %j, a loop gives the exit code %s', (plugins, code) => {
  expect(coreDnsProgram.start(createLaunch(toCorefile(...plugins))).exit?.code).toBe(code);
});

test.each([
  [{ argv: ['coredns', '--colour'] }, 2, 'flag provided but not defined: -colour'],
  [{ argv: ['coredns', '-conf=/missing'] }, 1, 'loading Caddyfile via flag: open /missing'],
  [{ takenSockets: [{ address: '0.0.0.0', port: 53 }] }, 1, ':53: bind: address already in use'],
])('a start with %j exits with %i', (fields, code, message) => {
  const { exit } = coreDnsProgram.start(createLaunch(toCorefile('log'), fields));
  expect(exit).toMatchObject({ code, log: [expect.stringContaining(message)] });
});

test('only the reload plugin reads a changed Corefile, and an invalid one keeps the old', () => {
  const reload = (running: string, changed: string) =>
    coreDnsProgram.reload?.(createLaunch(changed, { state: createState(running) }));
  expect(reload(toCorefile('log'), toCorefile('errors'))).toEqual({});
  expect(reload(toCorefile('reload'), toCorefile('reload'))).toEqual({});
  expect(reload(toCorefile('reload'), toCorefile('log'))?.settings?.corefile).toBe(
    toCorefile('log'),
  );
  expect(reload(toCorefile('reload'), toCorefile('lgo'))).toEqual({
    log: expect.arrayContaining([expect.stringContaining('Restart failed')]),
  });
});

test.each([
  [8181, '/ready', true, 200],
  [8181, '/ready', false, 503],
  [8080, '/health', false, 200],
  [8080, '/ready', true, 404],
])('the probe :%i%s, with synced EndpointSlices: %s, gets %i', (port, path, hasSynced, status) => {
  const informers = new Map([
    ['c/services', { hasSynced: true, objects: new Map() }],
    ['c/endpointslices', { hasSynced, objects: new Map() }],
  ]);
  const context = { instance: 'c', state: createState(toCorefile('health', 'ready'), informers) };
  expect(
    coreDnsProgram.probe?.(
      { port, path } as ProbeRequest,
      context as unknown as ProgramContext<DnsState>,
    ),
  ).toBe(status);
});

describe("a node's CoreDNS processes", () => {
  const IDLE = { servers: {}, connection: createConnection(null, ['apiserver/a']) } as DnsState;

  function deliver(state: DnsState, body: object) {
    const event = { id: 1, at: 0, to: 'coredns/a', body } as CurrentEvent;
    const [next, effects] = coreDnsComponent.react(state, event);
    return { state: next, effects, informers: [...next.connection.informers.keys()].sort() };
  }

  function start(state: DnsState, instance: string, plugin: string) {
    const zones = parseCorefile(toCorefile(plugin), '');
    return deliver(state, { type: 'START', settings: { instance, account: 'coredns', zones } });
  }

  test('watch the API server only while they run with the kubernetes plugin', () => {
    const { state, informers } = start(IDLE, 'c', 'kubernetes');
    expect(informers).toEqual(['c/endpointslices', 'c/services']);
    expect(start(state, 'c', 'log').informers).toEqual([]);
    const stopped = deliver(start(state, 'd', 'kubernetes').state, { type: 'STOP', instance: 'c' });
    expect(stopped.informers).toEqual(['d/endpointslices', 'd/services']);
    expect(Object.keys(stopped.state.servers)).toEqual(['d']);
  });

  test('warn after 5 s if they still wait for the API server', () => {
    const deadline = { type: 'SYNC_DEADLINE', instance: 'c' };
    const { state, effects } = start(IDLE, 'c', 'kubernetes');
    expect(effects).toContainEqual(expect.objectContaining({ after: 5e6, body: deadline }));
    expect(JSON.stringify(deliver(state, deadline).effects)).toContain('unsynced Kubernetes API');
    expect(deliver(start(IDLE, 'c', 'log').state, deadline).effects).toEqual([]);
  });
});
