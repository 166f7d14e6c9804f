import type { Rdd } from '../../../protocols/spark/program/types.ts'

/** A column of the figure: one RDD, and the unnamed RDDs that are merged into it. */
export interface LineageColumn {
  /** The RDD whose records the column shows. */
  readonly rdd: Rdd
  /** The chain of RDDs that ends with `rdd`. */
  readonly chain: readonly Rdd[]
  /** The dependencies of the first RDD of the chain. */
  readonly dependencies: Rdd['dependencies']
  /** The operations of the chain, such as "join, flatMap". */
  readonly operations: string
}

/**
 * Orders the RDDs from left to right. Each RDD follows its ancestors as closely as possible, so most arrows connect
 * neighbors.
 *
 * @param canMerge whether an RDD may share the column of its child. Only unnamed RDDs with one narrow child do.
 */
export function buildLineageColumns(rdds: readonly Rdd[], canMerge: (rdd: Rdd) => boolean): LineageColumn[] {
  const uses = new Map<number, number>()
  for (const { parent } of rdds.flatMap((rdd) => rdd.dependencies)) uses.set(parent, (uses.get(parent) ?? 0) + 1)
  const chainOf = (rdd: Rdd): Rdd[] => {
    const [only, second] = rdd.dependencies
    const parent = only?.kind === 'narrow' && second === undefined ? rdds[only.parent] : undefined
    const isMerged = parent?.name === null && !parent.isCached && uses.get(parent.id) === 1 && canMerge(parent)
    return isMerged ? [...chainOf(parent), rdd] : [rdd]
  }
  const columns = new Map<number, LineageColumn>()
  const add = (rdd: Rdd): void => {
    if (columns.has(rdd.id)) return
    const chain = chainOf(rdd)
    const { dependencies } = chain[0] as Rdd
    for (const { parent } of dependencies) add(rdds[parent] as Rdd)
    columns.set(rdd.id, { rdd, chain, dependencies, operations: chain.map(({ operation }) => operation).join(', ') })
  }
  for (const rdd of rdds) if (!uses.has(rdd.id)) add(rdd)
  return [...columns.values()]
}
