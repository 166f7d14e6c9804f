import { cross, sort } from 'd3-array'
import { stableNamesOfMessages } from '../../engine/run/stableNamesOfSteps.ts'
import { BYTES_PER_MB } from '../../engine/text/binarySize.ts'
import { createArray, findByName, namesOfItems, withoutItem, withoutItems } from '../../engine/text/collections.ts'
import { narratedMapReduceProtocol } from '../../narration/mapreduce/protocol.ts'
import { MAX_SIMULATED_FILE_CONTENT_BYTES } from '../../protocols/hdfs/fileData.ts'
import type { UnderReplicatedBlock } from '../../protocols/hdfs/state.ts'
import { mapReduceClusterOf } from '../../protocols/mapreduce/cluster.ts'
import { createProblemScenarioHeader, runScenarioAndObserveSteps } from '../observedRun.ts'
import type { ProblemRandomGenerator } from '../problemRandom.ts'
import { configOfHdfsSystem, createDatanodesInRacks, type HdfsSystem, placeHdfsFile } from './fileWrite.ts'

/** Generated problems have the default block size and replication factor. */
interface FileToRepair extends Pick<HdfsSystem, 'datanodes'>, Partial<Omit<HdfsSystem, 'datanodes'>> {
  readonly blockCount: number
}

export interface HdfsRepairQuestion extends FileToRepair {
  /** The datanodes whose disks fail together. */
  readonly failed: readonly string[]
  readonly timeout_s: number
  readonly copy_s: number
  /** The datanode whose disk fails `delay_s` after the others. */
  readonly next: string
  readonly delay_s: number
}

/** Returns the write of the file, and its blocks as the namenode places them. */
export function placeFileToRepair({
  datanodes,
  blockCount,
  blockBytes = 64 * BYTES_PER_MB,
  replication = 3,
}: FileToRepair) {
  const write = {
    fileBytes: blockCount * blockBytes,
    blockBytes,
    replication,
    writer: 'client',
    // The namenode chooses round robin, so alternating racks spread the blocks evenly.
    datanodes: sort(datanodes, (datanode) => datanodes.filter(({ rack }) => rack === datanode.rack).indexOf(datanode)),
  }
  const placement = placeHdfsFile(write)
  const blocks = createArray(blockCount, (i) => ({ id: `blk_${i + 1}`, replicas: placement.blockAt(i).replicas }))
  return { write, placement, blocks }
}

/** Returns failures that leave exactly one block with one replica, and the datanode that has this replica. */
export function findUrgentFailure(file: FileToRepair): { failed: string[]; last: string } | undefined {
  const { blocks } = placeFileToRepair(file)
  const rackOf = (name: string) => findByName(file.datanodes, name)?.rack
  return blocks
    .flatMap(({ replicas }) => replicas.map((last) => ({ failed: sort(withoutItem(replicas, last)), last })))
    .find(
      ({ failed, last }) =>
        blocks.filter(({ replicas }) => withoutItems(replicas, failed).length < 2).length === 1 &&
        file.datanodes.some(({ name, rack }) => rack !== rackOf(last) && !failed.includes(name)),
    )
}

export function chooseHdfsRepairQuestion(random: ProblemRandomGenerator): HdfsRepairQuestion {
  const rackCount = random.pick([2, 2, 2, 3])
  const shuffled = random.shuffle(createDatanodesInRacks(rackCount, 6 / rackCount))
  const file = { datanodes: sort(shuffled, ({ rack }) => rack), blockCount: random.integer(4, 5) }
  const { blocks } = placeFileToRepair(file)
  const names = namesOfItems(shuffled)
  // Exactly one block must be the most urgent. Its rack needs another live datanode, which is a tempting wrong target.
  const cases = cross(names, names).flatMap((failed) => {
    const [last, ...others] = blocks
      .map(({ replicas }) => replicas.filter((name) => !failed.includes(name)))
      .filter(({ length }) => length === 1)
      .flat()
    const neighbor = shuffled.find(
      ({ name, rack }) => rack === findByName(shuffled, last)?.rack && name !== last && !failed.includes(name),
    )
    return last && neighbor && others.length === 0 ? { failed: sort(failed), last, neighbor: neighbor.name } : []
  })
  const { failed, last, neighbor } = random.pick(cases)
  const timeout_s = random.pick([15, 30, 45, 60])
  const copy_s = random.pick([10, 15, 20])
  const duringCopy_s = timeout_s + copy_s - 5
  const [next, delay_s] = random.pick([
    [last, duringCopy_s],
    [last, duringCopy_s],
    [last, duringCopy_s + 10],
    [neighbor, duringCopy_s],
  ] as const)
  return { ...file, failed, timeout_s, copy_s, next, delay_s }
}

/** Returns the first copy that the namenode orders, and the scenario in which the next disk fails too. */
export function simulateHdfsRepair(question: HdfsRepairQuestion) {
  const { blockCount, failed, timeout_s, copy_s, next, delay_s } = question
  const { write } = placeFileToRepair(question)
  // A block with contents crosses one link of its pipeline after another. A larger block streams through all at once.
  const write_s = blockCount * copy_s * (write.fileBytes > MAX_SIMULATED_FILE_CONTENT_BYTES ? 1 : write.replication)
  // The disks fail after the write and just before a heartbeat, so that the detection takes the whole timeout.
  const failure_ms = 1000 * timeout_s * Math.ceil((write_s + 2) / timeout_s) - 100
  function run(...laterActions: object[]) {
    const scenario = {
      ...createProblemScenarioHeader('mapreduce', 'Repair after disk failures', 1),
      config: {
        ...configOfHdfsSystem(write),
        heartbeat_s: timeout_s / 3,
        timeout_s,
        costs: { net_mb_s: write.blockBytes / 1e6 / copy_s },
      },
      actions: [
        { do: 'write', file: 'log.txt', bytes: write.fileBytes },
        ...failed.map((node) => ({ do: 'crash', node, at_ms: failure_ms })),
        ...laterActions,
      ],
    }
    const queues: UnderReplicatedBlock[][] = []
    const times_us: number[] = []
    const { trace } = runScenarioAndObserveSteps(narratedMapReduceProtocol, scenario, (world) => {
      queues.push([...(mapReduceClusterOf(world).namenode.lacking ?? [])])
      times_us.push(world.now_us)
    })
    const queue = queues.find(([first]) => first?.copy) ?? []
    return { scenario, trace, times_us, queue, survives: !queues.at(-1)?.some(({ live }) => live === 0) }
  }
  const { trace, times_us, queue } = run()
  const [first, ...others] = queue
  if (first?.copy?.reason.kind !== 'otherRack' || first.live > 1 || others.some(({ live }) => live < 2))
    throw new Error(
      'Choose failures that leave one block with one replica, the other blocks with more, and two racks with live datanodes.',
    )
  const { from, to } = first.copy
  const at_ms = failure_ms + 1000 * delay_s
  const replica = trace.messages[stableNamesOfMessages(trace).indexOf(`replica ${from}>${to}`)]
  // The simulator delivers the messages of a crashed sender, but a failed disk cannot finish a copy.
  const isInterrupted = next === from && 1000 * at_ms < (times_us[replica?.endStep ?? 0] ?? 0)
  const drop = { do: 'drop', message: replica?.id, at_ms }
  return { block: first.block, from, to, ...run({ do: 'crash', node: next, at_ms }, ...(isInterrupted ? [drop] : [])) }
}
