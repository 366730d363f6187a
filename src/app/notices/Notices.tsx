import './notices.css';
import { useState } from 'react';
import type { Lang } from '../../i18n/text';
import type { Clamp, Mismatch, Notice } from '../../store/place';
import { useSay } from '../../ui/i18n';
import { isServerThere } from '../../ui/later';
import { printTime } from '../../ui/narration';
import { useOrrery, useOrreryState } from '../../ui/orrery';
import { useCopy } from '../../ui/useCopy';

/** What was wrong with the link that led here. Calm, and never in the way. */

export default function Notices({ notice }: { notice: Notice }) {
  switch (notice.kind) {
    case 'broken':
      return <Broken notice={notice} />;
    case 'missing':
      return <Missing notice={notice} />;
    case 'adjusted':
      return <Adjusted clamps={notice.clamps} />;
    case 'unfetched':
      return <Unfetched />;
    case 'mismatch':
      return <MismatchNotice notice={notice} />;
  }
}

function Broken({ notice }: { notice: Extract<Notice, { kind: 'broken' }> }) {
  const say = useSay();
  const { address } = useOrrery();
  const isOnStage = useOrreryState(({ place }) => place.page === 'stage');
  const [copied, copy] = useCopy();
  return (
    <section className="notice" role="status">
      <p>
        <b>{say('broken.title')}</b> {say(isOnStage ? 'broken.kept' : 'broken.nothing')}
      </p>
      <ul>
        {notice.problems.map((problem) => (
          <li key={`${problem.part} ${problem.detail}`}>
            {say(`broken.problem.${problem.kind}`, { part: problem.part })}{' '}
            <span lang="en" className="look">
              {problem.detail}
            </span>
          </li>
        ))}
      </ul>
      {notice.clamps !== undefined && notice.clamps.length > 0 && (
        <p>
          <Clamps clamps={notice.clamps} />
        </p>
      )}
      <label>
        <span className="label">{say('broken.raw')}</span>
        <textarea readOnly rows={2} value={notice.raw} className="mono" />
      </label>
      <p className="buttons">
        <button type="button" className="btn" onClick={() => copy(notice.raw)}>
          {say(copied === 'copied' ? 'broken.copied' : 'broken.copy')}
        </button>
        <button type="button" className="btn" onClick={() => address.dismissNotice()}>
          {say('broken.dismiss')}
        </button>
      </p>
    </section>
  );
}

function Missing({ notice }: { notice: Extract<Notice, { kind: 'missing' }> }) {
  const say = useSay();
  return (
    <section className="notice" role="status">
      <p>
        <b>{say('missing.title', { id: notice.id })}</b>{' '}
        {notice.near.length > 0 && (
          <>
            {say('missing.near')}{' '}
            {notice.near.map((id) => (
              <a key={id} className="link" href={`#/s/${id}`}>
                {id}
              </a>
            ))}{' '}
          </>
        )}
      </p>
      <p className="look">{say('missing.below')}</p>
    </section>
  );
}

/** The link's proof does not fit: another engine, or a link that was changed. The run here stays as it is. */
function MismatchNotice({ notice }: { notice: Mismatch }) {
  const { session, address } = useOrrery();
  const words = texts[useOrreryState(({ view }) => view.lang)];
  const [isShown, setShown] = useState(false);
  const { departs, at } = notice;

  function show(): void {
    setShown(true);
    session.step({ at: departs?.from ?? at });
  }

  return (
    <section className="notice" role="status" data-notice="mismatch">
      <p>
        <b>{words.title}</b> {madeBy(notice, words)} {whatDiffers(notice, words)}
      </p>
      {isShown && <Difference notice={notice} words={words} />}
      <p className="buttons">
        {!isShown && (
          <button type="button" className="btn" onClick={show}>
            {words.show}
          </button>
        )}
        <button type="button" className="btn" onClick={() => address.dismissNotice()}>
          {words.dismiss}
        </button>
      </p>
    </section>
  );
}

function madeBy({ engine, own }: Mismatch, words: MismatchTexts): string {
  if (engine === '') return words.unknownEngine(own);
  return engine === own ? words.sameEngine(own) : words.made(engine, own);
}

