import type { Address } from '../../engine/kernel/role.ts'
import type { Sentence } from '../../engine/record/stepNote.ts'
import { formatCount } from '../../engine/text/plural.ts'
import { MAP_PREVIEW_LINE_LIMITS } from '../../protocols/mapreduce/constants.ts'
import type { JobWorkerFact } from '../../protocols/mapreduce/facts.ts'
import { MAPREDUCE_MASTER, type MapOutputPartition } from '../../protocols/mapreduce/state.ts'
import { formatJobFailure } from '../../protocols/mapreduce/text/failures.ts'
import { formatEmittedPairs, formatPartitionPreview } from '../../protocols/mapreduce/text/phrases.ts'
import { formatMapReduceTask } from '../../protocols/mapreduce/text/taskNames.ts'
import type { SentencesByFactKind } from '../createFactNarration.ts'
import { explanation } from '../explanation.ts'
import { changedValueInSentence, messageInSentence, nodeInSentence, say } from '../sentence.ts'
import { formatMapReduceTasks } from './jobPhrases.ts'

const master = nodeInSentence(MAPREDUCE_MASTER)
const theWorker = (self: Address) => say`Worker ${nodeInSentence(self)}`
const theReducer = (task: number, self: Address) => say`Reducer ${task} on ${nodeInSentence(self)}`

/** The maximum number of characters for a list of pairs inside a sentence. */
const MAX_BRIEF_LENGTH = 26

/** Lists the pairs if the text is short, and otherwise gives their number: "5 pairs". */
function formatPartitionBriefly(piece: Pick<MapOutputPartition, 'data' | 'records'>): string {
  const text = formatPartitionPreview(piece)
  return text.length > MAX_BRIEF_LENGTH ? formatCount(piece.records, 'pair') : text
}

/** Returns a clause such as "combines 8 pairs into 3 and writes the result". */
function describeLocalWrite(fact: Extract<JobWorkerFact, { kind: 'mapOutputWritten' }>): Sentence {
  const { emitted, written } = fact
  const pairs = formatCount(written, 'pair')
  if (emitted === 0) return say`has no pairs, so it ${changedValueInSentence('writes empty partitions')}`
  if (!fact.hasCombiner)
    return say`partitions ${pairs} ${fact.hasOwnPartitioner ? 'with partition()' : 'by key'} and ${changedValueInSentence('writes the partitions')}`
  // An unchanged number of pairs usually means that all keys were distinct. The sentence must not claim this if the
  // combiner can emit several pairs for one key.
  if (written === emitted && fact.canCombinerEmitSeveral)
    return say`runs the combiner, which drops no pairs, and ${changedValueInSentence(`writes ${pairs}`)}`
  if (written === emitted && !fact.isRecorded)
    return say`has no repeated keys to combine and ${changedValueInSentence(`writes ${pairs}`)}`
  return say`${changedValueInSentence(`combines ${formatCount(emitted, 'pair')} into ${written}`)} and writes the result`
}

