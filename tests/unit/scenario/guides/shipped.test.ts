import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { listShippedGuides } from '../../../../src/cli/packageFiles';
import { readShippedGuide } from '../../../../src/cli/shippedGuides';
import { parseGuideText } from '../../../../src/scenario/guides/markdown';
import { listCodeBlocks, listQuestions } from '../../../../src/scenario/guides/questions';
import { rehearseGuide } from '../../../../src/scenario/guides/rehearse';
import { createLabChecker } from '../../../../src/scenario/labs/checker';
import { toScenario } from './support';

const IDS = listShippedGuides();
const TIMEOUT_MS = 180_000;

test('no shipped guide has the id of a lab, a lesson or an example', () => {
  const others = ['labs', 'scenarios', 'examples'].flatMap((name) => readdirSync(`public/${name}`));
  expect(IDS.filter((id) => others.includes(`${id}.yaml`))).toEqual([]);
});

test.each(IDS)('%s has a chapter, and the same commands in Korean', (id) => {
  const { lab, title, description } = toScenario(readShippedGuide(id));
  const { chapter, parts = [], goals = [] } = lab ?? {};
  expect(chapter).not.toBe('');
  const texts = [title, description, ...[...parts, ...goals].map(({ text }) => text)];
  expect(texts.filter(({ ko }) => !/\p{Script=Hangul}/u.test(ko))).toEqual([]);
  const listCommands = (lang: 'en' | 'ko') =>
    parts.map(({ text }) =>
      listCodeBlocks(parseGuideText(text[lang])).flatMap(({ guideLines }) =>
        guideLines.map((guideLine) =>
          'command' in guideLine
            ? guideLine.command.replace(/ +# .*/g, '')
            : { ...guideLine, line: 0 },
        ),
      ),
    );
  expect(listCommands('ko')).toEqual(listCommands('en'));
});

test.each(IDS)('%s has a prediction, a command to complete, and an ending', (id) => {
  const parts = toScenario(readShippedGuide(id)).lab.parts ?? [];
  const listOptions = (lang: 'en' | 'ko') =>
    parts
      .flatMap(({ text }) => listQuestions(parseGuideText(text[lang])))
      .map(({ type, options }) => ({ type, commands: options.map(({ block }) => block.text) }));
  expect(new Set(listOptions('en').map(({ type }) => type))).toEqual(
    new Set(['predict', 'complete']),
  );
  expect(listOptions('ko')).toEqual(listOptions('en'));
  expect(listCodeBlocks(parseGuideText(parts.at(-1)?.text.en ?? ''))).toEqual([]);
});

for (const id of IDS)
  test(`${id} runs to the end, and each check fails before its part's commands and passes after them`, {
    timeout: TIMEOUT_MS,
  }, async () => {
    const scenario = toScenario(readShippedGuide(id));
    const { entries, actions } = await rehearseGuide(scenario);
    const isSuspect = ({ kind, status, remark }: (typeof entries)[number]) =>
      status !== 'ok' || (kind === 'check' && remark !== undefined);
    expect(entries.filter(isSuspect)).toEqual([]);
    const checker = await createLabChecker(scenario);
    expect(await checker.judge({ actions })).toMatchObject({ passed: true });
  });
