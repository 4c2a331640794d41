import { createRequire } from 'node:module';
import type { Element } from '@xmldom/xmldom';

/** Loaded on demand, because most commands read no XML. */
export const xmldom = (): typeof import('@xmldom/xmldom') =>
  createRequire(import.meta.url)('@xmldom/xmldom');

/** Returns a function that finds the elements of a document by their tag. Text after the document is ignored. */
export function elementsIn(output: string): (tag: string) => readonly Element[] {
  const xml = output.slice(0, output.lastIndexOf('>') + 1);
  const { DOMParser } = xmldom();
  const document = new DOMParser().parseFromString(xml, 'text/xml');
  return (tag) => [...document.getElementsByTagName(tag)];
}

export const text = (element: Element, name: string): string => element.getAttribute(name) ?? '';