export const jobWorkerSentences: SentencesByFactKind<JobWorkerFact> = {
  pingAnswered: (_, self) => ({
    line: 'ping.answer',
    says: say`${theWorker(self)} answers the master’s ping with a heartbeat`,
  }),
  timedOutWaitingForPing: (_, self) => explanation`${theWorker(self)} times out waiting for a ping from the ${master}`,
  registrationSent: () => ({ line: 'ping.register', sends: say`registers with the ${master}` }),
  registrationConfirmed: ({ wasMarkedDead, isNew }, self) => ({
    says: wasMarkedDead
      ? say`${theWorker(self)} learns that the master had marked it dead, so it ${changedValueInSentence('discards its tasks')}`
      : say`${theWorker(self)} learns that it is registered with the ${master}${isNew ? '' : ' again'}`,
  }),
  workerAdded: ({ rack, isHdfsOnly }, self) =>
    isHdfsOnly
      ? {
          says: say`Datanode ${nodeInSentence(self)} ${changedValueInSentence('starts with an empty disk')} in ${rack}`,
          sends: say`registers with the namenode`,
        }
      : explanation`${theWorker(self)} ${changedValueInSentence('starts with an empty disk')}`,
  workerRecovered: ({ isHdfsOnly }, self) => ({
    says: isHdfsOnly
      ? say`Datanode ${nodeInSentence(self)} ${changedValueInSentence('recovers')}, and its blocks are still on its disk`
      : say`${theWorker(self)} recovers with its HDFS blocks, but ${changedValueInSentence('has lost its tasks and map output')}`,
  }),
  speedChanged: ({ to }, self) => ({
    says:
      to === 1
        ? say`${theWorker(self)} ${changedValueInSentence('runs at normal speed')} from now on`
        : say`${theWorker(self)} changes speed: any work that it starts from now on ${changedValueInSentence(`takes ${to} times as long`)} as normal`,
  }),
  duplicateAssignmentIgnored: ({ attempt }, self) =>
    explanation`${theWorker(self)} ignores the assignment, because it has already started ${formatMapReduceTask(attempt)}`,
  attemptStopped: ({ attempt }, self) =>
    explanation`${theWorker(self)} ${changedValueInSentence(`stops running ${formatMapReduceTask(attempt)}`)}, because the master no longer needs this attempt`,
  attemptFailureReported: ({ attempt, why }, self) => ({
    says: say`${theWorker(self)} ${changedValueInSentence(`cannot finish ${formatMapReduceTask(attempt)}`)}: ${formatJobFailure(why)}`,
    sends: say`reports the failure to the ${master}`,
  }),
  earlierJobMessageIgnored: (_, self) =>
    explanation`${self === MAPREDUCE_MASTER ? 'The' : 'Worker'} ${nodeInSentence(self)} ignores this message, because it belongs to a job that has ended`,

  mapStarted: ({ task, file, bytes }, self) => ({
    line: 'map.read',
    value: `${bytes} B of ${file}`,
    says: say`${theWorker(self)} ${changedValueInSentence(`starts map task ${task}`)} on an input split of ${formatCount(bytes, 'byte')}`,
  }),
  lastLineIncomplete: () => ({
    line: 'map.finish',
    value: 'the line continues',
    outcome: true,
    says: say`The split’s last line continues in the next block`,
  }),
  mapFunctionStarted: ({ bytes, isRecorded }) => ({
    line: 'map.map',
    value: `${bytes} B`,
    sends: isRecorded ? say`starts the mapper` : say`starts running map()`,
  }),
  mapFunctionRan({ task, lineCount, pairs }, self) {
    const line = 'map.map'
    if (pairs === null)
      return { line, says: say`${theWorker(self)} runs map task ${task}, but ${changedValueInSentence('map() fails')}` }
    if (lineCount > MAP_PREVIEW_LINE_LIMITS.counted) {
      const value = formatCount(lineCount, 'line')
      const says = say`${theWorker(self)} ${changedValueInSentence(`runs map() on ${value}`)} for map task ${task} and emits ${formatEmittedPairs(pairs.slice(0, 3))} …`
      return { line, value, says }
    }
    const value = formatCount(pairs.length, 'pair')
    const says =
      pairs.length === 0
        ? say`${theWorker(self)} runs map task ${task}, which ${changedValueInSentence('emits no pairs')}${lineCount === 0 ? ', because no line starts in its input split' : ''}`
        : say`Map task ${task} on worker ${nodeInSentence(self)} ${changedValueInSentence(`emits ${value}`)}: ${formatEmittedPairs(pairs)}`
    return { line, value, says }
  },
  recordedMapperRan: ({ task, pairs }, self) => ({
    line: 'map.map',
    value: formatCount(pairs.length, 'pair'),
    says: say`The mapper of map task ${task} on worker ${nodeInSentence(self)} ${changedValueInSentence(`emits ${formatCount(pairs.length, 'pair')}`)}${pairs.length === 0 ? '' : `: ${formatEmittedPairs(pairs)}`}`,
  }),
  mapOutputWritten(fact, self) {
    const value = formatCount(fact.written, 'pair')
    return [
      ...(fact.hasCombiner ? [{ line: 'map.combine', value: `${fact.emitted} → ${value}` }] : []),
      { line: 'map.write', value, says: say`${theWorker(self)} ${describeLocalWrite(fact)} to its local disk` },
    ]
  },
  mapOutputFileStarted: ({ task, lineCount }, self) => ({
    line: 'map.write',
    value: formatCount(lineCount, 'line'),
    says: say`The job has no reducers, so worker ${nodeInSentence(self)} ${changedValueInSentence(`writes the output of map task ${task} to HDFS`)}`,
  }),
  mapOutputFileWritten: ({ task }, self) =>
    explanation`${theWorker(self)} has ${changedValueInSentence(`written output file ${task}`)} to HDFS`,
  mapDoneReported: ({ task }) => ({
    line: 'map.done',
    value: `m${task}`,
    sends: say`tells the ${master} that map task ${task} is done`,
  }),
  partitionServed: ({ map, partition, worker, piece }, self) => ({
    line: 'fetch.return',
    value: piece ? formatCount(piece.records, 'pair') : 'none',
    says: piece
      ? say`${theWorker(self)} reads partition ${partition} of map task ${map}’s output from its local disk`
      : say`${theWorker(self)} no longer has the output of map task ${map}`,
    sends: say`${piece ? say`sends ${messageInSentence(formatPartitionBriefly(piece))}` : 'reports this'} to reducer ${partition} on ${nodeInSentence(worker)}`,
  }),

  reducerStarted: ({ task, mapCount }, self) => ({
    line: 'reduce.for',
    value: formatCount(mapCount, 'map task'),
    says: say`${theWorker(self)} ${changedValueInSentence(`starts reducer ${task}`)}`,
  }),
  outputLocationsReceived({ task, sources }, self) {
    const available = sources.filter(({ worker }) => worker !== null).map(({ map }) => `m${map}`)
    return {
      line: 'reduce.for',
      value: sources.map(({ map, worker }) => (worker === null ? `m${map} lost` : `m${map} on ${worker}`)).join(', '),
      says:
        available.length > 0
          ? say`${theReducer(task, self)} learns where to fetch the output of ${formatMapReduceTasks(available)}`
          : say`${theReducer(task, self)} learns that the output of ${formatMapReduceTasks(sources.map(({ map }) => `m${map}`))} is lost`,
    }
  },
  outdatedLocationsIgnored: ({ task }, self) =>
    explanation`${theReducer(task, self)} ignores these map output locations, because it already has newer ones`,
  localPartitionRead: ({ piece }) => ({ line: 'reduce.fetch', value: formatPartitionBriefly(piece) }),
  localReadsFinished: ({ first, count }) =>
    explanation`It reads ${changedValueInSentence(count === 1 ? formatPartitionBriefly(first) : `${count} map outputs`)} from its local disk`,
  partitionRequested: ({ task, map, worker }) => ({
    line: 'reduce.fetch',
    value: `m${map} on ${worker}`,
    sends: say`asks ${nodeInSentence(worker)} for partition ${task} of map task ${map}`,
  }),
  partitionReceived: ({ task, map, piece }, self) => ({
    line: 'reduce.fetch',
    value: formatCount(piece.records, 'pair'),
    says: say`${theReducer(task, self)} receives ${changedValueInSentence(formatPartitionBriefly(piece))} from map task ${map}`,
  }),
  latePartitionIgnored: ({ task, map }, self) =>
    explanation`${theReducer(task, self)} ignores the output of map task ${map}, because this reply arrived too late`,
  partitionMissing: ({ task, worker }, self) =>
    explanation`${theReducer(task, self)} learns that worker ${nodeInSentence(worker)} has lost its map output`,
  fetchTimedOut: ({ task, worker }, self) =>
    explanation`${theReducer(task, self)} times out waiting for ${nodeInSentence(worker)}`,
  fetchFailureReported: ({ map }) => ({
    line: 'reduce.wait',
    value: `m${map} failed`,
    sends: say`reports to the ${master} that the fetch from map task ${map} failed`,
  }),
  reducerInputComplete: ({ bytes }) => ({
    line: 'reduce.sort',
    value: formatCount(bytes, 'byte'),
    says: say`It ${changedValueInSentence('has all its input')} and starts to sort`,
  }),
  reduceFunctionRan: ({ task, keyCount, inputRecords, output, hasOneRowPerKey, hasOwnComparator }, self) => [
    { line: 'reduce.sort', value: formatCount(keyCount, 'key') },
    {
      line: 'reduce.emit',
      value: formatPartitionBriefly(output),
      says: say`${theReducer(task, self)} groups ${formatCount(inputRecords, 'pair')} by key${hasOwnComparator ? ' with compare()' : ''} and ${changedValueInSentence(`${hasOneRowPerKey ? 'reduces them to' : 'emits'} ${formatCount(output.records, 'pair')}`)}`,
    },
  ],
  recordedReducerRan: ({ task, keyCount, inputRecords, lineCount }, self) => [
    { line: 'reduce.sort', value: formatCount(keyCount, 'key') },
    {
      line: 'reduce.emit',
      value: formatCount(lineCount, 'line'),
      says: say`${theReducer(task, self)} reads ${formatCount(inputRecords, 'sorted pair')} and ${changedValueInSentence(`outputs ${formatCount(lineCount, 'line')}`)}`,
    },
  ],
  outputWrittenForNextJob: ({ nextJob }) =>
    explanation`It must store the result in HDFS, because job ${nextJob} can read only files`,
  reduceOutputFileWritten: ({ task, file }, self) =>
    explanation`${theWorker(self)} has ${changedValueInSentence(`written output file ${file.includes('/') ? task : file}`)} to HDFS`,
  reduceDoneReported: ({ task }) => ({
    line: 'reduce.done',
    value: `r${task}`,
    sends: say`tells the ${master} that reducer ${task} is done`,
  }),
}
