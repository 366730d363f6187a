import { secondLang } from '../../store/view';
import { useSay } from '../../ui/i18n';
import { useOrreryState } from '../../ui/orrery';
import { Struck } from '../../ui/Struck';
import { claimOf } from '../gallery/claims';

/** The study note's claim that this step shows, and what practice adds to it. */
export function NoteMargin({ code }: { code: string }) {
  const say = useSay();
  const lang = useOrreryState(({ view }) => view.lang);
  const claim = claimOf(code);
  const other = useOrreryState(({ view }) => secondLang(view, claim?.claim));
  if (claim === null) return null;
  return (
    <aside className="note-margin" data-note={claim.code}>
      <p>
        <b>
          {say(claim.margin === null ? 'note.says' : 'note.errs', { topic: claim.topic[lang] })}
        </b>{' '}
        <Struck text={claim.claim[lang]} wrong={claim.wrong?.[lang]} />
      </p>
      {other !== null && (
        <p lang={other}>
          <Struck text={claim.claim[other]} wrong={claim.wrong?.[other]} />
        </p>
      )}
      {claim.margin !== null && (
        <p className="practice">
          <b>{say('note.margin')}</b> {claim.margin[lang]}
        </p>
      )}
    </aside>
  );
}
