/** The options of the Find dialog. */

import type { ReactNode } from 'react';
import { Checkbox } from '../../../components/Checkbox';
import { getAvailableFaults } from '../../../find/faults';
import type { FindJob } from '../../../find/request';
import { formatDisabledRule, getSettingLabel } from '../../../find/results';
import { useOrreryState } from '../../../hooks/useOrrery';
import { RULE_TEXTS } from '../../../i18n/ruleTexts';
import { FAULT_KINDS, OPTIONAL_RAFT_RULES } from '../../../scenario/format/schema';
import { withoutHomeRun } from '../../../store/homePictures';
import { formatGroupedNumber } from '../../../worker/lessons/narration';
import type { FindFormValues, ParsedFindForm } from './findForm';
import { findTexts } from './findTexts';
import { CODE_INPUT_PROPS } from './GoalSentence';

interface Props {
  readonly values: FindFormValues;
  readonly parsedForm: ParsedFindForm;
  readonly usesCurrentScenario: boolean;
  readonly onChange: (change: Partial<FindFormValues>) => void;
}

/**
 * The collapsible "What may vary" section. When collapsed, it summarizes the options in one line.
 */
export function FindOptionFields({ values, parsedForm, usesCurrentScenario, onChange }: Props) {
  const lang = useOrreryState(({ view }) => view.lang);
  const actionCount = useOrreryState(
    (state) => withoutHomeRun(state).run?.input.actions.length ?? null,
  );
  const labels = findTexts[lang];
  const { defaults, request } = parsedForm;
  const {
    actions: maxActions = 0,
    budget = 0,
    off = [],
  } = { ...defaults, ...('goal' in request && request) };
  const scopeLabel = usesCurrentScenario ? labels.currentScenario : labels.plainCluster;
  return (
    <details className="search-options">
      <summary>
        {labels.optionsHeading}{' '}
        <span>
          {defaults === null
            ? scopeLabel
            : labels.summary(scopeLabel, maxActions, formatGroupedNumber(budget))}
        </span>
        {off.map((rule) => (
          <span key={rule} className="search-off">
            {formatDisabledRule(rule, lang)}
          </span>
        ))}
      </summary>
      {actionCount !== null && (
        <Row name={labels.where}>
          {[true, false].map((here) => (
            <label key={String(here)}>
              <input
                type="radio"
                name="find-where"
                checked={here === usesCurrentScenario}
                onChange={() => onChange({ inCurrentScenario: here })}
              />
              {here ? labels.currentScenario : labels.plainCluster}
              {here && actionCount > 0 && `, ${labels.withUserActions(actionCount)}`}
            </label>
          ))}
        </Row>
      )}
      {defaults !== null && (
        <OptionFields
          values={values}
          defaults={defaults}
          settings={parsedForm.settings}
          onChange={onChange}
        />
      )}
    </details>
  );
}

function OptionFields(
  props: Pick<Props, 'values' | 'onChange'> &
    Pick<ParsedFindForm, 'settings'> & { defaults: FindJob },
) {
  const { values, defaults, settings, onChange } = props;
  const lang = useOrreryState(({ view }) => view.lang);
  const labels = findTexts[lang];
  const { cluster } = defaults.scenario;
  const kinds = values.faultKinds ?? defaults.kinds;
  const renderNumberField = (name: keyof FindFormValues['numbers'], label: string) => (
    <label>
      {label}
      <input
        {...CODE_INPUT_PROPS}
        inputMode={name === 'until' ? 'text' : 'numeric'}
        size={{ budget: 8, until: 5, actions: 3, seed: 3 }[name]}
        placeholder={String(defaults[name])}
        value={values.numbers[name] ?? defaults[name]}
        onChange={({ target }) =>
          onChange({ numbers: { ...values.numbers, [name]: target.value } })
        }
      />
    </label>
  );
  return (
    <>
      <Row name={labels.faults}>
        {FAULT_KINDS.filter(
          (kind) => kinds.includes(kind) || getAvailableFaults(cluster, [kind]).length > 0,
        ).map((kind) => (
          <Checkbox
            key={kind}
            checked={kinds.includes(kind)}
            onChange={() => onChange({ faultKinds: toggleItem(FAULT_KINDS, kinds, kind) })}
          >
            {labels.kinds[kind]}
          </Checkbox>
        ))}
        {renderNumberField('actions', labels.maxActions)}
      </Row>
      {Object.keys(settings).length > 0 && (
        <Row name={labels.settings}>
          {Object.entries(settings).map(([path, setting]) => {
            const updateSetting = (change: Partial<typeof setting>) =>
              onChange({ settings: { ...values.settings, [path]: { ...setting, ...change } } });
            return (
              <div key={path} className="search-setting" title={path}>
                <Checkbox
                  checked={setting.isOn}
                  onChange={() => updateSetting({ isOn: !setting.isOn })}
                >
                  {getSettingLabel(path, lang)}
                </Checkbox>
                <input
                  {...CODE_INPUT_PROPS}
                  aria-label={labels.valuesLabel(getSettingLabel(path, lang))}
                  value={setting.values}
                  onChange={({ target }) => updateSetting({ isOn: true, values: target.value })}
                />
              </div>
            );
          })}
        </Row>
      )}
      {cluster.lab === null && (
        <Row name={labels.rules}>
          {OPTIONAL_RAFT_RULES.map((rule) => (
            <Checkbox
              key={rule}
              checked={values.disabledRules.includes(rule)}
              onChange={() =>
                onChange({
                  disabledRules: toggleItem(OPTIONAL_RAFT_RULES, values.disabledRules, rule),
                })
              }
            >
              {RULE_TEXTS[lang][rule]}
            </Checkbox>
          ))}
        </Row>
      )}
      <Row name={labels.randomness}>
        <Checkbox
          checked={!values.keepsSeed}
          onChange={() => onChange({ keepsSeed: !values.keepsSeed })}
        >
          {labels.otherSeeds}
        </Checkbox>
        {renderNumberField('seed', labels.searchSeed)}
      </Row>
      <Row name={labels.budget}>
        {renderNumberField('budget', labels.runs)}
        {renderNumberField('until', labels.until)}
      </Row>
    </>
  );
}

/** Keeps the order of `all`, so that the click order does not change the find job. */
function toggleItem<T>(allItems: readonly T[], selectedItems: readonly T[], item: T): T[] {
  return allItems.filter((candidate) => selectedItems.includes(candidate) !== (candidate === item));
}

function Row({ name, children }: { readonly name: string; readonly children: ReactNode }) {
  return (
    <fieldset>
      <legend className="label">{name}</legend>
      <div>{children}</div>
    </fieldset>
  );
}
