import type { BlockId, BlockInfo, NamenodeState } from './state.ts'

/** The live datanodes that have a block. */
export const liveOf = (n: NamenodeState, { replicas }: Pick<BlockInfo, 'replicas'>) =>
  replicas.filter((datanode) => n.datanodes[datanode]?.alive)

/** The datanode that has the lease of a block; undefined once it is over. */
export function holderOf(n: NamenodeState, block: BlockId): string | undefined {
  const lease = n.leases?.[block]
  return lease !== undefined && n.tick < lease.until ? lease.primary : undefined
}

/** What is known of a block, frozen: the namenode looks at all blocks with each heartbeat, and needs no draft of them. */
export const known = (info: BlockInfo): BlockInfo =>
  Object.freeze({ ...info, replicas: Object.freeze([...info.replicas]) })

/** Notes something about blocks of a file. Its list is replaced as a whole, never changed. */
export function note(n: NamenodeState, file: string, news: (info: BlockInfo) => Partial<BlockInfo> | undefined): void {
  const infos = (n.files[file] ?? []).map((info) => {
    const change = news(info)
    return change === undefined ? info : known({ ...info, ...change })
  })
  n.files[file] = Object.freeze(infos)
}

/** Notes replicas that it did not know of. */
export function addReplicas(n: NamenodeState, datanode: string, blocks: ReadonlySet<BlockId>): void {
  const isNew = ({ id, replicas }: BlockInfo) => blocks.has(id) && !replicas.includes(datanode)
  for (const [file, infos] of Object.entries(n.files)) {
    if (!infos.some(isNew)) continue
    note(n, file, (info) => (isNew(info) ? { replicas: [...info.replicas, datanode] } : undefined))
  }
}

/** The stamps of blocks that were appended to, for an order about copies that are there now. */
export function stampsOf(
  blocks: readonly BlockId[],
  stampOf: (block: BlockId) => number | undefined,
): { readonly stamps?: Readonly<Record<BlockId, number>> } {
  const stamps = blocks.flatMap((block) => {
    const stamp = stampOf(block)
    return stamp === undefined ? [] : [[block, stamp] as const]
  })
  return stamps.length === 0 ? {} : { stamps: Object.fromEntries(stamps) }
}
