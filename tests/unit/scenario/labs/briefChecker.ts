import type { Checklist, LabWork } from '../../../../src/scenario/format/labTypes';
import { LabChecker } from '../../../../src/scenario/labs/checker';

/** Gives a lab's proofs their usual verdicts, without playing the trials that cannot change them. */
export class BriefChecker extends LabChecker {
  override async judge(work: LabWork): Promise<Checklist> {
    const brief = await super.judge(work, { stopsAtUnmet: true });
    const wrongFix = this.input.scenario.lab?.wrong.find(({ actions }) => actions === work.actions);
    if (wrongFix === undefined) return brief;
    const unmet = brief.goals.filter(({ status }) => status === 'unmet');
    // A broken constraint ends the replay early, when the other goals may still be met later.
    const broken = unmet.filter(({ kind }) => kind === 'constraint');
    const isDecided = (broken.length > 0 ? broken : unmet).some(({ id }) => id === wrongFix.fails);
    return isDecided ? brief : super.judge(work);
  }
}
