/** The expected answers are those of kube-apiserver 1.34. */

import { expect, test } from 'vitest';
import { BareApi, named, PODS, podWith, TEAM } from '../bareApi';

const boundTo = (kind: string, name: string, uid?: string) => ({
  boundObjectRef: { apiVersion: 'v1', kind, name, ...(uid && { uid }) },
});

test.each<[title: string, account: string, spec: object, code: number]>([
  ['ten minutes', 'default', { expirationSeconds: 600 }, 201],
  ['less than ten minutes', 'default', { expirationSeconds: 599 }, 422],
  ['a missing account', 'other', {}, 404],
  ["another account's pod", 'app', boundTo('Pod', 'p'), 400],
  ['a pod with another UID', 'default', boundTo('Pod', 'p', 'old'), 409],
  ['a missing Secret', 'default', boundTo('Secret', 'p'), 404],
  ['a ConfigMap', 'default', boundTo('ConfigMap', 'p'), 400],
])('a token request for %s gets the status code of the real server', (_, account, spec, code) => {
  const api = new BareApi();
  api.create(`${TEAM}/serviceaccounts`, named('app'));
  api.create(PODS, podWith());
  expect(api.send('POST', `${TEAM}/serviceaccounts/${account}/token`, { spec }).code).toBe(code);
});

test.each<[title: string, groups: string[], allowed: boolean]>([
  ['is not added to system:authenticated', [], false],
  ['has the groups that are given', ['system:authenticated'], true],
])('the user of an access review %s', (_, groups, allowed) => {
  const spec = { user: 'ana', groups, nonResourceAttributes: { verb: 'get', path: '/apis' } };
  expect(
    new BareApi().must('POST', '/apis/authorization.k8s.io/v1/subjectaccessreviews', { spec }),
  ).toMatchObject({ status: { allowed } });
});

test.each<[username: string, group: string | null, groups: string[]]>([
  ['ana', null, ['system:authenticated']],
  [
    'system:serviceaccount:team:app',
    null,
    ['system:serviceaccounts', 'system:serviceaccounts:team', 'system:authenticated'],
  ],
  ['system:serviceaccount:team:app', 'dev', ['dev', 'system:authenticated']],
])('impersonating %s with the group %s gives %j', (username, group, groups) => {
  const headers = { 'impersonate-user': username, ...(group && { 'impersonate-group': group }) };
  const { body } = new BareApi().send(
    'POST',
    '/apis/authentication.k8s.io/v1/selfsubjectreviews',
    {},
    undefined,
    headers,
  );
  expect(body).toMatchObject({ status: { userInfo: { username, groups } } });
});