function whatDiffers({ departs, hasWay, at }: Mismatch, words: MismatchTexts): string {
  if (departs !== null) return words.differsFrom(printTime(departs.from));
  return hasWay ? words.onlyPrint(printTime(at)) : words.noWay(printTime(at));
}

/** Between which two moments the run leaves the recorded way, with both to go to; or why that is unknown. */
function Difference({ notice, words }: { notice: Mismatch; words: MismatchTexts }) {
  const { session } = useOrrery();
  const { departs, hasWay, said, found } = notice;
  if (departs === null)
    return (
      <p className="difference" data-difference="print">
        {hasWay ? words.printAlone : words.unlocated} {words.print}: {words.inLink}{' '}
        <code>{said}</code>, {words.here} <code>{found}</code>.
      </p>
    );
  const [from, to] = [printTime(departs.from), printTime(departs.to)];
  return (
    <p className="difference" data-difference="way">
      {words.between(from, to)}{' '}
      <button type="button" className="link" onClick={() => session.step({ at: departs.from })}>
        {words.goBefore(from)}
      </button>{' '}
      <button type="button" className="link" onClick={() => session.step({ at: departs.to })}>
        {words.goAfter(to)}
      </button>
    </p>
  );
}

/** What is said when a link's proof does not fit the replay. Times come printed, with their unit. */
interface MismatchTexts {
  readonly title: string;
  /** Who made the link, and what replayed it. */
  readonly made: (engine: string, own: string) => string;
  readonly sameEngine: (own: string) => string;
  readonly unknownEngine: (own: string) => string;
  /** The replay leaves the recorded way here. */
  readonly differsFrom: (time: string) => string;
  /** Every event is the same, the fingerprint is not. */
  readonly onlyPrint: (time: string) => string;
  /** The link does not hold its way. */
  readonly noWay: (time: string) => string;
  readonly show: string;
  readonly dismiss: string;
  readonly between: (from: string, to: string) => string;
  readonly goBefore: (time: string) => string;
  readonly goAfter: (time: string) => string;
  readonly print: string;
  readonly inLink: string;
  readonly here: string;
  readonly printAlone: string;
  readonly unlocated: string;
}

const en: MismatchTexts = {
  title: 'The replay is not what the link says.',
  made: (engine, own) => `This link was made with engine ${engine}. Replayed on ${own},`,
  sameEngine: (own) => `This link was made with engine ${own}, as it runs here. Replayed,`,
  unknownEngine: (own) => `The link does not say which engine made it. Replayed on engine ${own},`,
  differsFrom: (time) => `the run differs from t = ${time}.`,
  onlyPrint: (time) => `every event is the same, but the fingerprint at t = ${time} is not.`,
  noWay: (time) => `the state at t = ${time} is another one.`,
  show: 'Show difference',
  dismiss: 'Hide this message',
  between: (from, to) =>
    `Up to t = ${from} the events are those of the link; by t = ${to} they are not. The first one that differs lies between.`,
  goBefore: (time) => `Go to t = ${time}`,
  goAfter: (time) => `Go to t = ${time}`,
  print: 'Fingerprint',
  inLink: 'in the link',
  here: 'here',
  printAlone:
    'The link records the way to its moment, and this run follows it to the end. So the eight digits were changed, or the engine writes its state in another form.',
  unlocated: 'The link does not record the way to its moment, so the place cannot be named.',
};

