import { type Html, html } from '../html/markup.ts';
import type { StoredRun } from './stored-run.ts';

/** What the page needs to know besides the runs. */
export interface PageContext {
  /** One message for each line of the store that could not be read. */
  readonly damage: readonly string[];
  /** Whether a run's folder still has its HTML report. */
  readonly hasPage: (folder: string) => boolean;
}

/** A link to a run's report, or plain text if its folder was removed. */
export function linkToRun(
  { folder }: StoredRun,
  text: Html | string,
  { hasPage }: PageContext,
): Html {
  return hasPage(folder)
    ? html`<a href="${hrefOf(folder)}">${text}</a>`
    : html`<span class="gone" title="its folder was removed">${text}</span>`;
}

/** A URL relative to the page. The folder name is encoded, so it cannot introduce a URL scheme. */
export const hrefOf = (folder: string): string => `./${encodeURIComponent(folder)}/report.html`;
