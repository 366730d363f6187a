import { useState } from 'react';
import { Checkbox } from '../../../components/Checkbox';
import { saveFile } from '../../../components/saveFile';
import { useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import { exportRunAsYaml, forkIntoBuilder } from './runAsFile';
import { useShareTexts } from './texts';

/** Offers the scenario as a file, with the current branch's actions. */
export function ScenarioFile() {
  const orrery = useOrrery();
  const { store, library } = orrery;
  const id = useOrreryState(({ run }) => run?.input.scenario.id ?? '');
  const actionCount = useOrreryState(({ run }) => run?.input.actions.length ?? 0);
  const labels = useShareTexts();
  const [changes, setChanges] = useState(true);
  const [status, setStatus] = useState('');
  const name = `${id}.yaml`;

  async function download(): Promise<void> {
    saveFile(name, await exportRunAsYaml(store, library, changes), 'application/yaml');
  }

  return (
    <>
      <h3>{labels.scenarioFile}</h3>
      <p className="share-file">
        <span className="hint-text">{labels.aboutFile}</span>
        <code className="hint-text">{labels.runCommand(name)}</code>
      </p>
      {actionCount > 0 && (
        <fieldset className="share-include">
          <legend className="label">{labels.include}</legend>
          <Checkbox checked={changes} onChange={setChanges}>
            {labels.changes} ({actionCount})
          </Checkbox>
        </fieldset>
      )}
      <p className="buttons">
        <button
          type="button"
          className="btn"
          data-file="yaml"
          onClick={() => {
            download().then(
              () => setStatus(labels.saved(name)),
              () => setStatus(labels.fileFailed),
            );
          }}
        >
          {labels.download}
        </button>
        <button
          type="button"
          className="btn"
          onClick={() =>
            void forkIntoBuilder(orrery, changes).catch(() => setStatus(labels.fileFailed))
          }
        >
          {labels.fork}
        </button>
      </p>
      <p className="hint-text" role="status">
        {status}
      </p>
    </>
  );
}
