/** The export of the cluster's objects as YAML, with the choice of objects. */

import { type ReactElement, useState } from 'react';
import { useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import { useRunQuery } from '../../../hooks/useRunQuery';
import type { ExportRequest } from '../../../sim/cluster/inspection/kubectl/editorQueries';
import { formatSelection } from '../../../store/selection';
import { isKubeObject } from '../../tools/why/subjects';
import type { ExportTarget } from './exportTargets';
import { exportTexts } from './texts';

export function useManifestExport(): ExportTarget {
  const { session } = useOrrery();
  const labels = exportTexts[useOrreryState(({ view }) => view.lang)].manifests;
  const [request, setRequest] = useState<ExportRequest>({ isPortable: false });
  const [isOpen, setOpen] = useState(false);
  async function exportYaml(): Promise<string> {
    const { text, count } = await session.query('exportedObjects', request);
    if (count === 0) throw new Error(labels.none);
    return text;
  }
  return {
    title: labels.title,
    name: 'objects',
    files: { yaml: exportYaml },
    note: (
      <details onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
        <summary>{labels.choose}</summary>
        {isOpen && <ManifestOptions request={request} onChange={setRequest} />}
      </details>
    ),
  };
}

interface OptionsProps {
  readonly request: ExportRequest;
  readonly onChange: (request: ExportRequest) => void;
}

function ManifestOptions({ request, onChange }: OptionsProps): ReactElement {
  const labels = exportTexts[useOrreryState(({ view }) => view.lang)].manifests;
  const selected = useOrreryState(({ selection }) => formatSelection(selection));
  // The previous answer stays while the next one loads, so that the selects keep their options.
  const { data } = useRunQuery('exportedObjects', request, { intervalMs: 300 });
  const { isPortable, id, withOwned } = request;
  const renderFilter = (field: 'kind' | 'namespace', values: readonly string[] = []) => (
    <label>
      {labels[field]}
      <select
        value={request[field] ?? ''}
        onChange={({ target }) => onChange({ ...request, [field]: target.value })}
      >
        <option value="">{labels.all}</option>
        {values.map((value) => (
          <option key={value}>{value}</option>
        ))}
      </select>
    </label>
  );
  return (
    <div className="export-options">
      {id === undefined && renderFilter('kind', data?.kinds)}
      {id === undefined && renderFilter('namespace', data?.namespaces)}
      {selected !== null && isKubeObject(selected) && (
        <Checkbox
          text={labels.only(selected)}
          isChecked={id !== undefined}
          onChange={(isOnly) => onChange({ isPortable, ...(isOnly && { id: selected }) })}
        />
      )}
      {id !== undefined && (
        <Checkbox
          text={labels.withOwned}
          isChecked={withOwned === true}
          onChange={(isChecked) => onChange({ ...request, withOwned: isChecked })}
        />
      )}
      <Checkbox
        text={labels.portable}
        isChecked={isPortable}
        onChange={(isChecked) => onChange({ ...request, isPortable: isChecked })}
      />
      <p role="status">{data && labels.count(data.count, data.leftOut)}</p>
    </div>
  );
}

interface CheckboxProps {
  readonly text: string;
  readonly isChecked: boolean;
  readonly onChange: (isChecked: boolean) => void;
}

function Checkbox({ text, isChecked, onChange }: CheckboxProps): ReactElement {
  return (
    <label>
      <input
        type="checkbox"
        checked={isChecked}
        onChange={({ target }) => onChange(target.checked)}
      />
      {text}
    </label>
  );
}
