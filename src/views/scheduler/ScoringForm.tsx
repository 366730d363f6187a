/** Form that edits a scheduler profile's scoring. */

import { type FormEvent, type ReactNode, useEffect, useId, useState } from 'react';
import { Dial } from '../../components/Dial';
import { Select } from '../../components/Select';
import { lazyImport } from '../../hooks/lazyModule';
import { useAllowsAction, useOrrery, useOrreryState } from '../../hooks/useOrrery';
import type { ExpressionError } from '../../sim/control-plane/scheduler/framework/cel';
import {
  applyProfileChanges,
  getEnabledPlugins,
} from '../../sim/control-plane/scheduler/profileConfig';
import {
  EXPRESSION_PLUGIN,
  getSchedulerName,
  getScoreExpression,
  getScoringStrategy,
  SCORING_STRATEGIES,
} from '../../sim/control-plane/scheduler/schedulerConfig';
import type { ProfileConfig } from '../../sim/kube/config/schedulerSpec';
import { MAX_EXPRESSION_CHARS, MAX_PLUGIN_WEIGHT } from '../../sim/kube/config/scoringLimits';
import { getActionObstacle } from '../../store/actionSelectors';
import './scoringForm.css';
import { NotStoredWarning } from '../../components/NotStoredWarning';
import { useStored } from '../../hooks/useStored';
import { getWorkKey, isOwnWork } from '../../store/shownWork';
import { storageKey } from '../../store/storage/keys';
import { replaceStored } from '../../store/storage/storage';
import { takeTabItem } from '../../store/storage/tabItems';

/**
 * Example expressions that work in any cluster, because a missing label is not an error in them.
 */
export const EXAMPLE_EXPRESSIONS = {
  subnet: `pods.exists(p,
  p.labels.?app.orValue('') == 'db' &&
  nodes[p.nodeName].labels.?subnet
    .orValue(p.nodeName) ==
  node.labels.?subnet
    .orValue(node.name)
) ? 100 : 0`,
  fewest: 'max(0, 100 - 10 * size(node.pods))',
  fullest: 'min(100, 100 * node.requested.cpu / max(1, node.allocatable.cpu))',
};

const WEIGHTS = [1, 2, 3, 4, 5, 6, 8, 10, 20, 50, MAX_PLUGIN_WEIGHT];

interface FormProps {
  readonly target: string;
  readonly profile: ProfileConfig;
  /** Renders a preview of the draft profile, which is null if it is invalid. */
  readonly preview?: (draft: ProfileConfig | null) => ReactNode;
}

/** Shows how a profile scores, and submits the changes as a `reconfigure` action. */
export function ScoringForm(props: FormProps) {
  const { profile } = props;
  // A new weight keeps the form, so that its dial keeps the focus.
  const key = [
    getSchedulerName(profile),
    getScoringStrategy(profile).type,
    getScoreExpression(profile),
  ];
  return <ProfileForm key={key.join()} {...props} />;
}

function ProfileForm({ target, profile, preview }: FormProps) {
  const labels = scoringTexts[useOrreryState(({ view }) => view.lang)];
  const obstacle = useOrreryState(getActionObstacle);
  const { session, labRules } = useOrrery();
  const allowsAction = useAllowsAction();
  const { type = 'LeastAllocated', requestedToCapacityRatio: shape } = getScoringStrategy(profile);
  const savedExpression = getScoreExpression(profile) ?? '';
  const [draftWeights, setDraftWeights] = useState<Readonly<Record<string, number>>>({});
  const [strategy, setStrategy] = useState(type);
  const scenario = useOrreryState(({ run }) => run?.input.scenario.id);
  // The draft is stored outside the form, so it survives a tab switch or a reload.
  const isOwn = useOrreryState(({ view }) => isOwnWork(view));
  const draftId = `${scenario} ${getSchedulerName(profile)} ${savedExpression}`;
  const [expression = savedExpression, storeDraft] = useStored(
    getWorkKey('scoringRule', draftId, isOwn),
  );
  useEffect(() => {
    const key = storageKey('scoringRule', draftId);
    const ofTab = takeTabItem(key.name);
    if (ofTab !== null) replaceStored(key, undefined, ofTab);
  }, [draftId]);
  const setExpression = (text: string) => storeDraft(text === savedExpression ? undefined : text);
  const validation = useExpressionValidation(expression);

  const weights = new Map(
    getEnabledPlugins(profile, 'score').map(({ name, weight }) => [name, weight]),
  );
  // VolumeBinding scores only behind a feature gate that is not simulated.
  weights.delete('VolumeBinding');
  if (expression !== '') weights.set(EXPRESSION_PLUGIN, weights.get(EXPRESSION_PLUGIN) ?? 1);
  const changedWeights = [...weights]
    .map(([name, weight]) => [name, draftWeights[name] ?? weight] as const)
    .filter(([name, weight]) => weight !== weights.get(name));
  const changes = {
    ...(changedWeights.length > 0 && { weights: Object.fromEntries(changedWeights) }),
    ...(strategy !== type && { strategy }),
    // A removed expression is replaced by one that scores 0 for every node.
    ...(expression !== savedExpression && { expression: expression || '0' }),
  };

  // Beside a preview, a weight is only tried out. Elsewhere, and in a lab, letting go applies it.
  const appliesOnRelease =
    (preview === undefined || labRules !== undefined) &&
    allowsAction('reconfigure') &&
    obstacle === 'none' &&
    expression === savedExpression;

  async function reconfigure(applied: typeof changes): Promise<void> {
    await session.act([
      { do: 'reconfigure', target, profile: getSchedulerName(profile), ...applied },
    ]);
    setDraftWeights({});
  }

  function onSubmit(event: FormEvent): void {
    event.preventDefault();
    void reconfigure(changes);
  }

  return (
    <>
      <form className="scoring-form" onSubmit={onSubmit} data-form="scoring">
        <ExpressionField source={expression} validation={validation} onChange={setExpression} />
        <NotStoredWarning kind="scoringRule" file="rules.txt" />
        {[...weights].map(([name, weight]) => (
          <Dial
            key={name}
            name={name}
            label={name}
            stops={[...new Set([...WEIGHTS, weight])]
              .sort((a, b) => a - b)
              .map((value) => ({ value, text: `× ${value}` }))}
            value={draftWeights[name] ?? weight}
            onChange={(value) => setDraftWeights({ ...draftWeights, [name]: value })}
            {...(appliesOnRelease && {
              onRelease: (value: number) => reconfigure({ weights: { [name]: value } }),
            })}
          />
        ))}
        <label>
          <span>{labels.strategy}</span>
          <Select
            value={strategy}
            options={SCORING_STRATEGIES.filter(
              (option) => option !== 'RequestedToCapacityRatio' || shape,
            )}
            onChange={setStrategy}
          />
        </label>
        {allowsAction('reconfigure') && (
          <>
            <button
              type="submit"
              className="btn"
              disabled={
                obstacle !== 'none' || validation !== 'sound' || Object.keys(changes).length === 0
              }
            >
              {labels.restart}
            </button>
            <p className="hint-text">
              {obstacle === 'none' ? labels.restartHint : labels.runEnded}
            </p>
          </>
        )}
      </form>
      {preview?.(validation === 'sound' ? applyProfileChanges(profile, changes) : null)}
    </>
  );
}

