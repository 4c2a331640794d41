import type { Report } from '../../core/report.ts';
import { symbols } from '../format.ts';
import { readAssets } from './assets.ts';
import { faultSection } from './blow-section.ts';
import { deafSection } from './deaf-section.ts';
import { documentOf } from './document.ts';
import { evidence } from './evidence.ts';
import { factsSection } from './facts-section.ts';
import { assertions } from './judgements.ts';
import { html, jsonMarkup } from './markup.ts';
import { phasesSection } from './phases-section.ts';
import { recoverySection, servicesSection } from './services-section.ts';
import { summary } from './summary.ts';
import { timelineData } from './timeline-data.ts';
import { timelineSection } from './timeline-section.ts';

/**
 * A run as one self-contained HTML page. The verdict and the services come first, then the details.
 */
export function htmlReport(report: Report): string {
  const { header } = report.history;
  const { kind } = report.verdict;
  const data = timelineData(report);
  return documentOf({
    ...readAssets(),
    title: `${symbols[kind]} ${kind}: ${header.title} (seed ${header.seed})`,
    body: html`${summary(report)}
${servicesSection(report)}${evidence(report)}
${phasesSection(report)}${deafSection(report)}
${timelineSection(data)}${recoverySection(report)}
${assertions(report)}
${faultSection(report)}
${factsSection(report)}`,
    data: html`<script type="application/json" id="timeline-data">${jsonMarkup(data)}</script>`,
  });
}
