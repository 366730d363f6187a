import { Fragment, type ReactNode, useEffect, useId, useRef, useState } from 'react';
import { happenings } from '../../components/names';
import type { Reply, Request } from '../../player/wire';
import { newWorker } from '../../player/workerPlayer';
import { READY, type Written } from '../../search/goals';
import { COMPARISONS, type Piece, pieceOf, readyOf, usualLasts } from '../../search/grammar';
import type { Search } from '../../search/question';
import { useOrreryState } from '../../ui/orrery';
import { texts } from './findTexts';
import { ANYTHING, type Sentence, sentenceOfPieces, sentenceOfText } from './wish';

/** The question as one sentence with blanks, and as the text that says the same. */

interface Props {
  readonly sentence: Sentence;
  /** The search whose paths and moments are offered, and the scenario that it is asked in. */
  readonly usual: Search | null;
  readonly document: Written | null;
  readonly onChange: (sentence: Sentence) => void;
}

/** A name, and what is known of it. */
type Offer = readonly [string, string];
const OWN = ['path', 'event', 'moment'] as const;

export function GoalSentence({ sentence, usual, document, onChange }: Props) {
  const lang = useOrreryState(({ view }) => view.lang);
  const words = texts[lang];
  const { pieces, lasts } = sentence;
  const ground = document ?? usual?.goal.ground.document ?? null;
  const paths = usePaths(pieces.some(({ kind }) => kind === 'path') ? ground : null);
  const { moments = {}, timeline = [] } = usual?.scenario ?? {};
  const named = [...Object.keys(moments), ...timeline.map(({ name }) => name).filter(Boolean)];
  const ownLasts = usualLasts(pieces);
  const lasting = lasts ?? ownLasts;
  const line = useRef<HTMLParagraphElement>(null);
  /** The button that was pressed may be gone: the keyboard goes on at the sentence's last such control. */
  function reshape(next: readonly Piece[], duration: string | null, control: string): void {
    onChange(sentenceOfPieces(next, duration));
    requestAnimationFrame(() =>
      [...(line.current?.querySelectorAll<HTMLElement>(control) ?? [])].at(-1)?.focus(),
    );
  }
  const notes = pieces.map((piece) => {
    if (piece.kind !== 'path') return readyOf(piece)?.means[lang];
    const value = paths?.find(([path]) => path === piece.name)?.[1];
    return paths === null ? words.noPaths : value && words.alone(piece.name, value);
  });
  return (
    <>
      <p className="find-sentence" ref={line}>
        {words.begin}{' '}
        {pieces.map((piece, i) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: a part is known by its place alone
          <Fragment key={i}>
            {i > 0 && `${words.and} `}
            <PieceWords
              piece={piece}
              number={i + 1}
              paths={paths ?? []}
              moments={named}
              onChange={(next) => onChange(sentenceOfPieces(pieces.with(i, next), lasts))}
            />
            {pieces.length > 1 && (
              <Remove
                label={words.remove(i + 1)}
                onClick={() => reshape(pieces.toSpliced(i, 1), lasts, 'select')}
              />
            )}{' '}
          </Fragment>
        ))}
        {lasting !== undefined && (
          <span className="find-lasts">
            {words.lasting.before}{' '}
            <Blank
              label={words.fields.lasts}
              value={lasting}
              hint={ownLasts ?? '5s'}
              onChange={(next) => onChange(sentenceOfPieces(pieces, next))}
            />{' '}
            {words.lasting.after}
            {ownLasts === undefined && (
              <Remove label={words.removeLasts} onClick={() => reshape(pieces, null, 'select')} />
            )}
          </span>
        )}
      </p>
      <p className="find-means">{[...new Set(notes)].filter(Boolean).join(' ')}</p>
      <div className="find-more">
        <button
          type="button"
          className="quiet"
          onClick={() => reshape([...pieces, pieceOf('path')], lasts, '[data-kind]')}
        >
          {words.addPiece}
        </button>
        {lasting === undefined && (
          <button type="button" className="quiet" onClick={() => reshape(pieces, '1s', 'input')}>
            {words.addLasts}
          </button>
        )}
        <label>
          {words.asText}
          <input
            {...CODE}
            value={sentence.text}
            onChange={({ target }) => onChange(sentenceOfText(target.value))}
          />
        </label>
      </div>
    </>
  );
}

/** Of a field for what is no prose. */
export const CODE = {
  type: 'text',
  className: 'mono',
  autoComplete: 'off',
  autoCapitalize: 'off',
  spellCheck: false,
} as const;

