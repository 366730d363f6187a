/** Reads Moodle's grading worksheet by its titles, or in another language by its content. */

import { expect, test } from 'vitest';
import { findParticipants, readWorksheet } from '../../../../src/scenario/grading/worksheet';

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

test('a remark above the titles is skipped, and a scale has no maximum', () => {
  expect(
    read('Week 3;Monday', 'Full name;Identifier;Grade;Scale', 'Ana Kim;Participant 7;;Pass, Fail'),
  ).toMatchObject({
    maxGrade: null,
    gradeColumn: 2,
    feedbackColumn: -1,
    participants: [{ id: '7', names: ['Ana Kim', 'Participant'] }],
  });
});

test.each([
  ['a group, whose id is also a number of a participant', '3', 'Team 1 12', ['1', '2']],
  ['a name that fits two groups', '9', 'Team 112', []],
  ['a group that has lost its punctuation', '9', 'RB', ['4']],
  ['an anonymous participant', '2', 'Participant', ['2']],
  ['a name with a user name after it', '2', 'Bo Lee blee', ['2']],
])('the folder of %s', (_, moodleId, name, ids) => {
  const worksheet = read(
    'Identifier;Full name;Group;Grade;Maximum Grade',
    'Participant 1;Ana Kim;Team_1_12;;20.00',
    'Participant 2;Bo Lee;Team_1_12;;20.00',
    'Participant 3;Cy Oh;Team 11/2;;20.00',
    'Participant 4;Di Na;R&B;;20.00',
  );
  const found = findParticipants(worksheet ?? expect.fail('no worksheet'), { moodleId, name }, '');
  expect(found.map(({ id }) => id)).toEqual(ids);
});
