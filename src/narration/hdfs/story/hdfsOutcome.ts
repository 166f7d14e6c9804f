import { fieldsOf } from '../../../engine/text/fields.ts'
import { formatCount, formatOrdinal } from '../../../engine/text/plural.ts'
import { formatFileSize } from '../../../protocols/hdfs/fileData.ts'
import { mapReduceClusterOf } from '../../../protocols/mapreduce/cluster.ts'
import type { OutcomePart } from '../../story/labStory.ts'
import { type FinishedHdfsRun, formatHdfsSeconds, listBlocksByLiveReplicas } from './hdfsRun.ts'
import {
  durationOfHdfsRequest,
  findHdfsWriteResult,
  type HdfsFileRequest,
  listDuplicateRecordHolders,
  listHdfsFileRequests,
  resultOfHdfsRequest,
} from './requestOutcomes.ts'
import {
  findEndedBlockOutage,
  findEndOfHdfsRepair,
  isNamenodeUnavailable,
  listRepairCopies,
} from './storageOutcomes.ts'

const withValue = (id: string, start: string, value: string, otherwise?: string): OutcomePart => ({
  id,
  says: `${start} ${value}`,
  value,
  otherwise,
})

/** Numbers the scenario's requests, if several have the same subject. */
function nameRequest(request: HdfsFileRequest, all: readonly HdfsFileRequest[]): string {
  const isScripted = ({ command }: HdfsFileRequest) => fieldsOf(command).at_step === undefined
  const alike = all.filter((other) => other.subject === request.subject && isScripted(other))
  const ordinal = alike.length > 1 ? ` ${formatOrdinal(alike.indexOf(request) + 1)}` : ''
  return request.subject.replace('The', isScripted(request) ? `the${ordinal}` : 'your')
}

function describeResult(run: FinishedHdfsRun, request: HdfsFileRequest): OutcomePart {
  const { id, command, hasSucceeded } = request
  const otherwise = `HDFS gets one ${command.do} request fewer`
  if (hasSucceeded && command.do === 'read')
    return withValue(
      id,
      `${request.subject} returns`,
      formatFileSize(resultOfHdfsRequest(request).bytes ?? 0),
      otherwise,
    )
  const stored = findHdfsWriteResult(request, run.end)?.stored_bytes
  const result = hasSucceeded ? 'succeeds' : stored ? `fails after storing ${formatFileSize(stored)}` : 'fails'
  return { id, says: `${request.subject} ${result}`, otherwise }
}

export function describeHdfsOutcome(run: FinishedHdfsRun): OutcomePart[] {
  const { end, recording, scenario } = run
  const requests = listHdfsFileRequests(run).map((request, _, all) => ({
    ...request,
    subject: nameRequest(request, all),
  }))
  const blocks = listBlocksByLiveReplicas(end)
  const lost = blocks.filter(({ live }) => live.length === 0).length
  const fewest = blocks[0]?.live.length ?? Infinity
  const { replication } = scenario.config
  const outage = findEndedBlockOutage(run)
  const repaired_us = findEndOfHdfsRepair(run)
  const { balancing } = mapReduceClusterOf(end).namenode
  const moved = balancing?.moves.filter(({ phase }) => phase === 'done').length ?? 0
  const balanced = recording.step(recording.milestones.findLast(({ kind }) => kind === 'balanced')?.step ?? 0)
  const isDuplicated = requests.some((request) => listDuplicateRecordHolders(run, request).length > 0)
  const parts: (OutcomePart | false | undefined)[] = [
    ...requests.map((request) => describeResult(run, request)),
    { id: 'namenode', says: `the namenode is ${isNamenodeUnavailable(end) ? 'un' : ''}available at the end` },
    lost > 0 && {
      id: 'unavailable',
      says: `${formatCount(lost, 'block is', 'blocks are')} unavailable at the end`,
      otherwise: 'no block is unavailable at the end',
    },
    outage && withValue('outage', 'a block is unavailable', outage.duration, 'no block is unavailable for a time'),
    ...requests.map(
      (request) =>
        request.hasSucceeded &&
        withValue(`${request.id} time`, `${request.subject} takes`, durationOfHdfsRequest(request)),
    ),
    { id: 'duplicate', says: `${isDuplicated ? 'a' : 'no'} record is duplicated` },
    fewest > 0 &&
      fewest < replication && {
        id: 'underReplicated',
        says: `a block ends with only ${formatCount(fewest, 'live replica')}`,
        otherwise: 'no block ends with too few replicas',
      },
    withValue('tolerance', 'a block can become unavailable after', formatCount(replication, 'crash', 'crashes')),
    balancing?.outcome
      ? withValue('balancer', 'the balancer moves', formatCount(moved, 'block'), 'the balancer moves no block')
      : undefined,
    balanced && withValue('balancerTime', 'the balancer ends at', `${Math.round(balanced.time_us / 1e6)} s`),
    repaired_us !== undefined &&
      fewest >= replication &&
      withValue('repair', 'the repair ends at', formatHdfsSeconds(repaired_us), 'no block is re-replicated'),
    withValue('repairCopies', 're-replication sends', formatCount(listRepairCopies(run).length, 'replica')),
  ]
  return parts.flatMap((part) => part || [])
}
