/** Asks whether manifests that were pasted or dropped on a running app belong to it. */

import '../../../session/files/openDialog.css';
import { TitledDialog } from '../../../../components/TitledDialog';
import { type AppFiles, getApp } from './appFiles';
import { useOwnAppTexts } from './texts';

interface Props {
  readonly arrived: AppFiles;
  readonly onAdd: () => void;
  readonly onRunAlone: () => void;
  readonly onClose: () => void;
}

const MAX_NAMES = 5;

export function ArrivalDialog({ arrived, onAdd, onRunAlone, onClose }: Props) {
  const texts = useOwnAppTexts();
  const titles = getApp(arrived).objects.flatMap(({ source }) => source?.title || []);
  const names = titles.length > 0 ? titles : arrived.files.map(({ name }) => name);
  return (
    <TitledDialog className="open-dialog" title={texts.arrival} onClose={onClose}>
      <p translate="no">
        {names.slice(0, MAX_NAMES).join(', ')}{' '}
        {names.length > MAX_NAMES && texts.more(names.length - MAX_NAMES)}
      </p>
      <p className="buttons">
        <button type="button" className="btn primary" data-first-focus="" onClick={onAdd}>
          {texts.add}
        </button>
        <button type="button" className="btn" onClick={onRunAlone}>
          {texts.runAlone}
        </button>
      </p>
    </TitledDialog>
  );
}
