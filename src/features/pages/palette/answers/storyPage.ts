import { formatStoryLink, type ShippedStory } from '../../../../content/stories/shippedStory';
import { findStoryComponent } from '../../../../content/stories/storyComponent';
import type { SearchPage } from './passages';

export function toStoryPage(story: ShippedStory): SearchPage {
  const { scenario, question, gestures, keywords } = story;
  return {
    kind: 'story',
    title: { en: `Story: ${question.en}`, ko: `이야기: ${question.ko}` },
    link: `#/s/${scenario}`,
    component: findStoryComponent(story),
    formatLink: (lang) => formatStoryLink(story, lang),
    passages: [{ ...gestures, subject: `${question.en} ${question.ko} ${keywords}` }],
  };
}
