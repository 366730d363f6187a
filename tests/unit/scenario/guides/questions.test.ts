import { expect, test } from 'vitest';
import type { Action } from '../../../../src/actions/registry';
import { parseGuideText } from '../../../../src/scenario/guides/markdown';
import { findProgress, listPartActions } from '../../../../src/scenario/guides/progress';
import { listQuestions, toLineOfText } from '../../../../src/scenario/guides/questions';
import { rehearseGuide } from '../../../../src/scenario/guides/rehearse';
import { formatGuideProblem } from '../../../../src/scenario/guides/types';
import { withoutSolution } from '../../../../src/scenario/labs/withoutSolution';
import { readOnlyGuide, readTexts, toScenario, withFences } from './support';

const PREDICTION = `<!-- orrery: predict -->

What does it print?

~~~bash
echo $((1 + 1))
~~~

1. Eleven.
2. Two.

<details><summary>Answer</summary>

1. The shell adds. <!-- orrery: prints 11 -->
2. **Right.** It is a sum. <!-- orrery: prints 2 -->

</details>
`;

const UNDO = '\n   ~~~bash\n   kubectl delete cm a\n   ~~~\n';
const COMPLETION = `<!-- orrery: complete -->

Which value is even?

~~~bash
kubectl create cm a --from-literal=n=____
~~~

1. \`1\`
2. \`$((1 + 1))\`

<details><summary>Answer</summary>

1. It is odd.
${UNDO}
2. **Right.** It is even. <!-- orrery: prints created -->

</details>
`;

const parse = (text: string) => parseGuideText(withFences(text));
const type = (command: string): Action => ({ do: 'kubectl', command });

/** The paragraphs and prompts that a student sees after these commands. */
function readShown(text: string, ...commands: string[]): string {
  const nodes = parse(text);
  const { shownCount } = findProgress(nodes, commands.map(type));
  return toLineOfText(nodes.slice(0, shownCount));
}

test.each([
  ['as documented', PREDICTION],
  ['without empty lines around the comment', PREDICTION.replace('-->\n\n', '-->\n')],
  [
    'with a tight comment in capitals',
    PREDICTION.replace('<!-- orrery: predict -->', '<!--Orrery:Predict-->'),
  ],
  ['with empty lines between the items', PREDICTION.replace(/\n2\./g, '\n\n2.')],
  ['with the summary on its own line', PREDICTION.replace('<summary>', '\n<summary>')],
  ['without an empty line before </details>', PREDICTION.replace('\n\n</details>', '\n</details>')],
  ['with Windows line ends', PREDICTION.replaceAll('\n', '\r\n')],
])('a prediction is read %s', (_, text) => {
  const { parts } = readOnlyGuide(`${text}\nThe rest.`);
  const nodes = parseGuideText(parts[0]?.text.en ?? '');
  const [question] = listQuestions(nodes);
  expect(question).toMatchObject({ type: 'predict', answer: 1 });
  expect(
    question?.options.map(({ label, reason, prints }) => [
      toLineOfText(label),
      toLineOfText(reason),
      ...prints,
    ]),
  ).toEqual([
    ['Eleven.', 'The shell adds.', '11'],
    ['Two.', 'It is a sum.', '2'],
  ]);
  expect(toLineOfText(nodes)).toBe('The rest.');
});

test('an ordinary quiz, comment or example is no question', () => {
  const texts = [
    PREDICTION.replace(/orrery: /g, ''),
    '<!-- after -->\n\n~~~bash\necho ____\n~~~\n\n- [x] done',
    'Write `<!-- orrery: predict -->`.\n\n~~~text\n<!-- orrery: after -->\n~~~',
  ];
  for (const text of texts) {
    const nodes = parseGuideText(readOnlyGuide(text).parts[0]?.text.en ?? '');
    expect(listQuestions(nodes)).toEqual([]);
    expect(findProgress(nodes, []).shownCount).toBe(nodes.length);
  }
});