const ko: MismatchTexts = {
  title: '다시 실행한 결과가 링크의 기록과 달라요.',
  made: (engine, own) => `이 링크는 엔진 ${engine}에서 만들었어요. 엔진 ${own}에서 다시 실행하니`,
  sameEngine: (own) => `이 링크는 여기와 같은 엔진 ${own}에서 만들었어요. 다시 실행하니`,
  unknownEngine: (own) => `이 링크에는 만든 엔진이 적혀 있지 않아요. 엔진 ${own}에서 다시 실행하니`,
  differsFrom: (time) => `t = ${time}부터 실행이 달라요.`,
  onlyPrint: (time) => `이벤트는 모두 같은데 t = ${time}의 지문이 달라요.`,
  noWay: (time) => `t = ${time}의 상태가 달라요.`,
  show: '차이 보기',
  dismiss: '이 메시지 숨기기',
  between: (from, to) =>
    `t = ${from}까지는 링크의 이벤트와 같고, t = ${to}에는 달라져 있어요. 처음 다른 이벤트는 그 사이에 있어요.`,
  goBefore: (time) => `t = ${time}로 이동`,
  goAfter: (time) => `t = ${time}로 이동`,
  print: '지문',
  inLink: '링크',
  here: '여기',
  printAlone:
    '링크에는 이 순간까지의 길이 적혀 있고, 이 실행은 그 길을 끝까지 따라가요. 여덟 자리 지문이 바뀌었거나, 엔진이 상태를 다른 형식으로 적은 거예요.',
  unlocated: '링크에 이 순간까지의 길이 적혀 있지 않아서 어디서 달라지는지는 알 수 없어요.',
};

export const texts: Readonly<Record<Lang, MismatchTexts>> = { en, ko };

type Told = (asked: string, instead: string) => string;

/** What a link asked for and this run does not have. */
export const clampTexts: Readonly<
  Record<Lang, Readonly<Record<Clamp['part'], Told>> & { readonly dismiss: string }>
> = {
  en: {
    t: (asked, instead) => `The link asks for t = ${asked}; this run ends at ${instead}.`,
    step: (asked, instead) =>
      instead === ''
        ? `The link asks for step ${asked}; this scenario has no lesson.`
        : `The link asks for step ${asked}; here is step ${instead}.`,
    f: (asked) => `The link points to ${asked}, which is not in this run.`,
    b: (asked, instead) => `The link asks for branch ${asked}; here is branch ${instead}.`,
    d: (asked) => `Branch ${asked}, which the link wants beside it, does not exist.`,
    dismiss: 'Hide this message',
  },
  ko: {
    t: (asked, instead) => `링크는 t = ${asked}을 가리키는데, 이 실행은 ${instead}에 끝나요.`,
    step: (asked, instead) =>
      instead === ''
        ? `링크는 ${asked}단계를 가리키는데, 이 시나리오에는 레슨이 없어요.`
        : `링크는 ${asked}단계를 가리키는데, 여기는 ${instead}단계예요.`,
    f: (asked) => `링크가 가리키는 ${asked}, 이 실행에는 없어요.`,
    b: (asked, instead) => `링크가 말하는 갈래 ${asked} 대신 갈래 ${instead}를 보여 드려요.`,
    d: (asked) => `링크가 나란히 보려는 갈래 ${asked}, 여기에는 없어요.`,
    dismiss: '이 메시지 숨기기',
  },
};

/** One line: what the link asked for, and what is shown instead. */
function Adjusted({ clamps }: { readonly clamps: readonly Clamp[] }) {
  const { address } = useOrrery();
  const words = clampTexts[useOrreryState(({ view }) => view.lang)];
  return (
    <section className="notice" role="status" data-notice="adjusted">
      <p>
        <Clamps clamps={clamps} />{' '}
        <button type="button" className="btn" onClick={() => address.dismissNotice()}>
          {words.dismiss}
        </button>
      </p>
    </section>
  );
}

function Clamps({ clamps }: { readonly clamps: readonly Clamp[] }) {
  const words = clampTexts[useOrreryState(({ view }) => view.lang)];
  return <>{clamps.map(({ part, asked, instead }) => words[part](asked, instead)).join(' ')}</>;
}

/** The link is fine, but what it names did not arrive. What was open stays open. */
function Unfetched() {
  const say = useSay();
  const { address } = useOrrery();
  const [isOffline, setOffline] = useState(false);
  async function tryAgain(): Promise<void> {
    if (await address.followAgain()) return;
    // The file is gone since a newer version is there; its page knows the new one.
    if (await isServerThere()) window.location.reload();
    else setOffline(true);
  }
  return (
    <section className="notice" role="alert" data-notice="unfetched">
      <p>
        {say(isOffline ? 'unfetched.offline' : 'unfetched.title')}{' '}
        <button type="button" className="btn" onClick={() => void tryAgain()}>
          {say('unfetched.again')}
        </button>
      </p>
    </section>
  );
}
