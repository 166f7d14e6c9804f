import type { Address } from '../../../engine/kernel/role.ts'
import type { MessageRecord } from '../../../engine/record/step.ts'
import { distinctItems } from '../../../engine/text/collections.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import { mapReduceClusterOf } from '../../../protocols/mapreduce/cluster.ts'
import { say } from '../../sentence.ts'
import type { ValueExplanation } from '../../story/labStory.ts'
import { countReading } from '../../story/outcome.ts'
import { type FinishedHdfsRun, type HdfsValue, listHdfsMessages } from './hdfsRun.ts'

function measureAddedDatanode(run: FinishedHdfsRun, node: Address): Omit<HdfsValue, 'id'> {
  const { recording, end } = run
  const hasArrived = ({ to, lost, endStep }: MessageRecord) => to === node && !lost && endStep <= recording.length
  const copies = listHdfsMessages(recording.messages, 'replica').filter(hasArrived)
  const writes = listHdfsMessages(recording.messages, 'write').filter(hasArrived)
  const { length } = distinctItems([...copies, ...writes].map(({ message }) => message.block))
  function explain(): ValueExplanation {
    const kind = 'datanodeAdded'
    if (mapReduceClusterOf(end).namenode.datanodes[node] === undefined)
      return { kind, outcome: `Datanode ${node} stays empty`, detail: say`the namenode has not registered it yet` }
    if (length === 0)
      return {
        kind,
        outcome: `No existing block moves to the new datanode ${node}`,
      }
    return {
      kind,
      outcome: `The new datanode ${node} receives ${formatCount(length, 'replica')}`,
      detail: copies.some(({ message }) => message.moves)
        ? say`the balancer moved blocks to its empty disk`
        : say`the namenode chose it for ${writes.length > 0 ? 'new' : 'missing'} replicas. No existing replica moves to it`,
    }
  }
  return { label: `Replicas sent to ${node}`, reading: countReading(length), evidence: [node], explain }
}

/** A crash or a recovery needs no value of its own, because the comparison with the original run shows it. */
export function measureLastAddedDatanode(run: FinishedHdfsRun): HdfsValue[] {
  const { action, step } = run.changes.at(-1) ?? {}
  if (action?.do !== 'addWorker' || step?.action === undefined || step.node === null) return []
  const id = `${action.do}:${run.idOfAction(step.action)}`
  return [{ id, request: step.action, isDetail: true, namesItsCause: true, ...measureAddedDatanode(run, step.node) }]
}
