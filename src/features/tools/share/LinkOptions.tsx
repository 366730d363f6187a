/** The link as text, with where it opens and what it includes. */

import type { ReactElement } from 'react';
import { Checkbox } from '../../../components/Checkbox';
import { useOrreryState } from '../../../hooks/useOrrery';
import type { Link } from '../../../protocols/link/link';
import { formatGroupedNumber } from '../../../worker/lessons/narration';
import { getLinkReach, hasChanges } from '../../session/links/sharedLink';
import { hasStory } from '../story/useWholeStory';
import { CopyButton } from './CopyButton';
import { FreeControls } from './FreeControls';
import { toMarkdownLink } from './markup';
import { type ShareScope, useShareTexts } from './texts';
import type { LinkChoices, SharedLink } from './useSharedLink';

interface Props {
  readonly moment: Link;
  readonly shared: SharedLink;
}

export function LinkOptions({ moment, shared }: Props): ReactElement {
  const { choices, choose, url, shownUrl, name } = shared;
  const texts = useShareTexts();
  const theme = useOrreryState(({ view }) => view.theme);
  // A touched lesson is shared as a moment of its branch.
  const isStep =
    useOrreryState(({ place }) => place.page === 'lesson') && moment.view.t === undefined;
  const scopes: ShareScope[] = useOrreryState(hasStory)
    ? ['story', 'moment', 'run']
    : ['moment', 'run'];
  const names = { ...texts.scopes, ...(isStep && texts.lessonScopes) };
  const about = { ...texts.about, ...(isStep && texts.lessonAbout) };
  const reach = getLinkReach(shownUrl.length);
  const renderCheckbox = (key: Exclude<keyof LinkChoices, 'scope' | 'free'>, text: string) => (
    <Checkbox checked={choices[key]} onChange={() => choose({ [key]: !choices[key] })}>
      {text}
    </Checkbox>
  );
  return (
    <>
      <fieldset className="share-include">
        <legend className="sr-only">{texts.scopeLabel}</legend>
        {scopes.map((scope) => (
          <label key={scope}>
            <input
              type="radio"
              name="share-scope"
              checked={choices.scope === scope}
              onChange={() => choose({ scope })}
            />
            {names[scope]}
          </label>
        ))}
      </fieldset>
      <FreeControls shared={shared} />
      <label className="share-url">
        <span className="sr-only">{texts.link}</span>
        <textarea
          readOnly
          rows={1}
          aria-busy={url === ''}
          value={shownUrl}
          className="mono"
          onFocus={(event) => event.currentTarget.select()}
        />
      </label>
      {reach !== 'everywhere' && (
        <p className={`share-length ${reach}`}>
          <b>{texts.lengthAdvice[reach]}</b>
        </p>
      )}
      <details className="share-options">
        <summary>{texts.options}</summary>
        <p className="hint-text">{about[choices.scope]}</p>
        <p className="share-length" role="status">
          {texts.length(formatGroupedNumber(shownUrl.length))}
          {reach === 'everywhere' && (
            <>
              {' '}
              · <b>{texts.lengthAdvice[reach]}</b>
            </>
          )}
        </p>
        <fieldset className="share-include">
          <legend className="label">{texts.include}</legend>
          {choices.scope !== 'story' &&
            hasChanges(moment) &&
            renderCheckbox('hasChanges', texts.changes)}
          {renderCheckbox('hasLang', texts.lang)}
          {renderCheckbox('hasTheme', texts.theme(texts.themes[theme]))}
        </fieldset>
        {reach !== 'fileOnly' && (
          <CopyButton text={url && toMarkdownLink(url, name)} label={texts.markdown} />
        )}
      </details>
    </>
  );
}
