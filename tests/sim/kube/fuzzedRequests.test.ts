import { expect, test } from 'vitest';
import { KINDS } from '../../../src/components/apiserver/kinds';
import type { Kind } from '../../../src/components/apiserver/kinds/kind';
import { TYPES } from '../../../src/components/apiserver/sim/decoding';
import { observe } from '../../../src/components/observe';
import { drawInteger } from '../../../src/kernel/draw';
import { type ApiRequest, type Method, pathOf } from '../../../src/kube/api';
import type { KubeObject, Status } from '../../../src/kube/types';
import { KubeCluster } from '../../support/kubeCluster';
import { richOf } from '../../support/manifests';
import { partsFor } from '../../support/parts';

/** Whatever is sent, the answer is an object or a Status, and nobody who reads the object afterwards throws. */

const REQUESTS = process.env.ORRERY_FULL === '1' ? 10_000 : 500;
const SEED = Number(process.env.ORRERY_SEED ?? 20_260_101);

let [stream, draws] = ['', 0];
const below = (bound: number) => drawInteger(SEED, stream, draws++, { min: 0, max: bound - 1 });
const oneOf = <T>(all: readonly T[]) => all[below(all.length)] as T;
const some = <T>(make: () => T) => Array.from({ length: below(3) }, make);

const WORDS = [
  ...['', 'a', 'x', 'A b', '*', '/', 'a/b', '..', '%', '%zz', '(', '[', '{', '"', '\\', '\0', '한'],
  ...['0', '-1', '1e999', '50%', 'true', 'null', 'All', 'Strict', 'a=b', 'a in (', '10.0.0.1/33'],
  ...['__proto__', 'constructor', 'toString', 'length', 'x'.repeat(300)],
];
const NUMBERS = [0, 1, 2, -1, 65_536, 2 ** 31, 1e20, 0.5];
const DIRECTIVES = ['$patch', '$retainKeys', '$setElementOrder/containers', 'metadata', 'spec'];
const word = () => oneOf(WORDS);

function junk(): unknown {
  return oneOf<() => unknown>([
    word,
    () => oneOf(NUMBERS),
    () => oneOf([null, true, 'delete', 'replace']),
    () => some(junk),
    () => Object.fromEntries(some(() => [oneOf([word(), oneOf(DIRECTIVES)]), junk()])),
  ])();
}

/** A value of this type with something else somewhere in it. Mostly of the right type: junk ends at decoding. */
function mutated(written: string, value: unknown): unknown {
  const type = written.replace(/!$/, '');
  if (below(20) === 0) return junk();
  if (type.startsWith('[]')) {
    const items = Array.isArray(value) ? value : [];
    return items.toSpliced(0, below(3), mutated(type.slice(2), items[0]));
  }
  const fields = (typeof value === 'object' ? (value ?? {}) : {}) as Record<string, unknown>;
  if (type.startsWith('map[')) return { ...fields, [word()]: mutated(type.slice(11), undefined) };
  const known = TYPES[type];
  if (known === undefined)
    return /^(?:int|float)/.test(type) ? oneOf(NUMBERS) : type === 'boolean' ? !value : word();
  if (Array.isArray(known)) return oneOf(known);
  const all = Object.entries(known).filter(([name]) => !/^(?:apiVersion|kind)$/.test(name));
  const [name, inner] = oneOf([...all, ...all.filter(([one]) => one in fields)]) ?? ['a', 'any'];
  return { ...fields, [name]: mutated(inner, fields[name]) };
}

const METHODS: readonly Method[] = ['GET', 'POST', 'PUT', 'PATCH', 'DELETE', 'OPTIONS'];
const OPTIONS =
  `watch limit continue resourceVersion resourceVersionMatch labelSelector fieldSelector dryRun force
  fieldManager fieldValidation gracePeriodSeconds propagationPolicy timeout timeoutSeconds includeObject`.split(
    /\s+/,
  );
const SUBRESOURCES = ['status', 'scale', 'binding', 'eviction', 'finalize', 'token', 'log'];
const HEADERS = ['accept', 'content-type', 'origin', 'impersonate-user', 'impersonate-group'];
const TABLE = { accept: 'application/json;as=Table;v=v1;g=meta.k8s.io' };

