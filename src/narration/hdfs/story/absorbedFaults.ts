import type { Address } from '../../../engine/kernel/role.ts'
import { isNodeUp } from '../../../engine/kernel/world.ts'
import type { Step } from '../../../engine/record/step.ts'
import type { Sentence } from '../../../engine/record/stepNote.ts'
import { mapReduceClusterOf } from '../../../protocols/mapreduce/cluster.ts'
import { NAMENODE } from '../../../protocols/mapreduce/state.ts'
import { changedValueInSentence, say } from '../../sentence.ts'
import type { Conclusion } from '../../story/labStory.ts'
import { nodeAsSentenceObject } from '../nodePhrases.ts'
import { type FinishedHdfsRun, isHdfsNodeLive, listBlocksByLiveReplicas } from './hdfsRun.ts'

function explainNodeFault(run: FinishedHdfsRun, node: Address): Sentence {
  const { end, recording } = run
  const name = nodeAsSentenceObject(node)
  const state = end.state(node)
  if (state?.role === 'namenode' && state.awaitedReports)
    return say`the blocks stayed on the datanodes, whose block reports tell ${name} their locations again`
  if (node === NAMENODE) return say`${name} recovered with its metadata, and the blocks stayed on the datanodes`
  if (state?.role !== 'worker') return say`${name} stores no blocks and no metadata`
  if (!isHdfsNodeLive(end, node)) {
    const status = isNodeUp(end, node) ? 'unreachable' : 'down'
    return listBlocksByLiveReplicas(end).some(({ id }) => id in state.blocks)
      ? say`although ${name} is ${status}, other datanodes have replicas of its blocks`
      : say`${name} is ${status}, but it stores no block of any file`
  }
  if (!recording.milestones.some(({ kind, args }) => kind === 'markDead' && args?.includes(node)))
    return say`${name} was back with its disk before the namenode marked it dead`
  const surplus = run.facts('replicasRejected')?.flatMap(({ fact }) => fact.surplus) ?? []
  const removal =
    surplus.length > 0 ? `, and the namenode removed the surplus ${surplus.length > 1 ? 'replicas' : 'replica'}` : ''
  return say`${name} was marked dead but came back with its disk${removal}`
}

function explainFault(run: FinishedHdfsRun, { kind, node, messageId }: Step): Sentence | undefined {
  const { end, recording, scenario } = run
  if (kind === 'crash' || kind === 'recover') return explainNodeFault(run, node as Address)
  if (kind === 'partition' || kind === 'heal') {
    const separated = mapReduceClusterOf(end).workers.find(({ name, isUp }) => isUp && !isHdfsNodeLive(end, name))
    return separated
      ? explainNodeFault(run, separated.name)
      : say`a partition does not affect the disks, and the namenode can reach every running datanode`
  }
  const { message, from } = recording.message(messageId as number) ?? {}
  if (from === undefined) return undefined
  if (kind === 'duplicate') return say`handling the duplicated message a second time damaged no file`
  const fate = kind === 'drop' ? 'lost' : kind === 'delay' ? 'delayed' : 'early'
  if (Object(message).kind === 'heartbeat')
    return say`one ${fate} heartbeat does not matter, because the namenode marks a datanode dead only after ${scenario.config.timeout_s} s of silence`
  return kind === 'drop' &&
    ['copy', 'replica', 'received', 'discard', 'revoke', 'returned'].includes(Object(message).kind)
    ? say`despite the lost message, block reports told the namenode which replicas exist, so it could issue new orders`
    : say`the ${fate} message made no request time out`
}

/** Says what absorbed a fault that left all data available and made no request time out. */
export function describeAbsorbedHdfsFault(run: FinishedHdfsRun, step: Step): Conclusion | undefined {
  const reason = explainFault(run, step)
  return reason && { kind: 'faultAbsorbed', says: say`${changedValueInSentence('No stored data is lost')}: ${reason}.` }
}
