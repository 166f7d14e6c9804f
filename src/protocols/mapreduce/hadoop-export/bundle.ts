import type { Scenario } from '../../../engine/scenario/scenario.ts'
import { jobsOf } from '../chain/jobs.ts'
import type { MapReduceConfig } from '../config.ts'
import { jobInputFiles } from '../data/inputFiles.ts'
import { MAX_SEGMENTER_INPUT_LENGTH, SEGMENTER_CHUNK_PATTERN, SIMPLE_WORD_PATTERN } from '../data/normalizeWords.ts'
import { inputModeOfMapFunction } from '../settings.ts'
import type { UserJobFunctions } from '../state.ts'
import { EXAMPLE_JOBS, type ExampleJob, exampleJobFunctions } from '../user-functions/exampleJobs.ts'
import { combinerScript, mapperScript, partitionerScript, reducerScript } from './nodeScripts.ts'
import { hadoopStreamingScript, localPipelineScript } from './shellScripts.ts'

/** The files of a job for Hadoop Streaming, by path. */
export interface HadoopStreamingFiles {
  readonly texts: Readonly<Record<string, string>>
  /** The input files, as byte strings. */
  readonly input: Readonly<Record<string, string>>
}

/** Exports a job as Node.js scripts that read and write lines, with shell scripts to run them locally or on Hadoop. */
export function createHadoopStreamingFiles(scenario: Scenario): HadoopStreamingFiles {
  const config = scenario.config as MapReduceConfig
  const { map, combine, reduce } = sourcesOf(config)
  const inputs = jobInputFiles(config, scenario.files)
  const hasCombine = config.combiner && combine !== undefined
  const taskFiles = {
    'map.js': map,
    ...(hasCombine ? { 'combine.js': combine } : {}),
    'reduce.js': reduce,
    'mapper.cjs': mapperScript(inputModeOfMapFunction(config)),
    ...(config.combiner ? { 'combiner.cjs': combinerScript(hasCombine ? 'combine' : 'reduce') } : {}),
    'reducer.cjs': reducerScript(),
  }
  return {
    texts: {
      ...taskFiles,
      ...(config.reducers > 1 ? { 'partitioner.cjs': partitionerScript(config) } : {}),
      'hadoop.sh': hadoopStreamingScript(scenario.title, config, inputs, Object.keys(taskFiles)),
      'pipe.sh': localPipelineScript(config, inputs),
      'README.md': formatExportedJobReadme(scenario),
    },
    input: Object.fromEntries(inputs.map(({ name, data }) => [`input/${name}`, data])),
  }
}

/** Returns the user-defined functions, or equivalent source code for the built-in word count. */
function sourcesOf(config: MapReduceConfig): UserJobFunctions {
  const [{ functions }] = jobsOf(config)
  if (functions !== undefined) return functions
  const mode = inputModeOfMapFunction(config)
  const wordCount = exampleJobFunctions(EXAMPLE_JOBS[0] as ExampleJob, mode)
  return mode === 'plainWords' ? { ...wordCount, map: PLAIN_WORDS_MAP } : wordCount
}

/** The same algorithm as `splitIntoNormalizedWords`. */
const PLAIN_WORDS_MAP = String.raw`const segmenter = new Intl.Segmenter('en', { granularity: 'word' })

// Splits a token into lowercase words without punctuation.
function wordsOf(token) {
  const simple = ${SIMPLE_WORD_PATTERN}.exec(token)
  if (simple) return [simple[1].toLowerCase()]
  // The segmenter is slow on long strings.
  const parts = token.length > ${MAX_SEGMENTER_INPUT_LENGTH} ? token.match(${SEGMENTER_CHUNK_PATTERN}) : [token]
  return parts
    .flatMap((part) => Array.from(segmenter.segment(part)))
    .filter(({ isWordLike }) => isWordLike)
    .map(({ segment }) => segment.replace(/^_+|_+$/g, '').toLowerCase())
    .filter((word) => word !== '')
}

function map(file, line) {
  const tokens = line.match(/[^ \t\r\f]+/g) ?? []
  return tokens.flatMap(wordsOf).map((word) => [word, 1])
}
`

function formatExportedJobReadme({ title, config, without = [], instead = {} }: Scenario): string {
  const { combiner, reducers, partitioner } = config as MapReduceConfig
  const hasChangedLines = without.length + Object.keys(instead).length > 0
  const differences = [
    'Hadoop chooses its own splits. The output can differ if a function keeps state between calls.',
    combiner && 'Hadoop may run the combiner any number of times. A correct combiner does not change the output.',
    reducers > 1 &&
      partitioner !== 'text' &&
      'Hadoop Streaming partitions by the hash of `Text`, so a key can be in a different output file.',
    'Hadoop Streaming ends a line at a carriage return, so keys and values must not contain one.',
  ].filter((line) => line !== false)
  return `# ${title.replace(/\s+/g, ' ')}

A MapReduce job from Clusterscope, for Hadoop Streaming. It needs Node.js 20 or later.

| Command | Effect |
| --- | --- |
| \`sh pipe.sh\` | Runs the job on this machine, with the same splits and partitions as on the page. |
| \`sh hadoop.sh\` | Runs the job on a Hadoop cluster, in a new HDFS folder. Every node needs Node.js. |

Both commands read this job's files in \`input/\`. To read other files, name them: \`sh pipe.sh book.txt\`.

The \`.js\` files contain the job's functions, and you can edit them. The \`.cjs\` scripts call these functions and exchange
\`key<tab>value\` lines. Lists and objects travel as JSON. A second tab marks a string that looks like a number or JSON.
${hasChangedLines ? '\nThe pseudocode lines that were disabled or changed on the page have no effect here.\n' : ''}
## Differences on a cluster

${differences.map((line) => `- ${line}`).join('\n')}
`
}
