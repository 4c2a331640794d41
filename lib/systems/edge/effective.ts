import type { EffectiveSettingsSource } from '../../core/product/effective-settings.ts';

/**
 * HAProxy and nginx do not report their effective settings, but they log the lines that they
 * ignore. images/edge does not start keepalived with a keyword that it would ignore.
 */
export const edgeEffective: EffectiveSettingsSource = {
  ignoredInLog: new RegExp(
    [
      // [WARNING]  (9) : config : 'option forwardfor' ignored for frontend 'f' as it requires HTTP mode.
      /config : (.+?) (?:will be )?ignored for /,
      // [warn] 1#1: conflicting server name "a" on 0.0.0.0:80, ignored
      /\[warn\] \S+ (.+), ignored/,
    ]
      .map(({ source }) => source)
      .join('|'),
  ),
};
