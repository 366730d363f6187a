/** Exports the user's session as a guide. */

import { useState } from 'react';
import { saveFile } from '../../../components/saveFile';
import { useOrrery } from '../../../hooks/useOrrery';
import { useWorkspaceTexts } from '../../stage/texts';
import { recordGuide } from './recordGuide';

/** A menu item that downloads the current branch's commands and faults as Markdown. */
export default function SaveAsGuide() {
  const orrery = useOrrery();
  const texts = useWorkspaceTexts();
  const [status, setStatus] = useState<'saveGuide' | 'guideSaved' | 'guideNotSaved'>('saveGuide');
  const save = async () => saveFile('guide.md', await recordGuide(orrery), 'text/markdown');
  return (
    <button
      type="button"
      aria-live="polite"
      onClick={() =>
        save().then(
          () => setStatus('guideSaved'),
          () => setStatus('guideNotSaved'),
        )
      }
    >
      {texts[status]}
    </button>
  );
}
