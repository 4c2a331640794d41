import { addEdge, noEdges, RELAY, RW } from './edges.ts';
import { type Graph, graphOf } from './graph.ts';

/**
 * Duplicates each vertex v, so that no walk has two rw edges in a row. The copy v + vertices is
 * entered by an rw edge and has no outgoing rw edge. The original v is entered by all other edges.
 *
 * A component of this graph with an rw edge proves G-single or G-nonadjacent (or a cycle with fewer
 * rw edges), without a path search for every rw edge.
 */
export function splitAtRw({ vertices, from, to, kind }: Graph, mask: number): Graph {
  const edges = noEdges(0);
  edges.vertices = 2 * vertices;
  for (let edge = 0; edge < to.length; edge++) {
    const step = kind[edge] as number;
    if ((step & mask) === 0) continue;
    const source = from[edge] as number;
    const target = to[edge] as number;
    if (step === RW) addEdge(edges, source, target + vertices, step);
    else addEdge(edges, source, target, step);
    if (step === RELAY) addEdge(edges, source + vertices, target + vertices, step);
    else if (step !== RW) addEdge(edges, source + vertices, target, step);
  }
  return graphOf(edges);
}
