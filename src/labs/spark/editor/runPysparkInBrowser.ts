import { UserCodeError } from '../../../engine/scenario/userCodeError.ts'
import { WRITTEN_FILE_LIMITS } from '../../../engine/scenario/writtenFiles.ts'
import type { SparkScenario } from '../../../protocols/spark/config.ts'
import { sparkExecutorNames } from '../../../protocols/spark/config.ts'
import { explainPysparkError } from '../../../protocols/spark/python/explainPysparkError.ts'
import { isNotebookProgram } from '../../../protocols/spark/python/notebook.ts'
import {
  formatPysparkRequest,
  type PysparkReply,
  type PysparkRequest,
  parsePysparkReply,
} from '../../../protocols/spark/python/pythonRequest.ts'
import { InterruptedCallError, type PythonSessionOptions, withPython } from '../../../sandbox/python/pythonSession.ts'
import writtenFilesSource from '../../../sandbox/python/written_files.py?raw'
import { MRJOB_FOLDER, writeMrjobPackage } from '../../mapreduce/python/planPythonJob.ts'
import { listSparkInputFiles } from './programDraft.ts'
import { type NotebookJobRun, runNotebookJob } from './runNotebookJob.ts'

const RUNTIME_FILES = import.meta.glob<string>('../../../protocols/spark/python/runtime/**/*.py', {
  query: '?raw',
  import: 'default',
  eager: true,
})

/** The notebook starts again after each job, so the time grows quickly with their number. */
const MAX_NOTEBOOK_JOBS = 30

/** Keeps the output and the files of a program that reached the time or memory limit. */
function parseInterruptedReply(thrown: unknown): PysparkReply {
  if (!(thrown instanceof InterruptedCallError)) throw thrown
  const reply = parsePysparkReply(thrown.partialResult)
  return { ...reply, error: new UserCodeError(thrown.reason, { line: reply.error?.line ?? null }) }
}

/** Runs the scenario's Python program in Pyodide, with the jobs of a notebook. Messages call it `fileName`. */
export async function runPysparkInBrowser(
  scenario: SparkScenario,
  fileName: string,
  args: readonly string[],
  options: PythonSessionOptions,
): Promise<PysparkReply & { readonly jobs: readonly NotebookJobRun[] }> {
  const request: PysparkRequest = {
    source: scenario.config.program,
    path: 'program.py',
    arguments: args,
    parallelism: sparkExecutorNames(scenario.config).length,
    files: listSparkInputFiles(scenario),
    hasTerminal: false,
    writtenFileLimits: WRITTEN_FILE_LIMITS,
  }
  if (!isNotebookProgram(request.source)) return { ...(await runOnce(request, fileName, options)), jobs: [] }
  const jobs: NotebookJobRun[] = []
  for (;;) {
    const notebookJobs = { packageFolder: MRJOB_FOLDER, finished: jobs.map(({ finished }) => finished) }
    const reply = await runOnce({ ...request, notebookJobs }, fileName, options)
    if (reply.pendingJob === null) return { ...reply, jobs }
    if (jobs.length === MAX_NOTEBOOK_JOBS) {
      const advice = `To run more, use: npx clusterscope mrjob ${fileName}`
      return {
        ...reply,
        jobs,
        error: new UserCodeError(`The page runs at most ${MAX_NOTEBOOK_JOBS} jobs of a notebook. ${advice}`),
      }
    }
    jobs.push(await runNotebookJob(reply.pendingJob, options))
  }
}

function runOnce(request: PysparkRequest, fileName: string, options: PythonSessionOptions): Promise<PysparkReply> {
  const files = Object.entries(RUNTIME_FILES).map(([path, text]) => [
    path.replace(/.*\/runtime/, '/clusterscope'),
    text,
  ])
  return withPython(async (python) => {
    await python.writeFiles({ ...Object.fromEntries(files), '/clusterscope/written_files.py': writtenFilesSource })
    if (request.notebookJobs) await writeMrjobPackage(python)
    const reply = await python
      .callInterruptibly('record_program', 'record', formatPysparkRequest(request))
      .then(parsePysparkReply, parseInterruptedReply)
    return { ...reply, error: reply.error && explainPysparkError(reply.error, fileName, request) }
  }, options)
}
