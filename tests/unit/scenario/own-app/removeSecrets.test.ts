import { describe, expect, test } from 'vitest';
import { parse, parseAllDocuments } from 'yaml';
import { readApp } from '../../../../src/scenario/own-app/readApp';
import { removeSecrets } from '../../../../src/scenario/own-app/removeSecrets';
import { removeSecretLiterals } from '../../../../src/scenario/own-app/secretCommands';
import { sortFiles } from '../../../../src/scenario/own-app/sortFiles';
import { findMark } from '../../../support/findMark';
import { FILES_WITH_SECRETS, file, MARK, workload } from './testApps';

const ENCODED = btoa(MARK);
const secret = (fields: string) =>
  `apiVersion: v1\nkind: Secret\nmetadata:\n  name: login\n${fields}\n`;

describe('no value is left', () => {
  const object = { apiVersion: 'v1', kind: 'Secret', metadata: {}, data: { password: ENCODED } };
  test.each(
    Object.entries({
      data: secret(`data:\n  password: ${ENCODED}`),
      stringData: secret(`stringData: { password: ${MARK} }`),
      'a file': secret(`stringData:\n  app.conf: |\n    user = a\n    password = ${MARK}`),
      'a comment after it': secret(`data:\n  password: ${ENCODED} # ${MARK}`),
      'a comment before it': `# password: ${MARK}\n${secret(`data:\n  password: ${ENCODED}`)}`,
      'a comment with an earlier value': `# old: ${MARK}\n${secret('stringData: { password: a }')}`,
      'a comment on an empty value': secret(`stringData:\n  password: "" # ${MARK}`),
      'a Secret that is commented out': `${workload('a')}${secret(`stringData:\n  password: ${MARK}`).replace(/^/gm, '# ')}`,
      'a repeated key': secret(`stringData:\n  password: ${MARK}\n  password: ""`),
      'a Secret without --- before a Deployment':
        secret(`data:\n  password: ${ENCODED}`) + workload('a'),
      'a Secret without --- before a ConfigMap': `${secret(`stringData:\n  password: ${MARK}`)}apiVersion: v1\nkind: ConfigMap\n`,
      'the last applied configuration': secret(
        `  annotations:\n    kubectl.kubernetes.io/last-applied-configuration: '${JSON.stringify(object)}'`,
      ),
      'a misspelled field': secret(`stringdata:\n  password: ${MARK}`),
      'a value outside data': secret(`data:\npassword: ${ENCODED}`),
      'a misspelled kind': secret(`data:\n  password: ${ENCODED}`).replace('Secret', 'secrets'),
      'a syntax error': secret(`stringData:\n  password: "${MARK}\n user: a`),
      'Windows line ends': secret(`stringData:\n  password: ${MARK}`).replaceAll('\n', '\r\n'),
      JSON: JSON.stringify(object),
      'a List': JSON.stringify({ apiVersion: 'v1', kind: 'List', items: [object] }),
      'a SecretList': JSON.stringify({ kind: 'SecretList', items: [{ data: object.data }] }),
      'a kubeconfig among manifests': `${workload('a')}---\nkind: Config\nusers: [{ user: { token: ${MARK} } }]\n`,
    }),
  )('in %s', async (_, text) => {
    expect(await findMark(text, MARK)).not.toBeNull();
    const cleaned = removeSecrets(text);
    expect(await findMark(cleaned, MARK)).toBeNull();
    expect(removeSecrets(cleaned)).toBe(cleaned);
  });
});

test('a Secret keeps its name, type and keys, and stays valid', () => {
  const text = secret(
    `type: kubernetes.io/dockerconfigjson\ndata:\n  .dockerconfigjson: ${ENCODED}\n  empty: ""\n  user: YQ==`,
  );
  expect(parse(removeSecrets(text))).toEqual({
    ...parse(text),
    data: { '.dockerconfigjson': btoa('{"auths":{}}'), empty: '', user: btoa('made-up') },
  });
});

test('a value that is not base64 stays one that the API server rejects', () => {
  expect(parse(removeSecrets(secret('data:\n  password: not base64!'))).data).toEqual({
    password: 'made-up',
  });
});

