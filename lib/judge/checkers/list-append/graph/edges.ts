import { scratch } from './scratch.ts';

/** Edge kinds. Each is one bit, so that a set of kinds is a mask. */
export const WW = 1;
export const WR = 2;
export const RW = 4;
export const PROCESS = 8;
export const REALTIME = 16;
/**
 * An edge that leaves a relay, which is a vertex without a transaction. It does not count as a
 * step.
 */
export const RELAY = 32;

export const DATA = WW | WR | RW;

const NO_KEY = -1;

/**
 * A growing list of edges. The first vertices are nodes (transactions), and the rest are relays.
 * Relays let many transactions precede many others without an edge for every pair.
 */
export interface Edges {
  readonly nodes: number;
  vertices: number;
  length: number;
  /** All edges, in the order in which they were added. All blocks but the last are full. */
  readonly blocks: Block[];
}

/** Consecutive edges of the list, stored in columns. */
export interface Block {
  length: number;
  readonly from: Int32Array;
  readonly to: Int32Array;
  readonly kind: Uint8Array;
  /** The key index, for edges that come from data. */
  readonly key: Int32Array;
}

const MIN_BLOCK_SIZE = 16;
const MAX_BLOCK_SIZE = 2 ** 20;

export function noEdges(nodes: number): Edges {
  return { nodes, vertices: nodes, length: 0, blocks: [emptyBlock(MIN_BLOCK_SIZE)] };
}

export function addRelay(edges: Edges): number {
  return edges.vertices++;
}

/** Adds an edge, unless it leads from a vertex to itself. */
export function addEdge(edges: Edges, from: number, to: number, kind: number, key = NO_KEY) {
  if (from === to) return;
  const block = blockWithSpace(edges);
  const place = block.length++;
  edges.length++;
  block.from[place] = from;
  block.to[place] = to;
  block.kind[place] = kind;
  block.key[place] = key;
}

/**
 * Returns the last block. If it is full, adds a block as large as all earlier ones (up to a
 * maximum), so nothing is copied.
 */
function blockWithSpace({ blocks, length }: Edges): Block {
  const last = blocks.at(-1) as Block;
  if (last.length < last.from.length) return last;
  const block = emptyBlock(Math.min(length, MAX_BLOCK_SIZE));
  blocks.push(block);
  return block;
}

function emptyBlock(capacity: number): Block {
  return {
    length: 0,
    from: scratch(Int32Array, capacity),
    to: scratch(Int32Array, capacity),
    kind: scratch(Uint8Array, capacity),
    key: scratch(Int32Array, capacity),
  };
}
