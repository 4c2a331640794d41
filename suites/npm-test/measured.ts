import { type Channel, channel } from 'node:diagnostics_channel';

/** Where a claim tells its runner that all its times are taken. */
export const measured: Channel = channel('blackstart:claim:measured');