test('other documents keep their text and their lines', () => {
  const others = `# Mine\n${workload('shop')}---\napiVersion: v1\nkind: ConfigMap\nmetadata: { name: a }\ndata: { greeting: hello }\n`;
  expect(removeSecrets(others)).toBe(others);
  const text = `${secret(`stringData: { a: ${MARK}, b: ${MARK}, c: ${MARK} }`)}---\n${others}`;
  const cleaned = removeSecrets(text);
  expect(cleaned.split('\n').slice(5)).toEqual(text.split('\n').slice(5));
  expect(parseAllDocuments(cleaned).map((document) => document.toJS().kind)).toEqual([
    'Secret',
    'Deployment',
    'ConfigMap',
  ]);
});

test('of a folder, only the manifests are kept', async () => {
  const sorted = sortFiles(FILES_WITH_SECRETS, []);
  expect(sorted.manifests.map(({ name }) => name)).toEqual(['desk/app.yaml', 'desk/secret.yaml']);
  expect(await findMark([sorted, readApp(FILES_WITH_SECRETS, [])], MARK)).toBeNull();
});

test.each(FILES_WITH_SECRETS.slice(2))('$name is not kept when it comes alone', async (alone) => {
  expect(sortFiles([alone], []).manifests).toEqual([]);
});

test('a pasted kubeconfig is not kept', async () => {
  const pasted = file('pasted.yaml', FILES_WITH_SECRETS[2].text);
  expect(await findMark(sortFiles([pasted], []), MARK)).toBeNull();
});

test.each([
  [
    '--from-literal=pw=s3cret --from-literal user=me',
    '--from-literal=pw=made-up --from-literal user=made-up',
  ],
  [`--from-literal=pw='a; b' -n shop`, '--from-literal=pw=made-up -n shop'],
  [
    '--from-literal="pw=a b" \\\n --from-literal=b=2',
    '--from-literal=pw=made-up \\\n --from-literal=b=made-up',
  ],
  ['"--from-literal=pw=a b"', '--from-literal=pw=made-up'],
  [`--from-literal="pw"='a'b`, '--from-literal=pw=made-up'],
  ['--from-literal=pw=$(echo a | tr a b) | cat', '--from-literal=pw=made-up | cat'],
  ['--from-literal \\\n pw=a', '--from-literal \\\n pw=made-up'],
  ['--docker-password=YQ== --docker-username=me', '--docker-password=made-up --docker-username=me'],
  [
    '--from-literal=a=1; k create cm c --from-literal=a=1',
    '--from-literal=a=made-up; k create cm c --from-literal=a=1',
  ],
])('kubectl create secret %s gets made-up values', (flags, expected) => {
  const start = 'kubectl create secret generic login';
  expect(removeSecretLiterals(`${start} ${flags}`)).toBe(`${start} ${expected}`);
});

test.each([
  ['kubectl create -n shop secret generic a --from-literal=pw=VALUE', 'made-up'],
  ['echo $(kubectl create secret generic a --from-literal=pw=VALUE)', 'made-up'],
  ["# it's new\nkubectl create secret generic a --from-literal=pw=VALUE", 'made-up'],
  ['bash -c "kubectl create secret generic a --from-literal=pw=VALUE"', 'made-up'],
  ['kubectl create configmap secret --from-literal=pw=VALUE', 's3cret'],
])('%j has the value %s', (line, value) => {
  expect(removeSecretLiterals(line.replace('VALUE', 's3cret'))).toBe(line.replace('VALUE', value));
});

test('a List whose kind is misspelled is kept, so that its error can be shown', () => {
  const list = file('all.json', JSON.stringify({ apiVersion: 'v1', kind: 'list', items: [] }));
  expect(sortFiles([list], []).manifests).toEqual([list]);
});

const MADE_UP_DATA = `'{"data":{"pw":"${btoa('made-up')}"}}'`;

