import { BYTES_PER_MB } from '../../engine/text/binarySize.ts'
import { createArray, namesOfItems } from '../../engine/text/collections.ts'
import type { ProblemRandomGenerator } from '../problemRandom.ts'
import {
  createDatanodesInRacks,
  type HdfsFileGroup,
  type HdfsFileWriteParameters,
  type HdfsSystem,
} from './fileWrite.ts'
import { createInvalidReplicaPlacements } from './placementChoices.ts'
import { groupDatanodesByRack } from './typedRacks.ts'

export interface HdfsPlacementQuestion extends HdfsSystem {
  /** The questions about single blocks refer to the first file. */
  readonly sizes: readonly HdfsFileGroup[]
  /** A datanode, or `client`. */
  readonly writer: string
  /** The placements to choose from, each with the reason why it is wrong. The right placement is left undefined. */
  readonly choices?: readonly (readonly [placement: string, reason: string] | undefined)[]
}

export function chooseHdfsPlacementQuestion(random: ProblemRandomGenerator): HdfsPlacementQuestion {
  const block_mb = random.pick([64, 128, 128, 256])
  const fullBlocks = random.integer(2, 6)
  // Avoid a last block that is exactly half full. Its used and unused parts would be equal, so a student who confuses
  // the two would still get the right answer.
  const sizes = createArray(block_mb - 9, (i) => fullBlocks * block_mb + 5 + i)
  const file_mb = random.pick(sizes.filter((size) => size % 10 === 0 && size % block_mb !== block_mb / 2))
  const replication = random.pick([2, 3, 3, 3])
  // The names are shuffled, so that the student must look up the rack of each datanode.
  const ordered = createDatanodesInRacks(3, 3)
  const names = random.shuffle(namesOfItems(ordered))
  const datanodes = ordered.map(({ rack }, i) => ({ name: String(names[i]), rack }))
  const writer = random.pick(datanodes)
  const choices = random.shuffle([undefined, ...createInvalidReplicaPlacements(datanodes, writer, replication, random)])
  const bytes = { sizes: [{ count: 1, fileBytes: file_mb * BYTES_PER_MB }], blockBytes: block_mb * BYTES_PER_MB }
  return { ...bytes, replication, datanodes, writer: writer.name, choices }
}

/** Returns the rule for each replica of a block in this cluster. */
export function listHdfsPlacementRules({ writer, datanodes, replication }: HdfsFileWriteParameters): string[] {
  const rackCount = Object.keys(groupDatanodesByRack(datanodes)).length
  const third =
    datanodes.length > rackCount
      ? 'The third goes to a different datanode in the second replica’s rack.'
      : 'The third needs a third rack, because each rack has only one datanode.'
  return [
    writer === 'client'
      ? 'The first replica goes to any datanode.'
      : 'The first replica stays on the writer’s datanode.',
    ...(rackCount === 1
      ? ['The cluster has only one rack, so the other replicas go to other datanodes in that rack.']
      : ['The second goes to another rack.', third, 'Further replicas go to the racks that have the fewest.']),
  ].slice(0, Math.min(replication, datanodes.length))
}
