import { formatCount } from '../../engine/text/plural.ts'
import type { JobClientFact } from '../../protocols/mapreduce/facts.ts'
import { MAPREDUCE_CLIENT, MAPREDUCE_MASTER } from '../../protocols/mapreduce/state.ts'
import { formatJobFailure } from '../../protocols/mapreduce/text/failures.ts'
import type { SentencesByFactKind } from '../createFactNarration.ts'
import { explanation } from '../explanation.ts'
import { changedValueInSentence, nodeInSentence, say } from '../sentence.ts'
import { formatJobPositionInChain } from './jobPhrases.ts'

const client = nodeInSentence(MAPREDUCE_CLIENT)

export const jobClientSentences: SentencesByFactKind<JobClientFact> = {
  inputWriteStarted: ({ fileCount }) => ({
    line: 'submit.write',
    value: formatCount(fileCount, 'file'),
    says: say`The ${client} starts to ${changedValueInSentence('write the input to HDFS')}`,
  }),
  inputFileWritten: ({ file }) => explanation`The ${client} has ${changedValueInSentence(`written file ${file}`)}`,
  inputWritten: () => explanation`The ${client} has ${changedValueInSentence('written all the input')} to HDFS`,
  jobSubmitted: ({ chain }) => ({
    line: 'submit.job',
    value: 'job',
    sends: say`submits ${formatJobPositionInChain(chain)} to the ${nodeInSentence(MAPREDUCE_MASTER)}`,
  }),
  alreadySubmitted: () => explanation`The ${client} has already submitted its job`,
  submissionConfirmed: () => ({
    line: 'submit.wait',
    says: say`The ${client} learns that the master has accepted the job, and waits for the job to finish`,
  }),
  intermediateJobDone: ({ job }) => ({
    line: 'submit.wait',
    value: 'done',
    says: say`The ${client} learns that ${changedValueInSentence(`the output of job ${job} is in HDFS`)}`,
  }),
  jobOutcomeReceived: ({ why, isChain }) => ({
    line: 'submit.wait',
    value: why ? 'failed' : 'done',
    says: why
      ? say`The ${client} learns that ${changedValueInSentence('the job has failed')}: ${formatJobFailure(why)}`
      : say`The ${client} learns that ${changedValueInSentence(isChain ? 'the last job is done' : 'the job is done')}. The output files are in HDFS`,
  }),
  jobOutcomeUnknown: () => explanation`The ${client} does not know whether its job has succeeded`,
  jobAbortedByClient: ({ why }) =>
    explanation`The ${client} ${changedValueInSentence('aborts the job')}: ${formatJobFailure(why)}`,
  jobResubmitted: ({ chain }) =>
    explanation`The ${client} ${changedValueInSentence(`runs ${chain ? formatJobPositionInChain(chain) : 'the failed job'} again`)}`,
  nothingToResubmit: () => explanation`The ${client} has no failed job to run again`,
}
