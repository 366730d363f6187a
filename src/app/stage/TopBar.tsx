import './topBar.css';
import { type FormEvent, useId } from 'react';
import { hasConsole, isConsoleOpen } from '../../store/acting';
import { BUILDER, FIND } from '../../store/place';
import { hasScenes } from '../../store/steps';
import { changeView } from '../../store/store';
import { secondLang } from '../../store/view';
import { useSay } from '../../ui/i18n';
import { useOrrery, useOrreryState } from '../../ui/orrery';
import { useLesson } from '../lesson/useLesson';
import { backToLesson } from '../playback/depth';
import { isFound, toLessonBefore } from '../playback/lessonSteps';
import { EditButton } from '../sharing/EditButton';
import { FindButton, KeysButton, LangButton, ThemeButton } from './ViewButtons';

/** A draft's run leads back to the builder. */
function useWayBack(): { readonly href: string; readonly name: string } {
  const say = useSay();
  const lang = useOrreryState(({ view }) => view.lang);
  const isBuilt = useOrreryState(
    ({ place, view }) =>
      'route' in place && place.route.kind === 'custom' && view.built === view.source,
  );
  return isBuilt
    ? { href: BUILDER.link, name: BUILDER.title[lang] }
    : { href: '#/', name: say('bar.gallery') };
}

export function TopBar() {
  const back = useWayBack();
  return (
    <header className="bar">
      <a className="back" href={back.href}>
        <span aria-hidden="true">◂ </span>
        {back.name}
      </a>
      <Title />
      <ModeSwitch />
      <SeedField />
      <LangButton />
      <ThemeButton />
      <ConsoleButton />
      <SearchButton />
      <EditButton className="quiet" />
      <ShareButton />
      <FindButton />
      <KeysButton />
      <LessonButton />
    </header>
  );
}

/** A phone's top line: where one is, and how far. */
export function ArticleBar() {
  const back = useWayBack();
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

/** The viewer's language first; the other beside it, if both are asked for. */
export function TitleText() {
  const title = useOrreryState(({ run }) => run?.input.scenario.title ?? null);
  const lang = useOrreryState(({ view }) => view.lang);
  const other = useOrreryState(({ view }) => secondLang(view, title));
  return (
    <>
      <span lang={lang}>{title?.[lang]}</span>{' '}
      {other !== null && (
        <span lang={other} className="other">
          {title?.[other]}
        </span>
      )}
    </>
  );
}

/** Back from everything there is to see to the one thing that the lesson tells. */
export function LessonButton() {
  const say = useSay();
  const { store, session } = useOrrery();
  const isWatched = useOrreryState(({ run }) => run !== null && hasScenes(run.input.scenario));
  if (useOrreryState(isFound))
    return (
      <button type="button" className="btn" onClick={() => toLessonBefore(store)}>
        {say('bar.back')} <kbd>E</kbd>
      </button>
    );
  if (!isWatched) return null;
  return (
    <button type="button" className="btn" onClick={() => void backToLesson(store, session)}>
      {say('bar.lesson')} <kbd>E</kbd>
    </button>
  );
}

/** Led by the lesson, or left alone with the cluster: no narration, no questions, nothing sealed. */
export function ModeSwitch() {
  const say = useSay();
  const { store } = useOrrery();
  const hasLesson = useOrreryState(({ run }) => (run?.input.scenario.lesson.length ?? 0) > 0);
  const isWatched = useOrreryState(({ run }) => run !== null && hasScenes(run.input.scenario));
  const free = useOrreryState(({ view }) => view.free);
  if (!hasLesson) return null;
  return (
    // biome-ignore lint/a11y/useSemanticElements: a fieldset cannot lie in a bar's row
    <div className="mode-switch" role="group" aria-label={say('bar.mode')}>
      {[false, true].map((to) => (
        <button
          key={String(to)}
          type="button"
          aria-pressed={free === to}
          onClick={() => changeView(store, { free: to })}
        >
          {say(to ? 'bar.free' : isWatched ? 'bar.told' : 'bar.lesson')}
        </button>
      ))}
    </div>
  );
}

/** The number that decides every draw of the run. Another number opens another run, and another link. */
export function SeedField() {
  const say = useSay();
  const id = useId();
  const { address } = useOrrery();
  const seed = useOrreryState(({ run }) => run?.input.seed ?? null);
  if (seed === null) return null;

  function commit(form: HTMLFormElement): void {
    const wanted = readSeed(new FormData(form).get('seed'));
    if (wanted === null) form.reset();
    else if (wanted !== seed) address.reseed(wanted);
  }

  return (
    <form
      // A new seed is a new field: whatever was being typed is over.
      key={seed}
      className="seed mono"
      title={say('bar.seedHint')}
      onSubmit={(event: FormEvent<HTMLFormElement>) => {
        event.preventDefault();
        commit(event.currentTarget);
      }}
    >
      <label htmlFor={id}>{say('bar.seed')}</label>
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

/** Seeds are unsigned 32-bit numbers. */
export function readSeed(text: FormDataEntryValue | null): number | null {
  const trimmed = typeof text === 'string' ? text.trim() : '';
  if (!/^\d{1,10}$/.test(trimmed)) return null;
  const seed = Number(trimmed);
  return seed <= 0xffff_ffff ? seed : null;
}

export function ConsoleButton() {
  const say = useSay();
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
      {say('bar.console')}
    </button>
  );
}

/** Opens the dialog in which the model looks for a run by itself. */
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
      {FIND.title[lang]}
    </button>
  );
}

/** Opens the dialog in which the moment, the run or the scenario can be taken along. */
export function ShareButton() {
  const say = useSay();
  const { store } = useOrrery();
  return (
    <button
      type="button"
      className="btn share-button"
      aria-haspopup="dialog"
      onClick={() => changeView(store, { shareOpen: true })}
    >
      {say('bar.share')}
    </button>
  );
}
