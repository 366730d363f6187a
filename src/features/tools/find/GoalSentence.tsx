/** Edits the find goal as a sentence with blanks, and as the equivalent text. */

import { Fragment, type ReactNode, useEffect, useId, useRef, useState } from 'react';
import { Select } from '../../../components/Select';
import { type PlainDocument, PRESET_GOALS } from '../../../find/goals';
import {
  COMPARISONS,
  createClause,
  findPresetGoal,
  type GoalClause,
  getDefaultDuration,
} from '../../../find/grammar';
import type { FindJob } from '../../../find/request';
import { useOrreryState } from '../../../hooks/useOrrery';
import { listEventTypes } from '../../../sim/cluster/assembly/entityNames';
import { createWorker } from '../../../worker/client/workerPlayer';
import type { WorkerReply, WorkerRequest } from '../../../worker/protocol/wire';
import { buildSentence, type GoalSentenceValues, parseSentence, TRIVIAL_GOAL } from './findForm';
import { findTexts } from './findTexts';

interface Props {
  readonly sentence: GoalSentenceValues;
  /**
   * The default find job, whose paths and moments are suggested, and the scenario being searched.
   */
  readonly defaults: FindJob | null;
  readonly document: PlainDocument | null;
  readonly onChange: (sentence: GoalSentenceValues) => void;
}

/** A suggested name and its description. */
type Suggestion = readonly [string, string];
const CUSTOM_CLAUSE_KINDS = ['path', 'event', 'moment'] as const;

export function GoalSentence({ sentence, defaults, document, onChange }: Props) {
  const lang = useOrreryState(({ view }) => view.lang);
  const labels = findTexts[lang];
  const { clauses, duration } = sentence;
  const baseDocument = document ?? defaults?.goal.domain.document ?? null;
  const paths = usePaths(clauses.some(({ kind }) => kind === 'path') ? baseDocument : null);
  const { moments = {}, timeline = [] } = defaults?.scenario ?? {};
  const momentNames = [
    ...Object.keys(moments),
    ...timeline.map(({ name }) => name).filter(Boolean),
  ];
  const defaultDuration = getDefaultDuration(clauses);
  const shownDuration = duration ?? defaultDuration;
  const sentenceRef = useRef<HTMLParagraphElement>(null);
  /** The pressed button may be gone, so move the focus to the sentence's last matching control. */
  function updateClauses(
    next: readonly GoalClause[],
    duration: string | null,
    control: string,
  ): void {
    onChange(buildSentence(next, duration));
    requestAnimationFrame(() =>
      [...(sentenceRef.current?.querySelectorAll<HTMLElement>(control) ?? [])].at(-1)?.focus(),
    );
  }
  const notes = clauses.map((clause) => {
    if (clause.kind !== 'path') return findPresetGoal(clause)?.definition[lang];
    const value = paths?.find(([path]) => path === clause.name)?.[1];
    return paths === null ? labels.noPaths : value && labels.defaultOutcome(clause.name, value);
  });
  return (
    <>
      <p className="search-goal" ref={sentenceRef}>
        {labels.sentenceStart}{' '}
        {clauses.map((clause, i) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: a clause is identified only by its position
          <Fragment key={i}>
            {i > 0 && `${labels.and} `}
            <ClauseEditor
              clause={clause}
              number={i + 1}
              paths={paths ?? []}
              moments={momentNames}
              onChange={(next) => onChange(buildSentence(clauses.with(i, next), duration))}
            />
            {clauses.length > 1 && (
              <RemoveButton
                label={labels.remove(i + 1)}
                onClick={() => updateClauses(clauses.toSpliced(i, 1), duration, 'select')}
              />
            )}{' '}
          </Fragment>
        ))}
        {shownDuration !== undefined && (
          <span className="search-duration">
            {labels.durationAffixes.before}{' '}
            <InlineInput
              label={labels.fields.lasts}
              value={shownDuration}
              hint={defaultDuration ?? '5s'}
              onChange={(next) => onChange(buildSentence(clauses, next))}
            />{' '}
            {labels.durationAffixes.after}
            {defaultDuration === undefined && (
              <RemoveButton
                label={labels.removeDuration}
                onClick={() => updateClauses(clauses, null, 'select')}
              />
            )}
          </span>
        )}
      </p>
      <p className="search-description">{[...new Set(notes)].filter(Boolean).join(' ')}</p>
      <div className="search-fields">
        <button
          type="button"
          className="quiet"
          onClick={() => updateClauses([...clauses, createClause('path')], duration, '[data-kind]')}
        >
          {labels.addClause}
        </button>
        {shownDuration === undefined && (
          <button
            type="button"
            className="quiet"
            onClick={() => updateClauses(clauses, '1s', 'input')}
          >
            {labels.addDuration}
          </button>
        )}
        <label>
          {labels.asText}
          <input
            {...CODE_INPUT_PROPS}
            value={sentence.text}
            onChange={({ target }) => onChange(parseSentence(target.value))}
          />
        </label>
      </div>
    </>
  );
}

/** Props for an input that takes code rather than prose. */
export const CODE_INPUT_PROPS = {
  type: 'text',
  className: 'mono',
  autoComplete: 'off',
  autoCapitalize: 'off',
  spellCheck: false,
} as const;

