/** A banner, shown above any page, that warns when a write to the browser's storage has failed. */

import './storageNotice.css';
import { useState } from 'react';
import { useStore } from 'zustand';
import { useOrreryState } from '../../hooks/useOrrery';
import { hasUnstoredWork, unstoredKeysStore } from '../../store/storage/unstored';

export default function StorageNotice() {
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

export const storageTexts = {
  en: {
    refused: 'This browser’s storage is full or blocked.',
    work: 'Your latest work is lost when this tab closes. Copy its link or download it to keep it.',
    setting: 'Progress and settings last until this page is closed.',
    hide: 'Hide',
  },
  ko: {
    refused: '브라우저 저장 공간이 가득 찼거나 막혀 있어요.',
    work: '이 탭을 닫으면 최근 작업이 사라져요. 링크를 복사하거나 파일로 내려받아 보관해 주세요.',
    setting: '진도와 설정은 이 페이지를 닫을 때까지만 남아요.',
    hide: '숨기기',
  },
} as const;
