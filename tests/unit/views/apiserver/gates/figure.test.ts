import { describe, expect, test } from 'vitest';
import type { Action } from '../../../../../src/actions/registry';
import type { History } from '../../../../../src/player/history';
import { resolveMoment } from '../../../../../src/player/moments';
import {
  buildGateView,
  getRequestChoices,
} from '../../../../../src/sim/cluster/inspection/apiserver/gateView';
import {
  type PipelineQuery,
  queryPipeline,
} from '../../../../../src/sim/cluster/inspection/apiserver/requestTraces';
import type { RequestTrace } from '../../../../../src/sim/cluster/inspection/apiserver/traceBuilder';
import type { QueryContext } from '../../../../../src/sim/kube/contract/contract';
import {
  advanceRequest,
  fitGatesFigure,
} from '../../../../../src/views/apiserver/gates/ApiServerGatesFigure';
import { describeTracedRequest } from '../../../../../src/views/apiserver/gates/gatesRequest';
import { layoutGatesFigure } from '../../../../../src/views/apiserver/gates/layoutGatesFigure';
import {
  describeAuthorizerDecisions,
  findDivergence,
  requestDetailsTexts,
} from '../../../../../src/views/apiserver/request-details/requestDetailsTexts';
import {
  buildRequestAction,
  createRequestDraft,
} from '../../../../../src/views/apiserver/request-details/WhatIfForm';
import { getButtons, readButtonLesson } from '../../../../support/buttonLessons';
import { getCachedRun, SHIPPED } from '../../../scenario/shipped/shipped';

// The earlier edition's run has a request that ends at each stage.
const rejected = getCachedRun(readButtonLesson('rejected'), 42).history;
const options = getCachedRun(
  SHIPPED.find(({ id }) => id === 'options'),
  42,
).history;

function getMoment(history: History, seconds: number): QueryContext {
  const at = seconds * 1e6;
  const eventCount = history.getEventCountAt(at);
  return { history, at, eventCount, world: history.worldAt(eventCount) };
}

/** Performs the actions three seconds apart on a branch, and returns the end of that branch. */
function runActions(history: History, ...done: readonly Action[]): QueryContext {
  const actions = done.map((action, i) => ({ at: (26 + 3 * i) * 1e6, action }));
  const end = 26 + 3 * done.length;
  const branch = history.fork({ ...history.input, actions, now: end * 1e6 }, 26e6);
  branch.complete();
  return getMoment(branch, end);
}

const getSummaryActions = ({ input }: History) =>
  getButtons(input.scenario.id).flatMap(({ actions }) => actions);
const ask = (moment: QueryContext, more: Partial<PipelineQuery> = {}) =>
  queryPipeline(moment, { request: '', among: 'all', search: '', option: '', ...more });
const findStep = (passage: RequestTrace | null, name: string) =>
  passage?.steps.find(({ stage }) => stage === name);

/** Returns the first letter of each gate's state (open, refused, ahead) and all the text. */
function layoutPicture(
  moment: QueryContext,
  next: { moment: QueryContext; share: number } | null = null,
) {
  const show = new Set(['stations', 'request', 'rights', 'quota', 'names', 'filled']);
  const gate = (at: QueryContext) => buildGateView(at) ?? expect.fail('no server');
  const { marks } = layoutGatesFigure({
    ...{ width: 900, height: 480, show, lang: 'en', selection: null },
    gate: gate(moment),
    ...advanceRequest(gate(moment).trace, next && gate(next.moment).trace, next?.share ?? 0),
  });
  return {
    fates: marks.map(({ state = '' }) => state.slice(0, 1)).join(''),
    said: marks.flatMap(({ texts = [] }) => texts.map(({ text }) => text)).join(' '),
  };
}

