import type { BlockedWorkExplanation } from '../../engine/run/protocol.ts'
import { formatCount } from '../../engine/text/plural.ts'
import { formatBlockPositionInFile } from '../../protocols/hdfs/text/blockOrdinal.ts'
import type { MapReduceCluster } from '../../protocols/mapreduce/cluster.ts'
import { formatTruncatedList } from '../../protocols/mapreduce/text/phrases.ts'
import { nodesInSentence } from '../nodesInSentence.ts'
import { say } from '../sentence.ts'

/** Describes the blocks whose replicas are all on crashed datanodes, and suggests which datanodes to recover. */
export function describeUnavailableBlocks({ namenode, workers }: MapReduceCluster): BlockedWorkExplanation[] {
  const up = new Set(workers.flatMap(({ name, isUp }) => (isUp ? [name] : [])))
  const lost = Object.entries(namenode.files).flatMap(([file, blocks]) =>
    blocks.flatMap(({ id, replicas }, index) =>
      replicas.length > 0 && !replicas.some((name) => up.has(name)) ? [{ id, file, index, replicas }] : [],
    ),
  )
  const [first] = lost
  if (first === undefined) return []
  const needed: string[] = []
  for (const { replicas } of lost) {
    if (!replicas.some((name) => needed.includes(name))) needed.push(replicas[0] as string)
  }
  const others = lost.length > 1 ? `. The same is true of ${formatCount(lost.length - 1, 'other block')}` : ''
  return [
    {
      says: say`The ${formatBlockPositionInFile(first.index)} of ${first.file} is unavailable: it is stored only on ${nodesInSentence(first.replicas)}, which ${first.replicas.length > 1 ? 'are' : 'is'} down${others}`,
      remedy: {
        label: `Recover ${formatTruncatedList(needed)}`,
        actions: needed.map((name) => ({ do: 'recover', node: name })),
      },
    },
  ]
}
