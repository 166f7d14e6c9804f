import { distinctItems, withoutItem } from '../../engine/text/collections.ts'
import type { ProblemRandomGenerator } from '../problemRandom.ts'
import type { DatanodeInRack } from './fileWrite.ts'

/**
 * Lists datanodes in alphabetical order, so that their order does not reveal which datanode comes first in the
 * pipeline.
 */
export const formatReplicaDatanodeList = (replicas: readonly string[]): string => [...replicas].sort().join(', ')

/** Returns placements that break the default policy, each with the reason. The cluster needs 3 racks of 3 datanodes. */
export function createInvalidReplicaPlacements(
  datanodes: readonly DatanodeInRack[],
  writer: DatanodeInRack,
  replication: number,
  random: ProblemRandomGenerator,
): Map<string, string> {
  const othersIn = (rack: string) =>
    random.shuffle(
      datanodes.flatMap((datanode) => (datanode.rack === rack && datanode !== writer ? [datanode.name] : [])),
    )
  const remoteRacks = random.shuffle(withoutItem(distinctItems(datanodes.map(({ rack }) => rack)), writer.rack))
  const [near = [], far = [], third = []] = [writer.rack, ...remoteRacks].map(othersIn)
  const notOnWriter = `This placement has no replica on ${writer.name}, but the first replica stays on the writer’s datanode.`
  const inOneRack = 'These datanodes are all in one rack, so a rack failure would make the block unavailable.'
  const wrong: [(string | undefined)[], string][] =
    replication === 2
      ? [
          [[writer.name, near[0]], inOneRack],
          [[near[1], far[0]], notOnWriter],
          [[far[1], third[0]], notOnWriter],
        ]
      : [
          [
            [writer.name, far[0], third[0]],
            'These datanodes are in three racks, but the third replica stays in the second replica’s rack.',
          ],
          [
            [writer.name, near[0], far[1]],
            'This placement also survives a rack failure. But by default, the second and third replicas share a rack other than the writer’s rack.',
          ],
          random.pick<[(string | undefined)[], string]>([
            [[writer.name, near[0], near[1]], inOneRack],
            [[near[1], third[1], third[2]], notOnWriter],
          ]),
        ]
  return new Map(wrong.map(([names, reason]) => [formatReplicaDatanodeList(names.map(String)), reason]))
}
