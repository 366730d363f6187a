/** Offers a link to keep before a student leaves a talk, because a browser may delete their place. */

import '../../session/files/openDialog.css';
import './stopDialog.css';
import { CloseButton } from '../../../components/CloseButton';
import { LinkField } from '../../../components/LinkField';
import { Modal } from '../../../components/Modal';
import { useCopy } from '../../../hooks/useCopy';
import { useTalkTexts } from './talkTexts';

interface Props {
  /** The number of the open part, from 1, and the link that starts there. */
  readonly part: number;
  readonly url: string;
  readonly onStop: () => void;
  readonly onClose: () => void;
}

export function StopDialog({ part, url, onStop, onClose }: Props) {
  const texts = useTalkTexts();
  const [status, copy] = useCopy();
  return (
    <Modal className="open-dialog stop-dialog" labelledBy="stop-title" onClose={onClose}>
      {(close) => (
        <>
          <header className="open-dialog-head">
            <h2 id="stop-title">{texts.stop}</h2>
            <CloseButton aria-label={texts.keepGoing} onClick={close} />
          </header>
          <p>{texts.placeIsSaved}</p>
          <p>{texts.keepLink(part)}</p>
          <footer>
            <button type="button" className="btn" aria-live="polite" onClick={() => copy(url)}>
              {status === 'idle' ? texts.copyPart : texts[status]}
            </button>
            <LinkField className="mono" aria-label={texts.copyPart} value={url} />
            <button type="button" className="btn primary" data-first-focus onClick={onStop}>
              {texts.stopNow}
            </button>
          </footer>
        </>
      )}
    </Modal>
  );
}
