import { readFileSync } from 'node:fs';
import { load } from 'js-yaml';
import { expect, test } from 'vitest';
import { getStartSetting } from '../../../../src/scenario/experiments/settings';
import { fillDocument } from '../../../../src/scenario/experiments/template';
import { readDocument } from '../../../../src/scenario/read/readDocument';
import { getMessageField } from '../../../../src/scenario/run/conditions';

test('conditions and scenes may use the old names of the messages between pods', () => {
  const text = readFileSync('public/scenarios/near-data.yaml', 'utf8').replace(
    'type: roundTrip',
    'type: PodResponse',
  );
  const read = (yaml: string) => {
    const { moments, lesson } = Object(readDocument(load(yaml))).scenario;
    // An experiment keeps its document as written, which is read when a setting is played.
    return JSON.stringify([moments, lesson], (key, value) =>
      key === 'experiment' && value
        ? Object(readDocument(fillDocument(value, getStartSetting(value)))).scenario.lesson
        : value,
    );
  };
  const old = text.replaceAll('PodRequest', 'PodQuestion').replaceAll('PodResponse', 'PodAnswer');
  expect(read(old)).toContain('"asks":true');
  expect(read(old).replaceAll(/,?"asks":true/g, '')).toBe(read(text));
});

test('the old names match neither a request to a Service nor a rejected connection', () => {
  const messages = [{ askedAt: 1 }, { id: 'a' }, { askedAt: 1, reply: { kind: 'refused' } }];
  expect(messages.map((message) => getMessageField(message, 'asks'))).toEqual([true, false, false]);
});
