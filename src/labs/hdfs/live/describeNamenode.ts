import { idsOfItems, namesOfItems } from '../../../engine/text/collections.ts'
import { formatCount, LIST_WITHOUT_SERIAL_COMMA } from '../../../engine/text/plural.ts'
import type { LiveHdfsFigureState } from '../../../page-models/hdfs/live/liveCluster.ts'

/** More names would not fit into a narrow box. */
const MAX_NAMES = 3

const list = (names: readonly string[], noun: string) =>
  names.length > MAX_NAMES ? formatCount(names.length, noun) : LIST_WITHOUT_SERIAL_COMMA.format(names)

/** Answers the chapter's question whether the student can lose a block. */
export function describeLossInSandbox({ blocks }: LiveHdfsFigureState): string | undefined {
  const lost = idsOfItems(blocks.filter(({ isLost }) => isLost))
  if (lost.length === 0) return undefined
  return `You have lost ${list(lost, 'block')}: the last replica was destroyed before the namenode had it copied. No repair can bring the data back.`
}

/** Returns captions for the file, longest first. They explain why a block that was lost has replicas again. */
export function listLiveFileCaptions({ blocks }: LiveHdfsFigureState): string[] {
  const ids = idsOfItems(blocks.filter(({ isRewritten }) => isRewritten))
  if (ids.length === 0) return [`and the live replicas of its ${blocks.length} blocks`]
  const [names, count] = [list(ids, 'block'), formatCount(ids.length, 'block')]
  return [
    `lost ${names} permanently, so the client wrote new data instead`,
    `lost ${names}, so the client wrote new data`,
    `lost ${count}; the client wrote new data`,
  ]
}

/** Says what the namenode of the live cluster is doing. A copy or a loss takes precedence over a wait. */
export function describeLiveNamenode({ namenode, blocks, datanodes }: LiveHdfsFigureState, timeout_s: number): string {
  if (namenode === 'down') return 'is down, so reads and repair stop'
  if (namenode === 'safeMode') return 'has restarted, and waits for block reports'
  const silent = datanodes.filter(({ silent_s, isMarkedDead }) => silent_s > 0 && !isMarkedDead)
  const copied = blocks.filter(({ copies }) => copies.length > 0)
  // The namenode cannot know of a loss while it still waits for a datanode that had the block.
  const lost = blocks.filter(({ isLost, lostOn }) => isLost && !silent.some(({ name }) => lostOn.includes(name)))
  const dead = datanodes.filter(({ isMarkedDead }) => isMarkedDead)
  if (copied.some(({ copies }) => copies.some(({ isWasted }) => isWasted)))
    return 'mistakes a restart for a crash, and wastes copies'
  if (copied.length > 0) {
    const empty = namesOfItems(datanodes.filter(({ isBackEarly }) => isBackEarly))
    const reason = empty.length > 0 ? `finds ${list(empty, 'datanode')} empty, and ` : ''
    return `${reason}orders copies of ${list(idsOfItems(copied), 'block')}`
  }
  if (lost.length > 0) return `cannot repair ${list(idsOfItems(lost), 'block')}: no replica is left`
  if (silent.length > 0)
    return `gets no heartbeat from ${list(namesOfItems(silent), 'datanode')}, and waits up to ${timeout_s} s`
  if (dead.length === 0 && datanodes.some(({ status }) => status === 'failed' || status === 'restarting'))
    return 'has not noticed the failure yet'
  return dead.length > 0
    ? `has marked ${list(namesOfItems(dead), 'datanode')} dead`
    : 'gets a heartbeat from every datanode'
}
