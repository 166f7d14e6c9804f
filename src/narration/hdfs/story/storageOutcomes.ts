import { isNodeUp } from '../../../engine/kernel/world.ts'
import type { MessageRecord, Step } from '../../../engine/record/step.ts'
import { distinctItems, filterByKind, findById, namesOfItems } from '../../../engine/text/collections.ts'
import { fieldsOf } from '../../../engine/text/fields.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import { hasRepairableFileOrBlock } from '../../../protocols/hdfs/namenode/onDemandMaintenance.ts'
import { formatBalancerOutcome, formatDiskUsage } from '../../../protocols/hdfs/text/reasonTexts.ts'
import { mapReduceClusterOf } from '../../../protocols/mapreduce/cluster.ts'
import type { MapReduceMessage } from '../../../protocols/mapreduce/messages.ts'
import { MAPREDUCE_CLIENT, NAMENODE } from '../../../protocols/mapreduce/state.ts'
import { formatTruncatedList } from '../../../protocols/mapreduce/text/phrases.ts'
import { changedValueInSentence, nodeInSentence, say, wrongValueInSentence } from '../../sentence.ts'
import {
  datanodesInSentence,
  explainMissingReplicas,
  type FinishedHdfsRun,
  type HdfsFinding,
  type HdfsFrame,
  isHdfsNodeLive,
  listBlocksByLiveReplicas,
} from './hdfsRun.ts'

export const isNamenodeUnavailable = (end: HdfsFrame): boolean =>
  !isNodeUp(end, NAMENODE) || (isNodeUp(end, MAPREDUCE_CLIENT) && !isHdfsNodeLive(end, MAPREDUCE_CLIENT))

/** Describes the data that the client cannot read at the end of the run. */
export function describeUnavailableHdfsData({ end }: FinishedHdfsRun): HdfsFinding | undefined {
  const isDown = !isNodeUp(end, NAMENODE)
  if (isNamenodeUnavailable(end))
    return {
      kind: 'namenodeUnavailable',
      parts: ['namenode'],
      failedNodes: [isDown ? NAMENODE : MAPREDUCE_CLIENT],
      says: say`${wrongValueInSentence('The client cannot read or write any file')}, because only the ${nodeInSentence(NAMENODE)} knows where the blocks are, and ${isDown ? 'it is down' : 'a partition separates the two'}.`,
    }
  const [first, ...others] = listBlocksByLiveReplicas(end).filter(({ live }) => live.length === 0)
  const outcome =
    others.length > 0 ? `${others.length + 1} blocks are unavailable` : `A block of ${first?.file} is unavailable`
  return (
    first && {
      kind: 'blockUnavailable',
      parts: ['unavailable'],
      failedNodes: first.replicas,
      says: say`${wrongValueInSentence(outcome)} and cannot be re-replicated, because ${others.length > 0 ? 'no live datanode has them: ' : ''}${explainMissingReplicas(end, first, false)}.`,
    }
  )
}

/** Describes the latest period in which all datanodes of a block were down, if a recovery ended it. */
export function findEndedBlockOutage({
  recording,
}: FinishedHdfsRun): (HdfsFinding & { duration: string; recovery: Step }) | undefined {
  const steps = recording.steps.filter(({ kind }) => kind === 'crash' || kind === 'recover')
  for (const recovery of filterByKind(steps, 'recover').reverse()) {
    const { node, index, time_us } = recovery
    const frame = recording.frame(index - 1)
    const block = listBlocksByLiveReplicas(frame).find(
      ({ replicas }) => replicas.includes(node as string) && replicas.every((name) => !isNodeUp(frame, name)),
    )
    const crash = steps.findLast((step) => step.index < index && block?.replicas.includes(step.node as string))
    if (block === undefined || crash === undefined) continue
    const seconds = Math.round((time_us - crash.time_us) / 1e6)
    const duration = seconds > 0 ? `for ${seconds} s` : 'briefly'
    return {
      kind: 'blockAvailableAgain',
      parts: ['outage', 'unavailable'],
      failedNodes: block.replicas,
      duration,
      recovery,
      brief: say`Block ${block.id} was unavailable ${duration}, until ${nodeInSentence(node as string)} recovered with its disk.`,
      says: say`${changedValueInSentence(`Block ${block.id} was unavailable ${duration}`)}, because ${explainMissingReplicas(frame, block, true)}; then ${nodeInSentence(node as string)} recovered with its disk.`,
    }
  }
  return undefined
}

/** Returns the copies that re-replication has sent. The balancer's moves are not among them. */
export const listRepairCopies = ({ recording }: FinishedHdfsRun): MessageRecord[] =>
  recording.messages.filter(
    ({ message }) =>
      fieldsOf<MapReduceMessage>(message).kind === 'replica' && !fieldsOf<MapReduceMessage>(message).moves,
  )

/** Returns the time at which the namenode recorded the last re-replicated block. */
export const findEndOfHdfsRepair = (run: FinishedHdfsRun): number | undefined =>
  listRepairCopies(run).length > 0
    ? run.recording.step(run.recording.milestones.findLast(({ kind }) => kind === 'fullyReplicated')?.step ?? 0)
        ?.time_us
    : undefined