function ClauseEditor(props: {
  readonly clause: GoalClause;
  readonly number: number;
  readonly paths: readonly Suggestion[];
  readonly moments: readonly string[];
  readonly onChange: (clause: GoalClause) => void;
}) {
  const { clause, number, paths, moments, onChange } = props;
  const lang = useOrreryState(({ view }) => view.lang);
  const labels = findTexts[lang];
  const customKind = CUSTOM_CLAUSE_KINDS.find((kind) => kind === clause.kind);
  const names = customKind === 'event' ? listEventTypes() : moments;
  const sign = COMPARISONS.find((comparison) => comparison === clause.operator) ?? '=';
  const setValue = (value: string) => onChange({ ...clause, value });
  return (
    <>
      <InlineSelect
        shown={
          customKind === undefined
            ? findPresetGoal(clause)?.phrase[lang]
            : labels.customClauseLabels[customKind]
        }
      >
        <select
          aria-label={labels.clauseLabel(number)}
          data-kind=""
          data-first-focus=""
          value={clause.kind}
          onChange={({ target }) => onChange(createClause(target.value))}
        >
          {(['etcd', 'kubernetes'] as const).map((group) => (
            <optgroup key={group} label={labels.groups[group]}>
              {PRESET_GOALS.filter(({ domain }) => domain.name === group).map((presetGoal) => (
                <option key={presetGoal.name} value={presetGoal.name}>
                  {presetGoal.phrase[lang]}
                </option>
              ))}
            </optgroup>
          ))}
          <optgroup label={labels.groups.customClauseLabels}>
            {CUSTOM_CLAUSE_KINDS.map((kind) => (
              <option key={kind} value={kind}>
                {labels.customOptions[kind]}
              </option>
            ))}
          </optgroup>
        </select>
      </InlineSelect>{' '}
      {customKind !== undefined && (
        <InlineInput
          label={labels.fields[customKind]}
          value={clause.name}
          hint={labels.typeToSearch}
          suggestions={
            customKind === 'path' ? paths : [...new Set(names)].map((name) => [name, ''])
          }
          onChange={(name) => onChange({ ...clause, name })}
        />
      )}{' '}
      {customKind === 'path' && (
        <>
          <InlineSelect shown={labels.operators[sign]}>
            <Select
              aria-label={labels.fields.sign}
              value={sign}
              options={COMPARISONS.map((operator) => [operator, labels.operators[operator]])}
              onChange={(operator) => onChange({ ...clause, operator })}
            />
          </InlineSelect>{' '}
          <InlineInput
            label={labels.fields.value}
            value={clause.value}
            hint="…"
            onChange={setValue}
          />
        </>
      )}
      {customKind === 'event' && (
        <>
          {labels.happens}{' '}
          <InlineInput
            label={labels.fields.details}
            value={clause.value}
            hint="to=leader 3 times"
            onChange={setValue}
          />
        </>
      )}
      {customKind === 'moment' && labels.hasCome}
    </>
  );
}

/** Text that wraps with the rest of the sentence, with an invisible native select on top. */
function InlineSelect({
  shown,
  children,
}: {
  readonly shown: ReactNode;
  readonly children: ReactNode;
}) {
  return (
    <span className="search-choice">
      <span aria-hidden="true">{shown}</span>
      {children}
    </span>
  );
}

const MAX_SUGGESTIONS = 80;

function InlineInput(props: {
  readonly label: string;
  readonly value: string;
  readonly hint: string;
  readonly suggestions?: readonly Suggestion[];
  readonly onChange: (value: string) => void;
}) {
  const { label, value, hint, suggestions, onChange } = props;
  const id = useId();
  const matchingSuggestions = suggestions?.filter(([name]) =>
    name.toLowerCase().includes(value.toLowerCase()),
  );
  return (
    <>
      <input
        {...CODE_INPUT_PROPS}
        aria-label={label}
        placeholder={hint}
        list={suggestions && id}
        size={Math.max(2, (value || hint).length)}
        value={value}
        onChange={({ target }) => onChange(target.value)}
      />
      {matchingSuggestions && (
        <datalist id={id}>
          {matchingSuggestions.slice(0, MAX_SUGGESTIONS).map(([name, description]) => (
            <option key={name} value={name} label={description} />
          ))}
        </datalist>
      )}
    </>
  );
}

function RemoveButton({
  label,
  onClick,
}: {
  readonly label: string;
  readonly onClick: () => void;
}) {
  return (
    <button type="button" className="quiet" aria-label={label} title={label} onClick={onClick}>
      <span aria-hidden="true">✕</span>
    </button>
  );
}

/**
 * Returns the paths in a scenario's outcome: empty while loading, null if the scenario cannot be
 * run.
 */
function usePaths(document: PlainDocument | null): readonly Suggestion[] | null {
  const [paths, setPaths] = useState<readonly Suggestion[] | null>([]);
  useEffect(() => {
    setPaths([]);
    if (document === null) return;
    const worker = createWorker();
    function finish(result: readonly Suggestion[] | null): void {
      worker.terminate();
      setPaths(result);
    }
    // The worker's answer to this call always has this type.
    worker.onmessage = ({ data }: MessageEvent<WorkerReply>) =>
      finish('answer' in data ? (data.answer as Suggestion[]) : null);
    worker.onerror = () => finish(null);
    const request = { goal: TRIVIAL_GOAL, document };
    worker.postMessage({ id: 0, call: 'paths', request } satisfies WorkerRequest);
    return () => worker.terminate();
  }, [document]);
  return paths;
}