test.each([
  [`secret a -p '{"stringData":{"pw":"s3cret"}}'`, `secret a -p '{"stringData":{"pw":"made-up"}}'`],
  [`-n shop secrets/a --patch='data: {pw: YQ==}'`, `-n shop secrets/a --patch=${MADE_UP_DATA}`],
  [
    String.raw`secret a -p "{\"data\":{\"pw\":\"$(echo -n "a b" | base64)\"}}" | cat`,
    `secret a -p ${MADE_UP_DATA} | cat`,
  ],
  [`-p'{"data":{"pw":"'$(echo a | base64)'"}}' secret a`, `-p${MADE_UP_DATA} secret a`],
  [
    `secret a --type=json -p='[{"op":"add","path":"/data/pw","value":"YQ=="},{"op":"remove","path":"/data/b"}]'`,
    `secret a --type=json -p='[{"op":"add","path":"/data/pw","value":"${btoa('made-up')}"},{"op":"remove","path":"/data/b"}]'`,
  ],
  [String.raw`secret a -p '{\"pw\":\"s3\"}'`, String.raw`secret a -p '{\"xx\":\"xx\"}'`],
  [`secret a -p '{"data":{"pw":"s3"'`, `secret a -p '{"xxxx":{"xx":"xx"'`],
])('kubectl patch %s gets made-up values', (typed, expected) => {
  expect(removeSecretLiterals(`kubectl patch ${typed}`)).toBe(`kubectl patch ${expected}`);
});

test.each([
  `secret a -p '{"metadata": {"labels": {"tier": "db"}}, "data": {"pw": null}}'`,
  `configmap a -p '{"data":{"greeting":"hello"}}'`,
  `configmap secret -p '{"data":{"greeting":"hello"}}'`,
  `deploy a -n secrets -p '{"spec":{"replicas":2}}'`,
  `deploy a -p '{"metadata":{"annotations":{"a":"a secret word"}}}'`,
])('kubectl patch %s stays as typed', (typed) => {
  expect(removeSecretLiterals(`kubectl patch ${typed}`)).toBe(`kubectl patch ${typed}`);
});

test.each([
  ['a .env file', `# Mine\nUSER=me\n# OLD=${MARK}\nexport KEY="a\n${MARK}\n"\nPW=${MARK}\n`, []],
  ['variables after a manifest', `${workload('a')}---\nPW=${MARK}\n`, ['a']],
  [
    'a script',
    `#!/bin/sh\ndocker login -p ${MARK}\nkubectl apply -f - <<EOF\n${workload('a')}EOF\nkubectl create secret generic b --from-literal=pw=${MARK}\ncat >values.yaml <<EOF\npassword: ${MARK}\nEOF\n`,
    ['a'],
  ],
  ['a script with envsubst', `docker login -p ${MARK}\nenvsubst <<EOF\n${workload('a')}EOF\n`, []],
])('no password is kept of %s', async (_, text, names) => {
  const { manifests } = sortFiles([file('pasted.yaml', text)], []);
  expect(await findMark(manifests, MARK)).toBeNull();
  expect(manifests[0].text.split('\n')).toHaveLength(text.split('\n').length);
  expect(sortFiles(manifests, []).manifests).toEqual(manifests);
  expect(readApp(manifests, []).objects.map((it) => it.manifest.metadata.name)).toEqual(names);
});

test("a ConfigMap's script and variables stay", () => {
  const script = '    A=1\n    kubectl apply -f - <<EOF\n    kind: Pod\n    EOF\n';
  const text = `apiVersion: v1\nkind: ConfigMap\nmetadata: { name: a }\ndata:\n  run.sh: |\n${script}`;
  expect(sortFiles([file('a.yaml', text)], []).manifests).toEqual([file('a.yaml', text)]);
});

test.each([
  ['# Not run yet: ask about Saturdays', true],
  ['# pin: correct horse', false],
  ['# the old one: hunter2', false],
  ['# the old one: admin hunter2', false],
  ['# old password: correct horse battery', false],
])('above a Secret, the comment "%s" stays: %s', (comment, stays) => {
  const secret = 'apiVersion: v1\nkind: Secret\nmetadata: { name: a }\nstringData: { b: s3cr3t }\n';

  expect(removeSecrets(`${comment}\n${secret}`).includes(comment)).toBe(stays);
});

test.each([
  ["export PW='a b'; echo $PW", 'export PW=made-up; echo $PW'],
  ['PGPASSWORD=abc psql', 'PGPASSWORD=made-up psql'],
  [
    'kubectl create secrets generic a --from-literal=b=c',
    'kubectl create secrets generic a --from-literal=b=made-up',
  ],
  ['PW=$(cat file); BYPASS=1', 'PW=$(cat file); BYPASS=1'],
])('the line %s is kept as %s', (line, kept) => {
  expect(removeSecretLiterals(line)).toBe(kept);
});
