// The values that say whether the client can use the output of a finished job.
import { isNodeCrashed } from '../../../engine/kernel/world.ts'
import { namesOfItems } from '../../../engine/text/collections.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import { blocksOfOutputFile } from '../../../protocols/mapreduce/cluster.ts'
import { NAMENODE } from '../../../protocols/mapreduce/state.ts'
import { formatInsteadOf } from '../../causes/findCauses.ts'
import { nodesInSentence } from '../../nodesInSentence.ts'
import { say } from '../../sentence.ts'
import { countReading, textReading } from '../../story/outcome.ts'
import { type FinishedJobRun, type JobValue, summarizeJobRun } from './jobSummary.ts'

/** Returns the block of the output that has the fewest live replicas. A deleted file has no holders. */
export function findWeakestOutputBlock(run: FinishedJobRun) {
  const { job, namenode, workers } = summarizeJobRun(run)
  return [...(job?.reduces.keys() ?? [])]
    .flatMap((file) =>
      (blocksOfOutputFile(namenode, file) ?? [{ id: '' }]).map(({ id }) => {
        const holders = workers.filter(({ state }) => state.blocks[id])
        return { file, holders: namesOfItems(holders), live: namesOfItems(holders.filter(({ isUp }) => isUp)) }
      }),
    )
    .sort((a, b) => a.live.length - b.live.length)[0]
}

export function measureOutputOfJob(run: FinishedJobRun): JobValue[] {
  const weakest = findWeakestOutputBlock(run)
  const { file = 0, holders = [], live = [] } = weakest ?? {}
  const isLost = weakest !== undefined && live.length === 0
  const isUnreadable = isLost || isNodeCrashed(run.end, NAMENODE)
  const isNotified = summarizeJobRun(run).client.phase === 'done'
  const readable: JobValue = {
    id: 'outputReadable',
    label: 'Output in HDFS',
    reading: textReading(isUnreadable ? 'Unreadable' : 'Readable'),
    isBad: isUnreadable,
    isDetail: true,
    explain: () =>
      isUnreadable
        ? {
            kind: 'outputUnavailable',
            outcome: `${isLost ? `Output file ${file}` : 'The output'} of the finished job cannot be read`,
            mechanism: !isLost
              ? ['no reader can get the block locations from the namenode']
              : holders.length > 0
                ? say`the file is stored only on ${nodesInSentence(holders)}`
                : ['the file has been deleted from HDFS'],
          }
        : { kind: 'jobDone', outcome: 'The output of the finished job can be read' },
  }
  const notified: JobValue = {
    id: 'clientNotified',
    label: 'Client notified',
    reading: textReading(isNotified ? 'Yes' : 'No'),
    isBad: !isNotified,
    isDetail: true,
    explain: () => ({
      kind: isNotified ? 'jobDone' : 'clientNotNotified',
      outcome: `The client ${isNotified ? 'learns' : 'never learns'} that the job has finished`,
      mechanism: isNotified ? undefined : ['no notification from the master reached the client'],
    }),
  }
  const { replication } = run.scenario.config
  const subject = live.length < replication ? `output file ${file}` : 'each output file'
  const explainReplicas: JobValue['explain'] = (causes) => ({
    kind: 'jobDone',
    outcome: `The finished job leaves ${subject} with ${formatCount(live.length, 'live replica')}${formatInsteadOf(causes)}`,
    mechanism: live.length < replication ? undefined : [`the replication factor of HDFS is ${replication}`],
  })
  const replicas: JobValue = {
    id: 'outputReplicas',
    label: 'Fewest output replicas',
    reading: countReading(live.length),
    isDetail: true,
    ...(live.length < (run.originalScenario ?? run.scenario).config.replication && { explain: explainReplicas }),
  }
  return [readable, notified, ...(weakest ? [replicas] : [])]
}
