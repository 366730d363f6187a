import { useMemo } from 'react';
import type { Link } from '../../link/link';
import { changeView } from '../../store/store';
import { printTime } from '../../ui/narration';
import { useOrrery, useOrreryState } from '../../ui/orrery';
import { isFound } from '../playback/lessonSteps';
import { QrScreen } from './QrCode';
import { QR_MAX, sharedLink, useMomentLink, useUrl } from './sharedLink';
import { texts } from './texts';

/** The link of this moment for the phones of a class, which keep their own language and look. */
export default function MomentCode() {
  const { store } = useOrrery();
  const words = texts[useOrreryState(({ view }) => view.lang)];
  const link = useMomentLink();
  const close = () => changeView(store, { qrOpen: false });
  if (link === null) return null;
  if (link === 'failed') return <QrScreen url="" line={words.linkFailed} onClose={close} />;
  return <Made link={link} onClose={close} />;
}

function Made({ link, onClose }: { readonly link: Link; readonly onClose: () => void }) {
  const words = texts[useOrreryState(({ view }) => view.lang)];
  const title = useOrreryState(({ run, view }) => run?.input.scenario.title[view.lang] ?? '');
  const url = useUrl(
    useMemo(
      () => sharedLink(link, { what: 'moment', changes: true, lang: null, theme: null }),
      [link],
    ),
  );
  const searchedAt = useOrreryState((state) => (isFound(state) ? state.view.ledFrom.found : ''));
  // A find's own link is too long to scan; at a lesson's end every phone's search finds the same.
  if (url.length > QR_MAX && searchedAt?.match(/^#\/s\/.*[?&]n=/))
    return (
      <QrScreen url={url.replace(/#.*/, searchedAt)} line={words.qrOfSearch} onClose={onClose} />
    );
  const { t } = link.view;
  const line = t === undefined ? title : words.moment(title, printTime(t));
  return <QrScreen url={url} line={line} onClose={onClose} />;
}
