// @vitest-environment happy-dom

import { expect, test, vi } from 'vitest';
import { SHIPPED_STORIES } from '../../../../../src/content/stories/stories';
import StoryList from '../../../../../src/features/pages/home/stories/StoryList';
import type { Orrery } from '../../../../../src/hooks/useOrrery';
import { parseLink } from '../../../../../src/protocols/link/link';
import type { CatalogEntry } from '../../../../../src/store/services/library';
import { createOrreryStore } from '../../../../../src/store/store';
import { waitUntil } from '../../../../support/controls';
import { partial } from '../../../../support/partial';
import { renderAlone } from '../../../../support/renderAlone';

// Only the build can extract the examples' summaries.
vi.mock('../../../../../src/features/session/catalog/exampleSummaries', () => ({
  withSummaries: (entries: readonly CatalogEntry[]) =>
    entries.map((entry) => ({ ...entry, summary: { ko: `${entry.id} 요약` } })),
}));

const ENTRIES = partial<CatalogEntry[]>([
  { id: 'feasible', title: { ko: '레슨' } },
  { id: 'disaster', title: { ko: '복원' }, isExample: true },
  { id: 'playground', title: { ko: '플레이그라운드' }, isExample: true },
  { id: 'try-cluster', title: { ko: '탭' }, isExample: true },
]);

test('the list has the examples without a tab, the playground first, and every story', async () => {
  const store = createOrreryStore({ lang: 'ko' });
  const orrery = partial<Orrery>({ store, library: { list: async () => ENTRIES } });
  const { container, listTexts } = renderAlone(<StoryList />, orrery);
  await waitUntil(() =>
    expect(listTexts('.story-subjects a[href]')).toHaveLength(SHIPPED_STORIES.length),
  );
  expect(listTexts('.story-examples a')).toEqual([
    '플레이그라운드 playground 요약',
    '복원 disaster 요약',
    expect.stringContaining('Pending'),
  ]);
  for (const anchor of container.querySelectorAll('.story-subjects a')) {
    const { link } = await parseLink(anchor.getAttribute('href') ?? '');
    expect(link.view.story?.title).toBe(anchor.textContent);
  }
  expect(listTexts('.tone-etcd a')).toContain('etcd 리더가 죽으면 어떻게 될까요?');
});
