import { UserCodeError } from '../../../engine/scenario/userCodeError.ts'
import { WRITTEN_FILE_LIMITS } from '../../../engine/scenario/writtenFiles.ts'
import type { SparkScenario } from '../../../protocols/spark/config.ts'
import { sparkExecutorNames } from '../../../protocols/spark/config.ts'
import { explainPysparkError } from '../../../protocols/spark/python/explainPysparkError.ts'
import {
  formatPysparkRequest,
  type PysparkReply,
  type PysparkRequest,
  parsePysparkReply,
} from '../../../protocols/spark/python/pythonRequest.ts'
import { InterruptedCallError, type PythonSessionOptions, withPython } from '../../../sandbox/python/pythonSession.ts'
import writtenFilesSource from '../../../sandbox/python/written_files.py?raw'
import { listSparkInputFiles } from './programDraft.ts'

const RUNTIME_FILES = import.meta.glob<string>('../../../protocols/spark/python/runtime/**/*.py', {
  query: '?raw',
  import: 'default',
  eager: true,
})

/** Keeps the output and the files of a program that reached the time or memory limit. */
function parseInterruptedReply(thrown: unknown): PysparkReply {
  if (!(thrown instanceof InterruptedCallError)) throw thrown
  const reply = parsePysparkReply(thrown.partialResult)
  return { ...reply, error: new UserCodeError(thrown.reason, { line: reply.error?.line ?? null }) }
}

/** Runs the scenario's Python program once, in Pyodide. Messages call the program `fileName`. */
export function runPysparkInBrowser(
  scenario: SparkScenario,
  fileName: string,
  args: readonly string[],
  options: PythonSessionOptions,
): Promise<PysparkReply> {
  const request: PysparkRequest = {
    source: scenario.config.program,
    path: 'program.py',
    arguments: args,
    parallelism: sparkExecutorNames(scenario.config).length,
    files: listSparkInputFiles(scenario),
    hasTerminal: false,
    writtenFileLimits: WRITTEN_FILE_LIMITS,
  }
  const files = Object.entries(RUNTIME_FILES).map(([path, text]) => [
    path.replace(/.*\/runtime/, '/clusterscope'),
    text,
  ])
  return withPython(async (python) => {
    await python.writeFiles({ ...Object.fromEntries(files), '/clusterscope/written_files.py': writtenFilesSource })
    const reply = await python
      .callInterruptibly('record_program', 'record', formatPysparkRequest(request))
      .then(parsePysparkReply, parseInterruptedReply)
    return { ...reply, error: reply.error && explainPysparkError(reply.error, fileName, request) }
  }, options)
}
