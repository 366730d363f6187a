// @vitest-environment happy-dom

import '../../../../../src/features/pages/review/NewCasePicture';
import { readFileSync } from 'node:fs';
import { load } from 'js-yaml';
import { expect, onTestFinished, test, vi } from 'vitest';
import { toLessonOutline } from '../../../../../src/features/pages/review/lessonOutline';
import { createNewCaseCard } from '../../../../../src/features/pages/review/newCaseCard';
import { TestQuestionView } from '../../../../../src/features/pages/review/TestQuestionView';
import { hashNewCase } from '../../../../../src/features/session/saved-work/newCaseMiss';
import { readDocument } from '../../../../../src/scenario/read/readDocument';
import { FIGURE_LOADERS } from '../../../../../src/views/figureLoaders';
import { waitUntil } from '../../../../support/controls';
import { renderAlone } from '../../../../support/renderAlone';
import { startApp } from '../../../../support/testApp';

// Only the build can extract the shipped lessons' outlines.
vi.mock('../../../../../src/features/pages/review/outlines', () => ({ OUTLINES: [] }));

await FIGURE_LOADERS.placement();

class FixedResizeObserver {
  constructor(private readonly report: (entries: object[]) => void) {}
  observe(): void {
    this.report([{ contentRect: { width: 700, height: 420 } }]);
  }
  disconnect(): void {}
}

test('a missed new case returns with its picture, and the answer has its own explanation', async () => {
  const text = readFileSync('tests/unit/scenario/fixtures/v1-new-case.yaml', 'utf8');
  const read = readDocument(load(text));
  const scenario = 'scenario' in read ? read.scenario : expect.fail('the lesson cannot be read');
  const hash = hashNewCase(scenario.lesson[1]?.experiment ?? expect.fail('no experiment'));
  const miss = { lesson: scenario.id, id: 'try-it', hash, setting: [1, 1], outcome: 1 };
  const outline = toLessonOutline(scenario, { steps: [], answers: [] });
  const card = createNewCaseCard(miss, [outline], () => 0) ?? expect.fail('no card');
  const app = await startApp('#/self-test/missed');
  onTestFinished(() => app.session.close());
  vi.stubGlobal('ResizeObserver', FixedResizeObserver);
  const show = (choice: number | null) => (
    <TestQuestionView card={card} choice={choice} onChoose={vi.fn()} onContinue={vi.fn()} />
  );
  const library = { ...app.library, find: async () => scenario };
  const { container, listTexts, rerender } = renderAlone(show(null), { ...app, library });
  await waitUntil(() => expect(listTexts('.test-run svg').join()).toContain('db'));
  expect(container.textContent).not.toContain('too little room');
  rerender(show(-1));
  await waitUntil(() =>
    expect(listTexts('p[role=status]')).toEqual([
      'The answer: It stays Pending.  db has left too little room.',
    ]),
  );
  expect(container.textContent).not.toContain('The request must fit');
});
