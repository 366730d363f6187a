/** The rules for a lesson's dial, a lab's revision and a level's section, on made-up documents. */

import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import { checkControls } from '../../../../src/scenario/experiments/checkControls';
import {
  buildExperimentDocument,
  normalizeControl,
} from '../../../../src/scenario/experiments/readExperiment';
import { getStartSetting } from '../../../../src/scenario/experiments/settings';
import { fillDocument } from '../../../../src/scenario/experiments/template';
import type { RawExperiment } from '../../../../src/scenario/format/experimentSchema';
import { takeoverSchema } from '../../../../src/scenario/format/levelSchema';
import type { Experiment } from '../../../../src/scenario/format/types';
import { computeRevision, toStoredRevision } from '../../../../src/scenario/saved-work/revisions';
import { partial } from '../../../support/partial';

type DialControl = RawExperiment['controls'][number];

describe('a dial', () => {
  const [N, R] = ['n', 'r'].map((name) => `\${${name}}`);
  const createDial = (second: Partial<DialControl>) =>
    partial<Experiment>({
      controls: [
        { name: 'n', values: [2, 3], start: 3 },
        { name: 'r', values: [1, 2, 3], start: 1, atMost: 'n', ...second },
      ].map((control) => normalizeControl({ label: { en: '', ko: '' }, ...control })),
      document: { nodes: N, list: [{ text: `${R} of ${N}, ${R}` }], other: 5 },
    });

  test('fills in its values, and keeps the type of one that stands alone', () => {
    const dial = createDial({});
    expect(fillDocument(dial, getStartSetting(dial))).toEqual({
      nodes: 3,
      list: [{ text: '1 of 3, 1' }],
      other: 5,
    });
  });

  test.each<[Partial<DialControl>, string[]]>([
    [{ values: [2, 3], start: 3 }, []],
    [{ name: 'n' }, ['two controls are named n']],
    [{ values: [1, 1], atMost: undefined }, ['a value appears twice']],
    [{ values: [1, 4], start: 4 }, ['this control can exceed n']],
    [{ values: [3, 4], start: 3 }, ['this control can exceed n']],
    [{ values: ['a'], start: 'a' }, ['only numbers can be compared']],
    [{ atMost: 'r' }, ['there is no earlier control r']],
  ])('whose second control has %j has the mistakes %j', (control, messages) => {
    expect(checkControls(createDial(control)).map(({ message }) => message)).toEqual(messages);
  });

  test("runs on its lesson's cluster and release, but with its own timeline", () => {
    const lesson = { kubeVersion: '1.33', cluster: { a: 1, b: 1 }, objects: [1], timeline: [1] };
    const build = (dial: object) =>
      buildExperimentDocument(lesson, { until: 9, ...dial }, ['last']);
    expect(build({ cluster: { b: 2 } })).toMatchObject({
      kubeVersion: '1.33',
      cluster: { a: 1, b: 2 },
      objects: [1],
      timeline: [],
      lesson: [{ stop: 9, show: ['last'] }],
    });
    expect(build({ objects: [2], stop: 5, show: ['own'] })).toMatchObject({
      objects: [2],
      until: 9,
      lesson: [{ stop: 5, show: ['own'] }],
    });
  });
});

describe('a revision', () => {
  const LAB = { goals: [{ id: 'a' }], variants: [{}], takeover: {}, parts: [{}] };
  const getRevision = (fields: object, lab: object) =>
    computeRevision({ cluster: { nodes: 1 }, ...fields, lab: { ...LAB, ...lab } });

  test.each([
    [{ metadata: { title: 'A' }, engine: 99, panels: [] }, {}, false],
    [{ cluster: { nodes: 1, title: { en: 'A' } } }, {}, false],
    [{}, { hints: ['a'], wrong: [], goals: [{ id: 'a', because: 'b' }] }, false],
    [{}, { variants: [{ cause: 'a' }], takeover: { dials: [] } }, false],
    [{ cluster: { nodes: 2 } }, {}, true],
    [{ timeline: [] }, {}, true],
    [{}, { solution: ['ls'] }, true],
    [{}, { goals: [{ id: 'b' }] }, true],
    [{}, { variants: [{ variables: {} }] }, true],
    [{}, { takeover: { until: '1s' } }, true],
    [{}, { parts: [{ foreground: { text: 'ls' } }] }, true],
  ])('with %j, and %j in the lab, is a new one: %s', (fields, lab, isNew) => {
    expect(getRevision(fields, lab) !== getRevision({}, {})).toBe(isNew);
  });

  test('is stored whole for a lab, and without the lesson for a starting cluster', () => {
    const lesson = { cluster: {}, lesson: [], figure: 'ring' };
    expect(toStoredRevision(lesson).document).toEqual({ cluster: {} });
    expect(toStoredRevision({ ...lesson, lab: {} }).document).toEqual({ ...lesson, lab: {} });
  });
});

describe("a level's section", () => {
  const withDials = (count: number, valueCount: number) => ({
    dials: Array(count).fill({ variable: 'a', label: 'A', values: Array(valueCount).fill(1) }),
  });

  test.each([
    ['two dials of twelve values', withDials(2, 12), true],
    ['a dial of two values', withDials(1, 2), true],
    ['three dials', withDials(3, 2), false],
    ['a dial of one value', withDials(1, 1), false],
    ['a dial of thirteen values', withDials(1, 13), false],
    ['no process', { processes: [] }, false],
    ['a process without its kind', { processes: ['e3'] }, false],
    ['no decision', { decisions: [] }, false],
  ])('is accepted or refused with %s', (_, fields, isValid) => {
    const section = { role: 'member', processes: ['etcd/e3'], decisions: ['vote'], ...fields };
    expect(v.safeParse(takeoverSchema, section).success).toBe(isValid);
  });
});