describe('the stages', () => {
  test.each([
    [10.5, 'raaaa', '401 Unauthorized'],
    [11.5, 'oraaa', 'User "Bob" cannot create'],
    [12.5, 'ooora', 'quota: 1 of 1 pods'],
    [13.5, 'oooor', 'exceeded quota: q'],
    [15.5, 'ooooo', '409 AlreadyExists'],
    [16.5, 'ooooo', '201 Created'],
  ])('at %d s are %s', (seconds, fates, said) => {
    expect(layoutPicture(getMoment(rejected, seconds))).toEqual({
      fates,
      said: expect.stringContaining(said),
    });
  });

  test('show no result before the request has reached them', () => {
    const [sent, moment] = [getMoment(rejected, 13), getMoment(rejected, 13.5)];
    expect(layoutPicture(sent).fates).toBe('aaaaa');
    expect(layoutPicture(sent, { moment, share: 0.5 })).toEqual({
      fates: 'ooaaa',
      said: expect.not.stringContaining('403'),
    });
  });

  test('show what was stored, and what a plugin has set', () => {
    const stop = rejected.input.scenario.lesson.at(-2)?.stop ?? expect.fail('no step');
    expect(
      layoutPicture(getMoment(rejected, (resolveMoment(rejected, stop)?.at ?? 0) / 1e6)).said,
    ).toMatch(/2 of 5 pods .* stored: shop, web .* serviceAccountName: default ServiceAccount/);
    expect(layoutPicture(getMoment(options, 25.5)).said).toContain('imagePullPolicy: Always');
  });

  test.each([
    [652, 170],
    [976, 400],
    [358, 340],
  ])('fit in %i by %i', (width, height) => {
    for (const [layer, seconds] of [
      ['switches', 5.5],
      ['anonymous-auth', 5.5],
      ['allow-privileged', 5.5],
    ] as const) {
      const show = new Set(['stations', 'request', layer]);
      const bounds = { x: 0, y: 0, width, height };
      const gate = buildGateView(getMoment(options, seconds)) ?? expect.fail('no server');
      const { marks: canvas } = fitGatesFigure(
        { gate, show, trace: gate.trace, lang: 'en', selection: null },
        { size: bounds, bounds },
      );
      expect(
        canvas.marks.filter((item) => item.y < 0 || item.y + item.height > canvas.height),
      ).toEqual([]);
      expect(canvas.marks.map((item) => item.layer)).toContain(layer);
    }
  });

  test.each([
    [5.5, 'allow-privileged', 'privileged: true'],
    [21.9, 'cors-allowed-origins', 'The browser hides this response'],
    [21.5, 'cors-allowed-origins', 'The browser hands this response'],
    [25.5, 'enable-admission-plugins', 'imagePullPolicy: Always'],
  ])('keep at %d s, beside --%s, "%s" on a phone of any height', (seconds, flag, line) => {
    const gate = buildGateView(getMoment(options, seconds)) ?? expect.fail('no server');
    const show = new Set(['stations', 'request', 'filled', flag]);
    for (const height of [300, 320, 330, 345]) {
      const bounds = { x: 0, y: 0, width: 370, height };
      const { marks: canvas } = fitGatesFigure(
        { gate, show, trace: gate.trace, lang: 'en', selection: null },
        { size: bounds, bounds },
      );
      const lines = canvas.marks.flatMap(({ texts = [] }) => texts.map(({ text }) => text));
      expect(lines.join(' '), `${height} px`).toContain(line);
    }
  });

  test.each([
    [12, undefined],
    [12.5, 'Ann, Bob'],
    [16.5, 'Ann'],
  ])('at %d s show the tokens in memory as %s', (seconds, users) => {
    const gate = buildGateView(getMoment(options, seconds));
    const { marks } = layoutGatesFigure({
      ...{ width: 900, height: 480, lang: 'en', selection: null },
      ...{ gate, trace: gate.trace, show: new Set(['stations', 'request', 'file']) },
    });
    const lines = marks.flatMap(({ texts = [] }) => texts.map(({ text }) => text));
    expect(/memory: (.*)/.exec(lines.join('\n'))?.[1]).toBe(users);
  });

  test('do not reveal to Bob which Secret exists', () => {
    expect(
      getSummaryActions(rejected).map(
        (action) => layoutPicture(runActions(rejected, action)).fates,
      ),
      // The 404 of a read comes from no gate.
    ).toEqual(['oraaa', 'oraaa', 'ooaaa']);
  });

  function layoutDetails(seconds: number, more = {}) {
    const { trace } = ask(getMoment(rejected, seconds));
    const input = { width: 900, height: 480, lang: 'en', selection: null, show: new Set() };
    return layoutGatesFigure({ ...input, trace, gate: null, canGrow: true, ...more }).marks;
  }

  test.each([
    [10.5, 'raaaa', ['gate/authentication']],
    [12.5, 'ooora', ['gate/validation']],
    [15.5, 'ooooo', []],
  ])('at %d s are %s in the details, with the evidence of %j', (seconds, fates, chosen) => {
    const marks = layoutDetails(seconds);
    expect(marks.map(({ state = '' }) => state.slice(0, 1)).join('')).toBe(fates);
    const marked = marks.filter(({ key, body }) => key.startsWith('gate/') && body?.fill);
    expect(marked.map(({ key }) => key)).toEqual(chosen);
  });

  test('fit the details with shortened evidence, until all fields are asked for', () => {
    const getBottom = (showsAllFields: boolean) => {
      const marks = layoutDetails(16.5, { height: 326, showsAllFields });
      return Math.max(...marks.map(({ y, height }) => y + height));
    };
    expect(getBottom(false)).toBeLessThanOrEqual(326);
    expect(getBottom(true)).toBeGreaterThan(326);
  });

  test('that have no gate are listed on request, and a row selects its evidence', () => {
    const marks = layoutDetails(13.5, { showsAllStages: true, selection: 'station-fairness' });
    const find = (entity: string) => marks.find(({ target }) => target?.entity === entity);
    expect(find('station-fairness')?.texts[0].text).toMatch(/^Priority and fairness: /);
    expect(find('evidence')?.texts[0].text).toBe('Priority and fairness');
  });

  test('end at etcd, which refuses a name that is taken and stores the next', () => {
    const getStore = (seconds: number) => {
      const gate = buildGateView(getMoment(rejected, seconds));
      const input = { width: 900, height: 480, lang: 'en', selection: null, show: new Set() };
      const { marks } = layoutGatesFigure({ ...input, gate, trace: gate.trace });
      const { className, parts, target } = marks.find(({ key }) => key === 'store');
      return [className.match(/tone-(\w+)/)[1], parts[0].fill === 'tone', target.entity];
    };
    expect([13.5, 15.5, 16.5].map(getStore)).toEqual([
      ['etcd', false, 'station-storage'],
      ['fail', false, 'station-storage'],
      ['etcd', true, 'station-storage'],
    ]);
  });

  test('show the field that a question is about, also on a phone', () => {
    const gate = buildGateView(getMoment(rejected, 12));
    const show = new Set(['stations', 'request', 'rights', 'quota']);
    for (const width of [350, 780]) {
      const input = { width, height: 330, lang: 'en', selection: null, show };
      const { marks } = layoutGatesFigure({ ...input, gate, trace: gate.trace });
      expect(marks.flatMap(({ texts = [] }) => texts.map(({ text }) => text)).join()).toContain(
        '80000',
      );
    }
  });

  test('show what a browser does with the response', () => {
    expect(layoutPicture(getMoment(options, 21.9)).said).toContain(
      requestDetailsTexts.en.corsBlocked,
    );
    expect(layoutPicture(getMoment(options, 21.5)).said).toContain(
      requestDetailsTexts.en.corsAllowed,
    );
  });

  test('say why a server does not start, until it does', () => {
    const actions = getSummaryActions(options).slice(0, 1);
    expect(layoutPicture(runActions(options, ...actions)).said).toContain(
      'plugin "Magic" is unknown',
    );
    const fix = { do: 'flags', set: { 'enable-admission-plugins': 'NodeRestriction' } } as const;
    expect(buildGateView(runActions(options, ...actions, fix))).toMatchObject({
      state: 'serving',
      failure: '',
      changedFlags: ['enable-admission-plugins'],
    });
  });
});