type ExpressionValidation = ExpressionError | 'sound' | 'awaited' | 'unfetched';

const loadCel = lazyImport(() => import('../../sim/control-plane/scheduler/framework/cel'));

/** Lazy-loads the CEL compiler, and retries on each keystroke if loading failed. */
function useExpressionValidation(source: string): ExpressionValidation {
  const [library, setLibrary] = useState<
    typeof import('../../sim/control-plane/scheduler/framework/cel') | 'awaited' | 'unfetched'
  >('awaited');
  useEffect(() => {
    loadCel().then(setLibrary, () => source !== '' && setLibrary('unfetched'));
  }, [source]);
  if (source === '') return 'sound';
  const result = typeof library === 'string' ? library : library.compileScoreExpression(source);
  return typeof result === 'function' ? 'sound' : result;
}

function ExpressionField(props: {
  source: string;
  validation: ExpressionValidation;
  onChange: (source: string) => void;
}) {
  const { source, validation, onChange } = props;
  const labels = scoringTexts[useOrreryState(({ view }) => view.lang)];
  const id = useId();
  const error = typeof validation === 'string' ? null : validation;
  return (
    <>
      <div className="own">
        <label htmlFor={id}>{labels.customScore}</label>
        <select
          aria-label={labels.examples}
          value=""
          onChange={(event) => onChange(event.target.value)}
        >
          <option value="">{labels.examples}</option>
          {(['subnet', 'fewest', 'fullest'] as const).map((name) => (
            <option key={name} value={EXAMPLE_EXPRESSIONS[name]}>
              {labels[name]}
            </option>
          ))}
        </select>
      </div>
      <textarea
        id={id}
        className="mono"
        rows={Math.max(3, source.split('\n').length)}
        value={source}
        maxLength={MAX_EXPRESSION_CHARS}
        autoCapitalize="off"
        spellCheck={false}
        aria-invalid={error !== null}
        aria-describedby={`${id}-said`}
        onChange={(event) => onChange(event.target.value)}
      />
      <p id={`${id}-said`} className={error === null ? 'hint-text' : 'wrong'} aria-live="polite">
        {error === null ? (
          labels[validation === 'unfetched' ? 'unfetched' : 'sees']
        ) : (
          <span lang="en">
            {error.message}
            <code>
              {source.slice(0, error.start).split('\n').at(-1)}
              <mark>{source.slice(error.start, error.end) || ' '}</mark>
              {source.slice(error.end).split('\n')[0]}
            </code>
          </span>
        )}
      </p>
    </>
  );
}

export const scoringTexts = {
  en: {
    strategy: 'NodeResourcesFit strategy',
    customScore: 'Your own score (CEL)',
    examples: 'Examples',
    subnet: 'same subnet as its database',
    fewest: 'fewest pods',
    fullest: 'most cpu requested',
    sees: 'Gives each node 0 to 100. Sees pod, node, pods and nodes.',
    unfetched: 'The CEL interpreter could not be loaded.',
    restart: 'Restart with these',
    restartHint: 'Pods that have a node stay where they are.',
    runEnded: 'The run ends here. Go back, then act.',
  },
  ko: {
    strategy: 'NodeResourcesFit 전략',
    customScore: '직접 쓰는 점수(CEL)',
    examples: '예시',
    subnet: '데이터베이스와 같은 서브넷',
    fewest: '파드가 가장 적은 노드',
    fullest: 'cpu 요청이 가장 많은 노드',
    sees: '노드마다 0~100점을 줘요. pod, node, pods, nodes를 볼 수 있어요.',
    unfetched: 'CEL을 읽는 코드를 가져오지 못했어요.',
    restart: '이 설정으로 재시작',
    restartHint: '이미 노드가 있는 파드는 그대로 있어요.',
    runEnded: '실행이 여기서 끝나요. 뒤로 간 다음에 해 보세요.',
  },
};
