import { subjectNames } from '../../core/stored-names.ts';
import type { Finding, Measure } from '../../core/verdict/measure.ts';
import type { Report } from '../../core/verdict/report.ts';
import { hostDelayOf, stallEffectOf } from '../../core/verdict/stall-effects.ts';
import { asJudged, limitOf } from '../facts/findings.ts';
import type { Labels } from './families.ts';

/** A quantity that is exported as a metric. */
export interface Quantity {
  /** Without the unit. */
  readonly name: string;
  readonly unit?: 'seconds';
  readonly meaning: string;
  /** Its measures, each with the labels that distinguish it from the others. */
  readonly measures: Readonly<Record<string, Labels>>;
}

/** A finding as it is published. */
export interface Reading {
  readonly measure: string;
  readonly scenario: string;
  readonly labels: Labels;
  readonly subject: Labels;
  readonly status: Finding['status'] | 'doubtful';
  readonly finding: Finding;
  readonly limit: number | undefined;
}

/** The findings of a quantity, for all of its subjects. */
export function readingsOf(report: Report, { measures }: Quantity): readonly Reading[] {
  const { scenario } = report.history.header;
  return report.measurements.flatMap(({ measure, findings }) => {
    const labels = measures[measure.name];
    if (labels === undefined) return [];
    const applicable = findings.filter(({ notApplicable }) => notApplicable === undefined);
    return applicable.map((raw): Reading => {
      const finding = asJudged(report, measure, raw);
      const { faultIndex, step, workload, system } = finding.subject;
      return {
        measure: measure.name,
        scenario,
        labels,
        finding,
        subject: subjectNames.toStored({
          workload,
          system,
          faultIndex: counted(faultIndex),
          step: counted(step),
        }),
        status: isInconclusive(report, measure, finding) ? 'doubtful' : finding.status,
        limit: limitOf(report, measure.name, finding),
      };
    });
  });
}

/** Faults and steps are counted from 1, as in every report. */
const counted = (position: number | undefined): string | undefined =>
  position === undefined ? undefined : `${position + 1}`;

/**
 * A time or a count of 0 cannot be trusted in an inconclusive run. A loss is evidence in any run.
 */
function isInconclusive(report: Report, measure: Measure, finding: Finding): boolean {
  if (finding.status !== 'known') return false;
  if (measure.kind === 'safety' && finding.value > 0) return false;
  const { history, verdict } = report;
  const isWhole = verdict.kind !== 'error' && verdict.kind !== 'skipped';
  const isSure =
    stallEffectOf(measure, finding, history).kind !== 'doubtful' &&
    hostDelayOf(measure, finding, history) === undefined;
  return !isWhole || !isSure || verdict.inconclusiveReasons.length > 0;
}
