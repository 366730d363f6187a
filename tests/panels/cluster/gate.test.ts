import { describe, expect, test } from 'vitest';
import type { Action } from '../../../src/actions/registry';
import { sharesOf } from '../../../src/app/lesson/room';
import { castOf, gateOf } from '../../../src/components/apiserver/gateScenery';
import { layoutGate, scaleIn } from '../../../src/components/apiserver/page/gate/gateLayout';
import {
  decisionsOf,
  partingOf,
  texts,
} from '../../../src/components/apiserver/page/gate/gateTexts';
import { draftOf, requestOf } from '../../../src/components/apiserver/page/gate/WhatIfForm';
import {
  type Passage,
  type PipelineAsk,
  pipelineOf,
} from '../../../src/components/apiserver/passages';
import type { Moment } from '../../../src/components/contract';
import type { History } from '../../../src/player/history';
import { resolveMoment } from '../../../src/player/lesson';
import { SHIPPED, told } from '../../scenario/shipped';

const [rejected, options] = ['rejected', 'options'].map(
  (id) => told(SHIPPED.find((one) => one.id === id) ?? expect.fail(id), 42).history,
) as [History, History];

function momentOf(history: History, seconds: number): Moment {
  const at = seconds * 1e6;
  const step = history.stepAt(at);
  return { history, at, step, world: history.worldAt(step) };
}

/** The end of a run in which each of these is done, three seconds after the other. */
function doing(history: History, ...done: readonly Action[]): Moment {
  const actions = done.map((action, i) => ({ at: (26 + 3 * i) * 1e6, action }));
  const end = 26 + 3 * done.length;
  const branch = history.fork({ ...history.input, actions, now: end * 1e6 }, 26e6);
  branch.complete();
  return momentOf(branch, end);
}

const deedsOf = ({ input }: History) =>
  input.scenario.closing?.deeds.flatMap(({ actions }) => actions) ?? [];
const ask = (moment: Moment, more: Partial<PipelineAsk> = {}) =>
  pipelineOf(moment, { request: '', among: 'all', search: '', option: '', ...more });
const stepOf = (passage: Passage | null, name: string) =>
  passage?.steps.find(({ stage }) => stage === name);

/** The stations' first letters (passed, idle, stopped, ahead), and all that is written. */
function picture(moment: Moment, next: { moment: Moment; share: number } | null = null) {
  const size = { width: 1366, height: 528 };
  const show = new Set(['stations', 'request', 'rights', 'quota', 'names', 'filled']);
  const gate = (at: Moment) => gateOf(at) ?? expect.fail('no server');
  const { things } = layoutGate({
    ...{ size, show, ever: show, selection: null, texts: texts.en },
    room: sharesOf(size, 'below').room,
    gate: gate(moment),
    next: next && { gate: gate(next.moment), share: next.share },
  });
  return {
    fates: things.map(({ look }) => /is-(.)/.exec(look)?.[1] ?? '').join(''),
    said: things.flatMap(({ words }) => words.map(({ text }) => text)).join(' '),
  };
}

