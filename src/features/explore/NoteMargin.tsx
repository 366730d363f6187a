import { StruckText } from '../../components/StruckText';
import { useOrreryState } from '../../hooks/useOrrery';
import { useTranslate } from '../../hooks/useTexts';
import { getSecondLang } from '../../store/view';
import { findClaim } from '../home/claims';

/** Shows the study note claim that this step demonstrates, with any correction. */
export function NoteMargin({ code }: { code: string }) {
  const translate = useTranslate();
  const lang = useOrreryState(({ view }) => view.lang);
  const claim = findClaim(code);
  const otherLang = useOrreryState(({ view }) => getSecondLang(view, claim?.claim));
  if (claim === null) return null;
  return (
    <aside className="note-margin" data-note={claim.code}>
      <p>
        <b>
          {translate(claim.remark === null ? 'note.says' : 'note.errs', {
            topic: claim.topic[lang],
          })}
        </b>{' '}
        <StruckText text={claim.claim[lang]} wrong={claim.incorrectPart?.[lang]} />
      </p>
      {otherLang !== null && (
        <p lang={otherLang}>
          <StruckText text={claim.claim[otherLang]} wrong={claim.incorrectPart?.[otherLang]} />
        </p>
      )}
      {claim.remark !== null && (
        <p className="practice">
          <b>{translate('note.margin')}</b> {claim.remark[lang]}
        </p>
      )}
    </aside>
  );
}
