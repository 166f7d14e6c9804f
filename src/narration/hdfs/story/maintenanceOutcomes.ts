// The work that the namenode does by itself: re-replication and balancing.
import { groups } from 'd3-array'
import type { MessageRecord } from '../../../engine/record/step.ts'
import type { Sentence } from '../../../engine/record/stepNote.ts'
import { distinctItems, filterByKind } from '../../../engine/text/collections.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import type { BalancerRun } from '../../../protocols/hdfs/state.ts'
import { formatDiskUsage } from '../../../protocols/hdfs/text/reasonTexts.ts'
import { mapReduceClusterOf } from '../../../protocols/mapreduce/cluster.ts'
import { isRecovery } from '../../causes/faultActions.ts'
import { formatInsteadOf } from '../../causes/findCauses.ts'
import { nodeInSentence, say } from '../../sentence.ts'
import { countReading, formatOutcomeTime, timeReading } from '../../story/outcome.ts'
import {
  datanodesInSentence,
  type FinishedHdfsRun,
  type HdfsCause,
  type HdfsValue,
  listHdfsMessages,
} from './hdfsRun.ts'

/** Returns the replicas that re-replication has delivered after the step `since`. The balancer's moves are not among them. */
export const listRepairCopies = ({ recording }: FinishedHdfsRun, since = 0) =>
  listHdfsMessages(recording.messages, 'replica').filter(
    ({ message, lost, endStep, copyOf }) =>
      !message.moves && !lost && endStep > since && endStep <= recording.length && copyOf === undefined,
  )

export function listMarkedDatanodes(
  { recording }: FinishedHdfsRun,
  kind: 'markDead' | 'markAlive',
  from: number,
  to: number,
): string[] {
  const marks = filterByKind(recording.milestones, kind).filter(({ step }) => step > from && step <= to)
  return distinctItems(marks.flatMap(({ args }) => args.map(String))).sort()
}

/** Says how missing replicas came back: with their datanode if its return is a cause, and otherwise as new copies. */
export function describeHdfsRepair(
  run: FinishedHdfsRun,
  causes: readonly HdfsCause[],
  since = 0,
): Sentence | undefined {
  const returned = causes.find(({ change }) => isRecovery(change))?.change.step
  if (returned) {
    const alive = listMarkedDatanodes(run, 'markAlive', returned.index, Infinity)
    return alive.length > 0 ? say`the namenode got block reports from ${datanodesInSentence(alive)} again` : undefined
  }
  const copies = listRepairCopies(run, since)
  const last = copies.at(-1)
  if (last === undefined) return undefined
  const dead = listMarkedDatanodes(run, 'markDead', since, last.sentStep)
  const blocks = distinctItems(copies.map(({ message }) => message.block))
  const order =
    copies.length > 1
      ? say`ordered new replicas of ${blocks.length > 1 ? `${blocks.length} blocks` : last.message.block}`
      : say`had ${last.message.block} copied to ${nodeInSentence(last.to)}`
  return say`the namenode ${dead.length > 0 ? say`marked ${datanodesInSentence(dead)} dead` : 'counted too few replicas'} and ${order}`
}

/** Returns the copies that the namenode ordered, and whose confirmation it did not get before its next order. */
function listUnconfirmedCopies({ recording }: FinishedHdfsRun, isMove: boolean) {
  const orders = listHdfsMessages(recording.messages, 'copy').filter(({ message }) => !message.moves !== isMove)
  const confirmations = listHdfsMessages(recording.messages, 'received').filter(({ lost }) => !lost)
  const unconfirmed = orders.filter(({ message: { block, to }, sentStep }) => {
    const next = orders.find((order) => order.sentStep > sentStep && order.message.block === block)
    const isInTime = ({ endStep }: MessageRecord) =>
      endStep > sentStep && endStep <= (next?.sentStep ?? recording.length)
    return !confirmations.some((reply) => reply.from === to && reply.message.block === block && isInTime(reply))
  })
  return unconfirmed.map(({ message }) => message)
}

/** Describes the first unconfirmed copy that a run without one of the causes lacks. */
function describeUnconfirmedCopy(run: FinishedHdfsRun, isMove: boolean, causes: readonly HdfsCause[]) {
  const others = causes.map(({ repeated }) => listUnconfirmedCopies(repeated, isMove))
  const copy = listUnconfirmedCopies(run, isMove).find(
    ({ block, to }) =>
      causes.length === 0 || others.some((copies) => !copies.some((old) => old.block === block && old.to === to)),
  )
  return copy && say`the namenode got no confirmation from ${nodeInSentence(copy.to)} for its copy of ${copy.block}`
}

const measureDuration = (
  id: string,
  work: string,
  duration_us: number,
  explain: (causes: readonly HdfsCause[]) => Sentence | undefined,
): HdfsValue => ({
  id,
  label: `${work} time`,
  reading: timeReading(duration_us),
  isDetail: true,
  isNotable: true,
  explain: (causes) => ({
    kind: id,
    outcome: `${work} takes ${formatOutcomeTime(duration_us)}${formatInsteadOf(causes)}`,
    mechanism: explain(causes),
  }),
})

