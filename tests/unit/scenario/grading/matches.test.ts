import { expect, test } from 'vitest';
import type { LabGrade } from '../../../../src/scenario/grading/grades';
import { flagSharedWork, type Match, matchByName } from '../../../../src/scenario/grading/matches';
import { getStudentCode } from '../../../../src/scenario/grading/personalLab';
import type { Sender } from '../../../../src/scenario/grading/senders';
import type { Submission } from '../../../../src/scenario/grading/submissions';
import { ASSIGNED_LAB, bilingual, gradeRow, labGrade } from './rows';

const commands = (count: number) => ({
  commands: Array(count).fill(bilingual('kubectl get pods')),
});
const answer = (length: number) => ({ answer: 'a'.repeat(length) });

// The first hand-in has seed 1, so a second one with seed 1 is the same student's.
test.each<
  [title: string, first: LabGrade, second: LabGrade, secondSeed: number, noteCount: number]
>([
  ['three equal commands are chance', labGrade('y', commands(3)), labGrade('y', commands(3)), 2, 0],
  ['four equal commands are noted', labGrade('y', commands(4)), labGrade('y', commands(4)), 2, 1],
  ["one's own commands may repeat", labGrade('y', commands(4)), labGrade('y', commands(4)), 1, 0],
  [
    'a command that works for only one of two is noted',
    labGrade('y', commands(1)),
    labGrade('n', commands(1)),
    2,
    1,
  ],
  [
    'a command that fails for both is not',
    labGrade('n', commands(1)),
    labGrade('n', commands(1)),
    2,
    0,
  ],
  [
    "another student's code is noted",
    labGrade('y'),
    labGrade('n', { commands: [bilingual(`get web-${getStudentCode(1)}`)] }),
    2,
    1,
  ],
  [
    'an equal answer of 59 characters is chance',
    labGrade('y', answer(59)),
    labGrade('y', answer(59)),
    2,
    0,
  ],
  ['an equal answer of 60 is noted', labGrade('y', answer(60)), labGrade('y', answer(60)), 2, 1],
  [
    'commands and an answer get a note each',
    labGrade('y', { ...commands(4), ...answer(60) }),
    labGrade('y', { ...commands(4), ...answer(60) }),
    2,
    2,
  ],
])('%s, on both sides', (_, first, second, secondSeed, noteCount) => {
  const rows = flagSharedWork(
    [gradeRow('', { labs: [first] }), gradeRow('', { labs: [second], seed: secondSeed })],
    [ASSIGNED_LAB],
  );
  expect(rows.map(({ labs }) => labs[0]?.notes.length)).toEqual([noteCount, noteCount]);
});

const submission = (sender: Sender | undefined, work = 'same', source = 'file') =>
  ({
    source,
    context: '',
    sender,
    handIn: { student: 'Ana Kim', labs: [work] },
  }) as unknown as Submission;
const OWNER = { email: 'ana.kim@example.org' };
const STRANGER = { email: 'bo@example.org' };

test.each<[title: string, submissions: Submission[], outcomes: string[]]>([
  [
    'the first of two copies counts',
    [submission(undefined), submission(undefined)],
    ['counts', 'copy'],
  ],
  [
    'a copy with a sender is preferred',
    [submission(undefined), submission(STRANGER)],
    ['copy', 'counts'],
  ],
  [
    'two versions both count',
    [submission(OWNER), submission(OWNER, 'other')],
    ['counts', 'counts'],
  ],
  [
    "the owner's copy counts, even if it is later",
    [submission(STRANGER), submission(OWNER)],
    ['disputed copy', 'counts'],
  ],
  [
    'an account outranks a typed name',
    [submission({ ...STRANGER, name: 'Ana Kim' }), submission(OWNER)],
    ['disputed copy', 'counts'],
  ],
  [
    'a name that fits two senders belongs to neither',
    [submission(OWNER), submission({ email: 'kim.ana@example.org' })],
    ['disputed counts', 'disputed counts'],
  ],
])('under one name, %s', (_, submissions, outcomes) => {
  const matches = matchByName(submissions);
  const summarize = (match?: Match) =>
    `${match?.isDisputed ? 'disputed ' : ''}${match?.isDuplicate ? 'copy' : 'counts'}`;
  expect(submissions.map((item) => summarize(matches.get(item)))).toEqual(outcomes);
});