test('the bindings are drawn between their subjects and roles, and a Role without one alone', () => {
  const { history } = getCachedRun(SHIPPED.find(({ id }) => id === 'rbac') ?? expect.fail(), 42);
  const getRows = (seconds: number) =>
    buildGateView(getMoment(history, seconds))?.grants.map(({ subject, binding, role }) =>
      [subject?.name, binding?.kind, role?.kind, role?.detail].join('|'),
    );
  expect(getRows(11.5)).toEqual([]);
  expect(getRows(13.5)).toEqual(['||Role|get,list pods']);
  expect(getRows(21.5)).toEqual([
    'monitor|RoleBinding|Role|get,list pods',
    'monitor|ClusterRoleBinding|ClusterRole|list nodes',
  ]);
  expect(layoutPicture(getMoment(history, 21.5)).said).toMatch(/200 OK .* monitor \(--as\)/);
});

describe('the pipeline', () => {
  test('names the user, priority level, binding and plugin, and which plugin changed what', () => {
    const { trace } = ask(getMoment(rejected, 13.5));
    expect(findStep(trace, 'authentication')?.facts).toContain('user: Ann');
    expect(findStep(trace, 'fairness')?.facts.join()).toContain('global-default');
    expect(findStep(trace, 'authorization')?.facts[0]).toContain('RoleBinding "ann/team"');
    expect(findStep(trace, 'mutation')?.changes).toContainEqual({
      by: 'Priority',
      object: expect.objectContaining({ spec: expect.objectContaining({ priority: 0 }) }),
    });
    expect(findStep(trace, 'admission')).toMatchObject({
      outcome: 'stopped',
      facts: ['plugin: ResourceQuota'],
    });
    expect(trace?.response?.verbatim).toContain('"kind": "Status"');
  });

  test('finds rejected requests and those of other users, but no future ones', () => {
    const moment = getMoment(rejected, 12.5);
    expect(
      ask(moment, { among: 'refused', search: 'create pods' }).requests.map(({ code }) => code),
    ).toEqual([422, 403, 401]);
    expect(ask(moment, { search: 'web/binding' }).trace?.user).toBe('system:kube-scheduler');
  });

  test.each([
    ['--disable-admission-plugins=ResourceQuota', 403, 409, rejected, 13.5],
    ['--token-auth-file=', 201, 401, rejected, 16.5],
    ['--allow-privileged=true', 422, 201, options, 5.5],
    // The token that was removed meanwhile still works, so the pod reaches validation.
    ['--allow-privileged=false', 403, 422, options, 12.5],
  ])('with %s, %i would have been %i', (option, was, would, history, seconds) => {
    const { trace, variant } = ask(getMoment(history, seconds), { option });
    expect([trace?.response?.code, variant?.response?.code]).toEqual([was, would]);
  });

  test.each([
    [{ who: 'admin', what: 'privileged', name: 'tool' }, options, 5],
    [{ who: 'wrong' }, rejected, 10.5],
    [{ who: 'token bob-9c1', what: 'pod', name: 'web', namespace: 'team' }, rejected, 11.5],
    [{ what: 'invalid' }, rejected, 12],
  ])('fills the form from the request, even one in flight: %j', (draft, history, seconds) => {
    const moment = getMoment(history, seconds);
    expect(createRequestDraft(ask(moment).trace, getRequestChoices(moment))).toMatchObject(draft);
  });

  test.each([
    ['--allow-privileged=true', 'validation', /now accepts/, options, 5.5],
    ['--authorization-mode=AlwaysDeny', 'authorization', /^No diff.*system:masters/, options, 5.5],
    ['--authorization-mode=AlwaysAllow', 'authentication', /anonymous access off/, options, 21.9],
    ['--authorization-mode=AlwaysAllow', 'authorization', /every known user/, rejected, 11.5],
    ['--authorization-mode=AlwaysAllow', 'authentication', /never reaches/, rejected, 10.5],
    ['--anonymous-auth=false', 'authentication', /^No diff/, rejected, 16.5],
    ['--disable-admission-plugins=ResourceQuota', 'admission', /Quota no longer/, rejected, 13.5],
    ['--enable-admission-plugins=NodeRestriction', 'mutation', /Images no longer/, options, 25.5],
  ])('with %s opens %s and says %s', (option, stage, cause, history, seconds) => {
    expect(
      findDivergence(ask(getMoment(history, seconds), { option }), requestDetailsTexts.en),
    ).toEqual({
      stage,
      cause: expect.stringMatching(cause),
    });
  });

  test('says that the server is down, with a connection and without one', () => {
    const names = ['one', 'two'];
    const { history } = runActions(
      options,
      { do: 'crash', target: 'apiserver', signal: 'KILL' },
      ...names.map((name) =>
        buildRequestAction({ verb: 'get', what: 'pod', name, namespace: 'a' }, undefined),
      ),
    );
    for (const [i, name] of names.entries()) {
      const moment = getMoment(history as History, 29.2 + 3 * i);
      expect(ask(moment)).toMatchObject({
        trace: {
          name,
          loss: { isDown: true, error: expect.stringMatching(/connection refused/) },
        },
        options: [],
      });
      expect(layoutPicture(moment).said).toContain(requestDetailsTexts.en.isDown);
    }
  });

  test('names users, never tokens, and says which right is missing', () => {
    const formValues = { verb: 'list', what: 'pod', name: '', namespace: 'default' } as const;
    const sent = [{ token: 'a.b.c' }, { token: 'bob-9c1' }, { as: 'eve' }].map((by) =>
      buildRequestAction(formValues, by),
    );
    const { requests, trace } = ask(runActions(rejected, ...sent), { among: 'mine' });
    expect(requests.slice(0, 3).map(({ sender }) => sender)).toEqual(['eve (--as)', 'Bob', '']);
    expect(trace && describeAuthorizerDecisions(trace, requestDetailsTexts.en)).toEqual([
      expect.stringMatching(/^Node: no opinion/),
      'RBAC: no binding gives eve list on pods in default.',
    ]);
  });

  test('offers only options with which a server starts and answers', () => {
    const moment = getMoment(rejected, 16.5);
    for (const option of ask(moment).options)
      expect(ask(moment, { option }).variant?.response?.code, option).toBeGreaterThan(0);
  });

  test('accepts every request that the form can build', () => {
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
    ].map((formValues) => buildRequestAction({ ...place, ...formValues }, undefined));
    const { requests } = ask(runActions(rejected, ...sent), { among: 'mine' });
    expect(
      requests
        .slice(0, sent.length)
        .map(({ code }) => code)
        .reverse(),
    ).toEqual([422, 201, 201, 201, 201, 200, 200, 200, 200]);
  });
});

test('only a read goes around the gates of a write', () => {
  const trace = buildGateView(getMoment(rejected, 16.5)).trace;
  const isRead = (method) =>
    describeTracedRequest({ ...trace, method }, 'Ann', 'en').request.isRead;
  expect(['GET', 'POST', 'DELETE'].map(isRead)).toEqual([true, false, false]);
});
