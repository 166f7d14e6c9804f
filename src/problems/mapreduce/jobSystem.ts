import { inputSplitRanges } from '../../engine/input/inputSplits.ts'
import { byteRangeOfLinesInSplit } from '../../engine/input/recordReader.ts'
import { decodeUtf8, encodeUtf8 } from '../../engine/input/utf8.ts'
import type { Scenario } from '../../engine/scenario/scenario.ts'
import { haveSameJsonText } from '../../engine/text/canonical.ts'
import { formatCount } from '../../engine/text/plural.ts'
import type { MapReduceScenario, Partitioner } from '../../protocols/mapreduce/config.ts'
import { jobInputFiles } from '../../protocols/mapreduce/data/inputFiles.ts'
import { wordCountMap } from '../../protocols/mapreduce/data/taskExecution.ts'
import { type ProblemFieldReader, type ProblemFieldTexts, readForm } from '../definition.ts'
import type { SystemDefinition } from '../system.ts'
import { JOB_FIELDS, TYPED_JOB_LIMITS, usesKeyRanges } from './jobFields.ts'
import { decodeShufflePair } from './observedReducers.ts'
import { parseMapTaskOutputs, parseRangeBoundaries, parseTypedSplits, startsWithPair } from './parseTypedJob.ts'
import { formatShufflePair, type JobSystem, type SummingJob } from './shuffleTask.ts'
import { configOfJob, readRangeBoundaries } from './summingJob.ts'

/** Stored lectures whose screens name no job show this one. */
const EXAMPLE = {
  maps: 'to be or not to be\nlet it be let it be\nit is not to be',
  reducers: '2',
  combiner: 'on',
  partitioner: 'firstLetter',
}

/** No typed split is this long, so each file stays one split. */
const BLOCK_BYTES = 64 * 2 ** 20

export const jobSystem = {
  fields: JOB_FIELDS,
  example: EXAMPLE,
  propose({ maps = '' }: ProblemFieldTexts): ProblemFieldTexts {
    const splits = parseTypedSplits(maps)
    return { words: splits.ok && splits.value.some(startsWithPair) ? 'pairs' : 'plain' }
  },
  parse: (fields: ProblemFieldReader): JobSystem => ({
    ...readJobWithoutCombiner(fields),
    combiner: fields.texts.combiner === 'on',
  }),
  describe: ({ text, mapOutputs, reducers }: JobSystem): string =>
    `${text ? 'Word count' : 'Job'} with ${formatCount(mapOutputs.length, 'split')} and ${formatCount(reducers, 'reducer')}`,
  readScenario(scenario: Scenario): ProblemFieldTexts | undefined {
    const {
      input,
      job,
      words = 'asTheyStand',
      reducers,
      combiner,
      partitioner,
    } = (scenario as MapReduceScenario).config
    const boundaries = job === 'wordcount' ? [] : readRangeBoundaries(job)
    if (input === undefined || boundaries === undefined) return undefined
    const given =
      'pairs' in input
        ? { mapOutputs: input.pairs }
        : { mapOutputs: [], text: { splits: readTextSplits(scenario as MapReduceScenario), words } }
    const partitioning = boundaries.length > 0 ? { partitioner: 'firstLetter' as const, boundaries } : { partitioner }
    const texts = formatJobFields({ ...given, ...partitioning, reducers, combiner })
    // The form drops an empty split, and refuses a large input.
    const { value } = readForm<JobSystem>({ fields: JOB_FIELDS, parse: jobSystem.parse }, texts)
    return value && formatJobFields(value).maps === texts.maps ? texts : undefined
  },
  applyToScenario(scenario: Scenario, system: JobSystem): Scenario {
    const { config, schema, lab, seed, network, without, instead } = scenario as MapReduceScenario
    const { words: _words, split_bytes: _split, map_workers: _placed, ...cluster } = config
    const own = configOfJob(system)
    const [before, after] = [jobSystem.readScenario(scenario), formatJobFields(system)]
    const inputOf = (texts?: ProblemFieldTexts) => [texts?.maps, texts?.words, texts?.boundaries]
    const { reducers, combiner, partitioner } = own
    if (haveSameJsonText(inputOf(before), inputOf(after)))
      return { ...scenario, config: { ...config, reducers, combiner, partitioner } }
    return {
      schema,
      lab,
      title: jobSystem.describe(system),
      summary: 'Each split has its own map task. The reducers add up the values of each key.',
      seed,
      network,
      config: { ...cluster, ...own, block_bytes: BLOCK_BYTES },
      actions: [{ do: 'submit' }],
      expect: [],
      ...(without && { without }),
      ...(instead && { instead }),
    }
  },
} satisfies SystemDefinition<JobSystem>

/** Returns the lines that each map task reads, joined into one line. */
function readTextSplits({ config, files }: MapReduceScenario): string[] {
  return jobInputFiles(config, files).flatMap(({ data }) =>
    inputSplitRanges(data.length, config.split_bytes ?? config.block_bytes).map((split) => {
      const { offset, length } = byteRangeOfLinesInSplit(split, data)
      return decodeUtf8(data.slice(offset, offset + length).replace(/[ \t\n\r\f]+/g, ' ')).trim()
    }),
  )
}

export function readJobWithoutCombiner(fields: ProblemFieldReader): Omit<JobSystem, 'combiner'> {
  const splits = fields.read('maps', parseTypedSplits)
  const { words } = fields.texts
  const text = words === 'plain' || words === 'asTheyStand' ? ({ splits, words } as const) : undefined
  const mode = words === 'plain' ? 'plainWords' : 'words'
  const mapOutputs = text
    ? splits.map((split) => wordCountMap(encodeUtf8(split), mode).map(decodeShufflePair))
    : fields.read('maps', () => parseMapTaskOutputs(splits))
  const reducers = fields.integer('reducers', 1, TYPED_JOB_LIMITS.reducers)
  const partitioner = fields.texts.partitioner as Partitioner
  const boundaries = usesKeyRanges(fields.texts)
    ? fields.read('boundaries', (typed) => parseRangeBoundaries(typed, reducers))
    : []
  return { mapOutputs, reducers, partitioner, ...(boundaries.length > 0 && { boundaries }), ...(text && { text }) }
}

/** Refuses a split that has only punctuation. */
export function requirePairsInEverySplit<Job extends SummingJob>(fields: ProblemFieldReader, job: Job): Job {
  const empty = job.mapOutputs.findIndex(({ length }) => length === 0)
  return empty < 0 ? job : fields.refuse('maps', `Line ${empty + 1} has no word. Add a word, or remove the line.`)
}

export const formatJobFields = ({
  text,
  mapOutputs,
  reducers,
  combiner,
  partitioner = 'hash',
  boundaries = [],
}: JobSystem): ProblemFieldTexts => ({
  maps: (text?.splits ?? mapOutputs.map((pairs) => pairs.map(formatShufflePair).join(', '))).join('\n'),
  reducers: String(reducers),
  combiner: combiner ? 'on' : 'off',
  partitioner,
  boundaries: boundaries.join(', '),
  words: text?.words ?? 'pairs',
})
