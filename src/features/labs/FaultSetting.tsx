/** The links of a lab with a hard setting. The seed carries the setting, so each is a plain link. */

import { useMemo } from 'react';
import { FIRST_HARD_SEED, isHardSeed } from '../../scenario/labs/seedRanges';
import { LabAnchor } from './AttemptLink';
import { useLabTexts } from './labTexts';
import { buildLabLink, findUnusedSeed, type OpenedLab } from './openLab';

interface Props {
  readonly opened: OpenedLab;
}

function useFaultLinks(opened: OpenedLab) {
  return useMemo(() => {
    const { source, key, seed } = opened;
    const isHard = isHardSeed(seed);
    const linkAfter = (previous: number) =>
      buildLabLink({ source, seed: findUnusedSeed({ key, seed: previous }) });
    const otherSetting = linkAfter(isHard ? 0 : FIRST_HARD_SEED - 1);
    return { isHard, another: linkAfter(seed), otherSetting };
  }, [opened]);
}

/** Above the task: the number of faults, and a way to others. */
export function FaultSetting({ opened }: Props) {
  const texts = useLabTexts();
  const { isHard, another, otherSetting } = useFaultLinks(opened);
  const renderSetting = (label: string, isCurrent: boolean) =>
    isCurrent ? (
      <b aria-current="true">{label}</b>
    ) : (
      <LabAnchor className="" link={otherSetting}>
        {label}
      </LabAnchor>
    );
  return (
    <nav className="labs-setting" aria-label={texts.faultSetting}>
      <span>
        {renderSetting(texts.oneFault, !isHard)}
        {renderSetting(texts.twoFaults, isHard)}
      </span>
      <LabAnchor className="link" link={another}>
        {isHard ? texts.anotherPair : texts.anotherFault}
      </LabAnchor>
    </nav>
  );
}

/** At the end of the debrief. */
export function NextFaultLinks({ opened }: Props) {
  const texts = useLabTexts();
  const { isHard, another, otherSetting } = useFaultLinks(opened);
  return (
    <>
      <LabAnchor className="btn primary" link={another}>
        {isHard ? texts.anotherPair : texts.anotherFault}
      </LabAnchor>
      <LabAnchor className="btn" link={otherSetting}>
        {isHard ? texts.oneFault : texts.twoFaults}
      </LabAnchor>
    </>
  );
}
