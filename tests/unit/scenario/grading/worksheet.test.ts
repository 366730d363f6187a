/** Reads Moodle's grading worksheet by its titles, or in another language by its content. */

import { expect, test } from 'vitest';
import { readWorksheet } from '../../../../src/scenario/grading/worksheet';

const read = (...lines: string[]) =>
  readWorksheet(
    lines.map((line) => line.split(';')),
    'grades.csv',
  );

test('an English worksheet gives the maximum, the groups and the locked grades', () => {
  expect(
    read(
      'Identifier;Full name;Group;Grade;Maximum Grade;Grade can be changed;Feedback comments',
      'Participant 7;Ana Kim;Red;;20.00;Yes;',
      'Participant 8;Bo Lee;Blue;;20.00;No;',
    ),
  ).toMatchObject({
    maxGrade: 20,
    hasDecimalComma: false,
    gradeColumn: 3,
    feedbackColumn: 6,
    participants: [
      { id: '7', groups: ['Red'], isLocked: false },
      { id: '8', groups: ['Blue'], isLocked: true },
    ],
  });
});

test.each([
  ['7,50;Ja;-', '7,50;Ja;-', { maxGrade: 7.5, hasDecimalComma: true, gradeColumn: 2 }],
  ['7,50;Ja;-', '8,50;Ja;-', null],
  ['7;Ja;-', '7;Ja;-', null],
  ['7,50;Ja;x', '7,50;Ja;x', null],
])('with unknown titles, rows that end in %s and %s give %j', (first, second, expected) => {
  const worksheet = read('A;B;C;D;E;F', `Person 1;Ana;;${first}`, `Person 2;Bo;;${second}`);
  expect(worksheet).toEqual(expected && expect.objectContaining(expected));
});
