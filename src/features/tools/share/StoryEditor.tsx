/** The story's title and sentences in the Share dialog. Each sentence can get a note or a question. */

import { type ReactElement, useId, useState } from 'react';
import { Checkbox } from '../../../components/Checkbox';
import { useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import { countCharacters, STORY_LIMITS, type StoryNote } from '../../../protocols/link/story';
import { setStoryNote, setStoryTitle } from '../../../store/actions/sharedStory';
import { listValidNotes } from '../../../store/sharedStory';
import { MarkShape } from '../bar/MarkRow';
import { getMarkKey } from '../story/storyMarks';
import { findNoteMark, getNotePlace } from '../story/storyNotes';
import type { WholeStory } from '../story/useWholeStory';
import { useShareTexts } from './texts';

export function StoryEditor({
  story: { marks, getText },
}: {
  readonly story: WholeStory;
}): ReactElement {
  const { store } = useOrrery();
  const texts = useShareTexts();
  const story = useOrreryState((state) => state.story);
  const run = useOrreryState((state) => state.run);
  const notes = listValidNotes({ story, run });
  const isFull = notes.length >= STORY_LIMITS.notes;
  return (
    <div>
      <LimitedField
        label={texts.titleField}
        placeholder={texts.titleHint}
        value={story.title}
        max={STORY_LIMITS.title}
        onChange={(title) => setStoryTitle(store, title)}
      />
      <p className="hint-text">{texts.aboutNotes}</p>
      {marks === null ? (
        <p className="share-story hint-text" aria-busy="true">
          {texts.sentencesPending}
        </p>
      ) : (
        <ol className="share-story" aria-label={texts.sentences}>
          {marks.map((mark, index) => {
            const own = notes.filter((note) => findNoteMark(marks, note, Infinity) === index);
            const text = getText(mark);
            return (
              <li key={getMarkKey(mark)}>
                <MarkShape actor={mark.actor} isAhead={false} />
                <span>{text}</span>
                {own.length === 0 && (
                  <button
                    type="button"
                    className="quiet"
                    aria-label={texts.addNoteTo(text)}
                    title={isFull ? texts.tooManyNotes(STORY_LIMITS.notes) : undefined}
                    disabled={isFull}
                    onClick={() => setStoryNote(store, getNotePlace(marks, index), { text: '' })}
                  >
                    {texts.addNote}
                  </button>
                )}
                {own.map((note) => (
                  <NoteEditor key={`${note.at} ${note.order}`} note={note} />
                ))}
              </li>
            );
          })}
        </ol>
      )}
    </div>
  );
}

function NoteEditor({ note }: { readonly note: StoryNote }): ReactElement {
  const { store } = useOrrery();
  const texts = useShareTexts();
  const { text, options } = note;
  const setOptions = (next: readonly string[]) =>
    setStoryNote(store, note, { text, options: next });
  return (
    <div className="share-note">
      <LimitedField
        label={options ? texts.question : texts.note}
        placeholder={options ? texts.questionHint : texts.note}
        value={text}
        max={STORY_LIMITS.note}
        takesFocus={text === ''}
        onChange={(next) => setStoryNote(store, note, { text: next, ...(options && { options }) })}
      />
      {options?.map((option, index) => (
        <LimitedField
          // biome-ignore lint/suspicious/noArrayIndexKey: options are only added at the end
          key={index}
          label={texts.option(index + 1)}
          placeholder={texts.option(index + 1)}
          value={option}
          max={STORY_LIMITS.option}
          onChange={(next) => setOptions(options.with(index, next))}
        />
      ))}
      <div>
        <Checkbox
          checked={options !== undefined}
          onChange={() => (options ? setStoryNote(store, note, { text }) : setOptions(['', '']))}
        >
          {texts.asks}
        </Checkbox>
        {options && options.length < STORY_LIMITS.options && (
          <button type="button" className="quiet" onClick={() => setOptions([...options, ''])}>
            {texts.addOption}
          </button>
        )}
        <button type="button" className="quiet" onClick={() => setStoryNote(store, note, null)}>
          {texts.removeNote}
        </button>
      </div>
    </div>
  );
}

interface FieldProps {
  readonly label: string;
  readonly placeholder: string;
  readonly value: string;
  readonly max: number;
  readonly takesFocus?: boolean;
  readonly onChange: (value: string) => void;
}

/** Refuses an edit that makes the text too long, and says so. `maxLength` would cut it silently. */
function LimitedField({
  label,
  placeholder,
  value,
  max,
  takesFocus,
  onChange,
}: FieldProps): ReactElement {
  const texts = useShareTexts();
  const [isRefused, setRefused] = useState(false);
  const errorId = useId();
  return (
    <div className="share-field">
      <input
        type="text"
        aria-label={label}
        aria-describedby={errorId}
        placeholder={placeholder}
        value={value}
        // biome-ignore lint/a11y/noAutofocus: the user has just asked for this field
        autoFocus={takesFocus}
        onChange={({ target }) => {
          const isTooLong = countCharacters(target.value) > max;
          setRefused(isTooLong);
          if (!isTooLong) onChange(target.value);
        }}
      />
      <p id={errorId} role="alert" hidden={!isRefused}>
        {isRefused && texts.tooLong(max)}
      </p>
    </div>
  );
}
