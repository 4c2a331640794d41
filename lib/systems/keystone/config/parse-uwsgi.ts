import type {
  ConfigTexts,
  ParsedConfig,
  ParsedSetting,
  ParseProblem,
} from '../../../core/product/parsed-setting.ts';

/** Options that are lists: each line adds to them. */
const LISTS =
  /^(env|plugins?|need-plugins?|add-header|import|shared-import|route.*|exec-.*|hook-.*)$/;

/**
 * Parses uwsgi.ini as core/ini.c does. Only a whole line can be a comment. An option without a
 * value is on.
 */
export function readUwsgi(texts: ConfigTexts, file = 'uwsgi.ini'): ParsedConfig {
  const notUnderstood: ParseProblem[] = [];
  let section = '';
  const settings = (texts.get(file) ?? '').split('\n').flatMap((text, index): ParsedSetting[] => {
    const place = { file, line: index + 1 };
    const line = text.trim();
    if (line === '' || /^[#;]/.test(line)) return [];
    if (line.startsWith('[')) {
      section = /^\[([^\]]*)\]/.exec(line)?.[1] ?? '';
      return [];
    }
    // Other sections belong to other programs or other set-ups.
    if (section !== 'uwsgi') return [];
    const [, written = '', value = 'true'] = /^([^=]*?)\s*(?:=\s*(.*))?$/s.exec(line) ?? [];
    if (written === '') {
      notUnderstood.push({ ...place, why: 'expected a line like name = value' });
      return [];
    }
    const adds = LISTS.test(written) && { adds: true as const };
    return [{ ...place, section: '', written, name: written, value: value || 'true', ...adds }];
  });
  return { settings, notUnderstood };
}