describe('the five stations', () => {
  test.each([
    [10.5, 'saaaaa', '401 Unauthorized'],
    [11.5, 'psaaaa', 'User "Bob" cannot create'],
    [12.5, 'pppsaa', 'quota: 1 of 1 pods'],
    [13.5, 'ppppsa', 'exceeded quota: q'],
    [15.5, 'ppppps', '409 AlreadyExists'],
    [16.5, 'pppppp', '201 Created'],
  ])('stand at %d s as %s', (seconds, fates, said) => {
    expect(picture(momentOf(rejected, seconds))).toEqual({
      fates,
      said: expect.stringContaining(said),
    });
  });

  test('tell nothing before the request has come to them', () => {
    const [sent, moment] = [momentOf(rejected, 13), momentOf(rejected, 13.5)];
    expect(picture(sent).fates).toBe('aaaaaa');
    expect(picture(sent, { moment, share: 0.6 })).toEqual({
      fates: 'ppaaaa',
      said: expect.not.stringContaining('403'),
    });
  });

  test('show what was stored, and what a plugin has set', () => {
    const stop = rejected.input.scenario.lesson.at(-2)?.stop ?? expect.fail('no step');
    expect(
      picture(momentOf(rejected, (resolveMoment(rejected, stop)?.at ?? 0) / 1e6)).said,
    ).toMatch(/2 of 5 pods .* stored: shop, web .* serviceAccountName: default/);
    expect(picture(momentOf(options, 25.5)).said).toContain('imagePullPolicy: Always');
  });

  test.each([
    [652, 170],
    [976, 400],
    [358, 340],
  ])('stay in a room of %i by %i', (width, height) => {
    for (const [layer, seconds] of [
      ['switches', 5.5],
      ['anonymous-auth', 5.5],
      ['allow-privileged', 5.5],
    ] as const) {
      const show = new Set(['stations', 'request', layer]);
      const scale = scaleIn({ x: 0, y: 0, width, height }, show);
      const room = { x: 0, y: 0, width: width / scale, height: height / scale };
      const { things } = layoutGate({
        ...{ size: room, room, show, ever: show, selection: null, next: null, texts: texts.en },
        gate: gateOf(momentOf(options, seconds)) ?? expect.fail('no server'),
      });
      expect(things.filter((one) => one.y + one.height > room.height)).toEqual([]);
      expect(things.map((one) => one.layer)).toContain(layer);
    }
  });

  test('do not tell Bob which secret exists', () => {
    expect(deedsOf(rejected).map((deed) => picture(doing(rejected, deed)).fates)).toEqual([
      'psaaaa',
      'psaaaa',
      'ppiiis',
    ]);
  });

  test('show what a browser does with the answer', () => {
    expect(picture(momentOf(options, 17.5)).said).toContain(texts.en.hidden);
    expect(picture(momentOf(options, 21.5)).said).toContain(texts.en.handed);
  });

  test('say why a server does not start, until it does', () => {
    const deeds = deedsOf(options);
    expect(picture(doing(options, ...deeds.slice(0, 1))).said).toContain(
      'plugin "Magic" is unknown',
    );
    expect(gateOf(doing(options, ...deeds))).toMatchObject({
      state: 'serving',
      failure: '',
      turned: ['enable-admission-plugins'],
    });
  });
});