export function measureHdfsRepair(run: FinishedHdfsRun): HdfsValue[] {
  const { recording } = run
  const { length } = listRepairCopies(run)
  const copies: HdfsValue = {
    id: 'repairCopies',
    label: 'Replicas re-created',
    reading: countReading(length),
    isDetail: true,
    isNotable: length > 0,
    explain: (causes) => ({
      kind: 'reReplicated',
      outcome: `HDFS re-creates ${formatCount(length, 'replica')}${formatInsteadOf(causes)}`,
      mechanism: describeHdfsRepair(run, causes),
    }),
  }
  const start = listHdfsMessages(recording.messages, 'copy').find(({ message }) => !message.moves)
  const end = recording.step(recording.milestones.findLast(({ kind }) => kind === 'fullyReplicated')?.step ?? 0)
  if (start === undefined || end === undefined || end.index < start.sentStep) return [copies]
  const explain = (causes: readonly HdfsCause[]) => describeUnconfirmedCopy(run, false, causes)
  return [copies, measureDuration('repairTime', 'Re-replication', end.time_us - start.sentAt_us, explain)]
}

const describeMoveReason = ({ to, reason }: BalancerRun['moves'][number]): Sentence =>
  say`the balancer found ${nodeInSentence(to)} running with its disk ${formatDiskUsage(reason.targetUse)} full, below the mean of ${formatDiskUsage(reason.meanUse)}`

/** A move that fails in the step of its confirmation has kept its source replica. */
function describeKeptSources({ recording }: FinishedHdfsRun): Sentence | undefined {
  const countFailedAt = (step: number) =>
    mapReduceClusterOf(recording.frame(step)).namenode.balancing?.moves.filter(({ phase }) => phase === 'failed')
      .length ?? 0
  const kept = listHdfsMessages(recording.messages, 'received').filter(
    ({ endStep }) => endStep <= recording.length && countFailedAt(endStep) > countFailedAt(endStep - 1),
  )
  if (kept.length === 0) return undefined
  const targets = datanodesInSentence(distinctItems(kept.map(({ from }) => String(from))))
  return say`the balancer copied ${formatCount(kept.length, 'block')} to ${targets} but kept the source ${kept.length > 1 ? 'replicas' : 'replica'}, as too few replicas were live`
}

function explainMoves(
  run: FinishedHdfsRun,
  { outcome, moves }: BalancerRun,
  causes: readonly HdfsCause[],
): Sentence | undefined {
  if (outcome === null || outcome.kind === 'crashed') return undefined
  if (moves.some(({ phase }) => phase === 'failed'))
    return describeKeptSources(run) ?? describeUnconfirmedCopy(run, true, causes)
  if (moves[0]) return describeMoveReason(moves[0])
  return 'meanUse' in outcome
    ? say`every live datanode is already close to the mean disk usage of ${formatDiskUsage(outcome.meanUse)}`
    : say`the balancer found no block that it may move`
}

export function measureHdfsBalancer(run: FinishedHdfsRun): HdfsValue[] {
  const request = run.scenario.actions.findLastIndex((action) => action.do === 'rebalance' && !action.omitted)
  if (request < 0) return []
  const { balancing } = mapReduceClusterOf(run.end).namenode
  const moved = balancing?.moves.filter(({ phase }) => phase === 'done').length ?? 0
  const moves: HdfsValue = {
    id: 'blocksMoved',
    label: 'Blocks moved',
    reading: countReading(moved),
    isBad: moved === 0 && balancing?.moves.some(({ phase }) => phase === 'failed'),
    isNotable: true,
    request,
    explain: (causes) => ({
      kind: 'rebalanced',
      outcome: `The balancer moves ${formatCount(moved, 'block')}${formatInsteadOf(causes)}`,
      mechanism: balancing ? explainMoves(run, balancing, causes) : say`the namenode never started the balancer`,
    }),
  }
  const { invoked_us = 0, returned_us } = run.end.operations.find(({ id }) => id === balancing?.operation) ?? {}
  if (!returned_us) return [moves]
  const explain = (causes: readonly HdfsCause[]) => describeUnconfirmedCopy(run, true, causes)
  return [moves, { ...measureDuration('balancerTime', 'Balancing', returned_us - invoked_us, explain), request }]
}

export function measureMovesByTarget({ end }: FinishedHdfsRun, request: number | undefined): HdfsValue[] {
  const done = mapReduceClusterOf(end).namenode.balancing?.moves.filter(({ phase }) => phase === 'done') ?? []
  return groups(done, ({ to }) => to).map(([target, moves]) => ({
    id: `blocksMovedTo:${target}`,
    label: `Blocks moved to ${target}`,
    reading: countReading(moves.length),
    isDetail: true,
    request,
    explain: (causes) => ({
      kind: 'rebalanced',
      outcome: `Datanode ${target} receives ${formatCount(moves.length, 'block')}${formatInsteadOf(causes)}`,
      mechanism: moves[0] && describeMoveReason(moves[0]),
    }),
  }))
}