test.each([
  [
    PREDICTION.replace('predict', 'predcit'),
    ':3: "orrery: predcit" is unknown; did you mean "predict"?',
  ],
  [PREDICTION.replace('**Right.** ', ''), ':3: exactly one option must be the right one'],
  [PREDICTION.replace('2. Two.', '2. Two.\n3. Three.'), ':3: the question has 3 options, but'],
  [PREDICTION.replace('2. Two.', ''), ':3: a question needs 2 to 6 options'],
  [PREDICTION.replace('~~~bash', '~~~text'), ':3: a question needs exactly one block'],
  [PREDICTION.replace('Answer', 'Hint'), ':3: the fold after the options is not their answer'],
  [PREDICTION.replace('</details>', 'More.'), ':3: the answer has more than its list'],
  [PREDICTION.replace(/<details.*/s, ''), ':3: the question has no answer'],
  [PREDICTION.replace('prints 2', 'prints'), ':17: "prints" has no text'],
  [COMPLETION.replace('____', '2'), ':3: the command has no blank'],
  [COMPLETION.replace('`1`', 'one'), ':3: option 1 has nothing to put into the blank'],
  ['Text.\n\n<!-- orrery: after -->', ':5: there is no block to run before "after"'],
  ['- Text. <!-- orrery: after -->', ':3: "orrery: after" is inside other text'],
])('mistake %# is reported with its line', (text, message) => {
  const { problems } = readTexts({ 'lab.md': `# A\n\n${text}` });
  expect(problems.map(formatGuideProblem).join()).toContain(`lab.md${message}`);
});

test('a translation with another answer is not used', () => {
  const other = PREDICTION.replace('**Right.** ', '').replace('1. The', '1. **정답.** The');
  const { warnings } = readOnlyGuide({ 'a.md': PREDICTION, 'a.ko.md': other });
  expect(warnings.map(formatGuideProblem).join()).toContain('questions differ');
});

test('text waits for its own run of a block, whether that is clicked or typed', () => {
  const block = '~~~bash\nkubectl get \\\n  pods\n~~~\n\n<!-- orrery: after -->\n\n';
  const text = `A\n\n${block}B\n\n${block}C`;
  const get = 'kubectl get pods';
  expect([readShown(text, 'ls'), readShown(text, get), readShown(text, get, get)]).toEqual([
    'A',
    'A B',
    'A B C',
  ]);
  const actions = [type(get), { do: 'openPart', part: 2 } as const, type('ls')];
  expect(
    listPartActions(
      actions.map((action, at) => ({ at, action })),
      2,
    ),
  ).toEqual([type('ls')]);
});

test('a block in another tab than the default counts as run', () => {
  const tab = (name: string) =>
    `{{< tab name="${name}" codelang="bash" >}}\necho ${name}\n{{< /tab >}}`;
  const { parts } = readOnlyGuide(`{{< tabs >}}\n${tab('Linux')}\n${tab('macOS')}\n{{< /tabs >}}`);
  const { ran } = findProgress(parseGuideText(parts[0]?.text.en ?? ''), [type('echo macOS')]);
  expect([...ran].map(({ text }) => text.trim())).toEqual(['echo macOS']);
});

test('only the right command goes on', () => {
  const text = `${COMPLETION}\nDone.`;
  const [wrong, right] = ['1', '$((1 + 1))'].map(
    (n) => `kubectl create cm a --from-literal=n=${n}`,
  );
  expect(readShown(text, `${wrong}`)).toBe('');
  expect(readShown(text, `${wrong}`, `${right}`)).toBe('Done.');
});

test('homework has the options, but neither the answers nor their reasons', () => {
  const homework = withoutSolution(readOnlyGuide(`${PREDICTION}\n${COMPLETION}`).document);
  expect(JSON.stringify(homework)).not.toMatch(/Right|It is|prints|delete cm/);
  const nodes = parseGuideText(toScenario(homework).lab.parts?.[0]?.text.en ?? '');
  expect(listQuestions(nodes)).toMatchObject([{ answer: null }, { answer: null }]);
  const actions = ['echo $((1 + 1))', 'kubectl create cm a --from-literal=n=1'].map(type);
  expect(findProgress(nodes, actions).answeredCount).toBe(2);
});

test('the rehearsal finds a stale answer, and a mistake without a way back', async () => {
  const stale = PREDICTION.replace('1 + 1', '10 + 1');
  const stuck = COMPLETION.replace(UNDO, '').replace('cm a', 'cm b');
  const { scenario } = readOnlyGuide([PREDICTION, COMPLETION, stale, stuck].join('\n'));
  const { entries, actions } = await rehearseGuide(scenario);
  expect(entries.filter(({ kind }) => kind === 'question').map(({ remark }) => remark)).toEqual([
    undefined,
    undefined,
    'option 1 is marked as wrong, but the block prints "11"; option 2 is marked as right, but the block does not print "2"',
    expect.stringContaining('does not work after the wrong ones'),
  ]);
  expect(JSON.stringify(actions)).not.toContain('n=1');
});
