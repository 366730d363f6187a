/**
 * The lazily loaded parts of the home page that need the simulation: the interactive picture with
 * its keyboard shortcuts, and its menu entries.
 */

import { useCallback } from 'react';
import { type Command, findRunCommand, useKeyboard } from '../../../hooks/keymap';
import { lazyComponent } from '../../../hooks/lazyModule';
import { useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import { OWN_APP } from '../../../scenario/own-app/ownAppName';
import { offersFailures, WithFailures } from '../../activities/failures/WithFailures';
import { ViewButton } from '../../stage/Header';
import { runCommand } from '../../stage/keyboardCommands';
import { TeachGroup } from '../../stage/SettingsGroups';
import { useWorkspaceTexts } from '../../stage/texts';
import { Workspace } from '../../stage/Workspace';
import { OpeningButton } from './OpeningButton';
import { useIsChapterOpening } from './useIsChapterOpening';

// Imported here and not by the home page, whose first load would list all of its files.
const OwnApp = lazyComponent(() => import('./own-app/OwnApp'), { isPage: true });

export default function LivePicture({ id }: { readonly id: string }) {
  const run = (
    <WithFailures>
      <LiveRun id={id} />
    </WithFailures>
  );
  return id === OWN_APP ? <OwnApp>{run}</OwnApp> : run;
}

function LiveRun({ id }: { readonly id: string }) {
  const { store, session } = useOrrery();
  useKeyboard(
    findRunCommand,
    useCallback((command: Command) => runCommand(command, { store, session }), [store, session]),
    useOrreryState(({ view }) => view.letterKeys),
  );
  const hasFailures = useOrreryState(offersFailures);
  const mainButton = useIsChapterOpening() && <OpeningButton />;
  return (
    <Workspace triesId={id} failures={hasFailures ? null : undefined} mainButton={mainButton} />
  );
}

/** The run's entries in the More menu. */
export function LiveMenu() {
  const texts = useWorkspaceTexts();
  const view = useOrreryState((state) => state.view);
  return (
    <>
      <TeachGroup />
      <div className="menu-list">
        <ViewButton changes={{ dock: 'activity', maximized: false }}>{texts.showDock}</ViewButton>
        {(['tableView', 'reducedMotion'] as const).map((name) => (
          <ViewButton key={name} aria-pressed={view[name]} changes={{ [name]: !view[name] }}>
            {texts[name]}
          </ViewButton>
        ))}
      </div>
    </>
  );
}
