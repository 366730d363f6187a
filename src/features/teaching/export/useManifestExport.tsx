/** The export of the cluster's objects as YAML, with the choice of objects. */

import { type ReactElement, useState } from 'react';
import { Checkbox } from '../../../components/Checkbox';
import { Select } from '../../../components/Select';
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
      <Select
        value={request[field] ?? ''}
        options={[['', labels.all], ...values]}
        onChange={(value) => onChange({ ...request, [field]: value })}
      />
    </label>
  );
  return (
    <div className="export-options">
      {id === undefined && renderFilter('kind', data?.kinds)}
      {id === undefined && renderFilter('namespace', data?.namespaces)}
      {selected !== null && isKubeObject(selected) && (
        <Checkbox
          checked={id !== undefined}
          onChange={(isOnly) => onChange({ isPortable, ...(isOnly && { id: selected }) })}
        >
          {labels.only(selected)}
        </Checkbox>
      )}
      {id !== undefined && (
        <Checkbox
          checked={withOwned === true}
          onChange={(isChecked) => onChange({ ...request, withOwned: isChecked })}
        >
          {labels.withOwned}
        </Checkbox>
      )}
      <Checkbox
        checked={isPortable}
        onChange={(isChecked) => onChange({ ...request, isPortable: isChecked })}
      >
        {labels.portable}
      </Checkbox>
      <p role="status">{data && labels.count(data.count, data.leftOut)}</p>
    </div>
  );
}
