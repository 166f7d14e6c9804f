import { group } from 'd3-array'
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

/** An RDD in the middle of a chain of calls has no variable name, so it is named by its id. */
export const formatRddTitle = ({ name, id }: Rdd): string => name ?? `RDD ${id}`

/**
 * Orders the RDDs from left to right, stage by stage. Within a stage, each RDD follows its ancestors as closely as
 * possible, so most arrows connect neighbors.
 *
 * @param canMerge whether an RDD may share the column of its child. It is asked only about unnamed RDDs that have
 *   exactly one child, with a narrow dependency.
 */
export function buildLineageColumns(rdds: readonly Rdd[], canMerge: (rdd: Rdd) => boolean): LineageColumn[] {
  const uses = group(
    rdds.flatMap((rdd) => rdd.dependencies),
    ({ parent }) => parent,
  )
  const chainOf = (rdd: Rdd): Rdd[] => {
    const [only, second] = rdd.dependencies
    const parent = only?.kind === 'narrow' && second === undefined ? rdds[only.parent] : undefined
    const isMerged = parent?.name === null && !parent.isCached && uses.get(parent.id)?.length === 1 && canMerge(parent)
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
  const addStage = (last: Rdd): void => {
    const members = new Set<Rdd>()
    const shuffles: { readonly parent: Rdd; readonly reader: Rdd }[] = []
    const visit = (rdd: Rdd): void => {
      if (columns.has(rdd.id) || members.has(rdd)) return
      members.add(rdd)
      for (const { kind, parent } of (chainOf(rdd)[0] as Rdd).dependencies) {
        if (kind === 'narrow') visit(rdds[parent] as Rdd)
        else shuffles.push({ parent: rdds[parent] as Rdd, reader: rdd })
      }
    }
    visit(last)
    for (const { parent } of shuffles) addStage(parent)
    // The parent stage that was added last is now the rightmost. Add the RDD that reads its shuffle files next, so that
    // the two columns are neighbors.
    add(shuffles.at(-1)?.reader ?? last)
    add(last)
  }
  for (const rdd of rdds) if (!uses.has(rdd.id)) addStage(rdd)
  return [...columns.values()]
}
