import { expect, test } from 'vitest';
import {
  isInZone,
  parseCorefile,
  readRewrite,
} from '../../../../../src/sim/nodes/dial/coredns/corefile';

const parse = (text: string) => parseCorefile(text, 'Corefile');

test('a server block gives one zone for each key, with its plugins and their properties', () => {
  const zones = parse(`dns://Example.org.:5353, . { # two zones
  kubernetes cluster.local {
    ttl 30
  }
  forward . tls://1.1.1.1:853 /etc/resolv.conf
}`);
  const plugins = [
    {
      name: 'kubernetes',
      args: ['cluster.local'],
      line: 2,
      block: [{ name: 'ttl', args: ['30'] }],
    },
    { name: 'forward', line: 5, block: [] },
  ];
  expect(zones).toMatchObject([
    { name: 'example.org', port: 5353, plugins },
    { name: '', port: 53, plugins },
  ]);
});

test.each([
  ['. {\n}\n}', "Corefile:3 - Error during parsing: Unexpected '}'"],
  ['. {\n  log\n', "Corefile:2 - Syntax error: Unexpected token 'log', expecting '}'"],
  ['. {\n  lgo\n}', "Corefile:2 - Error during parsing: Unknown directive 'lgo'"],
  [
    '. {\n  kubernetes {\n    tll 3\n  }\n}',
    "Corefile:3 - Error during parsing: unknown property 'tll'",
  ],
  ['. {\n  forward .\n}', "Wrong argument count or unexpected line ending after '.'"],
  ['. {\n  forward . dns.example\n}', 'not an IP address or file: "dns.example"'],
  ['. {\n}\n.:53 {\n}', 'cannot serve dns://.:53 - it is already defined'],
])('%j is rejected', (text, message) => {
  expect(parse(text)).toMatchObject({ message: expect.stringContaining(message) });
});

test('a zone holds its own name and those below it, by whole labels', () => {
  const names = ['cluster.local', 'a.cluster.local', 'mycluster.local'];
  expect(names.map((name) => isInZone(name, 'cluster.local'))).toEqual([true, true, false]);
});

test('only a rewrite of an exact name is read', () => {
  const read = (args: string) =>
    readRewrite({ name: 'rewrite', args: args.split(' '), line: 1, block: [] });
  expect(read('stop name exact A.org. b.org')).toEqual(['a.org', 'b.org']);
  expect(read('name regex a b')).toBeNull();
});
