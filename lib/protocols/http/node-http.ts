import type * as http from 'node:http';

/** An `import` of node:http would evaluate its `WebSocket` too, which loads all of undici at every start. */
export const { Agent, request }: typeof http = process.getBuiltinModule('node:http');

export type Agent = http.Agent;
