// The result of the user's last action, if that action has changed the cluster's machines.

import type { Address } from '../../../engine/kernel/role.ts'
import { isNodeUp } from '../../../engine/kernel/world.ts'
import type { MessageRecord } from '../../../engine/record/step.ts'
import { distinctItems, findByName } from '../../../engine/text/collections.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import { mapReduceClusterOf } from '../../../protocols/mapreduce/cluster.ts'
import { MAPREDUCE_CLIENT, NAMENODE } from '../../../protocols/mapreduce/state.ts'
import { formatTruncatedList } from '../../../protocols/mapreduce/text/phrases.ts'
import { say } from '../../sentence.ts'
import { isBuiltByUser } from '../../story/finishedRun.ts'
import type { ValueExplanation } from '../../story/labStory.ts'
import { countReading, textReading } from '../../story/outcome.ts'
import { findUnreadableBlocks } from './blockReads.ts'
import {
  datanodesInSentence,
  type FinishedHdfsRun,
  type HdfsValue,
  listBlocksByLiveReplicas,
  listHdfsMessages,
} from './hdfsRun.ts'
import { listMarkedDatanodes, listRepairCopies } from './maintenanceOutcomes.ts'
import { explainUnderReplication, explainUnreadableBlocks } from './storageOutcomes.ts'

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

/** Says what HDFS has done about a crash or a recovery at the step `since`, or else what it cannot do. */
function explainReaction(
  run: FinishedHdfsRun,
  node: Address,
  since: number,
): Omit<ValueExplanation, 'kind'> & { readonly kind?: string } {
  const { end, recording, scenario } = run
  const blocks = listBlocksByLiveReplicas(end)
  const damage = explainUnreadableBlocks(run, findUnreadableBlocks(run, blocks))
  if (!damage && !isNodeUp(end, NAMENODE)) return { outcome: 'HDFS cannot serve any request' }
  if (!damage && node === MAPREDUCE_CLIENT) return { outcome: 'HDFS keeps its stored files' }
  const failure = damage ?? explainUnderReplication(run, blocks)
  if (failure) return { ...failure, outcome: failure.outcome.replace(/^(?:Block|No)/, (word) => word.toLowerCase()) }
  const { length } = listRepairCopies(run, since)
  if (length > 0) {
    const dead = listMarkedDatanodes(run, 'markDead', since, Infinity)
    return {
      outcome: `HDFS re-creates ${formatCount(length, 'replica')}`,
      detail: dead.length > 0 ? say`the namenode marked ${datanodesInSentence(dead)} dead` : undefined,
    }
  }
  const returned = listMarkedDatanodes(run, 'markAlive', since, Infinity)
  const discarded = listHdfsMessages(recording.messages, 'discard')
    .filter(({ sentStep }) => sentStep > since)
    .flatMap(({ to, message }) => message.blocks.map((block) => `${block} ${to}`))
  const reports = say`the namenode got ${returned.length > 1 ? 'block reports' : 'a block report'} from ${datanodesInSentence(returned)}`
  if (returned.length > 0 && discarded.length > 0)
    return {
      outcome: `HDFS deletes ${formatCount(distinctItems(discarded).length, 'surplus replica')}`,
      detail: reports,
    }
  return {
    outcome: 'HDFS copies no block',
    detail:
      blocks.length > 0
        ? say`every block has ${formatCount(scenario.config.replication, 'live replica')}${blocks.at(-1)?.live.length === scenario.config.replication ? '' : ' or more'}`
        : say`it stores no file`,
  }
}

/** A click on a rack adds one action for each datanode. These are simultaneous, or only the first has a time. */
function listChangesOfLastClick({ changes, end }: FinishedHdfsRun): FinishedHdfsRun['changes'] {
  const first = changes.findLastIndex(({ action, step }, i) => {
    const previous = changes[i - 1]
    if (previous?.action.do !== action.do) return true
    if ([step, previous.step].some(({ node }) => end.state(node ?? '')?.role !== 'worker')) return true
    return (action.at_ms ?? action.at_step) !== undefined && step.time_us > previous.step.time_us
  })
  return changes.slice(first)
}

function nameNodesOrRack({ end }: FinishedHdfsRun, nodes: readonly string[]): string {
  const { workers } = mapReduceClusterOf(end)
  const rack = findByName(workers, nodes[0])?.state.rack
  const inRack = workers.filter(({ state }) => state.rack === rack)
  if (nodes.length > 1 && nodes.length === inRack.length && inRack.every(({ name }) => nodes.includes(name)))
    return `rack ${rack}`
  return formatTruncatedList(nodes.map((node) => (findByName(workers, node) ? node : `the ${node}`)))
}

/** In a lesson, a crash or a recovery needs no value of its own, because the comparison with the original shows it. */
export function measureLastClusterChange(run: FinishedHdfsRun): HdfsValue[] {
  const { action, step } = run.changes.at(-1) ?? {}
  if (action === undefined || step?.action === undefined || step.node === null) return []
  const value = {
    id: `${action.do}:${run.idOfAction(step.action)}`,
    request: step.action,
    isDetail: true,
    namesItsCause: true,
  }
  if (action.do === 'addWorker') return [{ ...value, ...measureAddedDatanode(run, step.node) }]
  if (!isBuiltByUser(run) || (action.do !== 'crash' && action.do !== 'recover')) return []
  const { node } = action
  const together = listChangesOfLastClick(run)
  const nodes = together.map(({ action }) => String(action.node))
  const event = `${action.do === 'crash' ? 'crash' : 'recovery'} of ${nameNodesOrRack(run, nodes)}`
  const explain = (): ValueExplanation => {
    const { kind = 'clusterChanged', outcome, detail } = explainReaction(run, node, (together[0]?.step ?? step).index)
    return { kind, outcome: `After the ${event}, ${outcome}`, detail }
  }
  return [{ ...value, label: 'Your last action', reading: textReading(`The ${event}`), explain }]
}
