import { type AdviceReport, adviceSentence } from './words.ts';

/** Advice for machines; whole files stay in their folders, as they may hold secrets. */
export const adviceJson = (report: AdviceReport): object => ({
  format: 'blackstart-advice',
  version: 1,
  ...report,
  summary: adviceSentence(report),
  advice: report.advice.map(({ before: _, after, ...advice }) => ({
    ...advice,
    files: [...after.keys()],
  })),
});
