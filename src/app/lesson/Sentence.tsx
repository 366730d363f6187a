import type { Lang } from '../../i18n/text';
import type { Bilingual } from '../../scenario/types';
import { secondLang } from '../../store/view';
import { useSayIn } from '../../ui/i18n';
import { type Facts, renderNarration, type Segment } from '../../ui/narration';
import { useOrreryState } from '../../ui/orrery';
import { TermMark } from '../../ui/TermMark';

interface Said {
  readonly segments: readonly Segment[];
  readonly lang: Lang;
}

/** A rendered narration. Facts carry the dotted line that says: this number comes from the run. */
export function Sentence({ segments, lang }: Said) {
  return (
    <p lang={lang}>
      <Words segments={segments} lang={lang} />
    </p>
  );
}

/** A text in the viewer's language, and in the other one for whoever asked for both. */
export function Sentences(props: {
  readonly text: Bilingual;
  readonly facts?: Facts;
  /** Where it is rendered already. */
  readonly rendered?: Readonly<Record<Lang, readonly Segment[]>>;
}) {
  const { text, facts = {}, rendered } = props;
  const own = useOrreryState(({ view }) => view.lang);
  const second = useOrreryState(({ view }) => secondLang(view, text));
  return (second === null ? [own] : [own, second]).map((lang) => (
    <Sentence
      key={lang}
      segments={rendered?.[lang] ?? renderNarration(text[lang], facts, lang)}
      lang={lang}
    />
  ));
}

/** A narration as a part of a line. */
export function Words({ segments, lang }: Said) {
  const say = useSayIn(lang);
  const isComplete = useOrreryState(({ run }) => run?.isComplete ?? true);
  return (
    <>
      {segments.map((segment, index) => {
        // Segments have no names of their own and never move.
        const key = `${index} ${segment.kind}`;
        switch (segment.kind) {
          case 'text':
            return (
              <Unbroken key={key} text={segment.text.slice(tailOf(segments, index - 1).length)} />
            );
          case 'code':
            return <code key={key}>{segment.text}</code>;
          case 'fact':
            return (
              <b key={key} className="fact" data-fact={segment.name}>
                {segment.text}
              </b>
            );
          case 'term':
            return (
              <span key={key} className="unbroken">
                <TermMark name={segment.name} text={segment.text} lang={lang} />
                {tailOf(segments, index)}
              </span>
            );
          case 'missing':
            return (
              <i key={key} data-missing={segment.name}>
                {say(isComplete ? 'narration.missing' : 'narration.pending')}
              </i>
            );
        }
        return null;
      })}
    </>
  );
}

/** The full stop or particle behind a term: a browser would begin a line with it, since the term is a button. */
function tailOf(segments: readonly Segment[], index: number): string {
  const next = segments[index + 1];
  return segments[index]?.kind === 'term' && next?.kind === 'text'
    ? (next.text.split(/\s/)[0] ?? '')
    : '';
}

/** No line ends within a name such as node-2. */
function Unbroken({ text }: { readonly text: string }) {
  const found = /[a-z]+-[a-z]?\d+[가-힣]*/.exec(text);
  if (found === null) return text;
  return (
    <>
      {text.slice(0, found.index)}
      <span className="unbroken">{found[0]}</span>
      <Unbroken text={text.slice(found.index + found[0].length)} />
    </>
  );
}
