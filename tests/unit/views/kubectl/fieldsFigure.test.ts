/** The figure of an object's fields and their managers, drawn from given data. */

import { expect, test } from 'vitest';
import type {
  FieldsView,
  OwnedField,
} from '../../../../src/sim/cluster/inspection/kubectl/fieldsView';
import { sheets } from '../../../../src/views/kubectl/FieldsFigure';
import type { SheetInput } from '../../../../src/viz/SheetFigure';
import { getMark, hasMark, readText, readTone } from '../../../support/drawnMarks';

const createField = (name: string, ...managers: string[]): OwnedField => ({
  path: name,
  name,
  value: '1',
  managers,
});

function draw(response: FieldsView['request']['response'], isNarrow = false) {
  const view = {
    kind: 'fields',
    type: 'Deployment',
    name: 'web',
    stored: [
      createField('image', 'ci'),
      createField('replicas', 'hpa', 'ci'),
      createField('paused'),
    ],
    managers: ['ci', 'hpa'],
    request: {
      id: 'sent',
      operation: 'apply',
      manager: 'ci',
      fields: [createField('replicas')],
      response,
    },
  };
  const instant = { objects: new Map([['fields', view]]) } as unknown as SheetInput['instant'];
  return sheets.layout({ instant, isNarrow, lang: 'en', show: new Set() });
}

test.each([
  [200, 'accepted: 200', 'ink'],
  [400, 'rejected: 400', 'fail'],
  [409, 'rejected: 409', 'fail'],
])('the response %i reads "%s"', (code, text, tone) => {
  const marks = draw({ code, message: '' });
  expect(readText(marks, 'answer sent')).toContain(text);
  expect(readTone(marks, 'sends')).toBe(tone);
});

test('a request in flight has no response yet', () => {
  expect(hasMark(draw(null), 'answer sent')).toBe(false);
});

test('a field is in the same row of the request, the object and the managers', () => {
  const marks = draw(null);
  const { y } = getMark(marks, 'replicas');
  expect(getMark(marks, 'sent replicas').y).toBe(y);
  expect(getMark(marks, 'manager replicas hpa, ci').y).toBe(y);
  expect(hasMark(marks, 'sent image')).toBe(false);
});

test("a field has its first manager's color, and one without a manager is gray", () => {
  const marks = draw(null);
  expect(['sent', 'image', 'replicas', 'paused'].map((key) => readTone(marks, key))).toEqual([
    'w0',
    'w0',
    'w1',
    'muted',
  ]);
  expect(hasMark(marks, 'link paused')).toBe(false);
});

test.each([
  { isNarrow: true, axis: 'y', extent: 'height' },
  { isNarrow: false, axis: 'x', extent: 'width' },
] as const)('the object follows the request along $axis', ({ isNarrow, axis, extent }) => {
  const marks = draw(null, isNarrow);
  const request = getMark(marks, 'sent');
  expect(getMark(marks, 'stored')[axis]).toBeGreaterThan(request[axis] + request[extent]);
});
