import { join, resolve } from 'node:path'
import { formatErrorLines } from '../../engine/scenario/createExpectedGotError.ts'
import { throwIfInputIsInvalid } from '../../library/inputError.ts'
import { SUPPORTED_HADOOP_PROPERTIES } from '../../protocols/mapreduce/streaming/hadoopProperties.ts'
import { parseStreamingFlags, STREAMING_FLAGS } from '../../protocols/mapreduce/streaming/streamingFlags.ts'
import { type StreamingResult, StreamingTaskError } from '../../protocols/mapreduce/streaming/streamingResult.ts'
import { cliCommandPrefix, getUserWorkingDirectory } from '../installation.ts'
import { writeJsonLine, writeStdout } from '../output.ts'
import { checkAppIsBuilt, serveAppWithScenario } from '../page.ts'
import { withForwardSlashes } from '../platform.ts'
import { describeFilesThatHadoopRefuses, formatHadoopCommandParts } from './hadoopCommand.ts'
import { parseStreamingJob } from './parseStreamingJob.ts'
import { printWarnings, runWithProgress } from './runWithProgress.ts'
import {
  checkScenarioPathIsWritable,
  JOB_CAPTURE_LIMITS_FOR_SCENARIO,
  savePrerecordedJobScenario,
} from './saveScenario.ts'

function formatStreamingHelp(): string {
  const options = Object.entries(STREAMING_FLAGS).flatMap(([flag, spec]) => {
    const call = 'value' in spec ? `${flag} ${spec.value}` : flag
    return 'description' in spec ? `  ${call.padEnd(24)} ${spec.description}` : []
  })
  const properties = Object.values(SUPPORTED_HADOOP_PROPERTIES).map(([name, oldName]) =>
    oldName === undefined ? `  ${name}` : `  ${name} (${oldName})`,
  )
  return `Usage: ${cliCommandPrefix} streaming -input PATH -output FOLDER [-option value ...]
Runs a Hadoop Streaming job on this computer, and prints the result as one JSON object.

Example:
  ${cliCommandPrefix} streaming -files mapper.py,reducer.py -input books -output counts \\
    -mapper "python3 mapper.py" -reducer "python3 reducer.py" --open

Options:
${options.join('\n')}

Properties for -D, with their older names in parentheses:
${properties.join('\n')}

Exit status: 0 success; 1 the job failed; 2 invalid input.
`
}

const EXIT_JOB_FAILED = 1
const NO_MAPPER_WARNING =
  'The job has no mapper, so Clusterscope used cat. Hadoop’s default mapper would add byte offsets as keys. The command below includes -mapper cat.'

/** Runs the verb `streaming` and returns its exit status. */
export async function runStreamingCommand(args: readonly string[]): Promise<number> {
  const { jar, flags, errors } = parseStreamingFlags(args)
  if (flags.has('--help')) {
    await writeStdout(formatStreamingHelp())
    return 0
  }
  throwIfInputIsInvalid(errors)
  const { job, warnings } = parseStreamingJob(flags)
  printWarnings(formatErrorLines(warnings))

  // Check `--scenario` and `--open` before the job starts, so that the user does not wait for a long job in vain.
  const [scenarioName] = flags.get('--scenario') ?? []
  const scenarioPath = scenarioName && resolve(getUserWorkingDirectory(), scenarioName)
  if (scenarioPath !== undefined)
    checkScenarioPathIsWritable(scenarioPath, { output: resolve(getUserWorkingDirectory(), job.output) })
  if (flags.has('--open')) checkAppIsBuilt()

  let result: StreamingResult
  try {
    const isRecorded = scenarioPath !== undefined || flags.has('--open')
    result = await runWithProgress(job, { record: isRecorded ? JOB_CAPTURE_LIMITS_FOR_SCENARIO : undefined })
  } catch (error) {
    if (!(error instanceof StreamingTaskError)) throw error
    console.error(error.message)
    await writeJsonLine({ status: 'failed', error: error.message })
    return EXIT_JOB_FAILED
  }

  const { mapTasks, reduceTasks, counters, userCounters, unshippedFiles, recording } = result
  printWarnings([...result.warnings, ...unshippedFiles.map(describeUnshippedFile)])
  printWarnings(describeFilesThatHadoopRefuses(job, unshippedFiles))
  if (!flags.has('-mapper')) printWarnings([NO_MAPPER_WARNING])
  const commandParts = formatHadoopCommandParts(job, jar, unshippedFiles)
  console.error(`The output is in the folder ${job.output}. To run the same job on a Hadoop cluster:\n`)
  console.error(`${commandParts.join(' \\\n  ')}\n`)
  const scenario =
    recording && savePrerecordedJobScenario(recording === 'tooLarge' ? recording : [{ job, recording }], scenarioPath)
  await writeJsonLine({
    status: 'succeeded',
    output: job.output,
    files: result.partFiles.map((name) => withForwardSlashes(join(job.output, name))),
    mapTasks,
    reduceTasks,
    counters,
    userCounters,
    ...(scenarioName !== undefined && { scenario: scenario === undefined ? null : scenarioName }),
    hadoopCommand: commandParts.join(' '),
  })
  if (scenario !== undefined && flags.has('--open')) await serveAppWithScenario('mapreduce', scenario)
  return 0
}

const describeUnshippedFile = (path: string): string =>
  `On a cluster, the job needs -files ${path}. The command below includes this file.`
