import { UsageError } from '../../core/errors/errors.ts';
import type { Recipe } from '../../core/schema/recipe.ts';
import type { CpuNeeds, Product } from '../../model/product/product.ts';
import type { Topology } from '../../model/scenario/topology.ts';
import { deploymentProducts } from '../project/product.ts';
import { cephProduct } from './ceph/product.ts';
import { controlPlaneProduct } from './control-plane/product.ts';
import { edgeProduct } from './edge/product.ts';
import { galeraProduct } from './galera/product.ts';
import { galera } from './galera/topology.ts';
import { keystoneProduct } from './keystone/product.ts';
import { ledgerProduct } from './ledger/product.ts';
import { mariadbProduct } from './mariadb/product.ts';
import { memcachedProduct } from './memcached/product.ts';
import { messagingProduct } from './messaging/product.ts';
import { mongodbProduct } from './mongodb/product.ts';
import { mysqlProduct } from './mysql/product.ts';
import { neutronProduct } from './neutron/product.ts';
import { pacemakerProduct } from './pacemaker/product.ts';
import { prometheusProduct } from './prometheus/product.ts';
import { rabbitmqProduct } from './rabbitmq/product.ts';
import { redisProduct } from './redis/product.ts';
import { swiftProduct } from './swift/product.ts';
import { twemproxyProduct } from './twemproxy/product.ts';

export { defaultsOf } from './defaults.ts';

/** The registry of all products. `defineProduct` adds to it. */
export let products: readonly Product[] = [
  cephProduct,
  ...deploymentProducts(isBuiltIn),
  controlPlaneProduct,
  edgeProduct,
  galeraProduct,
  keystoneProduct,
  ledgerProduct,
  mariadbProduct,
  memcachedProduct,
  messagingProduct,
  mongodbProduct,
  mysqlProduct,
  neutronProduct,
  pacemakerProduct,
  prometheusProduct,
  rabbitmqProduct,
  redisProduct,
  swiftProduct,
  twemproxyProduct,
];

/**
 * The product with this system name. Undefined if the system is part of another product, or
 * unknown.
 */
export const productNamed = (system: string): Product | undefined =>
  products.find(({ name }) => name === system);

/**
 * The CPU needs of topologies, by topology name. Topologies that are not listed have not been
 * measured.
 */
export const cpuNeeds = (): ReadonlyMap<string, CpuNeeds> =>
  new Map(
    products.flatMap(({ name, cpu, cpuOfLarger }) =>
      Object.entries({ ...(cpu && { [name]: cpu }), ...cpuOfLarger }),
    ),
  );

const recipesOf = (all: readonly Product[]): readonly Recipe<Topology>[] =>
  all.map(({ topology }) => topology.recipe);

/** Every topology that a scenario file can name. */
export let topologies: readonly Recipe<Topology>[] = recipesOf(products);

const ours = new Set(products);

/** Whether reports would apply what they know about a built-in product to a user's system of this name. */
export function isBuiltIn(system: string): boolean {
  return [...ours].some(
    ({ name, topology: _, promise: __, ...knowledge }) =>
      name === system && Object.keys(knowledge).length > 0,
  );
}

/**
 * Registers a product. A module may be loaded twice, by a suite and by a test, so a second definition from the
 * same source location replaces the first.
 *
 * @throws UsageError if the name is taken by a built-in product, or by one defined elsewhere
 */
export function addProduct(product: Product): void {
  const { word } = product.topology.recipe;
  const namesakes = products.filter(
    ({ name, topology }) => name === product.name || topology.recipe.word === word,
  );
  if (namesakes.some((one) => ours.has(one))) {
    throw new UsageError(`expected a unique product name, found '${product.name}'`, {
      hint: `These names are taken: ${[...ours].map(({ name }) => name).join(', ')}.`,
    });
  }
  const [other] = namesakes.filter(({ definedAt }) => definedAt !== product.definedAt);
  if (other !== undefined) {
    throw new UsageError(
      `expected a unique product name, found '${product.name}' at ${product.definedAt}: the name is taken by the product at ${other.definedAt}`,
      { hint: 'Rename one of them, or import the existing product instead of defining it again.' },
    );
  }
  // The author declares which faults it survives, one machine at a time. That may be one of only
  // two machines.
  const { promise } = product;
  const added = promise && { promise: { atOnce: () => 1, ...promise } };
  setProducts([...products.filter((one) => !namesakes.includes(one)), { ...product, ...added }]);
}

/** Removes user-defined products. For tests that register some. */
export const forgetOwnProducts = (): void => setProducts([...ours]);

function setProducts(all: readonly Product[]): void {
  products = all;
  topologies = recipesOf(all);
}

/** The default topology for new users. It needs the fewest host resources. */
export const defaultTopology = (): Topology => galera();
