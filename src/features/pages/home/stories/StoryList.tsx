/** The home page's last tab: the example clusters, and the shipped stories by subject. */

import './storyList.css';
import type { ReactElement } from 'react';
import { formatStoryLink, type ShippedStory } from '../../../../content/stories/shippedStory';
import { SHIPPED_STORIES } from '../../../../content/stories/stories';
import { findStoryComponent } from '../../../../content/stories/storyComponent';
import { useAsync } from '../../../../hooks/useAsync';
import { useCatalogEntries } from '../../../../hooks/useCatalogEntries';
import { useOrreryState } from '../../../../hooks/useOrrery';
import type { Lang } from '../../../../i18n/text';
import { MAP_PART_NAMES } from '../../../../scenario/format/panel';
import { PENDING_PAGE } from '../../../../store/appLocation';
import { HOME_PICTURES } from '../../../../store/homePictures';
import { withSummaries } from '../../../session/catalog/exampleSummaries';
import { useHomeTranslate } from '../texts';
import { storyListTexts } from './texts';

const PLAYGROUND = 'playground';

export default function StoryList(): ReactElement {
  const lang = useOrreryState(({ view }) => view.lang);
  return (
    <main id="stage" tabIndex={-1} className="story-catalog">
      <Examples lang={lang} />
      <Stories lang={lang} />
    </main>
  );
}

function Examples({ lang }: { readonly lang: Lang }): ReactElement {
  const texts = storyListTexts[lang];
  // The home page's pictures have their own tabs.
  const examples = withSummaries(useCatalogEntries())
    .filter(({ id, isExample }) => isExample && !HOME_PICTURES.some((picture) => picture === id))
    .sort((a, b) => Number(b.id === PLAYGROUND) - Number(a.id === PLAYGROUND));
  const cards = [
    ...examples.map(({ id, title, summary }) => ({
      link: `#/s/${id}`,
      title,
      text: summary?.[lang],
    })),
    { ...PENDING_PAGE, text: texts.pending },
  ];
  return (
    <section>
      <h2>
        {texts.examples} <small>{texts.examplesAre}</small>
      </h2>
      <ul className="story-examples">
        {cards.map(({ link, title, text }) => (
          <li key={link}>
            <a href={link}>
              <b>{title[lang]}</b> <p>{text}</p>
            </a>
          </li>
        ))}
      </ul>
    </section>
  );
}

function Stories({ lang }: { readonly lang: Lang }): ReactElement {
  const texts = storyListTexts[lang];
  const translate = useHomeTranslate();
  // A link holds the story's compressed actions, and its title in the reader's language.
  const { data: links } = useAsync(
    () => Promise.all(SHIPPED_STORIES.map((story) => formatStoryLink(story, lang))),
    [lang],
  );
  function getSubject(story: ShippedStory): string {
    const component = findStoryComponent(story);
    return component ? MAP_PART_NAMES[component] : translate(`tab.${story.scenario}`);
  }
  const rows = SHIPPED_STORIES.map((story, i) => ({
    story,
    subject: getSubject(story),
    link: links?.[i],
  }));
  const firstRows = rows.filter(
    (row) => rows.find(({ subject }) => subject === row.subject) === row,
  );
  return (
    <section aria-busy={links === undefined}>
      <h2>
        {texts.stories} <small>{texts.storiesAre}</small>
      </h2>
      <div className="story-subjects">
        {firstRows.map((first) => (
          <section
            key={first.subject}
            className={`tone-${findStoryComponent(first.story) ?? 'ink'}`}
          >
            <h3>{first.subject}</h3>
            <ul>
              {rows
                .filter(({ subject }) => subject === first.subject)
                .map(({ story, link }) => (
                  <li key={story.id}>
                    <a href={link}>{story.question[lang]}</a>
                  </li>
                ))}
            </ul>
          </section>
        ))}
      </div>
    </section>
  );
}
