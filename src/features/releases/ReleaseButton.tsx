/** Shows the releases of the current branch, and opens the dialog that compares and switches them. */

import { useState } from 'react';
import { lazyComponent } from '../../hooks/lazyModule';
import { useOrreryState } from '../../hooks/useOrrery';
import { useTranslate } from '../../hooks/useTexts';
import { getRunCluster } from '../../scenario/runCluster';
import { getCurrentBranch } from '../../store/branches';
import { listRunReleases } from './runReleases';

const ReleaseDialog = lazyComponent(() => import('./ReleaseDialog'));

export function ReleaseButton() {
  const translate = useTranslate();
  const [isOpen, setOpen] = useState(false);
  const scenario = useOrreryState(({ run }) => run?.input.scenario);
  const actions = useOrreryState(({ branches }) => getCurrentBranch(branches).actions);
  const releases = scenario ? listRunReleases(getRunCluster(scenario, actions)) : [];
  if (releases.length === 0) return null;
  return (
    <>
      <button
        type="button"
        className="quiet release-button mono"
        aria-haspopup="dialog"
        title={translate('bar.releases')}
        onClick={() => setOpen(true)}
      >
        {releases.map(({ program, version }) => (
          <span key={program}>
            {program === 'etcd' ? 'etcd ' : 'v'}
            {version.split('.', 2).join('.')}{' '}
          </span>
        ))}
      </button>
      {isOpen && <ReleaseDialog releases={releases} onClose={() => setOpen(false)} />}
    </>
  );
}