type Ask = Pick<ApiRequest, 'method' | 'path' | 'body' | 'headers'>;

function drawn({ kind, apiVersion }: Kind, all: string, rich: KubeObject): Ask {
  const one = `${all}/${rich.metadata.name}`;
  const whole = { ...rich, apiVersion, kind };
  const body = some(() => kind).reduce((next) => mutated(kind, next), mutated(kind, whole));
  const query = () => some(() => `${oneOf(OPTIONS)}=${word()}`).join('&');
  const patch = (type: string, sent: unknown): Ask => ({
    method: 'PATCH',
    path: `${one}${oneOf(['', '', '', '/status', '/scale'])}?fieldManager=m`,
    headers: { 'content-type': `application/${type}` },
    body: below(8) === 0 ? junk() : sent,
  });
  const pointer = () => oneOf(['', '/spec', '/metadata', '/metadata/name', `/${word()}/${word()}`]);
  const operation = () => ({
    op: oneOf(['add', 'remove', 'replace', 'move', 'copy', 'test', word()]),
    ...{ path: pointer(), from: pointer(), value: junk() },
  });
  return oneOf<() => Ask>([
    () => ({ method: 'POST', path: all, body }),
    () => ({ method: 'POST', path: all, body }),
    () => ({ method: 'PUT', path: one + oneOf(['', '/status']), body }),
    () => patch(oneOf(['merge-patch+json', 'strategic-merge-patch+json']), mutated(kind, {})),
    () => patch(oneOf(['apply-patch+yaml', 'strategic-merge-patch+json']), body),
    () => patch('json-patch+json', [operation(), ...some(oneOf([operation, junk]))]),
    () => ({ method: oneOf(['GET', 'DELETE']), path: `${oneOf([all, one])}?${query()}` }),
    () => ({ method: 'DELETE', path: one, body: mutated('DeleteOptions', {}) }),
    () => ({
      method: oneOf(METHODS),
      path: `${oneOf([all, one, `${one}/${oneOf(SUBRESOURCES)}`])}?${query()}`,
      headers: Object.fromEntries(some(() => [oneOf(HEADERS), word()])),
      body: oneOf([junk(), body, JSON.stringify(body).slice(0, -below(9))]),
    }),
    () => ({
      method: oneOf(METHODS),
      path: one
        .split('/')
        .toSpliced(1 + below(7), below(8), ...some(word))
        .join('/'),
      body: junk(),
    }),
  ])();
}

const empty = new KubeCluster({ cluster: { nodes: 1, etcd: { members: 1 } }, ready: 4 });
const watched = { cluster: empty.spec, parts: partsFor(empty.spec), cuts: [] };

test.each(KINDS)('fuzzed bodies, paths and patches of $kind', (kind) => {
  [stream, draws] = [kind.kind, 0];
  const rich = richOf(kind);
  const all = pathOf(kind, kind.isNamespaced ? { namespace: 'default' } : {});
  const holding = empty.fork();
  holding.ask('POST', all, rich);
  holding.for(0.1);
  const wrong: string[] = [];
  for (let n = 0; n < REQUESTS / KINDS.length; n += 1) {
    const ask = drawn(kind, all, rich);
    const cluster = (ask.method === 'POST' && ask.path === all ? empty : holding).fork();
    try {
      const { code, body } = cluster.ask(ask.method, ask.path, ask.body, ask.headers);
      // A path that nobody serves, and a group without a user, are refused in plain text by the real one, too.
      if (code >= 400 && !/^404 page not found|without impersonating a user/.test(String(body)))
        expect(body as Status).toMatchObject({ kind: 'Status', code });
      if (code >= 400 || ask.method === 'GET') continue;
      cluster.for(0.1);
      cluster.ask('GET', all, undefined, TABLE);
      observe(cluster.world, cluster.world.at, () => undefined, watched);
    } catch (error) {
      const where = (error as Error).stack?.split('\n', 3).join(' ');
      wrong.push(`${where}: ${JSON.stringify(ask)}`);
    }
  }
  expect(wrong).toEqual([]);
  expect(Object.keys(Object.prototype)).toEqual([]);
});
