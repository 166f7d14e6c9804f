import { spawnSync } from 'node:child_process'
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { UserCodeError } from '../../engine/scenario/userCodeError.ts'
import { isInstalledPackage, packageRootUrl } from '../../library/packageFiles.ts'
import {
  formatPysparkRequest,
  type PysparkReply,
  type PysparkRequest,
  parsePysparkReply,
} from '../../protocols/spark/python/pythonRequest.ts'
import { findPython } from '../findPython.ts'
import { getUserWorkingDirectory } from '../installation.ts'

const RUNTIME_FOLDER = isInstalledPackage ? 'lib/spark-python/' : 'src/protocols/spark/python/runtime/'
const INSTALL_ADVICE = 'Install Python 3.9 or later, or set PYSPARK_PYTHON.'

/** Runs a program with the computer's own Python, which shares this process's terminal and the user's folder. */
export function runWithLocalPython(request: PysparkRequest): PysparkReply {
  // Spark reads the same variable.
  const [python, ...options] = process.env.PYSPARK_PYTHON ? [process.env.PYSPARK_PYTHON] : (findPython() ?? [])
  if (python === undefined) throw new UserCodeError(`Cannot start python3, python or py -3. ${INSTALL_ADVICE}`)
  const script = fileURLToPath(new URL(`${RUNTIME_FOLDER}record_program.py`, packageRootUrl()))
  const folder = mkdtempSync(join(tmpdir(), 'clusterscope-spark-'))
  const [requestPath, replyPath] = [join(folder, 'request.json'), join(folder, 'reply.json')]
  // Ctrl+C also reaches Python. This process must outlive it to remove the temporary folder.
  const ignore = () => {}
  process.on('SIGINT', ignore)
  try {
    writeFileSync(requestPath, formatPysparkRequest(request))
    const { error, signal, status } = spawnSync(python, [...options, '-B', script, requestPath, replyPath], {
      cwd: getUserWorkingDirectory(),
      env: { ...process.env, PYTHONHASHSEED: '0', PYTHONUTF8: '1' },
      stdio: 'inherit',
    })
    if (error) throw new UserCodeError(`Cannot start ${python}. ${INSTALL_ADVICE}`)
    if (!existsSync(replyPath)) throw new UserCodeError(`Python stopped with ${signal ?? `exit status ${status}`}.`)
    return parsePysparkReply(readFileSync(replyPath, 'utf8'))
  } finally {
    rmSync(folder, { recursive: true, force: true })
    process.off('SIGINT', ignore)
  }
}
