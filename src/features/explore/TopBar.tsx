/** The header of Explore and its buttons. */

import './topBar.css';
import { type FormEvent, useId } from 'react';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { useTranslate } from '../../hooks/useTexts';
import { hasConsole, isConsoleOpen } from '../../store/actionSelectors';
import { BUILDER_PAGE, FIND_DIALOG } from '../../store/appLocation';
import { hasScenes } from '../../store/lessonSteps';
import { changeView } from '../../store/store';
import { getSecondLang } from '../../store/view';
import { useLesson } from '../lesson/useLesson';
import { goToPreviousPage, isSearchResult } from '../playback/lessonSteps';
import { switchToLesson } from '../playback/switchMode';
import { ReleaseButton } from '../releases/ReleaseButton';
import { EditButton } from '../share/EditButton';
import { KeysButton, LangButton, PaletteButton, ThemeButton } from './ViewButtons';

/** A draft's run links back to the builder. */
function useBackLink(): { readonly href: string; readonly name: string } {
  const translate = useTranslate();
  const lang = useOrreryState(({ view }) => view.lang);
  const isDraftRun = useOrreryState(
    ({ place, view }) =>
      'route' in place && place.route.kind === 'custom' && view.built === view.source,
  );
  return isDraftRun
    ? { href: BUILDER_PAGE.link, name: BUILDER_PAGE.title[lang] }
    : { href: '#/', name: translate('bar.gallery') };
}

export function TopBar() {
  const back = useBackLink();
  return (
    <header className="bar">
      <a className="back" href={back.href}>
        <span aria-hidden="true">◂ </span>
        {back.name}
      </a>
      <Title />
      <ModeSwitch />
      <ReleaseButton />
      <SeedField />
      <LangButton />
      <ThemeButton />
      <ConsoleButton />
      <SearchButton />
      <EditButton className="quiet" />
      <ShareButton />
      <PaletteButton />
      <KeysButton />
      <LessonButton />
    </header>
  );
}

/** The header on a phone: the title and lesson progress. */
export function ArticleBar() {
  const back = useBackLink();
  const lesson = useLesson();
  return (
    <header className="bar">
      <a className="back" href={back.href} aria-label={back.name}>
        ◂
      </a>
      <Title />
      {lesson !== null && (
        <span className="progress">
          {lesson.number} / {lesson.total}
        </span>
      )}
      {lesson === null && <ConsoleButton />}
      <EditButton className="quiet" />
      <LessonButton />
    </header>
  );
}

export function Title() {
  return (
    <h1 className="title">
      <TitleText />
    </h1>
  );
}

/** The title in the user's language, followed by the other language if both are enabled. */
export function TitleText() {
  const title = useOrreryState(({ run }) => run?.input.scenario.title ?? null);
  const lang = useOrreryState(({ view }) => view.lang);
  const otherLang = useOrreryState(({ view }) => getSecondLang(view, title));
  return (
    <>
      <span lang={lang}>{title?.[lang]}</span>{' '}
      {otherLang !== null && (
        <span lang={otherLang} className="other">
          {title?.[otherLang]}
        </span>
      )}
    </>
  );
}

/** Returns from Explore to the lesson page. */
export function LessonButton() {
  const translate = useTranslate();
  const { store, session } = useOrrery();
  const hasLessonPage = useOrreryState(({ run }) => run !== null && hasScenes(run.input.scenario));
  if (useOrreryState(isSearchResult))
    return (
      <button type="button" className="btn" onClick={() => goToPreviousPage(store)}>
        {translate('bar.back')} <kbd>E</kbd>
      </button>
    );
  if (!hasLessonPage) return null;
  return (
    <button type="button" className="btn" onClick={() => void switchToLesson(store, session)}>
      {translate('bar.lesson')} <kbd>E</kbd>
    </button>
  );
}

/**
 * Switches between guided mode and free mode, which has no narration, questions or hidden future.
 */
export function ModeSwitch() {
  const translate = useTranslate();
  const { store } = useOrrery();
  const hasLesson = useOrreryState(({ run }) => (run?.input.scenario.lesson.length ?? 0) > 0);
  const hasLessonPage = useOrreryState(({ run }) => run !== null && hasScenes(run.input.scenario));
  const free = useOrreryState(({ view }) => view.free);
  if (!hasLesson) return null;
  return (
    // biome-ignore lint/a11y/useSemanticElements: a fieldset cannot be laid out as a row
    <div className="mode-switch" role="group" aria-label={translate('bar.mode')}>
      {[false, true].map((isFree) => (
        <button
          key={String(isFree)}
          type="button"
          aria-pressed={free === isFree}
          onClick={() => changeView(store, { free: isFree })}
        >
          {translate(isFree ? 'bar.free' : hasLessonPage ? 'bar.told' : 'bar.lesson')}
        </button>
      ))}
    </div>
  );
}

/**
 * The seed determines all of the run's randomness. Changing it opens a different run with a
 * different link.
 */
export function SeedField() {
  const translate = useTranslate();
  const id = useId();
  const { address } = useOrrery();
  const seed = useOrreryState(({ run }) => run?.input.seed ?? null);
  if (seed === null) return null;

  function commit(form: HTMLFormElement): void {
    const newSeed = parseSeed(new FormData(form).get('seed'));
    if (newSeed === null) form.reset();
    else if (newSeed !== seed) address.reseed(newSeed);
  }

  return (
    <form
      // Remount on a new seed, which discards unfinished input.
      key={seed}
      className="seed mono"
      title={translate('bar.seedHint')}
      onSubmit={(event: FormEvent<HTMLFormElement>) => {
        event.preventDefault();
        commit(event.currentTarget);
      }}
    >
      <label htmlFor={id}>{translate('bar.seed')}</label>
      <input
        id={id}
        name="seed"
        type="text"
        inputMode="numeric"
        pattern="[0-9]*"
        autoComplete="off"
        maxLength={10}
        size={Math.max(3, String(seed).length + 1)}
        defaultValue={seed}
        onBlur={(event) => event.currentTarget.form && commit(event.currentTarget.form)}
      />
    </form>
  );
}

/** Seeds are unsigned 32-bit integers. */
export function parseSeed(text: FormDataEntryValue | null): number | null {
  const trimmed = typeof text === 'string' ? text.trim() : '';
  if (!/^\d{1,10}$/.test(trimmed)) return null;
  const seed = Number(trimmed);
  return seed <= 0xffff_ffff ? seed : null;
}

export function ConsoleButton() {
  const translate = useTranslate();
  const { store } = useOrrery();
  const isOpen = useOrreryState(isConsoleOpen);
  if (!useOrreryState(hasConsole)) return null;
  return (
    <button
      type="button"
      className="quiet"
      aria-expanded={isOpen}
      onClick={() => changeView(store, { consoleOpen: !isOpen, consoleLine: '' })}
    >
      {translate('bar.console')}
    </button>
  );
}

/** Opens the Find dialog, which searches for a run that meets a goal. */
export function SearchButton() {
  const { store } = useOrrery();
  const lang = useOrreryState(({ view }) => view.lang);
  return (
    <button
      type="button"
      className="quiet search-button"
      aria-haspopup="dialog"
      onClick={() => changeView(store, { findOpen: true })}
    >
      {FIND_DIALOG.title[lang]}
    </button>
  );
}

/** Opens the Share dialog. */
export function ShareButton() {
  const translate = useTranslate();
  const { store } = useOrrery();
  return (
    <button
      type="button"
      className="btn share-button"
      aria-haspopup="dialog"
      onClick={() => changeView(store, { shareOpen: true })}
    >
      {translate('bar.share')}
    </button>
  );
}