describe('the pipeline', () => {
  test('names user, level, binding and plugin, and who has changed what', () => {
    const { passage } = ask(momentOf(rejected, 13.5));
    expect(stepOf(passage, 'authentication')?.facts).toContain('user: Ann');
    expect(stepOf(passage, 'fairness')?.facts.join()).toContain('global-default');
    expect(stepOf(passage, 'authorization')?.facts[0]).toContain('RoleBinding "ann/team"');
    expect(stepOf(passage, 'mutation')?.changes).toContainEqual({
      by: 'Priority',
      lines: expect.arrayContaining(['+ spec.priority: 0']),
    });
    expect(stepOf(passage, 'admission')).toMatchObject({
      fate: 'stopped',
      facts: ['plugin: ResourceQuota'],
    });
    expect(passage?.answer?.verbatim).toContain('"kind": "Status"');
  });

  test('finds refusals and the requests of others, and none of the future', () => {
    const moment = momentOf(rejected, 12.5);
    expect(
      ask(moment, { among: 'refused', search: 'create pods' }).requests.map(({ code }) => code),
    ).toEqual([422, 403, 401]);
    expect(ask(moment, { search: 'web/binding' }).passage?.user).toBe('system:kube-scheduler');
  });

  test.each([
    ['--disable-admission-plugins=ResourceQuota', 403, 409, rejected, 13.5],
    ['--token-auth-file=', 201, 401, rejected, 16.5],
    ['--allow-privileged=true', 422, 201, options, 5.5],
    // The line that was written meanwhile stays unread.
    ['--allow-privileged=false', 401, 401, options, 12.5],
  ])('with %s, %i would have been %i', (option, was, would, history, seconds) => {
    const { passage, variant } = ask(momentOf(history, seconds), { option });
    expect([passage?.answer?.code, variant?.answer?.code]).toEqual([was, would]);
  });

  test.each([
    [{ who: 'admin', what: 'privileged', name: 'tool' }, options, 5],
    [{ who: 'wrong' }, rejected, 10.5],
    [{ who: 'token bob-9c1', what: 'pod', name: 'web', namespace: 'team' }, rejected, 11.5],
    [{ what: 'invalid' }, rejected, 12],
  ])('fills the form from the request, even one on its way: %j', (draft, history, seconds) => {
    const moment = momentOf(history, seconds);
    expect(draftOf(ask(moment).passage, castOf(moment))).toMatchObject(draft);
  });

  test.each([
    ['--allow-privileged=true', 'validation', /now accepts/, options, 5.5],
    ['--authorization-mode=AlwaysDeny', 'authorization', /^No diff.*system:masters/, options, 5.5],
    ['--authorization-mode=AlwaysAllow', 'authentication', /anonymous access off/, options, 17.5],
    ['--authorization-mode=AlwaysAllow', 'authorization', /every known user/, rejected, 11.5],
    ['--authorization-mode=AlwaysAllow', 'authentication', /never comes/, rejected, 10.5],
    ['--anonymous-auth=false', 'authentication', /^No diff/, rejected, 16.5],
    ['--disable-admission-plugins=ResourceQuota', 'admission', /Quota no longer/, rejected, 13.5],
    ['--enable-admission-plugins=NodeRestriction', 'mutation', /Images no longer/, options, 25.5],
  ])('with %s opens %s and says %s', (option, stage, cause, history, seconds) => {
    expect(partingOf(ask(momentOf(history, seconds), { option }), texts.en)).toEqual({
      stage,
      cause: expect.stringMatching(cause),
    });
  });

  test('says that the server is down, with a connection and without one', () => {
    const names = ['one', 'two'];
    const { history } = doing(
      options,
      { do: 'crash', target: 'apiserver', signal: 'KILL' },
      ...names.map((name) =>
        requestOf({ verb: 'get', what: 'pod', name, namespace: 'a' }, undefined),
      ),
    );
    for (const [i, name] of names.entries()) {
      const moment = momentOf(history as History, 29.2 + 3 * i);
      expect(ask(moment)).toMatchObject({
        passage: {
          name,
          loss: { isDown: true, error: expect.stringMatching(/connection refused/) },
        },
        options: [],
      });
      expect(picture(moment).said).toContain(texts.en.isDown);
    }
  });

  test('names users, never tokens, and says which right is missing', () => {
    const wish = { verb: 'list', what: 'pod', name: '', namespace: 'default' } as const;
    const sent = [{ token: 'a.b.c' }, { token: 'bob-9c1' }, { as: 'eve' }].map((by) =>
      requestOf(wish, by),
    );
    const { requests, passage } = ask(doing(rejected, ...sent), { among: 'mine' });
    expect(requests.slice(0, 3).map(({ who }) => who)).toEqual(['eve (--as)', 'Bob', '']);
    expect(passage && decisionsOf(passage, texts.en)).toEqual([
      expect.stringMatching(/^Node: no opinion/),
      'RBAC: no binding gives eve list on pods in default.',
    ]);
  });

  test('offers only options with which a server starts and answers', () => {
    const moment = momentOf(rejected, 16.5);
    for (const option of ask(moment).options)
      expect(ask(moment, { option }).variant?.answer?.code, option).toBeGreaterThan(0);
  });

  test('takes every request that the form can write', () => {
    const place = { name: 'test', namespace: 'default' };
    const sent = [
      ...(['invalid', 'privileged', 'deployment', 'secret', 'configmap'] as const).map((what) => ({
        what,
        verb: 'create' as const,
      })),
      ...(['get', 'list', 'patch', 'delete'] as const).map((verb) => ({
        verb,
        what: 'secret' as const,
      })),
    ].map((wish) => requestOf({ ...place, ...wish }, undefined));
    const { requests } = ask(doing(rejected, ...sent), { among: 'mine' });
    expect(
      requests
        .slice(0, sent.length)
        .map(({ code }) => code)
        .reverse(),
    ).toEqual([422, 201, 201, 201, 201, 200, 200, 200, 200]);
  });
});