export function describeHdfsBalancing({ end }: FinishedHdfsRun): HdfsFinding | undefined {
  const { outcome, moves = [] } = mapReduceClusterOf(end).namenode.balancing ?? {}
  if (!outcome) return undefined
  const targets = moves.flatMap(({ phase, to }) => (phase === 'done' ? to : []))
  const reason =
    'meanUse' in outcome
      ? `every live datanode was ${targets.length > 0 ? 'then' : 'already'} close to the mean disk usage of ${formatDiskUsage(outcome.meanUse)}`
      : outcome.kind === 'noMovableBlock'
        ? 'the placement rules and its limit per round allowed no further move'
        : formatBalancerOutcome(outcome)
  const moved = targets.length > 0 ? say` to ${datanodesInSentence(distinctItems(targets))} and stopped` : ''
  const unreached = moves.find(({ to }) => !isHdfsNodeLive(end, to))?.to
  const failure = targets.length === 0 && unreached ? say`its move to ${nodeInSentence(unreached)} failed, and ` : ''
  return {
    kind: 'rebalanced',
    parts: ['balancer', 'balancerTime'],
    failedNodes: targets.length === 0 && unreached ? [unreached] : [],
    says: say`${changedValueInSentence(`The balancer moved ${formatCount(targets.length, 'block')}`)}${moved}, because ${failure}${reason}.`,
  }
}

function explainUnderReplication({ end }: FinishedHdfsRun): Pick<HdfsFinding, 'says' | 'failedNodes'> {
  const cluster = mapReduceClusterOf(end)
  const failedNodes = namesOfItems(cluster.workers).filter((name) => !isHdfsNodeLive(end, name))
  const live = cluster.workers.length - failedNodes.length
  const reason = hasRepairableFileOrBlock(end, cluster)
    ? 're-replication has not finished yet'
    : live >= cluster.namenode.replication
      ? 'no other live datanode has space for it'
      : `only ${formatCount(live, 'datanode is', 'datanodes are')} live, and each stores a block at most once`
  if (failedNodes.length === 0) return { says: [reason] }
  const status = failedNodes.some((name) => isNodeUp(end, name)) ? 'unreachable' : 'down'
  return {
    says: say`${datanodesInSentence(failedNodes)} ${failedNodes.length > 1 ? 'are' : 'is'} ${status} and ${reason}`,
    failedNodes,
  }
}

/** Describes how well the blocks are replicated at the end of a run in which all of them are available. */
export function describeHdfsReplication(run: FinishedHdfsRun): HdfsFinding {
  const { replication, datanodes } = mapReduceClusterOf(run.end).namenode
  const blocks = listBlocksByLiveReplicas(run.end)
  const [weakest] = blocks
  if (weakest === undefined)
    return { kind: 'empty', says: say`${changedValueInSentence('HDFS stores no data')}, because no file has a block.` }
  if (weakest.live.length < replication) {
    const cause = explainUnderReplication(run)
    return {
      ...cause,
      kind: 'underReplicated',
      parts: ['underReplicated'],
      says: say`${wrongValueInSentence(`Block ${weakest.id} has only ${weakest.live.length} of ${replication} replicas`)}, because ${cause.says}.`,
    }
  }
  const outcome = `Every block has ${formatCount(replication, 'replica')}`
  // A copy explains nothing if its datanode has since crashed, or if it has since been deleted.
  const copies = listRepairCopies(run).filter(
    ({ message, lost, to }) =>
      !lost && findById(blocks, fieldsOf<MapReduceMessage>(message).block)?.live.includes(String(to)),
  )
  if (copies.length > 0) {
    const ids = distinctItems(copies.flatMap(({ message }) => fieldsOf<MapReduceMessage>(message).block ?? []))
    // A list of blocks before a list of datanodes would read as pairs.
    const isAmbiguous = ids.length > 1 && copies.some(({ to }) => to !== copies[0]?.to)
    const copied = isAmbiguous ? formatCount(ids.length, 'block') : formatTruncatedList(ids.sort())
    const targets = datanodesInSentence(distinctItems(copies.map(({ to }) => String(to))).sort())
    const marked = filterByKind(run.recording.milestones, 'markDead').flatMap(({ args }) => args.map(String))
    const failedNodes = distinctItems(marked).sort()
    const repair = say`${marked.length > 0 ? say`marked ${datanodesInSentence(failedNodes)} dead and ` : ''}had ${copied} copied to ${targets}`
    return {
      kind: 'reReplicated',
      parts: ['repair'],
      failedNodes,
      says: say`${changedValueInSentence(`${outcome} again`)}: the namenode ${repair}.`,
      brief: say`The namenode ${repair}.`,
    }
  }
  const spansRacks = blocks.every(({ live }) => new Set(live.map((name) => datanodes[name]?.rack)).size > 1)
  const tolerance = spansRacks
    ? ' in more than one rack, so the data survives the failure of a whole rack'
    : replication > 1
      ? `, so the data survives ${formatCount(replication - 1, 'crash', 'crashes')}, but not the failure of a rack that has all replicas of a block`
      : ', so a single crash can make a file unreadable'
  return { kind: 'replicated', parts: ['tolerance'], says: say`${changedValueInSentence(outcome)}${tolerance}.` }
}