function PieceWords(props: {
  readonly piece: Piece;
  readonly number: number;
  readonly paths: readonly Offer[];
  readonly moments: readonly string[];
  readonly onChange: (piece: Piece) => void;
}) {
  const { piece, number, paths, moments, onChange } = props;
  const lang = useOrreryState(({ view }) => view.lang);
  const words = texts[lang];
  const own = OWN.find((kind) => kind === piece.kind);
  const names = own === 'event' ? happenings() : moments;
  const sign = COMPARISONS.find((one) => one === piece.sign) ?? '=';
  const setValue = (value: string) => onChange({ ...piece, value });
  return (
    <>
      <Choice shown={own === undefined ? readyOf(piece)?.words[lang] : words.own[own]}>
        <select
          aria-label={words.what(number)}
          data-kind=""
          data-first-focus=""
          value={piece.kind}
          onChange={({ target }) => onChange(pieceOf(target.value))}
        >
          {(['etcd', 'kubernetes'] as const).map((group) => (
            <optgroup key={group} label={words.groups[group]}>
              {READY.filter(({ ground }) => ground.name === group).map((ready) => (
                <option key={ready.name} value={ready.name}>
                  {ready.words[lang]}
                </option>
              ))}
            </optgroup>
          ))}
          <optgroup label={words.groups.own}>
            {OWN.map((kind) => (
              <option key={kind} value={kind}>
                {words.ownOffer[kind]}
              </option>
            ))}
          </optgroup>
        </select>
      </Choice>{' '}
      {own !== undefined && (
        <Blank
          label={words.fields[own]}
          value={piece.name}
          hint={words.typeToSearch}
          offers={own === 'path' ? paths : [...new Set(names)].map((name) => [name, ''])}
          onChange={(name) => onChange({ ...piece, name })}
        />
      )}{' '}
      {own === 'path' && (
        <>
          <Choice shown={words.signs[sign]}>
            <select
              aria-label={words.fields.sign}
              value={sign}
              onChange={({ target }) => onChange({ ...piece, sign: target.value })}
            >
              {COMPARISONS.map((one) => (
                <option key={one} value={one}>
                  {words.signs[one]}
                </option>
              ))}
            </select>
          </Choice>{' '}
          <Blank label={words.fields.value} value={piece.value} hint="…" onChange={setValue} />
        </>
      )}
      {own === 'event' && (
        <>
          {words.happens}{' '}
          <Blank
            label={words.fields.details}
            value={piece.value}
            hint="to=leader 3 times"
            onChange={setValue}
          />
        </>
      )}
      {own === 'moment' && words.hasCome}
    </>
  );
}

/** Words that break like the rest of the sentence; the browser's own list lies unseen over them. */
function Choice({ shown, children }: { readonly shown: ReactNode; readonly children: ReactNode }) {
  return (
    <span className="find-choice">
      <span aria-hidden="true">{shown}</span>
      {children}
    </span>
  );
}

/** More than this nobody reads. */
const OFFERED = 80;

function Blank(props: {
  readonly label: string;
  readonly value: string;
  readonly hint: string;
  readonly offers?: readonly Offer[];
  readonly onChange: (value: string) => void;
}) {
  const { label, value, hint, offers, onChange } = props;
  const id = useId();
  const fitting = offers?.filter(([name]) => name.toLowerCase().includes(value.toLowerCase()));
  return (
    <>
      <input
        {...CODE}
        aria-label={label}
        placeholder={hint}
        list={offers && id}
        size={Math.max(2, (value || hint).length)}
        value={value}
        onChange={({ target }) => onChange(target.value)}
      />
      {fitting && (
        <datalist id={id}>
          {fitting.slice(0, OFFERED).map(([name, known]) => (
            <option key={name} value={name} label={known} />
          ))}
        </datalist>
      )}
    </>
  );
}

function Remove({ label, onClick }: { readonly label: string; readonly onClick: () => void }) {
  return (
    <button type="button" className="quiet" aria-label={label} title={label} onClick={onClick}>
      <span aria-hidden="true">✕</span>
    </button>
  );
}

/** The paths of a document's outcome: none while they are on their way, null when its run cannot be played. */
function usePaths(document: Written | null): readonly Offer[] | null {
  const [paths, setPaths] = useState<readonly Offer[] | null>([]);
  useEffect(() => {
    setPaths([]);
    if (document === null) return;
    const worker = newWorker();
    function end(found: readonly Offer[] | null): void {
      worker.terminate();
      setPaths(found);
    }
    // The worker answers this call with nothing else.
    worker.onmessage = ({ data }: MessageEvent<Reply>) =>
      end('answer' in data ? (data.answer as Offer[]) : null);
    worker.onerror = () => end(null);
    const ask = { goal: ANYTHING, document };
    worker.postMessage({ id: 0, call: 'paths', ask } satisfies Request);
    return () => worker.terminate();
  }, [document]);
  return paths;
}
