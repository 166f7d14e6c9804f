import type { HdfsFact } from '../../protocols/hdfs/facts.ts'
import { mapReduceProtocol } from '../../protocols/mapreduce/protocol.ts'
import { hdfsClientSentences } from '../hdfs/clientSentences.ts'
import { datanodeSentences } from '../hdfs/datanodeSentences.ts'
import { hdfsMarks } from '../hdfs/milestones.ts'
import { namenodeSentences } from '../hdfs/namenodeSentences.ts'
import { narrateFacts, withNarration } from '../narrateFacts.ts'
import { outlineChainedJobs } from './chainKeySteps.ts'
import { findStuckMapReduceWork, findUserFunctionFailure } from './stuckWork.ts'

export const narratedMapReduceProtocol = withNarration(mapReduceProtocol, {
  facts: narrateFacts<HdfsFact>({ ...namenodeSentences, ...datanodeSentences, ...hdfsClientSentences }, hdfsMarks),
  lessonStartsAt: 'inputWritten',
  outline: outlineChainedJobs,
  stuck: findStuckMapReduceWork,
  userCodeFailure: findUserFunctionFailure,
})
