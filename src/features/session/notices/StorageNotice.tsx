/** Banners above any page: storage has refused a write, or work has been kept as a copy. */

import '../files/openDialog.css';
import './storageNotice.css';
import { useState } from 'react';
import { useStore } from 'zustand';
import { TitledDialog } from '../../../components/TitledDialog';
import { useOrreryState } from '../../../hooks/useOrrery';
import { useStorageVersion } from '../../../hooks/useStored';
import { listCopies, markCopiesSeen } from '../../../store/storage/copies';
import { hasUnstoredWork, unstoredKeysStore } from '../../../store/storage/unstored';
import { KeptCopies } from './KeptCopies';
import { storageTexts } from './storageTexts';

export default function StorageNotice() {
  return (
    <div className="storage-notices">
      <RefusalNotice />
      <CopyNotice />
    </div>
  );
}

function RefusalNotice() {
  const texts = storageTexts[useOrreryState(({ view }) => view.lang)];
  const keys = Object.keys(useStore(unstoredKeysStore));
  // The storage keys that had failed when the user hid the notice. The notice reappears if another
  // key fails, but not if one of these fails again.
  const [hiddenKeys, setHiddenKeys] = useState<readonly string[]>([]);
  if (keys.every((key) => hiddenKeys.includes(key))) return null;
  return (
    <div className="storage-notice" role="alert">
      <p>
        <b>{texts.refused}</b> {hasUnstoredWork() ? texts.work : texts.setting}
      </p>
      <button type="button" className="btn" onClick={() => setHiddenKeys(keys)}>
        {texts.hide}
      </button>
    </div>
  );
}

function CopyNotice() {
  const texts = storageTexts[useOrreryState(({ view }) => view.lang)];
  useStorageVersion();
  const [isOpen, setOpen] = useState(false);
  function onClose(): void {
    setOpen(false);
    markCopiesSeen();
  }
  if (isOpen)
    return (
      <TitledDialog className="open-dialog copies-dialog" title={texts.copies} onClose={onClose}>
        <KeptCopies />
      </TitledDialog>
    );
  const newest = listCopies().find(({ isSeen }) => !isSeen);
  if (newest === undefined) return null;
  return (
    <div className="storage-notice" role="alert" data-notice="copy">
      <p>
        <b>{newest.reason === 'damaged' ? texts.damaged : texts.conflict}</b> {texts.kept}
      </p>
      <button type="button" className="btn" onClick={() => setOpen(true)}>
        {texts.show}
      </button>
      <button type="button" className="btn" onClick={markCopiesSeen}>
        {texts.hide}
      </button>
    </div>
  );
}
