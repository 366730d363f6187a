/** Changes the release, the size and the provider of a run's cluster. */

import './releases.css';
import { useState } from 'react';
import { getActionDefinition } from '../../../actions/registry';
import { Select } from '../../../components/Select';
import { useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import { formatLink } from '../../../protocols/link/link';
import { parseScenario } from '../../../scenario/read/yaml';
import { isSameJson } from '../../../sim/base/kernel/json';
import type { ClusterSpec } from '../../../sim/kube/config/spec';
import { exportRunAsYaml } from '../share/runAsFile';
import { writeClusterSettings } from './clusterSettings';
import { readClusterSettings } from './readClusterSettings';
import { listChoices } from './releaseDifferences';
import { releaseTexts } from './texts';

const SIZES = {
  controlPlane: [0, 1, 3],
  nodes: [1, 2, 3, 4, 5, 6, 10, 20, 50, 100],
  members: [1, 2, 3, 4, 5, 7, 9],
};

export default function ClusterSettingsForm({ cluster }: { readonly cluster: ClusterSpec }) {
  const { store, session, library } = useOrrery();
  const texts = releaseTexts[useOrreryState(({ view }) => view.lang)];
  const old = readClusterSettings(cluster);
  const [settings, setSettings] = useState(old);
  const [error, setError] = useState('');
  const program = cluster.kube ? 'kubernetes' : 'etcd';
  const isNewRun = !isSameJson({ ...settings, release: old.release }, old);

  /** Another release is a branch of this run, which keeps the user's commands. */
  async function switchRelease(): Promise<void> {
    const action = {
      do: cluster.kube ? 'useKubernetes' : 'useEtcd',
      version: settings.release,
    } as const;
    const obstacle = getActionDefinition(action).validate(action, cluster.lab, cluster.kube);
    if (obstacle) throw new Error(obstacle.message);
    await session.actAtStart([action]);
  }
  async function openNewRun(): Promise<void> {
    const original = parseDocument(await exportRunAsYaml(store, library, false));
    const document = parseDocument(JSON.stringify(writeClusterSettings(original, old, settings)));
    window.location.hash = await formatLink({ route: { kind: 'custom', document }, view: {} });
  }
  const renderSize = (name: keyof typeof SIZES) => (
    <label>
      {texts[name]}
      <Select
        value={settings[name]}
        options={[...new Set([...SIZES[name], old[name]])]
          .sort((a, b) => a - b)
          .map((size) => (name === 'controlPlane' && size === 0 ? [size, texts.managed] : size))}
        onChange={(size) => setSettings({ ...settings, [name]: size })}
      />
    </label>
  );
  return (
    <form
      className="cluster-settings"
      onChange={() => setError('')}
      onSubmit={(event) => {
        event.preventDefault();
        (isNewRun ? openNewRun() : switchRelease()).catch(({ message }) => setError(message));
      }}
    >
      <div className="menu-list">
        <label>
          {texts.programs[program]}
          <Select
            value={settings.release}
            options={listChoices(program, [old.release])}
            onChange={(release) => setSettings({ ...settings, release })}
          />
        </label>
        {cluster.kube && renderSize('controlPlane')}
        {cluster.kube && renderSize('nodes')}
        {settings.controlPlane === 0 && renderSize('members')}
        {cluster.kube && (
          <label>
            {texts.cloud}
            <input
              type="checkbox"
              checked={settings.hasCloud}
              onChange={({ target }) => setSettings({ ...settings, hasCloud: target.checked })}
            />
          </label>
        )}
      </div>
      {isNewRun && <p className="hint-text">{texts.startsOver}</p>}
      {error !== '' && (
        <p className="hint-text" role="alert">
          {texts.rejected}{' '}
          <span translate="no" lang="en">
            {error}
          </span>
        </p>
      )}
      <button type="submit" className="btn primary" disabled={isSameJson(settings, old)}>
        {texts.apply}
      </button>
    </form>
  );
}

function parseDocument(text: string): object {
  const parsed = parseScenario(text);
  if ('problems' in parsed) throw new Error(parsed.problems[0]?.message);
  return parsed.document;
}
